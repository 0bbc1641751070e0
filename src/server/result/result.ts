import { FailureSimulator } from '../../analysis/failures/simulator';
import type { Place } from '../../language/finding';
import type { Cluster } from '../../model/cluster';
import { formatTime } from '../../model/duration';
import { countOf, formatNumber } from '../../model/words';
import { formatServiceCount, formatServiceNames, serviceNoun } from '../../presentation/verdict';
import type { ResultView } from '../../protocol/result';
import type { ExpectationRow } from '../../protocol/run';
import { candidatesOf } from '../../run/placements';
import { endState } from '../../run/state';
import { causesOf } from '../../run/trace';
import type { TraceEvent, Run } from '../../run/trace';
import { assumptionsIn } from '../../simulation/rules';
import { candidateRows } from '../run-view/candidates';
import { expectationsAt } from '../run-view/expectations';
import { foldsOf } from '../run-view/folds';
import { outageTable } from './outages';
import type { OutageTable } from './outages';
import { runVerdict } from './verdict';

/** Kinds of events that show that the cluster reacts to a failure. */
const reactions: ReadonlySet<TraceEvent['kind']> = new Set(['membership', 'quorum', 'placement']);

/** Guest clusters and NLB clusters have heartbeats of their own. */
function isInGuests({ subject }: TraceEvent): boolean {
  return subject.cluster !== undefined || subject.kind === 'guest_cluster' || subject.kind === 'nlb_cluster';
}

/** The time from the first action to the first reaction of the host cluster or, if it has none, of a cluster in its virtual machines. */
function reactionFigure({ events }: Run): ResultView['figures'][number] {
  const label = 'until the failure was detected';
  const action = events.find(({ kind }) => kind === 'action');
  if (!action) return { value: '–', label, why: 'The scenario has no action.' };
  const all = events.filter(({ kind, id }) => id > action.id && reactions.has(kind));
  const isOfHosts = (event: TraceEvent): boolean =>
    !isInGuests(event) && causesOf(events, event).at(-1)?.time_ms === action.time_ms;
  const first = all.find(isOfHosts) ?? all[0];
  if (!first) return { value: '–', label, why: 'No membership changed, and no group was placed.' };
  return { value: formatTime(first.time_ms - action.time_ms), label, why: `${first.text}.` };
}

function figuresOf(cluster: Cluster, run: Run, table: OutageTable): ResultView['figures'] {
  const [longest] = table.rows;
  const simulator = new FailureSimulator(cluster);
  const { down, unprotected, interrupted } = simulator.evaluate(run);
  const stopped = [...down, ...unprotected];
  const affected = [
    ...stopped,
    ...interrupted.toSorted((one, other) => other.outage_ms - one.outage_ms).map(({ service }) => service),
  ];
  const noun = serviceNoun(simulator.services, 'VM');
  const exempt = unprotected.length > 0 ? ` Not protected: ${formatServiceNames(unprotected)}.` : '';
  return [
    {
      value: formatNumber(affected.length),
      label: `of ${formatServiceCount(simulator.services, 'VM')} had an outage`,
      why: affected.length > 0 ? `${formatServiceNames(affected)}.` : `No running ${noun} was interrupted.`,
    },
    {
      value: longest?.total ?? 'none',
      label: longest ? `longest, ${longest.name}` : 'longest outage',
      why: longest ? `${longest.name}: ${longest.why || 'not available to clients'}.` : 'Nothing was interrupted.',
    },
    reactionFigure(run),
    {
      value: formatNumber(stopped.length),
      label: `${noun}s down at the end`,
      why:
        stopped.length > 0 ? `${formatServiceNames(stopped)}.${exempt}` : `Every ${noun} that should run is running.`,
    },
  ];
}

/**
 * Returns the last decision that found no node for a group in the table. The group with the longest outage is
 * preferred.
 */
function waitOf(cluster: Cluster, run: Run, { rows }: OutageTable): ResultView['wait'] {
  for (const { kind, name, bars } of rows) {
    if (kind !== 'virtual_machine' || !bars.some(({ waiting, to_ms }) => waiting || to_ms === null)) continue;
    const group = cluster.groups.get(cluster.virtualMachines.get(name.toLowerCase())?.group ?? '')?.name;
    const decision = run.events.findLast(
      (event) =>
        event.kind === 'placement' &&
        event.subject.name === group &&
        candidatesOf(event).every(({ chosen }) => !chosen),
    );
    if (!decision) continue;
    const isDown = bars.some(({ to_ms }) => to_ms === null);
    const title = isDown ? `Rejected nodes for ${name}` : `Initially rejected nodes for ${name}`;
    return { title, candidates: candidateRows(cluster, decision) };
  }
  return null;
}

function isRunningAtEnd(cluster: Cluster, run: Run): boolean {
  return endState(run).get('cluster', cluster.name, 'state') === 'running';
}

/** Returns the content of the result page. Takes time proportional to the number of events and changes. */
export function resultOf(
  cluster: Cluster,
  run: Run,
  identity: Pick<ResultView, 'run' | 'session'>,
  where: (place: Place) => ExpectationRow['place'],
): ResultView {
  const { events, end_ms, input } = run;
  const table = outageTable(cluster, run);
  return {
    ...identity,
    scenario: input.scenario,
    subtitle: `${cluster.name}, simulated to ${formatTime(end_ms)}, ${countOf(events.length, 'event')}`,
    verdict: runVerdict(run, table, isRunningAtEnd(cluster, run)),
    figures: figuresOf(cluster, run, table),
    end_ms,
    folds: foldsOf(
      events.map(({ time_ms }) => time_ms),
      end_ms,
    ),
    outages: table.rows,
    unharmed: table.unharmed,
    unlisted: table.unlisted,
    expectations: expectationsAt(run, events.length, where),
    wait: waitOf(cluster, run, table),
    assumptions: assumptionsIn(events),
  };
}
