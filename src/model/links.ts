/** The links between sites. Every pair of sites has one; it needs no declaration. */

import type { Cluster } from './cluster';
import type { Site } from './elements';

export interface SiteLink {
  readonly kind: 'link';
  /** `London to Leeds`. */
  readonly name: string;
  readonly key: string;
  /** In the order of the file. */
  readonly sites: readonly [Site, Site];
}

function linkOf(first: Site, second: Site): SiteLink {
  const name = `${first.name} to ${second.name}`;
  return { kind: 'link', name, key: name.toLowerCase(), sites: [first, second] };
}

/** Returns the link of each pair of sites, in the order of the file. */
export function siteLinks({ sites }: Cluster): readonly SiteLink[] {
  const all = sites.all.filter((site) => sites.get(site.key) === site);
  return all.flatMap((first, index) => all.slice(index + 1).map((second) => linkOf(first, second)));
}

/** Returns the link between two sites, by their keys in any order; undefined unless these are two declared sites. */
export function linkOfSites(
  { sites }: Cluster,
  one: string | undefined,
  other: string | undefined,
): SiteLink | undefined {
  const [first, second] = sites.all.filter(
    (site) => (site.key === one || site.key === other) && sites.get(site.key) === site,
  );
  return first && second && linkOf(first, second);
}

/** Returns `the link between London and Leeds`. */
export function describeLink({ sites: [first, second] }: SiteLink): string {
  return `the link between ${first.name} and ${second.name}`;
}
