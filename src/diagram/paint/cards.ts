/** Paints a card, relative to its top left corner. */

import {
  detailGap,
  detailStyle,
  listInset,
  smallStyles,
  type Card,
  type CardStyle,
  type CardText,
  type TextLine,
} from '../layout/card';
import type { PlacedCard } from '../layout/blocks';
import type { FindingCount } from '../diagram';
import { affectsOnlySome, type Effect } from '../preview';
import { effectLooks } from './effects';
import { icon } from './icons';
import { label, noPathCross, stroke } from './marks';
import { stateGlyph, stateLook, type StateLook } from './states';
import { panelInk as ink, type ColorRole } from './theme';
import { element, type Tree } from './tree';

interface BoxLook {
  readonly fill: ColorRole | undefined;
  readonly line: ColorRole | undefined;
  readonly radius: number;
  /** The fill behind the title of a frame. */
  readonly titleFill?: ColorRole;
}

const boxes: Readonly<Record<CardStyle, BoxLook>> = {
  card: { fill: 'card', line: 'card-line', radius: 6 },
  row: { fill: 'card', line: undefined, radius: 5 },
  heading: { fill: 'block', line: undefined, radius: 5 },
  application: { fill: 'block', line: 'card-line', radius: 6 },
  member: { fill: 'card', line: undefined, radius: 4 },
  moved: { fill: 'moved-tint', line: 'accent', radius: 6 },
  ghost: { fill: undefined, line: 'faint', radius: 6 },
  frame: { fill: 'lane', line: 'card-line', radius: 8 },
  outline: { fill: undefined, line: 'card-line', radius: 8 },
  bar: { fill: 'card', line: 'card-line', radius: 13 },
  cell: { fill: undefined, line: undefined, radius: 4 },
  label: { fill: undefined, line: undefined, radius: 2 },
  gate: { fill: 'card', line: 'edge', radius: 9 },
  tag: { fill: 'block', line: 'line', radius: 3 },
  plain: { fill: undefined, line: undefined, radius: 4 },
  note: { fill: undefined, line: undefined, radius: 4 },
  link: { fill: undefined, line: undefined, radius: 4 },
  line: { fill: undefined, line: undefined, radius: 3 },
  column: { fill: 'lane', line: 'card-line', radius: 6 },
  bus: { fill: 'card', line: 'card-line', radius: 6 },
  adapter: { fill: 'card', line: 'edge', radius: 4 },
  chip: { fill: 'card', line: 'card-line', radius: 4 },
  name: { fill: undefined, line: undefined, radius: 3 },
};

/** The outline of the place where something belongs. */
export const proposedDashes = '1.5 2';

/** Whether the card shows where something was. */
export function isFormer({ style }: PlacedCard): boolean {
  return style === 'ghost' || style === 'note';
}

/** Whether the card is dark with light text: every gate but AND, and the tag of what has failed. */
function isInverted({ style, name, state, effect }: PlacedCard): boolean {
  if (style === 'tag') return effect?.level === 'down' || stateLook(state)?.glyph === 'failed';
  return style === 'gate' && name !== 'AND';
}

/** A card for several roles looks like the worst of them, and marks their names. A row has no space for names. */
function looksPartlyAffected({ kind, style, effect }: Card): boolean {
  const looksLikeWorst = (kind === 'virtual_machine' || kind === 'group') && style !== 'member';
  return effect !== undefined && affectsOnlySome(effect) && !looksLikeWorst;
}

function boxWithEffect(box: BoxLook, effect: Effect, style: CardStyle | undefined): BoxLook {
  const { color, tint } = effectLooks[effect.level];
  if (style === 'name') return { ...box, fill: tint };
  if (style === 'frame' && effect.level !== 'down') return { ...box, titleFill: tint };
  return { ...box, fill: tint, line: color };
}

function boxOf(card: PlacedCard): BoxLook {
  const box = boxes[card.style ?? 'card'];
  const state = stateLook(card.state);
  if (isInverted(card)) return { ...box, fill: card.style === 'tag' ? 'failed' : 'muted', line: undefined };
  if (looksPartlyAffected(card) || card.style === 'label') return box;
  if (card.effect) return boxWithEffect(box, card.effect, card.style);
  // The volumes in a degraded pool have the color.
  if (card.style === 'frame' && card.state === 'degraded') return box;
  if (state?.tint && card.style === 'name') return { ...box, fill: state.tint };
  const isBox = (box.line ?? box.fill) !== undefined;
  if (state?.tint && isBox && (card.style !== 'outline' || state.glyph === 'failed'))
    return { ...box, fill: box.fill && state.tint, line: state.role };
  if (card.emphasis === 'warned') return { ...box, fill: 'pending-tint', line: 'warning' };
  if (card.emphasis === 'proposed') return { ...box, line: 'warning' };
  return card.emphasis === 'marked' ? { ...box, line: 'accent' } : box;
}

