/** Questions about the links between sites. What is in no site is in a third place, and needs no link. */
import type { ClusterNode, Server, Storage } from '../../model/elements';
import { siteOf } from '../../model/sites';
import type { Engine } from '../state/engine';

type Located = ClusterNode | Server | Storage;

/** Checks whether the link between two sites is down. A third site does not forward their traffic. */
export function areSitesDisconnected({ faults }: Engine, one: string | undefined, other: string | undefined): boolean {
  if (one === other) return false;
  for (const { sites } of faults.siteLinks.values())
    if (sites.every(({ key }) => key === one || key === other)) return true;
  return false;
}

/** Checks whether two elements are in sites whose link is down. */
export function lackSiteLink(engine: Engine, one: Located | undefined, other: Located | undefined): boolean {
  if (engine.faults.siteLinks.size === 0 || !one || !other) return false;
  return areSitesDisconnected(engine, siteOf(engine.cluster, one), siteOf(engine.cluster, other));
}

/** Checks whether a node is in the site that loses a tie after the failure of a link: the one that the action names second. */
export function losesTie({ cluster, faults }: Engine, node: ClusterNode): boolean {
  const site = siteOf(cluster, node);
  for (const { sites, first } of faults.siteLinks.values())
    if (site !== first && sites.some(({ key }) => key === site)) return true;
  return false;
}
