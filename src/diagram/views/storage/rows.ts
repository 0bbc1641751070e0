/** The rows of the Storage view, which go across all nodes: a title, a cell for each node, and what is unfolded. Sizes are in px. */

import { present } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import { locationKey } from '../../files';
import { mergeAlike, type MergedEntry } from '../../filter/merge';
import { ids } from '../../ids';
import { joinDetails } from '../../labels';
import { cardBlock, frame, stack, type LayoutBlock } from '../../layout/blocks';
import { naturalWidth, layOutText, type Card } from '../../layout/card';
import { stroke } from '../../paint/marks';
import { withoutPrefix } from '../abbreviation';
import { countDisks, elementCard, type OwnedDisk } from '../elements';
import { namesBehindCount } from '../image-names';
import { roleNoun, stateDetail } from '../roles';
import { unaffectedCard } from './boxes';
import { rowCells } from './cells';
import { matrixInset } from './columns';
import {
  contentList,
  contentsLink,
  describeDifferencing,
  describeSize,
  describeWitnessVote,
  formatVolumePaths,
  type DiskContent,
  describeLun,
  describeSharedFiles,
  fillBar,
} from './contents';
import type { Matrix, StorageRow } from './matrix';
import { nameOrCountNodes } from './ownership';
import { describeDegraded, describeResiliency } from './pools';
import { describePaths, describePossibleOwners } from './restrictions';
import { roleLine } from './role-line';
import { maxRows } from './row-form';
import { describePreviewedMove, markStorageCard } from './selection';
import { textBlock } from './text-block';

export const rowGap = 4;
/** Aligns a note with the name above it. */
const noteIndent = 23;
/** At the right of a title, for the glyph of its state. */
const glyphWidth = 23;
const barWidth = 44;
/** However many storages there are, each can have this many merged rows. */
const minMergedRows = 8;
/** In a narrower column, a cell has no words for a missing path, so the title has them. */
const minCellForWords = 70;

function describeOwners(disks: readonly OwnedDisk[], { input }: Matrix, prefix?: string): string {
  const owners = nameOrCountNodes(disks.map(({ owner }) => owner && withoutPrefix(owner, prefix)));
  const hasOneOwner = disks.every(({ owner }) => owner === disks[0]?.owner);
  const guest = disks[0] && input.stateView.guestClusterOf(disks[0].disk);
  return [owners && `${hasOneOwner ? 'owner' : 'owned by'} ${owners}`, guest && `in ${guest.name}`].join(' ').trim();
}

/** Adds to a title its owner, and what the cells do not show. The rest is for screen readers. */
function withCellFacts(title: Card, row: StorageRow, matrix: Matrix): Card {
  const { input, columns, form } = matrix;
  const { disks, users } = row;
  const hasCells = columns !== undefined && !disks.some(({ disk }) => input.stateView.guestClusterOf(disk));
  const hasWords = hasCells && columns.width >= minCellForWords;
  const origins = nameOrCountNodes(disks.map(({ from }) => from));
  const isCounted = hasCells && form.content === 'squares' && users.length > 1;
  const owners = describeOwners(disks, matrix, input.omittedPrefix);
  const wholeOwners = describeOwners(disks, matrix);
  const facts = [
    { text: owners, isShown: true },
    { text: owners === wholeOwners ? undefined : wholeOwners, isShown: false },
    { text: origins && `from ${origins}`, isShown: !hasCells },
    { text: title.detail, isShown: true },
    { text: isCounted ? formatCount(users.length, roleNoun(users)) : undefined, isShown: true },
    { text: joinDetails(describePaths(row, input), describePossibleOwners(disks, input)), isShown: !hasWords },
  ];
  const join = (isShown: boolean): string =>
    joinDetails(...facts.filter((fact) => fact.isShown === isShown).map(({ text }) => text));
  return { ...title, detail: join(true), description: join(false) };
}

/** Every Cluster Shared Volume has such a path, so it is only shown if the title stays on one line. */
function withSharedPath(title: Card, { disks: [first, second] }: StorageRow, width: number): Card {
  if (first?.kind !== 'shared_volume' || second) return title;
  const path = formatVolumePaths(first.disk);
  const longer = { ...title, detail: joinDetails(title.detail, path) };
  return naturalWidth(longer) <= width ? longer : { ...title, description: joinDetails(title.description, path) };
}

