/** The Storage view: one matrix, in which nodes are columns and disks are rows inside their storage. */

import type { Storage } from '../../model/elements';
import { wholeStoragesOf } from '../../model/needs/storage';
import { unique, groupBy } from '../../util/arrays';
import { formatCount, formatList, formatSome } from '../../util/text';
import { locationKey, type PathRoot } from '../files';
import { mergeAlike, type MergedEntry } from '../filter/merge';
import { formatNameRange, joinDetails, formatBytes, formatUsage } from '../labels';
import { cardBlock, cardGrid, frame, stack, type LayoutBlock } from '../layout/blocks';
import { naturalWidth, layOutText, withListLines, type Card } from '../layout/card';
import { legend, type LegendItem } from '../layout/legend';
import { filledBox, pathRing, stroke } from '../paint/marks';
import { stateGlyph, stateLook } from '../paint/states';
import { panelInk } from '../paint/theme';
import {
  countDisks,
  diskNoun,
  ownedDisksOf,
  elementCard,
  hasPathToCopy,
  storageCard,
  votesOf,
  type OwnedDisk,
} from './elements';
import type { View, ViewInput } from './input';
import { diskReplicaCards } from './replicas';
import { replicationArrows } from './storage-replication';
import { roleCard, roleKey, roleOf, rolesOf, stateDetail, type Role } from './roles';
import {
  describePaths,
  listedCells,
  matrixCells,
  minOwnerColumn,
  type StorageColumns,
  type StorageRow,
} from './storage-cells';
import { columnHeads, matrixInset, storageColumnsOf } from './storage-columns';
import {
  contentList,
  describeSpace,
  diskContentsOf,
  countContents,
  locationsOf,
  mountPointsOf,
} from './storage-contents';

/** All sizes are in px. */
const rowGap = 5;
/** Up to this many roles have cards of their own below cells that hold only counts. */
const maxAlwaysListed = 4;
/** More disks are merged. */
const maxRows = 16;

/** Everything that the rows of one diagram share. */
interface Matrix {
  readonly input: ViewInput;
  readonly columns: StorageColumns | undefined;
  /** The roles that use each location, by its key. */
  readonly users: ReadonlyMap<string, readonly Role[]>;
  readonly mountPoints: ReturnType<typeof mountPointsOf>;
}

/** Checks whether the columns do not show the owner of a disk, so that its row has to name it. */
function namesOwner({ disk, owner }: OwnedDisk, { input, columns }: Matrix): boolean {
  return input.stateView.guestClusterOf(disk) !== undefined || (columns?.hasNames === false && owner !== undefined);
}

function describeDisk(owned: OwnedDisk, usedBytes: number, matrix: Matrix): string {
  const [{ disk, kind, owner = 'none' }, { input }] = [owned, matrix];
  const { size: bytes, clustered } = disk.values;
  const guest = input.stateView.guestClusterOf(disk);
  const paths = disk.volumes.flatMap(({ path }) => path?.text ?? []).join(', ');
  return joinDetails(
    namesOwner(owned, matrix) ? `owner ${owner}${guest ? ` in ${guest.name}` : ''}` : paths,
    bytes === undefined ? undefined : usedBytes > 0 ? formatUsage(usedBytes, bytes) : formatBytes(bytes),
    kind === 'witness' ? (votesOf(input).hasWitnessVote ? 'has a vote' : 'has no vote now') : undefined,
    clustered || guest ? undefined : 'not clustered',
  );
}

/** Names the roles below cells with counts. Of many roles in a run, a folded row names the affected ones. */
function roleList(
  row: StorageRow,
  isUnfolded: boolean,
  width: number,
  { input, columns }: Matrix,
): LayoutBlock | undefined {
  if (columns?.hasNames === true) return undefined;
  const isComplete = isUnfolded || !input.source.run || row.users.length <= maxAlwaysListed;
  const roles = isComplete ? row.users : row.users.filter(({ id, isAffected }) => isAffected || input.pinned.has(id));
  const over = isUnfolded ? 12 : maxAlwaysListed;
  const cards = mergeAlike(roles, input, { scope: `roles:${row.id}`, over, keyOf: roleKey }).map((entry): Card => {
    const card = roleCard(entry, input.cluster);
    return entry.toggle
      ? withListLines(card, input.source.run || row.disks.length > 1 ? 1 : 4)
      : {
          ...card,
          id: `${row.id}>${card.id}`,
          detail: joinDetails(describeSpace(entry.members[0].info, row.keys, input.cluster), card.description),
          description: undefined,
          detailColor: card.style === 'moved' ? 'accent-text' : undefined,
        };
  });
  return cardGrid(cards, width);
}

