/** The box of a role in the Storage view: its name, and a row for each of its disks. Sizes are in px. */

import { hostVolumeOf } from '../../../model/paths';
import type { ShownState } from '../../../run/status/states';
import { formatCount } from '../../../util/text';
import { inTreeOrder } from '../../files';
import { mergeAlike, type MergedEntry } from '../../filter/merge';
import { ids, volumeId } from '../../ids';
import { joinDetails } from '../../labels';
import { cardBlock, frame, padding, row, space, stack, type LayoutBlock } from '../../layout/blocks';
import { detailStyle, layOutText, nameListOf, nameWidth, naturalWidth, type Card } from '../../layout/card';
import { label, stroke } from '../../paint/marks';
import { stateLook, worstState } from '../../paint/states';
import { textWidth, wrapText } from '../../paint/text';
import { panelInk as ink, type ColorRole } from '../../paint/theme';
import { element } from '../../paint/tree';
import { abbreviated } from '../abbreviation';
import { countDisks, elementCard, type OwnedDisk } from '../elements';
import { countedInImage, namesBehindCount, someNames } from '../image-names';
import { isOff, movableRoleCard, roleNoun, stateDetail } from '../roles';
import { withEffect } from '../selection';
import {
  contentList,
  contentsLink,
  describeDifferencing,
  describeSize,
  formatVolumePaths,
  type DiskContent,
  describeLun,
  fillBar,
} from './contents';
import { nameOrCount, type DiskGroup, type StorageInput } from './ownership';
import { describeDegraded, describeResiliency } from './pools';
import { describePossibleOwners } from './restrictions';
import { describePreviewedMove, markRoleCard, markStorageCard } from './selection';

/** Of a mount point, for each disk above it. */
const mountIndent = 8;
const maxDepth = 3;
/** In a narrower box, a run leaves out the link to the files. */
const minWideBox = 200;
/** Names wrap in a narrower box, so in a run its rows have no second lines. */
const minDetailedBox = 140;
const lineHeight = 14;
/** The space on both sides of a disk's bar together. */
const barInset = 52;
/** More disks of a box are merged. */
const maxRows = 16;

/** A box or a merged card, and the files that are unfolded from it. */
export interface DiskBox {
  readonly block: LayoutBlock;
  readonly files: readonly LayoutBlock[];
}

function groupName({ role }: DiskGroup): string {
  return role?.info.name ?? 'Available storage';
}

/** Returns the worst state of a role and its disks. A role that is meant to be off counts as online. */
export function groupState({ role, disks }: DiskGroup): ShownState {
  if (role && role.state !== 'online' && !isOff(role)) return role.state;
  return disks.find(({ state }) => state !== 'online' && state !== 'offline')?.state ?? 'online';
}

/** Returns the disks of groups, and all elements that a card for them stands for. */
export function membersOfGroups(groups: readonly DiskGroup[]) {
  const disks: OwnedDisk[] = [];
  const roles: { readonly id: string }[] = [];
  for (const group of groups) {
    for (const disk of group.disks) disks.push(disk);
    if (group.role) roles.push(group.role);
  }
  return { disks, members: roles.concat(disks) };
}

function diskCard(owned: OwnedDisk, contents: readonly DiskContent[], isMounted: boolean): Card {
  const { id, disk, kind, name, state, owner } = owned;
  const isPassthrough = contents[0]?.kind === 'passthrough';
  const paths = formatVolumePaths(disk);
  return {
    ...elementCard(id, isPassthrough ? 'passthrough' : kind, name, state),
    detail: joinDetails(isPassthrough ? 'pass-through' : paths, describeLun(disk), describeSize(disk, contents)),
    ...(stateLook(state).glyph === 'failed' && state !== 'down' && stateDetail(state)),
    description: joinDetails(isMounted ? 'mount point' : undefined, owner && `owner ${owner}`),
    style: 'row',
    bold: true,
  };
}

type Note = readonly [text: string, color: ColorRole];

function wrapNotes(notes: readonly Note[], width: number): readonly Note[] {
  return notes.flatMap(([note, color]) => wrapText(note, width, detailStyle).map((line): Note => [line, color]));
}

