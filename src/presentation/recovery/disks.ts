/** The instructions for disks with Storage Replica: a forced failover, and the way back to their first storage. */
import { literal } from '../../interchange/export/powershell/text';
import { isAtLeast } from '../../language/schema/version';
import { sources } from '../../language/sources';
import type { Cluster } from '../../model/cluster';
import type { Disk } from '../../model/elements';
import { reaches } from '../../model/owners';
import type { ForcedFailover } from '../../simulation/cluster/interventions';
import { formatList, formatSome, paragraph } from '../../util/text';
import { describeOutdated, inPowerShell, instruction, onElement, type Instruction } from './instruction';

/** No command for this step could be confirmed. */
export function forceDiskInstruction(cluster: Cluster, step: ForcedFailover): Instruction {
  const { name, from, to, risk } = step;
  const canBePaused =
    isAtLeast(cluster.version, '2016') &&
    cluster.virtualMachines.all.length > 0 &&
    cluster.disks.get(name.toLowerCase())?.values.shared_volume === true;
  const why = risk === 'asynchronous' ? 'is asynchronous' : describeOutdated(step);
  const page = sources.stretchedClusters;
  return instruction({
    title: `Force ${name} to fail over to ${to}`,
    precondition: paragraph(
      `Only if ${from}, or the connection to it, cannot be repaired in time, and nothing writes to ${name} there any more.`,
      risk !== undefined &&
        canBePaused &&
        `If virtual machines on ${name} are paused, it is safer to turn them off first: their memory can be newer than the replica, which can corrupt files. The simulation lets them resume, and counts no time to boot.`,
    ),
    loss:
      risk === undefined
        ? `No data is lost if the replica on ${to} was in sync until the failure.`
        : `Data may be lost: the replica on ${to} ${why}. Writes that have not reached it will be missing, and are overwritten on ${from} when the replication resumes. If you need them, keep ${from} from contact with the cluster until you have copied ${name} there.`,
    mayLoseData: risk !== undefined,
    note: `Bring the replica of ${name} on ${to} online by hand, on a node that uses ${to}. No command for this is confirmed: read Microsoft’s “${page.title}”, which is written for Azure Local, and rehearse the step. Then bring the roles online that do not start by themselves.`,
    page,
  });
}

/** Returns the reminder to copy the writes that only the old source has. All `steps` have the same one. */
export function saveWritesInstruction(steps: readonly [ForcedFailover, ...ForcedFailover[]]): Instruction {
  const [{ from }] = steps;
  const disks = formatList(steps.map(({ name }) => name));
  return instruction({
    title: `Save the unsent writes on ${from}`,
    loss: `The writes to ${disks} that only ${from} has are overwritten once it has contact with the cluster.`,
    mayLoseData: true,
    note: `If you need them, copy ${disks} there before you reconnect ${from} or its nodes.`,
  });
}

function moveCommand(cluster: Cluster, disk: Disk, node: string): readonly string[] {
  const role = cluster.groups.get(cluster.diskResources.get(disk.key)?.group);
  const to = `-Node ${literal(node)}`;
  if (disk.values.shared_volume) return [`${onElement('Move', 'ClusterSharedVolume', disk.name)} ${to}`];
  return role ? [`${onElement('Move', 'ClusterGroup', role.name)} ${to}`] : [];
}

/** Returns the instruction that makes the own storage of some disks their source again; none if no node uses it. */
export function diskFailbackInstructions(cluster: Cluster, disks: readonly Disk[]): readonly Instruction[] {
  const storage = cluster.storages.get(disks[0]?.values.storage?.key);
  const node = cluster.nodes.all.find((one) => one.values.state === 'up' && reaches(one, storage));
  if (!storage || !node) return [];
  const commands = [...new Set(disks.flatMap((disk) => moveCommand(cluster, disk, node.name)))];
  if (commands.length === 0) return [];
  const namesOf = (some: readonly Disk[]): string => formatSome(some.map(({ name }) => name));
  const asynchronous = disks.filter(({ replica }) => !replica?.isSynchronous);
  const hasAsynchronous = asynchronous.length > 0;
  const note = hasAsynchronous ? 'Then start the roles that you have stopped.' : '';
  return [
    instruction({
      title: `Move ${namesOf(disks)} back to ${storage.name}`,
      precondition: paragraph(
        `Wait until ${node.name} is Up, and the replication to ${storage.name} is complete.`,
        hasAsynchronous &&
          `Then stop the roles that write to ${namesOf(asynchronous)}, and wait for their last writes.`,
      ),
      loss: hasAsynchronous
        ? `Asynchronous writes that have not reached ${storage.name} by then can be lost.`
        : 'No data is lost, but the roles that use the disks can be interrupted.',
      ...inPowerShell(cluster.version, node.name, commands, note),
      page: sources.stretchCluster,
    }),
  ];
}
