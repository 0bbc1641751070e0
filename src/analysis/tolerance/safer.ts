/**
 * Decides which of two designs is safer. It compares verdicts and numbers of services, never names, so that renamed
 * elements and roles on other nodes make no difference.
 */
import type { Cluster } from '../../model/cluster';
import type { FaultKind } from '../../model/kinds';
import { faultsKey } from '../failures/faults';
import type { Service } from '../failures/services';
import type { Progress } from '../progress';
import { longerInterruptions, type LongerInterruption } from './longer-interruptions';
import { assessSafety, type KindVerdict, type Safety, type SimulatedFailure } from './safety';

export type Side = 'a' | 'b';

export const otherSide: Readonly<Record<Side, Side>> = { a: 'b', b: 'a' };

/**
 * How much a weakness counts, the most first. `verdict`: the other design survives something that this one does not.
 * `extent`: neither survives it, and this one loses more. `unknown`: the other survives what is not tested in this one.
 */
const weights = ['verdict', 'extent', 'unknown'] as const;

type Weight = (typeof weights)[number];

/** Something in which one design is worse than the other. */
export type Weakness = { readonly side: Side; readonly weight: Weight } & (
  | { readonly about: 'at_rest' | 'unprotected' | 'replicas' }
  | { readonly about: 'failure'; readonly own: KindVerdict; readonly other: KindVerdict }
);

/** A failure that keeps more services down in one design. */
export interface DifferentFailure {
  readonly side: Side;
  readonly own: SimulatedFailure;
  /** The same failure in the other design; `survived` for nodes of which it survives any. Undefined if it has no such element. */
  readonly other: Pick<SimulatedFailure, 'down' | 'result' | 'isPartlyTested'> | undefined;
}

/** An interruption that is much longer in one design. It does not make that design less safe. */
export interface DifferentInterruption extends LongerInterruption {
  readonly side: Side;
}

export interface SafetyComparison extends Readonly<Record<Side, Safety>> {
  /** Undefined if they are equal, or each is better in something. */
  readonly safer: Side | undefined;
  /** Those that count the most; they decide. */
  readonly weaknesses: readonly Weakness[];
  /** Those of the less safe design first, then by kind, then those that keep the most down. */
  readonly failures: readonly DifferentFailure[];
  readonly interruptions: readonly DifferentInterruption[];
  readonly differsOnlyInPlacement: boolean;
}

/** A part of a whole: the services that stay down of all services. */
type Share = readonly [part: number, whole: number];

/** The rest has to be smaller, too: a design is not less safe just because it has one more virtual machine on its only storage. */
function isLarger([part, whole]: Share, [otherPart, otherWhole]: Share): boolean {
  return part > otherPart && whole - part < otherWhole - otherPart;
}

function notSurvived({ failures }: KindVerdict): readonly SimulatedFailure[] {
  return failures.filter(({ result }) => result === 'not_survived');
}

/** Returns the services of the failure that keeps the most down, of those that are not survived. */
export function mostDown(verdict: KindVerdict): readonly Service[] {
  return notSurvived(verdict).reduce<readonly Service[]>(
    (most, { down }) => (down.length > most.length ? down : most),
    [],
  );
}

/** Returns the services that one failure or another keeps down. */
export function everDown({ failures }: KindVerdict): readonly Service[] {
  return [...new Set(failures.flatMap(({ down }) => down))];
}

/** What it means that the other design survives a kind of which this one declares nothing. Without sites, all nodes are in one. */
const weightIfUndeclared: Readonly<Partial<Record<FaultKind, Weight>>> = {
  site: 'verdict',
  rack: 'verdict',
  switch: 'unknown',
  adapter: 'unknown',
};

function weightOf(own: KindVerdict, other: KindVerdict, wholes: readonly [number, number]): Weight | undefined {
  if (own.result === 'undeclared') return other.result === 'survived' ? weightIfUndeclared[own.kind] : undefined;
  if (own.result === 'not_tested') return other.result === 'survived' ? 'unknown' : undefined;
  if (own.result !== 'not_survived') return undefined;
  if (other.result === 'survived' || other.result === 'none') return 'verdict';
  if (other.result !== 'not_survived' || own.count > 1) return undefined;
  const losesMore = (count: typeof mostDown): boolean =>
    isLarger([count(own).length, wholes[0]], [count(other).length, wholes[1]]);
  const isWorstEqual = mostDown(own).length === mostDown(other).length;
  return losesMore(mostDown) || (isWorstEqual && losesMore(everDown)) ? 'extent' : undefined;
}

function verdictPairs(own: Safety, other: Safety): readonly (readonly [KindVerdict, KindVerdict])[] {
  return own.verdicts.flatMap((verdict, index) => {
    const counterpart = other.verdicts[index];
    return counterpart ? [[verdict, counterpart] as const] : [];
  });
}

