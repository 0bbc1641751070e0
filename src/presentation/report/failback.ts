/** The section of the runbook for the way back after the cluster has failed over to another site by itself. */
import type { FailureSimulator } from '../../analysis/failures/simulator';
import type { SingleFault } from '../../analysis/tolerance/single-faults';
import { isAvailabilityGroup } from '../../model/elements';
import { hasAvailabilityGroup, usableReplicaOf } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import { replicaSubject } from '../../run/subjects';
import { distinct } from '../../util/arrays';
import { failbackInstructions } from '../recovery/follow-ups';
import type { Primary } from '../recovery/situation';
import { reportSection, type ReportSection } from './document';

function automaticFailovers({ cluster, atRest }: FailureSimulator): readonly Primary[] {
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
    return primary && remote ? { group, first: primary.name, now: remote.name } : [];
  });
}

const lead = 'Begin once all nodes are Up again. Leave out what has not moved.';

/** Returns the section; none if the design has one site, or nothing fails over to another by itself. */
export function failbackSections(
  simulator: FailureSimulator,
  failures: readonly SingleFault[],
): readonly ReportSection[] {
  const { cluster } = simulator;
  if (cluster.sites.all.length < 2) return [];
  const roles = failures
    .filter(({ fault }) => fault.kind === 'site' || fault.kind === 'link')
    .flatMap(({ interrupted }) => interrupted.flatMap(({ service: { group } }) => group ?? []))
    .filter((group) => !hasAvailabilityGroup(group));
  const steps = failbackInstructions({
    cluster,
    primaries: automaticFailovers(simulator),
    reversedDisks: cluster.disks.all.filter((disk) => usableReplicaOf(cluster, disk)?.isAutomatic),
    movedRoles: distinct(roles),
  });
  return steps.length > 0 ? [reportSection('The way back after an automatic failover', { lead, steps })] : [];
}
