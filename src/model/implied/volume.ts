/** A pool without volumes counts as having one Cluster Shared Volume of the default resiliency. */
import type { Cluster } from '../cluster';
import type { Disk, Storage } from '../elements';
import { providerKey } from '../needs/storage';
import { isPoolWithoutVolumes } from '../needs/unnamed-files';
import { defaultResiliency, type Pool } from '../pools';

/** The pool stands for it: it has the name of the pool, and its {@link providerKey}. */
export type ImpliedVolume = Pick<Storage, 'kind' | 'name' | 'key'>;

/** A pool with its declared volumes, or else the implied one. */
export type EffectivePool = Pool<Disk | ImpliedVolume>;

export function withImpliedVolume(cluster: Cluster, pool: Pool): EffectivePool {
  const { storage } = pool;
  if (!isPoolWithoutVolumes(cluster, storage)) return pool;
  const disk = { kind: storage.kind, name: storage.name, key: providerKey(storage) };
  return { ...pool, volumes: [{ disk, resiliency: defaultResiliency(pool) }] };
}

/** Returns the names of volumes, for a sentence about their pool. */
export function volumeNames(volumes: EffectivePool['volumes']): readonly string[] {
  return volumes.map(({ disk }) => (disk.kind === 'disk' ? disk.name : 'its volume'));
}
