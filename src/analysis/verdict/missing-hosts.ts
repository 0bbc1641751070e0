/** Finds the virtual machines that an application or a target needs, and that have neither a role nor a host. */
import { membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { tierHoldersOf } from '../../model/tiers';
import { machinesWithoutHost } from '../../model/unclustered';
import { applicationsWithoutHost } from '../../run/applications';
import { distinct } from '../../util/arrays';

interface NeededMachine {
  readonly machine: VirtualMachine;
  /** Empty if only its own tier needs it. */
  readonly applications: readonly string[];
}

export function neededWithoutHost(cluster: Cluster): readonly NeededMachine[] {
  const machines = machinesWithoutHost(cluster);
  if (machines.length === 0) return [];
  const untested = cluster.applications.all.filter(({ name }) => applicationsWithoutHost(cluster).includes(name));
  const users = distinct([...untested, ...tierHoldersOf(cluster).keys()]).map((user) => ({
    user,
    members: membersBehind(cluster, user),
  }));
  return machines.flatMap((machine) => {
    const needing = users.filter(({ members }) => members.has(machine));
    const applications = needing.flatMap(({ user }) => (user.kind === 'application' ? user.name : []));
    return needing.length > 0 ? { machine, applications } : [];
  });
}
