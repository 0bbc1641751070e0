/** Cards with tags below their names, and boxes whose rows are such cards. All sizes are in px. */

import { formatRounded } from '../../model/duration';
import { sumBy } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { icon } from '../paint/icons';
import { label, stroke } from '../paint/marks';
import { stateGlyph, stateLook, type StateLook } from '../paint/states';
import { textWidth, wrapText } from '../paint/text';
import { panelInk } from '../paint/theme';
import { element, type Tree } from '../paint/tree';
import { effectWords } from '../preview';
import { minLossWidth, withLoss, type Losses } from '../views/losses';
import { cardBlock, flow, space, stack, wrapRows, type LayoutBlock } from './blocks';
import { detailGap, detailStyle, layOutText, lineHeight, listInset, nameWidth, naturalWidth, type Card } from './card';

/** `caption` is what is written for the element, such as "after DB". */
export interface TagPart extends Card {
  readonly caption: string;
}

/** The detail of a card as a line across its whole width, which says what its failure stops once that is known. */
export interface LossLine {
  /** The id of the element in `losses`. */
  readonly id: string;
  readonly losses: Losses | undefined;
  /** How wide the card wants to be for it. */
  readonly cardWidth: number;
  /** What the card says besides, such as its site. */
  readonly note: string | undefined;
}

export interface TaggedCard extends Card {
  /** Each tag has one part, or one for each of its alternatives. */
  readonly tags?: readonly (readonly TagPart[])[];
  /** For a detail that changes in a run: the text for which space is kept, so that the card keeps its size. */
  readonly reservedDetail?: string | undefined;
  /** The detail without a selection. It sets the width, so that a click does not rearrange the graph. */
  readonly usualDetail?: string | undefined;
  readonly lossLine?: LossLine | undefined;
  /**
   * Makes it a narrow row, whose glyph takes the place of its icon. Its detail is only written if it has a `detailPlace`.
   */
  readonly narrow?: { readonly sign: StateLook | undefined } | undefined;
}

export interface CardBox {
  readonly rows: readonly TaggedCard[];
  readonly heading?: string | undefined;
  /** Whether only some of the rows are needed. */
  readonly hasAlternatives?: boolean;
}

export const allOfThese = 'All of these';

/** Space left and right of the detail and the tags. */
const indent = { left: 29, right: 5 } as const;
const lossIndent = 7;
const narrowIndent = { left: 25, right: 2 } as const;
/** This holds a duration such as "5 min 41 s". */
const minNarrowText = 64;
const narrowRowHeight = 19;
const narrowNameStyle = { size: 12 } as const;
const tagGap = 4;
const minWidth = 104;
const listWidth = { min: 160, max: 400, perName: 8 } as const;
/** Widths are multiples of this, so that most keystrokes keep the layout. */
export const widthStep = 8;
/** Tags widen their card up to this width, and then go to further lines. */
const maxWidthForTags = 200;
const rowInset = 2;
const rowGap = 3;
const headingHeight = 18;

/** The widths of a card with a loss line. */
export const lossCardWidths = {
  min: lossIndent + minLossWidth + indent.right,
  inFrameWithNames: 144,
  usual: 160,
  withNames: 224,
} as const;

function detailWidth(text: string): number {
  return Math.ceil(textWidth(text, detailStyle));
}

function tagWidths({ tags = [] }: TaggedCard): readonly number[] {
  return tags.flat().map((part) => naturalWidth({ ...part, name: part.caption }));
}

/** Returns the detail for which a card keeps space. */
function reservedDetailOf({ detail = '', usualDetail = detail, reservedDetail = usualDetail }: TaggedCard): string {
  return reservedDetail;
}

function widthOfNarrowRow(card: TaggedCard): number {
  const name = Math.ceil(textWidth(card.name, narrowNameStyle));
  const detail = card.detailPlace === undefined ? 0 : detailWidth(reservedDetailOf(card));
  const text = card.detailPlace === 'behind' ? name + detailGap + detail : Math.max(name, detail);
  return narrowIndent.left + Math.max(minNarrowText, text, ...tagWidths(card)) + narrowIndent.right;
}

function widthOfLossLine({ cardWidth, note = '' }: LossLine): number {
  return Math.max(cardWidth, lossIndent + detailWidth(note) + indent.right);
}

/** Returns the width at which no text of a card wraps. A loss line has the width that it asks for. */
function widthOfCard(card: TaggedCard): number {
  if (card.narrow) return widthOfNarrowRow(card);
  const margin = indent.left + indent.right;
  const parts = [...(card.lossLine ? [] : [detailWidth(reservedDetailOf(card))]), ...tagWidths(card)];
  const inOneLine = margin - tagGap + sumBy(parts, (part) => part + tagGap);
  const least = card.lossLine ? widthOfLossLine(card.lossLine) : minWidth;
  return Math.max(least, nameWidth(card), margin + Math.max(...parts), Math.min(maxWidthForTags, inOneLine));
}

