/**
 * The Dependencies view: applications and roles on top, below them the volumes, storage and networks that they need, and
 * last what the cluster itself needs. A selection marks what the element needs, and what needs it.
 */

import { capitalised, formatCount, formatNumber, formatList, formatSome, shortListOf } from '../../util/text';
import { lostUnits, lostVertices } from '../filter/dependents';
import type { MergedEntry } from '../filter/merge';
import { cardBlock, stack, type LayoutBlock } from '../layout/blocks';
import { withListLines } from '../layout/card';
import type { LayoutEngine } from '../layout/engine';
import type { GraphNode } from '../layout/layers';
import { legend, type LegendItem } from '../layout/legend';
import { formatNameRange, joinDetails } from '../labels';
import { applicationList } from './applications';
import { clusterSection } from './cluster-needs';
import {
  dependencyGraphOf,
  isApplication,
  startsAfter,
  unitId,
  type DependencyGraph,
  type DependencyUnit,
} from './dependency-graph';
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
  affectedAmong,
  isStepping,
  scopeOfRun,
  scopeOfUnit,
  showChoices,
  unitOfElement,
  wholeScope,
  type DependencyScope,
} from './dependency-scope';
import {
  describeNeeds,
  describeSelection,
  isGuestRole,
  isRole,
  listDependents,
  selectionOf,
  type DependencySelection,
} from './dependency-selection';
import { impliedNeed, placedRoleCard, verticesOf, type VertexNeed } from './dependency-vertices';
import type { View, ViewInput } from './input';
import { roleNoun, type Role } from './roles';

/** If there are more cards, workloads are only shown for the selected or found virtual machines. */
const maxCardsWithWorkloads = 32;
/** Of more members, a longer list would still name only a small part. */
const maxForLongList = 50;
/** If the graph is higher than this, in px, the needs of the cluster itself are folded. */
const maxHeightWithCluster = 400;
/** In a run, roles are frames unless that exceeds the requested height by this many px. */
const maxExcess = 120;

const othersId = 'everything else';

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

/** A card says which roles it starts after, unless arrows to their own cards do. A run has no space for either. */
function withStartOrder(drawn: readonly Drawn[], input: ViewInput): readonly Drawn[] {
  if (isStepping(input)) return drawn;
  const cards = new Set(drawn.map(({ entry }) => entry.id));
  return drawn.map((item) => {
    const [head, ...inner] = item.vertices;
    const earlier = item.entry.toggle ? [] : startsAfter(input.cluster, item.entry.members[0].unit);
    if (!head?.card || earlier.length === 0) return item;
    const after = earlier.map(unitId).filter((id) => cards.has(id));
    const place = after.length === earlier.length && head.card.style !== 'frame' ? 'description' : 'detail';
    const card = { ...head.card, [place]: joinDetails(head.card[place], `starts after ${formatNameRange(earlier)}`) };
    return { ...item, vertices: [{ ...head, card, after }, ...inner] };
  });
}

