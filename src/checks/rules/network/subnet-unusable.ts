/** The rule `network/subnet-unusable`, explained in docs/rules/network/subnet-unusable.md. */

import type { Fix } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import {
  addressInSubnet,
  readSubnet,
  reservedPurposeOf,
  subnetContains,
  writeAddress,
  type Subnet,
} from '../../../model/addresses';
import type { Cluster } from '../../../model/cluster';
import type { Network } from '../../../model/elements';
import { carriesHeartbeats, isConnected } from '../../../model/networks';
import { countOf } from '../../../util/text';
import { setValue, useFreeSubnet } from '../../edits/value-fixes';
import { formatSomeNames } from '../../phrases';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule, Found } from '../../rule';

interface NetworkSubnet {
  readonly network: Network;
  readonly subnet: Subnet;
}

type Problem = Omit<Found, 'place'> | undefined;

/** Finds subnets that are reserved, overlap others, or have a prefix length that does not fit. */
export const subnetUnusable: DesignRule = {
  code: 'network/subnet-unusable',
  severity: 'warning',
  checkAll: ({ cluster }) => {
    const all = cluster.networks.all.flatMap((network) => {
      const subnet = readSubnet(network.values.subnet ?? '');
      return subnet ? [{ network, subnet }] : [];
    });
    return all.flatMap((own) => {
      const problem =
        reserved(cluster, own) ?? overlapping(cluster, own, all) ?? tooSmall(cluster, own) ?? misaligned(own);
      return problem ? [{ ...problem, place: writtenValueOf(own.network, 'subnet') }] : [];
    });
  },
};

function setSubnet(network: Network, subnet: Subnet): Fix {
  return setValue(network, 'subnet', writeString(`${addressInSubnet(subnet)}/${subnet.prefixLength}`));
}

/** The link to a management controller often has a self-assigned address, so unused networks are skipped. */
function reserved(cluster: Cluster, { network, subnet }: NetworkSubnet): Problem {
  const purpose = reservedPurposeOf(subnet);
  if (purpose === undefined || !carriesHeartbeats(network)) return undefined;
  return {
    message: `The subnet of ${network.name} is reserved for ${purpose}.`,
    detail: 'Give its adapters addresses from a private range.',
    fixes: useFreeSubnet(cluster, network),
  };
}

/** Reported at the larger subnet: one wrong prefix length can cover many others. */
function overlapping(cluster: Cluster, { network, subnet }: NetworkSubnet, all: readonly NetworkSubnet[]): Problem {
  const inner = all.filter(
    (other) => other.subnet.prefixLength > subnet.prefixLength && subnetContains(subnet, other.subnet),
  );
  const [first] = inner;
  if (!first) return undefined;
  const narrowed = { ...subnet, prefixLength: first.subnet.prefixLength };
  // Narrowing a usual /24 would cut off its addresses.
  const canNarrow = subnet.prefixLength !== 24 && !inner.some((other) => subnetContains(narrowed, other.subnet));
  return {
    message: `The subnet of ${network.name} overlaps that of ${formatSomeNames(inner.map((other) => other.network))}.`,
    detail: 'Traffic for one network can leave through the adapter of the other.',
    related: inner.map((other) => ({
      place: writtenValueOf(other.network, 'subnet'),
      message: `The subnet of ${other.network.name} is declared here.`,
    })),
    fixes: [
      ...(canNarrow ? [setSubnet(network, narrowed)] : []),
      ...(inner.length > 1 ? [] : useFreeSubnet(cluster, first.network, first.network.values.subnet)).map((fix) => ({
        ...fix,
        title: `${fix.title} in ${first.network.name}`,
      })),
    ],
  };
}

function tooSmall({ nodes }: Cluster, { network, subnet }: NetworkSubnet): Problem {
  const size = 2 ** (subnet.parts.length * subnet.bits - subnet.prefixLength);
  const usable = size > 2 ? size - 2 : size;
  const needed = nodes.all.filter((node) => isConnected(node, network)).length;
  if (usable >= needed) return undefined;
  return {
    message: `The subnet of ${network.name} has ${countOf(usable, 'address', 'addresses')} for ${needed} nodes.`,
    fixes: [setSubnet(network, { ...subnet, prefixLength: subnet.bits === 8 ? 24 : 64 })],
  };
}

function misaligned({ network, subnet }: NetworkSubnet): Problem {
  const [written, start] = [writeAddress(subnet), addressInSubnet(subnet)];
  if (written === start) return undefined;
  return {
    severity: 'info',
    message: `With the prefix length ${subnet.prefixLength}, the subnet of ${network.name} begins at ${start}, not at ${written}.`,
    fixes: [setSubnet(network, subnet)],
  };
}
