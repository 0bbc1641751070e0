/** Finds everything that needs an element. Where one of several is enough, the loss of one is not passed on. */

import type { Unit, Vertex } from '../views/dependency-graph';
import { groupBy } from './group-by';

/** Returns the ids of the vertices that are lost, or cannot do without what is lost. */
export function lostVertices(vertices: readonly Vertex[], isLost: (id: string) => boolean): ReadonlySet<string> {
  const needs = vertices.flatMap((vertex) => vertex.needs.map(({ to }) => ({ to, vertex })));
  const users = groupBy(needs, ({ to }) => to);
  const lost = new Set([...vertices.map(({ id }) => id), ...users.keys()].filter(isLost));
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

/** Returns a function that finds the ids of a unit and of all units that need it. Its time grows with their number. */
export function dependentsFinder(units: ReadonlyMap<string, Unit>): (id: string) => ReadonlySet<string> {
  const users = new Map<string, Unit[]>();
  for (const unit of units.values()) {
    for (const id of unit.needs) {
      const known = users.get(id);
      if (known) known.push(unit);
      else users.set(id, [unit]);
    }
  }
  return (first) => {
    const lost = new Set([first]);
    for (const id of lost) {
      for (const unit of users.get(id) ?? []) {
        if (unit.hasAlternatives !== true || lostVertices(unit.vertices(), (one) => lost.has(one)).has(unit.id))
          lost.add(unit.id);
      }
    }
    return lost;
  };
}
