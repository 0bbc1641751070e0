/** Chooses what the Dependencies view draws: everything, one application or role alone, or what a run affects. */

import { present } from '../../util/arrays';
import { frameOrCardId } from '../anchors';
import type { Diagram } from '../diagram';
import { isApplication, type DependencyGraph, type DependencyUnit } from './dependency-graph';
import type { UnitAtStep } from './dependency-merging';
import { networkCard, storageState } from './elements';
import { groupOfElement, type ViewInput } from './input';

export interface DependencyScope {
  /** Id of the unit that is drawn alone. */
  readonly shown?: string;
  /** Ids of the units in the graph; undefined: all but the `listed` ones. */
  readonly units?: ReadonlySet<string>;
  /** The applications above the graph, which have no arrows. */
  readonly listed: readonly DependencyUnit[];
  /** Ids of the units that only complete the gate of another one. Their own needs are left out. */
  readonly leaves?: ReadonlySet<string>;
  /** Whether a role is one card, unless something in it is selected. */
  readonly foldsFrames?: boolean;
}

/** With more applications or roles, the arrows of applications would tangle. */
const maxConnected = { applications: 2, roles: 8 } as const;

/** The width that one application needs for its members, in px. */
const applicationWidth = 500;

/** Of more roles, *Show* only offers the selected one. */
const maxChoices = 200;

/** Returns the unit that is or contains an element. */
export function unitOfElement(
  { units }: DependencyGraph,
  id: string | undefined,
  { cluster }: ViewInput,
): DependencyUnit | undefined {
  const group = id === undefined ? undefined : groupOfElement(cluster, id);
  return units.get(group ? frameOrCardId(group) : (id ?? ''));
}

/** Returns the ids of some units and of all that they need, as far as `follows` allows. */
export function withNeeds(
  { units }: DependencyGraph,
  first: readonly DependencyUnit[],
  follows: (needed: DependencyUnit, user: DependencyUnit) => boolean = () => true,
): ReadonlySet<string> {
  const all = new Set(first);
  // The loop also visits what it adds.
  for (const user of all)
    for (const needed of user.needs.flatMap((id) => units.get(id) ?? [])) if (follows(needed, user)) all.add(needed);
  return new Set(Array.from(all, ({ id }) => id));
}

/** Whether a unit is hardware that roles share, and does not work now; undefined for other units. */
function hasFailed({ element }: DependencyUnit, input: ViewInput): boolean | undefined {
  switch (element.kind) {
    case 'disk':
      return input.failedDisks.has(element.key);
    case 'storage':
      return storageState(element, input) !== 'online';
    case 'network':
      return networkCard(element, input).state !== 'up';
    case 'root':
    case 'device':
      return false;
    default:
      return undefined;
  }
}

/** Leaves out the hardware that works, unless it is an alternative. */
function withFailedNeeds(
  graph: DependencyGraph,
  first: readonly DependencyUnit[],
  input: ViewInput,
): ReadonlySet<string> {
  const failed = new Map<DependencyUnit, boolean | undefined>();
  return withNeeds(graph, first, (needed, user) => {
    if (!failed.has(needed)) failed.set(needed, hasFailed(needed, input));
    return user.enough !== undefined || failed.get(needed) !== false;
  });
}

/** Whether the view has to leave space for the phases of a run. */
export function isStepping({ source, options }: ViewInput): boolean {
  return source.run !== undefined && options.height !== undefined;
}

/** Returns the services that have an outage at any time in the run or, if none has, the roles that move. */
export function affectedAmong(items: readonly UnitAtStep[], { source: { run } }: ViewInput): readonly UnitAtStep[] {
  const down = items.filter(({ unit: { element }, role }) => {
    if (element.kind === 'guest_cluster' || element.kind === 'nlb_cluster') return run?.hasOutage(element);
    if (element.kind === 'group' && role?.info.machines.length === 0) return run?.hasOutage(element);
    return role?.info.machines.some(
      (machine) => run?.hasOutage(machine) === true || machine.workloads.some((workload) => run?.hasOutage(workload)),
    );
  });
  return down.length > 0 ? down : items.filter(({ role }) => role?.isAffected);
}

