import { fabricBlocks } from '../language/schema/fabric';
import type { Cluster } from '../model/cluster';
import { bytesPerMb, mbPerGb, sayMemory } from '../model/memory';
import { carriesHeartbeats } from '../model/networks';
import { countOf, listOf } from '../model/words';
import { timings } from '../simulation/rules';
import { saySeconds } from './availability';
import type { Interruption, Maintenance, MaintenanceStep } from './maintenance';
import { reasons as whyDown } from './reasons';
import type { Risk } from './second-failure';

const reasons = {
  stuck:
    'A drain cannot move them: when their host shuts down, they are saved, and restored on another host or when it is back. Shut them down first.',
  preempted: 'They are stopped to free memory for others of higher priority.',
  stopped: 'This release cannot drain a node: its groups go offline, move, and come online again.',
  saved:
    'Their priority is low: a drain saves them, moves them and restores them. With priority = medium, they move live.',
} as const;

export const whyGroupsAreInterrupted =
  'Groups without virtual machines cannot move live: they go offline, and come online on the other host.';

/** Other hosts that must not fail and are named. */
const mostNamed = 3;

/** Says what happens if a second host fails during the maintenance of the first, and why: the end of a sentence. */
export function sayRisk({ host, others, machines, groups, why }: Risk, machine: string): string {
  const counts = [
    ...(machines > 0 ? [countOf(machines, machine)] : []),
    ...(groups > 0 ? [countOf(groups, machines > 0 ? 'other group' : 'group')] : []),
  ];
  const stay = machines + groups === 1 ? 'stays' : 'stay';
  const critical = others.length > mostNamed ? 'other hosts' : listOf(others);
  const more = others.length > 0 ? `; ${critical} must not fail either` : '';
  return `if ${host} fails meanwhile, ${listOf(counts)} ${stay} down: ${whyDown[why]}${more}`;
}

/** Virtual machines that are off while their host restarts. */
export function offMeanwhile({ stuck, atShutdown }: MaintenanceStep): readonly string[] {
  const moved = new Set(atShutdown.map(({ machine }) => machine));
  return stuck.filter((name) => !moved.has(name));
}

/** Says why virtual machines are interrupted, and how to avoid it. */
export function whyInterrupted({ profile }: Cluster, why: Interruption['why']): string {
  return reasons[why === 'saved' && !profile.drains ? 'stopped' : why];
}

/** Speed of the fastest network for live migrations, Mbit/s. */
export function migrationSpeed({ networks }: Cluster): number {
  const speeds = networks.all.filter(carriesHeartbeats).map(({ values: { speed } }) => speed);
  return speeds.length > 0 ? Math.max(...speeds) : fabricBlocks.network.attributes.speed.default;
}

function sayRate(mbPerSecond: number): string {
  return `${String(Number((mbPerGb / mbPerSecond).toPrecision(3)))} s for each GB`;
}

/** Says how fast live migrations are: `12.3 s for each GB`. */
export function sayLiveRate(cluster: Cluster): string {
  const megabitsPerGigabit = 1000;
  return sayRate((timings.liveRate * migrationSpeed(cluster)) / megabitsPerGigabit / (1 + timings.liveDirty));
}

export const savedRate = `Saving and restoring take ${sayRate(timings.saveRate / 2)}, unless offline_action or offline_time is set.`;

/** Says how much memory these moves transfer. */
export function sayMoved({ virtualMachines }: Cluster, moves: MaintenanceStep['moves']): string {
  const machines = moves.flatMap(({ machine }) => virtualMachines.get(machine.toLowerCase()) ?? []);
  return sayMemory(machines.reduce((sum, { values }) => sum + (values.memory ?? 0), 0) / bytesPerMb);
}

/** Says why the hosts are in this order; undefined if the user has chosen it. */
export function sayOrder({ orderedBy, steps }: Maintenance): string | undefined {
  if (orderedBy === 'request' || steps.length < 2) return undefined;
  return orderedBy === 'file'
    ? 'The hosts are in the order of the design.'
    : 'Hosts with the fewest groups of high priority come first.';
}

/** Groups in a sentence about displaced ones: a list of hundreds would not be read. */
const mostDisplaced = 20;

/** Says which groups are not back on their host after the maintenance; undefined if all are. */
export function sayDisplaced({ displaced }: Maintenance): string | undefined {
  if (displaced.length === 0) return undefined;
  const shown = displaced.slice(0, mostDisplaced).map(({ group, host }) => `${group} is on ${host}`);
  const rest = displaced.length - shown.length;
  const all = rest > 0 ? [...shown, `${countOf(rest, 'other group')} on another host`] : shown;
  return `Afterwards ${listOf(all)}: move ${displaced.length === 1 ? 'it' : 'them'} back.`;
}

/** Hosts that are not in a plan, and why; undefined if all are. */
export function sayLeftOut({ nodes }: Cluster, { steps }: Maintenance): string | undefined {
  const planned = new Set(steps.map(({ host }) => host));
  const left = nodes.all.filter(({ name }) => !planned.has(name));
  if (left.length === 0) return undefined;
  const away = left
    .filter(({ values }) => values.state !== 'up')
    .map(({ name, values }) => `${name} is ${values.state}`);
  const names = listOf(left.map(({ name }) => name));
  return `Not in this plan: ${names}.${away.length > 0 ? ` ${listOf(away)}: resume or start it first.` : ''}`;
}

/** Says what the time for all hosts consists of. */
export function sayPhases({ steps }: Maintenance): string {
  const sum = (lengthOf: (step: MaintenanceStep) => number): number =>
    steps.reduce((total, step) => total + lengthOf(step), 0);
  const phases: readonly (readonly [string, number])[] = [
    ['for drains', sum(({ from_ms, drained_ms }) => drained_ms - from_ms)],
    ['for updates and restarts', sum(({ drained_ms, resumed_ms }) => resumed_ms - drained_ms)],
    ['until the virtual machines are back', sum(({ resumed_ms, returned_ms }) => returned_ms - resumed_ms)],
    ['for storage repairs', sum(({ returned_ms, to_ms }) => to_ms - returned_ms)],
  ];
  const parts = phases.filter(([, ms]) => ms >= 1000).map(([what, ms]) => `${saySeconds(ms)} ${what}`);
  return `One host at a time: ${listOf(parts)}.`;
}
