/**
 * The dependencies of a design, without states. A unit is an application, a role, a cluster of virtual machines, a server,
 * a disk, a storage or a network.
 * The resources inside a role are left to `dependency-vertices.ts`, so that thousands of roles stay cheap.
 */

import { machineOfWorkload, needOfApplication, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import {
  isConfiguration,
  isDiskResource,
  isVirtualMachine,
  type Application,
  type Disk,
  type Group,
  type Network,
  type Resource,
  type Server,
  type Storage,
  type VirtualMachine,
} from '../../model/elements';
import { findGroup, membersOf } from '../../model/guest-clusters';
import { elementsIn, needsOf, type NeededElement } from '../../model/needs/needs';
import { providersOfPath } from '../../model/needs/storage';
import { storagesOf } from '../../model/replicas';
import { majorityOf } from '../../model/quorum';
import type { Dependency } from '../../model/values';
import { ofEach, present } from '../../util/arrays';
import { frameOrCardId, isOneCard } from '../anchors';
import { locationsOfMachine, type PathRoot } from '../files';
import { ids, machineId, machineClusterId, machineClustersOf, type MachineCluster } from '../ids';
import type { StateView } from '../state-view';
import { deviceNeedsOf, type DeviceNeed } from './dependency-ties';
import { roleElementsOf } from './roles';

/** An element that roles share. A root is a drive, share or volume that is on no declared disk. */
type Shared = Disk | Storage | Network | DeviceNeed | (PathRoot & { readonly kind: 'root' });

export type UnitElement = Application | Server | Group | VirtualMachine | MachineCluster | Shared;

export interface DependencyUnit {
  readonly id: string;
  readonly element: UnitElement;
  /** Whether it is drawn as a frame around its resources. */
  readonly isFrame: boolean;
  /** Ids of the other units that it refers to. */
  readonly needs: readonly string[];
  /** How many of them are enough; undefined: all. */
  readonly enough: number | undefined;
  /** Whether an OR inside it may let it do without some of them. */
  readonly hasAlternatives: boolean;
}

export interface DependencyGraph {
  /** By id: the roles in the order of the file, then everything else. */
  readonly units: ReadonlyMap<string, DependencyUnit>;
  readonly applications: readonly DependencyUnit[];
  /** The units that refer to each unit, by its id. */
  readonly users: ReadonlyMap<string, readonly DependencyUnit[]>;
}

/** Returns the id of the card or frame of an element. */
export function unitId(element: UnitElement): string {
  switch (element.kind) {
    case 'group':
      return frameOrCardId(element);
    case 'virtual_machine':
      return machineId(element);
    case 'guest_cluster':
    case 'nlb_cluster':
      return machineClusterId(element);
    case 'root':
      return `root:${element.name}`;
    case 'device':
      return `device:${element.name} ${element.where}`;
    default:
      return ids[element.kind](element.name);
  }
}

export function isApplication({ element }: DependencyUnit): boolean {
  return element.kind === 'application';
}

/** Returns the id of the card of a member, which can be inside a frame. */
export function memberId(member: Member): string {
  return member.kind === 'workload' ? ids.workload(member.name) : unitId(member);
}

/** Returns the element whose unit shows a member of an application. */
export function holderOfMember(cluster: Cluster, member: Member): UnitElement | undefined {
  const own = member.kind === 'workload' ? machineOfWorkload(cluster, member) : member;
  return own?.kind === 'virtual_machine' ? (cluster.groups.get(own.group) ?? own) : own;
}

/** Says which storage the nodes use for a disk: after a failover, that of its replica. */
type Sources = Pick<StateView, 'sourceStorageOf'>;

function storageOf(disk: Disk | undefined, sources: Sources): readonly Storage[] {
  return present(disk && sources.sourceStorageOf(disk));
}

/** Returns the unit that shows an element; none for one that has no card, such as a server or node. */
function unitsOf(cluster: Cluster, element: NeededElement): readonly UnitElement[] {
  const { kind } = element;
  if (kind === 'virtual_machine') return [cluster.groups.get(element.group) ?? element];
  return kind === 'disk' || kind === 'storage' || kind === 'network' || kind === 'group' ? [element] : [];
}

/**
 * Returns the disks of a virtual machine if they are all its providers: none is a share or mounted in a folder. Its locations
 * are kept between edits, which saves resolving thousands of paths after each keystroke.
 */
function plainDisksOf(cluster: Cluster, machine: VirtualMachine): readonly Disk[] | undefined {
  const disks: Disk[] = [];
  for (const location of locationsOfMachine(cluster, machine)) {
    const disk = typeof location === 'string' ? cluster.disks.get(location) : undefined;
    if (!disk || !(disk.values.shared_volume || disk.volumes.every(({ path }) => path?.text.length === 2)))
      return undefined;
    disks.push(disk);
  }
  return disks;
}

/** Returns the drives, shares and volumes of a virtual machine that lead to nothing with a card. */
function rootsOf(cluster: Cluster, machine: VirtualMachine): readonly Shared[] {
  return locationsOfMachine(cluster, machine).flatMap((location) =>
    typeof location === 'string' ||
    providersOfPath(cluster, location.name, machine.group).some((one) => unitsOf(cluster, one).length > 0)
      ? []
      : { ...location, kind: 'root' as const },
  );
}

/** Dependencies are drawn as they are written, and the nodes on which a role can run are not drawn. */
const notImplied = ['depends_on', 'possible_owners'];

/** Returns the units that show the needs of a resource; of alternatives, the first. */
function neededUnits(cluster: Cluster, resource: Resource): readonly UnitElement[] {
  return ofEach(needsOf(cluster, resource, notImplied), (need) => {
    const [first] = need.kind === 'some' ? elementsIn(need.of.slice(0, 1)) : [need];
    return first ? unitsOf(cluster, first) : [];
  });
}

/**
 * Returns what a resource needs although it declares no dependency on it. A disk in the same group is left out: it is a
 * resource, and dependencies on it are declared.
 */
export function impliedNeedsOf(cluster: Cluster, resource: Resource, sources: Sources): readonly UnitElement[] {
  if (isDiskResource(resource)) return storageOf(cluster.disks.get(resource.disk.key), sources);
  // The virtual machine shows where its configuration is.
  if (isConfiguration(resource)) return [];
  const isOwn = (one: UnitElement): boolean =>
    one === resource ||
    (one.kind === 'group' && one.key === resource.group) ||
    (one.kind === 'disk' && cluster.diskResources.get(one.key)?.group === resource.group);
  if (!isVirtualMachine(resource)) return neededUnits(cluster, resource).filter((one) => !isOwn(one));
  const disks = plainDisksOf(cluster, resource);
  const needed = disks && !resource.values.virtual_switches ? [] : neededUnits(cluster, resource);
  return [
    ...(disks ?? needed).filter((one) => one.kind !== 'network' && !isOwn(one)),
    ...rootsOf(cluster, resource),
    ...deviceNeedsOf(cluster, resource),
    ...new Set(needed.filter(({ kind }) => kind === 'network')),
  ];
}

/** Returns the guest cluster of a group. */
export function neededByGroup(cluster: Cluster, { guestCluster }: Group): readonly UnitElement[] {
  return guestCluster === undefined ? [] : present(cluster.guestClusters.get(guestCluster));
}

/** Returns the roles that a unit starts after. It does not need them: it keeps running if they fail. */
export function startsAfter(cluster: Cluster, { element }: DependencyUnit): readonly Group[] {
  const names = element.kind === 'group' ? element.values.starts_after : undefined;
  return names?.flatMap(({ key }) => findGroup(cluster, key) ?? []) ?? [];
}

/** Returns the role that serves the file share witness of a guest cluster, unless that is a member or a guest role. */
function witnessRoleOf(cluster: Cluster, service: MachineCluster): UnitElement | undefined {
  if (service.kind !== 'guest_cluster' || !service.quorum) return undefined;
  const host = elementsIn(needsOf(cluster, service.quorum)).find(
    ({ kind }) => kind === 'virtual_machine' || kind === 'group',
  );
  const isOwn =
    host?.kind === 'group' ? host.guestCluster !== undefined : membersOf(cluster, service).some((one) => one === host);
  return host && !isOwn ? unitsOf(cluster, host)[0] : undefined;
}

function neededBy(cluster: Cluster, element: UnitElement, sources: Sources): readonly UnitElement[] {
  switch (element.kind) {
    case 'application':
      return elementsIn([needOfApplication(cluster, element)]).flatMap(
        (member) => holderOfMember(cluster, member) ?? [],
      );
    case 'group':
      return [
        ...neededByGroup(cluster, element),
        ...ofEach(element.resources, (one) => impliedNeedsOf(cluster, one, sources)),
      ];
    case 'virtual_machine':
      return impliedNeedsOf(cluster, element, sources);
    case 'guest_cluster':
    case 'nlb_cluster':
      return [
        ...elementsIn(needsOf(cluster, element)).flatMap((one) =>
          one.kind === 'virtual_machine' ? unitsOf(cluster, one) : [],
        ),
        ...present(witnessRoleOf(cluster, element)),
      ];
    case 'disk':
      return element.replica?.isAutomatic === true ? storagesOf(cluster, element) : storageOf(element, sources);
    default:
      return [];
  }
}

/**
 * Returns how many of its `members` keep a cluster of virtual machines available; a witness that is not among them
 * counts as present. A disk with an automatic replica needs one of its two storages.
 */
function enoughOf(cluster: Cluster, element: UnitElement, members: number): number | undefined {
  if (element.kind === 'disk') return members > 1 ? 1 : undefined;
  if (element.kind === 'nlb_cluster') return Math.min(members, element.values.minimum);
  if (element.kind !== 'guest_cluster') return undefined;
  const witness = element.quorum?.values.witness && !witnessRoleOf(cluster, element) ? 1 : 0;
  return Math.min(members, majorityOf(members + witness) - witness);
}

function hasOr(dependency: Dependency | undefined): boolean {
  if (dependency === undefined || dependency.kind === 'resource') return false;
  return dependency.kind === 'or' || dependency.operands.some(hasOr);
}

function buildGraph(cluster: Cluster, sources: Sources): DependencyGraph {
  const units = new Map<string, DependencyUnit>();
  const users = new Map<string, DependencyUnit[]>();
  const elements = new Map<UnitElement, string>();
  const add = (element: UnitElement): string => {
    const id = elements.get(element) ?? unitId(element);
    elements.set(element, id);
    return id;
  };
  const guestRoles = cluster.guestClusters.all.flatMap(({ groups }) => groups);
  const sharedVolumes = cluster.disks.all.filter(({ values }) => values.shared_volume);
  for (const some of [
    roleElementsOf(cluster),
    guestRoles,
    machineClustersOf(cluster),
    sharedVolumes,
    cluster.applications.all,
  ])
    some.forEach(add);
  // The loop also visits the elements that it adds to the map.
  for (const [element, id] of elements) {
    if (units.has(id)) continue;
    const all = neededBy(cluster, element, sources).map(add);
    const needs = all.length > 1 ? [...new Set(all)] : all;
    const isFrame = element.kind === 'group' && !isOneCard(element);
    const hasAlternatives = isFrame && element.resources.some(({ values }) => hasOr(values.depends_on));
    const unit = { id, element, isFrame, needs, enough: enoughOf(cluster, element, needs.length), hasAlternatives };
    units.set(id, unit);
    for (const need of needs) {
      const known = users.get(need);
      if (known) known.push(unit);
      else users.set(need, [unit]);
    }
  }
  const applications = new Set(cluster.applications.all.flatMap((element) => units.get(unitId(element)) ?? []));
  return { units, users, applications: [...applications] };
}

const graphs = new WeakMap<Cluster, { readonly key: string; readonly graph: DependencyGraph }>();

/** Returns the graph of a design. It is cached for the steps of a run, until a replica takes over. */
export function dependencyGraphOf(cluster: Cluster, sources: Sources): DependencyGraph {
  const replicated = cluster.disks.all.filter(({ replica }) => replica);
  const key = replicated.map((disk) => sources.sourceStorageOf(disk)?.key).join('\n');
  const known = graphs.get(cluster);
  const graph = known?.key === key ? known.graph : buildGraph(cluster, sources);
  graphs.set(cluster, { key, graph });
  return graph;
}
