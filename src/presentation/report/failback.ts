/** The section of the runbook for the way back after the cluster has failed over to another site by itself. */
import type { FailureSimulator } from '../../analysis/failures/simulator';
import type { SingleFault } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import { isAvailabilityGroup } from '../../model/elements';
import { hasAvailabilityGroup, usableReplicaOf } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import { replicaSubject } from '../../run/subjects';
import { groupBy } from '../../util/arrays';
import { groupFailbackInstructions } from '../recovery/availability-groups';
import { diskFailbackInstructions } from '../recovery/disks';
import { instruction, type Instruction } from '../recovery/instruction';
import { reportSection, type ReportSection } from './document';

function groupSteps({ cluster, atRest }: FailureSimulator): readonly Instruction[] {
  const siteOfNode = (key: string): string | undefined => {
    const node = cluster.nodes.get(key);
    return node && siteOf(cluster, node);
  };
  return cluster.resources.all.filter(isAvailabilityGroup).flatMap((group) => {
    const automatic = group.replicas.filter(({ isAutomatic }) => isAutomatic);
    const primary = automatic.find(
      ({ name }) => atRest.run.initial.get('replica', replicaSubject(group.name, name).name, 'state') === 'primary',
    );
    const remote = primary && automatic.find(({ key }) => siteOfNode(key) !== siteOfNode(primary.key));
    return primary && remote ? groupFailbackInstructions(group, remote.name, primary.name) : [];
  });
}

function diskSteps(cluster: Cluster): readonly Instruction[] {
  const automatic = cluster.disks.all.filter((disk) => usableReplicaOf(cluster, disk)?.isAutomatic);
  const byStorage = groupBy(automatic, ({ values }) => values.storage?.key);
  return [...byStorage.values()].flatMap((disks) => diskFailbackInstructions(cluster, disks));
}

const roleStep = instruction({
  title: 'Return the roles to where they ran',
  loss: 'A move interrupts a role, unless it is a live migration.',
  note: 'In Failover Cluster Manager, move each role that has not returned by itself.',
});

const lead =
  'The cluster can fail over to another site without an administrator. Take these steps once all nodes are Up again, and leave out what has not moved or has returned by itself. They were not simulated, and their commands were not run. After a forced step, follow the way back in its own section first.';

/** Returns the section; none if the design has one site, or nothing fails over to another by itself. */
export function failbackSections(
  simulator: FailureSimulator,
  failures: readonly SingleFault[],
): readonly ReportSection[] {
  const { cluster } = simulator;
  if (cluster.sites.all.length < 2) return [];
  const movesRoles = failures.some(
    ({ fault, interrupted }) =>
      (fault.kind === 'site' || fault.kind === 'link') &&
      interrupted.some(({ service: { group } }) => group && !hasAvailabilityGroup(group)),
  );
  const steps = [...groupSteps(simulator), ...diskSteps(cluster), ...(movesRoles ? [roleStep] : [])];
  return steps.length > 0 ? [reportSection('The way back after an automatic failover', { lead, steps })] : [];
}
