import {
  migrationSpeed,
  offMeanwhile,
  sayDisplaced,
  sayPhases,
  sayRisk,
  whyGroupsAreInterrupted,
  whyInterrupted,
} from '../../analysis';
import type { Interruption, Maintenance, MaintenanceMove, MaintenanceRequest, MaintenanceStep } from '../../analysis';
import { savedRate, sayLiveRate, sayMoved, sayOrder } from '../../analysis/maintenance-words';
import { setAttribute } from '../../checks/edits/attribute';
import { edited } from '../../checks/fix';
import { writeSpeed } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { readDesign } from '../../model/design';
import type { Design } from '../../model/design';
import { sayDuration } from '../../model/duration';
import { countOf, listOf } from '../../model/words';
import type { Verdict } from '../../protocol/interchange';
import type { MaintenanceStepView, MaintenanceView, NameList, PlanValues } from '../../protocol/plans';

const minute = 60_000;
const day = 24 * 60 * minute;

/** What applies as long as the user has chosen nothing else. */
const usual = { updateMinutes: 20, start: '22:00' } as const;

/** What the page shows at most: names for each target, labels on the time line, and interrupted virtual machines for each reason. */
const most = { names: 8, ticks: 8, interrupted: 60 } as const;

const megabitsPerGigabit = 1000;

/** The request for the values of the page. */
export function maintenanceRequest({ order, updateMinutes }: PlanValues): MaintenanceRequest {
  return { order, update_ms: (updateMinutes ?? usual.updateMinutes) * minute };
}

/** The design with the chosen speed of live migrations. */
export function designWithSpeed(design: Design, { speed }: PlanValues): Design {
  const { documents, cluster } = design;
  if (speed === undefined) return design;
  const value = writeSpeed(speed * megabitsPerGigabit);
  const edits = cluster.networks.all.map((network) => setAttribute(network, 'speed', value));
  return readDesign(documents.map((document) => edited(document, edits)));
}

/** Whole seconds: fractions come from calculated migration times. */
function say(ms: number): string {
  return sayDuration(Math.round(ms / 1000) * 1000);
}

/** The time of day after some time: `23:42`, `1:05 (+1 day)`. */
function clock(start: string, ms: number): string {
  const [hours = 0, minutes = 0] = start.split(':').map(Number);
  const at = (hours * 60 + minutes) * minute + ms;
  const days = Math.floor(at / day);
  const [hour, rest] = [Math.floor((at % day) / (60 * minute)), Math.floor((at % (60 * minute)) / minute)];
  const time = `${String(hour)}:${String(rest).padStart(2, '0')}`;
  return days === 0 ? time : `${time} (+${countOf(days, 'day')})`;
}

function namesOf(all: readonly string[]): NameList {
  return { names: all.slice(0, most.names), others: Math.max(0, all.length - most.names) };
}

/** From one time of day to another; the day is given once. */
function span(start: string, from_ms: number, to_ms: number): string {
  const [from, to] = [clock(start, from_ms), clock(start, to_ms)];
  const [time = '', day] = from.split(' (');
  return `${day !== undefined && to.endsWith(day) ? time : from} to ${to}`;
}

function targetsOf(moves: readonly MaintenanceMove[]): MaintenanceStepView['targets'] {
  return [...new Set(moves.map(({ to }) => to))].map((host) => {
    const own = moves.filter(({ to }) => to === host);
    const machines = own
      .slice(0, most.names)
      .map(({ machine, mode }) => ({ name: machine, isInterrupted: mode === 'saved' }));
    return { host, machines, others: own.length - machines.length };
  });
}

