/** Node failures that the cluster does not survive and that no other finding explains, and combinations that were not checked. */
import { analysisFinding } from '../../../checks/codes';
import { formatSomeNames } from '../../../checks/phrases';
import { quorumsIn } from '../../../checks/queries/quorum';
import { quorumAdviceOf } from '../../../checks/rules/quorum/advice';
import { isAtFailingAddress } from '../../../checks/queries/failing-addresses';
import { isAbout, type Finding } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Design } from '../../../model/design';
import { statesTolerance } from '../../../model/must-survive';
import { startingMachines } from '../../../model/owners';
import { tieOf } from '../../../model/ties';
import { groupBy } from '../../../util/arrays';
import { formatList, paragraph } from '../../../util/text';
import { describeReason, reasonKey, type Loss } from '../../failures/losses';
import type { Outcome } from '../../failures/outcome';
import type { DownReason } from '../../failures/reasons';
import { servicesOf, type Service, type Unprotected } from '../../failures/services';
import { describeCondition, describeDown } from '../../failures/wording';
import type { Progress } from '../../progress';
import { findCause, placeAtCause, pointsTo, type Cause } from '../causes/cause';
import {
  severityOfOutage,
  toleratesPlace,
  isTolerant,
  describeOtherCombinations,
  type ToleranceFailures,
} from '../tolerance';

/** The rules whose warnings explain a reason, for the virtual machine or role that they are about. */
const explainingRules: Partial<Record<DownReason, readonly string[]>> = {
  too_few_processors: ['vm/too-many-processors'],
  local_tpm: ['vm/tpm-local'],
  tied_by_device: ['vm/device-tied'],
  no_device: ['vm/device-tied', 'vm/device-missing'],
  threshold: ['group/never-fails-over'],
  down: ['group/single-possible-owner'],
  not_possible_owner: ['group/single-possible-owner'],
  no_network: ['group/single-possible-owner', 'vm/switch-missing'],
};

/** Checks whether quorum/model-unsuitable asks for a witness, even if the design hides that finding. */
export function advisesWitness({ bound, cluster }: Design): boolean {
  const own = bound.find(({ declaration }) => declaration === cluster.settings?.declaration);
  const scope = own && quorumsIn(own, cluster).find(({ isHost }) => isHost);
  return scope !== undefined && quorumAdviceOf(scope)?.witness !== undefined;
}

const adviceFor: Partial<Record<DownReason, string>> = {
  quorum: 'Give more nodes a vote, or add a node or a witness.',
  no_device: 'Add a device to another node, so that one is free for a failover.',
  no_domain: 'Add a domain controller that does not fail with it. A file share witness with local_account needs none.',
};

/** A device in another node does not help a role that is tied to its own. */
function adviceOnTiedRole(cluster: Cluster, services: readonly Service[]): string | undefined {
  const group = services.find((one) => one.group && tieOf(cluster, startingMachines(one.group)))?.group;
  const node = group?.values.owner?.name ?? 'its first owner';
  return (
    group && `The role ${group.name} is tied to ${node}: add a device to that node, or give the role another owner.`
  );
}

const obstacles: Readonly<Record<Unprotected, readonly [one: string, several: string]>> = {
  one_possible_owner: ['has only one possible owner', 'have only one possible owner'],
  no_auto_start: ['has the priority no_auto_start', 'have the priority no_auto_start'],
  not_clustered: ['is not clustered', 'are not clustered'],
};

const reasonsOfUnprotected: ReadonlySet<DownReason> = new Set(['not_clustered', 'down', 'no_auto_start']);

/** Unprotected services only fail a design that has no others, so each of them is a cause. Undefined if there are others. */
function describeUnprotected(cluster: Cluster): string | undefined {
  const services = servicesOf(cluster);
  if (services.some(({ unprotected }) => unprotected === undefined)) return undefined;
  const causes = Object.entries(obstacles).flatMap(([obstacle, [one, several]]) => {
    const alike = services.filter(({ unprotected }) => unprotected === obstacle);
    return alike.length === 0 ? [] : `${formatSomeNames(alike)} ${alike.length === 1 ? one : several}`;
  });
  return `${formatList(causes)}.`;
}

/** `lost` has only the losses that no other finding explains. */
interface Unexplained extends Outcome {
  readonly allLost: readonly Loss[];
}

type Work = Generator<Progress, readonly Finding[], undefined>;

/** A warning at the same devices or members does not say that there are too few of them. */
const reasonsOfShortage: ReadonlySet<Loss['exactWhy']> = new Set(['no_device', 'guest_quorum', 'too_few_hosts']);

