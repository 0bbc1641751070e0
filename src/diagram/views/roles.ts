/** The roles of a design with their nodes and states, and their cards. Virtual machines outside any group count too. */

import type { Cluster } from '../../model/cluster';
import { isDiskResource } from '../../model/elements';
import type { Group, Resource, VirtualMachine } from '../../model/elements';
import { machineMb } from '../../model/memory';
import { machinesOf, shouldRun } from '../../model/owners';
import { listOf } from '../../model/words';
import { observedState } from '../../run/observed';
import type { ClusterState } from '../../run/state';
import type { Entry } from '../filter/merge';
import { ids, machineId, roleId, soleMachineOf } from '../ids';
import type { Card } from '../layout/card';
import { stateLook, worst } from '../paint/states';
import type { Role as Color } from '../paint/theme';
import type { ShapeKind } from '../scene';
import { standingOf, type Standing } from '../standing';
import { formatCount, formatNumber, line, size } from '../words';
import type { ViewInput } from './input';

/** What does not change during a run. */
export interface RoleInfo {
  readonly id: string;
  readonly kind: ShapeKind;
  readonly name: string;
  /** undefined for a virtual machine that is not clustered. */
  readonly group: Group | undefined;
  readonly machines: readonly VirtualMachine[];
  /** Whether the design wants it to run. */
  readonly isWanted: boolean;
}

export interface Role {
  readonly id: string;
  readonly info: RoleInfo;
  /** Name of its owner. */
  readonly node: string | undefined;
  /** undefined if errors leave it open whether the role can start. */
  readonly state: string | undefined;
  /** The node on which it was at the start of the run, if that is another one. */
  readonly from: string | undefined;
  /** Whether its node or state differs from the start of the run, now or at the end. */
  readonly isAffected: boolean;
}

function kindOf({ resources }: Group): ShapeKind {
  if (resources.some(({ kind }) => kind === 'file_server' || kind === 'file_share')) return 'file_server';
  return resources.some(({ kind }) => kind === 'resource' || kind.startsWith('generic_')) ? 'service' : 'group';
}

const infos = new WeakMap<Group | VirtualMachine, RoleInfo>();

/** Cached, because an edit changes few of thousands of groups. */
export function roleInfoOf(element: Group | VirtualMachine): RoleInfo {
  const known = infos.get(element);
  if (known) return known;
  const group = element.kind === 'group' ? element : undefined;
  const machine = element.kind === 'group' ? soleMachineOf(element) : element;
  const info: RoleInfo = {
    id: element.kind === 'group' ? roleId(element) : machineId(element),
    kind: group && !machine ? kindOf(group) : 'virtual_machine',
    name: (machine ?? element).name,
    group,
    machines: element.kind === 'group' ? machinesOf(element) : [element],
    isWanted: (!group || shouldRun(group)) && (!machine || machine.values.state === 'running'),
  };
  infos.set(element, info);
  return info;
}

function roleInfosOf({ groups, virtualMachines }: Cluster): readonly RoleInfo[] {
  return [...groups.all, ...virtualMachines.all.filter(({ group }) => group === '')].map(roleInfoOf);
}

interface Placement {
  readonly node: string | undefined;
  readonly state: string;
}

function placementOf(cluster: Cluster, state: ClusterState | undefined, standing: Standing, info: RoleInfo): Placement {
  const {
    group,
    machines: [machine],
    kind,
    name,
  } = info;
  const node = group ? standing.ownerOf(group) : machine && standing.hostOf(machine);
  if (!state) return { node, state: info.isWanted && node !== undefined ? 'online' : 'offline' };
  const subject = { kind: kind === 'virtual_machine' ? kind : 'group', name } as const;
  return { node, state: observedState(cluster, state, subject) ?? 'offline' };
}

const placements = new WeakMap<ClusterState, { readonly cluster: Cluster; readonly all: readonly Placement[] }>();

/** Returns the places of all roles in their order. Cached, because every step needs the start and the end of its run. */
function placementsAt(
  cluster: Cluster,
  state: ClusterState | undefined,
  roles: readonly RoleInfo[],
): readonly Placement[] {
  const known = state && placements.get(state);
  if (known?.cluster === cluster) return known.all;
  const standing = standingOf(cluster, state);
  const all = roles.map((info) => placementOf(cluster, state, standing, info));
  if (state) placements.set(state, { cluster, all });
  return all;
}

function roleFrom(info: RoleInfo, { invalid }: ViewInput, now?: Placement, first = now, last = now): Role {
  const differs = (other: Placement | undefined): boolean =>
    other?.node !== first?.node || other?.state !== first?.state;
  return {
    id: info.id,
    info,
    node: now?.node,
    state: now?.state === 'online' && invalid.has(info.id) ? undefined : now?.state,
    from: now?.node === undefined || first?.node === now.node ? undefined : first?.node,
    isAffected: differs(now) || differs(last),
  };
}

/** Returns the roles of the host cluster in the order of the file. */
export function rolesOf(input: ViewInput): readonly Role[] {
  const { cluster, state, run } = input.source;
  const all = roleInfosOf(cluster);
  const now = placementsAt(cluster, state, all);
  const first = run ? placementsAt(cluster, run.initial, all) : now;
  const last = run ? placementsAt(cluster, run.final, all) : now;
  return all.map((info, index) => roleFrom(info, input, now[index], first[index], last[index]));
}