/** A row: its title with the link that unfolds it, its cells, and what is unfolded. */
function rowBlock(
  title: Card,
  row: StorageRow,
  contents: ReturnType<typeof diskContentsOf>,
  width: number,
  matrix: Matrix,
): LayoutBlock {
  const { input, columns } = matrix;
  const id = `contents:${row.id}`;
  const isUnfolded = input.unfolded.has(id) || input.options.unmerged === true;
  const canUnfold = !title.toggle && contents.length > 0;
  const link: Card = {
    id,
    kind: 'lane',
    name: countContents(contents),
    style: 'link',
    description: `on ${title.name}`,
    toggle: { id, unfolded: isUnfolded },
  };
  const linkWidth = canUnfold ? naturalWidth(link) : 0;
  const card: Card = { ...title, bold: true, description: joinDetails(title.description, describePaths(row, input)) };
  const text = layOutText(card, width, linkWidth);
  const isHead = title.toggle?.unfolded === true || (row.storage === undefined && row.users.length === 0);
  const cells = isHead ? undefined : columns ? matrixCells(row, columns, input) : listedCells(row, width, input);
  const inner = width - 2 * matrixInset;
  const roles = isHead ? undefined : roleList(row, canUnfold && isUnfolded, inner, matrix);
  const below = stack([roles, canUnfold && isUnfolded ? contentList(contents, id, inner, input) : undefined], rowGap);
  const cellsBottom = text.height + (cells?.height ?? 0);
  const height = cellsBottom + (below.height > 0 ? below.height + 2 * rowGap : 0);
  return {
    width,
    height,
    place: (canvas, x, y) => {
      canvas.cards.push({ ...card, x, y, width, height, text, marks: [] });
      if (canUnfold)
        cardBlock(link, linkWidth).place(canvas, x + width - 23 - linkWidth, y + Math.round(text.height / 2) - 11);
      cells?.place(canvas, x, y + text.height);
      if (below.height === 0) return;
      canvas.marks.push(stroke(`M${x + 1} ${y + cellsBottom - 0.5}h${width - 2}`, 'line'));
      below.place(canvas, x + matrixInset, y + cellsBottom + rowGap);
    },
  };
}

function diskRow(
  { id, members, toggle }: MergedEntry<OwnedDisk>,
  storage: Storage | undefined,
  width: number,
  matrix: Matrix,
): LayoutBlock {
  const { input, users: usersOf, mountPoints } = matrix;
  const [first] = members;
  const { disk, kind, name, state } = first;
  const users = [...new Set(members.flatMap((one) => usersOf.get(one.disk.key) ?? []))];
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
      detail: formatNameRange(members),
      ...(stateDetail(state) ?? moved),
    };
    return rowBlock(title, row, [], width, matrix);
  }
  const contents = diskContentsOf(disk.key, disk, users, mountPoints.get(disk.key) ?? [], input.cluster);
  const detail = describeDisk(
    first,
    contents.reduce((sum, { bytes }) => sum + bytes, 0),
    matrix,
  );
  const isPassthrough = contents[0]?.kind === 'passthrough';
  const trouble = stateDetail(state);
  const title = {
    ...elementCard(id, isPassthrough ? 'passthrough' : kind, name, state),
    detail: joinDetails(trouble?.detail, detail),
    description: first.owner === undefined || namesOwner(first, matrix) ? undefined : `owner ${first.owner}`,
  };
  return rowBlock(title, row, contents, width, matrix);
}