/** Says what the times of a step consist of. */
function stepTimes(
  cluster: Cluster,
  step: MaintenanceStep,
): Pick<MaintenanceStepView, 'drain' | 'update' | 'back' | 'repair'> {
  const { host, from_ms, drained_ms, resumed_ms, returned_ms, to_ms, moves, atShutdown, movedFirst } = step;
  const speed = `a network of ${String(migrationSpeed(cluster) / megabitsPerGigabit)} Gbit/s`;
  const live = moves.filter(({ mode }) => mode === 'live');
  const saved = [...moves, ...atShutdown].filter(({ mode }) => mode === 'saved').map(({ machine }) => machine);
  const named = (label: string, all: readonly string[]): readonly string[] =>
    all.length === 0 ? [] : [`${label}: ${all.length > 3 ? countOf(all.length, 'VM') : listOf(all)}.`];
  const whyDrain = [
    ...named('Stopped first', step.stoppedFirst),
    ...(live.length > 0
      ? [
          `Live migrations over ${speed}: ${countOf(live.length, 'VM')} with ${sayMoved(cluster, live)}, at ${sayLiveRate(cluster)}.`,
        ]
      : []),
    ...named('Saved and restored on another host', saved),
    ...named('Saved until the host is back', offMeanwhile(step)),
    ...(saved.length > 0 ? [savedRate] : []),
  ];
  const boot = cluster.nodes.get(host.toLowerCase())?.values.boot_time ?? 0;
  const moveBack = cluster.profile.drains || movedFirst.length > 0;
  const whyBack = moveBack ? `The same VMs move back over ${speed}.` : 'The host joins the cluster again.';
  return {
    drain: { text: say(drained_ms - from_ms), why: whyDrain.join(' ') || 'No VM has to leave the host.' },
    update: {
      text: say(resumed_ms - drained_ms),
      why: `Set above for updates and restart${boot > 0 ? `. The host needs ${say(boot)} of it to start (boot_time)` : ''}.`,
    },
    back: returned_ms > resumed_ms ? { text: say(returned_ms - resumed_ms), why: whyBack } : null,
    repair:
      to_ms > returned_ms
        ? { text: say(to_ms - returned_ms), why: `Data on ${host} is brought up to date (repair_time of its storage).` }
        : null,
  };
}

function stepView(cluster: Cluster, start: string, step: MaintenanceStep): MaintenanceStepView {
  const { host, from_ms, drained_ms, resumed_ms, returned_ms, to_ms, risk } = step;
  const moves = [...step.moves, ...step.atShutdown];
  return {
    ...{ host, from_ms, drained_ms, resumed_ms, returned_ms, to_ms },
    stopFirst: namesOf(step.stoppedFirst),
    preempted: namesOf(step.preempted),
    stuck: namesOf(offMeanwhile(step)),
    when: span(start, from_ms, to_ms),
    load: moves.length === 0 ? 'no VMs' : `${countOf(moves.length, 'VM')}, ${sayMoved(cluster, moves)}`,
    ...stepTimes(cluster, step),
    targets: targetsOf(moves),
    risk: risk
      ? {
          until_ms: risk.until_ms,
          text: `No reserve for ${say(risk.until_ms - from_ms)}: ${sayRisk(risk, 'VM')}.`,
        }
      : null,
  };
}

