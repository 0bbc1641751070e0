/** The card of an application: a heading, and a row for each member. Its size does not depend on any state. Sizes are in px. */

import { formatRounded } from '../../model/duration';
import { formatSome } from '../../util/text';
import { kindNames } from '../labels';
import { label, stroke } from '../paint/marks';
import { isHealthy, stateLook } from '../paint/states';
import { textWidth } from '../paint/text';
import { panelInk } from '../paint/theme';
import { element } from '../paint/tree';
import { describeEffect, effectWords } from '../preview';
import { flow, row, stack, type LayoutBlock } from './blocks';
import { detailStyle, layOutText, nameWidth, naturalWidth, wordWidth, type Card, type CardText } from './card';
import { tagBlocks, widthStep, type TaggedCard } from './tagged-card';

/** Rows under a heading such as "one of". */
export interface RowGroup {
  readonly id: string;
  readonly name: string;
  readonly rows: readonly MemberRow[];
}

export type MemberRow = TaggedCard | RowGroup;

const minWidth = 104;
/** A word widens its card up to this width, and then wraps. */
const maxWidthForWords = 248;
const inset = 2;
const groupIndent = 8;
const groupHeadingHeight = 15;
/** Narrower rows are not indented any further. */
const minIndentedWidth = 88;
const tagGap = 3;
const glyphWidth = 21;
/** How much of the space of its glyph a heading can use for words. */
const spaceOfGlyph = 17;

function widthOfRow(member: MemberRow, growsForTags: boolean): number {
  if ('rows' in member) return groupIndent + widthOfRows(member.rows, growsForTags);
  const [firstTag] = tagBlocks(member, Number.MAX_SAFE_INTEGER);
  return nameWidth({ ...member, style: 'member' }) + (growsForTags ? (firstTag?.width ?? 0) : 0);
}

function widthOfRows(rows: readonly MemberRow[], growsForTags: boolean): number {
  return rows.reduce((widest, member) => Math.max(widest, widthOfRow(member, growsForTags)), 0);
}

function leastWidthOfRows(rows: readonly MemberRow[]): number {
  const widths = rows.map((member) =>
    'rows' in member ? groupIndent + leastWidthOfRows(member.rows) : wordWidth({ ...member, style: 'member' }),
  );
  return widths.reduce((widest, width) => Math.max(widest, width), 0);
}

/** The tags follow the name if they all fit there, and are below it otherwise. */
function memberBlock(member: TaggedCard, width: number): LayoutBlock {
  const card: Card = { ...member, style: member.style === 'link' ? 'link' : 'member' };
  const text = layOutText({ ...card, detail: undefined }, width);
  const available = width - text.x - inset;
  const tags = tagBlocks(member, available);
  const behind = row(tags, tagGap);
  const areBehind = tags.length === 0 || (nameWidth(card) + behind.width <= width && behind.height < text.height);
  const below = flow(tags, available, tagGap, inset);
  const height = text.height + (areBehind ? 0 : below.height);
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    canvas.cards.push({ ...card, x, y, width, height, text, marks: [] });
    if (areBehind) behind.place(canvas, x + width - glyphWidth - behind.width, y + 3);
    else below.place(canvas, x + text.x, y + text.height - inset);
  };
  return { width, height, place };
}

function groupBlock({ id, name, rows }: RowGroup, width: number): LayoutBlock {
  const indent = width >= minIndentedWidth ? groupIndent : 0;
  const content = rowsBlock(rows, width - indent);
  const height = groupHeadingHeight + content.height;
  const description = formatSome(rows.map((member) => member.name));
  const card: Card = { id, kind: 'gate', name, description, style: 'plain' };
  const marks = [stroke(`M5 4V${height - 3}`, 'faint', 2), label(name, groupIndent + 4, 12)];
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    canvas.cards.push({ ...card, x, y, width, height, text: undefined, marks });
    content.place(canvas, x + indent, y + groupHeadingHeight);
  };
  return { width, height, place };
}

function rowsBlock(rows: readonly MemberRow[], width: number): LayoutBlock {
  return stack(
    rows.map((member) => ('rows' in member ? groupBlock(member, width) : memberBlock(member, width))),
    1,
  );
}

/** Returns the words for what has happened to an application, the longest first. */
function wordsOf({ effect, state }: Card): readonly string[] {
  if (effect?.outage_ms !== undefined) return [describeEffect(effect), formatRounded(effect.outage_ms)];
  if (effect) return [describeEffect(effect)];
  return state === undefined || isHealthy(state) ? [] : [stateLook(state).word];
}

function widthWithWords(heading: Card, words: string): number {
  return nameWidth(heading) - spaceOfGlyph + textWidth(words, detailStyle);
}

/** Returns the width at which the tier, or the usual words for an outage, fit behind the name. */
function widthOfHeading(heading: TaggedCard): number {
  return Math.max(widthWithWords(heading, effectWords.down), naturalWidth({ ...heading, detail: heading.usualDetail }));
}

/** What has happened takes the place of the tier: behind the name or, in a narrow card, below it. */
function layOutHeading(heading: TaggedCard, width: number): Pick<Card, 'stateText'> & { readonly text: CardText } {
  const words = wordsOf(heading);
  if (widthOfHeading(heading) <= width) {
    return {
      stateText: words.find((text) => widthWithWords(heading, text) <= width),
      text: layOutText({ ...heading, detail: words.length > 0 ? undefined : heading.usualDetail }, width),
    };
  }
  const withBelow = (detail: string): CardText => layOutText({ ...heading, detail, detailPlace: 'below' }, width);
  const usual = withBelow(heading.usualDetail ?? kindNames.application);
  const text = words.map(withBelow).find(({ height }) => height <= usual.height) ?? usual;
  return { text: { ...text, height: usual.height } };
}

/** The `usualDetail` of the title is the tier. Without `growsForTags`, tags that do not fit go below the names. */
export function memberCardBlock(
  title: TaggedCard,
  rows: readonly MemberRow[],
  maxWidth: number,
  growsForTags: boolean,
): LayoutBlock {
  const heading: TaggedCard = { ...title, style: 'application', bold: true };
  const wanted = Math.max(minWidth, widthOfHeading(heading), widthOfRows(rows, growsForTags) + 2 * inset);
  const least = Math.min(maxWidthForWords, Math.max(wordWidth(heading), leastWidthOfRows(rows) + 2 * inset));
  const roundUp = (size: number): number => Math.ceil(size / widthStep) * widthStep;
  const width = Math.min(least > maxWidth ? roundUp(least) : maxWidth, roundUp(wanted));
  const { stateText, text } = layOutHeading(heading, width);
  const content = rowsBlock(rows, width - 2 * inset);
  const height = text.height + (rows.length > 0 ? content.height + 2 * inset : 0);
  const body = `M1 ${text.height}H${width - 1}V${height - 6}q0 5-5 5H6q-5 0-5-5z`;
  const marks = [
    element('path', { d: body, fill: panelInk('card') }),
    stroke(`M1 ${text.height - 0.5}H${width - 1}`, 'line'),
  ];
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    canvas.cards.push({ ...heading, stateText, x, y, width, height, text, marks: rows.length > 0 ? marks : [] });
    content.place(canvas, x + inset, y + text.height + inset);
  };
  return { width, height, place };
}
