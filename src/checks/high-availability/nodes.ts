import type { Cluster } from '../../model/cluster';
import type { ClusterNode, VirtualMachine } from '../../model/elements';
import { machineMb, nodeMb } from '../../model/memory';
import { nodesWithPath, possibleOwners } from '../../model/owners';
import { hasSwitch } from '../../model/switches';
import { lacks } from '../names/node-lists';
import { namesOfSome } from '../owners/phrases';
import type { Checked } from '../rule';
import { labelOf } from '../names/written';
import { disksOfContents } from './belongings';
import type { PlanDraft, Note } from './confirmation';

/** Checks whether every possible owner can host the whole group. */
export function checkNodes(design: Checked, machine: VirtualMachine, draft: PlanDraft, note: Note): void {
  const { cluster } = design;
  const nodes = possibleNodes(cluster, draft);
  if (nodes.length === 0) {
    note('error', `No node can own ${machine.name} together with everything that moves with it.`);
    return;
  }
  const { target } = draft;
  const owner = target?.kind === 'existing' ? target.group.values.owner : undefined;
  if (owner && cluster.nodes.get(owner.key) && !nodes.some(({ key }) => key === owner.key)) {
    note(
      'error',
      `Group ${target?.name ?? ''} is on ${owner.name}, which is not a possible owner of ${machine.name}.`,
      owner.place,
    );
  }
  const unable = nodes.filter((node) => lacks(node, 'features', 'hyper_v'));
  if (unable.length > 0)
    note('error', `${namesOfSome(unable)} cannot run virtual machines: the Hyper-V role is missing.`);
  for (const { machine: one } of draft.parts) checkMachineOnNodes(design, one, nodes, note);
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
  note: Note,
): void {
  const { cluster } = design;
  for (const disk of disksOfContents(design, machine)) {
    const connected = nodesWithPath(cluster, disk);
    const cutOff = nodes.filter((node) => !connected.includes(node));
    if (cutOff.length > 0) {
      note(
        'error',
        `${namesOfSome(cutOff)} ${cutOff.length > 1 ? 'have' : 'has'} no path to disk ${disk.name}.`,
        labelOf(disk),
      );
    }
  }
  const small = nodes.filter((node) => nodeMb(node) < machineMb(machine));
  if (small.length > 0) {
    note(
      'warning',
      `${namesOfSome(small)} ${small.length > 1 ? 'do' : 'does'} not have enough memory for ${machine.name}.`,
      labelOf(machine),
    );
  }
  for (const name of machine.values.virtual_switches ?? []) {
    const unplugged = nodes.filter((node) => !hasSwitch(node, name));
    if (unplugged.length > 0) {
      note(
        'warning',
        `${namesOfSome(unplugged)} ${unplugged.length > 1 ? 'have' : 'has'} no virtual switch ${name}, which ${machine.name} uses.`,
        labelOf(machine),
      );
    }
  }
}
