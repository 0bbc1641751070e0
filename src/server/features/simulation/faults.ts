import { stateViewOf, type StateView } from '../../../diagram/state-view';
import { writeName } from '../../../language/tokens';
import type { ActionPhrase } from '../../../language/tree';
import type { Cluster } from '../../../model/cluster';
import {
  isVirtualMachine,
  type ClusterNode,
  type Disk,
  type Group,
  type VirtualMachine,
} from '../../../model/elements';
import { siteOf } from '../../../model/sites';
import type { FaultChoice } from '../../../protocol/simulation';
import type { ClusterState } from '../../../run/state';
import type { StateValue, SubjectKind } from '../../../run/trace';
import { countOf } from '../../../util/text';
import {
  actionsOn,
  elementsNeededBy,
  isolationChoices,
  lastOf,
  linkChoices,
  maintenanceOf,
  naming,
  partitionChoices,
  pathChoices,
  wholeDesign,
  type ActionChoice,
  type Scope,
} from './actions';

/** Maximum number of choices of one kind. Nobody reads thousands, and any other action can be typed. */
const maxOfAKind = 200;

/** The current step of a simulation: the state, and the actions up to then. */
export interface Step {
  readonly state: ClusterState;
  readonly performed: readonly ActionPhrase[];
}

/** A design at the time of the action. */
interface Scene {
  readonly cluster: Cluster;
  readonly standing: StateView;
  /** Names of the nodes that own the groups of the host cluster at that time. */
  readonly owners: ReadonlyMap<Group, string>;
  readonly performed: readonly ActionPhrase[];
  /** The recorded state of an element; undefined at the start of a run. */
  readonly stateOf: (kind: SubjectKind, name: string) => StateValue | undefined;
}

function described(
  choices: readonly ActionChoice[],
  group: FaultChoice['group'],
  description = '',
): readonly FaultChoice[] {
  return choices.map((one) => ({ ...one, description, group }));
}

/** What has switched a node off: its power, its cluster service or its host. */
const downAfter: Readonly<Record<string, string>> = {
  'fail node': 'down',
  'stop node': 'stopped',
  'restart node': 'stopped',
  'shutdown node': 'off',
};

/** The state of a node; if it is down, also `stopped` (its cluster service only) or `off` (its host was shut down). */
function nodeState({ standing, performed }: Scene, node: ClusterNode): string {
  const state = standing.nodeState(node);
  const last = state === 'down' ? lastOf(performed, Object.keys(downAfter), [node.name]) : undefined;
  return downAfter[last ?? ''] ?? state;
}

function ofNodes(scene: Scene, { nodes }: Scope): readonly FaultChoice[] {
  const groupsOn = (node: string): string[] =>
    [...scene.owners].filter(([, owner]) => owner === node).map(([group]) => group.name);
  const choices = nodes.map((node) => ({ node, groups: groupsOn(node.name) }));
  const hosting = choices.filter(({ groups }) => groups.length > 0);
  const idle = choices.filter(({ groups }) => groups.length === 0);
  return [...hosting, ...idle].flatMap(({ node, groups }) => {
    const description = groups.length > 0 ? `owns ${naming(groups)}` : 'owns no group';
    return described(actionsOn('node', node.name, nodeState(scene, node)), 'node', description);
  });
}

function ofWitness({ stateOf }: Scene, { witness }: Scope): readonly FaultChoice[] {
  if (witness === undefined) return [];
  return described(actionsOn('witness', witness, stateOf('witness', witness)), 'witness', witness);
}

/** Returns the virtual machines in the same group as a disk. */
function machinesOn(cluster: Cluster, disk: Disk): readonly VirtualMachine[] {
  const group = cluster.groups.get(cluster.diskResources.get(disk.key)?.group);
  return group?.resources.filter(isVirtualMachine) ?? [];
}

