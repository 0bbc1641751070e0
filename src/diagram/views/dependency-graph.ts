/**
 * What needs what. The graph has two levels, so that thousands of roles stay cheap: a unit is a role, a disk, a storage, a
 * network or a cluster of virtual machines, and only a unit that is drawn or asked about is expanded into vertices.
 */

import type { Cluster } from '../../model/cluster';
import { isDiskResource, isVirtualMachine } from '../../model/elements';
import type { Group, Resource, VirtualMachine } from '../../model/elements';
import { findGroup, membersOf } from '../../model/guest-clusters';
import { networkOfAddress } from '../../model/subnets';
import { networksBySwitch, ofClients } from '../../model/switches';
import type { Dependency } from '../../model/values';
import { frameOrCardId, isOneCard } from '../anchors';
import { locatedFilesOf, locationOf, type FileLocation } from '../files';
import { firstOfEach, ids, machineId, resourceId, serviceId, servicesOf, type Service } from '../ids';
import type { Card } from '../layout/card';
import { line, resourceKinds, size, typeName } from '../words';
import { elementCard, networkCard, networkRoles, ownedDisk, serviceCard, storageCard } from './elements';
import type { ViewInput } from './input';
import { missingDependencies } from './missing-dependencies';
import { resourceState, roleCard, roleOf, rolesOf, stateDetail, type Role } from './roles';

/** `part` is not drawn: a frame needs the resources in it. */
export interface Need {
  readonly to: string;
  readonly style: 'enforced' | 'implied' | 'missing' | 'part';
}

export interface Vertex {
  readonly id: string;
  /** undefined for a gate inside an expression. */
  readonly card: Card | undefined;
  readonly needs: readonly Need[];
  /** How many of the needs are enough; left out: all. */
  readonly enough?: number | undefined;
}

export interface Unit {
  readonly id: string;
  readonly kind: 'role' | 'service' | 'disk' | 'volume' | 'storage' | 'network';
  readonly role?: Role;
  /** Whether its first vertex is a frame around the others. */
  readonly isFrame?: boolean;
  /** Ids of the other units that it refers to. */
  readonly needs: readonly string[];
  /** Whether it may do without some of them. */
  readonly hasAlternatives?: boolean;
  /** The first vertex has the id of the unit. */
  vertices(): readonly Vertex[];
}

function implied(to: string): Need {
  return { to, style: 'implied' };
}

function hasOr(dependency: Dependency | undefined): boolean {
  return (
    dependency !== undefined &&
    dependency.kind !== 'resource' &&
    (dependency.kind === 'or' || dependency.operands.some(hasOr))
  );
}

function resourceDetail(resource: Resource, cluster: Cluster): string {
  if (isVirtualMachine(resource))
    return line('VM', resource.values.memory === undefined ? undefined : size(resource.values.memory));
  if (resource.kind === 'ip_address') return resource.values.address ?? typeName(resource);
  if (resource.kind === 'file_share') return resource.values.path?.text ?? typeName(resource);
  if (!isDiskResource(resource)) return typeName(resource) === resource.name ? 'Resource' : typeName(resource);
  const disk = cluster.disks.get(resource.disk.key);
  const letters = disk?.volumes.flatMap(({ path }) => (path?.text.length === 2 ? [path.text] : [])) ?? [];
  return line(['Disk', ...letters].join(' '), disk?.values.size === undefined ? undefined : size(disk.values.size));
}

