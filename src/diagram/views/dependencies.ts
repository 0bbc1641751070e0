/**
 * The Dependencies view: roles on top, below them the volumes, storage and networks that they need, and last what the
 * cluster itself needs. A selection marks everything that needs the element.
 */

import { capitalised, formatCount, formatNumber, formatList, formatSome } from '../../util/text';
import { lostUnits, lostVertices } from '../filter/dependents';
import type { MergedEntry } from '../filter/merge';
import { stack } from '../layout/blocks';
import type { LayoutEngine } from '../layout/engine';
import type { GraphNode } from '../layout/layers';
import { legend, type LegendItem } from '../layout/legend';
import { joinDetails } from '../labels';
import { clusterSection } from './cluster-needs';
import { dependencyGraphOf, type DependencyGraph, type DependencyUnit } from './dependency-graph';
import { isUniform, unitsAtStep, mergedCard, mergeUnits, type UnitAtStep } from './dependency-merging';
import {
  cardNode,
  frameNode,
  dependencyOperatorOf,
  graphBlock,
  type DrawnVertex,
  type Emphasis,
} from './dependency-nodes';
import {
  describeSelection,
  isGuestRole,
  isRole,
  listDependents,
  selectionOf,
  type DependencySelection,
} from './dependency-selection';
import { impliedNeed, needOfUnit, verticesOf, type VertexNeed } from './dependency-vertices';
import type { View, ViewInput } from './input';
import { roleNoun, type Role } from './roles';

/** If there are more cards, workloads are only shown for the selected or found virtual machines. */
const maxCardsWithWorkloads = 32;
/** If the graph is higher than this, in px, the needs of the cluster itself are folded. */
const maxHeightWithCluster = 400;

/** A card or frame with everything that is drawn for it. */
interface Drawn {
  readonly entry: MergedEntry<UnitAtStep>;
  readonly vertices: readonly DrawnVertex[];
  /** For a single disk, storage or network: the number of roles of the host cluster that need it. */
  readonly users?: number;
}

/** Returns "3 roles", "both roles" or "all 300 VMs". */
function describeShare(count: number, roles: readonly Role[]): string {
  const noun = roles.length > 20 ? roleNoun(roles) : 'role';
  if (count < roles.length || count === 1) return formatCount(count, noun);
  return count === 2 ? `both ${noun}s` : `all ${formatCount(count, noun)}`;
}

function verbFor(count: number): string {
  return count === 1 ? 'needs' : 'need';
}

/** Returns "all 6 roles need", "1 guest role needs", or both kinds. */
function describeUsers(users: number, guests: number, roles: readonly Role[]): string {
  if (users === 0) return `${formatCount(guests, 'guest role')} ${verbFor(guests)}`;
  if (guests > 0 && (users < roles.length || users === 1))
    return `${formatCount(users, 'role')} and ${formatCount(guests, 'guest role')} need`;
  return `${describeShare(users, roles)} ${verbFor(users)}`;
}

function countUsers(graph: DependencyGraph, { id }: DependencyUnit, input: ViewInput) {
  const count = { users: 0, guests: 0 };
  for (const one of lostUnits(graph, id, (unit) => verticesOf(unit, input))) {
    const unit = graph.units.get(one);
    if (unit && isRole(unit)) count[isGuestRole(unit) ? 'guests' : 'users'] += 1;
  }
  return count;
}

