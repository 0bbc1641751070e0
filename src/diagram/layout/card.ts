/** A card: an icon, a whole name, a detail and a state. This file sets its text to a width; texts wrap and are never cut. */

import type { ShownState } from '../../run/status/states';
import { formatNumber } from '../../util/text';
import type { Shape, ShapeKind } from '../diagram';
import { textWidth, wrapText, type TextStyle } from '../paint/text';
import type { ColorRole } from '../paint/theme';
import type { Effect } from '../preview';

/**
 * - `frame` (filled) and `outline` hold other cards; `bar` is a network.
 * - `row` and the gray `heading` are parts of a box, which draws their border.
 * - `application` has a gray heading, and a `member` is one of its rows.
 * - `ghost` is the place that something has left; `moved` is its new place.
 * - `column` heads a column, with its icon above its name; `bus` begins the line of a switch or network.
 * - `adapter` and the lighter `chip` are small cards without an icon; `name` is the same without a box.
 * - `cell` says what a node is to a disk, and a `label` is a role in such a cell. Their marks draw them.
 * - `gate` is AND or OR; `plain` and the gray `note` have no box; `link` is text that can be clicked.
 * - `tag` is a small name on another card.
 * - `line` is small text without icon and glyph: "name: detail".
 */
export type CardStyle =
  | 'card'
  | 'row'
  | 'heading'
  | 'application'
  | 'member'
  | 'frame'
  | 'outline'
  | 'bar'
  | 'ghost'
  | 'moved'
  | 'cell'
  | 'label'
  | 'gate'
  | 'tag'
  | 'plain'
  | 'note'
  | 'link'
  | 'line'
  | 'column'
  | 'bus'
  | 'adapter'
  | 'chip'
  | 'name';

/** The first `names` of the `count` elements in a merged card, and how many lines they may take. */
export interface NameList {
  readonly names: readonly string[];
  readonly count: number;
  readonly maxLines: number;
  /** Returns all its elements. */
  readonly elements: () => readonly { readonly id: string; readonly name: string }[];
  /** The names that have the effect of the card, if not all do. They come first. */
  readonly marked?: ReadonlySet<string>;
  /** Returns a name as it is drawn. */
  readonly shorten?: (name: string) => string;
}

/** The content of a shape, before it has a size and a place. */
export interface Card {
  readonly id: string;
  readonly element?: string | undefined;
  readonly isReference?: Shape['isReference'];
  /** The elements in a merged card. */
  readonly members?: readonly { readonly id: string }[] | undefined;
  /** Shown below the title, as far as it fits. */
  readonly list?: NameList | undefined;
  readonly kind: ShapeKind;
  readonly name: string;
  /** If `name` leaves out a prefix. */
  readonly wholeName?: string | undefined;
  readonly detail?: string | undefined;
  readonly detailColor?: ColorRole | undefined;
  /**
   * `auto`, the default: behind the name if it fits, else below. `behind`: only there; if it does not fit, its first
   * part or nothing.
   */
  readonly detailPlace?: 'auto' | 'below' | 'behind' | undefined;
  /** What screen readers say in addition to the visible text. */
  readonly description?: string | undefined;
  readonly state?: ShownState | undefined;
  /** Painted in place of the glyph of the state or effect. */
  readonly stateText?: string | undefined;
  readonly style?: CardStyle | undefined;
  readonly bold?: boolean | undefined;
  readonly toggle?: Shape['toggle'];
  readonly moveTargets?: Shape['moveTargets'];
  readonly owner?: Shape['owner'];
  readonly locations?: Shape['locations'];
  readonly roleId?: Shape['roleId'];
  readonly cells?: Shape['cells'];
  readonly emphasis?: 'marked' | 'dimmed' | 'warned' | 'proposed' | undefined;
  /** What the failure of the selected element would do. It is painted in place of the state. */
  readonly effect?: Effect | undefined;
}

