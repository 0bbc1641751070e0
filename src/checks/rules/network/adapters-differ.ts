/** The rule `network/adapters-differ`, explained in docs/rules/network/adapters-differ.md. */

import type { Fix } from '../../../language/declaration';
import { writeName } from '../../../language/tokens';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Cluster } from '../../../model/cluster';
import type { ClusterNode } from '../../../model/elements';
import { isConnected } from '../../../model/networks';
import { hasKnownNetworks } from '../../../model/single-paths';
import { formatList } from '../../../util/text';
import { attributeIn, setAttribute } from '../../edits/text';
import { elementsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds nodes whose list of networks contradicts their adapters. */
export const adaptersDiffer: DeclarationRule = {
  code: 'network/adapters-differ',
  severity: 'error',
  about: ['networks='],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    elementsIn(bound, 'node').flatMap(({ key, block }) => {
      const node = cluster.nodes.get(key);
      return node?.block === block ? contradictions(cluster, node, bound) : [];
    }),
};

function contradictions(cluster: Cluster, node: ClusterNode, { defaults }: BoundDeclaration): readonly Found[] {
  const listed = node.values.networks;
  if (!listed?.every(({ key }) => cluster.networks.get(key) && !node.remoteNetworks.includes(key))) return [];
  if (!node.adapters.every((adapter) => hasKnownNetworks(cluster, adapter))) return [];
  const connected = cluster.networks.all.filter((network) => isConnected(node, network));
  const unlisted = connected.filter(({ key }) => !listed.some((one) => one.key === key));
  const uncabled = listed.filter((network) => !isConnected(node, network));
  const namesOf = (networks: readonly { readonly name: string }[]): string =>
    formatList(networks.map(({ name }) => name));
  const problems = [
    ...(uncabled.length > 0 ? [`lists ${namesOf(uncabled)}, for which it has no adapter`] : []),
    ...(unlisted.length > 0 ? [`has an adapter for ${namesOf(unlisted)}, which its networks leave out`] : []),
  ];
  if (problems.length === 0) return [];
  const isOwn = attributeIn(node.block, 'networks') !== undefined;
  const fix: Fix = {
    title: `Take the networks of ${node.name} from its adapters`,
    preferred: false,
    edits: [setAttribute(node, 'networks', `[${connected.map(({ name }) => writeName(name)).join(', ')}]`)],
  };
  return [
    {
      message: `${node.name} ${problems.join(', and ')}.`,
      detail: 'The adapters decide which networks a node is connected to.',
      place: writtenValueOf(isOwn ? node : (defaults.blocks.get('node') ?? node), 'networks'),
      fixes: [fix],
    },
  ];
}
