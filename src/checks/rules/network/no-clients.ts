/** The rule `network/no-clients`, explained in docs/rules/network/no-clients.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { hasAdapters, nodesWithoutClients } from '../../../model/cabling';
import { isCablingValid } from '../../../model/single-paths';
import { usesClientNetworks } from '../../../model/virtual-switches';
import { mayMissSome } from '../../queries/unparsed';
import type { DesignRule } from '../../rule';

/** Finds nodes that have no client network, although other nodes do. */
export const noClients: DesignRule = {
  code: 'network/no-clients',
  severity: 'warning',
  checkAll: (design) => {
    const { cluster } = design;
    const nodes = nodesWithoutClients(cluster);
    if (nodes.length === 0 || !isCablingValid(cluster) || mayMissSome(design, 'adapter')) return [];
    // Virtual machines that name the network of their virtual switch are reported by `vm/switch-missing`.
    if (!cluster.groups.all.some((group) => usesClientNetworks(cluster, group))) return [];
    const [lack, remedy] = hasAdapters(cluster)
      ? ['no adapter connects it to a switch on a client network', 'Add such an adapter.']
      : ['it has no client network', 'Connect it to one.'];
    return nodes.map((node) => ({
      message: `Clients cannot reach ${node.name}: ${lack}.`,
      detail: `Roles on it are unreachable, and none fails over to it. ${remedy}`,
      place: blockHeaderOf(node),
    }));
  },
};
