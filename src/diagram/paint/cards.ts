/** Paints a card, relative to its top left corner. */

import { detailGap, detailStyle, listInset, type CardStyle, type CardText, type TextLine } from '../layout/card';
import type { PlacedCard } from '../layout/blocks';
import type { FindingCount } from '../diagram';
import { icon } from './icons';
import { label, noPathCross, stroke } from './marks';
import { stateGlyph, stateLook } from './states';
import { panelInk as ink, type ColorRole } from './theme';
import { element, type Tree } from './tree';

interface BoxLook {
  readonly fill: ColorRole | undefined;
  readonly line: ColorRole | undefined;
  readonly radius: number;
}

const boxes: Readonly<Record<CardStyle, BoxLook>> = {
  card: { fill: 'card', line: 'card-line', radius: 6 },
  row: { fill: 'card', line: undefined, radius: 5 },
  heading: { fill: 'block', line: undefined, radius: 5 },
  moved: { fill: 'moved-tint', line: 'accent', radius: 6 },
  ghost: { fill: undefined, line: 'faint', radius: 6 },
  frame: { fill: 'lane', line: 'card-line', radius: 8 },
  outline: { fill: undefined, line: 'card-line', radius: 8 },
  bar: { fill: 'card', line: 'card-line', radius: 13 },
  pill: { fill: 'muted', line: undefined, radius: 11 },
  gate: { fill: 'card', line: 'edge', radius: 9 },
  tag: { fill: 'block', line: 'line', radius: 3 },
  plain: { fill: undefined, line: undefined, radius: 4 },
  note: { fill: undefined, line: undefined, radius: 4 },
  link: { fill: undefined, line: undefined, radius: 4 },
  line: { fill: undefined, line: undefined, radius: 3 },
  adapter: { fill: 'card', line: 'card-line', radius: 4 },
  'adapter-name': { fill: 'card', line: 'card-line', radius: 4 },
};

/** Whether the card shows where something was. */
export function isFormer({ style }: PlacedCard): boolean {
  return style === 'ghost' || style === 'note';
}

/** Whether the card is dark with light text: the owner of a disk, every gate but AND, and the tag of what has failed. */
function isInverted({ style, name, state }: PlacedCard): boolean {
  if (style === 'tag') return stateLook(state)?.glyph === 'failed';
  return style === 'pill' || (style === 'gate' && name !== 'AND');
}

function boxOf(card: PlacedCard): BoxLook {
  const box = boxes[card.style ?? 'card'];
  const state = stateLook(card.state);
  if (isInverted(card)) return { ...box, fill: card.style === 'tag' ? 'failed' : 'muted', line: undefined };
  const isBox = (box.line ?? box.fill) !== undefined;
  if (state?.tint && isBox && (card.style !== 'outline' || state.glyph === 'failed'))
    return { ...box, fill: box.fill && state.tint, line: state.role };
  if (card.emphasis === 'warned') return { ...box, fill: 'pending-tint', line: 'warning' };
  return card.emphasis === 'marked' && isBox ? { ...box, fill: box.fill && 'moved-tint', line: 'accent' } : box;
}

function paintBox(card: PlacedCard): readonly Tree[] {
  const { width, height, style, toggle } = card;
  const { fill, line, radius } = boxOf(card);
  const box = element('rect', {
    x: 0.5,
    y: 0.5,
    width: width - 1,
    height: height - 1,
    rx: radius,
    fill: fill ? ink(fill) : 'none',
    stroke: line && ink(line),
    'stroke-dasharray': style === 'ghost' ? '3 3' : undefined,
    'pointer-events': 'all',
  });
  const isPile = toggle?.unfolded === false && line !== undefined && style !== 'ghost' && card.kind !== 'adapter';
  const inset = radius - 2;
  return isPile ? [stroke(`M${inset} 0q1-2.5 4-2.5H${width - inset - 4}q3 0 4 2.5`, line), box] : [box];
}

function paintLine(card: PlacedCard, x: number, { text, y, size, bold, isDetail, detail }: TextLine): Tree {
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
    card.style === 'gate' || card.style === 'tag'
      ? { x: card.width / 2, 'text-anchor': 'middle' }
      : card.style === 'link'
        ? { x: card.width - 18, 'text-anchor': 'end' }
        : { x };
  return element(
    'text',
    { ...place, y, 'font-size': size, 'font-weight': bold === true ? 600 : undefined, fill: ink(color) },
    [text, ...(detail === undefined ? [] : [element('tspan', behind, [detail])])],
  );
}

function chevron(x: number, y: number, isUp: boolean): Tree {
  return stroke(isUp ? `M${x - 4} ${y + 2}l4-4 4 4` : `M${x - 4} ${y - 2}l4 4 4-4`, 'accent-text', 1.4);
}

/** Returns the icon, or the chevron of something that folds. */
function paintIcon(card: PlacedCard, { x, height }: CardText): readonly Tree[] {
  const { style, toggle, kind, width } = card;
  if (style === 'gate' || style === 'tag' || style === 'adapter-name' || style === 'line') return [];
  if (style === 'link') return toggle ? [chevron(width - 9, height / 2, toggle.unfolded)] : [];
  if (toggle && (toggle.unfolded || style === 'plain')) return [chevron(x - 14, height / 2, toggle.unfolded)];
  return [icon(kind, x - 22, height / 2 - 8, isInverted(card) ? 'canvas' : isFormer(card) ? 'muted' : 'text', ink)];
}

/** An adapter only has a state if it does not work, and only space for a cross. */
function paintState({ kind, state, style, width }: PlacedCard, { x, height }: CardText): readonly Tree[] {
  const look = stateLook(state);
  if (!look || style === 'line' || style === 'tag') return [];
  return [
    kind === 'adapter' ? noPathCross(width - 9, height / 2) : stateGlyph(look, width - x + 8, height / 2 - 7, ink),
  ];
}

/** Draws the number of findings around `x`, 0: errors in a red disc, warnings in a triangle, notes as a blue "i". */
function paintBadge({ severity, count }: FindingCount, x: number): Tree {
  const color = severity === 'error' || severity === 'warning' ? severity : 'accent-text';
  const look = { fill: ink(color), stroke: ink('canvas'), 'stroke-width': 1.5, 'stroke-linejoin': 'round' };
  const isWarning = severity === 'warning';
  const sign = isWarning
    ? element('path', { d: 'M0-11L10.5 7.5h-21z', ...look })
    : element('circle', { r: 8, ...look });
  const text = color === 'accent-text' ? 'i' : count > 9 ? '!' : String(count);
  const countText = label(text, 0, isWarning ? 5.5 : 4, { color: 'canvas', anchor: 'middle', bold: true });
  return element('g', { transform: `translate(${x} -1)` }, [sign, countText]);
}

/** The selection, the search and the findings, which are drawn over a card. */
interface CardMarks {
  readonly findings: FindingCount | undefined;
  readonly isSelected: boolean;
  readonly isMatch: boolean;
}

/** Paints the box, text, state and badge of a card. */
export function paintCard(card: PlacedCard, { findings, isSelected, isMatch }: CardMarks): readonly Tree[] {
  const { text, width, height } = card;
  const parts = [...paintBox(card)];
  if (text) {
    const head = { ...text, height: text.height - (text.list?.height ?? 0) };
    const title = [
      ...paintIcon(card, head),
      ...text.lines.map((line) => paintLine(card, text.x, line)),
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
  // The corner of an adapter can be that of its node, which may have a badge too.
  if (findings && card.style !== 'tag') parts.push(paintBadge(findings, width - (card.kind === 'adapter' ? 11 : 3)));
  return parts;
}
