/** The health of the volumes and drives of Storage Spaces Direct pools, as the events of a run report it. */

import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Disk, Storage } from '../../model/elements';
import type { ImpliedVolume } from '../../model/implied/volume';
import {
  healthyVolume,
  lackingAtStart,
  startsInMaintenanceMode,
  volumeHealth,
  type VolumeHealth,
} from '../../model/pool-copies';
import { defaultResiliency, isPool, serversOf } from '../../model/pools';
import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import type { Run, TraceEvent } from '../trace';
import type { Moment } from './moment';

/** The drives of one node of a pool. */
export interface DrivesStatus {
  /** The drives that have failed, and are not replaced. */
  readonly failed: number;
  /** The failed or replaced drives whose data is not rebuilt yet. */
  readonly missing: number;
  /** When the data of all of them is rebuilt, ms; undefined unless all their rebuilds run. */
  readonly rebuiltAt_ms: number | undefined;
  readonly isInMaintenanceMode: boolean;
  /** The repair of its outdated copies has begun, and not ended. */
  readonly isOutdated: boolean;
  /** When that repair ends, ms; undefined while it is suspended. */
  readonly repairedAt_ms: number | undefined;
}

const eventsByStorage = memoize(({ events }: Run) =>
  groupBy(
    events.filter(({ kind, subject }) => kind === 'storage' && subject.kind === 'storage'),
    ({ subject }) => subject.name,
  ),
);

function plannedEnd(event: TraceEvent | undefined): number | undefined {
  const duration_ms = event?.details?.duration_ms;
  return event && typeof duration_ms === 'number' ? event.time_ms + duration_ms : undefined;
}

/** Returns a list of names from the details of an event. A saved simulation can hold any value there. */
function namesIn(detail: unknown): readonly string[] {
  return Array.isArray(detail) ? detail.filter((name) => typeof name === 'string') : [];
}

/** Returns the names of the volumes whose health an event reports. */
export function volumesOf({ code, details }: TraceEvent): readonly string[] {
  return code === 'degraded' || code === 'healthy' ? namesIn(details?.volumes) : [];
}

function healthAtStart(cluster: Cluster, storage: Storage, disk: Disk | ImpliedVolume): VolumeHealth {
  const pool = serversOf(cluster, storage);
  const stated = disk.kind === 'disk' ? disk.values.resiliency : undefined;
  return volumeHealth(stated ?? defaultResiliency(pool), pool, lackingAtStart(cluster));
}

export class PoolStatuses {
  readonly #moment: Moment;

  constructor(moment: Moment) {
    this.#moment = moment;
  }

  readonly #eventsOf = memoize(({ name }: Storage): readonly TraceEvent[] => {
    const { at } = this.#moment;
    return at ? (eventsByStorage(at.run).get(name) ?? []).filter(({ id }) => id <= at.step) : [];
  });

  /** Returns the health of a disk in a storage. It only means something while the disk works. */
  healthOf(storage: Storage | undefined, disk: Disk | ImpliedVolume): VolumeHealth {
    if (!storage || !isPool(storage)) return healthyVolume;
    const last = this.#eventsOf(storage).findLast((event) => volumesOf(event).includes(disk.name));
    if (!last) return healthAtStart(this.#moment.cluster, storage, disk);
    return { isDegraded: last.code === 'degraded', criticalNodes: namesIn(last.details?.critical_nodes) };
  }

  drivesOf(storage: Storage, node: ClusterNode): DrivesStatus {
    const events = this.#eventsOf(storage).filter((event) => event.node === node.name);
    const count = (code: TraceEvent['code']): number => events.filter((event) => event.code === code).length;
    const lastOf = (...codes: readonly TraceEvent['code'][]): TraceEvent | undefined =>
      events.findLast(({ code }) => codes.includes(code));
    const missing = count('drive_failed') - count('rebuilt');
    const rebuilding = count('rebuilding') - count('rebuild_suspended') - count('rebuilt');
    const mode = lastOf('maintenance_began', 'maintenance_ended');
    const repair = lastOf('repairing', 'repair_suspended', 'repair_abandoned', 'repaired');
    return {
      failed: count('drive_failed') - count('drive_replaced'),
      missing,
      rebuiltAt_ms: missing > 0 && rebuilding === missing ? plannedEnd(lastOf('rebuilding')) : undefined,
      isInMaintenanceMode: mode
        ? mode.code === 'maintenance_began'
        : startsInMaintenanceMode(this.#moment.cluster, node),
      isOutdated: repair?.code === 'repairing' || repair?.code === 'repair_suspended',
      repairedAt_ms: plannedEnd(repair),
    };
  }
}
