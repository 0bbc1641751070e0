/** The scene of the Dependencies view: groups, their resources and the dependencies between them. */

import { needOfApplication, type Member, isResourceMember } from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import type { Group, Resource, VirtualMachine } from '../../../model/elements';
import type { Need } from '../../../model/needs/needs';
import { enforcedDependencyOf } from '../../../model/needs/shared-volumes';
import type { Dependency } from '../../../model/values';
import { ids, memberId, resourceId } from '../../ids';
import { missingDependencies } from '../../views/missing-dependencies';
import { joinDetails, kindNames, resourceKinds, formatDuration, formatBytes, resourceTypeName } from '../../labels';
import { unownedContainers, type SceneGraph, type SceneEdge, type SceneInput, type SceneNode } from './scene';

/** Returns the most important property of a resource, shown after its type. */
function particular(cluster: Cluster, resource: Resource): string | undefined {
  switch (resource.kind) {
    case 'virtual_machine':
      return resource.values.memory === undefined ? undefined : formatBytes(resource.values.memory);
    case 'physical_disk':
    case 'storage_class':
      return cluster.disks
        .get(resource.disk.key)
        ?.volumes.flatMap((volume) => volume.path?.text ?? [])
        .join(', ');
    case 'ip_address':
      return resource.values.network?.name;
    case 'file_share':
    case 'resource':
      return resource.values.path?.text;
    default:
      return undefined;
  }
}

function groupDetail(group: Group, { stateView }: SceneInput): string {
  const owner = stateView.ownerOf(group);
  const { failover_threshold: threshold, failover_period: period } = group.values;
  const times = threshold === 1 ? 'once' : `${threshold} times`;
  return joinDetails(
    owner === undefined ? 'no owner' : `on ${owner}`,
    group.guestCluster === undefined ? undefined : 'in a guest cluster',
    threshold === undefined ? undefined : `fails over at most ${times} in ${formatDuration(period)}`,
  );
}

/** Adds the edges of a dependency expression, with the gates and undeclared resources they need. */
function expressionOf(
  cluster: Cluster,
  resource: Resource,
  group: string,
  nodes: SceneNode[],
  edges: SceneEdge[],
): void {
  const absent = (name: string): string => {
    const id = `${ids.absent(name)}/${group}`;
    const detail = cluster.disks.get(name.toLowerCase()) ? 'Disk is not in a role' : 'Not declared';
    const known = nodes.some((node) => node.id === id);
    if (!known) {
      const plain = {
        kind: 'resource',
        label: name,
        detail,
        parent: group,
        state: undefined,
      } as const;
      nodes.push({ id, ...plain });
    }
    return id;
  };
  const walk = (from: string, dependency: Dependency, path: readonly number[]): void => {
    if (dependency.kind === 'resource') {
      const provider = cluster.resources.get(dependency.ref.key);
      const to = provider ? resourceId(provider) : absent(dependency.ref.name);
      const wrong = provider?.group !== resource.group;
      edges.push({ id: `depends_on:${from}>${to}`, from, to, kind: 'depends_on', ...(wrong ? { missing: true } : {}) });
      return;
    }
    const id = ids.gate(resource.name, path);
    const label = dependency.kind === 'and' ? 'AND' : 'OR';
    const detail = dependency.kind === 'and' ? 'all of them' : 'one of them';
    nodes.push({ id, kind: 'gate', label, detail, parent: group, state: undefined });
    edges.push({ id: `depends_on:${from}>${id}`, from, to: id, kind: 'depends_on' });
    for (const [index, operand] of dependency.operands.entries()) walk(id, operand, [...path, index]);
  };
  const dependency = enforcedDependencyOf(cluster, resource);
  if (dependency) walk(resourceId(resource), dependency, []);
}

function resourceNode(resource: Resource, group: string, input: SceneInput): SceneNode {
  const id = resourceId(resource);
  return {
    id,
    kind: resourceKinds[resource.kind],
    label: resource.name,
    detail: joinDetails(resourceTypeName(resource), particular(input.cluster, resource)),
    parent: group,
    state: input.stateView.resourceState(resource),
  };
}

function standaloneMachines(machines: readonly VirtualMachine[], input: SceneInput): readonly SceneNode[] {
  if (machines.length === 0) return [];
  const id = unownedContainers.notClustered;
  const plain = { parent: undefined, state: undefined } as const;
  const detail = 'they stay on their node';
  return [
    { id, kind: 'lane', label: 'Not clustered', detail, ...plain },
    ...machines.map((machine) => resourceNode(machine, id, input)),
  ];
}

/** Returns the groups of the host cluster and of guest clusters in the order of the file. */
function groupsInOrder(cluster: Cluster): readonly Group[] {
  const inside = cluster.guestClusters.all.flatMap((guest) => guest.groups);
  if (inside.length === 0) return cluster.groups.all;
  const order = new Map(cluster.bound.map(({ declaration }, index) => [declaration, index]));
  const placeOf = ({ declaration }: Group): number => order.get(declaration) ?? order.size;
  return [...cluster.groups.all, ...inside].sort((one, other) => placeOf(one) - placeOf(other));
}

/** Adds the applications with their gates. A member that is in the scene already keeps its first node. */
function addApplications(cluster: Cluster, nodes: SceneNode[], edges: SceneEdge[]): void {
  const plain = { parent: undefined, state: undefined } as const;
  const add = (need: Need<Member>, gate: string): string => {
    if (need.kind !== 'some') {
      const id = memberId(need);
      if (!isResourceMember(need))
        nodes.push({ id, kind: need.kind, label: need.name, detail: kindNames[need.kind], ...plain });
      return id;
    }
    const isAnd = need.enough === need.of.length;
    nodes.push({
      id: gate,
      kind: 'gate',
      label: isAnd ? 'AND' : 'OR',
      detail: isAnd ? 'all of them' : 'one of them',
      ...plain,
    });
    for (const [index, part] of need.of.entries()) connect(gate, add(part, `${gate}/${index}`));
    return gate;
  };
  const connect = (from: string, to: string): void => {
    edges.push({ id: `depends_on:${from}>${to}`, from, to, kind: 'depends_on' });
  };
  for (const application of cluster.applications.all) {
    const gate = ids.gate(ids.application(application.name), []);
    connect(add(application, gate), add(needOfApplication(cluster, application), gate));
  }
}

/** Creates the dependencies view: a container for each group, with its resources and their dependencies. */
export function dependenciesScene(input: SceneInput): SceneGraph {
  const { cluster, stateView } = input;
  const groups = groupsInOrder(cluster);
  const missing = missingDependencies(cluster, input.findings);
  const nodes: SceneNode[] = [];
  const edges: SceneEdge[] = [];
  for (const group of groups) {
    const id = ids.group(group.name);
    nodes.push({
      id,
      kind: 'group',
      label: group.name,
      detail: groupDetail(group, input),
      parent: undefined,
      state: stateView.groupState(group),
    });
    for (const resource of group.resources) nodes.push(resourceNode(resource, id, input));
    for (const resource of group.resources) expressionOf(cluster, resource, id, nodes, edges);
    for (const dependency of missing(group)) {
      const [from, to] = [resourceId(dependency.from), resourceId(dependency.to)];
      edges.push({ id: `missing:${from}>${to}`, from, to, kind: 'depends_on', missing: true });
    }
  }
  nodes.push(
    ...standaloneMachines(
      cluster.virtualMachines.all.filter((machine) => machine.group === ''),
      input,
    ),
  );
  addApplications(cluster, nodes, edges);
  return { nodes, edges };
}
