/** The placements that are tried for virtual machines without a role and a host. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, VirtualMachine } from '../../model/elements';
import { unique } from '../../util/arrays';
import { chooseHosts, type Hosts, possibleHosts } from '../capacity/chosen-hosts';

/** Each placement costs a whole trial. */
const maxPlacements = 32;

function allPlacements(machines: readonly VirtualMachine[], nodes: readonly ClusterNode[]): readonly Hosts[] {
  let placements: readonly Hosts[] = [new Map()];
  for (const machine of machines)
    placements = placements.flatMap((hosts) => nodes.map((node) => new Map(hosts).set(machine, node)));
  return placements;
}

/** If there are too many, they share each node in turn, and take the largest gaps that the loss of each node leaves. */
export function hostsToTry(cluster: Cluster, machines: readonly VirtualMachine[]): readonly Hosts[] {
  const nodes = possibleHosts(cluster);
  if (nodes.length ** machines.length <= maxPlacements) return allPlacements(machines, nodes);
  const choices = [...nodes.map((node) => [node]), nodes, ...nodes.map((_, index) => nodes.toSpliced(index, 1))];
  return unique(
    choices.map((some) => chooseHosts(cluster, machines, some)),
    (hosts) => JSON.stringify(machines.map((machine) => hosts.get(machine)?.key)),
  );
}
