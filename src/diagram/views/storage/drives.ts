/** The drives of a Storage Spaces Direct pool in the Storage view, under their nodes. Sizes are in px. */

import { formatRounded } from '../../../model/duration';
import type { ClusterNode, Storage } from '../../../model/elements';
import { serversOf } from '../../../model/pools';
import { isStated } from '../../../model/stated';
import type { DrivesStatus } from '../../../run/status/pools';
import type { ShownState } from '../../../run/status/states';
import { groupBy } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import { mergeAlike } from '../../filter/merge';
import { ids } from '../../ids';
import { joinDetails } from '../../labels';
import { cardGrid, row, space, stack, type LayoutBlock } from '../../layout/blocks';
import { detailStyle, lineHeight, type Card } from '../../layout/card';
import { label, stroke } from '../../paint/marks';
import { wrapText } from '../../paint/text';
import { panelInk as ink, type ColorRole } from '../../paint/theme';
import { element, type Tree } from '../../paint/tree';
import { someNames } from '../image-names';
import type { ViewInput } from '../input';
import type { StorageColumns } from './columns';
import { textBlock } from './text-block';

/** More drives of a node are a count. */
const maxDrawn = 12;
/** Without columns, more nodes are merged. */
const maxCards = 4;
const driveHeight = 18;
/** From one drive to the next. */
const pitch = { usual: 11, least: 8 } as const;

/** `filling`: it is being rebuilt or repaired. `away`: the pool does not use it. */
type DriveLook = 'working' | 'filling' | 'away' | 'failed';

const driveLooks: Readonly<Record<DriveLook, { readonly fill?: ColorRole; readonly line: ColorRole }>> = {
  working: { fill: 'mark', line: 'edge' },
  filling: { fill: 'partial-tint', line: 'partial' },
  away: { line: 'edge' },
  failed: { fill: 'failed', line: 'failed' },
};

/** The drives of one node. */
interface NodeDrives extends DrivesStatus {
  readonly node: ClusterNode;
  /** Undefined if the design does not state it. */
  readonly count: number | undefined;
  readonly isAway: boolean;
}

function drivesOf(storage: Storage, node: ClusterNode, { statuses: { infrastructure } }: ViewInput): NodeDrives {
  const status = infrastructure.pools.drivesOf(storage, node);
  return { ...status, node, count: storage.values.drives, isAway: !infrastructure.isInPool(node, storage) };
}

function describeFailed({ failed, missing, count, rebuiltAt_ms }: NodeDrives): string {
  const share = count === undefined ? `${failed} failed` : `${failed} of ${count} failed`;
  if (missing === 0) return failed > 0 ? joinDetails(share, 'data rebuilt') : '';
  return joinDetails(
    failed > 0 ? share : `${missing} replaced`,
    rebuiltAt_ms === undefined ? 'not rebuilt' : `rebuilding until ${formatRounded(rebuiltAt_ms)}`,
  );
}

function describeUse({ isAway, isInMaintenanceMode, isOutdated, repairedAt_ms }: NodeDrives): string | undefined {
  if (isAway) return 'unavailable';
  if (isInMaintenanceMode) return 'in maintenance mode';
  if (!isOutdated) return undefined;
  return repairedAt_ms === undefined ? 'outdated' : `repairing until ${formatRounded(repairedAt_ms)}`;
}

/** Returns an empty text for healthy drives. */
function describeTrouble(drives: NodeDrives): string {
  return joinDetails(describeUse(drives), describeFailed(drives));
}

const driveNouns: Readonly<Record<Storage['values']['drive_type'], string>> = {
  nvme: 'NVMe drive',
  ssd: 'SSD',
  hdd: 'HDD',
};

function countDrives(storage: Storage, { cluster }: ViewInput): string {
  const { drives, drive_type } = storage.values;
  if (drives === undefined) return 'drives not stated';
  return formatCount(drives, isStated(cluster, storage, 'drive_type') ? driveNouns[drive_type] : 'drive');
}

/** The context menu offers to fail or replace a drive by this state. */
function stateOf({ failed, count }: NodeDrives): ShownState | undefined {
  if (failed === 0) return undefined;
  return failed === count ? 'failed' : 'degraded';
}

/** Returns the look of a drive by its position from the right, where the failed ones are. */
function lookOf({ failed, missing, isAway, isInMaintenanceMode, isOutdated }: NodeDrives, position: number): DriveLook {
  if (position < failed) return 'failed';
  if (isAway || isInMaintenanceMode) return 'away';
  return isOutdated || position < missing ? 'filling' : 'working';
}

