/** How the design plans the updates of its nodes. */

import { clusterBlocks } from '../language/schema/cluster';

import { distinct, present } from '../util/arrays';
import { readTimeOfDay } from '../util/time-of-day';
import type { Cluster } from './cluster';

const { maintenance_start: start, update_time: updateTime } = clusterBlocks.cluster.attributes;

export interface MaintenanceSettings {
  /** A time of day: `22:00`. */
  readonly start: string;
  /** The names of all nodes; undefined for the suggested order. */
  readonly order: readonly string[] | undefined;
  readonly update_ms: number;
  readonly moveFirst: boolean;
}

export function maintenanceSettingsOf({ settings, nodes }: Cluster): MaintenanceSettings {
  const values = settings?.values;
  const listed = (values?.maintenance_order ?? []).flatMap(({ key }) => present(nodes.get(key)));
  return {
    start: readTimeOfDay(values?.maintenance_start ?? '') ?? start.default,
    order: listed.length > 0 ? distinct([...listed, ...nodes.all]).map(({ name }) => name) : undefined,
    update_ms: values?.update_time ?? updateTime.default,
    moveFirst: values?.move_first ?? false,
  };
}
