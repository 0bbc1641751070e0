/** Writes the resources of a real cluster, with their dependencies and restart policies. */

import type { BlockName } from '../../../language/schema/schema';
import { availabilityGroupType } from '../../../model/replicas';
import { writeName, type Draft, type DraftValue } from '../draft';
import { hasSecret } from '../read/json';
import { entryOf, flagOf, isFields, namesOf, numberOf, textOf, wordOf, type Fields } from '../read/record';
import type { Report } from '../remark';
import { prefixOf } from './nodes';
import type { ClusterRecords } from './records';

type Values = Readonly<Record<string, DraftValue | undefined>>;

/** Blocks by resource type, and the parameters that they have as attributes. */
const resourceTypes: Readonly<Record<string, readonly [BlockName, Readonly<Record<string, string>>?]>> = {
  'physical disk': ['physical_disk'],
  'ip address': ['ip_address', { address: 'Address', network: 'Network' }],
  'ipv6 address': ['ip_address', { address: 'Address', network: 'Network' }],
  'network name': ['network_name', { computer_name: 'Name' }],
  'file server': ['file_server'],
  'file share': ['file_share', { path: 'Path' }],
  'generic service': ['generic_service', { service_name: 'ServiceName' }],
  'generic application': ['generic_application', { command_line: 'CommandLine' }],
  'generic script': ['generic_script', { script_file_path: 'ScriptFilepath' }],
};

/** The resource type in lower case. */
export function typeOf(resource: Fields): string {
  return textOf(resource, 'ResourceType')?.toLowerCase() ?? '';
}

/**
 * Returns the nodes of an owner list. An unknown node stays in the list, so that it is reported and the list counts as
 * incomplete.
 */
export function ownersIn(record: Fields, list: string, { nodeNamed }: ClusterRecords): readonly string[] {
  return namesOf(record, list).map((name) => nodeNamed(name) ?? name);
}

/** Attributes that every resource has. */
export function commonValues(resource: Fields, records: ClusterRecords): Values {
  const owners = ownersIn(resource, 'PossibleOwners', records);
  const isEveryNode = records.nodes.every((node) => owners.includes(textOf(node, 'Name') ?? ''));
  return {
    possible_owners: owners.length === 0 ? undefined : isEveryNode ? null : owners,
    restart_action: wordOf(resource, 'RestartAction', { 0: 'none', 1: 'restart', 2: 'restart_and_fail_over' }),
    restart_threshold: numberOf(resource, 'RestartThreshold'),
    restart_period: numberOf(resource, 'RestartPeriod'),
    restart_delay: numberOf(resource, 'RestartDelay'),
    retry_period_on_failure: numberOf(resource, 'RetryPeriodOnFailure'),
    pending_timeout: numberOf(resource, 'PendingTimeout'),
    deadlock_timeout: numberOf(resource, 'DeadlockTimeout'),
  };
}

/** The private properties of a resource. */
export function parametersOf(resource: Fields): Fields {
  const parameters = resource.get('parameters');
  return isFields(parameters) ? parameters : new Map();
}

const offlineActions = { 0: 'turn_off', 1: 'save', 2: 'shut_down', 3: 'shut_down_forced' };

/** Attributes that a virtual machine has as a cluster resource. */
export function machineValues(resource: Fields, records: ClusterRecords): Values {
  const parameters = parametersOf(resource);
  return {
    ...commonValues(resource, records),
    offline_action: wordOf(parameters, 'OfflineAction', offlineActions),
    shutdown_action: wordOf(parameters, 'ShutdownAction', { 0: 'offline', 1: 'failed' }),
    check_heartbeat: flagOf(parameters, 'CheckHeartbeat'),
  };
}

/** Names of the resources in a dependency expression such as `([A]) and ([B] or [C])`. */
const operand = /\[((?:[^\]]|\](?!\s*(?:\)|and\b|or\b|$)))+)\]/gi;

/** The names in a dependency expression. */
export function operandsOf(expression: string): readonly string[] {
  return [...expression.matchAll(operand)].map(([, name = '']) => name);
}

/** A dependency expression in the language, without parentheses around a single name. */
export function writeDependency(expression: string, nameOf: (resource: string) => string): DraftValue {
  const names = operandsOf(expression).map((name) => writeName(nameOf(name)));
  let index = 0;
  const marked = expression.replace(operand, () => '@').replace(/\(\s*@\s*\)/g, '@');
  const plain = /^\([^()]*\)$/.test(marked.trim()) ? marked.trim().slice(1, -1) : marked;
  return {
    written: plain
      .toLowerCase()
      .replace(/@/g, () => names[index++] ?? '')
      .trim(),
  };
}

/** Null if the input says that a resource depends on no other one; undefined if it says nothing. */
function noDependency(resource: Fields): null | undefined {
  return resource.get('dependencyexpression') === '' ? null : undefined;
}

/** The command line of a generic application; undefined if it is not in the input or contains log-in data. */
function commandLineOf(resource: Fields, report: Report): string | undefined {
  const text = textOf(parametersOf(resource), 'CommandLine');
  const name = textOf(resource, 'Name') ?? '';
  if (text !== undefined && !hasSecret(text)) return text;
  if (text !== undefined)
    report.collect(
      'left_out',
      name,
      (names) => `The command line of ${names} contains what looks like log-in data. It was not read.`,
    );
  else if (resource.has('parameters'))
    report.collect(
      'missing',
      name,
      (names) =>
        `The command line of ${names} is not in the input. The collector script leaves out arguments, because they can contain passwords.`,
    );
  return undefined;
}

/** The length of the prefix of an address. An address from DHCP is not a setting. */
function addressValues(parameters: Fields): Values {
  if (flagOf(parameters, 'EnableDhcp') === true) return { address: undefined };
  return { prefix_length: numberOf(parameters, 'PrefixLength') ?? prefixOf(textOf(parameters, 'SubnetMask')) };
}

/** The block of a resource other than a virtual machine. `nameOf` returns the names of resources in the design. */
export function resourceBlock(
  resource: Fields,
  records: ClusterRecords,
  nameOf: (resource: string) => string,
  report: Report,
): Draft {
  const type = textOf(resource, 'ResourceType') ?? '';
  const [keyword, attributes = {}] = entryOf(resourceTypes, type.toLowerCase()) ?? (['resource'] as const);
  const parameters = parametersOf(resource);
  const own = Object.entries(attributes).map(
    ([name, parameter]) =>
      [name, name === 'command_line' ? commandLineOf(resource, report) : textOf(parameters, parameter)] as const,
  );
  const expression = textOf(resource, 'DependencyExpression');
  const label = textOf(resource, 'Name') ?? type;
  // Only SQL Server knows the replicas. The owners in the cluster are a snapshot of those that can take over automatically.
  const isAvailabilityGroup = type.toLowerCase() === availabilityGroupType.toLowerCase();
  if (isAvailabilityGroup)
    report.collect(
      'missing',
      label,
      (names) =>
        `The replicas of availability group ${names} are not in the input: it fails over like any resource, among its present owners. To simulate replicas, change it to an availability_group block with a replica for each node, and remove the owners.`,
    );
  return {
    keyword,
    label,
    notes: isAvailabilityGroup ? ['replicas: not in the input'] : [],
    values: {
      ...(keyword === 'resource' && { type }),
      ...Object.fromEntries(own),
      ...(keyword === 'ip_address' && addressValues(parameters)),
      depends_on: expression === undefined ? noDependency(resource) : writeDependency(expression, nameOf),
      ...commonValues(resource, records),
    },
  };
}