function drawnOf(
  entries: readonly MergedEntry<UnitAtStep>[],
  graph: DependencyGraph,
  scope: DependencyScope,
  roles: readonly Role[],
  input: ViewInput,
): readonly Drawn[] {
  const hasWorkloads = ({ id, isFrame }: DependencyUnit): boolean =>
    isFrame || entries.length <= maxCardsWithWorkloads || input.pinned.has(id) || input.options.unmerged === true;
  const cardOf = new Map<string, string>();
  for (const { id, members } of entries)
    for (const member of members) if (members.length === 1 || graph.users.has(member.id)) cardOf.set(member.id, id);
  /** Arrows end at frames and merged cards, not at what is in them. */
  const targetOf = ({ to, member = to }: VertexNeed): string | undefined => {
    const [unit, card] = [graph.units.get(to), cardOf.get(to)];
    if (!unit) return to;
    return card === to && !unit.isFrame && hasWorkloads(unit) ? member : card;
  };
  /** Redirects needs to the cards that show their targets, without duplicates. */
  const redirect = (needs: readonly VertexNeed[], from: string): readonly VertexNeed[] => {
    const found = new Map<string, VertexNeed>();
    for (const need of needs) {
      const to = need.to === from ? from : targetOf(need);
      if (to !== undefined && (to !== from || need.to === from) && found.get(to)?.style !== 'unmet')
        found.set(to, { ...need, to });
    }
    return [...found.values()];
  };
  // Three lists fit side by side, with space for lines between them.
  const listWidth = Math.min(300, Math.max(130, Math.floor((input.width - 36) / 3)));
  /** One card for several units, or for all resources of a role. */
  const merged = (entry: MergedEntry<UnitAtStep>): DrawnVertex => {
    const { id, members } = entry;
    const targets = new Set<string>();
    for (const { unit } of members) for (const need of unit.needs) targets.add(need);
    const needsSome = members.some(({ unit }) => unit.enough !== undefined);
    const needs = [...targets].flatMap((target) => graph.units.get(target)?.element ?? []).map(impliedNeed);
    const role = entry.toggle ? undefined : members[0].role;
    const card = role
      ? { ...placedRoleCard(role, input), id, element: id }
      : withListLines(mergedCard(entry, input), isStepping(input) || members.length > maxForLongList ? 2 : 6);
    const vertex = { id, card, listWidth, needs: redirect(needs, id) };
    // A gate would be wrong for members that need different elements, or only some.
    const isAnd = !needsSome && isUniform(entry) && members.every(({ unit }) => !unit.hasAlternatives);
    return { ...vertex, gate: isAnd ? dependencyOperatorOf(vertex) : undefined };
  };
  const drawn = entries.map((entry): Drawn => {
    const [{ unit }] = entry.members;
    const isLeaf = scope.leaves?.has(unit.id) === true;
    const isOpen = input.pinned.has(unit.id) || unit.id === scope.shown || input.options.unmerged === true;
    if (entry.toggle || (unit.isFrame && scope.foldsFrames === true && !isOpen))
      return { entry, vertices: [merged(entry)] };
    const { users, guests } = ['disk', 'storage', 'network'].includes(unit.element.kind)
      ? countUsers(graph, unit, input)
      : { users: 0, guests: 0 };
    const own = verticesOf(unit, input).filter(({ card }) => hasWorkloads(unit) || card?.kind !== 'workload');
    const shown =
      isLeaf && !unit.isFrame
        ? own.flatMap((vertex) => (!vertex.card ? [] : vertex.id === unit.id ? { ...vertex, needs: [] } : vertex))
        : own;
    const vertices = shown.map(({ card, ...vertex }): DrawnVertex => {
      const needs = redirect(vertex.needs, vertex.id);
      const gate = dependencyOperatorOf({ ...vertex, card, needs: vertex.enough === undefined ? needs : vertex.needs });
      if (!card || users + guests === 0) return { ...vertex, card, needs, gate };
      const detail = `${describeUsers(users, guests, roles)} it`;
      return { ...vertex, card: { ...card, detail, description: card.detail }, needs, gate };
    });
    return { entry, vertices, users };
  });
  return withStartOrder(withAccessibleNames(drawn), input);
}

function emphasisFor(selection: DependencySelection | undefined, drawn: readonly Drawn[], input: ViewInput): Emphasis {
  if (!selection) return () => undefined;
  const isLost = (id: string): boolean => id === selection.id || selection.lost.has(id);
  const marked = new Set(selection.needed);
  for (const { entry, vertices } of drawn) {
    const [{ id, unit }] = entry.members;
    if (isLost(id)) marked.add(entry.id);
    if (!entry.toggle) for (const lost of lostVertices(verticesOf(unit, input), isLost)) marked.add(lost);
    // What is needed, or selected, is so with everything in it.
    if (selection.needed.has(id) && entry.toggle?.unfolded !== true)
      for (const vertex of vertices) marked.add(vertex.id);
  }
  return (id) => (marked.has(id) ? 'marked' : 'dimmed');
}