function ticksOf(start: string, end_ms: number): MaintenanceView['ticks'] {
  const step = [5, 10, 15, 30, 60, 120, 240, 480, 1440, 2880, 10_080].find(
    (one) => end_ms / (one * minute) <= most.ticks,
  );
  const step_ms = (step ?? 43_200) * minute;
  return Array.from({ length: Math.floor(end_ms / step_ms) + 1 }, (_, index) => ({
    at_ms: index * step_ms,
    label:
      step_ms < day || index === 0
        ? clock(start, index * step_ms).replace(/ \(.*/, '')
        : `+${countOf((index * step_ms) / day, 'day')}`,
  }));
}

function verdictOf(plan: Maintenance, start: string): Verdict {
  const { steps, interrupted, interruptedGroups } = plan;
  const end = clock(start, steps.at(-1)?.to_ms ?? 0);
  const updated = `${steps.length === 1 ? 'The host is' : `All ${String(steps.length)} hosts are`} updated by ${end}`;
  const without = new Set(steps.flatMap(offMeanwhile));
  const machines = new Map<string, number>();
  for (const { machine, ms } of interrupted) machines.set(machine, (machines.get(machine) ?? 0) + ms);
  const stuck = [...machines.keys()].filter((name) => without.has(name));
  const without_ms = steps.reduce((sum, one) => sum + (one.risk ? one.risk.until_ms - one.from_ms : 0), 0);
  const reserve =
    without_ms === 0
      ? 'A second host can fail at any time.'
      : `For ${say(without_ms)} in all, the cluster has no reserve for a second failure.`;
  const rest = [reserve, sayDisplaced(plan) ?? []].flat().join(' ');
  if (stuck.length > 0) {
    const names = stuck.length > 3 ? countOf(stuck.length, 'VM') : listOf(stuck);
    const title = `${names} ${stuck.length === 1 ? 'has' : 'have'} no other host`;
    const off = stuck.length === 1 ? 'it is off while its host restarts' : 'they are off while their host restarts';
    return { state: 'failed', title, detail: `${updated}, but ${off}. ${rest}` };
  }
  const all = [...machines.values(), ...interruptedGroups.map(({ ms }) => ms)];
  const longest = Math.max(0, ...all);
  const counts = [
    ...(machines.size > 0 ? [countOf(machines.size, 'VM')] : []),
    ...(interruptedGroups.length > 0 ? [countOf(interruptedGroups.length, 'other group')] : []),
  ];
  const pauses =
    all.length === 0
      ? 'No VM is interrupted.'
      : `${listOf(counts)} ${all.length === 1 ? 'is' : 'are'} interrupted, for ${say(longest)} at most.`;
  const isQuiet = all.length === 0 && without_ms === 0;
  return { state: isQuiet ? 'online' : 'pending', title: updated, detail: `${pauses} ${rest}` };
}

/** The plan as the page shows it. */
export function maintenanceView(cluster: Cluster, plan: Maintenance, values: PlanValues): MaintenanceView {
  const start = values.start ?? usual.start;
  const { steps, interrupted, interruptedGroups } = plan;
  const planned = new Set(steps.map(({ host }) => host));
  const shown = (
    all: readonly { readonly name: string; readonly ms: number; readonly why: string }[],
  ): Pick<MaintenanceView['interrupted'][number], 'machines' | 'others'> => ({
    machines: all.slice(0, most.interrupted).map(({ name, ms, why }) => ({ name, duration: { text: say(ms), why } })),
    others: Math.max(0, all.length - most.interrupted),
  });
  const group = (why: Interruption['why']): MaintenanceView['interrupted'] => {
    const own = interrupted.filter((one) => one.why === why);
    const machines = own.map(({ machine: name, ms, during }) => {
      const parts = during.map((one) => `${say(one.ms)} during the maintenance of ${one.host}`);
      const rate =
        why === 'saved'
          ? ` ${savedRate}${cluster.profile.drains ? ' That happens on the way out and on the way back.' : ''}`
          : '';
      return { name, ms, why: `${listOf(parts)}.${rate}` };
    });
    return own.length === 0
      ? []
      : [
          {
            why: whyInterrupted(cluster, why),
            canRaise: why === 'saved' && cluster.profile.drains,
            ...shown(machines),
          },
        ];
  };
  const groups = interruptedGroups.map(({ group: name, ms }) => ({ name, ms, why: 'All its moves together.' }));
  return {
    part: 'maintenance',
    about: `${cluster.name}, ${countOf(steps.length, 'host')}`,
    verdict: verdictOf(plan, start),
    why: { question: 'Why not earlier?', text: sayPhases(plan) },
    updateMinutes: values.updateMinutes ?? usual.updateMinutes,
    speed: cluster.networks.all.length === 0 ? null : migrationSpeed(cluster) / megabitsPerGigabit,
    start,
    returns: cluster.profile.drains || steps.some(({ movedFirst }) => movedFirst.length > 0),
    order: sayOrder(plan) ?? null,
    left: cluster.nodes.all.map(({ name }) => name).filter((name) => !planned.has(name)),
    steps: steps.map((step) => stepView(cluster, start, step)),
    ticks: ticksOf(start, steps.at(-1)?.to_ms ?? 0),
    interrupted: [
      ...group('stuck'),
      ...group('preempted'),
      ...group('saved'),
      ...(groups.length > 0 ? [{ why: whyGroupsAreInterrupted, canRaise: false, ...shown(groups) }] : []),
    ],
  };
}