/** Adds to each card what its arrows show, for screen readers. */
function withAccessibleNames(drawn: readonly Drawn[]): readonly Drawn[] {
  const byId = new Map(drawn.flatMap(({ vertices }) => vertices).map((vertex) => [vertex.id, vertex]));
  const describe = ({ needs, gate }: DrawnVertex): string => {
    const names = needs.flatMap(({ to, style }) => {
      const target = style === 'part' ? undefined : byId.get(to);
      return target ? [target.card?.name ?? `(${describe(target)})`] : [];
    });
    return gate === undefined || gate === 'AND'
      ? formatList(names)
      : gate === 'OR'
        ? formatList(names, 'or')
        : `${gate.toLowerCase()}: ${formatList(names)}`;
  };
  const described = (vertex: DrawnVertex): DrawnVertex => {
    const { card } = vertex;
    const needs = card ? describe(vertex) : '';
    return card && needs !== ''
      ? { ...vertex, card: { ...card, description: joinDetails(card.description, `needs ${needs}`) } }
      : vertex;
  };
  return drawn.map((one) => ({ ...one, vertices: one.vertices.map(described) }));
}

function drawnOf(
  entries: readonly MergedEntry<UnitAtStep>[],
  graph: DependencyGraph,
  roles: readonly Role[],
  input: ViewInput,
): readonly Drawn[] {
  const cardOf = new Map<string, string>();
  for (const { id, members } of entries)
    for (const member of members) if (graph.users.has(member.id)) cardOf.set(member.id, id);
  /** Redirects needs to the cards that show their targets, without duplicates. */
  const redirect = (needs: readonly VertexNeed[], from: string): readonly VertexNeed[] => {
    const found = new Map(needs.map((need) => [cardOf.get(need.to) ?? need.to, need]));
    return [...found].flatMap(([to, need]) => (to === from && need.to !== from ? [] : [{ ...need, to }]));
  };
  const merged = (entry: MergedEntry<UnitAtStep>): DrawnVertex => {
    const { id, members } = entry;
    const targets = new Set<string>();
    for (const { unit } of members) for (const need of unit.needs) targets.add(need);
    const needsSome = members.some(({ unit }) => unit.enough !== undefined);
    const needs = [...targets]
      .flatMap((target) => graph.units.get(target)?.element ?? [])
      .map(needsSome ? impliedNeed : needOfUnit);
    const vertex = { id, card: mergedCard(entry, input), needs: redirect(needs, id) };
    // A gate would be wrong for members that need different elements, or only some.
    const isAnd = !needsSome && isUniform(entry) && members.every(({ unit }) => !unit.hasAlternatives);
    return { ...vertex, gate: isAnd ? dependencyOperatorOf(vertex) : undefined };
  };
  const drawn = entries.map((entry): Drawn => {
    if (entry.toggle) return { entry, vertices: [merged(entry)] };
    const [{ unit }] = entry.members;
    const hasWorkloads =
      unit.isFrame ||
      entries.length <= maxCardsWithWorkloads ||
      input.pinned.has(unit.id) ||
      input.options.unmerged === true;
    const { users, guests } = ['disk', 'storage', 'network'].includes(unit.element.kind)
      ? countUsers(graph, unit, input)
      : { users: 0, guests: 0 };
    const shown = verticesOf(unit, input).filter(({ card }) => hasWorkloads || card?.kind !== 'workload');
    const vertices = shown.map(({ card, ...vertex }): DrawnVertex => {
      const needs = redirect(vertex.needs, vertex.id);
      const gate = dependencyOperatorOf({ ...vertex, card, needs: vertex.enough === undefined ? needs : vertex.needs });
      if (!card || users + guests === 0) return { ...vertex, card, needs, gate };
      const detail = `${describeUsers(users, guests, roles)} it`;
      return { ...vertex, card: { ...card, detail, description: card.detail }, needs, gate };
    });
    return { entry, vertices, users };
  });
  return withAccessibleNames(drawn);
}

function emphasisFor(selection: DependencySelection | undefined, drawn: readonly Drawn[], input: ViewInput): Emphasis {
  if (!selection) return () => undefined;
  const isLost = (id: string): boolean => id === selection.id || selection.lost.has(id);
  const marked = new Set<string>();
  for (const { entry, vertices } of drawn) {
    const [{ id, unit }] = entry.members;
    if (entry.toggle && isLost(id)) marked.add(entry.id);
    if (!entry.toggle) for (const lost of lostVertices(verticesOf(unit, input), isLost)) marked.add(lost);
    // Selecting a role selects what is in it.
    if (entry.id === selection.id) for (const vertex of vertices) marked.add(vertex.id);
  }
  return (id) => (marked.has(id) ? 'marked' : 'dimmed');
}

