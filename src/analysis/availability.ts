import type { Cluster } from '../model/cluster';
import { sayDuration } from '../model/duration';
import { listOf } from '../model/words';
import type { Run, Subject } from '../run/trace';
import { structureOf } from '../simulation/structure/structure';
import { setsOf } from './combinations';
import { eventsOfLoss, hasEndlessRetries } from './endless-retries';
import { faultAction, faultsOf, repairAction } from './fault';
import type { Fault } from './fault';
import type { FaultKind } from './fault-kinds';
import { independenceIn } from './independence';
import type { Independence } from './independence';
import { likenessIn } from './likeness';
import type { LikenessOf } from './likeness';
import { benchOf, briefRunOf, stateAtRest } from './outcome';
import type { Bench } from './outcome';
import { ownersIn, standingOf } from './room';
import { pause_ms } from './second-failure';
import { storageRepairsIn } from './storage-repair';
import type { Progress } from './verify';

/** What the calculation takes for granted. */
export const assumptions = {
  /** A year of 365 days, ms. */
  year_ms: 365 * 24 * 3_600_000,
  /** Time to repair of what has an `mtbf` and no `mttr`, ms. A judgement: parts within four hours are the usual service contract. */
  mttr_ms: 4 * 3_600_000,
  /** Faults that are down at the same time: three at once are too rare to count. */
  together: 2,
} as const;

/** Downtime of something that some faults bring about, ms a year. */
export interface Contribution {
  readonly faults: readonly Fault[];
  readonly downtime_ms: number;
  /** How often that happens in a year; 0: it is down from the start. */
  readonly times: number;
}

/** How long a virtual machine or workload is to be expected out of service, ms a year. */
export interface Expected {
  readonly subject: Subject;
  readonly downtime_ms: number;
  /** What brings it about, the most first. */
  readonly contributions: readonly Contribution[];
}

/** What is to be expected of a design in a year. */
export interface Availability {
  readonly subjects: readonly Expected[];
  /** What may fail and has no `mtbf`: it is taken never to. */
  readonly unrated: readonly Fault[];
  /** Number of elements with an `mtbf`. */
  readonly rated: number;
}

/** The key of a subject in tables. For speed, a virtual machine uses its name as it is; no name contains a line break. */
function keyOf({ kind, name }: Subject): string {
  return kind === 'virtual_machine' ? name : `${kind}\n${name}`;
}

/** Something that fails every `mtbf_ms` and is down for `mttr_ms`. */
interface Rated {
  readonly fault: Fault;
  readonly mtbf_ms: number;
  readonly mttr_ms: number;
}

type Figures = Readonly<{ mtbf?: number | undefined; mttr?: number | undefined }>;

function figuresOf({ nodes, disks, storages, networks, sites, racks }: Cluster, { kind, key }: Fault): Figures {
  const things = { node: nodes, disk: disks, storage: storages, network: networks, site: sites, rack: racks };
  return kind === 'witness' ? {} : (things[kind].get(key)?.values ?? {});
}

function rate(cluster: Cluster, fault: Fault): readonly Rated[] {
  const { mtbf = 0, mttr = assumptions.mttr_ms } = figuresOf(cluster, fault);
  return mtbf > 0 ? [{ fault, mtbf_ms: Math.max(mtbf, mttr), mttr_ms: mttr }] : [];
}

/** Virtual machines and workloads that serve, or should, when a run starts. */
function servingIn(cluster: Cluster, run: Run): readonly Subject[] {
  const out = new Set(run.outages.map(({ subject }) => keyOf(subject)));
  const all: readonly Subject[] = [
    ...cluster.virtualMachines.all.map(({ name }) => ({ kind: 'virtual_machine' as const, name })),
    ...cluster.workloads.all.map(({ name }) => ({ kind: 'workload' as const, name })),
  ];
  return all.filter((one) => run.initial.get(one.kind, one.name, 'state') === 'serving' || out.has(keyOf(one)));
}

/** Gathers downtimes by subject, which has the key of `keyOf`. */
interface Ledger {
  readonly subjects: readonly Subject[];
  add(key: string, faults: readonly Fault[], downtime_ms: number, times: number): void;
  totals(): readonly Expected[];
}

function createLedger(subjects: readonly Subject[]): Ledger {
  const rows = new Map(subjects.map((one) => [keyOf(one), [] as Contribution[]]));
  return {
    subjects,
    add: (key, faults, downtime_ms, times) => {
      if (downtime_ms > 0) rows.get(key)?.push({ faults, downtime_ms, times });
    },
    totals: () =>
      subjects.map((subject) => {
        const own = rows.get(keyOf(subject)) ?? [];
        const contributions = own.toSorted((one, other) => other.downtime_ms - one.downtime_ms);
        const sum = contributions.reduce((total, one) => total + one.downtime_ms, 0);
        return { subject, downtime_ms: Math.min(sum, assumptions.year_ms), contributions };
      }),
  };
}

