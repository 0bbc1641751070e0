/** The attributes of the language as properties of cluster objects. */
import { attributeSchema, blockSchema } from '../../../language/schema/schema';
import { writeSize } from '../../../language/schema/units';
import { atVersion, isAtLeast, type Version } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import type { Disk } from '../../../model/elements';
import { defaultResiliency, isPool, serversOf, type Resiliency } from '../../../model/pools';
import { isStated, type AnyElement } from '../../../model/stated';
import { literal } from './text';

/** A property and its value in PowerShell, for example `['Priority', '3000']`. */
export type Property = readonly [name: string, value: string];

/** Milliseconds in the unit of properties that are not in milliseconds. */
const units: Readonly<Record<string, number>> = {
  failover_period: 3_600_000,
  resiliency_default_period: 1000,
  resiliency_period: 1000,
  quarantine_duration: 1000,
};

/**
 * The numbers that cmdlets use for the words of the language. Windows does not support the role `client`
 * (CLUSTER_NETWORK_ROLE).
 */
const numbers: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  role: { none: 0, cluster: 1, cluster_and_client: 3 },
  auto_balancer_mode: { off: 0, on_join: 1, always: 2 },
  priority: { high: 3000, medium: 2000, low: 1000, no_auto_start: 0 },
  resiliency_level: { isolate_on_special_heartbeat: 1, always_isolate: 2 },
  restart_action: { none: 0, restart: 1, restart_and_fail_over: 2 },
  offline_action: { turn_off: 0, save: 1, shut_down: 2, shut_down_forced: 3 },
  shutdown_action: { offline: 0, failed: 1 },
};

/** The attributes that each kind has as properties of its cluster object. */
export const propertyAttributes: Readonly<
  Record<'cluster' | 'node' | 'network' | 'group' | 'resource' | 'machine', readonly string[]>
> = {
  cluster: [
    'same_subnet_delay',
    'same_subnet_threshold',
    'cross_subnet_delay',
    'cross_subnet_threshold',
    'cross_site_delay',
    'cross_site_threshold',
    'dynamic_quorum',
    'cluster_enforced_anti_affinity',
    'resiliency_default_period',
    'resiliency_level',
    'quarantine_threshold',
    'quarantine_duration',
    'auto_balancer_mode',
    'auto_balancer_level',
    'maximum_parallel_migrations',
  ],
  node: ['node_weight'],
  network: ['role'],
  group: [
    'priority',
    'failover_threshold',
    'failover_period',
    'auto_failback',
    'failback_window_start',
    'failback_window_end',
    'resiliency_period',
  ],
  resource: [
    'restart_action',
    'restart_threshold',
    'restart_period',
    'restart_delay',
    'retry_period_on_failure',
    'pending_timeout',
    'deadlock_timeout',
    'looks_alive_poll_interval',
    'is_alive_poll_interval',
  ],
  /** Private properties of the resource. */
  machine: ['offline_action', 'shutdown_action', 'check_heartbeat'],
};

function expressionOf(name: string, value: unknown): string | undefined {
  if (typeof value === 'boolean') return value ? '1' : '0';
  if (typeof value === 'number') return String(Math.round(value / (units[name] ?? 1)));
  return typeof value === 'string' ? numbers[name]?.[value]?.toString() : undefined;
}

/** Writes a hashtable, or undefined if it would be empty. */
export function hashtable(entries: readonly Property[]): string | undefined {
  return entries.length === 0 ? undefined : `@{ ${entries.map((entry) => entry.join(' = ')).join('; ')} }`;
}

/** The property of an attribute and its value; undefined if the release does not have them. */
export function clusterPropertyOf(kind: string, name: string, value: unknown, version: Version): Property | undefined {
  const schema = blockSchema(kind);
  const attribute = schema && attributeSchema(schema, name);
  if (!attribute?.property || !isAtLeast(version, attribute.since ?? version)) return undefined;
  const expression = expressionOf(name, value);
  return expression === undefined ? undefined : [attribute.property, expression];
}

/** The properties of an element that the design states. */
export function statedProperties(
  element: AnyElement,
  of: keyof typeof propertyAttributes,
  cluster: Cluster,
): readonly Property[] {
  const values = new Map<string, unknown>(Object.entries(element.values));
  return propertyAttributes[of].flatMap((name) => {
    const property =
      isStated(cluster, element, name) && clusterPropertyOf(element.kind, name, values.get(name), cluster.version);
    return property ? [property] : [];
  });
}

/** The value of an attribute in a release if nothing is written. */
export function defaultSettingOf(kind: string, name: string, version: Version): unknown {
  const schema = blockSchema(kind);
  const { default: usual } = (schema && attributeSchema(schema, name)) ?? {};
  return typeof usual === 'object' ? atVersion(usual, version) : usual;
}

/** Whether a disk is a volume of Storage Spaces Direct. */
export function isStorageSpace({ values }: Disk, { storages }: Cluster): boolean {
  const storage = storages.get(values.storage?.key);
  return storage !== undefined && isPool(storage);
}

/** The name of a volume: Windows names its disk in the cluster `Cluster Virtual Disk (NAME)`, in the language of the server. */
export function volumeName({ name }: Disk): string {
  return /^Cluster Virtual Disk \((.+)\)$/i.exec(name)?.[1] ?? name;
}

/**
 * Parameters of `New-Volume` ("Create volumes", "Nested resiliency" and "Rack aware cluster" by Microsoft). Some volumes consist of storage
 * tiers, whose names depend on the drives and on the release: `Get-StorageTier` lists them.
 */
const layouts: Readonly<Record<Resiliency, (size: string) => string>> = {
  two_way_mirror: (size) => `-ResiliencySettingName Mirror -PhysicalDiskRedundancy 1 -Size ${size}`,
  three_way_mirror: (size) => `-ResiliencySettingName Mirror -PhysicalDiskRedundancy 2 -Size ${size}`,
  four_copies: (size) => `-ResiliencySettingName Mirror -PhysicalDiskRedundancy 3 -Size ${size}`,
  dual_parity: (size) => `-ResiliencySettingName Parity -PhysicalDiskRedundancy 2 -Size ${size}`,
  nested_two_way_mirror: (size) =>
    `-StorageTierFriendlyNames (Read-Host 'Tier for nested mirrors') -StorageTierSizes ${size}`,
  mirror_accelerated_parity: () =>
    "-StorageTierFriendlyNames (Read-Host 'Tier for mirrors'), (Read-Host 'Tier for parity') -StorageTierSizes (Read-Host 'Size of the mirror'), (Read-Host 'Size of the rest')",
};

/** The name of the pool: `S2D on CLUSTER` unless somebody has changed it, and another one on Azure Local. */
const poolName =
  '(Get-CimInstance -Namespace root/Microsoft/Windows/Storage -ClassName MSFT_StoragePool | Where-Object { $_.IsClustered -and -not $_.IsPrimordial }).FriendlyName';

/** The command that creates a volume and adds it to the cluster. */
export function newVolume(disk: Disk, cluster: Cluster): string {
  const { size, shared_volume: isShared, storage, resiliency } = disk.values;
  const pool = cluster.storages.get(storage?.key);
  const layout = layouts[resiliency ?? (pool ? defaultResiliency(serversOf(cluster, pool)) : 'two_way_mirror')];
  const system = isShared ? 'CSVFS_ReFS' : 'ReFS';
  const sizeText = size === undefined ? '(Read-Host Size)' : writeSize(size);
  return `New-Volume -StoragePoolFriendlyName ${poolName} -FriendlyName ${literal(volumeName(disk))} -FileSystem ${system} ${layout(sizeText)}`;
}