function storageFrame(storage: Storage | undefined, disks: readonly OwnedDisk[], matrix: Matrix): LayoutBlock {
  const { input } = matrix;
  const base: Card = storage ? storageCard(storage, input) : { id: 'no storage', kind: 'lane', name: 'No storage' };
  const isUsedBySelection = ({ disk }: OwnedDisk): boolean =>
    input.pinned.size > 0 && (matrix.users.get(disk.key)?.some(({ id }) => input.pinned.has(id)) ?? false);
  const entries = mergeAlike(disks, input, {
    scope: base.id,
    over: input.cluster.disks.all.length > maxRows ? 2 : Infinity,
    keyOf: ({ kind, state, from, disk }) =>
      `${kind}/${state}/${String(from !== undefined)}/${input.stateView.guestClusterOf(disk)?.key ?? ''}`,
    finer: [({ owner }) => owner ?? ''],
    maxCards: 8,
    keep: isUsedBySelection,
  });
  const rows = entries.map((entry) => diskRow(entry, storage, input.width - 2 * matrixInset, matrix));
  const guests = input.cluster.guestClusters.all.filter(
    (guest) => storage && wholeStoragesOf(input.cluster, guest).includes(storage),
  );
  const replicas = storage ? diskReplicaCards(storage, input) : [];
  const card: Card = {
    ...base,
    detail: joinDetails(
      stateDetail(base.state)?.detail,
      base.detail,
      disks.length > 0 ? countDisks(disks) : replicas.length > 0 ? 'only replicas' : 'no disks',
      guests.length > 0
        ? `used by ${formatSome(
            guests.map(({ name }) => name),
            2,
          )}`
        : undefined,
    ),
    style: 'frame',
  };
  return frame(card, input.width, stack([...rows, cardGrid(replicas, input.width - 2 * matrixInset)], rowGap), {
    inset: matrixInset,
  });
}

