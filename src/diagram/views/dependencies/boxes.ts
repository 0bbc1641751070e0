/** Turns a piece of the Dependencies view into boxes, gates and arrows. Siblings share a box. */

import { append, distinct, groupBy } from '../../../util/arrays';
import { leavesOf, type DependencyElement, type DependencyNeed, type Gate } from './needs';
import type { Piece } from './pieces';

/** Elements that the same things need, and that need the same things within the piece. */
export interface SiblingBox {
  readonly kind: 'box';
  readonly elements: readonly [DependencyElement, ...DependencyElement[]];
  /** How many of them are enough, if they are alternatives. */
  readonly enough: number | undefined;
}

export interface PieceArrow {
  readonly from: SiblingBox | Gate;
  readonly to: SiblingBox | Gate;
  /** What the arrow stands for. */
  readonly needs: readonly [PieceNeed, ...PieceNeed[]];
}

export interface PieceBoxes {
  readonly nodes: readonly (SiblingBox | Gate)[];
  readonly arrows: readonly PieceArrow[];
}

/** A need of `user`, or a part of one that is behind some `gates`. */
export interface PieceNeed {
  readonly user: DependencyElement;
  readonly gates: readonly Gate[];
  readonly need: DependencyNeed;
}

/** Whether a need is drawn with lines. Otherwise it is a tag. */
export function isInPiece(need: DependencyNeed, { needs }: Piece): boolean {
  return need.kind === 'some' ? leavesOf(need.of).every((leaf) => needs.has(leaf)) : needs.has(need);
}

/** Lists the needs that are drawn with lines. Equal gates become one. */
function linesOf(piece: Piece): {
  readonly lines: readonly PieceNeed[];
  readonly numbers: ReadonlyMap<DependencyNeed, number>;
} {
  const numbers = new Map<DependencyNeed, number>();
  for (const element of piece.needs.keys()) numbers.set(element, numbers.size);
  const known = new Map<string, Gate>();
  const shared = (need: DependencyNeed): DependencyNeed => {
    if (need.kind !== 'some') return need;
    const of = need.of.map(shared);
    const key = `${need.enough} of ${of
      .map((part) => numbers.get(part))
      .sort()
      .join()}`;
    const gate = known.get(key) ?? { ...need, of };
    if (!known.has(key)) numbers.set(gate, numbers.size);
    known.set(key, gate);
    return gate;
  };
  const lines: PieceNeed[] = [];
  const add = (user: DependencyElement, gates: readonly Gate[], need: DependencyNeed): void => {
    lines.push({ user, gates, need });
    if (need.kind === 'some') for (const part of need.of) add(user, [...gates, need], part);
  };
  for (const [user, needs] of piece.needs)
    for (const need of needs) if (isInPiece(need, piece)) add(user, [], shared(need));
  return { lines, numbers };
}

function sourceOf({ user, gates }: PieceNeed): DependencyNeed {
  return gates.at(-1) ?? user;
}

/** Returns how many of a need's parts are enough; undefined if all are needed. */
function enoughOf(need: DependencyNeed): number | undefined {
  return need.kind === 'some' && need.enough < need.of.length ? need.enough : undefined;
}

/** One arrow to a box must mean the same for all `users`. A gate such as "2 of 3" counts its parts, so a box holds all or one. */
function boxesOfSiblings(elements: SiblingBox['elements'], users: readonly DependencyNeed[]): readonly SiblingBox[] {
  const meanings = distinct(users.map(enoughOf));
  const [enough] = meanings;
  const isWhole = users.every((user) => user.kind === 'some' && user.of.length === elements.length);
  if (elements.length > 1 && meanings.length <= 1 && ((enough ?? 1) === 1 || isWhole))
    return [{ kind: 'box', elements, enough }];
  return elements.map((element) => ({ kind: 'box', elements: [element], enough: undefined }));
}

/** `styleOf` returns the kind of line of a need. Needs with different lines share no arrow. */
export function boxesOf(piece: Piece, styleOf: (need: PieceNeed) => string): PieceBoxes {
  const { lines, numbers } = linesOf(piece);
  const neighbors = new Map<DependencyNeed, string[]>();
  for (const line of lines) {
    const [from, style] = [sourceOf(line), styleOf(line)];
    append(neighbors, from, `to ${numbers.get(line.need) ?? ''} ${style}`);
    append(neighbors, line.need, `from ${numbers.get(from) ?? ''} ${style}`);
  }
  const incoming = groupBy(lines, ({ need }) => need);
  const siblings = groupBy(piece.needs.keys(), (element) =>
    piece.subject === element ? element : neighbors.get(element)?.sort().join(),
  );
  const nodes = new Map<DependencyNeed, SiblingBox | Gate>();
  for (const elements of siblings.values())
    for (const box of boxesOfSiblings(elements, incoming.get(elements[0])?.map(sourceOf) ?? []))
      for (const element of box.elements) nodes.set(element, box);
  for (const gate of numbers.keys()) {
    if (gate.kind !== 'some') continue;
    // A box with all alternatives of a gate has that gate as its heading.
    const [only, second] = distinct(gate.of.map((part) => nodes.get(part)));
    nodes.set(gate, only?.kind === 'box' && only.enough !== undefined && !second ? only : gate);
  }
  const drawn = lines.filter((line) => line.gates.length === 0 || nodes.get(sourceOf(line))?.kind === 'some');
  const arrows = [...groupBy(drawn, (line) => nodes.get(sourceOf(line)))].flatMap(([from, own]) =>
    [...groupBy(own, ({ need }) => nodes.get(need))].flatMap(([to, needs]) => (from && to ? { from, to, needs } : [])),
  );
  return { nodes: distinct([...nodes.values()]), arrows };
}
