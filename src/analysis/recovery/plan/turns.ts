/** Step 3 of a recovery plan: the order in which copies are used, and when the data of each service is ready. */
import type { Member } from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import {
  copiesOf,
  type Destination,
  type DataHolder,
  roleOfOwner,
  intervalOf,
  destinationOf,
  type Copy,
} from '../../../model/copies';
import type { Server } from '../../../model/elements';
import { runningMemory } from '../../../model/memory';
import { dataPlacesOf } from '../../../model/needs/data-places';
import { allOf, type Need, elementsLacking } from '../../../model/needs/needs';
import { type Targets, reactionTimeOf } from '../../../model/tiers';
import { isOffByDesign } from '../../../run/applications';
import { groupBy, distinct, sumBy, append, present } from '../../../util/arrays';
import { memoize } from '../../../util/memoize';
import {
  type DowntimePart,
  type RecoveryOption,
  endless,
  sumOfFigures,
  withMissing,
  type Figure,
  chooseOption,
  largestFigure,
  zero,
} from '../option';
import { type Damage, dataItemsOf } from './damage';
import { startOf, shareHostsOf } from './waits';
import type { CopyLeft } from './methods';

const priorities = ['high', 'medium', 'low', 'no_auto_start'] as const;

/** The services of one turn are ready together. */
export type Turns = readonly (readonly DataHolder[])[];

/** Orders services by priority, then by RTO. What one of them has to wait for goes no later than it. */
export function findTurns(
  cluster: Cluster,
  needs: ReadonlyMap<DataHolder, Need<DataHolder>>,
  targets: ReadonlyMap<Member, Targets>,
): Turns {
  const priorityOf = (holder: DataHolder): number =>
    priorities.indexOf(roleOfOwner(cluster, holder)?.values.priority ?? 'medium');
  const rtoOf = (holder: DataHolder): number => targets.get(holder)?.rto_ms ?? Infinity;
  const alike = [...groupBy(needs.keys(), (holder) => `${priorityOf(holder)} ${rtoOf(holder)}`).values()];
  alike.sort(([left], [right]) => priorityOf(left) - priorityOf(right) || rtoOf(left) - rtoOf(right));
  const runs = (holder: DataHolder): boolean => !needs.has(holder) && !isOffByDesign(cluster, holder);
  const left = new Set(needs.keys());
  return alike.flatMap((holders) => {
    const turn = holders.filter((holder) => left.delete(holder));
    // The loop also visits what it adds.
    for (const holder of turn)
      for (const needed of elementsLacking(needs.get(holder) ?? holder, runs))
        if (left.delete(needed)) turn.push(needed);
    return turn.length > 0 ? [turn] : [];
  });
}

/** Returns an option that ends when the data of a copy is ready. */
function readyAfter(
  cluster: Cluster,
  { copy, missing, cannotStart }: CopyLeft,
  parts: readonly DowntimePart[],
): RecoveryOption {
  const time = cannotStart ? { downtime: endless, parts: [], cannotStart } : { downtime: sumOfFigures(parts), parts };
  return withMissing({ method: copy.kind, copy, dataLoss: { ms: intervalOf(cluster, copy) }, ...time }, missing);
}

function hasCopyOn(cluster: Cluster, holder: DataHolder, kind: Copy['kind'], place: Destination | undefined): boolean {
  return copiesOf(cluster, holder).some((copy) => copy.kind === kind && destinationOf(cluster, copy) === place);
}

/** Starts replicas turn by turn while they fit. Also returns the bytes of memory that this takes on each server. */
export function startReplicas(
  cluster: Cluster,
  turns: Turns,
  replicasOf: (holder: DataHolder) => readonly CopyLeft[],
  mayBeDestroyed: ReadonlyMap<DataHolder, Damage> = new Map(),
) {
  const ready = new Map<DataHolder, RecoveryOption[]>();
  const [needed, memory] = [new Map<Server, number>(), new Map<Server, number>()];
  const reaction = [{ kind: 'reaction', ms: reactionTimeOf(cluster) }] as const;
  const memoryOf = (holder: DataHolder): number =>
    holder.kind === 'virtual_machine' && !isOffByDesign(cluster, holder) ? runningMemory(holder) : 0;
  for (const turn of turns) {
    const all = turn.flatMap((holder) => replicasOf(holder).map((left) => ({ holder, left })));
    for (const [server, replicas] of groupBy(all, ({ left }) => destinationOf(cluster, left.copy))) {
      if (server?.kind !== 'server') continue;
      const starting = distinct(replicas.flatMap(({ holder, left }) => (left.cannotStart ? [] : holder)));
      const bytes = (needed.get(server) ?? 0) + sumBy(starting, memoryOf);
      const lackingMemory = bytes - (server.values.memory ?? Infinity);
      needed.set(server, bytes);
      if (lackingMemory <= 0) memory.set(server, bytes);
      // Those whose data may be destroyed can need the same memory.
      const rivals = [...mayBeDestroyed].filter(([rival]) => hasCopyOn(cluster, rival, 'replication', server));
      const missing =
        lackingMemory + sumBy(rivals, ([rival]) => memoryOf(rival)) > 0 ? rivals[0]?.[1].missing : undefined;
      for (const { holder, left } of replicas) {
        const isTooLarge = lackingMemory > 0 && !left.cannotStart && memoryOf(holder) > 0;
        append(
          ready,
          holder,
          isTooLarge
            ? { ...readyAfter(cluster, { ...left, cannotStart: 'memory' }, []), lackingMemory }
            : readyAfter(cluster, { ...left, missing: left.missing ?? missing }, reaction),
        );
      }
    }
  }
  return { ready, memory };
}

