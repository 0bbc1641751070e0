/** The rule `design/placement-conflict`, explained in docs/rules/design/placement-conflict.md. */

import { writeName } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import type {
  AffinityRule,
  ClusterSettings,
  DeclaredNode,
  Group,
  Server,
  Storage,
  Switch,
} from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import { siteOf } from '../../../model/sites';
import type { Ref } from '../../../model/values';
import { ofEach, present } from '../../../util/arrays';
import { setValueOf } from '../../edits/value-fixes';
import { elementsIn, groupsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds settings that want a role, a device or the votes of the cluster in different places. */
export const placementConflict: DeclarationRule = {
  code: 'design/placement-conflict',
  severity: 'warning',
  about: ['preferred_site=', 'auto_failback=', 'affinity_rule', 'rack='],
  oncePerPlace: true,
  check: (bound, { cluster }) => [
    ...ofEach(groupsIn(bound), (group) => present(outsideOfSite(cluster, group) ?? awayFromFailback(group))),
    ...ofEach(elementsIn(bound, 'cluster'), (settings) => present(againstPreferredSite(cluster, settings))),
    ...ofEach(elementsIn(bound, 'affinity_rule'), (rule) => present(togetherInTwoSites(cluster, rule))),
    ...ofEach(['node', 'storage', 'switch', 'server'] as const, (kind) =>
      ofEach(elementsIn(bound, kind), (device) => present(inRackOfOtherSite(cluster, device))),
    ),
  ],
};

/** A node that is not declared, or has no site, is reported elsewhere. */
function areOutside(cluster: Cluster, nodes: readonly { readonly key: string }[], site: Ref): boolean {
  const isOutside = ({ key }: { readonly key: string }): boolean =>
    present(cluster.nodes.get(key)).some((node) => (siteOf(cluster, node) ?? site.key) !== site.key);
  return cluster.sites.spelling(site.key) !== undefined && nodes.length > 0 && nodes.every(isOutside);
}

function outsideOfSite(cluster: Cluster, role: Group): Found | undefined {
  const { preferred_site: site, preferred_owners: preferred = [], owner } = role.values;
  if (!site) return undefined;
  const prefers = `${role.name} prefers site ${site.name}`;
  const owners = possibleOwners(cluster, role);
  if (areOutside(cluster, owners, site))
    return { message: `${prefers}, but no node there can own it.`, place: site.place };
  const related = [{ place: site.place, message: 'The preferred site is set here.' }];
  const inSite = () => owners.filter((node) => siteOf(cluster, node) === site.key).map(({ name }) => writeName(name));
  if (areOutside(cluster, preferred, site)) {
    const fixes = [setValueOf(role, 'preferred_owners', `[${inSite().join(', ')}]`)];
    return {
      message: `${prefers}, but none of its preferred owners is there.`,
      place: writtenValueOf(role, 'preferred_owners'),
      related,
      fixes,
    };
  }
  if (!owner || !areOutside(cluster, [owner], site)) return undefined;
  const fixes = inSite()
    .slice(0, 1)
    .map((name) => setValueOf(role, 'owner', name));
  return {
    message: `${prefers}, but starts on ${owner.name} in another site.`,
    severity: 'hint',
    place: owner.place,
    related,
    fixes,
  };
}

function awayFromFailback(role: Group): Found | undefined {
  const { auto_failback, owner, preferred_owners: [first] = [] } = role.values;
  if (!auto_failback || !owner || !first || first.key === owner.key) return undefined;
  return {
    message: `${role.name} starts on ${owner.name}, but fails back to ${first.name}.`,
    severity: 'hint',
    place: owner.place,
    related: [{ place: first.place, message: `${first.name} is its first preferred owner.` }],
    fixes: [setValueOf(role, 'owner', writeName(first.name))],
  };
}

function againstPreferredSite(cluster: Cluster, { values }: ClusterSettings): Found | undefined {
  const { preferred_site: site, lower_quorum_priority_node: loser } = values;
  if (!site) return undefined;
  const voters = cluster.nodes.all.filter((node) => node.values.node_weight > 0);
  if (areOutside(cluster, voters, site))
    return { message: `The cluster prefers site ${site.name}, which has no node with a vote.`, place: site.place };
  const node = cluster.nodes.get(loser?.key);
  const isStretched = voters.some((voter) => areOutside(cluster, [voter], site));
  if (!loser || !node || !isStretched || siteOf(cluster, node) !== site.key) return undefined;
  return {
    message: `${node.name} is to lose its vote first, but is in the preferred site ${site.name}, whose nodes should keep theirs.`,
    place: loser.place,
    related: [{ place: site.place, message: 'The preferred site is set here.' }],
  };
}

function togetherInTwoSites(cluster: Cluster, rule: AffinityRule): Found | undefined {
  const { kind, groups = [] } = rule.values;
  if (kind !== 'same_node' && kind !== 'same_fault_domain') return undefined;
  const [first, ...others] = groups
    .flatMap(({ key }) => present(cluster.groups.get(key)))
    .filter(({ values }) => values.preferred_site);
  const other = others.find(({ values }) => values.preferred_site?.key !== first?.values.preferred_site?.key);
  if (!first || !other) return undefined;
  return {
    message: `${rule.name} keeps ${first.name} and ${other.name} together, but they prefer different sites.`,
    place: writtenValueOf(rule, 'kind'),
    related: [first, other].map((role) => ({
      place: writtenValueOf(role, 'preferred_site'),
      message: `${role.name} prefers this site.`,
    })),
  };
}

function inRackOfOtherSite(
  { racks, sites }: Cluster,
  device: DeclaredNode | Storage | Switch | Server,
): Found | undefined {
  const { site, rack } = device.values;
  const other = racks.get(rack?.key)?.values.site;
  if (!site || !rack || !other || other.key === site.key || !sites.get(site.key) || !sites.get(other.key))
    return undefined;
  return {
    message: `${device.name} is in site ${site.name}, but its rack ${rack.name} is in site ${other.name}.`,
    place: writtenValueOf(device, 'rack'),
    related: [{ place: other.place, message: `The site of ${rack.name} is set here.` }],
    fixes: racks.all
      .filter(({ values }) => values.site?.key === site.key)
      .map(({ name }) => setValueOf(device, 'rack', writeName(name))),
  };
}
