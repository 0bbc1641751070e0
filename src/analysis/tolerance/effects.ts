/** The table of failure tolerance: what each fault, and each combination, does to each service. All is numbered, so that a thread can send it. */
import type { Cluster } from '../../model/cluster';
import { countOfSets, faultCombinations, someSubset } from '../failures/combinations';
import type { FaultKind } from '../../model/kinds';
import { possibleFaults, isCabledNetwork, isRedundant, type Fault } from '../failures/faults';
import type { Loss } from '../failures/losses';
import { SurvivalProof } from '../failures/proof';
import type { DownReason } from '../failures/reasons';
import { servicesOf, type Service } from '../failures/services';
import { worstOutcome, worstWay, type FailureOutcome, type FailureSimulator } from '../failures/simulator';
import { summarizeRecovery, type RecoverySummary } from './recoverable';
import { findNotTolerated } from './single-faults';

/** What some faults do to one service, from the start that is worse for it. */
export interface Effect {
  /** Position in {@link EffectsPlan.services}. */
  readonly service: number;
  /** An `unprotected` service stays down with its own node, which does not fail the design. */
  readonly outcome: 'interrupted' | 'unprotected' | 'down';
  /** Why it stays down. */
  readonly why: DownReason | undefined;
  /** The storage that it lacks. */
  readonly missing: Loss['missing'];
  /** How long it is interrupted. */
  readonly outage_ms: number;
  /** When the faults happen: one of the starts of the simulator. */
  readonly start_ms: number;
}

/** Simultaneous faults and the services that they affect. */
export interface FailureEffects {
  /** Positions in {@link EffectsPlan.faults}; none for the design without a fault. */
  readonly faults: readonly number[];
  readonly effects: readonly Effect[];
  /** With a link, `effects` covers either site keeping quorum. These services stay down in the worse of the two cases. */
  readonly downTogether?: readonly number[];
  /** What an administrator can do. Only searched for a single fault. */
  readonly recovery?: RecoverySummary | undefined;
}

/** The faults to simulate: every combination of up to `failures` elements of these kinds. */
export interface EffectsRequest {
  readonly failures: number;
  readonly kinds: readonly FaultKind[];
}

/** The faults and the services, in the order in which both are numbered. */
export interface EffectsPlan {
  readonly faults: readonly Fault[];
  readonly services: readonly Service[];
  /** Kinds that only fail alone, because there are too many combinations of them. */
  readonly alone: readonly FaultKind[];
  /** Number of combinations. */
  readonly total: number;
}

/** One step of the work, with the effects of its combination if they are new. */
export interface EffectsStep {
  readonly done: number;
  readonly found: FailureEffects | undefined;
}

/** Maximum number of combinations of two or more faults: enough for all triples of 64 nodes. */
const maxCombinations = 50_000;

function countCombinations(count: number, failures: number): number {
  const sizes = Array.from({ length: Math.max(0, failures - 1) }, (_, index) => index + 2);
  return sizes.reduce((sum, size) => sum + countOfSets(count, size), 0);
}

/**
 * Lists what will be simulated, without the networks that adapters carry and the data that is in several places. If there
 * are too many combinations, the kinds with the most elements only fail alone.
 */
export function planEffects(cluster: Cluster, { failures, kinds }: EffectsRequest): EffectsPlan {
  const faults = possibleFaults(cluster, kinds).filter(
    (fault) => !isCabledNetwork(cluster, fault) && !isRedundant(cluster, fault),
  );
  const together = kinds
    .map((kind) => ({ kind, count: faults.filter((one) => one.kind === kind).length }))
    .sort((one, other) => one.count - other.count);
  const combinations = (): number =>
    countCombinations(
      together.reduce((sum, { count }) => sum + count, 0),
      failures,
    );
  const alone: FaultKind[] = [];
  while (combinations() > maxCombinations) alone.push(...together.splice(-1).map(({ kind }) => kind));
  return { faults, services: servicesOf(cluster), alone, total: faults.length + combinations() };
}

const severity: Readonly<Record<Effect['outcome'], number>> = { interrupted: 0, unprotected: 1, down: 2 };

