/** Step 4 of a recovery plan: a service starts when its own data is ready and everything that it needs is back. */
import type { Member } from '../../../model/applications';
import type { DataHolder } from '../../../model/copies';
import { type Need, elementsBackFirst, elementsIn } from '../../../model/needs/needs';
import type { Targets } from '../../../model/tiers';
import { append } from '../../../util/arrays';
import {
  type RecoveryOption,
  rankOf,
  keepsRunning,
  later,
  sumOfFigures,
  largestFigure,
  withLossOf,
  isSimulated,
  neverBack,
  zero,
  chooseOption,
} from '../option';
import { startOf } from './waits';

/** One way back of a service, before it has waited for others. */
export interface Candidate {
  /**
   * With a copy, it ends when the data is ready. Without, it is the simulated repair. `restored_ms`: if its data
   * returns with the restore of others, when these serve.
   */
  readonly own: (restored_ms: number | undefined) => RecoveryOption;
  readonly needs: Need<DataHolder>;
  /** Those of the needs that hold its data. Only they pass on a loss. */
  readonly data?: Need<DataHolder> | undefined;
}

/** Returns the option of the member that a need waits for longest, with the most that one of them loses. */
export function optionOfNeed<M extends Member>(
  need: Need<M>,
  optionOf: (member: M) => RecoveryOption,
  backAt = (member: M): number => rankOf(optionOf(member), 'downtime'),
): RecoveryOption {
  return elementsBackFirst(need, backAt).reduce((whole, member) => {
    const option = optionOf(member);
    if (option === keepsRunning) return whole;
    return later(whole, {
      ...option,
      waitsFor: option.waitsFor ?? member,
      losesWith: option.losesWith ?? { member, option },
    });
  }, keepsRunning);
}

export function afterWaiting(
  holder: DataHolder,
  candidate: Candidate,
  optionOf: (needed: DataHolder) => RecoveryOption,
): RecoveryOption {
  const needed = optionOfNeed(candidate.needs, optionOf);
  const held = candidate.data ? optionOfNeed(candidate.data, optionOf) : keepsRunning;
  const own = candidate.own(held.method === 'backup' && needed.method === 'backup' ? needed.downtime.ms : undefined);
  if (own.cannotStart) return own;
  const start = startOf(holder);
  if (own.copy) {
    const ms = needed.downtime.ms - own.downtime.ms;
    const waiting = ms > 0 ? [{ ...needed.downtime, kind: 'waiting', ms } as const] : [];
    // A design does not say in which subnet a copy starts.
    const reconnect_ms = holder.kind === 'virtual_machine' ? holder.values.reconnect_time : 0;
    const reconnect = reconnect_ms > 0 ? [{ kind: 'reconnect', ms: reconnect_ms } as const] : [];
    const downtime = sumOfFigures([largestFigure([own.downtime, needed.downtime]), start, ...reconnect]);
    return {
      ...own,
      downtime,
      parts: [...own.parts, ...waiting, start, ...reconnect],
      delayedBy: ms > 0 ? needed.waitsFor : undefined,
    };
  }
  if (held.method === 'unrecoverable') return held;
  const repaired = withLossOf(own, held);
  if (needed.method === 'unrecoverable' || (isSimulated(needed) && needed.delayedBy))
    return { ...withLossOf(neverBack, repaired), delayedBy: needed.waitsFor };
  // The run with the repair has already waited for whatever needs no copy.
  if (isSimulated(needed))
    return { ...repaired, downtime: largestFigure([own.downtime, { ms: 0, missing: needed.downtime.missing }]) };
  const parts = needed.parts.map((part) => (part.kind === 'start' ? { ...part, ms: part.ms + start.ms } : part));
  return later(
    { ...needed, downtime: sumOfFigures([needed.downtime, start]), parts, dataLoss: zero, losesWith: undefined },
    repaired,
  );
}

/** Returns the services that wait for themselves. */
function inCycles(waiting: ReadonlyMap<DataHolder, ReadonlySet<DataHolder>>): readonly DataHolder[] {
  return [...waiting].flatMap(([holder, needs]) => {
    const behind = new Set(needs);
    // The loop also visits what it adds.
    for (const next of behind) for (const needed of waiting.get(next) ?? []) behind.add(needed);
    return behind.has(holder) ? holder : [];
  });
}

/**
 * Returns the best candidate of each service, with its wait and its start. `outside` gives the option of a service that is
 * needed and that the plan does not bring back.
 */
export function findServingTimes(
  candidates: ReadonlyMap<DataHolder, readonly Candidate[]>,
  outside: (needed: DataHolder) => RecoveryOption | undefined,
  targets: ReadonlyMap<Member, Targets>,
): ReadonlyMap<DataHolder, RecoveryOption> {
  const found = new Map<DataHolder, RecoveryOption>();
  const [waiting, users] = [new Map<DataHolder, Set<DataHolder>>(), new Map<DataHolder, DataHolder[]>()];
  for (const [holder, own] of candidates) {
    const needs = new Set(
      elementsIn(own.map((candidate) => candidate.needs)).filter((needed) => candidates.has(needed)),
    );
    waiting.set(holder, needs);
    for (const needed of needs) append(users, needed, holder);
  }
  /** `open` stands for the needs that have no time yet. */
  const bestOf = (holder: DataHolder, open = neverBack): readonly [DataHolder, RecoveryOption] => {
    const optionOf = (needed: DataHolder): RecoveryOption => outside(needed) ?? found.get(needed) ?? open;
    const options = (candidates.get(holder) ?? []).map((candidate) => afterWaiting(holder, candidate, optionOf));
    return [holder, chooseOption(options, targets.get(holder))];
  };
  /** The first that has an alternative outside its cycle continues. Without one, all times are unknown. */
  const leaveCycles = (): readonly (readonly [DataHolder, RecoveryOption])[] => {
    const members = inCycles(waiting);
    const open = { ...keepsRunning, downtime: { ms: 0, missing: { kind: 'cycle', members } as const } };
    const all = members.map((holder) => bestOf(holder, open));
    const known = all.filter(([, { downtime }]) => !downtime.missing);
    const first_ms = Math.min(...known.map(([, { downtime }]) => downtime.ms));
    return known.length > 0 ? known.filter(([, { downtime }]) => downtime.ms === first_ms) : all;
  };
  let next = [...waiting.keys()];
  while (waiting.size > 0) {
    const free = next.filter((holder) => waiting.get(holder)?.size === 0);
    const timed = free.length > 0 ? free.map((holder) => bestOf(holder)) : leaveCycles();
    next = [];
    for (const [holder, option] of timed) {
      found.set(holder, option);
      waiting.delete(holder);
      for (const user of users.get(holder) ?? [])
        if (waiting.get(user)?.delete(holder) && waiting.get(user)?.size === 0) next.push(user);
    }
  }
  return found;
}