/** Returns a block for each tag, of at most `width`. */
export function tagBlocks({ tags = [] }: TaggedCard, width: number): readonly LayoutBlock[] {
  const blockOf = (part: TagPart): LayoutBlock => {
    const written = { ...part, name: part.caption };
    const own = Math.min(width, naturalWidth(written));
    const text = layOutText(written, own);
    const size = { width: own, height: text.height };
    return { ...size, place: (canvas, x, y) => canvas.cards.push({ ...part, ...size, x, y, text, marks: [] }) };
  };
  return tags.map((parts) => flow(parts.map(blockOf), width, 0, 0));
}

/** Returns what a card says if its detail does not fit. */
function shortDetailOf({ effect, state }: Card): string {
  if (!effect) return stateLook(state)?.word ?? '';
  return effect.outage_ms === undefined ? effectWords[effect.level] : formatRounded(effect.outage_ms);
}

function narrowRowBlock(card: TaggedCard, sign: StateLook | undefined, width: number): LayoutBlock {
  const { name, kind, detail = '', detailPlace, detailColor: color = 'muted' } = card;
  const { left, right } = narrowIndent;
  const available = width - left - right;
  const names = wrapText(name, available, narrowNameStyle);
  const baselineOf = (line: number): number => lineHeight * (line + 1);
  const isBelow = detailPlace === 'below';
  const room = isBelow ? available : available - textWidth(names.at(-1) ?? '', narrowNameStyle) - detailGap;
  const choices = detailPlace === undefined ? [] : [detail, shortDetailOf(card)];
  const written = choices.filter((text) => textWidth(text, detailStyle) <= room).slice(0, 1);
  const marks = [
    sign ? stateGlyph(sign, 5, 3, panelInk) : icon(kind, 4, 2, 'text', panelInk),
    ...names.map((text, line) =>
      element('text', { x: left, y: baselineOf(line), 'font-size': narrowNameStyle.size, fill: panelInk('text') }, [
        text,
      ]),
    ),
    ...written.map((text) =>
      isBelow
        ? label(text, left, baselineOf(names.length), { color })
        : label(text, width - right, baselineOf(names.length - 1), { color, anchor: 'end' }),
    ),
  ];
  const top = narrowRowHeight + lineHeight * (isBelow ? names.length : names.length - 1);
  const tags = flow(tagBlocks(card, available), available, tagGap, 2);
  const height = tags.height > 0 ? top + tags.height + 2 : top;
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    canvas.cards.push({ ...card, x, y, width, height, text: undefined, marks });
    tags.place(canvas, x + left, y + top);
  };
  return { width, height, place };
}

/** Its size is that for the usual detail, so that it stays the same when the outcomes arrive. */
function lossCardBlock(usual: TaggedCard, { id, losses, note }: LossLine, width: number): LayoutBlock {
  const lineWidth = width - lossIndent - indent.right;
  const card = withLoss(usual, losses, lineWidth, id);
  const isNoteBehind = naturalWidth({ ...card, detail: note }) <= width;
  const text = layOutText({ ...card, detail: isNoteBehind ? note : undefined }, width);
  const notes = isNoteBehind || note === undefined ? [] : wrapText(note, lineWidth, detailStyle);
  const detailCount = wrapText(reservedDetailOf(usual), lineWidth, detailStyle).length;
  const details = wrapText(card.detail ?? '', lineWidth, detailStyle).slice(0, detailCount);
  const top = text.height - 4;
  const lineAt = (line: string, index: number, color: Card['detailColor']): Tree =>
    label(line, lossIndent, top + 11 + index * lineHeight, { color: color ?? 'muted' });
  const marks = [
    ...notes.map((line, index) => lineAt(line, index, undefined)),
    ...details.map((line, index) => lineAt(line, notes.length + index, card.detailColor)),
  ];
  const tags = flow(tagBlocks(card, lineWidth), lineWidth, tagGap, 2);
  const tagsTop = top + (notes.length + detailCount) * lineHeight + 3;
  const own = tags.height > 0 ? tagsTop + tags.height + 4 : tagsTop;
  const place: LayoutBlock['place'] = (canvas, x, y, height = own) => {
    canvas.cards.push({ ...card, x, y, width, height, text, marks });
    tags.place(canvas, x + lossIndent, y + tagsTop);
  };
  return { width, height: own, place };
}

