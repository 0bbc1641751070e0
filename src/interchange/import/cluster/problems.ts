/** Finds what has failed in the infrastructure of a real cluster. A state that is not known here counts as a failure. */

import { groupBy, present } from '../../../util/arrays';
import { formatSome } from '../../../util/text';
import { plainText } from '../draft';
import { entryOf, enumProperty, flagProperty, recordsProperty, textProperty, type Fields } from '../read/record';
import { isSystemVolume } from './disks';
import { networkRoles } from './nodes';
import { type ClusterRecords, connectedSwitches } from './records';
import { isOfMachine, resourceTypeKey } from './resources';
import { witnessOf } from './settings';
import { hasLostLink, hasLostUplinks, networksOfAdapter, usableSwitches } from './switches';

/** An element that was not in its healthy state when the cluster was collected. */
export interface Problem {
  readonly kind:
    | 'node'
    | 'witness'
    | 'network'
    | 'adapter'
    | 'virtual_switch'
    | 'disk'
    | 'drive'
    | 'group'
    | 'resource'
    | 'virtual_machine';
  readonly name: string;
  /** In lower case. */
  readonly state: string;
  /** Set if only this node is affected. */
  readonly node?: string;
  /** Whether users lack a service already. */
  readonly isOutage: boolean;
  /** Whether it fails `--strict` even if it is not an outage. */
  readonly failsStrict?: boolean;
  /** Whether it is a network with the role None, which the cluster does not use. */
  readonly isUnused?: boolean;
}

/** The enumerations of the modules FailoverClusters and Storage. */
const states = {
  node: { 0: 'up', 1: 'down', 2: 'paused', 3: 'joining' },
  nodeStatus: { 1: 'isolated', 2: 'quarantined' },
  network: { 0: 'unavailable', 1: 'down', 2: 'partitioned', 3: 'up' },
  interface: { 0: 'unavailable', 1: 'failed', 2: 'unreachable', 3: 'up' },
  group: { 0: 'online', 1: 'offline', 2: 'failed', 3: 'partial_online', 4: 'pending' },
  resource: { 2: 'online', 3: 'offline', 4: 'failed', 128: 'pending', 129: 'online_pending', 130: 'offline_pending' },
  access: { 0: 'unavailable', 1: 'paused', 2: 'direct', 3: 'file_system_redirected', 4: 'block_redirected' },
  health: { 0: 'healthy', 1: 'warning', 2: 'unhealthy' },
} as const;

/** Undefined if the input has no state. */
export function stateOf(record: Fields, kind: keyof typeof states, property = 'State'): string | undefined {
  if (textProperty(record, property) === undefined) return undefined;
  return plainText(enumProperty(record, property, states[kind]) ?? 'unknown');
}

export function recordName(record: Fields, property = 'Name'): string {
  return plainText(textProperty(record, property) ?? '');
}

export function problem(kind: Problem['kind'], name: string, state: string, isOutage = false): Problem {
  return { kind, name, state, isOutage };
}

/** A paused node is not a failure. Nor is a role or virtual machine that an administrator may have stopped. */
export function isDamage({ kind, name, state, isOutage, isUnused }: Problem): boolean {
  if (isOutage) return true;
  if (isUnused) return false;
  if (kind === 'group' || kind === 'virtual_machine' || kind === 'resource') return state === 'missing';
  if (kind === 'disk') return !isSystemVolume(name);
  return state !== 'paused';
}

function nodeProblems({ nodes }: ClusterRecords): readonly Problem[] {
  return nodes.flatMap((node) => {
    const status = stateOf(node, 'nodeStatus', 'StatusInformation');
    const state = Object.values(states.nodeStatus).find((word) => status?.includes(word)) ?? stateOf(node, 'node');
    return state === undefined || state === 'up' ? [] : problem('node', recordName(node), state);
  });
}

