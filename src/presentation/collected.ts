/** The answer to whether a collected cluster would survive a failure right now. */
import { describeReason, reasonKey } from '../analysis/failures/losses';
import { isFatal, type Outcome } from '../analysis/failures/outcome';
import { servicesOf } from '../analysis/failures/services';
import { FailureSimulator } from '../analysis/failures/simulator';
import { describeDown } from '../analysis/failures/wording';
import type { Progress } from '../analysis/progress';
import { verificationQuestions } from '../analysis/questions/survival';
import { verdictForRealCluster, type RealState } from '../analysis/tolerance/real-cluster';
import { verifyRequired } from '../analysis/tolerance/required';
import type { VerifiedFailures } from '../analysis/tolerance/verdict';
import type { UnreadFact } from '../analysis/verdict/evidence';
import type { Comparison, SettingDifference } from '../interchange/compare';
import type { CollectedCluster } from '../interchange/compare/collected';
import { isSystemVolume } from '../interchange/import/cluster/disks';
import type { ClusterHealth } from '../interchange/import/cluster/health';
import { describeProblems, isDamage, type Problem } from '../interchange/import/cluster/problems';
import { describeRestriction, restrictedSettings } from '../interchange/import/cluster/restrictions';
import { describeRefusedHop } from '../interchange/import/cluster/second-hop';
import type { Cluster } from '../model/cluster';
import { bytesPerMb, formatMemory } from '../model/memory';
import { networksOfSwitch } from '../model/virtual-switches';
import type { Assumption } from '../protocol/assumptions';
import { distinct, groupBy } from '../util/arrays';
import { capitalised, formatCount, formatSome, paragraph } from '../util/text';
import { assumed, leftOut, shown } from './assumptions';
import { questionViews } from './questions/view';
import type { StatedVerdict } from './stated-verdict';
import { verificationVerdict } from './tolerance/text';

/** Drives are counted, because a node that is down takes many with it. */
function problemClauses(problems: readonly Problem[], witness?: string): readonly string[] {
  const others = problems.filter(({ kind }) => kind !== 'drive');
  const drives = problems.length - others.length;
  return [
    ...describeProblems(others, witness),
    ...(drives > 0 ? [`${formatCount(drives, 'drive of the pool is', 'drives of the pool are')} unhealthy`] : []),
  ];
}

/** A headline leaves out system volumes, because no role uses them. */
function formatProblems(problems: readonly Problem[]): string {
  const named = problems.filter(({ kind, name }) => kind !== 'disk' || !isSystemVolume(name));
  const clauses = problemClauses(named, 'its witness');
  return clauses.length > 3 ? `${clauses.slice(0, 2).join(', ')}, and more` : formatSome(clauses);
}

/** Returns the sentences under *At the moment*. */
export function describeHealth({ problems, restrictions }: ClusterHealth): readonly string[] {
  return [
    ...problemClauses(problems).map((clause) => `${capitalised(clause)}.`),
    ...restrictions.map(describeRestriction),
  ];
}

/** The same without what a comparison lists already. */
export function describeOtherHealth(health: ClusterHealth, { differences, state }: Comparison): readonly string[] {
  const isListed = (name: string, isAbout: (difference: SettingDifference) => boolean): boolean =>
    [...state, ...differences].some((row) => row.verdict === 'different' && row.subject.name === name && isAbout(row));
  const problems = health.problems.filter(
    (problem) =>
      !isListed(problem.name, ({ subject, a, b }) => subject.kind === problem.kind && [a, b].includes(problem.state)),
  );
  const restrictions = health.restrictions.filter(
    (found) => 'path' in found || !isListed(found.name, ({ setting }) => setting === restrictedSettings[found.kind]),
  );
  return describeHealth({ ...health, problems, restrictions });
}

/** Says how the affinity rules count of which the file does not say whether they are soft. */
function affinityAssumptions({ rulesOfUnknownStrictness }: ClusterHealth, cluster: Cluster): readonly Assumption[] {
  const rules = cluster.affinityRules.all.filter(
    ({ name, values: { kind } }) =>
      rulesOfUnknownStrictness.includes(name) && (kind === 'different_node' || kind === 'different_fault_domain'),
  );
  return Array.from(
    groupBy(rules, ({ values }) => values.soft),
    ([isSoft, some]) => {
      const names = formatSome(some.map(({ name }) => name));
      const subject = some.length === 1 ? `Affinity rule ${names} counts` : `The affinity rules ${names} count`;
      return leftOut(`${subject} as ${isSoft ? 'soft, as designed' : 'strict'}: SoftAntiAffinity is not in the file.`);
    },
  );
}

