/** A role in a row of the Storage view: its name, a square, or a number for several. Signs say what happens to it. Sizes are in px. */

import { formatCount } from '../../../util/text';
import { single, type MergedEntry } from '../../filter/merge';
import { joinDetails } from '../../labels';
import type { LayoutBlock } from '../../layout/blocks';
import { detailGap, detailStyle, lineHeight, type Card } from '../../layout/card';
import { signOfCard, smallGlyph } from '../../paint/cards';
import { effectLooks } from '../../paint/effects';
import { label, stroke } from '../../paint/marks';
import { stateLook, type StateLook } from '../../paint/states';
import { textWidth, wrapName } from '../../paint/text';
import { panelInk as ink, type ColorRole } from '../../paint/theme';
import { element, type Tree } from '../../paint/tree';
import { effectWords } from '../../preview';
import { abbreviated } from '../abbreviation';
import { isOff, movableRoleCard, roleKey, roleNoun, type Role } from '../roles';
import { describeSpace } from './contents';
import type { Matrix, StorageRow } from './matrix';
import type { StorageInput } from './ownership';
import { cellInsets } from './row-form';
import { markRoleCard } from './selection';

const signWidth = 11;
const baseline = 11;
/** Before the further lines of a name, so that they do not look like other names. */
const nameIndent = 6;
/** On both sides of a number, so that it can be clicked. */
const numberInset = 2;

interface Sign {
  readonly text: string;
  readonly color: ColorRole;
  /** Draws it around a point. */
  readonly sign: (x: number, y: number) => Tree;
}

export function square(x: number, y: number): Tree {
  return element('rect', { x: x - 3.5, y: y - 3.5, width: 7, height: 7, rx: 1, fill: ink('muted') });
}

const movedSign: Sign = {
  text: 'has moved here',
  color: 'accent-text',
  // A bare arrow beside the square of another role would seem to belong to that role.
  sign: (x, y) =>
    element('g', {}, [
      element('rect', { x: x - 5, y: y - 5, width: 10, height: 10, rx: 1.5, fill: ink('accent-text') }),
      stroke(`M${x - 3} ${y}h5.5m-2.5-2.5l2.5 2.5-2.5 2.5`, 'canvas', 1.3),
    ]),
};

function glyphSign(look: StateLook, text: string, color: ColorRole): Sign {
  return { text, color, sign: (x, y) => smallGlyph(look, x, y) };
}

/** A role that works has no sign. */
function troubleSignOf(card: Card, { problem }: Role, { source }: StorageInput): Sign | undefined {
  const look = signOfCard(card);
  if (look && card.effect) return glyphSign(look, effectWords[card.effect.level], effectLooks[card.effect.level].color);
  if (look && look.glyph !== 'online') return glyphSign(look, look.word, look.role);
  if (problem === undefined) return undefined;
  const text = source.run ? 'a workload has failed' : problem;
  return glyphSign(stateLook('partial_online'), text, 'failed');
}

/** Roles with the same key have the same signs, so one number can stand for them. */
export function signsKeyOf(role: Role, { preview }: StorageInput): string {
  if (isOff(role)) return role.from === undefined ? 'off' : 'off/moved';
  const level = preview?.effects.get(role.id)?.level;
  return level === undefined ? roleKey(role) : `${roleKey(role)}/${level}`;
}

/** One or several roles, ready to be drawn. */
interface RoleLabel {
  readonly card: Card;
  readonly signs: readonly Sign[];
  readonly color: ColorRole;
  /** The texts that can follow the name, the most important first. */
  readonly asides: readonly (string | undefined)[];
}

function roleLabelOf(entry: MergedEntry<Role>, row: StorageRow, matrix: Matrix): RoleLabel {
  const { input } = matrix;
  const [first] = entry.members;
  const own = abbreviated(movableRoleCard(entry, input), input);
  const change = own.detailColor && own.detail;
  const space = entry.toggle ? undefined : describeSpace(first.info, row.keys, input.cluster);
  const placed = entry.toggle ? undefined : { id: `${row.id}>${own.id}`, locations: row.keys };
  const detail = joinDetails(change, space?.size, space?.sharing);
  const card = markRoleCard({ ...own, ...placed, detail, list: undefined, style: 'label' }, entry.members, input);
  const signs = [first.from === undefined ? undefined : movedSign, troubleSignOf(card, first, input)].filter(
    (sign) => sign !== undefined,
  );
  for (const sign of signs) matrix.signs.set(sign.text, sign);
  return {
    card,
    signs,
    color: signs.at(-1)?.color ?? 'text',
    asides: [card.detail === detail ? change : card.detail, space?.size],
  };
}

