/** The advice of a maintenance plan: on the resiliency of volumes, spare space, and steps that it leaves out. */
import type { DriveRisk } from '../../analysis/maintenance/drive-failure';
import type { Maintenance } from '../../analysis/maintenance/plan';
import { findSpareVolume } from '../../analysis/remedies/spare-volume';
import type { Cluster } from '../../model/cluster';
import { formatCriticalNodes } from '../../model/pool-copies';
import { formatSpace } from '../../model/pool-space';
import { distinct } from '../../util/arrays';
import { formatSome } from '../../util/text';

/** Says which volumes one failed drive would stop during the maintenance of a node, without a period. */
export function describeDriveRisk({ volumes, nodes }: DriveRisk): string {
  return `One failed drive in ${formatCriticalNodes(nodes)} can stop ${formatSome(volumes)} meanwhile`;
}

/** Names the resiliency that survives a failed drive during maintenance; undefined if no volume needs it. */
export function describeResiliencyAdvice({ steps }: Maintenance): string | undefined {
  const risks = steps.flatMap(({ driveRisk }) => (driveRisk?.weakVolumes.length ? driveRisk : []));
  if (risks.length === 0) return undefined;
  const volumes = formatSome(distinct(risks.flatMap((risk) => risk.weakVolumes)));
  const resiliency = risks.every(({ poolSize }) => poolSize === 2)
    ? 'nested resiliency (nested_two_way_mirror, from Windows Server 2019 on)'
    : 'at least three copies';
  return `To survive a failed drive during maintenance, create ${volumes} with ${resiliency}. That takes more space.`;
}

/** Says where the disks of stopped virtual machines would have space; undefined if nowhere. */
export function describeSpareVolume(cluster: Cluster, plan: Maintenance): string | undefined {
  const spare = findSpareVolume(cluster, plan);
  if (!spare) return undefined;
  const machines = formatSome(spare.machines.map(({ name }) => name));
  return `The plan copies no disks, but ${spare.disk.name} on another storage has the space for those of ${machines} (${formatSpace(spare.bytes, Math.ceil)}).`;
}

/** Names the steps for guests that a plan leaves out; undefined if there are none. */
export function describeLeftOutGuests({ leftOutGuests }: Maintenance): string | undefined {
  const sentences = leftOutGuests.map(({ kind, name }) => {
    const steps =
      kind === 'nlb_cluster' ? `drain the members of ${name}` : `move the roles of ${name} to other members`;
    return `The plan does not first ${steps}, because that would not make the outages shorter.`;
  });
  return sentences.length > 0 ? sentences.join(' ') : undefined;
}