function ofDisks({ cluster, stateOf }: Scene, { disks }: Scope): readonly FaultChoice[] {
  const choices = disks
    .filter(({ key, values }) => values.clustered && key !== cluster.quorum?.values.witness?.key)
    .map((disk) => ({ disk, machines: machinesOn(cluster, disk) }));
  const used = choices.filter(({ machines }) => machines.length > 0);
  const unused = choices.filter(({ machines }) => machines.length === 0);
  return [...used, ...unused].flatMap(({ disk: { name }, machines }) => {
    const users = machines.length > 0 ? `in the group of ${naming(machines.map((machine) => machine.name))}` : '';
    return described(actionsOn('disk', name, stateOf('disk', name)), 'disk', users);
  });
}

function ofStorages({ cluster, stateOf }: Scene, { storages }: Scope): readonly FaultChoice[] {
  return storages.flatMap(({ name, key }) => {
    const count = cluster.disks.all.filter(({ values }) => values.storage?.key === key).length;
    return described(actionsOn('storage', name, stateOf('storage', name)), 'storage', countOf(count, 'disk'));
  });
}

function ofNetworks({ stateOf }: Scene, { networks }: Scope): readonly FaultChoice[] {
  return networks.flatMap(({ name, values }) =>
    described(actionsOn('network', name, stateOf('network', name)), 'network', values.subnet ?? ''),
  );
}

/** Sites and racks with nodes: they fail as a whole, and are repaired when all their nodes are down. */
function ofDomains({ cluster, standing }: Scene, { sites, racks }: Scope): readonly FaultChoice[] {
  const choicesOf = (kind: 'site' | 'rack', name: string, isIn: (node: ClusterNode) => boolean) => {
    const nodes = cluster.nodes.all.filter(isIn);
    if (nodes.length === 0) return [];
    const isDown = nodes.every((node) => standing.nodeState(node) === 'down');
    return described(actionsOn(kind, name, isDown ? 'down' : 'up'), 'domain', naming(nodes.map((node) => node.name)));
  };
  return [
    ...sites.flatMap(({ key, name }) => choicesOf('site', name, (node) => siteOf(cluster, node) === key)),
    ...racks.flatMap(({ key, name }) => choicesOf('rack', name, ({ values }) => values.rack?.key === key)),
  ];
}

function ofMachines({ standing }: Scene, { machines }: Scope): readonly FaultChoice[] {
  return machines
    .slice(0, maxOfAKind)
    .flatMap((one) => described(actionsOn('virtual_machine', one.name, standing.machineState(one)), 'virtual_machine'));
}

function ofWorkloads({ stateOf }: Scene, { machines }: Scope): readonly FaultChoice[] {
  const all = machines.flatMap((machine) => machine.workloads.map(({ name }) => ({ name, machine: machine.name })));
  return all
    .slice(0, maxOfAKind)
    .flatMap(({ name, machine }) =>
      described(actionsOn('workload', name, stateOf('workload', name)), 'virtual_machine', `in ${machine}`),
    );
}

function ofMaintenance(scene: Scene, { nodes }: Scope): readonly FaultChoice[] {
  const { cluster, performed } = scene;
  const isStopped = scene.stateOf('cluster', cluster.name) === 'stopped';
  const force = ({ name }: ClusterNode): readonly ActionChoice[] =>
    isStopped && lastOf(performed, ['fail node', 'repair node'], [name]) !== 'fail node'
      ? [
          {
            action: `force quorum on node ${writeName(name)}`,
            label: `The cluster is started on ${name} without quorum`,
          },
        ]
      : [];
  return nodes.flatMap((node) => [
    ...described(force(node), 'maintenance'),
    ...described(maintenanceOf(node.name, nodeState(scene, node), cluster.profile.drains), 'maintenance'),
  ]);
}

/** Virtual machines that are hosts of NLB clusters can finish their connections and leave the cluster. */
function ofNlbClusters(_: Scene, { nlbClusters }: Scope): readonly FaultChoice[] {
  return nlbClusters.flatMap(({ name: cluster, values }) =>
    (values.members ?? []).map(({ name }): FaultChoice => ({
      action: `drain nlb_host ${writeName(name)}`,
      label: `${name} is drained`,
      description: `host of ${cluster}`,
      group: 'nlb_host',
    })),
  );
}