/** A card with its detail and tags below its name. A detail that exceeds the space kept for it gives way to a shorter one. */
export function taggedCardBlock(card: TaggedCard, width: number): LayoutBlock {
  if (card.list) return cardBlock(card, width);
  if (card.narrow) return narrowRowBlock(card, card.narrow.sign, width);
  if (card.lossLine) return lossCardBlock(card, card.lossLine, width);
  const { detail = '' } = card;
  const reservedDetail = reservedDetailOf(card) || detail;
  const available = width - indent.left - indent.right;
  const title = layOutText({ ...card, detail: undefined }, width);
  const lineCount = reservedDetail === '' ? 0 : wrapText(reservedDetail, available, detailStyle).length;
  const slot = space(Math.min(available, detailWidth(reservedDetail)), lineCount * lineHeight);
  const parts = [...(lineCount > 0 ? [slot] : []), ...tagBlocks(card, available)];
  const below = flow(parts, available, tagGap, 2);
  const room = wrapRows(parts, available, tagGap)[0]?.length === 1 ? available : slot.width;
  const texts = [detail, shortDetailOf(card)]
    .map((text) => wrapText(text, room, detailStyle))
    .find(({ length }) => length <= lineCount);
  const top = title.height - 5;
  const lines = (texts ?? []).map((text, index) => ({
    ...detailStyle,
    text,
    isDetail: true,
    y: top + 11 + index * lineHeight,
  }));
  const own = below.height > 0 ? top + below.height + 3 : title.height;
  const text = { ...title, lines: [...title.lines, ...lines] };
  const place: LayoutBlock['place'] = (canvas, x, y, height = own) => {
    canvas.cards.push({ ...card, x, y, width, height, text, marks: [] });
    below.place(canvas, x + indent.left, y + top);
  };
  return { width, height: own, place };
}

/** A name in a list cannot wrap, and a long list gets wider rather than only higher. */
function widthOfList({ list }: Card): number {
  if (!list) return 0;
  const names = list.names.map((name) => detailWidth(name) + 2 * listInset);
  return Math.min(listWidth.max, Math.max(listWidth.min, names.length * listWidth.perName, ...names));
}

function onlyCardOf({ rows, heading }: CardBox): TaggedCard | undefined {
  return rows.length === 1 && heading === undefined ? rows[0] : undefined;
}

export function widthOfBox(box: CardBox, maxWidth: number): number {
  const rows = box.rows.reduce((widest, row) => Math.max(widest, widthOfCard(row)), 0);
  const heading = textWidth(box.heading ?? '', { ...detailStyle, bold: true }) + 2 * listInset;
  const inset = onlyCardOf(box) ? 0 : 2 * rowInset;
  const lists = box.rows.reduce((widest, row) => Math.max(widest, widthOfList(row)), 0);
  const width = Math.max(heading, lists + inset, Math.min(maxWidth, rows + inset));
  return Math.ceil(width / widthStep) * widthStep;
}

export function boxBlock(box: CardBox, width: number): LayoutBlock {
  const only = onlyCardOf(box);
  if (only) return taggedCardBlock(only, width);
  const { rows, heading, hasAlternatives = false } = box;
  const blocks = rows.map((row) =>
    taggedCardBlock({ ...row, style: (row.style ?? 'card') === 'card' ? 'row' : row.style }, width - 2 * rowInset),
  );
  const content = stack(blocks, rowGap);
  const top = rowInset + (heading === undefined ? 0 : headingHeight);
  const height = top + content.height + rowInset;
  let bottom = top - rowGap / 2;
  const marks = blocks
    .slice(0, -1)
    .map((block) => stroke(`M1 ${(bottom += block.height + rowGap)}H${width - 1}`, 'rule'));
  if (heading !== undefined) {
    const d = `M1 ${headingHeight}V6q0-5 5-5H${width - 6}q5 0 5 5V${headingHeight}z`;
    marks.push(
      element('path', { d, fill: panelInk(hasAlternatives ? 'muted' : 'block') }),
      label(heading, listInset, 13, { color: hasAlternatives ? 'canvas' : 'text', bold: true }),
    );
  }
  const card: Card = {
    id: `box:${rows[0]?.id ?? ''}`,
    kind: hasAlternatives ? 'gate' : 'lane',
    name: heading ?? allOfThese,
    description: formatSome(rows.map(({ name }) => name)),
    emphasis: rows.every(({ emphasis }) => emphasis === 'dimmed') ? 'dimmed' : undefined,
  };
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    canvas.cards.push({ ...card, x, y, width, height, text: undefined, marks });
    content.place(canvas, x + rowInset, y + top);
  };
  return { width, height, place };
}
