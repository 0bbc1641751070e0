/** The Storage view. Nodes are columns: a disk for one node at a time hangs under it, and a shared one is a row across all. */

import type { Storage } from '../../../model/elements';
import { wholeStoragesOf } from '../../../model/needs/storage';
import { isPool } from '../../../model/pools';
import { storagesOf } from '../../../model/replicas';
import { groupBy } from '../../../util/arrays';
import { locationKey } from '../../files';
import { joinDetails } from '../../labels';
import { cardGrid, frame, space, stack, type LayoutBlock } from '../../layout/blocks';
import { layOutText, type Card } from '../../layout/card';
import { legend, type LegendItem } from '../../layout/legend';
import { filledBox } from '../../paint/marks';
import { stateGlyph, stateLook } from '../../paint/states';
import { panelInk } from '../../paint/theme';
import { countDisks, storageCard, type OwnedDisk } from '../elements';
import { margins, type View, type ViewInput } from '../input';
import { someNames, withImageNames } from '../image-names';
import { diskReplicaCards } from '../replicas';
import { changedFirst, stateDetail } from '../roles';
import { selectionLegend, type PreviewInput } from '../selection';
import { minOwnerColumn } from './cells';
import { columnHeads, headGap, matrixInset, storageColumnsOf } from './columns';
import { poolDrives } from './drives';
import { boxesInColumns, boxesInList } from './owners';
import { Ownership, type StorageInput } from './ownership';
import { describePoolSpace } from './pools';
import { replicationArrows } from './replication';
import { diskRows, rootsFrame, type Matrix } from './rows';
import { markStorageCard, storageNeededBySelection } from './selection';
import { summarizeStorage } from './summary';

/** In px. */
const gap = 10;

function storageTitle(
  storage: Storage | undefined,
  disks: readonly OwnedDisk[],
  hasReplicas: boolean,
  input: ViewInput,
): Card {
  const { cluster } = input;
  const base: Card = storage ? storageCard(storage, input) : { id: 'no storage', kind: 'lane', name: 'No storage' };
  const guests = cluster.guestClusters.all.filter(
    (guest) => storage && wholeStoragesOf(cluster, guest).includes(storage),
  );
  const detail = joinDetails(
    stateDetail(base.state)?.detail,
    base.detail,
    describePoolSpace(cluster, storage),
    disks.length > 0 ? countDisks(disks) : hasReplicas ? 'only replicas' : 'no disks',
    guests.length > 0 ? `used by ${someNames(guests, 'guest cluster', input)}` : undefined,
  );
  return { ...base, detail, style: 'frame' };
}

/** A frame with its title at the bottom, where no line from a node crosses it. */
function frameWithFooter(card: Card, width: number, content: LayoutBlock): LayoutBlock {
  const text = { ...layOutText(card, width), top: gap + content.height + matrixInset };
  const height = text.top + text.height;
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    canvas.cards.push({ ...card, x, y, width, height, text, marks: [] });
    content.place(canvas, x + matrixInset, y + gap);
  };
  return { width, height, place };
}

/** `hasLines`: whether lines lead from the nodes to their boxes. */
function storageFrame(
  storage: Storage | undefined,
  disks: readonly OwnedDisk[],
  hasLines: boolean,
  matrix: Matrix,
): LayoutBlock {
  const { input, columns } = matrix;
  const { ownership, width } = input;
  const replicas = storage ? diskReplicaCards(storage, input) : [];
  const title = markStorageCard(storageTitle(storage, disks, replicas.length > 0, input), input);
  const replicaCards = replicas.map((card) => ({ ...card, effect: title.effect }));
  const groups = ownership.groups.filter((group) => group.storage === storage);
  const shared = ownership.shared.filter((disk) => disk.storage === storage);
  // Without columns and rows, the first list is the only place for a node that owns nothing.
  const hasAllNodes =
    !columns && ownership.shared.length === 0 && groups.length > 0 && groups[0] === ownership.groups[0];
  const boxes =
    columns?.hasBoxes === true
      ? boxesInColumns(groups, title.id, columns.edges, input, hasLines ? -gap - headGap - 1 : undefined)
      : boxesInList(groups, title.id, input, hasAllNodes);
  const rows = diskRows(shared, title.id, matrix);
  const areBoxesFirst = shared.some((disk) => ownership.affectedShared.has(disk))
    ? groups.some(({ role, isAffected }) => role !== undefined && isAffected)
    : groups.some(({ role, isAffected }) => role !== undefined || isAffected);
  const inner = width - 2 * matrixInset;
  const drives = storage && isPool(storage) ? poolDrives(storage, columns, inner, input) : undefined;
  const content = stack(
    [drives, ...(areBoxesFirst ? [boxes, rows] : [rows, boxes]), cardGrid(replicaCards, inner)],
    gap,
  );
  if (hasLines) return frameWithFooter(title, width, content);
  return frame(title, width, stack([content, space(0, groups.length > 0 ? 3 : 0)], 0), { inset: matrixInset });
}

