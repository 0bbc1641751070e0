/** Divides outages into periods with one reason each. What only waits for another service takes the reasons of that one. */

import { needOfApplication, partsOfMember, unitOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Group, GuestCluster, NlbCluster } from '../../model/elements';
import { guestOf, membersOf } from '../../model/guest-clusters';
import { elementsIn } from '../../model/needs/needs';
import { shouldRun } from '../../model/owners';
import { listedOutagesOf, memberOutagesIn, type RunOutages } from '../../run/applications';
import type { Outage } from '../../run/trace';
import { isTemporary, type Wait } from '../../run/waits';
import { timings } from '../../simulation/rules';
import { present } from '../../util/arrays';

/** A time for which a member is down. */
interface Span {
  readonly member: Member;
  readonly from_ms: number;
  readonly to_ms: number;
  /** The guest cluster or NLB cluster that is down for lack of the member. */
  readonly awaitedBy?: GuestCluster | NlbCluster | undefined;
  /** If the member is a guest cluster: the one role of it that is needed. */
  readonly role?: Group | undefined;
}

export interface WaitPeriod extends Span {
  /** Undefined if the engine records no reasons for the member, as for a server. */
  readonly wait: Wait | undefined;
}

/** An outage of a member. */
type Gap = Pick<Span, 'member' | 'from_ms' | 'to_ms'>;

function gapOf(member: Member, { from_ms, to_ms }: Outage): Gap {
  return { member, from_ms, to_ms: to_ms ?? Infinity };
}

/** Returns the part of a span that is within two times; nothing if that is empty. */
function within<S extends Span>(span: S, start_ms: number, end_ms: number): readonly S[] {
  const from_ms = Math.max(span.from_ms, start_ms);
  const to_ms = Math.min(span.to_ms, end_ms);
  return from_ms < to_ms ? [{ ...span, from_ms, to_ms }] : [];
}

/** Returns the gap that ends last by a time, or else the first to end after it. */
function decidingGap(gaps: readonly Gap[], end_ms: number): Gap | undefined {
  const ended = gaps.filter(({ to_ms }) => to_ms <= end_ms).sort((left, right) => right.to_ms - left.to_ms);
  return ended[0] ?? gaps.toSorted((left, right) => left.to_ms - right.to_ms)[0];
}

class PeriodFinder {
  readonly #periods: WaitPeriod[] = [];
  /** A list instead of recursion, because applications can form long chains. */
  readonly #open: Span[] = [];

  constructor(
    readonly cluster: Cluster,
    readonly run: RunOutages,
  ) {}

  find(spans: readonly Span[]): readonly WaitPeriod[] {
    for (const span of spans) this.#open.push(span);
    // The loop also visits what it adds.
    for (const span of this.#open) this.#divide(span);
    return this.#periods.sort((left, right) => left.from_ms - right.from_ms);
  }

  #gapsOf(members: readonly Member[]): readonly Gap[] {
    const outagesOf = memberOutagesIn(this.cluster, this.run);
    return members.flatMap((member) => outagesOf(member).map((outage) => gapOf(member, outage)));
  }