function dashesOf({ style, emphasis }: Card): string | undefined {
  if (emphasis === 'proposed') return proposedDashes;
  return style === 'ghost' ? '3 3' : undefined;
}

function paintBox(card: PlacedCard): readonly Tree[] {
  const { width, height, style, toggle } = card;
  const { fill, line, radius, titleFill } = boxOf(card);
  const box = element('rect', {
    x: 0.5,
    y: 0.5,
    width: width - 1,
    height: height - 1,
    rx: radius,
    fill: fill ? ink(fill) : 'none',
    stroke: line && ink(line),
    'stroke-dasharray': dashesOf(card),
    'pointer-events': 'all',
  });
  if (titleFill && card.text) {
    const title = { x: 2.5, y: 2.5, width: width - 5, height: card.text.height - 6, rx: radius - 2 };
    return [box, element('rect', { ...title, fill: ink(titleFill), stroke: ink('warning') })];
  }
  const isPile =
    toggle?.unfolded === false &&
    line !== undefined &&
    style !== 'ghost' &&
    style !== 'member' &&
    card.kind !== 'adapter';
  const inset = radius - 2;
  return isPile ? [stroke(`M${inset} 0q1-2.5 4-2.5H${width - inset - 4}q3 0 4 2.5`, line), box] : [box];
}

/** The affected names of a list are underlined too, so that they do not only differ by color. */
function paintWords({ effect }: Card, { text, size, markedLength = 0 }: TextLine): readonly (Tree | string)[] {
  if (!effect || markedLength === 0) return [text];
  const look = { 'font-size': size, fill: ink(effectLooks[effect.level].color), 'text-decoration': 'underline' };
  return [element('tspan', look, [text.slice(0, markedLength)]), text.slice(markedLength)];
}

function paintLine(card: PlacedCard, x: number, line: TextLine): Tree {
  const { text, y, size, bold, isDetail, detail } = line;
  const detailColor = card.detailColor ?? 'muted';
  const plain: ColorRole = isFormer(card) ? 'muted' : card.style === 'link' && card.toggle ? 'accent-text' : 'text';
  const color = isDetail ? detailColor : isInverted(card) ? 'canvas' : plain;
  const behind = {
    dx: text === '' ? 0 : detailGap,
    'font-size': detailStyle.size,
    'font-weight': 400,
    fill: ink(detailColor),
  };
  const place =
    card.style === 'gate' || card.style === 'column' || smallStyles.has(card.style)
      ? { x: card.width / 2, 'text-anchor': 'middle' }
      : card.style === 'link'
        ? { x: card.width - 18, 'text-anchor': 'end' }
        : { x };
  return element(
    'text',
    { ...place, y, 'font-size': size, 'font-weight': bold === true ? 600 : undefined, fill: ink(color) },
    [...paintWords(card, line), ...(detail === undefined ? [] : [element('tspan', behind, [detail])])],
  );
}

/** Paths from the center of a chevron. */
const chevrons = { up: 'm-4 2l4-4 4 4', down: 'm-4-2l4 4 4-4', right: 'm-2-4l4 4-4 4' } as const;

function chevron(x: number, y: number, direction: keyof typeof chevrons): Tree {
  return stroke(`M${x} ${y}${chevrons[direction]}`, 'accent-text', 1.4);
}

const stylesWithoutIcon: ReadonlySet<Card['style']> = new Set(['gate', 'line', ...smallStyles] as const);

/** Returns the icon, or the chevron of something that folds. */
function paintIcon(card: PlacedCard, { x, height }: CardText): readonly Tree[] {
  const { style, toggle, kind, width } = card;
  if (stylesWithoutIcon.has(style)) return [];
  if (style === 'column') return [icon(kind, Math.floor(width / 2) - 8, 5, 'text', ink)];
  if (style === 'link') return toggle ? [chevron(width - 9, height / 2, toggle.unfolded ? 'up' : 'down')] : [];
  if (toggle && (toggle.unfolded || style === 'plain' || style === 'member'))
    return [chevron(x - 14, height / 2, toggle.unfolded ? 'down' : 'right')];
  return [icon(kind, x - 22, height / 2 - 8, isInverted(card) ? 'canvas' : isFormer(card) ? 'muted' : 'text', ink)];
}

/** Returns the glyph of a card: that of its effect, or else that of its state. */
export function signOfCard(card: Card): StateLook | undefined {
  const { state, effect } = card;
  if (!effect) return stateLook(state);
  const isPartlyDown = effect.level === 'down' && looksPartlyAffected(card);
  return effectLooks[isPartlyDown ? 'partial' : effect.level].sign;
}

