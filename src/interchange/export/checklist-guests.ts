/** The instructions of a checklist for guests. The administrator runs their commands, because the account of a host may have no rights in a guest. */
import type { GuestStep } from '../../analysis/maintenance/guest-steps';
import type { PlannedOutage } from '../../analysis/maintenance/interruptions';
import type { Maintenance, MaintenanceStep } from '../../analysis/maintenance/plan';
import type { Cluster } from '../../model/cluster';
import { guestOf } from '../../model/guest-clusters';
import { availabilityResourcesOf } from '../../model/replicas';
import { literal } from './powershell/text';

/** Says what to run, and where. Windows Server 2008 has no cmdlets for clusters, and every release has nlb.exe. */
function guestInstruction(cluster: Cluster, step: GuestStep): string {
  if (step.action === 'wait_for_witness')
    return `Wait until the witness of the guest cluster ${step.guest} is online. If it has failed, bring it online in that cluster.`;
  if ('member' in step) {
    return step.action === 'drain_nlb_host'
      ? `Check that the other NLB members serve. Run this in ${step.member}, and wait until nlb.exe query shows that it has stopped: nlb.exe drainstop`
      : `Run this in ${step.member}, and wait until nlb.exe query shows that it has converged: nlb.exe start`;
  }
  const { group, to } = step;
  const failovers = availabilityResourcesOf(group).map(
    ({ name }) => `ALTER AVAILABILITY GROUP [${name.replaceAll(']', ']]')}] FAILOVER;`,
  );
  if (failovers.length > 0) return `Unless ${to} is the primary, run this in SQL Server there: ${failovers.join(' ')}`;
  const version = guestOf(cluster, group)?.values.version ?? cluster.version;
  const command =
    version === '2008'
      ? `cluster.exe group "${group.name}" /moveto:"${to}"`
      : `Move-ClusterGroup -Name ${literal(group.name)} -Node ${literal(to)}`;
  const result = step.action === 'move_role' ? 'the role is online' : 'the guest is back in its own cluster';
  return `Unless ${group.name} is on ${to}, run this on ${to}, and wait until ${result}: ${command}`;
}

export function guestInstructions(cluster: Cluster, steps: readonly GuestStep[]): readonly string[] {
  return steps.map((step) => guestInstruction(cluster, step));
}

function outagesDuring({ interrupted }: Maintenance, step: MaintenanceStep): readonly PlannedOutage[] {
  return interrupted.filter(({ during }) => during.some(({ host }) => host === step.host));
}

export function instructionsBeforeDrain(cluster: Cluster, plan: Maintenance, step: MaintenanceStep): readonly string[] {
  const stopsController = outagesDuring(plan, step).some(({ isSpareController }) => isSpareController);
  return [
    ...(stopsController ? [`Check that a domain controller that is not on ${step.host} serves.`] : []),
    ...guestInstructions(cluster, step.guestSteps.before),
  ];
}

/** The cluster of the hosts does not see whether a virtual machine that a step has interrupted is back in its own cluster. */
export function rejoinInstructions(cluster: Cluster, plan: Maintenance, step: MaintenanceStep): readonly string[] {
  const machines = new Set(outagesDuring(plan, step).map(({ service }) => service.machine?.key));
  const names = [...cluster.guestClusters.all, ...cluster.nlbClusters.all]
    .filter(({ values }) => values.members?.some(({ key }) => machines.has(key)))
    .map(({ name }) => name);
  return names.length > 0
    ? [`Wait until all nodes of these clusters in virtual machines are up: ${names.join(', ')}.`]
    : [];
}
