/** The rule `network/switch-missing`, explained in docs/rules/network/switch-missing.md. */

import type { Cluster } from '../../../model/cluster';
import type { Network } from '../../../model/elements';
import { isConnected } from '../../../model/networks';
import { hasSwitch } from '../../../model/virtual-switches';
import { ofEach } from '../../../util/arrays';
import { useExistingSwitch, virtualSwitchPlace } from '../../edits/virtual-switches';
import { elementsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds networks with a virtual switch that none of their nodes has. Nodes without a list of switches are ignored. */
export const networkSwitchMissing: DeclarationRule = {
  code: 'network/switch-missing',
  severity: 'warning',
  about: ['network'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofEach(elementsIn(bound, 'network'), (network) =>
      ofEach(network.values.virtual_switches ?? [], (name) => missing(cluster, network, name)),
    ),
};

function missing({ nodes }: Cluster, network: Network, name: string): readonly Found[] {
  const connected = nodes.all.filter((node) => isConnected(node, network));
  if (connected.length === 0 || connected.some((node) => hasSwitch(node, name))) return [];
  return [
    {
      message: `No node on network ${network.name} has a virtual switch ${name}.`,
      detail:
        'Virtual machines do not move if a node loses the network. Correct the name, or add the switch to the nodes.',
      place: virtualSwitchPlace(network, name) ?? writtenValueOf(network, 'virtual_switches'),
      fixes: useExistingSwitch(network, name, connected),
    },
  ];
}