/** Returns the units of a design: its roles, its clusters of virtual machines, and everything that they need. */
export function unitsOf(input: ViewInput): ReadonlyMap<string, Unit> {
  const { cluster } = input;
  const missingIn = missingDependencies(cluster, input.source.findings ?? []);
  const shared = new Map<string, Unit>();

  /** Adds a unit of one card, unless it exists; returns its id. */
  const share = (
    id: string,
    kind: Unit['kind'],
    cardOf: () => Card,
    needsOf: () => readonly string[] = () => [],
  ): string => {
    if (shared.has(id)) return id;
    const needs = needsOf();
    shared.set(id, { id, kind, needs, vertices: () => [{ id, card: cardOf(), needs: needs.map(implied) }] });
    return id;
  };
  const storageOf = (diskKey: string): readonly string[] => {
    const storage = cluster.storages.get(cluster.disks.get(diskKey)?.values.storage?.key);
    return storage ? [share(ids.storage(storage.name), 'storage', () => storageCard(storage, input))] : [];
  };
  const networkId = (key: string | undefined): readonly string[] => {
    const network = cluster.networks.get(key);
    if (!network) return [];
    const card = (): Card => ({
      ...networkCard(network, input),
      detail: network.values.subnet ?? networkRoles[network.values.role],
    });
    return [share(ids.network(network.name), 'network', card)];
  };
  const diskId = (key: string): readonly string[] => {
    const disk = cluster.disks.get(key);
    if (!disk) return [];
    const card = (): Card => {
      const { id, kind, name, state } = ownedDisk(disk, input);
      return {
        ...elementCard(id, kind, name, state),
        detail: disk.values.size === undefined ? undefined : size(disk.values.size),
      };
    };
    return [share(ids.disk(disk.name), 'disk', card, () => storageOf(key))];
  };
  /** A disk in the own group is a resource, and what depends on it is declared. */
  const locationId = (location: FileLocation, group: string): readonly string[] => {
    if (typeof location === 'string')
      return cluster.diskResources.get(location)?.group === group ? [] : diskId(location);
    const id = `root:${location.name}`;
    return [share(id, 'volume', () => ({ id, kind: 'volume', ...location }))];
  };

  /** Returns the units that a resource needs although it declares no dependency on them. */
  const impliedBy = (resource: Resource): readonly string[] => {
    if (isDiskResource(resource)) return storageOf(resource.disk.key);
    if (resource.kind === 'ip_address') return networkId(networkOfAddress(cluster, resource)?.key);
    if (resource.kind === 'file_share' && resource.values.path) {
      const location = locationOf(cluster, resource.values.path.text, resource.group);
      return typeof location === 'string' ? locationId(location, resource.group) : [];
    }
    if (!isVirtualMachine(resource)) return [];
    const found = new Set<string>();
    for (const { location } of locatedFilesOf(cluster, resource))
      for (const id of locationId(location, resource.group)) found.add(id);
    for (const { disk } of resource.passthroughDisks)
      for (const id of locationId(disk.key, resource.group)) found.add(id);
    for (const [network] of ofClients(networksBySwitch(cluster, resource)))
      for (const id of networkId(network?.key)) found.add(id);
    return [...found];
  };

  const unitOfMachine = (machine: VirtualMachine): string => {
    const group = cluster.groups.get(machine.group);
    return group ? frameOrCardId(group) : machineId(machine);
  };
  const needsOfGroup = (group: Group | undefined): readonly Need[] => {
    const guest = cluster.guestClusters.get(group?.guestCluster);
    const earlier = group?.values.starts_after?.flatMap(({ key }) => findGroup(cluster, key) ?? []) ?? [];
    return [
      ...earlier.map((one): Need => ({ to: frameOrCardId(one), style: 'enforced' })),
      ...(guest ? [implied(serviceId(guest))] : []),
    ];
  };

  const workloadsOf = (machine: VirtualMachine, state: string | undefined): readonly Vertex[] =>
    machine.workloads.map(({ name }) => {
      const own = state === undefined ? undefined : (input.observed('workload', name) ?? state);
      const card = {
        ...elementCard(ids.workload(name), 'workload', name, own),
        detail: 'Workload',
        ...stateDetail(own),
      };
      return { id: card.id, card, needs: [implied(machineId(machine))] };
    });

  /** Returns a resource with the gates of its expression, and cards for names in it that its group does not have. */
  const resourceVertices = (resource: Resource, role: Role, missing: readonly Need[]): readonly Vertex[] => {
    const id = resourceId(resource);
    const extra: Vertex[] = [];
    const needOf = (dependency: Dependency, path: readonly number[]): Need => {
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
    const others = [...missing, ...impliedBy(resource).map(implied)];
    const { depends_on: expression } = resource.values;
    // The outermost gate belongs to the card, unless it is an OR and the resource needs other things as well.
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
    return [...(isVirtualMachine(resource) ? workloadsOf(resource, state) : []), vertex, ...extra];
  };

  const frameVertices = (group: Group, role: Role): readonly Vertex[] => {
    const id = ids.group(group.name);
    const missing = missingIn(group);
    const inner = firstOfEach(
      group.resources.flatMap((resource) => {
        const own = missing.filter(({ from }) => from === resourceId(resource));
        return resourceVertices(
          resource,
          role,
          own.map(({ to }) => ({ to, style: 'missing' })),
        );
      }),
    );
    const resources = inner.filter(({ card }) => card?.kind !== 'workload');
    const needed = new Set(resources.flatMap(({ needs }) => needs.map(({ to }) => to)));
    const parts = resources.filter((one) => !needed.has(one.id)).map((one): Need => ({ to: one.id, style: 'part' }));
    const place = role.node === undefined ? 'on no node' : line(`on ${role.node}`, role.from && `from ${role.from}`);
    const card: Card = {
      ...elementCard(id, 'group', group.name, role.state),
      detail: place,
      detailColor: role.from === undefined ? undefined : 'accent-text',
      style: 'frame',
    };
    return [{ id, card, needs: [...needsOfGroup(group), ...parts] }, ...inner];
  };

  const roleUnit = (role: Role): Unit => {
    const { group, machines } = role.info;
    const [machine] = machines;
    const ofGroup = needsOfGroup(group);
    if (group && (!isOneCard(group) || !machine)) {
      const needs = [...new Set([...ofGroup.map(({ to }) => to), ...group.resources.flatMap(impliedBy)])];
      const hasAlternatives = group.resources.some(({ values }) => hasOr(values.depends_on));
      return {
        id: ids.group(group.name),
        kind: 'role',
        role,
        isFrame: true,
        needs,
        hasAlternatives,
        vertices: () => frameVertices(group, role),
      };
    }
    const needs = [...ofGroup, ...(machine ? impliedBy(machine) : []).map(implied)];
    const vertices = (): readonly Vertex[] => {
      const base = roleCard({ id: role.id, members: [role], toggle: undefined }, cluster);
      const card = base.detailColor || role.node === undefined ? base : { ...base, detail: `on ${role.node}` };
      return [{ id: role.id, card, needs }, ...(machine ? workloadsOf(machine, role.state) : [])];
    };
    return { id: role.id, kind: 'role', role, needs: needs.map(({ to }) => to), vertices };
  };

  const serviceUnit = (service: Service): Unit => {
    const id = serviceId(service);
    const needs = [...new Set(membersOf(cluster, service).map(unitOfMachine))];
    const votes = needs.length + (service.kind === 'guest_cluster' && service.quorum?.values.witness ? 1 : 0);
    const majority = Math.floor(votes / 2) + 1 - (votes - needs.length);
    const enough = Math.max(
      1,
      Math.min(needs.length, service.kind === 'nlb_cluster' ? service.values.minimum : majority),
    );
    const card = (): Card => ({
      ...serviceCard(service, input),
      detail: service.kind === 'guest_cluster' ? 'Guest cluster' : 'NLB cluster',
    });
    return {
      id,
      kind: 'service',
      needs,
      hasAlternatives: true,
      vertices: () => [{ id, card: card(), needs: needs.map(implied), enough }],
    };
  };

  const guestRoles = cluster.guestClusters.all.flatMap(({ groups }) => groups.map((group) => roleOf(group, input)));
  for (const disk of cluster.disks.all) if (disk.values.shared_volume) diskId(disk.key);
  const units = new Map<string, Unit>();
  for (const unit of [
    ...[...guestRoles, ...rolesOf(input)].map(roleUnit),
    ...servicesOf(cluster).map(serviceUnit),
    ...shared.values(),
  ]) {
    if (!units.has(unit.id)) units.set(unit.id, unit);
  }
  return units;
}
