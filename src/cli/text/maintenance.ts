import {
  migrationSpeed,
  offMeanwhile,
  sayDisplaced,
  sayPhases,
  sayLeftOut,
  sayRisk,
  whyGroupsAreInterrupted,
  whyInterrupted,
} from '../../analysis';
import type { Interruption, Maintenance, MaintenanceMove, MaintenanceStep } from '../../analysis';
import { savedRate, sayLiveRate, sayMoved, sayOrder } from '../../analysis/maintenance-words';
import { writeSpeed } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { countOf, listOf } from '../../model/words';
import { sayDuration } from '../../model/duration';

/** Maximum number of interrupted virtual machines in a list. */
const mostShown = 20;

/** Whole seconds: fractions come from calculated migration times. */
function say(ms: number): string {
  return sayDuration(Math.round(ms / 1000) * 1000);
}

/** Lists moves by their target: `to HV-02: WEB, TEST (saved)`. */
function targetLines(moves: readonly MaintenanceMove[], when = ''): readonly string[] {
  const targets = [...new Set(moves.map(({ to }) => to))];
  return targets.map((target) => {
    const own = moves.filter(({ to }) => to === target);
    const names = own.map(({ machine, mode }) => (mode === 'saved' ? `${machine} (saved)` : machine));
    return `    to ${target}${when}: ${names.join(', ')}`;
  });
}

/** Warns of a second host that must not fail; empty if there is a reserve. */
function warning(risk: MaintenanceStep['risk']): string {
  return risk ? `. No reserve: ${sayRisk(risk, 'virtual machine')}` : '';
}

/** The memory behind the time of a drain: ` (152 GB live, 8 GB saved)`. */
function loadText(cluster: Cluster, moves: readonly MaintenanceMove[]): string {
  const parts = (['live', 'saved'] as const).flatMap((mode) => {
    const own = moves.filter((move) => move.mode === mode);
    return own.length > 0 ? [`${sayMoved(cluster, own)} ${mode}`] : [];
  });
  return parts.length > 0 ? ` (${parts.join(', ')})` : '';
}

function stepLines(step: MaintenanceStep, cluster: Cluster): readonly string[] {
  const { drains } = cluster.profile;
  const { host, from_ms, drained_ms, resumed_ms, returned_ms, to_ms, moves, atShutdown, preempted, stoppedFirst } =
    step;
  const off = offMeanwhile(step);
  return [
    `${host}: from ${say(from_ms)} to ${say(to_ms)}`,
    `  Drain, ${say(drained_ms - from_ms)}: ${countOf(moves.length, 'virtual machine')}${loadText(cluster, moves)}`,
    ...(stoppedFirst.length > 0 ? [`    Stop first, to free memory: ${listOf(stoppedFirst)}`] : []),
    ...targetLines(moves),
    ...targetLines(atShutdown, ` when ${host} shuts down`),
    ...(preempted.length > 0 ? [`    Stopped to free memory for that: ${listOf(preempted)}`] : []),
    ...(off.length > 0 ? [`    No other host can run ${listOf(off)}: off while ${host} restarts.`] : []),
    `  Update and restart, ${say(resumed_ms - drained_ms)}${warning(step.risk)}`,
    ...(returned_ms > resumed_ms
      ? [
          `  ${drains || step.movedFirst.length > 0 ? 'Return of the virtual machines' : 'Return to the cluster'}, ${say(returned_ms - resumed_ms)}`,
        ]
      : []),
    ...(to_ms > returned_ms
      ? [
          `  Storage repair, ${say(to_ms - returned_ms)}: no other host can restart before its end${warning(step.repairRisk)}`,
        ]
      : []),
  ];
}

/** Names the first interruptions of a list, with their durations. */
function interruptedText(all: readonly { readonly name: string; readonly ms: number }[]): string {
  const names = all.slice(0, mostShown).map(({ name, ms }) => `${name} (${say(ms)})`);
  const rest = all.length - names.length;
  const shown = rest > 0 ? [...names, `${String(rest)} more (--format json lists all)`] : names;
  return `Interrupted: ${listOf(shown)}.`;
}

function interruptedLines(cluster: Cluster, all: readonly Interruption[], why: Interruption['why']): readonly string[] {
  const own = all.filter((one) => one.why === why);
  if (own.length === 0) return [];
  return [interruptedText(own.map(({ machine, ms }) => ({ name: machine, ms }))), `  ${whyInterrupted(cluster, why)}`];
}

function groupLines(groups: Maintenance['interruptedGroups']): readonly string[] {
  if (groups.length === 0) return [];
  return [interruptedText(groups.map(({ group, ms }) => ({ name: group, ms }))), `  ${whyGroupsAreInterrupted}`];
}

/** Formats a maintenance plan as text. */
export function maintenanceText(plan: Maintenance, cluster: Cluster): string {
  const { steps, interrupted } = plan;
  const end = say(steps.at(-1)?.to_ms ?? 0);
  const order = sayOrder(plan);
  const isSaved = steps.some(({ moves, stuck }) => stuck.length > 0 || moves.some(({ mode }) => mode === 'saved'));
  const leftOut = sayLeftOut(cluster, plan);
  const displaced = sayDisplaced(plan);
  const speed = writeSpeed(migrationSpeed(cluster));
  return [
    ...steps.flatMap((step) => stepLines(step, cluster)),
    '',
    steps.length === 1
      ? `The host is updated after ${end}.`
      : `All ${String(steps.length)} hosts are updated after ${end}. ${sayPhases(plan)}`,
    ...(order === undefined ? [] : [`${order} Use --order to change this.`]),
    ...(leftOut === undefined ? [] : [leftOut]),
    ...(displaced === undefined ? [] : [displaced]),
    ...interruptedLines(cluster, interrupted, 'stuck'),
    ...interruptedLines(cluster, interrupted, 'preempted'),
    ...interruptedLines(cluster, interrupted, 'saved'),
    ...groupLines(plan.interruptedGroups),
    ...(interrupted.length === 0 ? ['No virtual machine is interrupted.'] : []),
    `Assumed: live migrations share a network of ${speed} and take ${sayLiveRate(cluster)}. Set speed in a network block to change this.`,
    ...(isSaved ? [savedRate] : []),
    '',
  ].join('\n');
}
