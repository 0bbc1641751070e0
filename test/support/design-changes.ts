/** The changes to a design that the laws are about: other names, another order, and facts left out. */
import { blockSchema } from '../../src/language/schema/schema';
import type { UnknownFact } from '../../src/language/schema/types';
import type { Span } from '../../src/language/span';
import type { Item } from '../../src/language/tree';
import type { Cluster } from '../../src/model/cluster';
import { groupBy } from '../../src/util/arrays';
import { blocksIn } from './blocks';
import { clusterOf } from './design';

/** Returns a text without some parts, which are in its order. */
export function without(text: string, offset: number, spans: readonly Span[]): string {
  return spans.reduceRight((rest, { start, end }) => rest.slice(0, offset + start) + rest.slice(offset + end), text);
}

/** Returns a list in the order of some numbers. */
export function shuffled<T>(list: readonly T[], choices: readonly number[]): readonly T[] {
  const rankOf = (one: T): number => choices[list.indexOf(one) % choices.length] ?? 0;
  return list.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** With binary numbers, the new names contain each other. */
const purposes = ['iSCSI', 'SMB', 'FC', 'VM'];

export function newNames(text: string, choices: readonly number[]): ReadonlyMap<string, string> {
  const declared = blocksIn(text).flatMap(({ block: { keyword, label } }) =>
    label && keyword.text !== 'cluster' && blockSchema(keyword.text)?.label === 'name' ? label.text : [],
  );
  const names = shuffled([...new Set(declared)], choices);
  return new Map(names.map((name, at) => [name, `${purposes[at % 4] ?? ''}${((at >> 2) + 1).toString(2)}`]));
}

export function renamed(text: string, names: ReadonlyMap<string, string>): string {
  return text.replace(/type = "[^"]*"|\w+\b(?!:)/g, (word) => names.get(word) ?? word);
}

export function reordered(text: string, choices: readonly number[]): string {
  const declarations = blocksIn(text).flatMap(({ block: { span }, parent, offset }) =>
    parent ? [] : text.slice(offset + span.start, offset + span.end),
  );
  return shuffled(declarations, choices).join('\n');
}

interface Omission {
  /** `node.site` */
  readonly what: string;
  readonly fact: UnknownFact;
  readonly text: string;
}

function factOf(keyword: string, item: Item): UnknownFact | false {
  if (item.kind === 'block') return item.keyword.text === 'vhd' && 'files';
  const attribute = item.kind === 'attribute' ? blockSchema(keyword)?.attributes[item.name.text] : undefined;
  return attribute !== undefined && 'unknownIfAbsent' in attribute && attribute.unknownIfAbsent;
}

/** A virtual switch that is left in one of its networks is not unknown: the design then says that it is only there. */
function withoutPlacedSwitches(text: string): string {
  return text.replace(/^(network .*?)virtual_switches = \[.*?\]/gm, '$1');
}

/**
 * Files that are not named count as on the storage that the design declares. A share of a node, server or virtual machine
 * is only declared by its paths, so a design without them lacks that place.
 */
function isOnShareOfComputer(text: string, { nodes, servers, virtualMachines }: Cluster): boolean {
  return [...nodes.all, ...servers.all, ...virtualMachines.all].some(({ name }) => text.includes(`"\\\\${name}\\`));
}

/** Files are left out all at once. A virtual machine with a configuration resource has more of them elsewhere. */
export function omissionsIn(text: string): readonly Omission[] {
  const cluster = clusterOf(text);
  return blocksIn(text).flatMap(({ block: { keyword, items, span }, offset }) => {
    const nameOf = (item: Item): string => (item.kind === 'attribute' ? item.name.text : 'files');
    const unknown = items.filter((item) => factOf(keyword.text, item));
    const hasOtherFiles = items.some((item) => nameOf(item) === 'configuration');
    const keepsFiles =
      hasOtherFiles || isOnShareOfComputer(text.slice(offset + span.start, offset + span.end), cluster);
    const parts = groupBy(unknown, (item) => (factOf(keyword.text, item) === 'files' ? 'files' : nameOf(item)));
    return [...parts].flatMap(([name, some]) => {
      const fact = factOf(keyword.text, some[0]);
      const spans = some.map((item) => item.span);
      if (!fact || (fact === 'files' && keepsFiles)) return [];
      const what = `${keyword.text}.${name}`;
      const less = what === 'network.virtual_switches' ? withoutPlacedSwitches(text) : without(text, offset, spans);
      return { what, fact, text: less };
    });
  });
}
