/** Whether a cluster has enough processors and pool space. Unlike memory, these never prevent a failover, so they are calculated, not simulated. */
import type { Cluster } from '../../model/cluster';
import type { Disk } from '../../model/elements';
import { missingSpace, poolSpace, poolsWithReplicas, type PoolSpace } from '../../model/pool-space';
import { processorRatio } from '../../model/processors';
import type { DemandTotals } from './totals';

/** The processors of a cluster after the loss of its largest nodes. */
export interface ProcessorSupply {
  /** Logical processors of the remaining nodes. */
  readonly logical: number;
  readonly ratio: number;
  /** The virtual processors that they can run at this ratio. */
  readonly virtual: number;
}

/** Returns the processors that are left after the loss of any `failures` nodes; undefined unless all nodes that are up declare theirs. */
export function processorSupply(cluster: Cluster, failures: number): ProcessorSupply | undefined {
  const up = cluster.nodes.all.filter(({ values }) => values.state === 'up');
  const counts = up.flatMap(({ values }) => values.processors ?? []).sort((one, other) => other - one);
  if (counts.length < up.length || counts.length <= failures) return undefined;
  const logical = counts.slice(failures).reduce((sum, count) => sum + count, 0);
  const ratio = processorRatio(cluster);
  return { logical, ratio, virtual: Math.floor(logical * ratio) };
}

/** Returns the space of the pools that declare their drives. A volume counts with its size, or with its contents if these are larger. */
export function poolSpaces(cluster: Cluster, { byDisk }: DemandTotals): readonly PoolSpace[] {
  const sizeOf = ({ key, values }: Disk): number => Math.max(values.size ?? 0, byDisk.get(key) ?? 0);
  return poolsWithReplicas(cluster).flatMap((pool) => poolSpace(pool, sizeOf) ?? []);
}

/** Too few processors, or too little space in a pool. */
export type ResourceShortage =
  | { readonly kind: 'processors'; readonly supply: ProcessorSupply; readonly needed: number }
  | { readonly kind: 'pool'; readonly space: PoolSpace };

/** Returns the shortages of a cluster, that of processors first. */
export function resourceShortages(
  cluster: Cluster,
  totals: DemandTotals,
  failures: number,
): readonly ResourceShortage[] {
  const supply = processorSupply(cluster, failures);
  const needed = totals.processors;
  return [
    ...(supply && supply.virtual < needed ? [{ kind: 'processors', supply, needed } as const] : []),
    ...poolSpaces(cluster, totals)
      .filter((space) => missingSpace(space) > 0)
      .map((space) => ({ kind: 'pool', space }) as const),
  ];
}