/** A row: its title with the link that unfolds it, its cells, and what is unfolded. */
function rowBlock(title: Card, row: StorageRow, contents: readonly DiskContent[], matrix: Matrix): LayoutBlock {
  const { input, columns } = matrix;
  const width = input.width - 2 * matrixInset;
  const [disk] = row.disks;
  const { link, isUnfolded } = contentsLink(title, contents, input);
  const linkWidth = link ? naturalWidth(link) : 0;
  const bar = disk && fillBar(disk.disk, contents, barWidth, input);
  const reserved = linkWidth + (bar ? barWidth + rowGap : 0);
  const degraded = disk && describeDegraded(disk, input);
  const files = isUnfolded ? [] : [...describeSharedFiles(contents), ...present(describeDifferencing(contents))];
  const titled = withSharedPath(withCellFacts({ ...title, bold: true }, row, matrix), row, width - reserved);
  const card = markStorageCard({ ...titled, description: joinDetails(titled.description, degraded, ...files) }, input);
  const text = layOutText(card, width, reserved);
  const notes = stack(
    [...present(degraded), ...files].map((note) => textBlock(note, 'text', width - noteIndent)),
    0,
  );
  const cellsTop = text.height - 2 + (notes.height > 0 ? notes.height + 2 : 0);
  // The rows that follow an unfolded one have the cells.
  const isHead = title.toggle?.unfolded === true;
  const cells = columns && !isHead ? rowCells(row, columns, matrix) : undefined;
  const inner = width - 2 * matrixInset;
  const names = isHead ? undefined : roleLine(row, inner, matrix);
  const below = stack(
    [names, isUnfolded ? contentList(contents, `contents:${row.id}`, inner, input) : undefined],
    rowGap,
  );
  const cellsBottom = cellsTop + (cells?.height ?? 2);
  const height = cellsBottom + (below.height > 0 ? below.height + 2 * rowGap : 0);
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    const middle = y + Math.round(text.height / 2);
    const right = x + width - glyphWidth;
    const cellArea = cells && { y: cellsTop, height: cells.height };
    canvas.cards.push({ ...card, x, y, width, height, text, marks: [], cells: cellArea });
    if (link) cardBlock(link, linkWidth).place(canvas, right - linkWidth, middle - 11);
    bar?.place(canvas, right - reserved, middle - 2);
    notes.place(canvas, x + noteIndent, y + text.height - 4);
    cells?.place(canvas, x, y + cellsTop);
    if (below.height === 0) return;
    canvas.marks.push(stroke(`M${x + 1} ${y + cellsBottom - 0.5}h${width - 2}`, 'line'));
    below.place(canvas, x + matrixInset, y + cellsBottom + rowGap);
  };
  return { width, height, place };
}

function diskTitle(owned: OwnedDisk, contents: readonly DiskContent[], { input }: Matrix): Card {
  const { id, disk, kind, name, state } = owned;
  const isPassthrough = contents[0]?.kind === 'passthrough';
  const isInGuest = input.stateView.guestClusterOf(disk) !== undefined;
  const role = input.ownership.roleOf(owned);
  return {
    ...elementCard(id, isPassthrough ? 'passthrough' : kind, name, state),
    roleId: role?.id,
    detail: joinDetails(
      state === 'degraded' ? undefined : stateDetail(state)?.detail,
      describePreviewedMove([owned], input.preview?.effects.get(role?.id ?? id), input),
      isPassthrough ? 'pass-through' : undefined,
      kind === 'shared_volume' ? undefined : formatVolumePaths(disk),
      describeResiliency(owned, input),
      describeLun(disk),
      describeSize(disk, contents),
      kind === 'witness' ? describeWitnessVote(input) : undefined,
      disk.values.clustered || isInGuest ? undefined : 'not clustered',
    ),
  };
}

