/** Expands a unit of the dependency graph into the cards and gates that show it, with their current states. */

import { needOfApplication, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import {
  folderOf,
  isDiskResource,
  isVirtualMachine,
  type Application,
  type Group,
  type Resource,
  type VirtualMachine,
} from '../../model/elements';
import { runningMemory } from '../../model/memory';
import type { Need } from '../../model/needs/needs';
import { enforcedDependencyOf } from '../../model/needs/shared-volumes';
import type { Dependency } from '../../model/values';
import { formatSome } from '../../util/text';
import { uniqueById, ids, machineId, resourceId } from '../ids';
import { kindNames, joinDetails, resourceKinds, formatBytes, resourceTypeName } from '../labels';
import type { Card } from '../layout/card';
import { applicationCard, lackingMembers } from './applications';
import {
  holderOfMember,
  impliedNeedsOf,
  memberId,
  neededByGroup,
  unitId,
  type DependencyUnit,
  type UnitElement,
} from './dependency-graph';
import {
  deviceCard,
  elementCard,
  lacksQuorum,
  networkCard,
  networkRoles,
  ownedDisk,
  serviceCard,
  storageCard,
} from './elements';
import type { ViewInput } from './input';
import { resourceState, roleCard, roleOf, stateDetail, stateInRole, type Role } from './roles';

/** `part` is not drawn: a frame needs the resources in it. */
export interface VertexNeed {
  readonly to: string;
  readonly style: 'enforced' | 'implied' | 'missing' | 'unmet' | 'part';
  /** The workload or resource of the unit `to` that is meant. */
  readonly member?: string;
}

export interface Vertex {
  readonly id: string;
  /** undefined for a gate inside an expression. */
  readonly card: Card | undefined;
  readonly needs: readonly VertexNeed[];
  /** How many of the needs are enough; left out: all. */
  readonly enough?: number | undefined;
}

export function impliedNeed(element: UnitElement): VertexNeed {
  return { to: unitId(element), style: 'implied' };
}

function resourceDetail(resource: Resource, cluster: Cluster): string {
  if (isVirtualMachine(resource))
    return joinDetails('VM', resource.values.memory === undefined ? undefined : formatBytes(runningMemory(resource)));
  if (resource.kind === 'ip_address') return resource.values.address ?? resourceTypeName(resource);
  if (resource.kind === 'availability_group')
    return `Replicas on ${formatSome(resource.replicas.map(({ name }) => name))}`;
  if (resource.kind === 'file_server' && resource.values.scale_out) return 'Scale-Out File Server';
  const folder = folderOf(resource);
  if (folder) return resource.kind === 'resource' ? joinDetails(resource.values.type, folder.text) : folder.text;
  if (!isDiskResource(resource))
    return resourceTypeName(resource) === resource.name ? 'Resource' : resourceTypeName(resource);
  const disk = cluster.disks.get(resource.disk.key);
  const letters = disk?.volumes.flatMap(({ path }) => (path?.text.length === 2 ? [path.text] : [])) ?? [];
  return joinDetails(
    ['Disk', ...letters].join(' '),
    disk?.values.size === undefined ? undefined : formatBytes(disk.values.size),
  );
}

function workloadsOf(machine: VirtualMachine, role: Role, input: ViewInput): readonly Vertex[] {
  return machine.workloads.map(({ name }) => {
    const own = stateInRole(input.observed('workload', name) ?? role.observed, role);
    const card = { ...elementCard(ids.workload(name), 'workload', name, own), detail: 'Workload', ...stateDetail(own) };
    return { id: card.id, card, needs: [{ to: machineId(machine), style: 'implied' }] };
  });
}

/** Returns a resource with the gates of its expression, and cards for names in it that its group does not have. */
function resourceVertices(
  resource: Resource,
  role: Role,
  missing: readonly VertexNeed[],
  input: ViewInput,
): readonly Vertex[] {
  const { cluster } = input;
  const id = resourceId(resource);
  const extra: Vertex[] = [];
  const needOf = (dependency: Dependency, path: readonly number[]): VertexNeed => {
    if (dependency.kind !== 'resource') {
      const gate = ids.gate(resource.name, path);
      const needs = dependency.operands.map((operand, index) => needOf(operand, [...path, index]));
      extra.push({ id: gate, card: undefined, needs, enough: dependency.kind === 'or' ? 1 : undefined });
      return { to: gate, style: 'enforced' };
    }
    const provider = cluster.resources.get(dependency.ref.key);
    if (provider?.group === resource.group) return { to: resourceId(provider), style: 'enforced' };
    const to = `${ids.absent(dependency.ref.name)}/${resource.group}`;
    const detail = provider || cluster.disks.get(dependency.ref.key) ? 'not in this role' : 'not declared';
    extra.push({
      id: to,
      card: { id: to, kind: 'resource', name: dependency.ref.name, detail, detailColor: 'failed', style: 'ghost' },
      needs: [],
    });
    return { to, style: 'missing' };
  };
  const others = [...missing, ...impliedNeedsOf(cluster, resource, input.stateView).map(impliedNeed)];
  const expression = enforcedDependencyOf(cluster, resource);
  // The outermost gate belongs to the card, unless it is an OR and the resource needs other elements as well.
  const outermost =
    expression && expression.kind !== 'resource' && (expression.kind === 'and' || others.length === 0)
      ? expression
      : undefined;
  const declared =
    outermost?.operands.map((operand, index) => needOf(operand, [index])) ??
    (expression ? [needOf(expression, [])] : []);
  const state = resourceState(resource, role, input);
  const kind = resource.kind === 'resource' ? 'service' : resourceKinds[resource.kind];
  const card = { ...elementCard(id, kind, resource.name, state), detail: resourceDetail(resource, cluster) };
  const vertex = { id, card, needs: [...declared, ...others], enough: outermost?.kind === 'or' ? 1 : undefined };
  return [...(isVirtualMachine(resource) ? workloadsOf(resource, role, input) : []), vertex, ...extra];
}

function frameVertices(group: Group, role: Role, input: ViewInput): readonly Vertex[] {
  const id = ids.group(group.name);
  const missing = input.missingIn(group);
  const inner = uniqueById(
    group.resources.flatMap((resource) => {
      const own = missing.filter(({ from }) => from === resourceId(resource));
      return resourceVertices(
        resource,
        role,
        own.map(({ to }) => ({ to, style: 'missing' })),
        input,
      );
    }),
  );
  const resources = inner.filter(({ card }) => card?.kind !== 'workload');
  const needed = new Set(resources.flatMap(({ needs }) => needs.map(({ to }) => to)));
  const parts = resources
    .filter((one) => !needed.has(one.id))
    .map((one): VertexNeed => ({ to: one.id, style: 'part' }));
  const place =
    role.node === undefined ? 'on no node' : joinDetails(`on ${role.node}`, role.from && `from ${role.from}`);
  const card: Card = {
    ...elementCard(id, 'group', group.name, role.state),
    detail: place,
    detailColor: role.from === undefined ? undefined : 'accent-text',
    style: 'frame',
  };
  return [{ id, card, needs: [...neededByGroup(input.cluster, group).map(impliedNeed), ...parts] }, ...inner];
}

/** The card of a whole role. It says what has happened to the role, or else where it runs. */
export function placedRoleCard(role: Role, { cluster }: ViewInput): Card {
  const card = roleCard({ id: role.id, members: [role], toggle: undefined }, cluster);
  const isTroubled = card.detailColor !== undefined && card.detailColor !== 'accent-text';
  if (isTroubled || role.node === undefined) return card;
  return { ...card, detail: `on ${role.node}`, description: role.from && `from ${role.from}` };
}

/** An application with the gates of its expression. The outermost gate belongs to the card. */
function applicationVertices(application: Application, input: ViewInput): readonly Vertex[] {
  const card = applicationCard(application, input);
  const gates: Vertex[] = [];
  const forkOf = (need: Need<Member>, path: readonly number[], isUnmet: boolean): Pick<Vertex, 'needs' | 'enough'> => ({
    enough: need.kind === 'some' && need.enough < need.of.length ? need.enough : undefined,
    needs: (need.kind === 'some' ? need.of : [need]).flatMap((part, index): readonly VertexNeed[] => {
      const style = isUnmet && lackingMembers(application, input, part).length > 0 ? 'unmet' : 'enforced';
      if (part.kind !== 'some') {
        const holder = holderOfMember(input.cluster, part);
        return holder ? [{ to: unitId(holder), member: memberId(part), style }] : [];
      }
      const id = ids.gate(card.id, [...path, index]);
      gates.push({ id, card: undefined, ...forkOf(part, [...path, index], style === 'unmet') });
      return [{ to: id, style }];
    }),
  });
  return [{ id: card.id, card, ...forkOf(needOfApplication(input.cluster, application), [], true) }, ...gates];
}

/** A role that is one card, with the workloads of its virtual machine. */
function machineVertices(role: Role, input: ViewInput): readonly Vertex[] {
  const { cluster } = input;
  const { group, machines } = role.info;
  const needed = [
    ...(group ? neededByGroup(cluster, group).map(impliedNeed) : []),
    ...machines.flatMap((machine) => impliedNeedsOf(cluster, machine, input.stateView).map(impliedNeed)),
  ];
  const card = placedRoleCard(role, input);
  const workloads = machines.flatMap((machine) => workloadsOf(machine, role, input));
  return [{ id: role.id, card, needs: needed }, ...workloads];
}

function cardOf(element: Exclude<UnitElement, Application | Group | VirtualMachine>, input: ViewInput): Card {
  switch (element.kind) {
    case 'guest_cluster':
    case 'nlb_cluster':
      return {
        ...serviceCard(element, input),
        detail: lacksQuorum(element, input) ? 'no quorum' : kindNames[element.kind],
      };
    case 'disk': {
      const { id, kind, name, state } = ownedDisk(element, input);
      const bytes = element.values.size;
      return { ...elementCard(id, kind, name, state), detail: bytes === undefined ? undefined : formatBytes(bytes) };
    }
    case 'server':
      return deviceCard(element, input);
    case 'storage':
      return storageCard(element, input);
    case 'network':
      return { ...networkCard(element, input), detail: element.values.subnet ?? networkRoles[element.values.role] };
    case 'device':
      return { id: unitId(element), kind: 'device', name: element.name, detail: element.where };
    case 'root':
      return { ...element, id: unitId(element), kind: 'volume' };
  }
}

/** The first vertex has the id of the unit; for a frame it is the frame, and the others are inside it. */
export function verticesOf(
  { id, element, isFrame, needs, enough }: DependencyUnit,
  input: ViewInput,
): readonly Vertex[] {
  if (element.kind === 'application') return applicationVertices(element, input);
  if (element.kind !== 'group' && element.kind !== 'virtual_machine') {
    return [{ id, card: cardOf(element, input), needs: needs.map((to) => ({ to, style: 'implied' })), enough }];
  }
  const role = roleOf(element, input);
  return isFrame && element.kind === 'group' ? frameVertices(element, role, input) : machineVertices(role, input);
}
