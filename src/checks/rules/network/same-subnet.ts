/** The rule `network/same-subnet`, explained in docs/rules/network/same-subnet.md. */

import { areOneNetwork } from '../../../model/networks';
import { useFreeSubnet } from '../../edits/value-fixes';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule } from '../../rule';

/** Finds networks with the subnet of an earlier one: the cluster makes one network of them. */
export const sameSubnet: DesignRule = {
  code: 'network/same-subnet',
  severity: 'warning',
  checkAll: ({ cluster }) =>
    cluster.networks.all.flatMap((network, index) => {
      const { networks, profile } = cluster;
      const first = networks.all.slice(0, index).find((other) => areOneNetwork(other, network));
      if (!first) return [];
      const consequence = profile.usesAllAdaptersInSubnet
        ? 'It uses the adapters of both, but a failure of that network takes both down'
        : 'It uses only one adapter of each node, so they are a single path';
      return [
        {
          severity: profile.usesAllAdaptersInSubnet ? 'info' : 'warning',
          message: `${network.name} has the same subnet as ${first.name}: the cluster treats them as one network.`,
          detail: `${consequence}. Use another subnet, or declare one network.`,
          place: writtenValueOf(network, 'subnet'),
          fixes: useFreeSubnet(cluster, network, network.values.subnet),
          related: [
            { place: writtenValueOf(first, 'subnet'), message: `The subnet of ${first.name} is declared here.` },
          ],
        },
      ];
    }),
};
