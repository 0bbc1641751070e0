/** The rows of the Storage view, which go across all nodes: Cluster Shared Volumes, shares, and what is outside the cluster. */

import { present } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import { locationKey } from '../../files';
import { mergeAlike, type MergedEntry } from '../../filter/merge';
import { joinDetails } from '../../labels';
import { cardBlock, frame, stack, type LayoutBlock } from '../../layout/blocks';
import { naturalWidth, layOutText, type Card } from '../../layout/card';
import { stroke } from '../../paint/marks';
import { countDisks, elementCard, type OwnedDisk } from '../elements';
import { namesBehindCount } from '../image-names';
import { changedFirst, stateDetail } from '../roles';
import { unaffectedCard } from './boxes';
import { describePaths, listedCells, matrixCells, textBlock, type StorageColumns, type StorageRow } from './cells';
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
import type { StorageInput } from './ownership';
import { describeDegraded, describeResiliency } from './pools';
import { listedRoles, rolesByNode, rolesInGrid } from './role-list';
import { markStorageCard } from './selection';

/** All sizes are in px. */
const rowGap = 5;
/** Aligns a note with the name above it. */
const noteIndent = 23;
/** More disks are merged. */
const maxRows = 16;

/** Everything that the rows of one diagram share. */
export interface Matrix {
  readonly input: StorageInput;
  readonly columns: StorageColumns | undefined;
}

/** Checks whether the columns do not show the owner of a disk, so that its row has to name it. */
function namesOwner({ disk, owner }: OwnedDisk, { input, columns }: Matrix): boolean {
  return input.stateView.guestClusterOf(disk) !== undefined || (columns?.hasNames === false && owner !== undefined);
}

function describeDisk(owned: OwnedDisk, contents: readonly DiskContent[], matrix: Matrix): string {
  const [{ disk, kind, owner, from }, { input }] = [owned, matrix];
  const guest = input.stateView.guestClusterOf(disk);
  const paths = formatVolumePaths(disk);
  return joinDetails(
    namesOwner(owned, matrix) ? [owner && `owner ${owner}`, guest && `in ${guest.name}`].join(' ').trim() : paths,
    namesOwner(owned, matrix) ? from && `from ${from}` : undefined,
    describeResiliency(owned, input),
    describeLun(disk),
    describeSize(disk, contents),
    kind === 'witness' ? describeWitnessVote(input) : undefined,
    disk.values.clustered || guest ? undefined : 'not clustered',
  );
}

/** Names the roles below cells with counts. */
function roleList(
  row: StorageRow,
  isUnfolded: boolean,
  width: number,
  { input, columns }: Matrix,
): LayoutBlock | undefined {
  if (columns?.hasNames === true) return undefined;
  const entries = listedRoles(row, isUnfolded, input);
  return columns ? rolesByNode(entries, row, width, input) : rolesInGrid(entries, row, width, input);
}

/** A row: its title with the link that unfolds it, its cells, and what is unfolded. */
function rowBlock(
  title: Card,
  row: StorageRow,
  contents: readonly DiskContent[],
  width: number,
  matrix: Matrix,
): LayoutBlock {
  const { input, columns } = matrix;
  const id = `contents:${row.id}`;
  const { link, isUnfolded } = contentsLink(title, contents, input);
  const linkWidth = link ? naturalWidth(link) : 0;
  // Cells with counts have no space for words about paths.
  const place = columns?.hasNames === false ? 'detail' : 'description';
  const titled = { ...title, bold: true, [place]: joinDetails(title[place], describePaths(row, input)) };
  const degraded = row.disks[0] && describeDegraded(row.disks[0], input);
  const files = isUnfolded ? [] : [...describeSharedFiles(contents), ...present(describeDifferencing(contents))];
  const card = markStorageCard({ ...titled, description: joinDetails(titled.description, degraded, ...files) }, input);
  const text = layOutText(card, width, linkWidth);
  const bar = row.disks[0] && fillBar(row.disks[0].disk, contents, width - 2 * text.x, input);
  const notes = stack(
    [...present(degraded), ...files].map((note) => textBlock(note, 'text', width - noteIndent)),
    0,
  );
  const notesTop = text.height + (bar?.height ?? 0);
  const cellsTop = notesTop + (notes.height > 0 ? notes.height + 2 : 0);
  const isHead = title.toggle?.unfolded === true || (row.storage === undefined && row.users.length === 0);
  const cells = isHead ? undefined : columns ? matrixCells(row, columns, input) : listedCells(row, width, input);
  const inner = width - 2 * matrixInset;
  const roles = isHead ? undefined : roleList(row, isUnfolded, inner, matrix);
  const below = stack([roles, isUnfolded ? contentList(contents, id, inner, input) : undefined], rowGap);
  const cellsBottom = cellsTop + (cells?.height ?? 0);
  const height = cellsBottom + (below.height > 0 ? below.height + 2 * rowGap : 0);
  return {
    width,
    height,
    place: (canvas, x, y) => {
      canvas.cards.push({ ...card, x, y, width, height, text, marks: [] });
      if (link)
        cardBlock(link, linkWidth).place(canvas, x + width - 23 - linkWidth, y + Math.round(text.height / 2) - 11);
      bar?.place(canvas, x + text.x, y + text.height - 3);
      notes.place(canvas, x + noteIndent, y + notesTop - 4);
      cells?.place(canvas, x, y + cellsTop);
      if (below.height === 0) return;
      canvas.marks.push(stroke(`M${x + 1} ${y + cellsBottom - 0.5}h${width - 2}`, 'line'));
      below.place(canvas, x + matrixInset, y + cellsBottom + rowGap);
    },
  };
}