function legendOf(vertices: readonly DrawnVertex[]): readonly LegendItem[] {
  const styles = new Set(vertices.flatMap(({ needs }) => needs.map(({ style }) => style)));
  const gates = new Set(vertices.map(({ gate }) => gate));
  const items: readonly (LegendItem | false)[] = [
    styles.has('enforced') && { text: 'cluster dependency', sign: 'enforced' },
    styles.has('implied') && { text: 'implied need', sign: 'implied' },
    styles.has('missing') && { text: 'missing', sign: 'missing' },
    gates.has('AND') && { text: 'AND: all of them' },
    gates.has('OR') && { text: 'OR: one of them' },
  ];
  return items.filter((item) => item !== false);
}

function isAtBottom({ entry: { members } }: Drawn): boolean {
  return ['storage', 'network'].includes(members[0].unit.element.kind);
}

/** Names the storage or network that the most roles need. */
function summarize(drawn: readonly Drawn[], roles: readonly Role[]): View['sentence'] {
  if (roles.length === 0) return { lead: 'The design has no roles', rest: '.' };
  const bottom = drawn.filter(isAtBottom);
  const maxUsers = Math.max(0, ...bottom.map(({ users = 0 }) => users));
  const names = bottom.filter(({ users }) => users === maxUsers).map(({ entry }) => entry.members[0].unit.element.name);
  const hasFrames = drawn.some(({ vertices }) => vertices[0]?.card?.style === 'frame');
  const rest = hasFrames ? '; a role starts from the bottom up.' : '; select a card to see what needs it.';
  if (maxUsers === 0) return { lead: `The design has ${formatCount(roles.length, 'role')}`, rest };
  if (maxUsers === roles.length)
    return { lead: `${capitalised(describeShare(maxUsers, roles))} ${verbFor(maxUsers)} ${formatSome(names)}`, rest };
  const lead = `${formatNumber(maxUsers)} of ${formatCount(roles.length, 'role')} ${verbFor(maxUsers)} ${names[0] ?? ''}`;
  return { lead, rest: '; no storage or network is needed by all.' };
}

/** Builds the Dependencies view. */
export async function dependenciesView(input: ViewInput, engine: LayoutEngine): Promise<View> {
  const graph = dependencyGraphOf(input.cluster, input.stateView);
  const items = unitsAtStep(graph, input);
  const roles = items.flatMap(({ unit, role }) => (role && !isGuestRole(unit) ? role : []));
  const selection = selectionOf(graph, input);
  const drawn = drawnOf(mergeUnits(items, graph, selection?.lost, input), graph, roles, input);
  const emphasisOf = emphasisFor(selection, drawn, input);
  const nodesOf = async ({ vertices }: Drawn): Promise<readonly GraphNode[]> => {
    const [head, ...inner] = vertices;
    if (head?.card?.style === 'frame') return [await frameNode(head, inner, emphasisOf, engine)];
    return vertices.map((vertex) => cardNode(vertex, emphasisOf));
  };
  const upper = await Promise.all(drawn.filter((one) => !isAtBottom(one)).map(nodesOf));
  const bottom = await Promise.all(drawn.filter(isAtBottom).map(nodesOf));
  const block = await graphBlock(upper.flat(), bottom.flat(), input.width, engine);
  const core = clusterSection(selection !== undefined || block.height > maxHeightWithCluster, input);
  return {
    block: stack([block, legend(legendOf(drawn.flatMap(({ vertices }) => vertices)), input.width), core], 14),
    sentence: selection ? describeSelection(selection, roles.length, input) : summarize(drawn, roles),
    dependents: selection && listDependents(selection, input),
  };
}