function describeMissingPaths(disks: readonly OwnedDisk[], input: StorageInput): string | undefined {
  const cut = [...new Set(disks.flatMap((disk) => input.ownership.nodesWithoutPath(disk)))];
  return cut.length > 0 ? `no path from ${someNames(cut, 'node', input)}` : undefined;
}

/** Returns the missing paths of a box whose disks all lack the same, so that it says so only once. */
function commonMissingPaths({ disks }: DiskGroup, input: StorageInput): string | undefined {
  const areAlike = disks.length > 1 && disks.every(({ disk }) => disk.replica?.key === disks[0].disk.replica?.key);
  return areAlike ? describeMissingPaths(disks, input) : undefined;
}

function notesOf(owned: OwnedDisk, { role }: DiskGroup, hasPaths: boolean, input: StorageInput): readonly Note[] {
  const paths = hasPaths ? describeMissingPaths([owned], input) : undefined;
  const others = input.ownership.usersOf(owned.disk.key).flatMap((user) => (user === role ? [] : [user.info]));
  const notes: Note[] = paths === undefined ? [] : [[paths, 'failed']];
  const resiliency = describeResiliency(owned, input);
  const degraded = describeDegraded(owned, input);
  const chain = describeDifferencing(input.ownership.contentsOf(owned.disk.key));
  if (resiliency !== undefined) notes.push([resiliency, 'muted']);
  if (degraded !== undefined) notes.push([degraded, 'text']);
  if (chain !== undefined) notes.push([chain, 'text']);
  if (others.length > 0) notes.push([`used by ${someNames(others, 'role', input)}`, 'muted']);
  return notes;
}

/** The link to the files follows the detail if it fits there. Notes come last. */
function boxRow(
  card: Card,
  link: Card | undefined,
  notes: readonly Note[],
  bar: LayoutBlock | undefined,
  width: number,
): LayoutBlock {
  const text = layOutText(card, width, -3);
  const last = text.lines.at(-1);
  const linkWidth = link ? naturalWidth(link) : 0;
  const end = Math.ceil(text.x + textWidth(last?.text ?? '', detailStyle));
  const isBehind = Math.max(end, last?.isDetail === true ? 0 : nameWidth(card)) + linkWidth <= width - 24;
  const linkLines = link && !isBehind ? 1 : 0;
  const baseline = (last?.y ?? 0) + linkLines * lineHeight;
  const marks = wrapNotes(notes, width - text.x - 2).map(([line, color], index) =>
    label(line, text.x, baseline + (index + 1) * lineHeight, { color }),
  );
  const bottom = text.height + (linkLines + marks.length) * lineHeight;
  const height = bottom + (bar?.height ?? 0);
  const description = joinDetails(card.description, ...notes.map(([note]) => note));
  // The box has the color of its state, so only a disk that is the cause has a color of its own.
  const style = card.detailColor ? 'row' : 'plain';
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    canvas.cards.push({ ...card, description, style, x, y, width, height, text, marks });
    bar?.place(canvas, x + text.x, y + bottom - 2);
    if (link)
      cardBlock(link, linkWidth).place(canvas, x + (isBehind ? width - 24 - linkWidth : text.x - 6), y + baseline - 15);
  };
  return { width, height, place };
}

/** Every disk of a virtual machine has such files, so only a selected disk links to them. */
function isPlainFile({ kind, isFile, isParent, hasSeveralUsers }: DiskContent): boolean {
  return isFile && kind !== 'differencing' && !isParent && !hasSeveralUsers;
}