interface Restore {
  readonly holder: DataHolder;
  readonly left: CopyLeft;
}

/** What one destination has restored so far. */
interface Queue extends Figure {
  /** How long it has waited for its destination to run, and for shares to write to. */
  readonly idle_ms: number;
  readonly bytes: number;
  /** The backup of each service. That of a file server includes the files on its shares. */
  readonly services: ReadonlyMap<unknown, Copy>;
  readonly done: ReadonlySet<unknown>;
  /** The bytes of single files, by their disk. */
  readonly partly: ReadonlyMap<unknown, number>;
}

const emptyQueue: Queue = { ms: 0, idle_ms: 0, bytes: 0, services: new Map(), done: new Set(), partly: new Map() };

/** Bytes that are copied in a ms at 1 Mbit/s. */
const bytesPerMsAndMbps = 125;

function speedOf({ copy }: CopyLeft): number {
  return (copy.kind === 'backup' ? copy.values.restore_speed : undefined) ?? Infinity;
}

/** Adds one turn to a queue. Each byte is restored once; if two backups hold it, at the lower speed. */
function enqueue(cluster: Cluster, queue: Queue, restores: readonly Restore[], scale: number): Queue {
  let { ms, bytes, missing } = queue;
  const [done, partly] = [new Set(queue.done), new Map(queue.partly)];
  const services = new Map([...queue.services, ...restores.map(({ holder, left }) => [holder, left.copy] as const)]);
  for (const { holder, left } of restores.toSorted((one, other) => speedOf(one.left) - speedOf(other.left))) {
    if (left.copy.kind === 'backup' && speedOf(left) === Infinity)
      missing ??= { kind: 'restore_speed', element: left.copy };
    for (const item of dataItemsOf(cluster, holder)) {
      const { element, container } = item;
      missing ??= item.missing;
      if (done.has(element) || done.has(container) || services.get(container) === left.copy) continue;
      const added = Math.max(0, item.bytes * scale - (partly.get(element) ?? 0));
      done.add(element);
      partly.set(container, (partly.get(container) ?? 0) + added);
      bytes += added;
      ms += added / (speedOf(left) * bytesPerMsAndMbps);
    }
  }
  return { ...queue, ms, bytes, missing, services, done, partly };
}

/** One turn of the restores from one destination. */
export interface RestoreTurn {
  readonly restores: readonly Restore[];
  readonly bytes: number;
  /** From the failure until all of it is restored. */
  readonly end: Figure;
}

type Options = ReadonlyMap<DataHolder, RecoveryOption>;

interface RestoreInput {
  /** Services outside the plan that may have to be restored too. */
  readonly mayBeDestroyed?: ReadonlyMap<DataHolder, Damage>;
  readonly backupsOf: (holder: DataHolder) => readonly CopyLeft[];
  readonly targets: ReadonlyMap<Member, Targets>;
  /** The time until the first restore begins. */
  readonly before: readonly DowntimePart[];
  /** 1 for today's data. */
  readonly scale: number;
  /** Step 4, if only these are restored. */
  readonly timesWith: (restored: Options) => Options;
}

/** Divides the turns where a restore has to wait for the share that it is written to. `ready` grows between the parts. */
function* dividedByShares(cluster: Cluster, turns: Turns, { backupsOf, timesWith }: RestoreInput, ready: Options) {
  const down = new Set(turns.flat());
  // The restore of a file server brings the files that are in the same backup.
  const comesWith = (holder: DataHolder, host: DataHolder): boolean =>
    backupsOf(host).length > 0 && distinct([holder, host].flatMap(backupsOf).map(({ copy }) => copy)).length === 1;
  const restoredServersOf = (holder: DataHolder) =>
    dataPlacesOf(cluster, holder).stores.flatMap((store) =>
      store.kind === 'server' && backupsOf(store).length > 0 ? store : [],
    );
  const hostsOf = (holder: DataHolder) =>
    [...shareHostsOf(cluster, holder), ...restoredServersOf(holder)].filter(
      (host) => down.has(host) && !comesWith(holder, host),
    );
  for (const whole of turns) {
    let left = whole.filter((holder) => backupsOf(holder).length > 0);
    while (left.length > 0) {
      const times = left.some((holder) => hostsOf(holder).length > 0) ? timesWith(ready) : undefined;
      const beginOf = memoize((holder: DataHolder) =>
        largestFigure(hostsOf(holder).map((host) => times?.get(host)?.downtime ?? endless)),
      );
      const first_ms = left.reduce((first, holder) => Math.min(first, beginOf(holder).ms), Infinity);
      const turn = left.filter((holder) => beginOf(holder).ms === first_ms);
      left = left.filter((holder) => beginOf(holder).ms > first_ms);
      // A share that never serves stops its own users in step 4, and not the queue.
      yield { turn, begin: first_ms < Infinity ? largestFigure(turn.map(beginOf)) : zero };
    }
  }
}