function diskRow({ id, members, toggle }: MergedEntry<OwnedDisk>, matrix: Matrix): LayoutBlock {
  const { input } = matrix;
  const [first] = members;
  const { disk, kind, state, storage } = first;
  const isInGuest = input.stateView.guestClusterOf(disk) !== undefined;
  const keys = members.map((member) => member.disk.key);
  const users = isInGuest ? [] : input.ownership.usersOfAll(keys);
  const row: StorageRow = { id, disks: members, keys, users, storage: isInGuest ? undefined : storage };
  if (!toggle) {
    const contents = input.ownership.contentsOf(disk.key);
    return rowBlock(diskTitle(first, contents, matrix), row, contents, matrix);
  }
  const trouble = state === 'degraded' ? undefined : stateDetail(state)?.detail;
  const detail = joinDetails(
    trouble,
    describePreviewedMove(members, undefined, input),
    describeResiliency(first, input),
    namesBehindCount(members, input),
  );
  return rowBlock({ id, members, toggle, kind, name: countDisks(members), state, detail }, row, [], matrix);
}

/** Lays out the rows of a storage in their order. */
export function diskRows(disks: readonly OwnedDisk[], scope: string, matrix: Matrix): LayoutBlock {
  const { input, form } = matrix;
  const { ownership, stateView } = input;
  const isSteady = (disk: OwnedDisk): boolean =>
    disk.kind !== 'witness' && !ownership.affected.has(disk) && !ownership.isPinned(disk);
  const folded = form.foldsUnaffected ? disks.filter(isSteady) : [];
  const members = [...folded, ...ownership.usersOfAll(folded.map(({ disk }) => disk.key))];
  const fold = folded.length > 0 ? unaffectedCard(scope, { disks: folded, members }, input) : undefined;
  const shown = fold?.toggle?.unfolded === false ? disks.filter((disk) => !isSteady(disk)) : disks;
  const keyOf = (owned: OwnedDisk): string => {
    const { kind, state, from, disk } = owned;
    const changes = `${String(from !== undefined)}/${String(ownership.affected.has(owned))}`;
    const key = `${kind}/${state}/${changes}/${stateView.guestClusterOf(disk)?.key ?? ''}`;
    return joinDetails(key, describeResiliency(owned, input), describeDegraded(owned, input));
  };
  const ownersKeyOf = (owned: OwnedDisk): string =>
    [owned.owner, ownership.restrictedOwnersOf(owned)?.map(({ name }) => ids.node(name))].join();
  const rows = mergeAlike(shown, input, {
    scope,
    over: form.mergesRows ? 2 : Infinity,
    keyOf,
    finer: [ownersKeyOf, ({ owner }) => owner ?? ''],
    maxCards: Math.max(minMergedRows, maxRows / input.cluster.storages.all.length),
    keep: (disk) => ownership.isPinned(disk),
  }).map((entry) => diskRow(entry, matrix));
  return stack([fold && cardBlock(fold, input.width - 2 * matrixInset), ...rows], rowGap);
}

/** Files on local drives, on shares of other servers and on volumes that are not declared. */
export function rootsFrame(matrix: Matrix): LayoutBlock | undefined {
  const { input } = matrix;
  const { roots } = input.ownership;
  if (roots.length === 0) return undefined;
  const items = roots.map((root) => ({ ...root, id: `root:${root.name}`, key: locationKey(root) }));
  const rows = mergeAlike(items, input, { scope: 'roots', over: maxRows, keyOf: ({ detail }) => detail }).map(
    ({ id, members, toggle }) => {
      const [{ name, detail, key }] = members;
      const contents = toggle ? [] : input.ownership.contentsOf(key);
      const title: Card = {
        id,
        toggle,
        kind: 'volume',
        name: toggle ? formatCount(members.length, 'volume') : name,
        detail,
      };
      const keys = members.map((member) => member.key);
      const users = input.ownership.usersOfAll(keys);
      return rowBlock(title, { id, disks: [], keys, users, storage: undefined }, contents, matrix);
    },
  );
  return frame(
    { id: 'roots', kind: 'lane', name: 'Not on a declared disk', style: 'outline' },
    input.width,
    stack(rows, rowGap),
    { inset: matrixInset },
  );
}
