/** The selection in the Dependencies view: what the element needs and what needs it, as a list and as a sentence. */

import { needOfApplication, type Member } from '../../model/applications';
import { distinct } from '../../util/arrays';
import { formatCount, formatNumber, formatList, formatSome } from '../../util/text';
import type { Dependent, Diagram } from '../diagram';
import { lostUnits, lostVertices } from '../filter/dependents';
import type { Card } from '../layout/card';
import { kindNames } from '../labels';
import { describeNeed, servingMembers } from './applications';
import {
  holderOfMember,
  isApplication,
  memberId,
  unitId,
  type DependencyGraph,
  type DependencyUnit,
} from './dependency-graph';
import { unitOfElement, withNeeds } from './dependency-scope';
import { verticesOf } from './dependency-vertices';
import type { View, ViewInput } from './input';
import { roleOf } from './roles';

export interface DependencySelection {
  readonly id: string;
  readonly name: string;
  /** The unit that is or contains the element. */
  readonly unit: DependencyUnit;
  /** Ids of the units that are lost with it. */
  readonly lost: ReadonlySet<string>;
  /** Ids of what it needs, alternatives included: units, and the cards and gates of its own unit. */
  readonly needed: ReadonlySet<string>;
  /** The resources and workloads of its own role that need it. */
  readonly inside: readonly Card[];
  /** The other units that need it. */
  readonly others: readonly DependencyUnit[];
}

const maxListed = 50;
const maxNamed = 5;

/** Roles of guest clusters are counted apart from those of the host cluster. */
export function isGuestRole({ element }: DependencyUnit): boolean {
  return element.kind === 'group' && element.guestCluster !== undefined;
}

export function isRole({ element: { kind } }: DependencyUnit): boolean {
  return kind === 'group' || kind === 'virtual_machine';
}

/** Returns the applications that are down without the element `id` and the `lost` units. */
function lostApplications(
  graph: DependencyGraph,
  id: string,
  lost: ReadonlySet<string>,
  input: ViewInput,
): readonly DependencyUnit[] {
  const isWorking = (part: Member): boolean => {
    if (memberId(part) === id) return false;
    const holder = holderOfMember(input.cluster, part);
    const unit = holder && graph.units.get(unitId(holder));
    if (!unit || !lost.has(unit.id)) return true;
    // A role can lose one of its virtual machines and keep the others.
    return (
      unit.isFrame &&
      unit.id !== id &&
      !lostVertices(verticesOf(unit, input), (other) => other === id || lost.has(other)).has(memberId(part))
    );
  };
  const serves = servingMembers(input.cluster, isWorking);
  // One with an error in its needs is down anyway.
  const isValid = servingMembers(input.cluster, () => true);
  return graph.applications.filter(
    ({ element }) => element.kind === 'application' && !serves(element) && isValid(element),
  );
}

/** Returns undefined if nothing is selected that the graph shows. */
export function selectionOf(graph: DependencyGraph, input: ViewInput): DependencySelection | undefined {
  const { selected: id } = input;
  if (id === undefined) return undefined;
  const unit = unitOfElement(graph, id, input);
  const vertices = unit ? verticesOf(unit, input) : [];
  const name = vertices.find((vertex) => vertex.id === id)?.card?.name;
  if (!unit || name === undefined) return undefined;
  const own = lostVertices(vertices, (one) => one === id);
  const inside = vertices.slice(1).flatMap((one) => (one.id !== id && own.has(one.id) && one.card ? [one.card] : []));
  const units = own.has(unit.id) ? lostUnits(graph, unit.id, (one) => verticesOf(one, input)) : new Set<string>();
  const lost = new Set([...lostApplications(graph, id, units, input).map((application) => application.id), ...units]);
  const byId = new Map(vertices.map((vertex) => [vertex.id, vertex]));
  const near = new Set([id]);
  for (const next of near) for (const { to } of byId.get(next)?.needs ?? []) near.add(to);
  const needed = new Set([
    ...near,
    ...withNeeds(
      graph,
      [...near].flatMap((next) => graph.units.get(next) ?? []),
    ),
  ]);
  const others = [...lost].flatMap((one) => (one === unit.id ? [] : (graph.units.get(one) ?? [])));
  return { id, name, unit, lost, needed, inside, others };
}