/** Returns what would say whether a further service is restored from a place, before or during a turn. */
function missingOfRival(
  cluster: Cluster,
  turn: readonly DataHolder[],
  place: Destination | undefined,
  { mayBeDestroyed, targets }: RestoreInput,
): Damage['missing'] {
  const rivals = [...(mayBeDestroyed?.keys() ?? [])].filter((rival) => hasCopyOn(cluster, rival, 'backup', place));
  if (rivals.length === 0) return undefined;
  const needs = new Map([...rivals, ...turn].map((holder) => [holder, allOf<DataHolder>([])]));
  const [first] = findTurns(cluster, needs, targets).flat();
  return first && mayBeDestroyed?.get(first)?.missing;
}

/** Restores turn by turn, with one queue for each destination. */
export function queueRestores(cluster: Cluster, turns: Turns, input: RestoreInput) {
  const { backupsOf, targets, before, scale, timesWith } = input;
  const [ready, queues] = [new Map<DataHolder, RecoveryOption>(), new Map<unknown, Queue>()];
  const restored: RestoreTurn[] = [];
  const before_ms = sumOfFigures(before).ms;
  const placeOf = ({ left }: Restore) => destinationOf(cluster, left.copy);
  // The time to set these up again is a missing fact of their backups.
  const toRebuild = new Set(
    turns
      .flat()
      .flatMap(backupsOf)
      .flatMap(({ missing }) => (missing?.kind === 'backup_machine' ? missing.element : [])),
  );
  const partsOf = ({ ms, idle_ms, bytes, missing }: Queue): readonly DowntimePart[] => [
    ...before,
    ...(idle_ms > 0 ? [{ kind: 'waiting', ms: Math.round(idle_ms) } as const] : []),
    { kind: 'restore', ms: Math.round(ms), bytes, missing },
  ];
  for (const { turn, begin } of dividedByShares(cluster, turns, input, ready)) {
    const queueAt = (place: ReturnType<typeof destinationOf>): Queue => {
      const queue = queues.get(place) ?? emptyQueue;
      const waitsForMachine = place?.kind === 'virtual_machine' && !queues.has(place) && !toRebuild.has(place);
      const start = waitsForMachine ? timesWith(ready).get(place) : undefined;
      const { ms, missing } = largestFigure([begin, start?.downtime ?? zero]);
      const idle_ms = Math.max(queue.idle_ms, ms > before_ms ? ms - before_ms - queue.ms : 0);
      return { ...queue, idle_ms, missing: queue.missing ?? missing ?? missingOfRival(cluster, turn, place, input) };
    };
    const choices = turn.map((holder) => backupsOf(holder).map((left) => ({ holder, left })));
    // Backups are compared as if all of the turn took them that can, beside those that have no choice.
    const queueWith = memoize((copy: Copy): Queue => {
      const place = destinationOf(cluster, copy);
      const restores = choices.flatMap((own) =>
        own.filter((restore) => (own.length > 1 ? restore.left.copy === copy : placeOf(restore) === place)),
      );
      return enqueue(cluster, queueAt(place), restores, scale);
    });
    const chosen = choices.flatMap((own) => {
      const [first, second] = own;
      if (!first || !second) return own;
      const options = own.map(({ holder, left }) =>
        readyAfter(cluster, left, [...partsOf(queueWith(left.copy)), startOf(holder)]),
      );
      return present(own[options.indexOf(chooseOption(options, targets.get(first.holder)))]);
    });
    for (const [place, all] of groupBy(chosen, placeOf)) {
      const [earlier, restores] = [queueAt(place), all.filter(({ left }) => !left.cannotStart)];
      const queue = enqueue(cluster, earlier, restores, scale);
      const parts = partsOf(queue);
      queues.set(place, queue);
      if (restores.length > 0)
        restored.push({ restores, bytes: queue.bytes - earlier.bytes, end: sumOfFigures(parts) });
      for (const { holder, left } of all) ready.set(holder, readyAfter(cluster, left, parts));
    }
  }
  return { ready, restored };
}