/** Explains the cells of columns that are too narrow for words. */
function countLegend({ columns, input: { ownership } }: Matrix): readonly LegendItem[] {
  if (!columns || columns.hasWords || ownership.shared.length + ownership.roots.length === 0) return [];
  const owner: LegendItem = { text: 'owner', sign: (x, y) => filledBox(x - 10, y - 6, 20, 12, 'muted') };
  return [
    ...((columns.edges[1] ?? 0) <= minOwnerColumn ? [owner] : []),
    { text: 'A number counts the roles on the node that use the disk.' },
  ];
}

/** The nodes above narrow columns have no space for the words of their state. */
function quorumLegend({ cluster, nodeState }: ViewInput): readonly LegendItem[] {
  const look = stateLook(cluster.nodes.all.map(nodeState).find((state) => state === 'no_quorum'));
  return look ? [{ text: look.word, sign: (x, y) => stateGlyph(look, x - 7, y - 7, panelInk) }] : [];
}

/** Builds the Storage view. */
export function storageView(given: PreviewInput): View {
  const { cluster, width } = given;
  const ownership = new Ownership(given);
  const { disks, groups, shared, roots } = ownership;
  const affected = [
    ...ownership.affectedShared,
    ...groups.filter(({ isAffected }) => isAffected).flatMap((group) => group.disks),
  ];
  const named = withImageNames(given);
  const input: StorageInput = {
    ...named,
    preview: given.preview,
    needed: storageNeededBySelection(ownership),
    ownership,
    foldsUnaffected: affected.length > 0 && named.options.unmerged !== true,
    unfoldsAllFiles: given.options.unmerged === true,
  };
  const columns = storageColumnsOf(input);
  const matrix: Matrix = { input, columns };
  const byStorage = groupBy(disks, ({ storage }) => storage);
  const holdersFirst = (all: readonly (Storage | undefined)[], some: readonly OwnedDisk[]) => {
    const holders = new Set<Storage | undefined>(some.flatMap(({ disk }) => storagesOf(cluster, disk)));
    return changedFirst(all, (storage) => holders.has(storage));
  };
  // Storages whose disks change come first, then those whose roles do.
  const storages = holdersFirst(
    holdersFirst([...cluster.storages.all, ...(byStorage.has(undefined) ? [undefined] : [])], affected),
    affected.filter((disk) => ownership.changes(disk)),
  );
  const areRootsFirst = affected.length === 0 && roots.some((root) => ownership.hasAffectedUser(locationKey(root)));
  const hasLines =
    columns?.hasBoxes === true &&
    storages.length === 1 &&
    !cluster.storages.all.some(isPool) &&
    groups.length > 0 &&
    shared.length === 0 &&
    !areRootsFirst;
  const arrows = replicationArrows(disks, storages, input);
  const frames = storages.flatMap((storage) => [
    storageFrame(storage, byStorage.get(storage) ?? [], hasLines, matrix),
    storage && arrows.get(storage),
  ]);
  const signs = legend(
    [...(columns ? quorumLegend(input) : []), ...countLegend(matrix), ...selectionLegend(input, input.needed.size > 0)],
    width,
  );
  const body = stack([...frames.toSpliced(areRootsFirst ? 0 : frames.length, 0, rootsFrame(matrix)), signs], gap);
  const heads = columns && columnHeads(columns, !hasLines && !areRootsFirst, input);
  return {
    block: stack([heads, body], 0),
    sentence: summarizeStorage(ownership),
    headerHeight: heads && margins.top + heads.height - headGap + 3,
  };
}
