/** Cards with tags below their names, and boxes whose rows are such cards. All sizes are in px. */

import { sumBy } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { label, stroke } from '../paint/marks';
import { stateLook } from '../paint/states';
import { textWidth, wrapText } from '../paint/text';
import { panelInk } from '../paint/theme';
import { element } from '../paint/tree';
import { cardBlock, flow, space, stack, wrapRows, type LayoutBlock } from './blocks';
import { detailStyle, layOutText, lineHeight, listInset, nameWidth, naturalWidth, type Card } from './card';

/** `caption` is what is written for the element, such as "after DB". */
export interface TagPart extends Card {
  readonly caption: string;
}

export interface TaggedCard extends Card {
  /** Each tag has one part, or one for each of its alternatives. */
  readonly tags?: readonly (readonly TagPart[])[];
  /** For a detail that changes in a run: the text for which space is kept, so that the card keeps its size. */
  readonly reservedDetail?: string | undefined;
  /** The detail without a selection. It sets the width, so that a click does not rearrange the graph. */
  readonly usualDetail?: string | undefined;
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

function detailWidth(text: string): number {
  return Math.ceil(textWidth(text, detailStyle));
}

/** Returns the width at which no text of a card wraps. */
function widthOfCard(card: TaggedCard): number {
  const { detail = '', usualDetail = detail, reservedDetail = usualDetail, tags = [] } = card;
  const margin = indent.left + indent.right;
  const parts = [
    detailWidth(reservedDetail),
    ...tags.flat().map((part) => naturalWidth({ ...part, name: part.caption })),
  ];
  const inOneLine = margin - tagGap + sumBy(parts, (part) => part + tagGap);
  return Math.max(minWidth, nameWidth(card), margin + Math.max(...parts), Math.min(maxWidthForTags, inOneLine));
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

/** A card with its detail and tags below its name. A detail that exceeds the space kept for it gives way to the state. */
export function taggedCardBlock(card: TaggedCard, width: number): LayoutBlock {
  if (card.list) return cardBlock(card, width);
  const { detail = '', reservedDetail = detail } = card;
  const available = width - indent.left - indent.right;
  const title = layOutText({ ...card, detail: undefined }, width);
  const lineCount = reservedDetail === '' ? 0 : wrapText(reservedDetail, available, detailStyle).length;
  const slot = space(Math.min(available, detailWidth(reservedDetail)), lineCount * lineHeight);
  const parts = [...(lineCount > 0 ? [slot] : []), ...tagBlocks(card, available)];
  const below = flow(parts, available, tagGap, 2);
  const room = wrapRows(parts, available, tagGap)[0]?.length === 1 ? available : slot.width;
  const texts = [detail, stateLook(card.state)?.word ?? '']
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
