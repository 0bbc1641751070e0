/** Decides which networks are shown first, and on their own, in a run. */

import type { Network } from '../../model/elements';
import type { ViewInput } from './input';

/** Whether the run changes the state of a network, or has disconnected a node from it. */
export function networkChanges(network: Network, { cluster, source, statuses }: ViewInput): boolean {
  return (
    source.run?.changing.has(network.key) === true ||
    cluster.nodes.all.some((node) => statuses.infrastructure.isDisconnected(node, network))
  );
}