function weaknessesOf(side: Side, own: Safety, other: Safety): readonly Weakness[] {
  if (own.downAtRest.length + other.downAtRest.length > 0)
    return own.downAtRest.length > other.downAtRest.length ? [{ side, weight: 'verdict', about: 'at_rest' }] : [];
  const pairs = verdictPairs(own, other);
  const found = pairs.flatMap(([mine, theirs]): readonly Weakness[] => {
    const weight = weightOf(mine, theirs, [own.services.length, other.services.length]);
    return weight ? [{ side, weight, about: 'failure', own: mine, other: theirs }] : [];
  });
  // Protection is worth nothing where the failure of a node keeps the services down all the same.
  const [ownLost = 0, otherLost = 0] = pairs[0]?.map((nodes) => everDown(nodes).length) ?? [];
  if (own.unprotected.length > other.unprotected.length && ownLost > otherLost)
    found.push({ side, weight: 'verdict', about: 'unprotected' });
  const asynchronous = ({ replicas }: Safety): Share => [
    replicas.asynchronous,
    replicas.asynchronous + replicas.synchronous,
  ];
  if (own.needsForcedFailover && isLarger(asynchronous(own), asynchronous(other)))
    found.push({ side, weight: 'extent', about: 'replicas' });
  return found;
}

/** Lists the failures of a kind that keep more down in `own`. Elements that only one design has are paired by their effect, as if renamed. */
function worseFailures(
  side: Side,
  [own, other]: readonly [KindVerdict, KindVerdict],
  wholes: readonly [number, number],
): readonly DifferentFailure[] {
  if (own.count > 1)
    return other.result === 'survived'
      ? own.failures.map((failure) => ({ side, own: failure, other: { down: [], result: 'survived' } }))
      : [];
  if (other.result === 'undeclared' || other.result === 'cabled') return [];
  const isWorse = (one: SimulatedFailure, than: SimulatedFailure): boolean =>
    than.down.length === 0 || isLarger([one.down.length, wholes[0]], [than.down.length, wholes[1]]);
  const keyOf = ({ faults }: SimulatedFailure): string => faultsKey(faults);
  const byKey = new Map(other.failures.map((failure) => [keyOf(failure), failure]));
  const ownKeys = new Set(own.failures.map(keyOf));
  const bySize = (all: readonly SimulatedFailure[]): SimulatedFailure[] =>
    all.filter(({ down }) => down.length > 0).sort((one, next) => next.down.length - one.down.length);
  const unpaired = bySize(other.failures.filter((failure) => !ownKeys.has(keyOf(failure))));
  return bySize(own.failures).flatMap((failure): readonly DifferentFailure[] => {
    const same = byKey.get(keyOf(failure));
    if (same) return isWorse(failure, same) ? [{ side, own: failure, other: same }] : [];
    if (!unpaired[0] || isWorse(failure, unpaired[0])) return [{ side, own: failure, other: undefined }];
    unpaired.shift();
    return [];
  });
}

/** Returns how many nodes fail at once in a comparison: as many as either design should tolerate. */
export function nodesToCompare(a: Cluster, b: Cluster): number {
  const mostNodes = Math.max(a.nodes.all.length, b.nodes.all.length);
  return Math.max(1, Math.min(mostNodes, Math.max(a.tolerates, b.tolerates)));
}

/** Compares the verdicts of two designs on the same kinds of failure. */
export function compareAssessed(a: Safety, b: Safety, differsOnlyInPlacement = false): SafetyComparison {
  const designs = { a, b };
  const all = [...weaknessesOf('a', a, b), ...weaknessesOf('b', b, a)].filter(
    ({ weight }) => !differsOnlyInPlacement || weight !== 'extent',
  );
  const decisive = weights.find((weight) => all.some((one) => one.weight === weight));
  const weaknesses = all.filter(({ weight }) => weight === decisive);
  const [weaker, ...others] = new Set(weaknesses.map(({ side }) => side));
  const failures = [weaker ?? 'a', otherSide[weaker ?? 'a']].flatMap((side) => {
    const [own, other] = [designs[side], designs[otherSide[side]]];
    const wholes = [own.services.length, other.services.length] as const;
    const listed = verdictPairs(own, other).flatMap((pair) => worseFailures(side, pair, wholes));
    // A disk witness is of two kinds.
    return [...new Map(listed.map((one) => [faultsKey(one.own.faults), one])).values()];
  });
  const safer = weaker && others.length === 0 ? otherSide[weaker] : undefined;
  const interruptions = (['a', 'b'] as const).flatMap((side) =>
    longerInterruptions(designs[side], designs[otherSide[side]]).map((one) => ({ ...one, side })),
  );
  return { ...designs, safer, weaknesses, failures, interruptions, differsOnlyInPlacement };
}

export interface CompareOptions {
  /** By default all. */
  readonly kinds?: readonly FaultKind[];
  /** Whether only the owners of roles differ. How many stay down after a failure that neither survives then decides nothing. */
  readonly differsOnlyInPlacement?: boolean;
}

/** Simulates the failures of two designs, and compares the verdicts. */
export function* compareSafety(
  a: Cluster,
  b: Cluster,
  { kinds, differsOnlyInPlacement }: CompareOptions = {},
): Generator<Progress, SafetyComparison, undefined> {
  const nodes = nodesToCompare(a, b);
  return compareAssessed(
    yield* assessSafety(a, nodes, kinds),
    yield* assessSafety(b, nodes, kinds),
    differsOnlyInPlacement,
  );
}
