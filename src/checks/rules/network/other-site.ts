/** The rule `network/other-site`, explained in docs/rules/network/other-site.md. */

import type { Fix } from '../../../language/declaration';
import { writeName } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import type { Adapter, ClusterNode } from '../../../model/elements';
import { siteOf } from '../../../model/sites';
import type { Ref } from '../../../model/values';
import { attributeIn, removeFromList } from '../../edits/text';
import { removeValues, setValueOf } from '../../edits/value-fixes';
import { elementsIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';

/** Finds nodes and adapters that list a network of a site in which the node is not. */
export const networkOfOtherSite: DeclarationRule = {
  code: 'network/other-site',
  severity: 'error',
  about: ['networks='],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    elementsIn(bound, 'node').flatMap(({ key, block }) => {
      const node = cluster.nodes.get(key);
      if (node?.block !== block) return [];
      return [node, ...node.adapters].flatMap((element) => remoteNetworksIn(cluster, node, element));
    }),
};

function remoteNetworksIn(cluster: Cluster, node: ClusterNode, element: ClusterNode | Adapter): readonly Found[] {
  return (element.values.networks ?? []).flatMap((listed) => {
    const network = node.remoteNetworks.includes(listed.key) ? cluster.networks.get(listed.key) : undefined;
    const site = network?.values.site;
    if (!network || !site) return [];
    const ownSite = cluster.sites.get(siteOf(cluster, node));
    const where = ownSite ? `is in site ${ownSite.name}` : 'has no site';
    const corrections = ownSite ? unlist(node, element, listed) : [setValueOf(node, 'site', writeName(site.name))];
    const stretched = removeValues(network, ['site']).map((fix) => ({
      ...fix,
      title: `Let ${network.name} reach every site`,
    }));
    return {
      message: `${node.name} ${where}, but lists network ${network.name}, which only exists in site ${site.name}.`,
      place: listed.place,
      related: [{ place: site.place, message: `The site of ${network.name} is set here.` }],
      fixes: [...corrections, ...stretched],
    };
  });
}

/** A list in `defaults` gets no fix, because the nodes of the other site need it. */
function unlist(
  node: ClusterNode,
  { block, declaration }: ClusterNode | Adapter,
  { name, place }: Ref,
): readonly Fix[] {
  const list = attributeIn(block, 'networks')?.value;
  if (declaration !== node.declaration || list?.kind !== 'list' || list.items.length < 2) return [];
  const item = list.items.find(({ span }) => span.start === place.span.start);
  const edit = item && removeFromList(declaration, list, item);
  return edit ? [{ title: `Remove ${name} from the list`, preferred: false, edits: [edit] }] : [];
}