const stylesWithCornerSign: ReadonlySet<Card['style']> = new Set(['bus', 'adapter', 'chip', 'name'] as const);

/** Returns the glyph on the corner of a card that has no space for it inside. Such a card has no tick. */
export function cornerSignOf(card: Card): StateLook | undefined {
  const look = stylesWithCornerSign.has(card.style) ? signOfCard(card) : undefined;
  return look?.glyph === 'online' ? undefined : look;
}

/** What only lacks its link has a plain cross, to tell it from what has failed itself. */
export function hasCross({ word }: StateLook): boolean {
  return word === stateLook('no_link').word;
}

/** Draws a small glyph around a point. */
export function smallGlyph(look: StateLook, x: number, y: number): Tree {
  const background = element('circle', { r: 7, fill: ink('canvas') });
  const glyph = hasCross(look) ? noPathCross(0, 0) : stateGlyph(look, -7, -7, ink);
  return element('g', { transform: `translate(${x} ${y}) scale(0.8)` }, [background, glyph]);
}

function paintState(card: PlacedCard, { x, height }: CardText): readonly Tree[] {
  const { style, width } = card;
  const look = signOfCard(card);
  if (card.stateText !== undefined) {
    const color = card.effect ? effectLooks[card.effect.level].color : (look?.role ?? 'muted');
    return [label(card.stateText, width - 6, height / 2 + 4, { color, anchor: 'end' })];
  }
  if (!look || style === 'line' || style === 'tag' || stylesWithCornerSign.has(style)) return [];
  if (style === 'column') return [stateGlyph(look, width - 12, -3, ink)];
  return [stateGlyph(look, width - x + 8, height / 2 - 7, ink)];
}

/** Draws the number of findings around `x`, 0: errors in a red disc, warnings in a triangle, notes as a blue "i". */
function paintBadge({ severity, count }: FindingCount, x: number, isSmall: boolean): Tree {
  const color = severity === 'error' || severity === 'warning' ? severity : 'accent-text';
  const look = { fill: ink(color), stroke: ink('canvas'), 'stroke-width': 1.5, 'stroke-linejoin': 'round' };
  const isWarning = severity === 'warning';
  const sign = isWarning
    ? element('path', { d: 'M0-11L10.5 7.5h-21z', ...look })
    : element('circle', { r: 8, ...look });
  if (isSmall) return element('g', { transform: `translate(${x} -1) translate(0 4) scale(0.55)` }, [sign]);
  const text = color === 'accent-text' ? 'i' : count > 9 ? '!' : String(count);
  const countText = label(text, 0, isWarning ? 5.5 : 4, { color: 'canvas', anchor: 'middle', bold: true });
  return element('g', { transform: `translate(${x} -1)` }, [sign, countText]);
}

/** The selection, the search and the findings, which are drawn over a card. */
interface CardMarks {
  readonly findings: FindingCount | undefined;
  readonly isSelected: boolean;
  readonly isPreviewed?: boolean;
  readonly isMatch: boolean;
}

/** Paints the box, text, state and badge of a card. */
export function paintCard(
  card: PlacedCard,
  { findings, isSelected, isPreviewed, isMatch }: CardMarks,
): readonly Tree[] {
  const { text, width, height } = card;
  // Of its effect, the card that fails only shows the glyph.
  const colored = isPreviewed ? { ...card, effect: undefined } : card;
  const parts = [...paintBox(colored)];
  if (text) {
    const head = { ...text, height: text.height - (text.list?.height ?? 0) };
    const title = [
      ...paintIcon(card, head),
      ...text.lines.map((line) => paintLine(colored, text.x, line)),
      ...paintState(card, head),
      ...(text.list?.lines ?? []).map((line) =>
        paintLine({ ...card, detailColor: card.toggle && 'accent-text' }, listInset, line),
      ),
    ];
    parts.push(...(text.top ? [element('g', { transform: `translate(0 ${text.top})` }, title)] : title));
  }
  parts.push(...card.marks);
  if (isSelected || isMatch) {
    const ring = { x: -1.5, y: -1.5, width: width + 3, height: height + 3, rx: boxOf(card).radius + 2 };
    const dashes = isSelected ? undefined : '5 2';
    parts.push(
      element('rect', { ...ring, fill: 'none', stroke: ink('accent'), 'stroke-width': 2, 'stroke-dasharray': dashes }),
    );
  }
  const cornerSign = cornerSignOf(card);
  if (cornerSign) parts.push(smallGlyph(cornerSign, width - 1, 1));
  // A badge must not cover the name of a small card.
  if (findings)
    parts.push(paintBadge(findings, width + (smallStyles.has(card.style) ? 4 : -3), card.style === 'label'));
  return parts;
}