/** Files on local drives, on shares of other servers and on volumes that are not declared. */
function rootsFrame(roots: readonly PathRoot[], matrix: Matrix): LayoutBlock | undefined {
  const { input } = matrix;
  if (roots.length === 0) return undefined;
  const width = input.width - 2 * matrixInset;
  const items = roots.map((root) => ({ ...root, id: `root:${root.name}`, key: locationKey(root) }));
  const rows = mergeAlike(items, input, { scope: 'roots', over: maxRows, keyOf: ({ detail }) => detail }).map(
    ({ id, members, toggle }) => {
      const [{ name, detail, key }] = members;
      const users = [...new Set(members.flatMap((one) => matrix.users.get(one.key) ?? []))];
      const contents = toggle ? [] : diskContentsOf(key, undefined, users, [], input.cluster);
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

function summarize(disks: readonly OwnedDisk[], input: ViewInput): View['sentence'] {
  const { nodes } = input.cluster;
  const owned = disks.filter(({ owner }) => nodes.get(owner?.toLowerCase()));
  const owners = [...groupBy(owned, ({ owner }) => owner ?? '')];
  const [first] = owners;
  if (!first) return { lead: disks.length === 0 ? 'The design has no disks' : 'No node owns a disk', rest: '.' };
  const what = (some: readonly OwnedDisk[]): string => {
    if (some.length === 1) return formatNameRange(some);
    if (some.length < disks.length) return countDisks(some);
    return some.length === 2 ? `both ${diskNoun(some)}s` : `all ${countDisks(some)}`;
  };
  const lead =
    owners.length <= 2
      ? formatList(owners.map(([owner, some]) => `${owner} owns ${what(some)}`))
      : `${owners.length < nodes.all.length ? `${owners.length} of ` : ''}${nodes.all.length} nodes own ${countDisks(owned)}`;
  const used = new Set(owned.map(({ storage }) => storage));
  const failed = [...used].find((storage) => storage && input.observed('storage', storage.name) === 'failed');
  if (failed) return { lead, rest: `; ${failed.name} has failed.` };
  const lost = [...used].find((storage) => input.unreachableStorages.has(storage?.key ?? ''));
  if (lost) return { lead, rest: `; no running node has a path to ${lost.name}.` };
  // Disks with the same storage and replica have the same paths, so one of them is enough.
  const samples = unique(owned, ({ disk }) => [disk.values.storage?.key, disk.replica?.key]);
  const cut = nodes.all.filter((node) => samples.some(({ disk }) => !hasPathToCopy(node, disk, input)));
  const [lacking] = cut;
  if (!lacking && owned.some(({ disk }) => disk.replica))
    return { lead, rest: '; every node has a path to each disk or its replica.' };
  if (!lacking)
    return {
      lead,
      rest: `; every node has a path to ${owned.length === 1 ? 'it' : owned.length === 2 ? 'both' : 'all'}.`,
    };
  return { lead, rest: `; ${cut.length === 1 ? `${lacking.name} lacks` : `${cut.length} nodes lack`} a path.` };
}

function legendOf({ columns, users }: Matrix, hasMoves: boolean): readonly LegendItem[] {
  const moves: readonly LegendItem[] = hasMoves && columns ? [{ text: 'moved in this run', sign: 'move' }] : [];
  if (columns?.hasNames !== false) {
    const isShown = columns !== undefined && users.size > 0 && !hasMoves;
    return isShown ? [{ text: 'A role appears under the node that it runs on, in every disk that it uses.' }] : moves;
  }
  if (columns.hasWords) return [{ text: 'has a path', sign: pathRing }, ...moves];
  const owner: LegendItem = { text: 'owner', sign: (x, y) => filledBox(x - 10, y - 6, 20, 12, 'muted') };
  return [
    ...((columns.edges[1] ?? 0) <= minOwnerColumn ? [owner] : []),
    { text: 'has a path', sign: pathRing },
    { text: 'A number counts the roles on the node that use the disk.' },
    ...moves,
  ];
}

/** The nodes above narrow columns have no space for the words of their state. */
function quorumLegend({ cluster, nodeState }: ViewInput): readonly LegendItem[] {
  const look = stateLook(cluster.nodes.all.map(nodeState).find((state) => state === 'no_quorum'));
  return look ? [{ text: look.word, sign: (x, y) => stateGlyph(look, x - 7, y - 7, panelInk) }] : [];
}

/** Builds the Storage view. */
export function storageView(input: ViewInput): View {
  const { cluster, width } = input;
  const guestRoles = cluster.guestClusters.all.flatMap(({ groups }) => groups.map((group) => roleOf(group, input)));
  const roles = rolesOf(input);
  const users = new Map<string, Role[]>();
  const roots = new Map<string, PathRoot>();
  for (const role of [...roles, ...guestRoles]) {
    for (const location of locationsOf(cluster, role.info)) {
      const key = locationKey(location);
      const known = users.get(key);
      if (known) known.push(role);
      else users.set(key, [role]);
      if (typeof location !== 'string' && role.info.group?.guestCluster === undefined) roots.set(key, location);
    }
  }
  const disks = ownedDisksOf(input);
  const witnessLast = disks.toSorted((one, other) => Number(one.kind === 'witness') - Number(other.kind === 'witness'));
  const byStorage = groupBy(witnessLast, ({ storage }) => storage);
  const matrix: Matrix = { input, columns: storageColumnsOf(input, roles), users, mountPoints: mountPointsOf(cluster) };
  const storages = [...cluster.storages.all, ...(byStorage.has(undefined) ? [undefined] : [])];
  const arrows = replicationArrows(disks, input);
  const frames = storages.flatMap((storage) => [
    storageFrame(storage, byStorage.get(storage) ?? [], matrix),
    storage && arrows.get(storage),
  ]);
  const hasMoves = disks.some(({ from }) => from !== undefined) || roles.some(({ from }) => from !== undefined);
  const body = stack(
    [
      ...frames,
      rootsFrame([...roots.values()], matrix),
      legend([...(matrix.columns ? quorumLegend(input) : []), ...legendOf(matrix, hasMoves)], width),
    ],
    10,
  );
  const heads = matrix.columns && columnHeads(matrix.columns, disks, input);
  return { block: stack([heads, body], 0), sentence: summarize(disks, input) };
}