/** A line of text in a card; `y` is its baseline. `detail` follows it in the style of details. */
export interface TextLine extends TextStyle {
  readonly text: string;
  readonly y: number;
  readonly isDetail: boolean;
  /** In a list: how many characters the marked names take. */
  readonly markedLength?: number;
  /** In a list: the text with whole names. */
  readonly wholeText?: string;
  readonly detail?: string | undefined;
}

/** The wrapped text of a card. */
export interface CardText {
  readonly x: number;
  /** Space above the text, if the card is higher than it. */
  readonly top?: number;
  readonly height: number;
  readonly lines: readonly TextLine[];
  /** The lines of `Card.list`, and their part of the height. */
  readonly list?: { readonly height: number; readonly lines: readonly TextLine[] };
}

export const detailStyle: TextStyle = { size: 11 };

/** Space between a name and the detail behind it. All sizes are in px. */
export const detailGap = 7;

export const lineHeight = 14;

/** Space left and right of the text, which holds icon and state, and the height of a card with one line. */
const metrics: Readonly<Record<CardStyle, readonly [left: number, right: number, height: number]>> = {
  card: [29, 23, 26],
  row: [29, 23, 26],
  heading: [29, 23, 26],
  application: [29, 23, 26],
  member: [26, 21, 21],
  moved: [29, 23, 26],
  ghost: [29, 6, 26],
  frame: [31, 25, 30],
  outline: [31, 25, 30],
  bar: [31, 25, 26],
  cell: [0, 0, 14],
  label: [0, 0, 14],
  gate: [8, 8, 18],
  tag: [3, 3, 15],
  plain: [29, 4, 22],
  note: [27, 2, 22],
  link: [2, 18, 22],
  line: [3, 1, 16],
  column: [3, 3, 22],
  bus: [26, 4, 24],
  adapter: [3, 3, 18],
  chip: [3, 3, 17],
  name: [1, 1, 16],
};

/** The styles of small cards, which have no icon and their text in the middle. */
export const smallStyles: ReadonlySet<Card['style']> = new Set(['tag', 'adapter', 'chip', 'name'] as const);

/** The space for the icon above the name of a `column`. */
const columnIconHeight = 19;

function nameStyle({ style = 'card', bold = false }: Card): TextStyle {
  if (style === 'line' || style === 'tag') return { size: 11 };
  if (smallStyles.has(style) || style === 'column') return { size: 11, bold };
  if (style === 'gate' || style === 'link') return { size: 11, bold: style !== 'link' };
  return { size: 12, bold: bold || style === 'frame' || style === 'outline' || style === 'bar' };
}

/** Returns the width at which no text of the card wraps. */
export function naturalWidth(card: Card): number {
  const [left, right] = metrics[card.style ?? 'card'];
  const name = textWidth(card.name, nameStyle(card));
  const detail = textWidth(card.detail ?? '', detailStyle);
  const text = card.detailPlace === 'below' || detail === 0 ? Math.max(name, detail) : name + detailGap + detail;
  return Math.ceil(left + text + right);
}

/** Returns the width at which the name of the card stays on one line. */
export function nameWidth(card: Card): number {
  return naturalWidth({ ...card, detail: undefined });
}

/** Returns the width at which the name of the card wraps only between words. */
export function wordWidth(card: Card): number {
  return Math.max(...card.name.split(' ').map((name) => nameWidth({ ...card, name })));
}

/** Space left and right of a list of names. */
export const listInset = 8;

/** No card has space for more names. */
const maxListed = 60;

/** Returns the list of a merged card; undefined if it is unfolded, or not merged. */
export function nameListOf<T extends { readonly id: string }>(
  { members, toggle }: { readonly members: readonly T[]; readonly toggle: Shape['toggle'] },
  nameOf: (member: T) => string,
  idOf = (member: T): string => member.id,
): NameList | undefined {
  if (toggle?.unfolded !== false) return undefined;
  const elements = () => members.map((member) => ({ id: idOf(member), name: nameOf(member) }));
  return { elements, names: members.slice(0, maxListed).map(nameOf), count: members.length, maxLines: 4 };
}

/** Returns a card whose list has at most `maxLines`. */
export function withListLines(card: Card, maxLines: number): Card {
  return card.list ? { ...card, list: { ...card.list, maxLines } } : card;
}