/** Returns the worst effect on each service among the outcomes of the same faults from each start. */
function effectsOf(outcomes: readonly FailureOutcome[]): readonly Effect[] {
  const worst = new Map<Service, Effect>();
  for (const { run, interrupted, unprotected, down, lossOf } of outcomes) {
    const start_ms = run.input.actions[0]?.time_ms ?? 0;
    const add = (service: Service, outcome: Effect['outcome'], outage_ms = 0): void => {
      const known = worst.get(service);
      if (known && (severity[outcome] - severity[known.outcome] || outage_ms - known.outage_ms) <= 0) return;
      const { why, missing } = outcome === 'interrupted' ? { why: undefined, missing: undefined } : lossOf(service);
      worst.set(service, { service: service.position, outcome, why, missing, outage_ms, start_ms });
    };
    for (const { service, outage_ms } of interrupted) add(service, 'interrupted', outage_ms);
    for (const service of unprotected) add(service, 'unprotected');
    for (const service of down) add(service, 'down');
  }
  return [...worst.values()].sort((one, other) => one.service - other.service);
}

/** Returns the positions of the services that stay down and thereby fail the design. */
export function servicesDown({ effects }: Pick<FailureEffects, 'effects'>): readonly number[] {
  return effects.filter(({ outcome }) => outcome === 'down').map(({ service }) => service);
}

/**
 * Simulates faults, fewer at a time first, and yields after each combination. All single faults are reported; a combination only if it keeps
 * a service down that survives every part of it. If the design should tolerate more nodes than the request, they are tried last.
 */
export function* failureEffects(
  simulator: FailureSimulator,
  request: EffectsRequest,
): Generator<EffectsStep, void, undefined> {
  const { faults, services, alone } = planEffects(simulator.cluster, request);
  const atRest = effectsOf([simulator.atRest]).filter(({ outcome }) => outcome === 'down');
  if (atRest.length > 0) yield { done: 0, found: { faults: [], effects: atRest } };
  /** The services that each reported set keeps down, by the positions of its faults. */
  const downBy = new Map([['', new Set(servicesDown({ effects: atRest }))]]);
  const proofs = request.failures > 1 ? SurvivalProof.fromStarts(simulator) : undefined;
  let done = 0;
  function* report(positions: readonly number[]): Generator<EffectsStep, FailureEffects | undefined, undefined> {
    const set = positions.flatMap((one) => faults[one] ?? []);
    const isFatal = (position: number): boolean => downBy.get(`${position}`)?.size === services.length;
    if (set.length > 1 && (positions.some(isFatal) || proofs?.every((proof) => proof.addsNoLoss(set))))
      return undefined;
    const [first_ms, ...later] = simulator.starts;
    const [first, others] = [simulator.outcomesAt(set, first_ms), later.map((ms) => simulator.outcomesAt(set, ms))];
    const effects = effectsOf([...first, ...others.flat()]);
    const down = servicesDown({ effects });
    const isNew = (service: number): boolean =>
      !someSubset(positions, (part) => downBy.get(part.join(' '))?.has(service) === true);
    if (set.length > 1 && !down.some(isNew)) return undefined;
    downBy.set(positions.join(' '), new Set(down));
    const worst = worstOutcome(worstWay(first), ...others.map(worstWay));
    const downTogether = first.length > 1 && { downTogether: worst.down.map(({ position }) => position) };
    if (set.length > 1) return { faults: positions, effects, ...downTogether };
    const recovery = yield* summarizeRecovery(simulator, worst, { done, found: undefined });
    return { faults: positions, effects, ...downTogether, ...(recovery && { recovery }) };
  }
  const combined = [...faults.entries()].filter(([, { kind }]) => !alone.includes(kind)).map(([position]) => position);
  for (let size = 1; size <= request.failures; size += 1)
    for (const set of faultCombinations(size === 1 ? [...faults.keys()] : combined, size)) {
      const found = yield* report(set);
      yield { done: (done += 1), found };
    }
  if (request.failures >= simulator.cluster.tolerates || !request.kinds.includes('node')) return;
  const search = findNotTolerated(simulator);
  let step = search.next();
  for (; !step.done; step = search.next()) yield { done, found: undefined };
  const nodes = step.value?.faults ?? [];
  const positions = nodes.map(({ key }) => faults.findIndex((one) => one.kind === 'node' && one.key === key));
  if (nodes.length > request.failures) yield { done, found: yield* report(positions) };
}

/** Returns the smallest combinations that keep a service down, those with the fewest faults first. */
export function smallestSetsOf(found: readonly FailureEffects[], service: number): readonly (readonly number[])[] {
  const sets = found
    .filter(({ effects }) => effects.some((effect) => effect.service === service && effect.outcome !== 'interrupted'))
    .map(({ faults }) => faults);
  const keys = new Set(sets.map((set) => set.join(' ')));
  return sets.filter((set) => !someSubset(set, (part) => part.length < set.length && keys.has(part.join(' '))));
}
