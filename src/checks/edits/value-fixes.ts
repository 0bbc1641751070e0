/** Fixes that replace one value. None is preferred, because each guesses what was meant. */

import type { Fix, Place } from '../../language/declaration';
import { durationUnits, sizeUnits, speedUnits } from '../../language/schema/units';
import { writeString } from '../../language/tokens';
import type { NumberValue } from '../../language/tree';
import { addressInSubnet, readAddress, readSubnet, subnetBoundary } from '../../model/addresses';
import type { Cluster } from '../../model/cluster';
import type { Network, Resource } from '../../model/elements';
import type { PathValue } from '../../model/values';
import { distinct } from '../../util/arrays';
import { attributeIn, removeKeepingComments, setAttribute, type BlockAt } from './text';
import { UnusedValues } from './unused-values';

export function replaceValue(place: Place, newText: string): Fix {
  return { title: `Change to ${newText}`, preferred: false, edits: [{ place, newText }] };
}

export function withoutPreference(fixes: readonly Fix[]): readonly Fix[] {
  return fixes.map((fix) => ({ ...fix, preferred: false }));
}

export function setValue(source: BlockAt, attribute: string, text: string): Fix {
  return { title: `Set ${attribute} to ${text}`, preferred: false, edits: [setAttribute(source, attribute, text)] };
}

/** Like `setValue`, with the name of the element in the title. A block in `defaults` has none. */
export function setValueOf(source: BlockAt & { readonly name?: string }, attribute: string, text: string): Fix {
  const fix = setValue(source, attribute, text);
  return source.name === undefined ? fix : { ...fix, title: `Set ${attribute} of ${source.name} to ${text}` };
}

/** Removes attributes. Returns no fix unless the block itself states them all. */
export function removeValues({ block, declaration }: BlockAt, attributes: readonly string[]): readonly Fix[] {
  const items = attributes.flatMap((attribute) => attributeIn(block, attribute) ?? []);
  if (items.length < attributes.length) return [];
  let end = 0;
  // Neighbors on one line both take the space between them.
  const edits = items
    .sort((first, second) => first.span.start - second.span.start)
    .map((item) => {
      const { place, newText } = removeKeepingComments(declaration, item.span);
      const span = { start: Math.max(end, place.span.start), end: place.span.end };
      end = span.end;
      return { place: { declaration, span }, newText };
    });
  return [{ title: `Remove ${attributes.join(' and ')}`, preferred: false, edits }];
}

/** Returns the number that a block states for an attribute. */
export function writtenNumber({ block }: BlockAt, attribute: string): NumberValue | undefined {
  const value = attributeIn(block, attribute)?.value;
  return value?.kind === 'number' ? value : undefined;
}

/** Values that differ by this factor probably differ in their unit. */
export const unitFactor = 30;

const minutesInHour = 60;

/** Keeps the number, and takes the nearest other unit with which the value fits. `ms` can also stand for minutes. */
export function changeUnit(source: BlockAt, attribute: string, fits: (value: number) => boolean): readonly Fix[] {
  const written = writtenNumber(source, attribute);
  if (!written) return [];
  return [sizeUnits, durationUnits, speedUnits].flatMap((table) => {
    const units = Object.entries<number>(table);
    const own = units.findIndex(([unit]) => unit.toLowerCase() === written.unit?.toLowerCase());
    const near = own < 0 ? [] : [-1, 1, -2, 2].map((step) => units[own + step]);
    const fitting = near.flatMap((unit) => (unit && fits(written.value * unit[1]) ? unit[0] : []));
    const mayMeanMinutes = units[own]?.[0] === 'ms' && written.value < minutesInHour && fitting.includes('m');
    const meant = distinct([...(mayMeanMinutes ? ['m'] : []), ...fitting.slice(0, 1)]);
    return meant.map((unit) => setValue(source, attribute, `${written.value}${unit}`));
  });
}

export function changeExtension({ text, place }: PathValue, extension: string): Fix {
  const newText = writeString(text.replace(/\.[^.\\]*$/, '') + extension);
  return { title: `Use a ${extension} file`, preferred: false, edits: [{ place, newText }] };
}

/** Gives a network an IPv4 subnet that no other has, near the subnet `near`. */
export function useFreeSubnet(cluster: Cluster, network: Network, near = ''): readonly Fix[] {
  const subnet = near.includes(':') ? undefined : new UnusedValues(cluster).subnet(near);
  return subnet === undefined ? [] : [setValue(network, 'subnet', writeString(subnet))];
}

/** The last numbers that are tried if an address cannot keep its own. Routers usually have lower ones. */
const otherHostNumbers = Array.from({ length: 240 }, (_, index) => index + 10);

/** Gives an IP address a free address in the subnet of a network, if possible with the same last numbers. */
export function useAddressIn(cluster: Cluster, resource: Resource, network: Network): readonly Fix[] {
  const addressOf = (other: Resource): string =>
    other.kind === 'ip_address' ? (other.values.address?.trim() ?? '') : '';
  const address = readAddress(addressOf(resource));
  const subnet = readSubnet(network.values.subnet ?? '');
  if (!subnet || address?.bits !== subnet.bits) return [];
  const used = new Set(cluster.resources.all.map(addressOf));
  for (const last of [...address.parts.slice(-1), ...otherHostNumbers]) {
    const text = addressInSubnet(subnet, address.parts.with(-1, last));
    const moved = readAddress(text);
    if (moved && !used.has(text) && !subnetBoundary(subnet, moved))
      return [setValue(resource, 'address', writeString(text))];
  }
  return [];
}
