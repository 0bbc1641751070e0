/** Turns placed cards and lines into the shapes and the SVG tree of a diagram. */

import { countOf } from '../../util/text';
import { addFindings } from '../anchors';
import type { Diagram, FindingCount, Picture, Shape } from '../diagram';
import type { Canvas, PlacedCard } from '../layout/blocks';
import { forcibleElements } from '../views/forcing';
import { markedState, shownId, type ViewInput } from '../views/input';
import { repairableElements } from '../views/repairs';
import { kindNames } from '../labels';
import { describeEffect } from '../preview';
import { isFormer, paintCard } from './cards';
import { connectionOf, dimmedOpacity, paintLines } from './lines';
import { stateLook } from './states';
import { fonts, lightTheme, panelInk, colorRoles, type Theme } from './theme';
import { element, type Tree } from './tree';

/** Returns the ids of the elements that a card stands for. An unfolded card leaves that to its members. */
function elementsOf(card: PlacedCard): readonly { readonly id: string }[] {
  const { element: own, members, toggle, style } = card;
  if (isFormer(card) || style === 'cell' || toggle?.unfolded === true) return [];
  return own === undefined ? (members ?? []) : [{ id: own }, ...(members ?? [])];
}

function accessibleName(card: PlacedCard, findings: FindingCount | undefined): string {
  const { kind, wholeName: name = card.name, state, detail, description } = card;
  const problems = findings && countOf(findings.count, findings.severity === 'info' ? 'note' : findings.severity);
  const title = card.element === undefined || card.style === 'cell' ? name : `${kindNames[kind]} ${name}`;
  const listed = card.text?.list?.lines
    .flatMap((line) => [line.wholeText, line.detail])
    .filter(Boolean)
    .join(' ');
  const effect = card.effect && describeEffect(card.effect);
  const preview = effect && `if the selection fails: ${effect}`;
  const ownDetail = detail === effect ? undefined : detail;
  const parts = [title, stateLook(state)?.word, ownDetail, listed, description, problems, preview];
  return [...new Set(parts.filter((part) => part !== undefined && part !== ''))].join(', ');
}

/** Returns the badges of cards. That of an element is on its own card, or else on the first that stands for it. */
function badgesOf(
  cards: readonly PlacedCard[],
  { findings, options, source, previewed }: ViewInput,
): ReadonlyMap<PlacedCard, FindingCount> {
  // In a run or a preview, every mark is about the failure.
  if (source.run || previewed.size > 0) return new Map();
  // In a picture, no list explains the badge of a warning or note.
  const hasBadge = ({ severity }: FindingCount): boolean => options.isImage !== true || severity === 'error';
  const unplaced = new Map([...findings].filter(([, count]) => hasBadge(count)));
  const badges = new Map<PlacedCard, FindingCount>();
  const place = (card: PlacedCard, id = ''): void => {
    const count = unplaced.get(id);
    if (!count) return;
    badges.set(card, addFindings(badges.get(card), count));
    unplaced.delete(id);
  };
  const candidates =
    unplaced.size > 0 ? cards.filter((card) => card.style !== 'tag' && elementsOf(card).length > 0) : [];
  for (const card of candidates) if (card.isReference !== true) place(card, card.element);
  for (const card of candidates) for (const { id } of unplaced.size > 0 ? elementsOf(card) : []) place(card, id);
  return badges;
}

