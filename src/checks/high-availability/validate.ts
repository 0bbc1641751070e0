/** Checks whether a virtual machine can be made highly available. */

import type { Place } from '../../language/declaration';
import { atVersion, isAtLeast, type ByVersion, type Version } from '../../language/schema/version';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Disk, VirtualMachine, Group } from '../../model/elements';
import { machineMb, nodeMb } from '../../model/memory';
import { isPlacedByLoad, nodesWithPath, possibleOwners, startingNode } from '../../model/owners';
import { hasSwitch } from '../../model/virtual-switches';
import { formatList } from '../../util/text';
import type { Checked } from '../facts/types';
import { formatSomeNames } from '../phrases';
import { dependencyTermsOf } from '../queries/dependencies';
import { diskHomeOf, diskResourceKeyword } from '../queries/disks';
import { isOwnAncestor, describeLocalDrive, managedPath } from '../queries/files';
import { nameIndexOf } from '../queries/names';
import { lacksInstalled } from '../../model/installed';
import { hasSyntaxErrors, isUnreadable, blockLabelOf, writtenValueOf } from '../queries/syntax';
import {
  disksOfContents,
  standaloneFilesOf,
  mustBeStopped,
  type GroupContents,
  type StandaloneFile,
  type MachineParts,
} from './parts';

/** The planned change, as far as it could be determined. */
interface PlanDraft extends GroupContents {
  readonly target: TargetGroup | undefined;
  readonly parts: readonly MachineParts[];
}

/** Records a problem or a hint about a virtual machine. */
type AddCheck = (severity: PlanCheck['severity'], message: string, place?: PlanCheck['place']) => void;

/** Checks whether the virtual machines can be made highly available, and whether every node can host them. */
export function validatePlan(design: Checked, machine: VirtualMachine, draft: PlanDraft): readonly PlanCheck[] {
  const checks: PlanCheck[] = [];
  const noteAt =
    (one: VirtualMachine): AddCheck =>
    (severity, message, place = blockLabelOf(one)) => {
      checks.push({ severity, message, place });
    };
  checkGroups(machine, draft, noteAt(machine));
  for (const parts of draft.parts) {
    const addCheck = noteAt(parts.machine);
    checkMachine(design, parts, draft, addCheck);
    checkStorage(design, parts.machine, addCheck);
  }
  checkNodes(design, machine, draft, noteAt(machine));
  for (const { machine: one } of draft.parts) checkHost(design, one, draft, noteAt(one));
  return checks;
}

function checkGroups(machine: VirtualMachine, { target, groups }: PlanDraft, addCheck: AddCheck): void {
  if (!target) {
    const names = formatList(groups.map(({ name }) => name));
    addCheck(
      'error',
      `The disks of ${machine.name} are in roles ${names}, but it can only be in one role. Merge the roles first.`,
    );
  }
  if (target?.kind === 'existing' && hasSyntaxErrors(target.group.declaration)) {
    addCheck('error', `Role ${target.name} contains errors. Fix them first.`);
  }
}

function checkMachine(design: Checked, parts: MachineParts, draft: PlanDraft, addCheck: AddCheck): void {
  const { machine, configuration } = parts;
  const { cluster } = design;
  const { name, key } = machine;
  if (mustBeStopped(cluster, machine)) {
    addCheck('warning', `${name} is running. Turn it off, shut it down or save it first.`);
  }
  if (hasSyntaxErrors(machine.declaration) || isUnreadable(machine, 'depends_on')) {
    addCheck('error', `${name} contains errors. Fix them first.`);
  }
  const isTaken = cluster.resources.get(key) !== undefined || draft.disks.some((disk) => disk.key === key);
  if (isTaken || cluster.virtualMachines.get(key) !== machine) {
    addCheck('error', `Another resource or virtual machine is also named ${name}. Rename one of them.`);
  }
  if (!configuration && machine.vhds.length === 0) {
    addCheck(
      'error',
      `${name} has no virtual hard disk, so the folder of its configuration is unknown. Add one with vhd "PATH", or set configuration_path.`,
    );
  }
  for (const ref of dependencyTermsOf(machine.values.depends_on)) {
    const provider = cluster.resources.get(ref.key);
    if (provider && !draft.groups.some((group) => group.key === provider.group)) {
      addCheck('error', `${name} depends on ${ref.name}, which will not be in its role.`, ref.place);
    }
  }
}

/** Checks the current host of a virtual machine and the owner of its future group. */
function checkHost({ cluster }: Checked, machine: VirtualMachine, { target }: PlanDraft, addCheck: AddCheck): void {
  const message = describeOtherOwner(cluster, machine, target);
  if (message !== undefined) addCheck('warning', message, writtenValueOf(machine, 'host'));
}

