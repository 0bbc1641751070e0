/** Holds the comparison of two designs against plain `verify`, for a random design and a changed copy. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { faultsKey, possibleFaults, type Fault } from '../../../src/analysis/failures/faults';
import { isFatal } from '../../../src/analysis/failures/outcome';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { Counterparts } from '../../../src/analysis/changes/counterparts';
import { compareAssessed, failuresToCompare, otherSide } from '../../../src/analysis/changes/safer';
import { assessSafety, type ComparedFailures } from '../../../src/analysis/changes/safety';
import { isLeftOut } from '../../../src/analysis/tolerance/single-faults';
import { verifyTolerance } from '../../../src/analysis/tolerance/verify';
import { checkDesign } from '../../../src/checks/check';
import { blocksSimulation } from '../../../src/checks/codes';
import type { Cluster } from '../../../src/model/cluster';
import { faultKinds, type FaultKind } from '../../../src/model/kinds';
import { quorumSetup } from '../../../src/model/quorum';
import { designsVerdict } from '../../../src/presentation/compare-designs';
import { designsView } from '../../../src/presentation/compare-table';
import { runToEnd } from '../../../src/util/slices';
import { designOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';
import { anyDesign } from '../any-design';

const renaming = 'other names';

const changes: Readonly<Record<string, (text: string) => string>> = {
  [renaming]: (text) => text.replace(/\b(?:[HV]\d+|CSV\d|East|West|R\d|NIC\d)\b/g, 'X$&'),
  'smaller nodes': (text) =>
    text.replace(
      /(node H\d \{ memory = )(\d+)/g,
      (_, start: string, gb: string) => `${start}${Math.ceil(Number(gb) * 0.6)}`,
    ),
  'larger nodes': (text) => text.replace(/(node H\d \{ memory = \d+)/g, '$10'),
  'one more node': (text) => text.replace(/^node H2 (.*)$/m, '$&\nnode H9 $1'),
  'no witness': (text) => text.replace(/quorum \{ witness = \S+ \}/, ''),
  'two nodes to tolerate': (text) => text.replace(/tolerates = \d/, '').replace('cluster C {', '$& tolerates = 2'),
  'other owners': (text) => text.replaceAll('{ owner = H1', '{ owner = H2'),
  'a virtual machine outside the cluster': (text) => `${text}\nvirtual_machine Local { host = H1  memory = 1GB }`,
  'one shared volume': (text) => text.replace(/Volume2(?=\\)/g, 'Volume1'),
  'a pool': (text) => text.replace(/kind = (?:fibre_channel|iscsi)/, 'kind = storage_spaces_direct'),
  'one switch': (text) => text.replaceAll('switch = B', 'switch = A'),
  'asynchronous replicas': (text) => text.replace(/(replica \w+) \{[^}]*\}/g, '$1 { mode = asynchronous }'),
  'no sites or racks': (text) =>
    text.replace(/^(?:site|rack) \w+ \{.*|\b(?:witness_site|preferred_site|site|rack) = \w+/gm, ''),
};

/** Each design gets one of the changes that apply to it. */
const anyPair = fc.tuple(anyDesign, fc.nat()).map(([text, choice]) => {
  const copies = Object.entries(changes).map(([change, apply]) => ({ text, change, copy: apply(text) }));
  const changed = copies.filter(({ copy }) => copy !== text);
  return changed[choice % changed.length] ?? { text, change: renaming, copy: text };
});

/** What `verify` says about each kind. Undefined: the design has no such element, not every one is tested, or another kind covers it. */
function verified(
  cluster: Cluster,
  { nodes, kinds, added }: ComparedFailures,
): { readonly down: number; readonly survives: readonly (boolean | undefined)[] } {
  const simulator = new FailureSimulator(cluster);
  const { disk } = quorumSetup(cluster);
  const asDisk = (one: Fault): Fault => (one.kind === 'witness' && disk ? { ...one, kind: 'disk', key: disk } : one);
  const isTried = (fault: Fault): boolean =>
    !isLeftOut(cluster, asDisk(fault)) || added.some((other) => faultsKey([other]) === faultsKey([asDisk(fault)]));
  const survives = (kind: FaultKind, failures = 1): boolean | undefined => {
    const { counterexamples, untested } = runToEnd(
      verifyTolerance(simulator, { failures, kinds: [kind], ordered: false }),
    );
    if (counterexamples.some(({ faults }) => faults.every(isTried))) return false;
    const faults = possibleFaults(cluster, [kind]).filter((fault) => kind !== 'network' || isTried(fault));
    return (faults.length > 0 && faults.every(isTried) && untested.length === 0) || undefined;
  };
  return {
    down: simulator.atRest.down.length,
    survives: [
      ...faultKinds.map((kind) => (kinds.includes(kind) ? survives(kind) : undefined)),
      ...(nodes > 1 ? [survives('node', nodes)] : []),
    ],
  };
}