function reserveAssumptions({ measuredReserves }: ClusterHealth): readonly Assumption[] {
  if (measuredReserves.size === 0) return [];
  const sizes = [...measuredReserves.values()].map((bytes) => bytes / bytesPerMb);
  const range = distinct([Math.min(...sizes), Math.max(...sizes)].map(formatMemory)).join(' to ');
  const nodes = formatSome([...measuredReserves.keys()]);
  return [shown(assumed(`Windows and other programs keep using ${range} of memory on ${nodes}, as measured.`))];
}

/** Says how the contents of a collected file count, in a verdict or a comparison. */
function fileAssumptions(health: ClusterHealth, cluster: Cluster): readonly Assumption[] {
  return [...affinityAssumptions(health, cluster), ...reserveAssumptions(health)];
}

export function comparisonAssumptions(health: ClusterHealth, cluster: Cluster): readonly Assumption[] {
  return [
    ...health.unknownResults.map((what) => leftOut(`${capitalised(what)} is not compared: it is not in the file.`)),
    ...fileAssumptions(health, cluster),
  ];
}

export function collectedAssumptions({ cluster, design, health }: CollectedCluster): readonly Assumption[] {
  const isDegraded = health.problems.some(({ state }) => state === 'degraded');
  return [
    ...[...health.unknown, ...health.notCollected].map((what) =>
      leftOut(`${capitalised(what)} is unknown: it is not in the file.`),
    ),
    ...fileAssumptions(health, cluster),
    ...(health.hasInterfaceStates
      ? []
      : [assumed('The states of network interfaces are unknown. Those of their networks apply.')]),
    ...health.privateSwitches
      .filter((name) => networksOfSwitch(cluster, name).length === 0)
      .map((name) => leftOut(`Virtual switch ${name} is private or internal on all nodes. That counts as intended.`)),
    ...(isDegraded && cluster.condition?.lackingCopies.size
      ? [assumed('A degraded volume lacks its copies on the nodes where that is worst.')]
      : []),
    ...(design ? [assumed('What the collector cannot see is as designed, and works.')] : []),
  ];
}

function describeLoss({ lost }: Outcome): string {
  const [alike = []] = groupBy(lost, reasonKey).values();
  const services = alike.map(({ service }) => service);
  return `${describeDown(services, alike)} because ${describeReason(alike)}`;
}

/** What has failed already is the only cause if the repaired cluster survives the same failures. */
function describeCause({ health, repaired }: CollectedCluster, first: Outcome, all: readonly Outcome[]): string {
  const problems = formatProblems(health.problems);
  if (problems === '') return describeLoss(first);
  const cluster = repaired();
  if (cluster.nodes.all.some(({ values }) => values.memory === undefined))
    return `${describeLoss(first)}. Also, ${problems}`;
  const simulator = new FailureSimulator(cluster);
  for (const { faults } of all.filter((other) => other.faults.length === first.faults.length)) {
    const outcome = faults.length === 0 || isFatal(simulator.atRest) ? simulator.atRest : simulator.fail(faults);
    if (outcome.down.length > 0) return `${describeLoss(outcome)}. Also, ${problems}`;
  }
  return problems;
}

/** Returns `the health of the pool is unknown`; empty if nothing is. */
export function formatUnknown(unknown: readonly string[]): string {
  return unknown.length > 0 ? `${formatSome(unknown, 2)} ${unknown.length === 1 ? 'is' : 'are'} unknown` : '';
}

/** A new cluster has no roles that could run. */
function hasStoppedAll({ cluster, design }: CollectedCluster): boolean {
  const hasRoles = cluster.groups.all.length > 0 || (design !== undefined && servicesOf(design).length > 0);
  return hasRoles && servicesOf(cluster).length === 0;
}

