/** Two designs are compared for the same failures, including those that the verdict on one of them leaves out. */
import type { Cluster } from '../../model/cluster';
import { type FaultKind, faultKinds } from '../../model/kinds';
import { scopeOf } from '../../run/failure-scope';
import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { type Fault, possibleFaults } from '../failures/faults';
import { isLeftOut, maxFaultsOfKind } from '../tolerance/single-faults';
import type { Counterparts } from './counterparts';

export type FailureKind = FaultKind | 'at_rest';

/** A disk that is only the witness counts as the witness. */
export function kindOfFailure(cluster: Cluster, fault: Fault | undefined): FailureKind {
  if (!fault) return 'at_rest';
  return fault.kind === 'disk' && scopeOf(cluster, fault) === 'component' ? 'witness' : fault.kind;
}

const faultsOf = memoize((cluster: Cluster) => {
  const all = possibleFaults(cluster, faultKinds);
  return {
    tried: all.filter((fault) => !isLeftOut(cluster, fault)),
    leftOut: all.filter((fault) => isLeftOut(cluster, fault)),
  };
});

/** Checks whether the verdict on a design leaves out a network, because it has adapters. */
export function leavesOutNetwork(cluster: Cluster): boolean {
  return faultsOf(cluster).leftOut.some(({ kind }) => kind === 'network');
}

/**
 * Returns the faults that only a comparison tries in `own`. Data can move to any disk or storage, so all of them fail if
 * either design fails one. A network fails if the same network does in the other design.
 */
export function addedFaults(own: Cluster, counterparts: Counterparts): readonly Fault[] {
  const { leftOut } = faultsOf(own);
  if (leftOut.length === 0) return [];
  const other = own === counterparts.before ? counterparts.after : counterparts.before;
  const triedKinds = new Set(
    [own, other].flatMap((cluster) => faultsOf(cluster).tried.map((fault) => kindOfFailure(cluster, fault))),
  );
  const isAdded = (fault: Fault): boolean => {
    if (fault.kind !== 'network') return triedKinds.has(kindOfFailure(own, fault));
    const keyInOther = counterparts.keyOfFault(own, fault);
    return faultsOf(other).tried.some(({ kind, key }) => kind === 'network' && key === keyInOther);
  };
  const byKind = groupBy(leftOut.filter(isAdded), ({ kind }) => kind);
  return [...byKind.values()].filter(({ length }) => length <= maxFaultsOfKind).flat();
}