/** Everything. In a larger design, a selected application gets the graph to itself: other roles would be placed between its members. */
export function wholeScope(graph: DependencyGraph, roles: number, input: ViewInput): DependencyScope {
  const { applications } = graph;
  const areFew = applications.length <= maxConnected.applications && roles <= maxConnected.roles;
  if (areFew || input.options.unmerged === true) return { listed: [] };
  const selected = applications.find(({ id }) => id === input.selected);
  if (!selected || input.matches.size > 0) return { listed: applications };
  const units = withNeeds(graph, [selected]);
  return { units, listed: applications.filter(({ id }) => !units.has(id)), foldsFrames: true };
}

/** One unit with what it needs, and with what needs it. */
export function scopeOfUnit(graph: DependencyGraph, shown: DependencyUnit, input: ViewInput): DependencyScope {
  const users = new Set([shown]);
  for (const { id } of users) for (const user of graph.users.get(id) ?? []) users.add(user);
  const needed = isStepping(input) ? withFailedNeeds(graph, [shown], input) : withNeeds(graph, [shown]);
  const above = [...users].filter(({ id }) => !needed.has(id));
  const applications = above.filter(isApplication);
  const listed = applications.length > maxConnected.applications ? applications : [];
  const connected = above.filter((user) => !listed.includes(user));
  const complete = new Set([...needed, ...connected.map(({ id }) => id)]);
  const leaves = new Set(connected.flatMap(({ needs }) => needs).filter((id) => !complete.has(id)));
  return { shown: shown.id, units: new Set([...complete, ...leaves]), listed, leaves, foldsFrames: true };
}

/** The applications that go down in a run with their members or, if none does, the affected roles. */
export function scopeOfRun(graph: DependencyGraph, items: readonly UnitAtStep[], input: ViewInput): DependencyScope {
  const pinned = [...input.pinned].flatMap((id) => unitOfElement(graph, id, input) ?? []);
  const down = graph.applications.filter(
    ({ element }) => element.kind === 'application' && input.source.run?.hasOutage(element),
  );
  const rankOf = (unit: DependencyUnit): number =>
    pinned.includes(unit) ? 0 : pinned.some(({ id }) => unit.needs.includes(id)) ? 1 : 2;
  const connected = down
    .toSorted((left, right) => rankOf(left) - rankOf(right))
    .slice(0, Math.max(1, Math.floor(input.width / applicationWidth)));
  const affected =
    down.length > 0 ? [] : [...affectedAmong(items, input), ...items.filter(({ unit }) => hasFailed(unit, input))];
  const roles = down.length + affected.length > 0 ? affected : items.filter(({ role }) => role);
  const units = withFailedNeeds(graph, [...connected, ...roles.map(({ unit }) => unit), ...pinned], input);
  return {
    units,
    listed: (down.length > 0 ? down : graph.applications).filter(({ id }) => !units.has(id)),
    foldsFrames: down.length > 0,
  };
}

/** Returns what *Show* offers. */
export function showChoices(
  graph: DependencyGraph,
  items: readonly UnitAtStep[],
  shown: DependencyUnit | undefined,
  input: ViewInput,
): NonNullable<Diagram['show']> {
  const current = [...present(shown), ...present(unitOfElement(graph, input.selected, input))];
  const roles = items.filter(({ role }) => role);
  const offered = roles.length > maxChoices ? roles.filter(({ unit }) => current.includes(unit)) : roles;
  return {
    shown: shown?.id,
    applications: graph.applications.map(({ id, element: { name } }) => ({ id, name })),
    roles: offered.map(({ id, unit, role }) => ({ id, name: (role && !unit.isFrame ? role.info : unit.element).name })),
  };
}
