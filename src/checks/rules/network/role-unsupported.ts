/** The rule `network/role-unsupported`, explained in docs/rules/network/role-unsupported.md. */

import { setAttribute } from '../../edits/text';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule } from '../../rule';

/** Finds networks for clients only, a role that Windows defines but does not support. */
export const roleUnsupported: DesignRule = {
  code: 'network/role-unsupported',
  severity: 'warning',
  checkAll: ({ cluster }) =>
    cluster.networks.all
      .filter(({ values }) => values.role === 'client')
      .map((network) => ({
        message: `Windows does not support the role client of network ${network.name}.`,
        detail: 'A network for clients also carries cluster communication: use cluster_and_client.',
        place: writtenValueOf(network, 'role'),
        fixes: [
          {
            title: `Change the role of ${network.name} to cluster_and_client`,
            preferred: true,
            edits: [setAttribute(network, 'role', 'cluster_and_client')],
          },
        ],
      })),
};
