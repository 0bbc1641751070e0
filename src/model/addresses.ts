/** Parses IP addresses and subnets, and calculates with them. */

/** An IP address, split at its dots or colons. */
export interface Address {
  readonly parts: readonly number[];
  /** Number of bits in each part: 8 for IPv4, 16 for IPv6. */
  readonly bits: 8 | 16;
}

const octet = /^(?:25[0-5]|2[0-4]\d|[01]?\d?\d)$/;
const hextet = /^[\da-f]{1,4}$/i;

/** Parses an IPv4 or IPv6 address; undefined if it is invalid. */
export function readAddress(text: string): Address | undefined {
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

/** Formats an address. Equal addresses give the same text. */
export function writeAddress({ parts, bits }: Address): string {
  if (bits === 8) return parts.join('.');
  return parts
    .map((part) => part.toString(16))
    .join(':')
    .replace(/(?:^|:)0(?::0)+(?::|$)/, '::');
}

/** A subnet with its address as written, which need not be its first. */
export interface Subnet extends Address {
  readonly prefixLength: number;
}

/** Parses a subnet such as `10.0.0.0/24`; undefined if it is invalid. */
export function readSubnet(text: string): Subnet | undefined {
  const [start = '', length = ''] = text.trim().split('/');
  const address = readAddress(start);
  if (!address || !/^\d{1,3}$/.test(length) || Number(length) > address.parts.length * address.bits) return undefined;
  return { parts: address.parts, bits: address.bits, prefixLength: Number(length) };
}

/** Returns the bits of a part that are not in the prefix. */
function hostMask({ bits, prefixLength }: Subnet, index: number): number {
  return (1 << Math.min(Math.max((index + 1) * bits - prefixLength, 0), bits)) - 1;
}

export function subnetContains(subnet: Subnet, { parts, bits }: Address): boolean {
  return (
    bits === subnet.bits && subnet.parts.every((part, index) => (part ^ (parts[index] ?? 0)) <= hostMask(subnet, index))
  );
}

/** Returns the prefix of a subnet with the remaining bits of `hostParts`; without these, its first address. */
export function addressInSubnet(subnet: Subnet, hostParts: readonly number[] = []): string {
  const parts = subnet.parts.map((part, index) => {
    const mask = hostMask(subnet, index);
    return (part & ~mask) | ((hostParts[index] ?? 0) & mask);
  });
  return writeAddress({ parts, bits: subnet.bits });
}

/** Returns the purpose of the first and the last address of an IPv4 subnet. A /31 has neither. */
export function subnetBoundary(subnet: Subnet, address: Address): 'network' | 'broadcast' | undefined {
  if (subnet.bits !== 8 || subnet.prefixLength > 30) return undefined;
  const text = writeAddress(address);
  if (text === addressInSubnet(subnet)) return 'network';
  return text === addressInSubnet(subnet, [255, 255, 255, 255]) ? 'broadcast' : undefined;
}

/** Link-local IPv6 addresses are not listed: a cluster uses them for heartbeats. */
const reservedRanges = Object.entries({
  'unspecified addresses': ['0.0.0.0/8', '::/128'],
  loopback: ['127.0.0.0/8', '::1/128'],
  'self-assigned addresses (APIPA)': ['169.254.0.0/16'],
  multicast: ['224.0.0.0/4', 'ff00::/8'],
  'future use': ['240.0.0.0/4'],
}).map(([purpose, subnets]) => ({ purpose, subnets: subnets.flatMap((subnet) => readSubnet(subnet) ?? []) }));

/** Returns what an address is reserved for; undefined if a computer can be given it. */
export function reservedPurposeOf(address: Address): string | undefined {
  return reservedRanges.find(({ subnets }) => subnets.some((subnet) => subnetContains(subnet, address)))?.purpose;
}