/** Keys of what is out of service at the end of a run. */
function downAfter({ outages }: Run): ReadonlySet<string> {
  const open = outages.filter(({ subject, to_ms }) => to_ms === null && subject.kind !== 'group');
  return new Set(open.map(({ subject }) => keyOf(subject)));
}

/** Checks whether the repair of a node changes no outage, because everything already runs elsewhere and nothing fails back. */
function isRepairedQuietly({ cluster }: Bench, { kind, key }: Fault, lasting: Run): boolean {
  return kind === 'node' && !structureOf(cluster).failsBackTo.has(key) && downAfter(lasting).size === 0;
}

/**
 * Adds the downtime that a fault alone causes each subject in a year, in ms: the outage from the failure until nothing more happens after the
 * repair, times the failures in a year. What is down without any fault is not counted. `lasting` is a run in which the fault is not repaired.
 */
function addAlone(
  bench: Bench,
  { fault, mtbf_ms, mttr_ms }: Rated,
  atRest: Run,
  lasting: Run,
  ledger: Ledger,
  isThorough: boolean,
): void {
  const strike = atRest.end_ms;
  const repair = strike + mttr_ms;
  const never = downAfter(atRest);
  // A run that was cut off before the repair would be the same with it.
  const isSame =
    strike === 0 &&
    lasting.end_ms < repair &&
    (lasting.bounded || (!isThorough && isRepairedQuietly(bench, fault, lasting)));
  const run = isSame ? lasting : briefRunOf(bench, [faultAction(fault, strike), repairAction(fault, repair)]);
  const end = Math.max(run.end_ms, repair);
  const lengths = new Map<string, number>();
  for (const { subject, from_ms, to_ms } of run.outages) {
    if (subject.kind === 'group') continue;
    const key = keyOf(subject);
    const length = Math.max(0, (to_ms ?? end) - Math.max(from_ms, strike));
    if (!never.has(key)) lengths.set(key, (lengths.get(key) ?? 0) + length);
  }
  const times = assumptions.year_ms / mtbf_ms;
  for (const [key, length] of lengths) ledger.add(key, [fault], length * times, times);
}

/** Simulates a fault that is not repaired, as far as its result can still change. */
function lastingRun(bench: Bench, { fault, mttr_ms }: Rated, { subjects }: Ledger, isThorough: boolean): Run {
  const actions = [faultAction(fault, 0)];
  if (!isThorough && hasEndlessRetries(bench.cluster, fault, mttr_ms)) {
    const run = briefRunOf(bench, actions, eventsOfLoss * subjects.length);
    const down = downAfter(run);
    if (subjects.every((subject) => down.has(keyOf(subject)))) return run;
  }
  return briefRunOf(bench, actions);
}

/** A fault that hits a design in which another one has already had its consequences. */
interface Second {
  readonly first: Fault;
  readonly second: Fault;
  /** When the consequences of the first are over, ms. */
  readonly rest_ms: number;
}

/**
 * Returns a function for the keys of what is down during two faults, one after the other. Pairs are harmless if they are survived even at the
 * same time, and those equivalent to a harmless one are not simulated.
 */
function togetherIn(bench: Bench, atRest: Run, independence: Independence): (faults: Second) => Iterable<string> {
  let likenessOf: LikenessOf | undefined;
  const harmless = new Set<string>();
  return ({ first, second, rest_ms }) => {
    const faults = [first, second];
    if (independence.isSure(faults)) return [];
    likenessOf ??= likenessIn(bench.cluster, atRest.initial);
    const likeness = likenessOf(faults)?.key;
    if (likeness !== undefined && harmless.has(likeness)) return [];
    const run = briefRunOf(
      bench,
      faults.map((fault) => faultAction(fault, 0)),
    );
    if (downAfter(run).size > 0)
      return downAfter(briefRunOf(bench, [faultAction(first, 0), faultAction(second, rest_ms + pause_ms)]));
    if (likeness !== undefined) harmless.add(likeness);
    return [];
  };
}

/**
 * Expected downtime of every virtual machine and workload: each fault is simulated until after its repair and counted as often as its
 * `mtbf` says. Two faults count for the share of the year in which they overlap, if neither alone keeps the machine down. Faults are
 * independent, so one of them comes when the consequences of the other are over. Reports the progress between runs. `isThorough`: no run ends before its last event, for comparison.
 */