/** A node that is down explains the states of its interfaces, and of the networks that no other node has. */
function networkProblems(records: ClusterRecords, downNodes: readonly string[]): readonly Problem[] {
  const nodeOf = (record: Fields): string => plainText(records.nodeNamed(textProperty(record, 'Node')) ?? '');
  return records.all('Networks').flatMap((network): readonly Problem[] => {
    const name = recordName(network);
    const interfaces = records.all('NetworkInterfaces').filter((record) => recordName(record, 'Network') === name);
    const running = interfaces.filter((record) => !downNodes.includes(nodeOf(record)));
    if (interfaces.length > 0 && running.length === 0) return [];
    const lost = running
      .map((record) => ({ ...problem('network', name, stateOf(record, 'interface') ?? 'up'), node: nodeOf(record) }))
      .filter(({ state }) => state !== 'up');
    const state = stateOf(network, 'network') ?? 'up';
    if (state === 'up' || (state === 'partitioned' && lost.length > 0)) return lost;
    const role = enumProperty(network, 'Role', networkRoles);
    return [{ ...problem('network', name, state, role !== 'none' && role !== 'cluster'), isUnused: role === 'none' }];
  });
}

/** An adapter that nothing uses needs no link. */
function linkProblems(records: ClusterRecords, node: Fields): readonly Problem[] {
  const networksOf = (adapter: Fields): readonly string[] => networksOfAdapter(records, node, adapter);
  const hasMachines = (name: string | undefined): boolean =>
    records.machines.some((machine) =>
      connectedSwitches(machine)?.some((own) => own.toLowerCase() === name?.toLowerCase()),
    );
  const isUsed = (adapter: Fields): boolean =>
    hasMachines(textProperty(adapter, 'SwitchName')) || networksOf(adapter).length > 0;
  const adapters = recordsProperty(node, 'Adapters').filter(hasLostLink).filter(isUsed);
  const switches = usableSwitches(records, node).filter((name) => hasLostUplinks(node, name) && hasMachines(name));
  // The cluster may not have noticed yet that a network has no link left.
  const linked = recordsProperty(node, 'Adapters')
    .filter((adapter) => !hasLostLink(adapter))
    .flatMap(networksOf);
  const networks = adapters.flatMap(networksOf).filter((name) => !linked.includes(name));
  return [
    ...networks.map((name) => problem('network', plainText(name), 'failed')),
    ...switches.map((name) => problem('virtual_switch', plainText(name), 'no_link')),
    ...adapters.map((adapter) => problem('adapter', recordName(adapter, 'Adapter'), 'no_link')),
  ].map((found) => ({ ...found, node: recordName(node) }));
}

/**
 * Of the reasons for redirected access, only NoDiskConnectivity is a fault. The nodes of a pool, and those at the other
 * copy of a replicated volume, need no path of their own.
 */
function lacksPath({ cluster }: ClusterRecords, access: Fields): boolean {
  if (cluster && flagProperty(cluster, 'S2DEnabled') === true) return false;
  const reasons = recordName(access, 'BlockRedirectedIOReason').split(', ');
  return reasons.includes('NoDiskConnectivity') && !reasons.includes('VolumeReplicationEnabled');
}

const workingAccess: readonly string[] = ['direct', 'file_system_redirected', 'block_redirected'];

/** Finds the running nodes that reach an online Cluster Shared Volume only through another node, or not at all. */
function accessProblems(records: ClusterRecords, downNodes: readonly string[]): readonly Problem[] {
  const online = records.all('SharedVolumes').filter((volume) => stateOf(volume, 'resource') === 'online');
  return online.flatMap((volume) =>
    recordsProperty(volume, 'Access').flatMap((access) => {
      const node = plainText(records.nodeNamed(textProperty(access, 'Node')) ?? '');
      if (node === '' || downNodes.includes(node)) return [];
      const works = workingAccess.includes(stateOf(access, 'access', 'StateInfo') ?? 'unknown');
      if (works && !lacksPath(records, access)) return [];
      return { ...problem('disk', recordName(volume), works ? 'no_path' : 'no_access'), node };
    }),
  );
}

function storageProblems(records: ClusterRecords): readonly Problem[] {
  const shared = records.all('SharedVolumes').flatMap((volume) => {
    const state = stateOf(volume, 'resource') ?? 'online';
    return state === 'online' ? [] : problem('disk', recordName(volume), state);
  });
  const volumes = records.all('Disks').flatMap((disk) => {
    const health = stateOf(disk, 'health', 'HealthStatus') ?? 'healthy';
    const state = health === 'warning' ? 'degraded' : health;
    return health === 'healthy' ? [] : problem('disk', recordName(disk, 'Resource'), state);
  });
  const drives = records.all('PoolDrives').flatMap((drive, index) => {
    const health = stateOf(drive, 'health', 'HealthStatus') ?? 'healthy';
    return health === 'healthy'
      ? []
      : problem(
          'drive',
          recordName(drive, 'UniqueId') || String(index + 1),
          health === 'warning' ? health : 'unhealthy',
        );
  });
  return [...shared, ...volumes, ...drives];
}