function describeCollected(collected: CollectedCluster, verified: VerifiedFailures | undefined): string {
  const { cluster, health, withoutMemory } = collected;
  const { name } = cluster;
  const outages = health.problems.filter(({ isOutage }) => isOutage);
  if (outages.length > 0) return `${name} has an outage: ${formatProblems(outages)}`;
  if (!verified) return `${name} cannot be verified: the memory of ${formatSome(withoutMemory)} is unknown`;
  const { verification } = verified;
  const { result, predicate, notSurvived } = verificationVerdict(cluster, verified);
  const problems = formatProblems(health.problems);
  const [first] = verification.counterexamples;
  if (first) {
    const cause = describeCause(collected, first, verification.counterexamples);
    return `${name} ${notSurvived ? `would not survive ${notSurvived}` : 'is not fully online'}: ${cause}`;
  }
  const withProblems = (unknown: readonly string[]): string =>
    [problems, formatUnknown(unknown)].filter(Boolean).join(', and ');
  if (health.essentialUnknown.length > 0) return `${name} cannot be verified: ${withProblems(health.essentialUnknown)}`;
  if (hasStoppedAll(collected)) return `${name} runs none of its roles${problems && `: ${problems}`}`;
  const ofFailures = verification.checked > 0 ? predicate : 'was not tested against any failure';
  const damage = health.problems.filter(isDamage);
  if (damage.length > 0) return `${name} is damaged: ${formatProblems(damage)}. It ${ofFailures}`;
  const caveats = withProblems(health.unknown);
  return `${name} ${ofFailures}${caveats && (result === 'holds' ? ', but ' : '. Also, ') + caveats}`;
}

const day_ms = 86_400_000;

/** The file of a daily check is younger. */
const oldAge_days = 2;

/** Warns about an old file; empty for a recent one. */
export function describeAge({ collectedAt = '' }: CollectedCluster, now_ms: number): string {
  const days = Math.floor((now_ms - Date.parse(collectedAt)) / day_ms);
  return days >= oldAge_days ? `The file is ${formatCount(days, 'day')} old, so the cluster may have changed.` : '';
}

function unknownFacts({ health, withoutMemory }: CollectedCluster): readonly UnreadFact[] {
  const essential = [...health.essentialUnknown, ...withoutMemory.map((name) => `the memory of ${name}`)];
  return distinct([...essential, ...health.unknown]).map((what) => ({
    what,
    isEssential: essential.includes(what),
    isReadable: !health.unreadable.includes(what),
  }));
}

function realStateOf(collected: CollectedCluster, now_ms: number): RealState {
  const { problems } = collected.health;
  const failingStrict = problems.filter(({ failsStrict }) => failsStrict);
  return {
    isDamaged: problems.some(isDamage) || hasStoppedAll(collected),
    needsAttention: formatProblems(problems) !== '' || describeAge(collected, now_ms) !== '',
    strictFailure: failingStrict.length > 0 ? formatProblems(failingStrict) : undefined,
    unknown: unknownFacts(collected),
  };
}

/** `verified` is undefined if failures cannot be simulated. An outage comes before all else. */
export function collectedVerdict(
  collected: CollectedCluster,
  verified: VerifiedFailures | undefined,
  now_ms: number,
): StatedVerdict {
  const { cluster, health, collectedAt } = collected;
  const time = /^([\d-]{10})T(\d\d:\d\d)[\d:.]*Z$/.exec(collectedAt ?? '');
  const hop = health.refusedHops.length > 0 ? describeRefusedHop(formatSome(health.refusedHops)) : '';
  const collection = time ? `Collected on ${time.slice(1).join(' at ')} UTC.` : '';
  return {
    ...verdictForRealCluster(cluster, realStateOf(collected, now_ms), verified),
    headline: describeCollected(collected, verified),
    sentence: paragraph(hop, collection, describeAge(collected, now_ms)),
    saidDoubts: ['not_verifiable', 'unknown', 'not_tested'],
  };
}

/** Returns the verdict with which an import begins. It is that of `verify` without options. */
export function* currentVerdict(
  collected: CollectedCluster,
  now_ms: number,
): Generator<Progress, StatedVerdict, undefined> {
  const { cluster, withoutMemory } = collected;
  if (withoutMemory.length > 0) return collectedVerdict(collected, undefined, now_ms);
  const request = { failures: undefined, kinds: undefined, ordered: false };
  const verification = yield* verifyRequired(new FailureSimulator(cluster), request);
  const questions = questionViews(cluster, yield* verificationQuestions(cluster, verification));
  return collectedVerdict(collected, { verification, questions }, now_ms);
}
