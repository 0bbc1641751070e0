/** Reads needs from the Dependencies view as a person does: along the lines, and from boxes and tags. */

import type { Diagram, Shape } from '../../src/diagram/diagram';
import { contains } from './draw';

/** The name of an element, or needs of which `enough` have to be met. */
export type NamedNeed = string | { readonly of: readonly NamedNeed[]; readonly enough: number };

export function all(of: readonly NamedNeed[]): NamedNeed {
  return { of, enough: of.length };
}

export function namesIn(need: NamedNeed): readonly string[] {
  return typeof need === 'string' ? [need] : need.of.flatMap(namesIn);
}

export function isMet(need: NamedNeed, works: (name: string) => boolean): boolean {
  return typeof need === 'string' ? works(need) : need.of.filter((part) => isMet(part, works)).length >= need.enough;
}

export function isTag({ id }: Shape): boolean {
  return id.startsWith('tag:');
}

/** Whether a shape is a row in the card of an application. */
export function isMemberRow({ shapes }: Diagram, shape: Shape): boolean {
  return shapes.some((card) => card.kind === 'application' && contains(card, shape));
}

/** Returns the shapes at the start and at the tip of each arrow. */
export function arrowsIn({ drawing, shapes }: Diagram, { isSolid = false } = {}): readonly (readonly [Shape, Shape])[] {
  const paths = drawing.children
    .flatMap((child) => (typeof child !== 'string' && child.key === 'lines' ? child.children : []))
    .filter((path) => typeof path !== 'string')
    .map(({ attributes }) => (isSolid && attributes['stroke-dasharray'] ? '' : String(attributes['d'])));
  const shapeAtStart = (path = ''): Shape | undefined => {
    const [x = NaN, y = NaN] = /^M([\d.]+) ([\d.]+)/.exec(path)?.slice(1).map(Number) ?? [];
    return shapes.find(
      (box) => Math.abs(Math.max(box.x - x, x - box.x - box.width, box.y - y, y - box.y - box.height)) <= 1,
    );
  };
  // An arrowhead is a closed path that follows its line.
  return paths.flatMap((path, index) => {
    const [from, to] = [shapeAtStart(paths[index - 1]), shapeAtStart(path)];
    return path.endsWith('z') && from && to ? [[from, to] as const] : [];
  });
}

/** Returns a function that reads what a card needs, apart from the base. */
export function needsReader(diagram: Diagram): (card: Shape) => { lines: NamedNeed; tags: NamedNeed } {
  const arrows = arrowsIn(diagram);
  const inside = (outer: Shape) => diagram.shapes.filter((shape) => contains(outer, shape));
  const targetsOf = (shape: Shape): readonly NamedNeed[] =>
    arrows
      .filter(([from]) => from === shape || (from.kind !== 'application' && contains(from, shape)))
      .map(([, to]) => meaningOf(to));
  const meaningOf = (shape: Shape): NamedNeed => {
    const isBox = shape.id.startsWith('box:');
    if (!isBox && shape.kind !== 'gate') return shape.name;
    const of = isBox ? inside(shape).flatMap((row) => (isTag(row) ? [] : row.name)) : targetsOf(shape);
    return { of, enough: shape.name.startsWith('OR') ? 1 : parseInt(shape.name) || of.length };
  };
  const rowsOf = (outer: Shape): readonly NamedNeed[] =>
    inside(outer)
      .filter((row, _, rows) => !isTag(row) && !rows.some((other) => contains(other, row)))
      .map((row) => {
        if (row.kind !== 'gate') return row.name;
        const of = rowsOf(row);
        return { of, enough: row.name === 'one of' ? 1 : parseInt(row.name) || of.length };
      });
  return (card) => {
    const rows = card.kind === 'application' ? rowsOf(card) : [];
    if (rows.length > 0) {
      const needed = arrowsIn(diagram, { isSolid: true }).flatMap(([from, to]) => (from === card ? to.name : []));
      return { lines: all([...rows, ...needed]), tags: all([]) };
    }
    const texts = inside(card).flatMap(({ accessibleName }) => /“(?!after )(.*)”/.exec(accessibleName)?.[1] ?? []);
    const tags = texts
      .join('\n')
      .split(/\n(?!or )/)
      .filter(Boolean);
    return { lines: all(targetsOf(card)), tags: all(tags.map((tag) => ({ of: tag.split('\nor '), enough: 1 }))) };
  };
}

/** Returns a text such as "A and (B or C)", with sorted parts. */
export function formatNeed(need: NamedNeed, isInner = false): string {
  if (typeof need === 'string') return need;
  const parts = need.of.map((part) => formatNeed(part, isInner || need.of.length > 1)).sort();
  const text =
    need.enough === parts.length
      ? parts.join(' and ')
      : need.enough === 1
        ? parts.join(' or ')
        : `${need.enough} of ${parts.join(', ')}`;
  return isInner && parts.length > 1 ? `(${text})` : text;
}
