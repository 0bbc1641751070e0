/** The attributes of the language as properties of cluster objects. */
import { attributeSchema, blockSchema } from '../../../language/schema/schema';
import type { AttributeSchema } from '../../../language/schema/types';
import { writeDuration } from '../../../language/schema/units';
import { atVersion, isAtLeast, type Version } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import { exceededMaximum } from '../../../model/profile';
import { isStated, type AnyElement } from '../../../model/stated';
import { impliedOfflineAction } from './machine-devices';
import { indented, literal } from './text';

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
  const attribute = attributeOf(kind, name);
  if (!attribute?.property || !isAtLeast(version, attribute.since ?? version)) return undefined;
  const expression = expressionOf(name, value);
  return expression === undefined ? undefined : [attribute.property, expression];
}

/** The properties of an element that the design states, each with its attribute and the value of that. */
function statedSettings(
  element: AnyElement,
  of: keyof typeof propertyAttributes,
  cluster: Cluster,
): readonly { readonly property: Property; readonly name: string; readonly value: unknown }[] {
  const values = new Map<string, unknown>(Object.entries(element.values));
  return propertyAttributes[of].flatMap((name) => {
    const implied = name === 'offline_action' ? impliedOfflineAction(element.values) : undefined;
    const value = implied ?? values.get(name);
    const isSet = isStated(cluster, element, implied ? 'assigned_devices' : name);
    const property = isSet && clusterPropertyOf(element.kind, name, value, cluster.version);
    return property ? [{ property, name, value }] : [];
  });
}

/** The properties of an element that the design states. */
export function statedProperties(
  element: AnyElement,
  of: keyof typeof propertyAttributes,
  cluster: Cluster,
): readonly Property[] {
  return statedSettings(element, of, cluster).map(({ property }) => property);
}

function attributeOf(kind: string, name: string): AttributeSchema | undefined {
  const schema = blockSchema(kind);
  return schema && attributeSchema(schema, name);
}

/** The table by which build scripts turn the words of the language into numbers. */
export const numberTable = [
  '# The numbers that Windows has for the words of the design.',
  '$numbers = @{',
  ...Object.entries(numbers).map(([name, words]) => {
    const [property] = ['cluster', 'network', 'group', 'virtual_machine'].flatMap(
      (kind) => attributeOf(kind, name)?.property ?? [],
    );
    const entries = Object.entries(words).map(([word, number]): Property => [word, String(number)]);
    return `    ${property ?? ''} = ${hashtable(entries) ?? ''}`;
  }),
  '}',
].join('\n');

/**
 * Writes the stated properties as a hashtable for a build script, or undefined if there are none. Words stay words (`numberTable`); times and
 * switches have the value of the design in a comment.
 */
export function settingsTable(
  element: AnyElement,
  of: keyof typeof propertyAttributes,
  cluster: Cluster,
): string | undefined {
  const entries = statedSettings(element, of, cluster).map(({ property: [property, number], name, value }) => {
    const maximum = exceededMaximum(cluster.version, name, value);
    if (maximum !== undefined)
      return `${property} = ${maximum}  # the maximum of this release; the design has ${number}`;
    if (typeof value === 'string') return `${property} = ${literal(value)}`;
    if (typeof value === 'boolean') return `${property} = ${number}  # ${name} = ${String(value)}`;
    const isTime = attributeOf(element.kind, name)?.type === 'duration';
    return `${property} = ${number}${isTime ? `  # ${writeDuration(Number(value))}` : ''}`;
  });
  const [only, ...others] = entries;
  if (only === undefined) return undefined;
  return others.length > 0 || only.includes('#') ? ['@{', ...indented(entries), '}'].join('\n') : `@{ ${only} }`;
}

/** The value of an attribute in a release if nothing is written. */
export function defaultSettingOf(kind: string, name: string, version: Version): unknown {
  const { default: usual } = attributeOf(kind, name) ?? {};
  return typeof usual === 'object' ? atVersion(usual, version) : usual;
}
