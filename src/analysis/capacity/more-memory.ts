/** The one search for more memory in the nodes that a design has. */
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, machineMb, mbPerGb, memorySizesGb, recommendedReserve, soldMemoryMb } from '../../model/memory';
import { hasPool } from '../../model/pools';
import { siteOf } from '../../model/sites';
import { distinct, groupBy, sumBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import type { Progress } from '../progress';
import { withNodeValues } from '../variants/with-values';

/** The new size of each node by its key, in MB as sold. */
export type MemoryUpgrade = Readonly<Record<string, number>>;

/** Bytes. */
interface NodeMemory {
  readonly memory: number;
  readonly reserve: number;
}

/** A reserve that nodes have whatever their size only equals the recommendation by chance. */
function followsRecommendation(cluster: Cluster, { memory, reserve }: NodeMemory): boolean {
  const memories = cluster.nodes.all.flatMap(({ values }) =>
    values.memory_reserve === reserve ? (values.memory ?? []) : [],
  );
  return [memory, ...memories].every((bytes) => recommendedReserve(bytes, hasPool(cluster)) === reserve);
}

/** A reserve that follows the recommendation grows with the memory. */
export function upgradedSize<Size extends NodeMemory>(cluster: Cluster, size: Size, mb = 0): Size {
  if (mb <= soldMemoryMb(size.memory / bytesPerMb)) return size;
  const memory = mb * bytesPerMb;
  return {
    ...size,
    memory,
    reserve: followsRecommendation(cluster, size) ? recommendedReserve(memory, hasPool(cluster)) : size.reserve,
  };
}

export function withUpgrade(cluster: Cluster, upgrade: MemoryUpgrade): Cluster {
  return withNodeValues(cluster, ({ key, values }) => {
    const size = { memory: values.memory ?? 0, reserve: values.memory_reserve };
    const { memory, reserve } = upgradedSize(cluster, size, upgrade[key]);
    return { ...values, memory, memory_reserve: reserve };
  });
}

/** Leaves space for growth and for cautious values. */
const ampleFactor = 16;

/** Returns the cluster in which no node can run out of memory. What fails there does not fail for lack of it. */
export const withAmpleMemory = memoize((cluster: Cluster): Cluster => {
  const added = ampleFactor * sumBy(cluster.virtualMachines.all, machineMb) * bytesPerMb;
  return withNodeValues(cluster, ({ values }) => ({ ...values, memory: (values.memory ?? 0) + added }));
});

/**
 * Raises the smallest nodes until `verify` returns an answer, and then takes back each step that is not needed, the
 * largest saving first. Nodes of one size stay equal within a site, and so does a cluster of one size.
 * `memories`: those of the nodes today, in bytes.
 */
export function* findLeastMemory<Answer>(
  cluster: Cluster,
  memories: readonly number[],
  verify: (upgrade: MemoryUpgrade) => Generator<Progress, Answer | undefined, undefined>,
): Generator<Progress, Answer | undefined, undefined> {
  const nodes = cluster.nodes.all.map((node, index) => ({
    key: node.key,
    site: siteOf(cluster, node),
    mb: soldMemoryMb((memories[index] ?? 0) / bytesPerMb),
  }));
  const ownMb = distinct(nodes.map(({ mb }) => mb));
  const bySize = groupBy(nodes, ({ mb }) => mb);
  const bySite = groupBy(ownMb.length > 1 ? nodes : [], ({ mb, site }) => [mb, site].join());
  const sizesMb = distinct([...ownMb, ...memorySizesGb.map((gb) => gb * mbPerGb)]).toSorted(
    (left, right) => left - right,
  );
  const totalMb = (upgrade: MemoryUpgrade): number => sumBy(nodes, ({ key }) => upgrade[key]);
  const raisedTo = (leastMb: number): MemoryUpgrade =>
    Object.fromEntries(nodes.map(({ key, mb }) => [key, Math.max(mb, leastMb)]));
  const sizeBelow = (mb = 0): number => sizesMb.findLast((size) => size < mb) ?? 0;
  const lowered = (upgrade: MemoryUpgrade, alike: Readonly<typeof nodes>): MemoryUpgrade => ({
    ...upgrade,
    ...Object.fromEntries(alike.map(({ key, mb }) => [key, Math.max(mb, sizeBelow(upgrade[key]))])),
  });
  const tried = new Set([JSON.stringify(raisedTo(0))]);

  function* leastAmong(upgrades: readonly MemoryUpgrade[]): Generator<Progress, Answer | undefined, undefined> {
    for (const upgrade of upgrades.toSorted((left, right) => totalMb(left) - totalMb(right))) {
      const key = JSON.stringify(upgrade);
      const answer = tried.has(key) ? undefined : yield* verify(upgrade);
      tried.add(key);
      if (answer === undefined) continue;
      const smaller = [...bySize.values(), ...bySite.values()].map((alike) => lowered(upgrade, alike));
      return (yield* leastAmong(smaller)) ?? answer;
    }
    return undefined;
  }

  return yield* leastAmong(sizesMb.map(raisedTo));
}
