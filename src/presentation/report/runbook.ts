/** The runbook of a design: what an administrator does after each single failure that keeps services down. */
import { elementsFailedBy, type Fault } from '../../analysis/failures/faults';
import { describeFutileFailover, type Loss } from '../../analysis/failures/losses';
import { allDown, longestInterruption, untestedFaultsIn } from '../../analysis/failures/outcome';
import type { Service } from '../../analysis/failures/services';
import type { FailureSimulator } from '../../analysis/failures/simulator';
import {
  afterSettling,
  describeByReason,
  describeServices,
  describeState,
  formatServiceNames,
} from '../../analysis/failures/wording';
import { describeFutileQuorum, domainAdvice } from '../../analysis/obstacles';
import type { Progress } from '../../analysis/progress';
import { maxSearchedFailures, sortByRecovery, type FailureCase, type RecoverableFailure } from '../../analysis/runbook';
import type { SingleFault, SingleFaults } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { FaultKind } from '../../model/kinds';
import { isPool } from '../../model/pools';
import { availabilityGroupOf } from '../../model/replicas';
import { endState } from '../../run/state';
import type { RuleId } from '../../simulation/rules';
import { distinct, groupBy, unique } from '../../util/arrays';
import { capitalised, formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { describeAssumption, skippedKinds, untestedFailures } from '../assumptions';
import { describeGuestQuorum, describeLeftDown, describeMissingAddresses } from '../recovery/left-down';
import { describeRecovery, describeReturn, type RecoveryInstructions } from '../recovery/recovery';
import { withVerb } from '../result/headline';
import { formatFault } from '../verdict';
import { reportSection, type ReportSection } from './document';
import { failbackSections } from './failback';

/** Services or failures that are named in a sentence or cell. */
const maxNames = 12;

/** What the runbook says about one failure that steps recover. */
interface Procedure extends RecoveryInstructions {
  readonly fault: Fault;
  /** As {@link conditionOf} returns it. */
  readonly condition: string;
  readonly down: string;
  readonly signs: readonly string[];
  readonly losses: readonly string[];
}

/** Returns `A stays down: the cluster has lost quorum.`, once for each reason. */
function describeDown({ lost, unprotected }: SingleFault): readonly string[] {
  return [
    ...describeByReason(lost, (services, why) => `${describeServices('down', services, maxNames)}: ${why}.`),
    ...(unprotected.length > 0 ? [`${describeServices('down', unprotected, maxNames)} (not protected).`] : []),
  ];
}

/** Returns `East keeps quorum` for one of the two outcomes of a lost link; otherwise nothing. */
function conditionOf({ continuingSite, otherwise }: FailureCase): string {
  return otherwise && continuingSite !== undefined ? `${continuingSite} keeps quorum` : '';
}

/** Says how to tell which site has kept quorum, if either can. */
function describeWinner(failure: FailureCase, members: string): string | undefined {
  const { otherwise } = failure;
  if (!otherwise) return undefined;
  const then = otherwise.keepsDown ? 'see that case in this runbook' : 'no role stays down, and no step is needed';
  return `Either site can keep quorum. This section only applies if ${conditionOf(failure)}: Get-ClusterNode on a node there shows ${members} as Up. If ${otherwise.site} keeps it, ${then}.`;
}

function signsOf(cluster: Cluster, { failure, outcome }: RecoverableFailure): readonly string[] {
  const { fault, actions, interrupted } = failure;
  const failed = elementsFailedBy(cluster, [fault]).nodes;
  const off = cluster.nodes.all.filter(({ key }) => failed.has(key));
  const left = cluster.nodes.all.filter(({ key, values }) => !failed.has(key) && values.state !== 'down');
  const state = endState(outcome.run);
  const members = left.filter(({ name }) => ['up', 'paused'].includes(String(state.get('node', name, 'state'))));
  const excluded = left.filter((node) => !members.includes(node));
  const services = interrupted.map(({ service }) => service);
  const lacksWitness = outcome.run.events.some(
    ({ time_ms, details }) =>
      time_ms >= (actions[0]?.time_ms ?? 0) && details?.['rule'] === ('witness-needs-domain' satisfies RuleId),
  );
  return [
    fault.sites && `${formatList(fault.sites)} both have power, but cannot reach each other.`,
    describeWinner(failure, formatServiceNames(members, maxNames)),
    fault.kind === 'storage' && `The nodes have lost the disks on ${fault.name}.`,
    off.length > 0 ? `${withVerb(off, 'does', 'do', maxNames)} not answer.` : 'No node has lost power.',
    off.length > 0 &&
      cluster.sites.all.length > 1 &&
      'From another site, a failed link can look the same although everything still runs. Check on site, or over another connection.',
    !outcome.isClusterRunning &&
      `${withVerb(left, 'runs', 'run', maxNames)}, but the cluster does not. Look for event 1177, quorum was lost, in the System log.`,
    !outcome.isClusterRunning &&
      lacksWitness &&
      'Without a domain controller, the nodes cannot take over the witness, so its vote is missing. Forced quorum does not need that vote.',
    outcome.isClusterRunning &&
      `The cluster still has quorum on ${formatServiceNames(members, maxNames)}. Do not force quorum.`,
    outcome.isClusterRunning &&
      excluded.length > 0 &&
      `${withVerb(excluded, 'has', 'have', maxNames)} left the cluster.`,
    ...describeDown(failure),
    services.length > 0 &&
      `${withVerb(services, 'is', 'are', maxNames)} interrupted for up to ${formatRounded(longestInterruption(failure))}, and ${services.length === 1 ? 'needs' : 'need'} no step.`,
    failure.isAfterSettling && `This is the outcome ${afterSettling}.`,
  ].filter((sign) => typeof sign === 'string');
}

function lossesOf(cluster: Cluster, { failure, outcome, recovery }: RecoverableFailure): readonly string[] {
  const { steps, staysDown } = recovery;
  const atRisk = steps.flatMap((step) => (step.kind === 'force failover' && step.mayLoseData ? [step.name] : []));
  return [
    atRisk.length > 0
      ? `The latest changes to ${formatSome(atRisk, maxNames)} may be lost. Tell the owners of the data.`
      : 'The steps lose no stored data, if their conditions are met.',
    `In the simulation, ${describeReturn(cluster, outcome.run, recovery, maxNames)}.`,
    ...(staysDown.length > 0
      ? [
          paragraph(
            describeLeftDown(cluster, recovery.run),
            describeFutileFailover(failure.despiteFailover),
            describeRepair(cluster, [failure.fault], staysDown, failure.lost),
          ),
        ]
      : []),
  ];
}

function procedureOf(cluster: Cluster, recoverable: RecoverableFailure): Procedure {
  const { failure, outcome, recovery } = recoverable;
  const left = recovery.staysDown.length > 0 ? `; ${formatServiceNames(recovery.staysDown)} even after the steps` : '';
  return {
    fault: failure.fault,
    condition: conditionOf(failure),
    down: formatServiceNames(allDown(failure)) + left,
    signs: signsOf(cluster, recoverable),
    losses: lossesOf(cluster, recoverable),
    ...describeRecovery(cluster, outcome.run, recovery),
  };
}

function formatFaults(faults: readonly Fault[]): string {
  const names = faults.slice(0, maxNames).map(formatFault);
  const others = faults.length - names.length;
  return formatList(others > 0 ? [...names, `one of ${others} more`] : names, 'or');
}

const kindsWithData: ReadonlySet<FaultKind> = new Set(['disk', 'storage', 'server', 'site', 'rack']);

/** Checks whether a replica that has outlasted a failure has the data, and only lacks an IP address. */
function onlyLacksAddress(cluster: Cluster, fault: Fault, loss: Loss): boolean {
  const { group } = loss.service;
  if (!group || !availabilityGroupOf(group)) return false;
  return describeMissingAddresses(cluster, [loss], elementsFailedBy(cluster, [fault]).nodes) !== '';
}

function describeRepair(
  cluster: Cluster,
  faults: readonly Fault[],
  down: readonly Service[],
  lost: readonly Loss[],
): string {
  const hasData = faults.some((fault) => {
    if (!kindsWithData.has(fault.kind)) return false;
    const withCopy = new Set(
      lost.filter((loss) => onlyLacksAddress(cluster, fault, loss)).map(({ service }) => service),
    );
    return down.some((service) => !withCopy.has(service));
  });
  const what = faults.length === 1 ? formatFaults(faults) : 'the one that has failed';
  return `Repair ${what}.${hasData ? ' If data is destroyed, restore it from a backup.' : ''}`;
}

/** Failures with the same signs, steps and way back. */
type Alike = readonly [Procedure, ...Procedure[]];

function titleOf(alike: Alike): string {
  const [{ condition }] = alike;
  return `${capitalised(formatFaults(alike.map(({ fault }) => fault)))} fails${condition && `, and ${condition}`}`;
}

function procedureSection(alike: Alike): ReportSection {
  const [{ signs, steps, losses, wayBack }] = alike;
  const check = 'If you see something else, these steps may be wrong for it.';
  return reportSection(titleOf(alike), {
    sections: [
      reportSection('How to recognize it', { lead: check, list: signs }),
      reportSection('Steps', { steps }),
      reportSection('What is lost', { list: losses }),
      reportSection(alike.length === 1 ? wayBack.title : 'When it is back', {
        lead: wayBack.steps.length === 0 ? 'No further step is needed.' : '',
        steps: wayBack.steps,
      }),
    ],
  });
}

function indexRow(alike: Alike): readonly string[] {
  const [{ down, steps }] = alike;
  const data = steps.some(({ mayLoseData }) => mayLoseData) ? 'may be lost' : 'is kept';
  return [titleOf(alike), down, `${steps.length}`, data];
}

const poolAfterRepair =
  'A pool of Storage Spaces Direct that has lost its quorum may not return by itself. Start all its nodes, bring the pool online, make it writable if it is read-only, and bring its virtual disks online.';

function repairRow(cluster: Cluster, down: string, all: readonly [FailureCase, ...FailureCase[]]): readonly string[] {
  const [first] = all;
  const faults = unique(all, ({ fault }) => `${fault.kind} ${fault.key}`).map(({ fault }) => fault);
  const cases = faults.map((fault) => {
    const conditions = all.filter((one) => one.fault.key === fault.key && one.otherwise).map(conditionOf);
    return conditions.length === 1 ? { ...fault, name: `${fault.name} (if ${conditions.join()})` } : fault;
  });
  const { lost, despiteFailover = [], despiteQuorum = [] } = first;
  const domain = domainAdvice(faults, [...lost, ...despiteFailover, ...despiteQuorum]);
  const guests = describeGuestQuorum(cluster, lost, allDown(first));
  const prevention = domain && `To prevent this, ${domain.charAt(0).toLowerCase()}${domain.slice(1)}`;
  const addresses = describeMissingAddresses(cluster, lost, elementsFailedBy(cluster, [first.fault]).nodes);
  const repair = describeRepair(cluster, faults, allDown(first), lost);
  return [capitalised(formatFaults(cases)), down, paragraph(repair, addresses, guests, prevention)];
}

function repairSections(cluster: Cluster, failures: readonly FailureCase[]): readonly ReportSection[] {
  const alike = groupBy(failures, (one) =>
    paragraph(
      ...describeDown(one),
      describeFutileFailover(one.despiteFailover),
      describeFutileQuorum(one.despiteQuorum ?? []),
    ),
  );
  const rows = [...alike].map(([down, all]) => repairRow(cluster, down, all));
  const lead =
    'The simulation found no step that brings these services back. After the repair, bring roles online that do not start by themselves.';
  const mayLosePool = failures.some(({ lost }) => lost.some(({ why }) => why === 'disk' || why === 'quorum'));
  const list = mayLosePool && cluster.storages.all.some(isPool) ? [poolAfterRepair] : [];
  const table = { head: ['Failure', 'What happens', 'What to do'], numbers: [], rows };
  return rows.length > 0 ? [reportSection('Failures that need a repair', { lead, tables: [table], list })] : [];
}

function gapsOf({ atRest, results, skipped }: SingleFaults, notSearched: readonly SingleFault[]): readonly string[] {
  const faults = distinct(notSearched.map(({ fault }) => formatFault(fault)));
  return [
    ...(atRest.down.length > 0 ? [`${describeServices('atRest', atRest.down, maxNames)}. Correct the design.`] : []),
    ...(faults.length > 0
      ? [
          `Services also stay down after a failure of ${formatSome(faults, maxNames)}. No steps were searched for these: the search ends after ${maxSearchedFailures} failures, and skips runs that are too long.`,
        ]
      : []),
    ...[...skippedKinds(skipped, 'the design has too many'), ...untestedFailures(untestedFaultsIn(results))].map(
      describeAssumption,
    ),
  ];
}

function describeNeeds(withSteps: number, withRepair: number, hasGaps: boolean): string {
  const steps = describeState('administrator', formatCount(withSteps, 'single failure'), withSteps);
  if (withSteps > 0)
    return `${steps}${withRepair > 0 ? `, and ${describeState('repair', `${withRepair} more`, withRepair)}` : ''}.`;
  if (withRepair > 0)
    return `${describeState('repair', formatCount(withRepair, 'single failure'), withRepair)}. No step was found that helps without the repair.`;
  return hasGaps
    ? 'No steps were found, but this runbook is incomplete: see what it does not cover.'
    : 'No single failure needs an administrator: every role keeps running, or comes back by itself.';
}

const cautions = [
  'Read a section to its end before you begin. Run one command at a time, and stop if one fails: this is not a script.',
  'The commands come from Microsoft’s documentation and were not run. The steps were simulated on the design; their changes of votes and the way back were not. Rehearse all of it.',
  'The names and the placement are those of the design. Compare them with the cluster first.',
];

const severalFailures =
  'Several failures at once, and a failure during maintenance. Simulate such a case: its result lists the steps.';

/** Searches the steps for the single failures of a design, and returns its runbook. */
export function* runbookSection(
  simulator: FailureSimulator,
  failures: SingleFaults,
): Generator<Progress, ReportSection, undefined> {
  const { cluster } = simulator;
  const found = yield* sortByRecovery(simulator, failures.results, (one) => procedureOf(cluster, one));
  const keyOf = ({ signs, steps, losses, wayBack }: Procedure): string =>
    JSON.stringify([signs, steps, losses, wayBack.steps]);
  const merged = [...groupBy(found.recoverable, keyOf).values()];
  const gaps =
    simulator.services.length > 0 ? gapsOf(failures, found.notSearched) : ['The design has no role that runs.'];
  const index = { head: ['Section', 'Stays down', 'Steps', 'Data'], numbers: [2], rows: merged.map(indexRow) };
  const failback = failbackSections(simulator, failures.results);
  // The two cases of a link are one failure.
  const withSteps = new Set(found.recoverable.map(({ fault }) => formatFault(fault)));
  const withRepair = new Set(
    found.needRepair.map(({ fault }) => formatFault(fault)).filter((one) => !withSteps.has(one)),
  );
  return reportSection('Runbook', {
    lead: paragraph(
      describeNeeds(withSteps.size, withRepair.size, gaps.length > 0),
      failback.length > 0 && 'The way back after an automatic failover has a section of its own.',
    ),
    tables: merged.length > 0 ? [index] : [],
    list: merged.length > 0 ? cautions : [],
    sections: [
      ...merged.map(procedureSection),
      ...repairSections(cluster, found.needRepair),
      ...failback,
      reportSection('Not covered', { list: [...gaps, severalFailures] }),
    ],
  });
}