function legendOf(vertices: readonly DrawnVertex[]): readonly LegendItem[] {
  const styles = new Set(vertices.flatMap(({ needs }) => needs.map(({ style }) => style)));
  const gates = new Set(vertices.map(({ gate }) => gate));
  const items: readonly (LegendItem | false)[] = [
    styles.has('enforced') && { text: 'stated need', sign: 'enforced' },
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
  const rest = hasFrames ? '; a role starts from the bottom up.' : '.';
  if (maxUsers === 0) return { lead: `The design has ${formatCount(roles.length, 'role')}`, rest };
  if (maxUsers === roles.length)
    return { lead: `${capitalised(describeShare(maxUsers, roles))} ${verbFor(maxUsers)} ${formatSome(names)}`, rest };
  const lead = `${formatNumber(maxUsers)} of ${formatCount(roles.length, 'role')} ${verbFor(maxUsers)} ${names[0] ?? ''}`;
  return { lead, rest: '.' };
}

/** The line that unfolds the whole graph in a run. It names the affected roles that are left out. */
function othersLine(items: readonly UnitAtStep[], { units }: DependencyScope, input: ViewInput): LayoutBlock {
  const names = affectedAmong(items, input)
    .filter(({ id }) => units?.has(id) === false)
    .map(({ unit, role }) => (role?.info ?? unit.element).name);
  const detail = names.length === 0 ? undefined : `also affected: ${shortListOf(names, 2)}`;
  const toggle = { id: othersId, unfolded: input.unfolded.has(othersId) };
  return cardBlock(
    { id: othersId, kind: 'lane', name: 'Everything else', detail, style: 'plain', bold: true, toggle },
    input.width,
  );
}

/** Returns the units of a scope, each with the needs that are drawn. */
function unitsIn({ units, listed, leaves }: DependencyScope, items: readonly UnitAtStep[]): readonly UnitAtStep[] {
  if (!units)
    return listed.length === 0 ? items : items.filter(({ unit }) => !isApplication(unit) || !listed.includes(unit));
  return items
    .filter(({ id }) => units.has(id))
    .map((item) => {
      const needs = leaves?.has(item.id) === true ? [] : item.unit.needs.filter((id) => units.has(id));
      return { ...item, unit: { ...item.unit, needs } };
    });
}

/** Builds the Dependencies view. */
export async function dependenciesView(input: ViewInput, engine: LayoutEngine): Promise<View> {
  const graph = dependencyGraphOf(input.cluster, input.stateView);
  const items = unitsAtStep(graph, input);
  const roles = items.flatMap(({ unit, role }) => (role && !isGuestRole(unit) ? role : []));
  // A search looks everywhere.
  const shown = input.matches.size > 0 ? undefined : unitOfElement(graph, input.options.show, input);
  const ofRun = !shown && isStepping(input) ? scopeOfRun(graph, items, input) : undefined;
  const scope = shown
    ? scopeOfUnit(graph, shown, input)
    : ofRun && !input.unfolded.has(othersId)
      ? ofRun
      : wholeScope(graph, roles.length, input);
  const selected = selectionOf(graph, input);
  const isVisible = selected && (scope.units?.has(selected.unit.id) !== false || scope.listed.includes(selected.unit));
  const selection = isVisible === true && selected.id !== shown?.id ? selected : undefined;
  const marked = selection && new Set([...selection.lost, ...selection.needed]);
  const entries = mergeUnits(unitsIn(scope, items), graph, marked, input);
  const applications = applicationList(
    scope.listed.flatMap(({ element }) => (element.kind === 'application' ? element : [])),
    marked,
    input,
  );

  const layOut = async (foldsFrames: boolean) => {
    const drawn = drawnOf(entries, graph, { ...scope, foldsFrames }, roles, input);
    const emphasisOf = emphasisFor(selection, drawn, input);
    const nodesOf = async ({ vertices }: Drawn): Promise<readonly GraphNode[]> => {
      const [head, ...inner] = vertices;
      if (head?.card?.style === 'frame') return [await frameNode(head, inner, emphasisOf, engine)];
      return vertices.map((vertex) => cardNode(vertex, emphasisOf));
    };
    const upper = await Promise.all(drawn.filter((item) => !isAtBottom(item)).map(nodesOf));
    const bottom = await Promise.all(drawn.filter(isAtBottom).map(nodesOf));
    return {
      drawn,
      block: stack([applications, await graphBlock(upper.flat(), bottom.flat(), input.width, engine)], 12),
    };
  };
  const first = await layOut(scope.foldsFrames === true);
  const isTooHigh = scope === ofRun && first.block.height > (input.options.height ?? 0) + maxExcess;
  const { drawn, block } = isTooHigh ? await layOut(true) : first;

  const others = ofRun && othersLine(items, ofRun, input);
  const signs = isStepping(input)
    ? undefined
    : legend(legendOf(drawn.flatMap(({ vertices }) => vertices)), input.width);
  const canFold = selection !== undefined || applications !== undefined || block.height > maxHeightWithCluster;
  return {
    block: stack(
      scope.units ? [block, others, signs] : [others, block, signs, clusterSection(canFold, input)],
      ofRun ? 8 : 14,
    ),
    sentence: selection
      ? describeSelection(selection, graph, roles.length, input)
      : shown
        ? describeNeeds(shown, graph, input)
        : summarize(drawn, roles),
    dependents: selection && listDependents(selection, input),
    show: showChoices(graph, items, shown, input),
  };
}
