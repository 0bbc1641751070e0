/** The site and fault domain of a node or other device. */

import type { ExpectTerm } from '../language/tree';
import type { Cluster } from './cluster';
import type { ClusterNode, DeclaredNode, Server, Site, Storage, Switch } from './elements';

/** Returns the key of a device's site, which can also be that of its rack; undefined if it has none. */
export function siteOf(
  cluster: Pick<Cluster, 'racks'>,
  { values }: DeclaredNode | Switch | Server | Storage,
): string | undefined {
  return values.site?.key ?? cluster.racks.get(values.rack?.key)?.values.site?.key;
}

/** Returns the key of a node's fault domain for affinity rules: its site, or its rack if the design has no sites. */
export function faultDomainOf(cluster: Cluster, node: ClusterNode): string | undefined {
  return cluster.sites.all.length > 0 ? siteOf(cluster, node) : node.values.rack?.key;
}

export function hasFaultDomains(cluster: Cluster): boolean {
  return cluster.nodes.all.some((node) => faultDomainOf(cluster, node) !== undefined);
}

/** Checks whether two nodes are in different sites. Different sites can have separate subnets. */
export function areInDifferentSites(cluster: Cluster, one: ClusterNode, other: ClusterNode): boolean {
  const [site, another] = [siteOf(cluster, one), siteOf(cluster, other)];
  return site !== undefined && another !== undefined && site !== another;
}

/** Returns the sites of the nodes if there are several, as they are named. */
export function sitesOfNodes(cluster: Cluster): readonly string[] {
  const names = [...new Set(cluster.nodes.all.flatMap((node) => cluster.sites.get(siteOf(cluster, node))?.name ?? []))];
  return names.length > 1 ? names : [];
}

/** Returns the site that an expectation names after `on`. Without `site` before it, a name means a node or virtual machine first. */
export function expectedSiteOf(cluster: Cluster, term: ExpectTerm | undefined): Site | undefined {
  if (term?.kind !== 'state' || !term.on) return undefined;
  const key = term.on.name.text.toLowerCase();
  const computer = cluster.nodes.get(key) ?? cluster.virtualMachines.get(key);
  return computer && term.on.kind !== 'site' ? undefined : cluster.sites.get(key);
}