function driveMarks(look: DriveLook, x: number, y: number, width: number): readonly Tree[] {
  const { fill, line } = driveLooks[look];
  const box = element('rect', {
    x: x + 0.5,
    y: y + 0.5,
    width: width - 1,
    height: driveHeight - 1,
    rx: 2,
    fill: fill ? ink(fill) : 'none',
    stroke: ink(line),
    'stroke-dasharray': look === 'away' ? '2 2' : undefined,
  });
  if (look === 'failed') return [box, stroke(`M${x + width / 2 - 2} ${y + 7}l4 4m0-4l-4 4`, 'canvas', 1.2)];
  const half = { x: x + 1, y: y + driveHeight / 2, width: width - 2, height: driveHeight / 2 - 1, fill: ink(line) };
  return look === 'filling' ? [box, element('rect', half)] : [box];
}

function drivesCard(storage: Storage, drives: NodeDrives, input: ViewInput): Card {
  const { name } = drives.node;
  return {
    id: `drives:${storage.name}/${name}`,
    element: ids.node(name),
    isReference: true,
    kind: 'drives',
    name,
    state: stateOf(drives),
    detail: describeTrouble(drives) || countDrives(storage, input),
  };
}

/** Returns a card for each node. Many nodes whose drives are alike share one. */
function drivesCards(storage: Storage, all: readonly NodeDrives[], input: ViewInput): readonly Card[] {
  const cards = all.map((drives) => drivesCard(storage, drives, input));
  const merging = { scope: `drives:${storage.name}`, over: maxCards, keyOf: ({ detail = '' }: Card) => detail };
  return mergeAlike(cards, input, merging).map(({ id, members, toggle }) => {
    const [first] = members;
    if (!toggle) return first;
    const { kind, state, detail } = first;
    return { id, toggle, kind, state, detail, name: `Each of ${formatCount(members.length, 'node')}` };
  });
}

/** Draws each drive if all fit, and otherwise one that stands for all, with their number. */
function drivesCell(card: Card, drives: NodeDrives, width: number, hasWords: boolean): LayoutBlock {
  const { count = 0, failed } = drives;
  const fitting = Math.min(pitch.usual, Math.floor((width - 8) / count));
  const areDrawn = count > 0 && count <= maxDrawn && fitting >= pitch.least;
  const drawn = areDrawn ? count : 1;
  const step = areDrawn ? fitting : pitch.usual;
  const left = Math.round((width - drawn * step + 2) / 2);
  const number = count === 0 ? '' : `${failed > 0 ? `${count - failed}/` : ''}${count}`;
  const lines = hasWords ? wrapText(card.detail ?? '', width - 4, detailStyle) : [number];
  const color = failed > 0 ? 'failed' : 'muted';
  const marks = [
    ...Array.from({ length: drawn }, (_, index) =>
      driveMarks(lookOf(drives, drawn - 1 - index), left + index * step, 2, step - 2),
    ).flat(),
    ...lines.map((line, index) =>
      label(line, width / 2, driveHeight + 1 + (index + 1) * lineHeight, { anchor: 'middle', color }),
    ),
  ];
  const height = driveHeight + 5 + lines.length * lineHeight;
  const place: LayoutBlock['place'] = (canvas, x, y) =>
    canvas.cards.push({ ...card, style: 'plain', x, y, width, height, text: undefined, marks });
  return { width, height, place };
}

/** Says below narrow columns what their numbers have no space for. */
function driveNotes(storage: Storage, all: readonly NodeDrives[], width: number, input: ViewInput): LayoutBlock {
  const troubles = [...groupBy(all, describeTrouble)].filter(([trouble]) => trouble !== '');
  const notes = troubles.map(([trouble, alike]) => {
    const nodes = alike.map(({ node }) => node);
    const color = alike[0].failed > 0 ? 'failed' : 'muted';
    return textBlock(`Drives of ${someNames(nodes, 'node', input)}: ${trouble}`, color, width);
  });
  const each =
    storage.values.drives === undefined ? 'Drives not stated' : `${countDrives(storage, input)} in each node`;
  return stack(notes.length > 0 ? notes : [textBlock(each, 'muted', width)], 0);
}

/** Lays out the drives of a pool: in the columns of their nodes, or as cards if there are no columns. */
export function poolDrives(
  storage: Storage,
  columns: StorageColumns | undefined,
  width: number,
  input: ViewInput,
): LayoutBlock {
  const all = serversOf(input.cluster, storage).servers.map((node) => drivesOf(storage, node, input));
  if (!columns) return cardGrid(drivesCards(storage, all, input), width);
  const { edges, hasWords } = columns;
  const cells = input.cluster.nodes.all.map((node, index) => {
    const columnWidth = (edges[index + 1] ?? 0) - (edges[index] ?? 0);
    const drives = all.find((candidate) => candidate.node === node);
    return drives
      ? drivesCell(drivesCard(storage, drives, input), drives, columnWidth, hasWords)
      : space(columnWidth, 0);
  });
  return stack([row(cells, 0), hasWords ? undefined : driveNotes(storage, all, width, input)], 0);
}