export function* expectAvailability(
  cluster: Cluster,
  kinds: readonly FaultKind[],
  isThorough = false,
): Generator<Progress, Availability, undefined> {
  const all = faultsOf(cluster, kinds).filter(({ kind }) => kind !== 'witness');
  const rated = all.flatMap((fault) => rate(cluster, fault));
  const total = 2 * rated.length + (rated.length * (rated.length - 1)) / 2;
  let done = 0;
  yield { done, total };
  const bench = benchOf(cluster);
  const atRest = briefRunOf(bench, []);
  const ledger = createLedger(servingIn(cluster, atRest));
  for (const { subject, to_ms } of atRest.outages)
    if (to_ms === null) ledger.add(keyOf(subject), [], assumptions.year_ms, 0);
  const independence = independenceIn(standingOf(cluster, ownersIn(stateAtRest(atRest))), atRest);
  const alone = new Map<Fault, { readonly down: ReadonlySet<string>; readonly rest_ms: number }>();
  /** Faults that take everything down alone. */
  const fatal = new Set<Fault>();
  for (const one of rated) {
    yield { done, total };
    done += 2;
    const lasting = lastingRun(bench, one, ledger, isThorough);
    addAlone(bench, one, atRest, lasting, ledger, isThorough);
    const down = downAfter(lasting);
    alone.set(one.fault, { down, rest_ms: Math.min(lasting.end_ms, one.mttr_ms) });
    if (ledger.subjects.every((subject) => down.has(keyOf(subject)))) fatal.add(one.fault);
    else independence.note([one.fault], independence.effectOf(lasting));
  }
  const downTogether = togetherIn(bench, atRest, independence);
  const duringRepair = storageRepairsIn(bench);
  for (const pair of setsOf(rated, assumptions.together)) {
    yield { done, total };
    done += 1;
    if (pair.some(({ fault }) => fatal.has(fault))) continue;
    const faults = pair.map(({ fault }) => fault);
    const caused = new Map<string, Pick<Contribution, 'downtime_ms' | 'times'>>();
    // Each of them can be the one that fails while the other is being repaired.
    for (const [one, other] of [pair, pair.toReversed()]) {
      if (!one || !other) continue;
      const { rest_ms = 0 } = alone.get(one.fault) ?? {};
      const keys = [...downTogether({ first: one.fault, second: other.fault, rest_ms })].filter(
        (key) => !faults.some((fault) => alone.get(fault)?.down.has(key)),
      );
      const early = keys.length > 0 ? duringRepair(one, other) : undefined;
      const lengths = new Map(
        early?.outages.map(({ subject, from_ms, to_ms }) => [keyOf(subject), (to_ms ?? from_ms) - from_ms]),
      );
      for (const key of keys) {
        const length = lengths.get(key);
        // Without its data, a server that has returned does not end the outage, and counts as failed for longer.
        const window_ms = early && length !== undefined ? early.window_ms : one.mttr_ms;
        const often = (assumptions.year_ms / one.mtbf_ms) * (window_ms / other.mtbf_ms);
        const each_ms = length ?? (one.mttr_ms * other.mttr_ms) / (one.mttr_ms + other.mttr_ms);
        const { downtime_ms = 0, times = 0 } = caused.get(key) ?? {};
        caused.set(key, { downtime_ms: downtime_ms + often * each_ms, times: times + often });
      }
    }
    for (const [key, { downtime_ms, times }] of caused) ledger.add(key, faults, downtime_ms, times);
  }
  const known = new Set(rated.map(({ fault }) => fault));
  return { subjects: ledger.totals(), unrated: all.filter((fault) => !known.has(fault)), rated: rated.length };
}

/** A time in whole seconds. */
export function saySeconds(ms: number): string {
  return sayDuration(Math.round(ms / 1000) * 1000);
}

function sayTimes(times: number): string {
  const often = Number(times.toFixed(1));
  if (often > 1) return `${String(often)} times a year`;
  const years = Number((1 / times).toPrecision(2));
  return years > 1 ? `once in ${String(years)} years` : 'once a year';
}

/** Says what a downtime consists of: how long in a year, because of which failure, how often, and how long each time. */
export function sayContribution({ faults, downtime_ms, times }: Contribution): string {
  if (faults.length === 0) return `${saySeconds(downtime_ms)} from the start: it does not come online`;
  const names = listOf(faults.map(({ kind, name }) => `${kind} ${name}`));
  return `${saySeconds(downtime_ms)} from ${names} (${sayTimes(times)}, ${saySeconds(downtime_ms / times)} each)`;
}
