/** Law 1: the names and the order of declarations mean nothing. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { assumptionsOf } from '../../../src/analysis/failures/assumptions';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { simulationFindings } from '../../../src/analysis/rules/rules';
import { checkDesign } from '../../../src/checks/check';
import { faultKinds, type FaultKind } from '../../../src/model/kinds';
import { quorumSetup } from '../../../src/model/quorum';
import { runToEnd } from '../../../src/util/slices';
import { expectCompared } from '../../support/compared';
import { clusterOf, designOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { newNames, renamed, reordered } from './changes';
import { anyDesignAndChoices, verdictsOn, type Verdicts } from './verdicts';

/** A hint may guess from names. */
function codesOf(text: string): readonly string[] {
  const design = designOf(text);
  const findings = checkDesign(design);
  const all = [...findings, ...runToEnd(simulationFindings(design, findings))];
  return all.flatMap(({ code, severity }) => (severity === 'hint' ? [] : code)).sort();
}

it('renaming changes only names', () => {
  const property = fc.property(anyDesignAndChoices, ([text, choices]) => {
    const names = newNames(text, choices);
    const old = new Map([...names].map(([one, other]) => [other, one]));
    const copy = renamed(text, names);
    const [before, after] = [verdictsOn(text), verdictsOn(copy, { rename: (name) => renamed(name, old) })];
    expect([after.downAtRest, after.failures]).toEqual([before.downAtRest, before.failures]);
    expect(codesOf(copy)).toEqual(codesOf(text));
  });
  fc.assert(property, { numRuns: propertyRuns(15) });
});

function hasReason({ failures }: Verdicts, why: string): boolean {
  return [...failures.values()].some(({ reasons }) => reasons.includes(why));
}

function fatalAmong(kinds: readonly FaultKind[], { failures }: Verdicts): readonly FaultKind[] {
  return kinds.filter((kind) => [...failures.values()].some((one) => one.kind === kind && one.isFatal));
}

function statesIn({ failures }: Verdicts): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...failures].map(([name, one]) => [
      name,
      one.isFatal ? 'fatal' : one.notTested.length > 0 ? 'not tested' : 'survived',
    ]),
  );
}

function balancingMoves(text: string): string {
  const { isBalanced, atRest } = new FailureSimulator(clusterOf(text));
  const moves = isBalanced ? atRest.run.events.filter(({ code }) => code === 'owner_changed') : [];
  return moves
    .map(({ subject, node }) => `${subject.name} ${node}`)
    .sort()
    .join();
}

it('reordering changes no verdict while memory is not short', () => {
  const compared = { byKind: 0, byFailure: 0 };
  const property = fc.property(anyDesignAndChoices, ([text, choices]) => {
    const copy = reordered(text, choices);
    const [before, after] = [verdictsOn(text), verdictsOn(copy)];
    if ([before, after].some((one) => hasReason(one, 'memory') || one.downAtRest.length > 0)) return;
    if (checkDesign(designOf(text)).some(({ code }) => code === 'capacity/node-overcommitted')) return;
    const cluster = clusterOf(text);
    // The order gives the numbers of the nodes: they decide which has no vote, where a role without a running owner
    // starts, which of two equal nodes the load balancer takes, and which one coordinates a CSV, which cannot move
    // without the domain.
    const isByNumber =
      balancingMoves(text) !== balancingMoves(copy) ||
      quorumSetup(cluster).witness === undefined ||
      cluster.groups.all.some(
        ({ values }) => !values.owner || cluster.nodes.get(values.owner.key)?.values.state === 'down',
      ) ||
      [before, after].some((one) => hasReason(one, 'no_domain'));
    // No verdict tries another node without a vote, or another first node for a machine that others need or that cannot move, but each says so.
    const kinds = faultKinds.filter((kind) => {
      const { nodeWithoutVote, withoutOwner } = assumptionsOf(cluster, [kind]);
      return nodeWithoutVote === undefined && withoutOwner.length === 0;
    });
    // The numbers also decide a tie in a regroup. The verdict has to say so.
    const isNamedTie = (name: string, kind: FaultKind): boolean =>
      [before, after].some(({ failures }) => failures.get(name)?.removesNode) &&
      assumptionsOf(cluster, [kind]).removesByNumber;
    // The same goes for a guest cluster that only works on some hosts.
    const isNamedGuest = (name: string, kind: FaultKind): boolean => {
      const [first = [], second = []] = [before, after].map(({ failures }) => failures.get(name)?.down);
      const differing = [...first, ...second].filter((service) => first.includes(service) !== second.includes(service));
      const isNamed = (service: string): boolean =>
        assumptionsOf(cluster, [kind]).withUnsuitableHosts.some((guest) => guest.name === service);
      return differing.length > 0 && differing.every(isNamed);
    };
    const withoutTies = (verdicts: Verdicts): Verdicts => ({
      ...verdicts,
      failures: new Map(
        [...verdicts.failures].filter(([name, { kind }]) => !isNamedTie(name, kind) && !isNamedGuest(name, kind)),
      ),
    });
    compared[isByNumber ? 'byKind' : 'byFailure'] += 1;
    if (isByNumber) expect(fatalAmong(kinds, withoutTies(after))).toEqual(fatalAmong(kinds, withoutTies(before)));
    else expect(statesIn(withoutTies(after))).toEqual(statesIn(withoutTies(before)));
  });
  fc.assert(property, { numRuns: propertyRuns(15) });
  expectCompared(compared.byKind + compared.byFailure, 8);
  expectCompared(compared.byFailure, 4);
});