/** Reports the first reason whose cause has none of the `warnings` yet. */
function* firstUnreported(design: Design, outcomes: readonly Unexplained[], warnings: readonly Finding[]): Work {
  let count = outcomes.length;
  for (const [why, alike] of groupBy(outcomes, ({ lost }) => lost[0]?.exactWhy)) {
    const [first] = alike;
    const cause = yield* findCause(design, { ...first, lost: first.lost.filter((loss) => loss.exactWhy === why) });
    if (!cause || reasonsOfShortage.has(why) || !warnings.some((warning) => pointsTo(warning, cause)))
      return findingOf(design.cluster, first, count - 1, cause);
    count -= alike.length;
  }
  return [];
}

function findingOf(cluster: Cluster, first: Unexplained, otherCount: number, cause?: Cause): readonly Finding[] {
  const place = toleratesPlace(cluster);
  const why = first.lost[0]?.why;
  if (!why || !place) return [];
  const unprotected =
    first.faults.length > 0 && reasonsOfUnprotected.has(why) ? describeUnprotected(cluster) : undefined;
  const [alike = []] = groupBy(first.lost, reasonKey).values();
  const losses = unprotected ? first.allLost : alike;
  const services = losses.map(({ service }) => service);
  const advice =
    (why === 'no_device' ? adviceOnTiedRole(cluster, services) : undefined) ??
    (cause && why === 'quorum' ? undefined : adviceFor[why]) ??
    (!cause && 'Simulate this failure to see what happens.');
  const message = `${describeCondition(first)}, ${describeDown(services, losses, formatSomeNames)}: ${unprotected ? 'nothing in the design can fail over' : describeReason(losses)}.`;
  const detail = paragraph(unprotected, describeOtherCombinations(otherCount), advice);
  const code = why === 'quorum' ? 'quorum/not-tolerant' : 'design/not-tolerant';
  return [
    placeAtCause(analysisFinding(code, { message, detail, place, severity: severityOfOutage(cluster, first) }), cause),
  ];
}

/** Reports what `hacluster verify` would find while `hacluster check` says nothing. `earlier` returns the findings of the other rules. */
export function* unexplainedFailures(
  design: Design,
  { others }: ToleranceFailures,
  earlier: () => readonly Finding[],
): Work {
  if (others.length === 0) return [];
  const findings = earlier();
  if (findings.some(({ severity }) => severity === 'error')) return [];
  // A warning cannot stand for a broken requirement.
  const isRequired = statesTolerance(design.cluster);
  const warnings = isRequired ? [] : findings.filter(({ severity }) => severity === 'warning');
  const isExplained = ({ service: { machine, group }, why }: Loss): boolean => {
    if (isRequired) return false;
    if (why === 'quorum') return warnings.some(({ code }) => code.startsWith('quorum/')) || advisesWitness(design);
    const rules = explainingRules[why] ?? [];
    // A virtual machine that cannot start on a node keeps its whole role away.
    const elements = group ? [group, ...group.resources] : machine ? [machine] : [];
    return warnings.some((one) => rules.includes(one.code) && elements.some((element) => isAbout(one, element)));
  };
  const hasFailingAddress = ({ service: { group }, exactWhy }: Loss): boolean =>
    (exactWhy === 'failed' || exactWhy === 'no_network') &&
    warnings.some((warning) => isAtFailingAddress(design.cluster, group?.resources ?? [], warning));
  const open = others
    .map((outcome): Unexplained => ({
      ...outcome,
      allLost: outcome.lost,
      lost: outcome.lost.filter((loss) => !hasFailingAddress(loss)),
    }))
    .map((one) => (one.faults.length === 0 ? one : { ...one, lost: one.lost.filter((loss) => !isExplained(loss)) }))
    .filter(({ lost }) => lost.length > 0);
  const ofQuorum = open.filter(({ lost }) => lost[0]?.why === 'quorum');
  const ofOthers = open.filter(({ lost }) => lost[0]?.why !== 'quorum');
  return [
    ...(yield* firstUnreported(design, ofQuorum, warnings)),
    ...(yield* firstUnreported(design, ofOthers, warnings)),
  ];
}

/** Says that combinations of node failures were skipped, unless one that was checked already refutes the claim. */
export function notVerified(cluster: Cluster, tolerance: ToleranceFailures): readonly Finding[] {
  const place = toleratesPlace(cluster);
  if (tolerance.isComplete || !isTolerant(tolerance) || !place) return [];
  const message = `Not every combination of ${cluster.tolerates} node failures was checked: the design is too large.`;
  const detail = 'Verify its failure tolerance to check the others.';
  return [analysisFinding('design/not-verified', { message, detail, place })];
}
