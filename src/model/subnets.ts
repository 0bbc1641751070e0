import type { Cluster } from './cluster';
import type { Network, Resource } from './elements';

/** An IP address, split at its dots or colons. */
interface Address {
  readonly parts: readonly number[];
  /** Number of bits in each part: 8 for IPv4, 16 for IPv6. */
  readonly bits: 8 | 16;
}

const octet = /^(?:25[0-5]|2[0-4]\d|[01]?\d?\d)$/;
const hextet = /^[\da-f]{1,4}$/i;

/** Parses an IPv4 or IPv6 address; undefined if it is invalid. */
function readAddress(text: string): Address | undefined {
  if (!text.includes(':')) {
    const parts = text.split('.');
    return parts.length === 4 && parts.every((part) => octet.test(part))
      ? { parts: parts.map(Number), bits: 8 }
      : undefined;
  }
  // `::` replaces all missing zeros. It can occur only once.
  const [before = [], after, ...more] = text.split('::').map((half) => (half === '' ? [] : half.split(':')));
  const missing = 8 - before.length - (after?.length ?? 0);
  const isComplete = after ? missing > 0 : missing === 0;
  const parts = [...before, ...Array.from({ length: Math.max(missing, 0) }, () => '0'), ...(after ?? [])];
  if (more.length > 0 || !isComplete || !parts.every((part) => hextet.test(part))) return undefined;
  return { parts: parts.map((part) => Number.parseInt(part, 16)), bits: 16 };
}

/** Checks whether an address is in a subnet such as `10.0.0.0/24`; undefined if one of them is invalid. */
export function isInSubnet(address: string, subnet: string): boolean | undefined {
  const [start = '', length = ''] = subnet.trim().split('/');
  const [own, first] = [readAddress(address.trim()), readAddress(start)];
  if (!own || !first || !/^\d{1,3}$/.test(length) || Number(length) > first.parts.length * first.bits) return undefined;
  if (own.bits !== first.bits) return false;
  return own.parts.every((part, index) => {
    const free = Math.min(Math.max((index + 1) * own.bits - Number(length), 0), own.bits);
    return part >> free === (first.parts[index] ?? 0) >> free;
  });
}

/** Returns the network of an IP address: the declared one, or else the first whose subnet contains it. */
export function networkOfAddress({ networks }: Cluster, resource: Resource): Network | undefined {
  if (resource.kind !== 'ip_address') return undefined;
  const { network, address } = resource.values;
  if (network) return networks.get(network.key);
  if (address === undefined) return undefined;
  return networks.all.find(({ values }) => values.subnet !== undefined && isInSubnet(address, values.subnet) === true);
}

/** Checks whether two subnets are valid and the same, however they are written. */
export function isSameSubnet(one: string, other: string): boolean {
  const [start = '', length] = one.trim().split('/');
  return Number(length) === Number(other.split('/')[1]) && isInSubnet(start, other) === true;
}