function paintSigns(signs: readonly Pick<Sign, 'sign'>[]): readonly Tree[] {
  return signs.map(({ sign }, index) => sign((index + 0.5) * signWidth, lineHeight / 2));
}

function labelBlock(card: Card, width: number, lineCount: number, marks: readonly Tree[]): LayoutBlock {
  const height = lineCount * lineHeight;
  const place: LayoutBlock['place'] = (canvas, x, y) =>
    canvas.cards.push({ ...card, x, y, width, height, text: undefined, marks });
  return { width, height, place };
}

/** Returns the signs and the lines of a text, and the width of the longest line. */
function paintName({ signs, color }: RoleLabel, text: string, width: number) {
  const signsWidth = signs.length === 0 ? 0 : signs.length * signWidth + 1;
  const lines = wrapName(text, width, detailStyle, signsWidth);
  const indentOf = (line: string): number => Math.min(nameIndent, Math.floor(width - textWidth(line, detailStyle)));
  const leftOf = (index: number): number => (index === 0 ? signsWidth : indentOf(lines[index] ?? ''));
  return {
    lineCount: lines.length,
    used: Math.ceil(Math.max(...lines.map((line, index) => leftOf(index) + textWidth(line, detailStyle)))),
    marks: [
      ...paintSigns(signs),
      ...lines.map((line, index) => label(line, leftOf(index), baseline + index * lineHeight, { color })),
    ],
  };
}

/** The name of a role in its cell. If the form has sizes, its size or what has happened to it is at the right. */
export function nameInCell(member: Role, row: StorageRow, width: number, matrix: Matrix): LayoutBlock {
  const role = roleLabelOf(single(member), row, matrix);
  const { lineCount, used, marks } = paintName(role, role.card.name, width);
  const right = width - cellInsets.left + cellInsets.right;
  const fits = (text?: string): boolean =>
    text !== undefined && used + detailGap + textWidth(text, detailStyle) <= right;
  const aside = matrix.form.content === 'sizes' ? role.asides.find(fits) : undefined;
  const asideMarks = aside === undefined ? [] : [label(aside, right, baseline, { anchor: 'end' })];
  return labelBlock(role.card, width, lineCount, [...marks, ...asideMarks]);
}

/** The name of a role, or "12 VMs", in a line of text. `ending` is the comma that follows it. */
export function nameInLine(
  entry: MergedEntry<Role>,
  row: StorageRow,
  ending: string,
  maxWidth: number,
  matrix: Matrix,
): LayoutBlock {
  const role = roleLabelOf(entry, row, matrix);
  const isLink = entry.toggle && role.signs.length === 0 && matrix.input.options.isImage !== true;
  const shown: RoleLabel = isLink ? { ...role, color: 'accent-text' } : role;
  const { lineCount, used, marks } = paintName(shown, role.card.name + ending, maxWidth);
  return labelBlock(role.card, used, lineCount, marks);
}

/** A role that has no space for its name. If it has signs, they take the place of the square. */
export function squareOf(role: Role, row: StorageRow, matrix: Matrix): LayoutBlock {
  const { card, signs } = roleLabelOf(single(role), row, matrix);
  const shown = signs.length > 0 ? signs : [{ sign: square }];
  return labelBlock({ ...card, id: `${card.id}>mark` }, shown.length * signWidth, 1, paintSigns(shown));
}

/** The number of some roles after their signs, or below them if the cell is too narrow. */
export function numberOf(entry: MergedEntry<Role>, row: StorageRow, maxWidth: number, matrix: Matrix): LayoutBlock {
  const { card, signs, color } = roleLabelOf(entry, row, matrix);
  const signsWidth = signs.length * signWidth;
  const counted = formatCount(entry.members.length, roleNoun(entry.members));
  const number = signsWidth + textWidth(counted, detailStyle) <= maxWidth ? counted : String(entry.members.length);
  const numberWidth = Math.ceil(textWidth(number, detailStyle));
  const isBeside = signsWidth + numberWidth <= maxWidth;
  const contentWidth = isBeside ? signsWidth + numberWidth : Math.max(signsWidth, numberWidth);
  const width = Math.min(maxWidth, contentWidth + 2 * numberInset);
  const x = isBeside ? (width + signsWidth) / 2 : width / 2;
  const text = label(number, x, isBeside ? baseline : baseline + lineHeight, { color, anchor: 'middle' });
  const id = entry.toggle ? card.id : `${card.id}>mark`;
  return labelBlock({ ...card, id }, width, isBeside ? 1 : 2, [...paintSigns(signs), text]);
}
