/** Decides which networks are shown first, and on their own, in a run. */

import type { Network } from '../../model/elements';
import type { ViewInput } from './input';

/** Whether the run changes the state of a network, or has disconnected a node from it. */
export function networkChanges({ key }: Network, { cluster, source, isDisconnected }: ViewInput): boolean {
  return (
    source.run?.changing.has(key) === true || cluster.nodes.all.some((node) => isDisconnected(node.key, 'network', key))
  );
}
