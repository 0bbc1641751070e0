import { atVersion } from '../../language/schema/version';
import type { ByVersion } from '../../language/schema/version';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, VirtualMachine } from '../../model/elements';
import { nameIndexOf } from '../names/names';
import type { Checked } from '../rule';
import type { GroupContents } from './belongings';
import type { TargetGroup } from './plan';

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
    if (isNumbered) return `Virtual Machine(${String(number)})`;
    return number === 1 ? machine.name : `${machine.name} (${String(number)})`;
  };
  let number = 1;
  while (names.spelling('group', write(number).toLowerCase()) !== undefined) number += 1;
  return write(number);
}
