/** Law 1: the names and the order of declarations mean nothing. */
import { assumptionsOf } from '../../../src/analysis/failures/assumptions';
import type { DownReason } from '../../../src/analysis/failures/reasons';
import type { Cluster } from '../../../src/model/cluster';
import type { Group } from '../../../src/model/elements';
import { arraysOf } from '../../../src/model/mirrors';
import { quorumSetup } from '../../../src/model/quorum';
import { groupBy } from '../../../src/util/arrays';
import { renamed } from '../../support/design-changes';
import { verdictsOn, type Verdict } from '../../support/single-failures';
import type { Answers } from '../answers';
import { same } from '../law';
import type { Sample } from '../sample';

/** A hint may guess from names. */
function codesOf({ findings, simulatedFindings }: Answers): readonly string[] {
  return [...findings(), ...simulatedFindings()]
    .flatMap(({ code, severity }) => (severity === 'hint' ? [] : code))
    .sort();
}

export function* renamingChangesNoVerdictOrFinding(sample: Sample) {
  const oldNames = new Map([...sample.newNames()].map(([old, name]) => [name, old]));
  const after = verdictsOn(sample.renamed().simulator(), { rename: (name) => renamed(name, oldNames) });
  yield same('the verdicts', after, sample.singleFailures());
  yield same('the findings', codesOf(sample.renamed()), codesOf(sample));
}

function figuresOfTargets({ targets }: Answers): readonly string[] {
  return targets().results.map(({ holder, scope, status, downtime: { option }, dataLoss }) =>
    [holder.name, scope, status, option.method, option.downtime.ms, dataLoss.option.dataLoss.ms].join(' '),
  );
}

export function* renamingChangesNoTarget(sample: Sample) {
  const expected = figuresOfTargets(sample).map((row) => renamed(row, sample.newNames()));
  yield same('the targets', figuresOfTargets(sample.renamed()), expected);
}

/** `mirrored = true` means the first two sites or racks of the nodes. With three, another order is another design. */
function movesArrays({ cluster, reordered }: Sample): boolean {
  const arraysIn = (own: Cluster): string =>
    arraysOf(own)
      .map(({ name }) => name)
      .sort()
      .join();
  return arraysIn(cluster) !== arraysIn(reordered().cluster);
}

export function* reorderingLosesAndSavesNoData(sample: Sample) {
  if (movesArrays(sample) || sample.reordered().simulator().atRest.run.outages.length > 0) return;
  const lostIn = (answers: Answers) => answers.targetsWith('unrecoverable').toSorted();
  yield same('unrecoverable', lostIn(sample.reordered()), lostIn(sample));
}

function hasReason({ singleFailures }: Answers, why: DownReason): boolean {
  return [...singleFailures().failures.values()].some(({ reasons }) => reasons.includes(why));
}

function lacksMemory(answers: Answers): boolean {
  const isOvercommitted = answers.findings().some(({ code }) => code === 'capacity/node-overcommitted');
  return isOvercommitted || hasReason(answers, 'memory');
}

function balancingMoves({ simulator }: Answers): string {
  const { isBalanced, atRest } = simulator();
  const moves = isBalanced ? atRest.run.events.filter(({ code }) => code === 'owner_changed') : [];
  return moves
    .map(({ subject, node }) => `${subject.name} ${node}`)
    .sort()
    .join();
}

/**
 * The order gives the numbers of the nodes. They decide which has no vote, where a role without a running owner starts,
 * which of two equal nodes the load balancer takes, and which one coordinates a CSV, which cannot move without the domain.
 */
function numbersDecide(before: Answers, after: Answers): boolean {
  const { cluster } = before;
  const lacksRunningOwner = ({ values: { owner } }: Group): boolean =>
    !owner || cluster.nodes.get(owner.key)?.values.state === 'down';
  return (
    balancingMoves(before) !== balancingMoves(after) ||
    quorumSetup(cluster).witness === undefined ||
    cluster.groups.all.some(lacksRunningOwner) ||
    [before, after].some((answers) => hasReason(answers, 'no_domain'))
  );
}

/** Checks whether the verdict says that the order decides this failure: a tie in a regroup, or the hosts of a guest cluster. */
function isAssumed(cluster: Cluster, before: Verdict, after: Verdict): boolean {
  const { removesByNumber, withUnsuitableHosts } = assumptionsOf(cluster, [before.kind]);
  if (removesByNumber && (before.removesNode || after.removesNode)) return true;
  const differing = [...before.down, ...after.down].filter(
    (service) => before.down.includes(service) !== after.down.includes(service),
  );
  return differing.length > 0 && differing.every((service) => withUnsuitableHosts.some(({ name }) => name === service));
}

export function* reorderingChangesNoVerdict(sample: Sample) {
  const { cluster } = sample;
  if (movesArrays(sample)) return;
  const both = [sample, sample.reordered()] as const;
  if (both.some((answers) => lacksMemory(answers) || answers.singleFailures().downAtRest.length > 0)) return;
  const pairs = [...sample.singleFailures().failures].flatMap(([name, before]) => {
    const after = sample.reordered().singleFailures().failures.get(name);
    if (!after) throw new Error(`The other order lacks the failure of ${name}.`);
    return isAssumed(cluster, before, after) ? [] : { name, before, after };
  });
  if (!numbersDecide(...both)) {
    const stateOf = ({ isFatal, notTested }: Verdict) => ({ isFatal, isOpen: !isFatal && notTested.length > 0 });
    for (const { name, before, after } of pairs) yield same(name, stateOf(after), stateOf(before));
    return;
  }
  for (const [kind, ofKind] of groupBy(pairs, ({ before }) => before.kind)) {
    // No verdict tries another node without a vote, or another first node for a machine without an owner, but each says so.
    const { nodeWithoutVote, withoutOwner } = assumptionsOf(cluster, [kind]);
    if (nodeWithoutVote !== undefined || withoutOwner.length > 0) continue;
    const isAnyFatal = (side: 'before' | 'after'): boolean => ofKind.some((pair) => pair[side].isFatal);
    yield same(`any ${kind} is fatal`, isAnyFatal('after'), isAnyFatal('before'));
  }
}