/** Returns one role, also of a guest cluster: its nodes are virtual machines. */
export function roleOf(element: Group | VirtualMachine, input: ViewInput): Role {
  const { cluster, source, standing, former } = input;
  const info = roleInfoOf(element);
  const first = former && placementOf(cluster, source.run?.initial, former, info);
  return roleFrom(info, input, placementOf(cluster, source.state, standing, info), first);
}

export function resourceState(resource: Resource, role: Role, input: ViewInput): string | undefined {
  const state = input.observed('resource', resource.name) ?? input.standing.resourceState(resource);
  return role.state === undefined && state === 'online' ? undefined : state;
}

/** States in which a role holds no memory on its node. */
const withoutMemory: ReadonlySet<string | undefined> = new Set([
  'offline',
  'failed',
  'down',
  'queued',
  'anti_affinity_conflict',
]);

/** Returns the memory in MB that the role uses on its node, with the overhead of its virtual machines. */
export function memoryOf({ info, state }: Role): number {
  if (withoutMemory.has(state)) return 0;
  const counts = (machine: VirtualMachine): boolean => info.machines.length === 1 || machine.values.state === 'running';
  return info.machines.reduce((sum, machine) => sum + (counts(machine) ? machineMb(machine) : 0), 0);
}

/** Whether the role is off because the design says so. */
export function isOff({ info, state }: Role): boolean {
  return state === 'offline' && !info.isWanted;
}

/** Roles with the same key can share a card. Those that are off join those that are online. */
export function roleKey(role: Role): string {
  const state = isOff(role) ? 'online' : (role.state ?? 'invalid');
  return `${role.info.kind === 'virtual_machine' ? 'vm' : 'role'}/${state}${role.from === undefined ? '' : '/moved'}`;
}

export function roleNoun(roles: readonly Role[]): string {
  return roles.every(({ info }) => info.kind === 'virtual_machine') ? 'VM' : 'role';
}

/** Returns the word and color for a state that is not the normal one. */
export function stateDetail(
  state: string | undefined,
): { readonly detail: string; readonly detailColor: Color } | undefined {
  const look = stateLook(state);
  return look && look.glyph !== 'online' ? { detail: look.word, detailColor: look.role } : undefined;
}

function describe({ group, machines, kind }: RoleInfo, cluster: Cluster): string {
  const bytes = machines.reduce((sum, { values }) => sum + (values.memory ?? 0), 0);
  if (kind === 'virtual_machine') return line(size(bytes), group ? machines[0]?.workloads[0]?.name : 'not clustered');
  if (machines.length > 0) return line(formatCount(machines.length, 'VM'), size(bytes));
  const resources = group?.resources ?? [];
  const [address] = resources.flatMap((one) => (one.kind === 'ip_address' ? (one.values.address ?? []) : []));
  const disks = resources.filter(isDiskResource).map(({ disk }) => cluster.disks.get(disk.key)?.volumes[0]?.path?.text);
  const letters = disks.filter((path): path is string => path?.length === 2);
  if (disks.length === 0) return address ?? '';
  const areNamed = letters.length === disks.length && disks.length <= 3;
  return line(
    address,
    areNamed ? `${disks.length === 1 ? 'disk' : 'disks'} ${listOf(letters)}` : formatCount(disks.length, 'disk'),
  );
}

/** Returns the card of one role or of several that are merged. Its detail says what has happened, or else what it is. */
export function roleCard({ id, members, toggle }: Entry<Role>, cluster: Cluster): Card {
  const [first] = members;
  const on = members.filter((role) => !isOff(role));
  const shown = on.length > 0 ? on : members;
  const state = worst([...new Set(shown.map((role) => role.state))]);
  const hasMoved = first.from !== undefined;
  const origin = members.every(({ from }) => from === first.from) ? `from ${first.from ?? ''}` : 'moved here';
  const news = hasMoved ? ({ detail: origin, detailColor: 'accent-text' } as const) : stateDetail(state);
  const common = { id, state, style: hasMoved ? 'moved' : 'card' } as const;
  if (!toggle) {
    const { kind, name } = first.info;
    const description = first.node === undefined ? undefined : `on ${first.node}`;
    return {
      ...common,
      element: first.id,
      kind,
      name,
      description,
      ...(news ?? { detail: describe(first.info, cluster) }),
    };
  }
  const noun = roleNoun(members);
  const off = members.length - shown.length;
  return {
    ...common,
    members,
    toggle,
    kind: noun === 'VM' ? 'virtual_machine' : 'group',
    name: formatCount(shown.length, noun),
    ...(news ?? { detail: off > 0 ? `+ ${formatNumber(off)} off` : undefined }),
  };
}

/** Returns the role as it stands on the node that it has left. */
export function ghostOf(role: Role): Role {
  return { ...role, id: ids.left(role.id) };
}

export function isGhost({ id, info }: Role): boolean {
  return id !== info.id;
}

export function ghostCard({ id, members, toggle }: Entry<Role>): Card {
  const [{ info, node, state }] = members;
  if (toggle) {
    const noun = roleNoun(members);
    const kind = noun === 'VM' ? 'virtual_machine' : 'group';
    return { id, toggle, kind, name: formatCount(members.length, noun), detail: 'were here', style: 'ghost' };
  }
  const detail = state === 'online' ? `now on ${node ?? ''}` : 'was here';
  return { id, element: info.id, kind: info.kind, name: info.name, detail, style: 'ghost' };
}