/** Fills the lines of a list with whole names. The detail of the last line counts the others. */
function fillList(
  { names, count, maxLines, marked, shorten = (name) => name }: NameList,
  width: number,
): readonly Pick<TextLine, 'text' | 'wholeText' | 'detail' | 'markedLength'>[] {
  const textOf = (row: readonly string[]): string => row.map(shorten).join(', ');
  const widthOf = (row: readonly string[]): number => textWidth(`${textOf(row)},`, detailStyle);
  const rows: string[][] = [];
  for (const name of names) {
    const row = rows.at(-1);
    if (row && widthOf([...row, name]) <= width) row.push(name);
    else if (rows.length === maxLines) break;
    else if (widthOf([name]) <= width) rows.push([name]);
  }
  const more = (): string => `and ${formatNumber(count - rows.flat().length)} more`;
  const isComplete = rows.flat().length === count;
  const isFull = (row: readonly string[] = []): boolean =>
    row.length > 0 && widthOf(row) + detailGap + textWidth(more(), detailStyle) > width;
  while (!isComplete && isFull(rows.at(-1))) {
    if (rows.length < maxLines) rows.push([]);
    else rows.at(-1)?.pop();
  }
  if (rows.flat().length === 0) return [];
  return rows.map((row, index) => ({
    text: textOf(row) + (rows[index + 1]?.length ? ',' : ''),
    wholeText: row.join(', ') + (rows[index + 1]?.length ? ',' : ''),
    markedLength: textOf(row.filter((name) => marked?.has(name))).length,
    detail: isComplete || index < rows.length - 1 ? undefined : more(),
  }));
}

/** Sets the text of a card to a width. `reserved`: px at the right that something else uses. */
export function layOutText(card: Card, width: number, reserved = 0): CardText {
  const title = layOutTitle(card, width, reserved);
  const rows = card.list ? fillList(card.list, width - listInset - 2) : [];
  if (rows.length === 0) return title;
  const lines = rows.map((row, index) => ({
    ...detailStyle,
    ...row,
    isDetail: false,
    y: title.height + 7 + index * lineHeight,
  }));
  const height = lines.length * lineHeight;
  return { ...title, height: title.height + height, list: { height, lines } };
}

function layOutTitle(card: Card, width: number, reserved: number): CardText {
  const { name, detail = '', detailPlace = 'auto' } = card;
  const [left, right, oneLine] = metrics[card.style ?? 'card'];
  const available = width - left - right - reserved;
  const style = nameStyle(card);
  if (card.style === 'line') {
    const texts = wrapText(`${name}: ${detail}`, available, style);
    const lines = texts.map((text, index) => ({ ...style, text, isDetail: true, y: 12 + index * oneLine }));
    return { x: left, height: lines.length * oneLine, lines };
  }
  const fitsBehind = (text: string): boolean =>
    textWidth(name, style) + detailGap + textWidth(text, detailStyle) <= available;
  const choices = { auto: [detail], below: [], behind: [detail, detail.split(' · ')[0] ?? ''] }[detailPlace];
  const behind = detail === '' ? undefined : choices.find(fitsBehind);
  const isBelow = detail !== '' && behind === undefined && detailPlace !== 'behind';
  const rows = [
    ...wrapText(name, available, style).map((text) => ({ ...style, text, isDetail: false, detail: behind })),
    ...(isBelow ? wrapText(detail, available, detailStyle) : []).map((text) => ({
      ...detailStyle,
      // The end of a line separates two details already.
      text: text.replace(/ · $/, ' ').replace(/^· /, ''),
      isDetail: true,
    })),
  ];
  const height = rows.length === 1 ? oneLine : oneLine - 2 + (rows.length - 1) * lineHeight;
  const above = card.style === 'column' ? columnIconHeight : 0;
  const first = above + (height - (rows.length - 1) * lineHeight) / 2 + 4;
  return {
    x: left,
    height: above + height,
    lines: rows.map((row, index) => ({ ...row, y: first + index * lineHeight })),
  };
}