/** An administrator can take a resource offline, and one that moves is pending. */
export function hasResourceFailed(resource: Fields): boolean {
  const state = stateOf(resource, 'resource') ?? 'online';
  return state === 'failed' || !Object.values<string>(states.resource).includes(state);
}

export function resourceProblem(resource: Fields): Problem {
  const type = resourceTypeKey(resource);
  const kind = type === 'physical disk' ? 'disk' : 'resource';
  return problem(kind, recordName(resource), stateOf(resource, 'resource') ?? 'unknown', type === 'storage pool');
}

export function findFailedElements(records: ClusterRecords): readonly Problem[] {
  const nodes = nodeProblems(records);
  const downNodes = nodes.filter(({ state }) => state !== 'paused').map(({ name }) => name);
  const witness = records.quorum && witnessOf(records.quorum, records.resources).resource;
  const witnessState = (witness && stateOf(witness, 'resource')) ?? 'online';
  // The role of a virtual machine stands for its resources.
  const resources = records.resources.filter((resource) => resource !== witness && !isOfMachine(resource));
  return [
    ...(witness && witnessState !== 'online' ? [problem('witness', recordName(witness), witnessState)] : []),
    ...nodes,
    ...networkProblems(records, downNodes),
    ...records.nodes.flatMap((node) => linkProblems(records, node)),
    ...resources.filter(hasResourceFailed).map(resourceProblem),
    ...storageProblems(records),
    ...accessProblems(records, downNodes),
  ];
}

const nouns: Readonly<Record<string, string>> = {
  group: 'role',
  virtual_machine: 'virtual machine',
  virtual_switch: 'virtual switch',
};

const predicates: Readonly<Record<string, string>> = {
  failed: 'has failed',
  partial_online: 'is only partially online',
  critical: 'has lost its storage',
  unknown: 'is in an unknown state',
  degraded: 'is degraded',
  full: 'is almost full',
  warning: 'is unhealthy',
  disconnected: 'is on a virtual switch without a network',
  switch_missing: 'uses a virtual switch that its node does not have',
  without_switch: 'is not connected to its designed virtual switch',
  stopped: 'does not run',
  missing: 'is missing',
};

const knownStates: ReadonlySet<string> = new Set(Object.values(states).flatMap((words) => Object.values(words)));

const lacksOfNodes: Readonly<Record<string, string>> = {
  no_link: 'no link on',
  no_path: 'no storage path to',
  no_access: 'no access to',
};

/**
 * Returns `its witness has failed` or `node HV-02 is paused`. `nodes`: all that have the same problem with the element.
 */
function describeProblem({ kind, name, state }: Problem, nodes: readonly string[], witness: string): string {
  const subject = kind === 'witness' ? witness : `${entryOf(nouns, kind) ?? kind} ${name}`;
  if (nodes.length > 0)
    return `${formatSome(nodes)} ${nodes.length > 1 ? 'have' : 'has'} ${entryOf(lacksOfNodes, state) ?? 'lost'} ${subject}`;
  const plain = knownStates.has(state) ? `is ${state.replaceAll('_', ' ')}` : `is in the unknown state "${state}"`;
  return `${subject} ${entryOf(predicates, state) ?? plain}`;
}

/** Returns a clause for each problem. Nodes that have lost the same element share one. */
export function describeProblems(problems: readonly Problem[], witness = 'the witness'): readonly string[] {
  const alike = groupBy(problems, (found) =>
    found.node === undefined ? found : [found.kind, found.name, entryOf(lacksOfNodes, found.state)].join('\n'),
  );
  return Array.from(alike.values(), (some) => {
    const nodes = some.flatMap(({ node }) => present(node));
    return describeProblem(some[0], nodes, witness);
  });
}
