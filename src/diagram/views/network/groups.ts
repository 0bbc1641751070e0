/** Sorts the columns of the Network view by site or rack, and merges those that are cabled alike until they fit. */

import type { Location } from '../../../model/locations';
import { groupBy, sumBy } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import type { ShapeKind } from '../../diagram';
import { mergeAlike, type MergedEntry } from '../../filter/merge';
import { ids } from '../../ids';
import { formatNameRange, isNameRange, joinDetails } from '../../labels';
import type { Card } from '../../layout/card';
import { elementCard } from '../elements';
import { namesBehindCount, withImageNames } from '../image-names';
import type { ViewInput } from '../input';
import type { PreviewInput } from '../selection';
import type { Column, Port } from './columns';

/** Columns side by side. The heading is their site or rack. */
export interface ColumnGroup {
  readonly heading: Card | undefined;
  readonly columns: readonly Column[];
}

export interface Arrangement {
  readonly groups: readonly ColumnGroup[];
  /** The merged columns that the reader has unfolded. A click folds them again. */
  readonly unfolded: readonly Card[];
}

/** A merged column lists up to this many names that are not a range. */
const maxListed = 4;

/** Without several sites, racks are the headings. */
function locationsOf(columns: readonly Column[], hasRacks: boolean, input: ViewInput): readonly Location[] {
  if (input.sites.length > 1) return input.sites;
  const racks = input.cluster.racks.all.filter(({ key }) => columns.some(({ rack }) => rack === key));
  return hasRacks && racks.length > 1 ? racks : [];
}

/** Each direct cable is a line of its own, so an adapter counts by the other end of its cable. */
function portKey({ bus, adapter, cable, problem }: Port, { preview }: PreviewInput): string {
  if (!adapter) return joinDetails(bus, problem);
  const { id, name, detail, state, emphasis } = adapter;
  return joinDetails(name, cable, detail, state, emphasis, preview?.effects.get(id)?.level);
}

function alikeKey({ id, card, ports, isAffected }: Column, input: PreviewInput): string {
  const effect = input.preview?.effects.get(id)?.level;
  const own = joinDetails(card.kind, card.state, card.detail, effect, isAffected ? 'affected' : undefined);
  return [own, ...ports.map((port) => portKey(port, input)).toSorted()].join('/');
}

function namesOf(members: readonly Column[], input: ViewInput): string | undefined {
  const isListed = members.length <= maxListed && !isNameRange(members);
  return isListed ? members.map(({ name }) => name).join(', ') : namesBehindCount(members, withImageNames(input));
}

function mergedCard({ id, members, toggle }: MergedEntry<Column>, names: string | undefined): Card {
  const [{ card }] = members;
  const name = formatCount(members.length, card.kind);
  return {
    ...card,
    id,
    element: undefined,
    wholeName: undefined,
    members,
    toggle,
    name,
    detail: joinDetails(names, card.detail),
  };
}

function withRolesDown(card: Card, columns: readonly Column[], detailColor: Card['detailColor']): Card {
  const count = sumBy(columns, ({ rolesDown }) => rolesDown);
  if (count === 0) return card;
  return { ...card, detail: joinDetails(card.detail, `${formatCount(count, 'role')} down`), detailColor };
}

/** Returns the cards that can head merged columns, from the longest to the shortest. An image has no hover for the names. */
function mergedHeads(entry: MergedEntry<Column>, input: ViewInput): readonly [Card, ...Card[]] {
  const { members } = entry;
  const names = namesOf(members, input);
  // The names have the color of the detail, so the roles do not change it.
  const named = (text: string | undefined): Card =>
    withRolesDown(mergedCard(entry, text), members, members[0].card.detailColor);
  if (input.options.isImage === true) return [named(names)];
  const counted = withRolesDown(mergedCard(entry, undefined), members, 'failed');
  const shorter = [named(formatNameRange(members)), counted].map((card) => ({
    ...card,
    description: joinDetails(names, card.description),
  }));
  return [named(names), ...shorter];
}

/** The adapters of the first node stand for those of all. */
function mergedColumn(entry: MergedEntry<Column>, input: ViewInput): Column {
  const { id, members, toggle } = entry;
  const [first] = members;
  if (!toggle) return { ...first, card: withRolesDown(first.card, members, 'failed') };
  const [card, ...shorterCards] = mergedHeads(entry, input);
  const ports = first.ports.map((port): Port => {
    const { adapter } = port;
    if (!adapter) return port;
    const all = members.map(({ name }) => ({ id: ids.adapter(name, adapter.name) }));
    const merged = { id: `${id}>${adapter.id}`, element: undefined, members: all, toggle, description: port.cable };
    return { ...port, adapter: { ...adapter, ...merged } };
  });
  return { id, name: card.name, card, shorterCards, ports };
}

interface Merging {
  readonly kinds: readonly ShapeKind[];
  readonly hasRacks: boolean;
}

const narrowest: Merging = { kinds: ['server', 'node'], hasRacks: false };

/** From the most columns to the fewest. */
const mergings: readonly Merging[] = [
  { kinds: [], hasRacks: true },
  { kinds: ['server'], hasRacks: true },
  { kinds: ['server', 'node'], hasRacks: true },
];

function arrange(all: readonly Column[], { kinds, hasRacks }: Merging, input: PreviewInput): Arrangement {
  const { cluster, pinned, statuses } = input;
  const locations = locationsOf(all, hasRacks, input);
  const placeOf = (column: Column): Location | ShapeKind =>
    locations.find(({ kind, key }) => key === (kind === 'site' ? column.site : column.rack)) ?? column.card.kind;
  const byPlace = groupBy(all, placeOf);
  const headingOf = (location: Location): Card => {
    const nodes = (byPlace.get(location) ?? []).flatMap(({ card, name }) =>
      card.kind === 'node' ? (cluster.nodes.get(name.toLowerCase()) ?? []) : [],
    );
    const { kind, name } = location;
    const card = elementCard(ids[kind](name), kind, name, statuses.infrastructure.stateOfNodes(nodes));
    return { ...card, style: 'name', bold: true };
  };
  const keep = ({ card, ports }: Column): boolean =>
    !kinds.includes(card.kind) || ports.some(({ adapter }) => pinned.has(adapter?.element ?? ''));
  const unfolded: Card[] = [];
  const groups = (['outside', ...locations, 'node', 'storage', 'server'] as const).map((place): ColumnGroup => {
    const heading = typeof place === 'string' ? undefined : headingOf(place);
    const keyOf = (column: Column): string => alikeKey(column, input);
    const rule = { scope: `cabled:${heading?.id ?? ''}`, over: kinds.length > 0 ? 1 : Infinity, keyOf, keep };
    const entries = mergeAlike(byPlace.get(place) ?? [], input, rule);
    const open = entries.filter(({ toggle }) => toggle?.unfolded === true);
    unfolded.push(...open.map((entry) => mergedCard(entry, namesOf(entry.members, input))));
    const columns = entries.filter((entry) => !open.includes(entry)).map((entry) => mergedColumn(entry, input));
    return { heading, columns };
  });
  return { groups: groups.filter(({ columns }) => columns.length > 0), unfolded };
}

/** Returns the first arrangement that fits, or else the narrowest. What the reader has unfolded need not fit. */
export function arrangeColumns(
  columns: readonly Column[],
  fits: (groups: readonly ColumnGroup[]) => boolean,
  input: PreviewInput,
): Arrangement {
  const folded = { ...input, unfolded: new Set<string>() };
  const merging = mergings.find((candidate) => fits(arrange(columns, candidate, folded).groups));
  return arrange(columns, merging ?? narrowest, input);
}
