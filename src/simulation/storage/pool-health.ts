/** Reports which working volumes of a pool are degraded, and whether the next failed drive can stop them. */
import type { EffectivePool } from '../../model/implied/volume';
import { formatCriticalNodes, healthyVolume, volumeHealth, type VolumeHealth } from '../../model/pool-copies';
import { subjectOf } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { lackingCopies } from '../questions/pools';
import { record, type Engine } from '../state/engine';

function healthKey({ isDegraded, criticalNodes }: VolumeHealth): string {
  return [isDegraded, ...criticalNodes].join('\n');
}

function describeHealth(volumes: readonly string[], { isDegraded, criticalNodes }: VolumeHealth): string {
  const isOne = volumes.length === 1;
  const subject = `${formatSome(volumes)} ${isOne ? 'is' : 'are'}`;
  if (!isDegraded) return `${subject} healthy again`;
  if (criticalNodes.length === 0) return `${subject} degraded, but can lose another drive`;
  return `${subject} degraded: the next failed drive in ${formatCriticalNodes(criticalNodes)} can stop ${isOne ? 'it' : 'them'}`;
}

/** Records one event for all volumes that have the same new health. */
export function reviewHealth(engine: Engine, pool: EffectivePool, cause: number): void {
  const changed = pool.volumes.flatMap((volume) => {
    const { disk, resiliency } = volume;
    if (engine.faults.volumes.has(disk.key)) return [];
    const health = volumeHealth(resiliency, pool, (server) => lackingCopies(engine, pool, volume, server));
    const before = engine.healthOfVolumes.get(disk.key) ?? healthyVolume;
    engine.healthOfVolumes.set(disk.key, health);
    return healthKey(health) === healthKey(before) ? [] : { name: disk.name, health };
  });
  for (const alike of groupBy(changed, ({ health }) => healthKey(health)).values()) {
    const [{ health }] = alike;
    const volumes = alike.map(({ name }) => name);
    record(engine, {
      kind: 'storage',
      code: health.isDegraded ? 'degraded' : 'healthy',
      subject: subjectOf('storage', pool.storage.name),
      cause,
      text: describeHealth(volumes, health),
      details: { volumes, critical_nodes: health.criticalNodes },
    });
  }
}