/** A disk is only online on its owner. Returns undefined if that is the host of the virtual machine, or it has no host. */
export function describeOtherOwner(
  cluster: Cluster,
  machine: VirtualMachine,
  target: TargetGroup | undefined,
): string | undefined {
  const host = cluster.nodes.get(machine.values.host?.key);
  if (!host || !target) return undefined;
  const owner = target.kind === 'existing' ? startingNode(cluster, target.group) : target.owner;
  if (owner?.key === host.key) return undefined;
  const where = `${machine.name} is on ${host.name}`;
  if (target.kind === 'new') {
    return (
      owner &&
      `${where}, but ${owner.name} will own the role with its disks: the cluster will start it on ${owner.name}.`
    );
  }
  if (!owner && !isPlacedByLoad(cluster, target.group)) return undefined;
  const owns = owner ? `${owner.name} owns` : 'another node may own';
  return `${where}, but ${owns} role ${target.name} with its disks. Put both on one node.`;
}

/** Checks whether every possible owner can host the whole group. */
function checkNodes(design: Checked, machine: VirtualMachine, draft: PlanDraft, addCheck: AddCheck): void {
  const { cluster } = design;
  const nodes = possibleNodes(cluster, draft);
  if (nodes.length === 0) {
    addCheck('error', `No node can own ${machine.name} together with everything that moves with it.`);
    return;
  }
  const { target } = draft;
  const owner = target?.kind === 'existing' ? target.group.values.owner : undefined;
  if (owner && cluster.nodes.get(owner.key) && !nodes.some(({ key }) => key === owner.key)) {
    addCheck(
      'error',
      `Role ${target?.name ?? ''} is on ${owner.name}, which is not a possible owner of ${machine.name}.`,
      owner.place,
    );
  }
  const unable = nodes.filter((node) => lacksInstalled(node, 'features', 'hyper_v'));
  if (unable.length > 0)
    addCheck('error', `${formatSomeNames(unable)} cannot run virtual machines: the Hyper-V role is missing.`);
  for (const { machine: one } of draft.parts) checkMachineOnNodes(design, one, nodes, addCheck);
}

/** Returns the nodes that are possible owners of all virtual machines and of the group they join. */
function possibleNodes(cluster: Cluster, { target, parts }: PlanDraft): readonly ClusterNode[] {
  const start = target?.kind === 'existing' ? possibleOwners(cluster, target.group) : cluster.nodes.all;
  return start.filter((node) =>
    parts.every(({ machine }) => machine.values.possible_owners?.some(({ key }) => key === node.key) ?? true),
  );
}

function checkMachineOnNodes(
  design: Checked,
  machine: VirtualMachine,
  nodes: readonly ClusterNode[],
  addCheck: AddCheck,
): void {
  const { cluster } = design;
  for (const disk of disksOfContents(design, machine)) {
    const connected = nodesWithPath(cluster, disk);
    const cutOff = nodes.filter((node) => !connected.includes(node));
    if (cutOff.length > 0) {
      addCheck(
        'error',
        `${formatSomeNames(cutOff)} ${cutOff.length > 1 ? 'have' : 'has'} no path to disk ${disk.name}.`,
        blockLabelOf(disk),
      );
    }
  }
  const unknown = nodes.filter(({ values }) => values.memory === undefined);
  if (unknown.length > 0) {
    addCheck(
      'warning',
      `The design has no valid memory for ${formatSomeNames(unknown)}, so ${machine.name} may not fit there.`,
      blockLabelOf(machine),
    );
  }
  const small = nodes.filter((node) => node.values.memory !== undefined && nodeMb(node) < machineMb(machine));
  if (small.length > 0) {
    addCheck(
      'warning',
      `${formatSomeNames(small)} ${small.length > 1 ? 'do' : 'does'} not have enough memory for ${machine.name}.`,
      blockLabelOf(machine),
    );
  }
  for (const name of machine.values.virtual_switches ?? []) {
    const unplugged = nodes.filter((node) => !hasSwitch(node, name));
    if (unplugged.length > 0) {
      addCheck(
        'warning',
        `${formatSomeNames(unplugged)} ${unplugged.length > 1 ? 'have' : 'has'} no virtual switch ${name}, which ${machine.name} uses.`,
        blockLabelOf(machine),
      );
    }
  }
}

/** First release that supports virtual machines with files on a file share. */
const sharesSince: Version = '2012';