function dependentOf({ element, id, kind, name }: Card, node?: string): Dependent {
  return {
    element: element ?? id,
    kind,
    name,
    detail: node === undefined ? kindNames[kind] : `${kindNames[kind]} on ${node}`,
  };
}

export function listDependents(
  { name, inside, others }: DependencySelection,
  input: ViewInput,
): NonNullable<Diagram['dependents']> {
  const outside = others.slice(0, maxListed).flatMap((unit) => {
    const { element } = unit;
    const card = verticesOf(unit, input)[0]?.card;
    const node =
      element.kind === 'group' || element.kind === 'virtual_machine' ? roleOf(element, input).node : undefined;
    return card ? [dependentOf(card, node)] : [];
  });
  const listed = [...inside.map((card) => dependentOf(card)), ...outside].slice(0, maxListed);
  return { name, count: inside.length + others.length, listed };
}

/** Says what an application or role needs. */
export function describeNeeds(unit: DependencyUnit, graph: DependencyGraph, input: ViewInput): View['sentence'] {
  const { element } = unit;
  const name = nameOf(unit, input);
  if (element.kind === 'application') {
    const needs = describeNeed(needOfApplication(input.cluster, element));
    return needs === ''
      ? { lead: `The needs of ${name} have an error`, rest: '.' }
      : { lead: name, rest: ` needs ${needs}.` };
  }
  const names = distinct(unit.needs.flatMap((id) => graph.units.get(id)?.element.name ?? []));
  if (names.length === 0) return { lead: `The design names no storage or network for ${name}`, rest: '.' };
  return { lead: name, rest: ` ${unit.hasAlternatives ? 'uses' : 'needs'} ${formatSome(names)}.` };
}

/** `total` is the number of roles of the host cluster. */
export function describeSelection(
  { id, name, unit, inside, others }: DependencySelection,
  graph: DependencyGraph,
  total: number,
  input: ViewInput,
): View['sentence'] {
  const roles = others.filter(isRole);
  const applications = others.filter(isApplication).map(({ element }) => element.name);
  const isUnneeded = id === unit.id && isRole(unit) && inside.length + others.length === 0;
  if (isApplication(unit) || isUnneeded) return describeNeeds(unit, graph, input);
  if (applications.length > 0) {
    const lead = `${formatSome(applications)} ${applications.length === 1 ? 'needs' : 'need'} ${name}`;
    return {
      lead,
      rest:
        roles.length === 0 ? '.' : `, as ${roles.length === 1 ? 'does' : 'do'} ${formatCount(roles.length, 'role')}.`,
    };
  }
  const named = (count: number, names: () => readonly string[]): string =>
    count > maxNamed ? '.' : `: ${formatList(names())}.`;
  if (inside.length > 0) {
    const count = inside.length + roles.length;
    const names = () => [...inside.map((card) => card.name), ...roles.map((one) => nameOf(one, input))];
    return {
      lead: `${formatCount(count, 'element')} ${count === 1 ? 'needs' : 'need'} ${name}`,
      rest: named(count, names),
    };
  }
  if (roles.length === 0 && unit.element.kind === 'network') {
    return {
      lead: `No role depends on ${name} alone`,
      rest: '; the cluster itself may, as the end of the diagram shows.',
    };
  }
  if (roles.length === 0) return { lead: `No ${isRole(unit) ? 'other ' : ''}role needs ${name}`, rest: '.' };
  const guests = roles.filter(isGuestRole).length;
  const counts = [
    ...(guests < roles.length ? [`${formatNumber(roles.length - guests)} of ${formatCount(total, 'role')}`] : []),
    ...(guests > 0 ? [formatCount(guests, 'guest role')] : []),
  ];
  const lead = `${formatList(counts)} ${roles.length === 1 ? 'needs' : 'need'} ${name}`;
  return { lead, rest: named(roles.length, () => roles.map((one) => nameOf(one, input))) };
}

function nameOf(unit: DependencyUnit, input: ViewInput): string {
  return verticesOf(unit, input)[0]?.card?.name ?? unit.element.name;
}
