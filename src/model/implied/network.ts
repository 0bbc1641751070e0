/** A design without networks counts as having one, which reaches all nodes and clients. */
import { createDocument } from '../../language/document';
import type { Cluster } from '../cluster';
import { readDesign } from '../design';
import type { Network } from '../elements';

let implied: readonly Network[] | undefined;

/** Returns the declared networks, or else the implied one. A guest cluster uses those of its hosts. */
export function effectiveNetworks({ networks, host }: Cluster): readonly Network[] {
  if (networks.all.length > 0 || host) return networks.all;
  implied ??= readDesign([createDocument('', 'network Implied')]).cluster.networks.all;
  return implied;
}

export function isImpliedNetwork(network: Network): boolean {
  return network === implied?.[0];
}

/** Returns `network LAN`, or `the network` if it is implied. */
export function describeNetwork(network: Network): string {
  return isImpliedNetwork(network) ? 'the network' : `network ${network.name}`;
}