function boxRows(group: DiskGroup, width: number, fullWidth: number, input: StorageInput) {
  const { cluster, ownership } = input;
  const byKey = new Map<string | undefined, OwnedDisk>(group.disks.map((one) => [one.disk.key, one]));
  const ordered = inTreeOrder(group.disks, ({ disk }) =>
    disk.volumes.map((one) => byKey.get(hostVolumeOf(cluster, one)?.disk)).find((host) => host && host.disk !== disk),
  ).map(({ file, depth }) => ({ ...file, depth }));
  const ownVolumes = new Set(group.disks.flatMap(({ disk }) => disk.volumes.map((one) => volumeId(disk, one))));
  const owner = cluster.nodes.get(group.owner?.toLowerCase());
  // A disk in no role has no tick between the failure of its owner and its move.
  const isOwnerDown = owner !== undefined && input.nodeState(owner) === 'down';
  const files: LayoutBlock[] = [];
  const paths = commonMissingPaths(group, input);
  const entries = mergeAlike(ordered, input, { scope: `rows:${group.id}`, over: maxRows, keyOf: ({ state }) => state });
  const rows = entries.map(({ id, members, toggle }) => {
    const [first] = members;
    const { disk, depth, state } = first;
    if (toggle) {
      const list = nameListOf({ members, toggle }, ({ name }) => name);
      const merged: Card = { id, members, toggle, list, kind: 'disk', name: countDisks(members), state, style: 'row' };
      return cardBlock(markStorageCard(countedInImage(merged, input), input), width);
    }
    const contents = ownership.contentsOf(disk.key);
    const hidden = contents.filter((one) => one.kind !== 'passthrough' && !ownVolumes.has(one.id));
    const isBrief = input.foldsUnaffected && width < minDetailedBox;
    const whole: Card = {
      ...markStorageCard(diskCard(first, contents, depth > 0), input),
      roleId: group.role?.id,
      detailPlace: isBrief ? 'behind' : 'below',
    };
    const indent = Math.min(depth, maxDepth) * mountIndent;
    const card = isOwnerDown && state === 'online' ? { ...whole, state: undefined } : whole;
    const { link, isUnfolded } = contentsLink(card, hidden, input);
    if (isUnfolded) {
      const title: Card = {
        id: `files:${id}`,
        kind: card.kind,
        name: `On ${card.name}`,
        toggle: link?.toggle,
        bold: true,
      };
      files.push(frame(title, fullWidth, contentList(hidden, `contents:${id}`, fullWidth - 2 * padding, input)));
    }
    const hasRoom = !input.source.run || width >= minWideBox;
    const hasLink = isUnfolded || input.pinned.has(id) || (hasRoom && !hidden.every(isPlainFile));
    const bar = fillBar(disk, contents, width - indent - barInset, input);
    return row(
      [
        space(indent, 0),
        boxRow(
          card,
          hasLink ? link : undefined,
          notesOf(first, group, paths === undefined, input),
          bar,
          width - indent,
        ),
      ],
      0,
    );
  });
  return { rows: stack(rows, 0), files, paths };
}

function headingOf(group: DiskGroup, input: StorageInput): Card {
  const { id, role, from } = group;
  const common = { style: from === undefined ? 'heading' : 'moved', bold: true } as const;
  if (!role) {
    const origin = from === undefined ? undefined : `from ${from}`;
    return {
      ...common,
      id: `${id}>box`,
      kind: 'group',
      name: groupName(group),
      detail: origin,
      detailColor: 'accent-text',
    };
  }
  const entry = { id: `${id}>${role.id}`, members: [role], toggle: undefined } as const;
  const card = abbreviated(movableRoleCard(entry, input), input);
  const state = !input.source.run && card.state === 'online' ? undefined : card.state;
  const locations = group.disks.map(({ disk }) => disk.key);
  return { ...card, ...common, state, locations, detail: card.detailColor && card.detail };
}

function countRoles(groups: readonly DiskGroup[]): Pick<Card, 'kind' | 'name'> {
  const noun = roleNoun(groups.flatMap(({ role }) => role ?? []));
  return { kind: noun === 'VM' ? 'virtual_machine' : 'group', name: formatCount(groups.length, noun) };
}

function mergedCard({ id, members: groups, toggle }: MergedEntry<DiskGroup>, input: StorageInput): Card {
  const [{ from }] = groups;
  const { disks, members } = membersOfGroups(groups);
  const isOn = disks.some(({ state }) => state !== 'offline');
  const state = worstState([groupState(groups[0]), isOn ? 'online' : 'offline']);
  const trouble = stateDetail(state);
  const paths = describeMissingPaths(disks, input);
  return {
    id,
    members,
    toggle,
    ...countRoles(groups),
    list: nameListOf({ members: groups, toggle }, groupName, (group) => (group.role ?? group).id),
    state,
    detail: joinDetails(countDisks(disks), from === undefined ? trouble?.detail : `from ${from}`, paths),
    detailColor: paths === undefined ? (from === undefined ? trouble?.detailColor : 'accent-text') : 'failed',
    style: from === undefined ? 'card' : 'moved',
    bold: true,
  };
}