it('the safer of two designs is the one that verify finds safer', () => {
  const seen = new Set<string | undefined>();
  const property = fc.property(anyPair, ({ text, change, copy }) => {
    const changed = designOf(copy);
    fc.pre(!checkDesign(changed).some(({ code }) => blocksSimulation(code)));
    const clusters = { a: designOf(text).cluster, b: changed.cluster };
    const compared = failuresToCompare(new Counterparts(clusters.a, clusters.b));
    const a = runToEnd(assessSafety(clusters.a, compared.a));
    const b = runToEnd(assessSafety(clusters.b, compared.b));
    const comparison = compareAssessed(a, b);
    const { safer } = comparison;
    seen.add(safer);
    expect(compareAssessed(b, a).safer).toBe(safer && otherSide[safer]);
    expect(compareAssessed(a, a)).toMatchObject({ safer: undefined, weaknesses: [] });
    if (change === renaming) expect(comparison.weaknesses).toEqual([]);

    const found = { a: verified(clusters.a, compared.a), b: verified(clusters.b, compared.b) };
    // What a comparison calls survived, `verify --kinds` does too.
    for (const side of ['a', 'b'] as const)
      for (const { kind, count, result } of comparison[side].verdicts)
        if (count === 1 && result === 'survived') expect(found[side].survives[faultKinds.indexOf(kind)]).toBe(true);
    const runs = found.a.down + found.b.down === 0;
    for (const side of ['a', 'b'] as const) {
      const [own, other] = [found[side], found[otherSide[side]]];
      const isBetter = runs
        ? own.survives.some((one, at) => one === true && other.survives[at] === false)
        : own.down < other.down;
      const isByExemption = comparison.weaknesses.some((one) => one.side === side && one.about === 'unprotected');
      if (isBetter && !isByExemption) expect(safer).not.toBe(otherSide[side]);
      // Only protection, a kind that one design lacks, or more harm from another failure can outweigh that.
      const hasNoOtherGap =
        a.unprotected.length === b.unprotected.length &&
        own.survives.every((one, at) => one === true || one === other.survives[at] || other.survives[at] === false);
      const losesMore = comparison.weaknesses.some((one) => one.side === side && one.about === 'failure' && one.excess);
      if (isBetter && (!runs || (hasNoOtherGap && !losesMore))) expect(safer).toBe(side);
    }
    if (!runs && found.a.down === found.b.down) expect(safer).toBeUndefined();

    const names = { a: 'A', b: 'B' };
    const { mark, headline } = designsVerdict(comparison, names);
    expect(/^([AB]) (?:is|may be) less safe/.exec(headline)?.[1]).toBe(safer && names[otherSide[safer]]);
    if (mark === 'green') expect([runs, ...found.a.survives, ...found.b.survives]).not.toContain(false);
    const failures = comparison.weaknesses.flatMap((weakness) =>
      weakness.about === 'failure'
        ? weakness.own.failures.filter(isFatal).map((own) => ({ side: weakness.side, own }))
        : [],
    );
    for (const { side, own } of failures.slice(0, 1)) {
      const simulator = new FailureSimulator(clusters[side]);
      const { down, unprotected } = simulator.evaluate(simulator.run(own.actions), own.faults);
      expect([...down, ...unprotected].map(({ name }) => name)).toEqual(
        expect.arrayContaining(own.down.map(({ name }) => name)),
      );
    }
    expect(designsView(comparison, names).rows.length).toBeGreaterThan(0);
  });
  const numRuns = propertyRuns(60);
  fc.assert(property, { numRuns });
  if (hasFixedCases) expect(seen.size).toBeGreaterThan(1);
});
