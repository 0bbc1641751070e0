/** Whether a cluster has enough processors and pool space. Unlike memory, these never prevent a failover, so they are calculated, not simulated. */
import type { Cluster } from '../../model/cluster';
import type { Disk } from '../../model/elements';
import { missingSpace, poolSpace, poolsWithReplicas, type PoolSpace } from '../../model/pool-space';
import { coresOf, logicalProcessorsOf } from '../../model/processors';
import { afterWorstLoss, type Remaining, type Tolerance } from './tolerance';
import { virtualProcessors, type DemandTotals } from './totals';

/** The failures after which processors are counted, and the virtual processors for each logical one. */
interface ProcessorRequirements extends Tolerance {
  readonly ratio: number;
}

/** The processors of a cluster after its worst loss. */
export interface ProcessorSupply extends Pick<Remaining, 'loss'> {
  /** Logical processors of the remaining nodes. */
  readonly logical: number;
  readonly cores: number;
  readonly ratio: number;
  /** The virtual processors that they can run at this ratio. */
  readonly virtual: number;
}

/** Returns the processors that are left after the worst loss; undefined unless all nodes that are up declare theirs. */
export function processorSupply(cluster: Cluster, requirements: ProcessorRequirements): ProcessorSupply | undefined {
  const { ratio } = requirements;
  if (cluster.nodes.all.some(({ values }) => values.state === 'up' && coresOf(values) === undefined)) return undefined;
  const remaining = afterWorstLoss(cluster, requirements, ({ values }) => logicalProcessorsOf(values) ?? 0);
  const { nodes, amount: logical, loss } = remaining;
  const cores = nodes.reduce((sum, { values }) => sum + (coresOf(values) ?? 0), 0);
  // A ratio that comes from one for each core is not exact in binary.
  const virtual = Math.floor(Number((logical * ratio).toPrecision(12)));
  return nodes.length === 0 ? undefined : { logical, cores, ratio, virtual, loss };
}

/** Returns the virtual processors for each core while no node fails; undefined unless all nodes that are up declare their processors. */
export function virtualPerCore(cluster: Cluster): number | undefined {
  const supply = processorSupply(cluster, { failures: 0, kinds: [], ratio: 1 });
  return supply && virtualProcessors(cluster) / supply.cores;
}

/** Returns the size of a volume, or of its contents if these are larger. */
export function volumeSize({ key, values }: Disk, { byDisk }: DemandTotals): number {
  return Math.max(values.size ?? 0, byDisk.get(key) ?? 0);
}

/** Returns the space of the pools that declare their drives. */
export function poolSpaces(cluster: Cluster, totals: DemandTotals): readonly PoolSpace[] {
  return poolsWithReplicas(cluster).flatMap((pool) => poolSpace(pool, (disk) => volumeSize(disk, totals)) ?? []);
}

/** Too few processors, or too little space in a pool. */
export type ResourceShortage =
  | { readonly kind: 'processors'; readonly supply: ProcessorSupply; readonly needed: number }
  | { readonly kind: 'pool'; readonly space: PoolSpace };

/** Returns the shortages of a cluster, that of processors first. */
export function resourceShortages(
  cluster: Cluster,
  totals: DemandTotals,
  requirements: ProcessorRequirements,
): readonly ResourceShortage[] {
  const supply = processorSupply(cluster, requirements);
  const needed = totals.processors;
  return [
    ...(supply && supply.virtual < needed ? [{ kind: 'processors', supply, needed } as const] : []),
    ...poolSpaces(cluster, totals)
      .filter((space) => missingSpace(space) > 0)
      .map((space) => ({ kind: 'pool', space }) as const),
  ];
}
