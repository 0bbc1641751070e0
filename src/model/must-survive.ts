/** The failures that a design says it must survive. */
import type { Cluster } from './cluster';
import { faultKinds, type FaultKind } from './kinds';

/** Returns the kinds in `must_survive` without nodes, whose number is `tolerates`; undefined if it is not stated. */
export function requiredKinds({ settings }: Pick<Cluster, 'settings'>): readonly FaultKind[] | undefined {
  const stated = settings?.values.must_survive;
  return stated && faultKinds.filter((kind) => kind !== 'node' && stated.includes(kind));
}

/** Checks whether `must_survive` asks for the loss of an element other than a node. */
export function mustSurvive(cluster: Cluster, { kind }: { readonly kind: FaultKind }): boolean {
  return requiredKinds(cluster)?.includes(kind) ?? false;
}
