/** Finds the roles of virtual machines whose frames would differ only in their names. */

import type { Group } from '../../../model/elements';
import { groupBy } from '../../../util/arrays';
import { soleMachineOf } from '../../ids';
import type { DependencyInput } from './focus';
import type { DependencyElement, DependencyNeed } from './needs';

/** Fewer frames take about as much space as their cards and one frame. */
const minAlike = 4;

/** Returns a key for the resources of a role and the lines between them. */
function structureOf({ resources }: Group, { graph }: DependencyInput): string {
  const indexes = new Map<DependencyNeed, number>(resources.map((resource, index) => [resource, index]));
  const keyOf = (need: DependencyNeed): unknown =>
    need.kind === 'some' ? [need.enough, need.of.map(keyOf)] : (indexes.get(need) ?? need.kind);
  return JSON.stringify(resources.map((resource) => [resource.kind, graph.needsInFrame(resource).map(keyOf)]));
}

/** Returns the sets of alike roles. A role that lacks a dependency is like no other, so that its frame shows the mistake. */
export function alikeFrames(
  roles: readonly DependencyElement[],
  input: DependencyInput,
): readonly (readonly DependencyElement[])[] {
  const candidates = roles
    .filter((role) => role.kind === 'group')
    .filter((role) => soleMachineOf(role) !== undefined && input.missingIn(role).length === 0);
  return [...groupBy(candidates, (role) => structureOf(role, input)).values()].filter(
    ({ length }) => length >= minAlike,
  );
}
