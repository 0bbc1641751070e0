/** The selection in the Dependencies view: everything that needs the selected element, as a list and as a sentence. */

import { formatCount, formatNumber, formatList } from '../../util/text';
import { frameOrCardId } from '../anchors';
import type { Dependent, Diagram } from '../diagram';
import { lostUnits, lostVertices } from '../filter/dependents';
import type { Card } from '../layout/card';
import { kindNames } from '../labels';
import type { DependencyGraph, DependencyUnit } from './dependency-graph';
import { verticesOf } from './dependency-vertices';
import { groupOfElement, type View, type ViewInput } from './input';
import { roleOf } from './roles';

export interface DependencySelection {
  readonly id: string;
  readonly name: string;
  /** The unit that is or contains the element. */
  readonly unit: DependencyUnit;
  /** Ids of the units that are lost with it. */
  readonly lost: ReadonlySet<string>;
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

/** Returns undefined if nothing is selected that the graph shows. */
export function selectionOf(graph: DependencyGraph, input: ViewInput): DependencySelection | undefined {
  const { selected: id, cluster } = input;
  if (id === undefined) return undefined;
  const group = groupOfElement(cluster, id);
  const unit = graph.units.get(group ? frameOrCardId(group) : id);
  const vertices = unit ? verticesOf(unit, input) : [];
  const name = vertices.find((vertex) => vertex.id === id)?.card?.name;
  if (!unit || name === undefined) return undefined;
  const own = lostVertices(vertices, (one) => one === id);
  const inside = vertices.slice(1).flatMap((one) => (one.id !== id && own.has(one.id) && one.card ? [one.card] : []));
  const lost = own.has(unit.id) ? lostUnits(graph, unit.id, (one) => verticesOf(one, input)) : new Set<string>();
  const others = [...lost].flatMap((one) => (one === unit.id ? [] : (graph.units.get(one) ?? [])));
  return { id, name, unit, lost, inside, others };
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

/** `total` is the number of roles of the host cluster. */
export function describeSelection(
  { name, unit, inside, others }: DependencySelection,
  total: number,
  input: ViewInput,
): View['sentence'] {
  const roles = others.filter(isRole);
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
