/** The sites and racks in which a storage, switch or server can be if the design does not say. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import type { LocationKind } from '../../model/kinds';
import { type Location, locationOfNode } from '../../model/locations';
import { reaches } from '../../model/owners';
import { siteOf, sitesOfNodes } from '../../model/sites';
import { distinct } from '../../util/arrays';
import { type Equipment, equipmentOf } from '../failures/assumptions';
import type { Fault } from '../failures/faults';
import { unplacedWitnessServers, witnessComputerOf } from './witness-servers';

export function locationsOfNodes(cluster: Cluster, kind: LocationKind, nodes = cluster.nodes.all): readonly Location[] {
  return distinct(nodes.flatMap((node) => locationOfNode(cluster, node, kind) ?? []));
}

export function holdsWitness(
  cluster: Cluster,
  { kind, name }: { readonly kind: string; readonly name: string },
): boolean {
  return kind === 'server' && name.toLowerCase() === witnessComputerOf(cluster, cluster)?.toLowerCase();
}

/** Returns the nodes that can be in the site of an element. A storage is in a site of the nodes that reach it. */
function nodesNear(cluster: Cluster, element: Equipment): readonly ClusterNode[] {
  const nodes = cluster.nodes.all;
  const ofWitness = holdsWitness(cluster, element) ? cluster.settings?.values.witness_site?.key : undefined;
  const stated = siteOf(cluster, element) ?? ofWitness;
  const users = nodes.filter((node) => element.kind !== 'storage' || reaches(node, element));
  const sites = new Set(stated === undefined ? users.map((node) => siteOf(cluster, node)) : [stated]);
  return nodes.filter((node) => sites.has(siteOf(cluster, node)));
}

export function possibleLocations(cluster: Cluster, kind: LocationKind, element: Equipment): readonly Location[] {
  return locationsOfNodes(cluster, kind, nodesNear(cluster, element));
}

export function equipmentWithout(cluster: Cluster, kind: LocationKind): readonly Equipment[] {
  if (kind === 'site' && sitesOfNodes(cluster).length === 0) return [];
  return distinct([...equipmentOf(cluster), ...(kind === 'site' ? unplacedWitnessServers(cluster) : [])])
    .filter(({ values }) => !values[kind] && !values.rack)
    .filter((element) => possibleLocations(cluster, kind, element).length > 0);
}

/** Checks whether a fault takes a location, or cuts it off. A storage that names no switches uses those of its site. */
export function affectsLocation(cluster: Cluster, { kind, key, sites }: Fault, location: Location): boolean {
  if (sites) return location.kind === 'site' && sites.includes(location.name);
  const failedSwitch = kind === 'switch' && location.kind === 'site' ? cluster.switches.get(key) : undefined;
  if (failedSwitch) return (siteOf(cluster, failedSwitch) ?? location.key) === location.key;
  return kind === location.kind && key === location.key;
}