  #divide(span: Span): void {
    let covered_ms = span.from_ms;
    for (const outage of listedOutagesOf(this.run, span.member))
      for (const own of within(span, outage.from_ms, outage.to_ms ?? Infinity)) {
        for (const before of within(span, covered_ms, own.from_ms)) this.#divideUnlisted(before);
        this.#divideOutage(own, outage);
        covered_ms = own.to_ms;
      }
    for (const rest of within(span, covered_ms, Infinity)) this.#divideUnlisted(rest);
  }

  /** Goes back from the end of a span, from one deciding gap to the one before. Returns the rest, which none covers. */
  #follow(span: Span, end_ms: number, gapsBefore: (time_ms: number) => readonly Gap[]): readonly Span[] {
    let time_ms = span.to_ms;
    while (time_ms > span.from_ms) {
      const open = gapsBefore(time_ms).filter(({ from_ms, to_ms }) => from_ms < time_ms && time_ms <= to_ms);
      const gap = decidingGap(open, end_ms);
      if (!gap) break;
      this.#open.push(...within({ ...span, member: gap.member }, gap.from_ms, time_ms));
      time_ms = gap.from_ms;
    }
    return within(span, 0, time_ms);
  }

  #add(spans: readonly Span[], wait?: Wait): void {
    for (const span of spans) this.#periods.push({ ...span, wait });
  }

  /** Without an outage of its own, a member has the reasons of its virtual machines, its workloads, or what it runs in. */
  #divideUnlisted(span: Span): void {
    const { cluster, run } = this;
    const { member, to_ms } = span;
    const unit = unitOfMember(cluster, member) ?? member;
    const role = unit.kind === 'group' ? unit : undefined;
    const guest = guestOf(cluster, role);
    // An obstacle that outlasts the member's outage is that of another resource or role.
    const end_ms = this.#gapsOf([member]).find((gap) => gap.to_ms >= to_ms)?.to_ms ?? to_ms;
    const isOwn = ({ waits, to_ms: last_ms }: Outage): boolean => {
      const wait = waits.findLast(({ from_ms }) => from_ms < end_ms);
      return (last_ms ?? Infinity) <= end_ms || (wait !== undefined && isTemporary(wait.why));
    };
    const gaps = (guest ? [guest] : partsOfMember(unit)).flatMap((other) =>
      listedOutagesOf(run, other)
        .filter(isOwn)
        .map((outage) => gapOf(other, outage)),
    );
    this.#add(this.#follow({ ...span, role }, end_ms, () => gaps));
  }

  /** While a guest cluster has quorum, its reason is that of a role. */
  #withGuestRole(span: Span): Span {
    const { member, role, from_ms, to_ms } = span;
    if (member.kind !== 'guest_cluster') return span;
    const gap = this.#gapsOf(member.groups.filter(shouldRun)).find(
      (own) => own.from_ms <= from_ms && to_ms <= own.to_ms,
    );
    return { ...span, member: role ?? gap?.member ?? member };
  }

  #divideOutage(span: Span, outage: Outage): void {
    const { member } = span;
    const { waits } = outage;
    const end_ms = outage.to_ms ?? Infinity;
    if (member.kind === 'application') {
      const gaps = this.#gapsOf(elementsIn([needOfApplication(this.cluster, member)]));
      const lackingBefore = (time_ms: number): readonly Gap[] => {
        const lacking = new Set(waits.findLast(({ from_ms }) => from_ms < time_ms)?.members);
        return gaps.filter((gap) => lacking.has(gap.member.name));
      };
      this.#add(this.#follow(span, end_ms, lackingBefore));
      return;
    }
    this.#add(within(span, 0, waits[0]?.from_ms ?? end_ms));
    for (const [index, wait] of waits.entries())
      for (const own of within(span, wait.from_ms, waits[index + 1]?.from_ms ?? end_ms)) {
        if (wait.why === 'machine') this.#followMachine(own);
        else if (wait.why === 'guest_quorum' || wait.why === 'too_few_hosts') {
          const next = waits.slice(index).find(({ why }) => why !== wait.why);
          this.#followMembers(own, wait, next?.from_ms ?? end_ms);
        } else this.#add([this.#withGuestRole(own)], wait);
      }
  }

  #followMachine(span: Span): void {
    const gaps = present(unitOfMember(this.cluster, span.member)).flatMap((machine) =>
      listedOutagesOf(this.run, machine).map((outage) => gapOf(machine, outage)),
    );
    this.#add(this.#follow(span, span.to_ms, () => gaps));
  }

  /** A guest cluster or NLB cluster has only waited for its members if the return of one ends the wait, at `end_ms`. */
  #followMembers(span: Span, wait: Wait, end_ms: number): void {
    const { member } = span;
    const nested = member.kind === 'guest_cluster' || member.kind === 'nlb_cluster' ? member : undefined;
    const isBalanced = nested?.kind === 'nlb_cluster';
    const gaps = (nested ? membersOf(this.cluster, nested) : [])
      .flatMap((machine) => (isBalanced ? partsOfMember(machine) : machine))
      .flatMap((part) => listedOutagesOf(this.run, part).map((outage) => gapOf(part, outage)))
      .filter(({ to_ms }) => to_ms <= end_ms);
    const back_ms = decidingGap(gaps, end_ms)?.to_ms ?? -Infinity;
    if (end_ms - back_ms > (isBalanced ? timings.nlbConvergence : 0)) {
      this.#add([span], wait);
      return;
    }
    for (const waiting of within({ ...span, awaitedBy: nested }, 0, back_ms))
      this.#add(
        this.#follow(waiting, end_ms, () => gaps),
        wait,
      );
    this.#add(within(span, back_ms, Infinity), { why: 'starting', from_ms: back_ms });
  }
}

/** Returns the periods of some outages of a member, in the order of time. The outages must have ended. */
export function waitPeriods(
  cluster: Cluster,
  run: RunOutages,
  member: Member,
  outages: readonly Outage[],
): readonly WaitPeriod[] {
  return new PeriodFinder(cluster, run).find(outages.map((outage) => gapOf(member, outage)));
}