function ofMoves({ cluster, owners }: Scene, { groups }: Scope): readonly FaultChoice[] {
  return groups.slice(0, maxOfAKind).flatMap((group) => {
    const owner = owners.get(group);
    const others = owner === undefined ? [] : cluster.nodes.all.filter(({ name }) => name !== owner);
    return others.map(({ name }): FaultChoice => ({
      action: `move group ${writeName(group.name)} to ${writeName(name)}`,
      label: `Move ${group.name} to ${name}`,
      description: `from ${owner ?? ''}`,
      group: 'move',
    }));
  });
}

function ofGroups({ standing }: Scene, { groups }: Scope): readonly FaultChoice[] {
  return groups
    .slice(0, maxOfAKind)
    .flatMap((group) => described(actionsOn('group', group.name, standing.groupState(group)), 'resource'));
}

function ofResources({ standing, performed }: Scene, { resources }: Scope): readonly FaultChoice[] {
  return resources.slice(0, maxOfAKind).flatMap((resource) => {
    const { name } = resource;
    const fails = 'fail resource permanently';
    const repair = { action: `repair resource ${writeName(name)}`, label: `Resource ${name} is repaired` };
    const repairs = lastOf(performed, [fails, 'repair resource'], [name]) === fails ? [repair] : [];
    return described([...repairs, ...actionsOn('resource', name, standing.resourceState(resource))], 'resource');
  });
}

/** The most likely first. */
const kinds: readonly ((scene: Scene, scope: Scope) => readonly FaultChoice[])[] = [
  ofNodes,
  ofWitness,
  ofDisks,
  ofStorages,
  ({ performed }, { nodes, storages }) => pathChoices(performed, nodes, storages),
  ofNetworks,
  ({ performed }, { nodes, networks }) => linkChoices(performed, nodes, networks),
  ofDomains,
  ofMachines,
  ofWorkloads,
  ({ performed }, { nodes }) => isolationChoices(performed, nodes),
  ({ performed, cluster }, scope) => partitionChoices(performed, cluster, scope),
  ofMaintenance,
  ofNlbClusters,
  ofMoves,
  ofGroups,
  ofResources,
];

function choicesIn(scene: Scene, scope: Scope): readonly FaultChoice[] {
  return kinds.flatMap((choices) => choices(scene, scope).slice(0, maxOfAKind));
}

function scenarios(cluster: Cluster): readonly FaultChoice[] {
  return cluster.scenarios.all.slice(0, maxOfAKind).map(({ name, statements }) => {
    const expectations = statements.filter(({ kind }) => kind === 'expect').length;
    return { action: name, label: name, description: countOf(expectations, 'expectation'), group: 'scenario' };
  });
}

/**
 * Returns what can happen to a design, the most likely first: nodes that own groups, other nodes, the witness, disks
 * with VMs, and so on. `step`: it happens at this step of a simulation, not at the start of one. `group` is the name of
 * a group: the elements that it needs come before all others.
 */
export function faultChoices(cluster: Cluster, step?: Step, group?: string): readonly FaultChoice[] {
  const standing = stateViewOf(cluster, step?.state);
  const owned = cluster.groups.all.flatMap((one): [Group, string][] => {
    const owner = standing.ownerOf(one);
    return owner === undefined ? [] : [[one, owner]];
  });
  const scene: Scene = {
    ...{ cluster, standing, owners: new Map(owned), performed: step?.performed ?? [] },
    stateOf: (kind, name) => step?.state.get(kind, name, 'state'),
  };
  const asked = cluster.groups.get(group?.toLowerCase());
  const needed = asked ? choicesIn(scene, elementsNeededBy(cluster, asked, scene.owners.get(asked))) : [];
  const near = needed.map((one): FaultChoice => ({ ...one, near: true }));
  const first = new Set(near.map(({ action }) => action));
  const others = choicesIn(scene, wholeDesign(cluster)).filter(({ action }) => !first.has(action));
  return [...near, ...others, ...scenarios(cluster)];
}
