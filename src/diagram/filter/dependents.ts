/** Finds everything that needs an element. Where one of several is enough, the loss of one is not passed on. */

import { groupBy } from '../../util/arrays';
import type { DependencyGraph, DependencyUnit } from '../views/dependency-graph';
import type { Vertex } from '../views/dependency-vertices';

/** Returns the ids of the lost vertices, and of all vertices that need them. */
export function lostVertices(vertices: readonly Vertex[], isLostAlready: (id: string) => boolean): ReadonlySet<string> {
  const needs = vertices.flatMap((vertex) => vertex.needs.map(({ to }) => ({ to, vertex })));
  const users = groupBy(needs, ({ to }) => to);
  const lost = new Set([...vertices.map(({ id }) => id), ...users.keys()].filter(isLostAlready));
  const losses = new Map<Vertex, number>();
  for (const id of lost) {
    for (const { vertex } of users.get(id) ?? []) {
      const count = (losses.get(vertex) ?? 0) + 1;
      losses.set(vertex, count);
      if (vertex.needs.length - count < (vertex.enough ?? vertex.needs.length)) lost.add(vertex.id);
    }
  }
  return lost;
}

/** Returns the ids of a unit and of all units but applications that need it. The time grows with their number. */
export function lostUnits(
  { users }: DependencyGraph,
  first: string,
  verticesOf: (unit: DependencyUnit) => readonly Vertex[],
): ReadonlySet<string> {
  const lost = new Set([first]);
  const isLost = (unit: DependencyUnit): boolean => {
    if (unit.element.kind === 'application') return false;
    if (unit.enough !== undefined) return unit.needs.filter((id) => !lost.has(id)).length < unit.enough;
    return !unit.hasAlternatives || lostVertices(verticesOf(unit), (id) => lost.has(id)).has(unit.id);
  };
  for (const id of lost) for (const unit of users.get(id) ?? []) if (isLost(unit)) lost.add(unit.id);
  return lost;
}