function diskRow({ id, members, toggle }: MergedEntry<OwnedDisk>, width: number, matrix: Matrix): LayoutBlock {
  const { input } = matrix;
  const [first] = members;
  const { disk, kind, name, state, storage } = first;
  const users = [...new Set(members.flatMap((one) => input.ownership.usersOf(one.disk.key)))];
  const isInGuest = input.stateView.guestClusterOf(disk) !== undefined;
  const row: StorageRow = {
    id,
    disks: members,
    keys: members.map((member) => member.disk.key),
    users: isInGuest ? [] : users,
    storage: isInGuest ? undefined : storage,
  };
  if (toggle) {
    const origins = new Set(members.map(({ from }) => from));
    const origin = origins.size === 1 ? (first.from ?? '') : formatCount(origins.size, 'node');
    const moved =
      first.from === undefined ? undefined : ({ detail: `from ${origin}`, detailColor: 'accent-text' } as const);
    const title: Card = {
      id,
      members,
      toggle,
      kind,
      name: countDisks(members),
      state,
      detail: joinDetails(describeResiliency(first, input), namesBehindCount(members, input)),
      ...((state === 'degraded' ? undefined : stateDetail(state)) ?? moved),
    };
    return rowBlock(title, row, [], width, matrix);
  }
  const contents = input.ownership.contentsOf(disk.key);
  const detail = describeDisk(first, contents, matrix);
  const isPassthrough = contents[0]?.kind === 'passthrough';
  const trouble = stateDetail(state);
  const title: Card = {
    ...elementCard(id, isPassthrough ? 'passthrough' : kind, name, state),
    detail: joinDetails(state === 'degraded' ? undefined : trouble?.detail, detail),
    detailColor: first.from !== undefined && namesOwner(first, matrix) ? 'accent-text' : undefined,
    description: first.owner === undefined || namesOwner(first, matrix) ? undefined : `owner ${first.owner}`,
  };
  return rowBlock(title, row, contents, width, matrix);
}

/** Lays out the rows of a storage. In a run, disks that change come first, then those whose roles do. */
export function diskRows(disks: readonly OwnedDisk[], scope: string, matrix: Matrix): LayoutBlock {
  const { input } = matrix;
  const { ownership, stateView } = input;
  const width = input.width - 2 * matrixInset;
  const rowsOf = (some: readonly OwnedDisk[], part: string): readonly LayoutBlock[] =>
    mergeAlike(some, input, {
      scope: part,
      over: ownership.shared.length > maxRows ? 2 : Infinity,
      keyOf: (owned) => {
        const { kind, state, from, disk } = owned;
        const key = `${kind}/${state}/${String(from !== undefined)}/${stateView.guestClusterOf(disk)?.key ?? ''}`;
        return joinDetails(key, describeResiliency(owned, input), describeDegraded(owned, input));
      },
      finer: [({ owner }) => owner ?? ''],
      maxCards: 8,
      keep: (disk) => ownership.isPinned(disk),
    }).map((entry) => diskRow(entry, width, matrix));
  const affected = changedFirst(
    disks.filter((disk) => ownership.affectedShared.has(disk)),
    (disk) => ownership.changes(disk),
  );
  const steady = disks.filter((disk) => !ownership.affectedShared.has(disk));
  const folded = input.foldsUnaffected ? steady.filter((disk) => !ownership.isPinned(disk)) : [];
  const members = [...folded, ...new Set(folded.flatMap(({ disk }) => ownership.usersOf(disk.key)))];
  const fold = folded.length > 0 ? unaffectedCard(scope, { disks: folded, members }, input) : undefined;
  const shown = fold?.toggle?.unfolded === false ? steady.filter((disk) => ownership.isPinned(disk)) : steady;
  return stack(
    [...rowsOf(affected, `${scope}/affected`), fold && cardBlock(fold, width), ...rowsOf(shown, scope)],
    rowGap,
  );
}

/** Files on local drives, on shares of other servers and on volumes that are not declared. */
export function rootsFrame(matrix: Matrix): LayoutBlock | undefined {
  const { input } = matrix;
  const { roots } = input.ownership;
  if (roots.length === 0) return undefined;
  const width = input.width - 2 * matrixInset;
  const items = roots.map((root) => ({ ...root, id: `root:${root.name}`, key: locationKey(root) }));
  const rows = mergeAlike(items, input, { scope: 'roots', over: maxRows, keyOf: ({ detail }) => detail }).map(
    ({ id, members, toggle }) => {
      const [{ name, detail, key }] = members;
      const users = [...new Set(members.flatMap((one) => input.ownership.usersOf(one.key)))];
      const contents = toggle ? [] : input.ownership.contentsOf(key);
      const title: Card = {
        id,
        toggle,
        kind: 'volume',
        name: toggle ? formatCount(members.length, 'volume') : name,
        detail,
      };
      const keys = members.map((member) => member.key);
      return rowBlock(title, { id, disks: [], keys, users, storage: undefined }, contents, width, matrix);
    },
  );
  return frame(
    { id: 'roots', kind: 'lane', name: 'Not on a declared disk', style: 'outline' },
    input.width,
    stack(rows, rowGap),
    { inset: matrixInset },
  );
}