/** Checks whether all files and pass-through disks are on storage that moves with the group. */
function checkStorage(design: Checked, machine: VirtualMachine, addCheck: AddCheck): void {
  for (const file of standaloneFilesOf(design, machine)) {
    const fault = whyNotClustered(design, file);
    if (fault !== undefined) addCheck('error', `${file.path.text} ${fault}.`, file.path.place);
  }
  for (const vhd of machine.vhds) {
    if (isOwnAncestor(vhd, design))
      addCheck('error', `The parents of ${vhd.path.text} lead back to it.`, vhd.path.place);
  }
  for (const passthrough of machine.passthroughDisks) {
    const disk = design.cluster.disks.get(passthrough.disk.key);
    const kind = disk && diskHomeOf(design.cluster, disk).kind;
    const isOwnable = kind === 'group' || kind === 'available';
    const fault =
      disk &&
      (isOwnable
        ? whyDiskCannotJoin(design, disk)
        : (whyDiskCannotJoin(design, disk) ?? 'is not a disk that one role can own'));
    if (fault !== undefined) addCheck('error', `Disk ${passthrough.disk.name} ${fault}.`, blockLabelOf(passthrough));
  }
}

/** Returns why a file is not on clustered storage; undefined if it is. */
function whyNotClustered(design: Checked, { path, resolution, role }: StandaloneFile): string | undefined {
  const { cluster } = design;
  switch (resolution.kind) {
    case 'local':
      return `is on ${describeLocalDrive(cluster, resolution)}. Move it to clustered storage first`;
    case 'unknown':
      return 'is on a volume that the design does not declare';
    case 'share':
      return isAtLeast(cluster.version, sharesSince)
        ? undefined
        : `is on a file share, which virtual machines can use from Windows Server ${sharesSince} on`;
    case 'volume': {
      const fault = whyDiskCannotJoin(design, resolution.disk);
      if (fault !== undefined) return `is on disk ${resolution.disk.name}, which ${fault}`;
      const isNameless = resolution.by === 'node_guid' && managedPath(path.text, resolution.volume) === undefined;
      return isNameless && role !== 'ancestor'
        ? 'uses the GUID of a volume on one node, and the design contains no other name of the volume'
        : undefined;
    }
  }
}

/** Returns why a disk cannot belong to a group; undefined if it can. */
function whyDiskCannotJoin({ cluster }: Checked, disk: Disk): string | undefined {
  const { kind } = diskHomeOf(cluster, disk);
  if (kind === 'unclustered') return 'is not in the cluster. Add it to the cluster first';
  if (kind === 'reserved') return 'is the witness or belongs to a guest cluster';
  const isThirdParty = kind === 'available' && diskResourceKeyword(cluster, disk) === 'storage_class';
  return isThirdParty
    ? 'is managed by third-party software. Add its storage_class, with the supported releases, to a role first'
    : undefined;
}

/** How the wizard names new groups, by release: with a number, or after the virtual machine. */
const naming: ByVersion<'numbered' | 'machine'> = { '2008': 'numbered', '2012': 'machine' };

/** Returns the group that contains the disks, or else a new one. Undefined if the disks are in several groups. */
export function targetGroupOf(
  design: Checked,
  machine: VirtualMachine,
  { groups, machines }: GroupContents,
): TargetGroup | undefined {
  const [group, another] = groups;
  if (another) return undefined;
  if (group) return { kind: 'existing', group, name: group.name };
  return { kind: 'new', name: freeName(design, machine), owner: ownerFor(design.cluster, machines) };
}

/** Returns the owner of a new group: the host of the selected machine, if it is a possible owner of all machines. */
function ownerFor(cluster: Cluster, machines: readonly VirtualMachine[]): ClusterNode | undefined {
  const host = cluster.nodes.get(machines[0]?.values.host?.key);
  const mayOwn = machines.every(({ values }) => values.possible_owners?.some(({ key }) => key === host?.key) ?? true);
  return mayOwn ? host : undefined;
}

function freeName(design: Checked, machine: VirtualMachine): string {
  const names = nameIndexOf(design);
  const isNumbered = atVersion(naming, design.cluster.version) === 'numbered';
  const write = (number: number): string => {
    if (isNumbered) return `Virtual Machine(${number})`;
    return number === 1 ? machine.name : `${machine.name} (${number})`;
  };
  let number = 1;
  while (names.spelling('group', write(number).toLowerCase()) !== undefined) number += 1;
  return write(number);
}

/** One result of the checks before the change. An error prevents the change; a warning does not. */
export interface PlanCheck {
  readonly severity: 'error' | 'warning';
  readonly message: string;
  readonly place: Place;
}

/** The group of the virtual machines: an existing one, or a new one on `owner`. */
export type TargetGroup =
  | { readonly kind: 'existing'; readonly group: Group; readonly name: string }
  | { readonly kind: 'new'; readonly name: string; readonly owner: ClusterNode | undefined };