/** Paints a canvas, and lists its cards as shapes. */
export function paint(
  canvas: Canvas,
  input: ViewInput,
  { title, width, height }: Pick<Diagram, 'title' | 'width' | 'height'>,
): Pick<Diagram, 'shapes' | 'connections' | 'drawing'> {
  const { options, findings: counts, matches, selected, previewed } = input;
  const { isImage = false } = options;
  const forcible = forcibleElements(input);
  const repairable = repairableElements(input);
  const badges = badgesOf(canvas.cards, input);
  const stepElements = new Set(options.stepElements?.map((id) => shownId(input.cluster, options, id)));
  const shapes: Shape[] = [];
  const groups: Tree[] = [];
  const uses = new Map<string, number>();
  for (const card of canvas.cards) {
    // A design with errors can declare a name twice.
    const use = (uses.get(card.id) ?? 0) + 1;
    uses.set(card.id, use);
    const id = use === 1 ? card.id : `${card.id}#${use}`;
    let findings: FindingCount | undefined;
    let isMatch = false;
    for (const one of counts.size > 0 || matches.size > 0 ? elementsOf(card) : []) {
      const own = counts.get(one.id);
      if (own) findings = addFindings(findings, own);
      isMatch ||= matches.has(one.id);
    }
    const { kind, wholeName: name = card.name, state, toggle, x, y } = card;
    const box = { x, y, width: card.width, height: card.height };
    const described = accessibleName(card, findings);
    shapes.push({
      id,
      element: card.element,
      isReference: card.isReference,
      kind,
      name,
      accessibleName: described,
      state,
      findings,
      toggle,
      canForce: forcible.has(card.element ?? ''),
      canRepair: repairable.has(card.element ?? ''),
      isMatch,
      isOfStep: stepElements.size > 0 && elementsOf(card).some((member) => stepElements.has(member.id)),
      moveTargets: card.moveTargets,
      owner: card.owner,
      locations: card.locations,
      roleId: card.roleId,
      cells: card.cells,
      ...box,
    });
    const isSelected = selected !== undefined && card.element === selected && elementsOf(card).length > 0;
    const isPreviewed = previewed.has(card.element ?? '') && elementsOf(card).length > 0;
    const isPassedOver = Boolean(options.search) && !isMatch && card.style !== 'frame' && card.style !== 'outline';
    const opacity = card.emphasis === 'dimmed' || (isPassedOver && matches.size > 0) ? dimmedOpacity : undefined;
    const painted = { ...card, state: markedState(state, input), toggle: isImage ? undefined : toggle };
    const parts = paintCard(painted, {
      findings: badges.get(card),
      isSelected: isSelected || isPreviewed,
      isPreviewed,
      isMatch,
    });
    groups.push(element('g', { 'data-id': id, transform: `translate(${x} ${y})`, opacity }, parts, id));
  }
  const marks = element('g', { 'pointer-events': 'none', 'aria-hidden': 'true' }, canvas.marks, 'marks');
  const root = { width, height, viewBox: `0 0 ${width} ${height}`, 'font-family': fonts.panel, 'aria-label': title };
  return {
    shapes,
    connections: canvas.lines.map(connectionOf),
    drawing: element('svg', root, [...groups, marks, paintLines(canvas.lines)]),
  };
}

function withColors(tree: Tree | string, colors: ReadonlyMap<unknown, string>): Tree | string {
  if (typeof tree === 'string') return tree;
  const { fill, stroke } = tree.attributes;
  const attributes = { ...tree.attributes, fill: colors.get(fill) ?? fill, stroke: colors.get(stroke) ?? stroke };
  return element(
    tree.tag,
    attributes,
    tree.children.map((child) => withColors(child, colors)),
  );
}

/** Returns the diagram as an image that stands alone: in the colors of a theme, with a title for each shape. */
export function imageOf({ drawing, shapes, title, width, height }: Picture, theme: Theme = lightTheme): Tree {
  const colors = new Map(colorRoles.map((role) => [panelInk(role), theme[role]]));
  const names = new Map(shapes.map(({ id, accessibleName: name }) => [id, name]));
  const titled = drawing.children.map((child) => {
    const name = typeof child === 'string' ? undefined : names.get(child.key ?? '');
    if (typeof child === 'string' || name === undefined) return child;
    return element(child.tag, child.attributes, [element('title', {}, [name]), ...child.children]);
  });
  // The panel has a sentence above the diagram, so only an image needs more space above and below.
  const top = 8;
  const whole = { width, height: height + 2 * top };
  const root = { xmlns: 'http://www.w3.org/2000/svg', ...whole, viewBox: `0 ${-top} ${width} ${whole.height}` };
  return element('svg', { ...root, role: 'img', 'font-family': fonts.file }, [
    element('title', {}, [title]),
    element('rect', { y: -top, ...whole, fill: theme.canvas }),
    ...titled.map((child) => withColors(child, colors)),
  ]);
}
