/** The minimal cut sets of all services at once: each set of faults is simulated one time for all of them. */
import type { FaultKind } from '../../model/kinds';
import { append, groupBy } from '../../util/arrays';
import { countOfSets, faultCombinations, someSubset } from '../failures/combinations';
import { faultsKey, faultsWithoutCabledNetworks, type Fault } from '../failures/faults';
import type { Loss } from '../failures/losses';
import { allDown, type UntestedFaults } from '../failures/outcome';
import { SurvivalProof } from '../failures/proof';
import type { Service } from '../failures/services';
import type { FailureSimulator } from '../failures/simulator';
import { includesAll, untestedAmong } from '../failures/untested';
import type { Progress } from '../progress';
import { partialLossesAmong, roleLossesIn } from './partial-losses';

/** Services with the same cut sets. */
export interface AlikeServices {
  readonly services: readonly Service[];
  /** Small ones first; one empty set if they are down even without a fault. Equal sets of all services are one array. */
  readonly sets: readonly (readonly Fault[])[];
}

export interface AllCutSets {
  readonly order: number;
  readonly alike: readonly AlikeServices[];
  /** The services that still run in part after a set, by its `faultsKey`. */
  readonly partial: ReadonlyMap<string, readonly Loss[]>;
  /** Number of sets of one to `order` faults. */
  readonly checked: number;
  /** Further sets that may keep a service down. */
  readonly untested: readonly UntestedFaults[];
}

/** Returns, for all services, the smallest sets of at most `order` faults after which they stay down. */
export function* findAllCutSets(
  simulator: FailureSimulator,
  { order, kinds }: { readonly order: number; readonly kinds: readonly FaultKind[] },
): Generator<Progress, AllCutSets, undefined> {
  const { cluster, services } = simulator;
  const faults = faultsWithoutCabledNetworks(cluster, kinds);
  const sizes = Array.from({ length: Math.min(order, faults.length) }, (_, index) => index + 1);
  const checked = sizes.reduce((sum, size) => sum + countOfSets(faults.length, size), 0);
  const proofs = SurvivalProof.fromStarts(simulator);
  /** The services that a set keeps down, by the positions of its faults. */
  const downBy = new Map<string, ReadonlySet<Service>>();
  const setsOf = new Map<Service, { readonly id: string; readonly set: readonly Fault[] }[]>();
  const partial = new Map<string, readonly Loss[]>();
  let done = 0;
  for (const size of [0, ...sizes])
    for (const positions of faultCombinations([...faults.keys()], size)) {
      yield { done: size === 0 ? 0 : done++, total: checked };
      const somePart = (test: (down: ReadonlySet<Service> | undefined) => boolean | undefined): boolean =>
        someSubset(positions, (part) => test(downBy.get(part.join())) === true);
      const [id, set] = [positions.join(), positions.flatMap((one) => faults[one] ?? [])];
      if (somePart((down) => down?.size === services.length)) continue;
      if (size > 1 && proofs?.every((proof) => proof.addsNoLoss(set))) continue;
      const outcomes = size === 0 ? [simulator.atRest] : simulator.outcomes(set);
      const down = new Set(outcomes.flatMap(allDown));
      if (down.size > 0) partial.set(faultsKey(set), partialLossesAmong(roleLossesIn(outcomes)));
      for (const service of down) if (!somePart((part) => part?.has(service))) append(setsOf, service, { id, set });
      if (down.size > 0 && size < order) downBy.set(id, down);
    }
  const setsFor = (service: Service): readonly (readonly Fault[])[] => setsOf.get(service)?.map(({ set }) => set) ?? [];
  const alike = groupBy(services, (service) => JSON.stringify(setsOf.get(service)?.map(({ id }) => id) ?? []));
  const untested = untestedAmong(cluster, faults).flatMap((one) => {
    const open = one.services.filter(
      (service) => !setsFor(service).some((set) => includesAll(one.faults, { faults: set })),
    );
    return one.faults.length <= order && open.length > 0 ? { ...one, services: open } : [];
  });
  return {
    order,
    alike: [...alike.values()].map((some) => ({ services: some, sets: setsFor(some[0]) })),
    partial,
    checked,
    untested,
  };
}