/** Lays out the box of a group, or the card of several. Files take `fullWidth`. */
export function diskBox(entry: MergedEntry<DiskGroup>, width: number, fullWidth: number, input: StorageInput): DiskBox {
  if (entry.toggle) {
    const card = countedInImage(mergedCard(entry, input), input);
    const roles = entry.members.flatMap(({ role }) => role ?? []);
    return { block: cardBlock(abbreviated(markRoleCard(card, roles, input), input), width), files: [] };
  }
  const heading = withEffect(headingOf(entry.members[0], input), input);
  const [firstDisk] = entry.members[0].disks;
  const card = {
    ...heading,
    detail: joinDetails(heading.detail, describePreviewedMove([firstDisk], heading.effect, input)),
  };
  const { rows, files, paths } = boxRows(entry.members[0], width - 2, fullWidth, input);
  const text = layOutText(card, width, card.state === undefined && !card.effect ? -21 : 0);
  const owners = describePossibleOwners([firstDisk], input);
  const notes: Note[] = [];
  if (owners !== undefined) notes.push([owners, 'muted']);
  if (paths !== undefined) notes.push([paths, 'failed']);
  const footer = wrapNotes(notes, width - padding - 2);
  const bottom = text.height + rows.height;
  const height = bottom + (footer.length > 0 ? footer.length * lineHeight + padding : 1);
  const body = `M1 ${text.height}H${width - 1}V${height - 6}q0 5-5 5H6q-5 0-5-5z`;
  const border = { x: 0.5, y: 0.5, width: width - 1, height: height - 1, rx: 5, fill: 'none' };
  const hasBorder =
    card.effect?.level === 'down' || card.style === 'moved' || stateLook(card.state)?.tint !== undefined;
  const marks = [
    element('path', { d: body, fill: ink('card') }),
    ...(footer.length > 0 ? [stroke(`M1 ${bottom + 0.5}H${width - 1}`, 'line')] : []),
    ...footer.map(([line, color], index) => label(line, padding, bottom + (index + 1) * lineHeight, { color })),
    ...(hasBorder ? [] : [element('rect', { ...border, stroke: ink('card-line') })]),
  ];
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    const description = joinDetails(card.description, owners, paths);
    canvas.cards.push({ ...card, description, x, y, width, height, text, marks });
    rows.place(canvas, x + 1, y + text.height);
  };
  return { block: { width, height, place }, files };
}

/** The outline that groups leave under their former owner. */
export function outlineCard({ id, members, toggle }: MergedEntry<DiskGroup>): Card {
  const [{ role }] = members;
  const common = { id: ids.left(id), style: 'ghost', detailPlace: 'below', isReference: true } as const;
  if (toggle) return { ...common, toggle, ...countRoles(members), detail: 'were here' };
  return {
    ...common,
    element: role?.id,
    kind: role?.info.kind ?? 'group',
    name: groupName(members[0]),
    detail: 'was here',
  };
}

/** The card that folds the disks which a run does not change. */
export function unaffectedCard(
  scope: string,
  { disks, members }: ReturnType<typeof membersOfGroups>,
  input: StorageInput,
): Card {
  const id = `unaffected:${scope}`;
  const states = new Set(disks.map(({ state }) => state));
  if (states.size > 1) states.delete('offline');
  return {
    id,
    members,
    toggle: { id, unfolded: input.unfolded.has(id) },
    kind: disks.every(({ kind }) => kind === 'shared_volume') ? 'shared_volume' : 'disk',
    name: nameOrCount(disks),
    detail: joinDetails('not affected', disks.length > 1 ? namesBehindCount(disks, input) : undefined),
    detailColor: 'accent-text',
    state: worstState([...states]),
    bold: true,
  };
}
