/**
 * The Dependencies view: roles on top, below them the volumes, storage and networks that they need, and last what the
 * cluster itself needs. A selection marks everything that needs the element.
 */

import { carriesHeartbeats } from '../../model/networks';
import { quorumSetup } from '../../model/quorum';
import { listOf } from '../../model/words';
import { frameOrCardId } from '../anchors';
import type { Dependent, Diagram } from '../diagram';
import { dependentsFinder, lostVertices } from '../filter/dependents';
import { groupBy } from '../filter/group-by';
import { entriesByMember, merge, type Entry } from '../filter/merge';
import { ids } from '../ids';
import { cardBlock, stack, type Block } from '../layout/blocks';
import type { Card } from '../layout/card';
import type { LayoutEngine } from '../layout/engine';
import { legend, type LegendItem } from '../layout/legend';
import { formatCount, formatNumber, formatRange, kindNames } from '../words';
import { unitsOf, type Need, type Unit, type Vertex } from './dependency-graph';
import { cardNode, frameNode, gateName, graphBlock, type DrawnVertex, type Emphasis } from './dependency-nodes';
import { elementCard, networkCard, networkRoles, votesOf } from './elements';
import { groupOfElement, type View, type ViewInput } from './input';
import { roleCard, roleKey, roleNoun, type Role } from './roles';

/** Room that a card takes in a row, in px. Cards merge when they do not fit into one row. */
const cardPitch = 150;
const maxFrames = 4;
/** With more different needs than this, roles merge whatever they need. */
const maxMergedCards = 16;
const maxListed = 50;
/** Below a higher graph, in px, the needs of the cluster itself are folded. */
const maxHeightWithCluster = 400;

function rolesIn(units: Iterable<Unit | undefined>): readonly Role[] {
  return [...units].flatMap((unit) => unit?.role ?? []);
}

function headOf(unit: Unit): Card | undefined {
  return unit.vertices()[0]?.card;
}

/** The selected element, the units that need it, and the resources that do in its own role. */
interface Selection {
  readonly id: string;
  readonly card: Card;
  readonly units: ReadonlySet<string>;
  readonly inside: readonly Card[];
}

function selectionOf(
  units: ReadonlyMap<string, Unit>,
  find: ReturnType<typeof dependentsFinder>,
  input: ViewInput,
): Selection | undefined {
  const { selected: id, cluster } = input;
  if (id === undefined) return undefined;
  const group = groupOfElement(cluster, id);
  const unit = units.get(group ? frameOrCardId(group) : id);
  const vertices = unit?.vertices() ?? [];
  const card = vertices.find((vertex) => vertex.id === id)?.card;
  if (!unit || !card) return undefined;
  const lost = lostVertices(vertices, (one) => one === id);
  const inside = vertices.slice(1).flatMap((one) => (one.id !== id && lost.has(one.id) && one.card ? [one.card] : []));
  return { id, card, inside, units: lost.has(unit.id) ? find(unit.id) : new Set() };
}

function mergeUnits(
  units: ReadonlyMap<string, Unit>,
  selection: Selection | undefined,
  input: ViewInput,
): readonly Entry<Unit>[] {
  const perRow = Math.max(2, Math.floor(input.width / cardPitch));
  const kinds = groupBy(units.values(), (unit) => (unit.isFrame === true ? 'frame' : unit.kind));
  const mark = ({ id }: Unit): string => (selection?.units.has(id) === true ? '/marked' : '');
  const neededBy = new Map<string, string>();
  for (const { id, needs, kind } of units.values()) {
    if (kind === 'service') for (const member of needs) neededBy.set(member, id);
  }
  const needsKey = ({ needs }: Unit): string => needs.join(' ');
  const exactKey = (unit: Unit): string =>
    `${needsKey(unit)}/${neededBy.get(unit.id) ?? ''}/${unit.role?.info.machines.some(({ workloads }) => workloads.length > 0) === true ? unit.id : ''}`;
  const ofRoles = (kind: 'role' | 'frame', over: number): readonly Entry<Unit>[] =>
    merge(kinds.get(kind) ?? [], input, {
      scope: kind,
      over,
      keyOf: (unit) => (unit.role ? roleKey(unit.role) : '') + mark(unit),
      finer: [exactKey, needsKey],
      maxCards: maxMergedCards,
    });
  const roles = [...ofRoles('frame', maxFrames), ...ofRoles('role', perRow)];
  const others = (['service', 'disk', 'volume', 'storage', 'network'] as const).flatMap((kind) =>
    merge(kinds.get(kind) ?? [], input, {
      scope: kind,
      // Volumes are told apart only while the roles above them are.
      over: kind === 'disk' && roles.every(isUniform) ? maxMergedCards : 2 * perRow,
      keyOf: (unit) => `${headOf(unit)?.kind ?? ''}/${headOf(unit)?.state ?? ''}${mark(unit)}`,
      finer: [needsKey],
      maxCards: perRow,
    }),
  );
  return [...roles, ...others];
}

/** Whether all members of a card need the same. */
function isUniform({ members }: Entry<Unit>): boolean {
  const [{ needs: first }] = members;
  return members.every(({ needs }) => needs.length === first.length && needs.every((id, index) => id === first[index]));
}

const plurals = {
  service: 'cluster',
  disk: 'volume',
  volume: 'volume',
  storage: 'storage system',
  network: 'network',
} as const;

function mergedCard({ id, members, toggle }: Entry<Unit>, input: ViewInput): Card {
  const [first] = members;
  const [role, ...others] = rolesIn(members);
  if (role && first.kind === 'role') {
    const card = roleCard({ id, members: [role, ...others], toggle }, input.cluster);
    const nodes = new Set([role, ...others].map(({ node }) => node));
    const place =
      members.length === 2
        ? formatRange([role, ...others].map(({ info }) => info))
        : nodes.size === 1
          ? `on ${role.node ?? 'no node'}`
          : `on ${nodes.size} nodes`;
    return { ...card, members, detail: card.detail ?? place };
  }
  const cards = members.flatMap((unit) => headOf(unit) ?? []);
  const name = formatCount(members.length, first.kind === 'role' ? 'role' : plurals[first.kind]);
  return {
    id,
    members,
    toggle,
    kind: cards[0]?.kind ?? 'lane',
    name,
    state: cards[0]?.state,
    detail: formatRange(cards),
  };
}

function describeShare(count: number, roles: readonly Role[]): string {
  const noun = roles.length > 20 ? roleNoun(roles) : 'role';
  if (count < roles.length || count === 1) return formatCount(count, noun);
  return count === 2 ? `both ${noun}s` : `all ${formatCount(count, noun)}`;
}

function clusterVertices(input: ViewInput): readonly Vertex[] {
  const { cluster } = input;
  const { needed, hasQuorum } = votesOf(input);
  const id = ids.cluster(cluster.name);
  const leaf = (card: Card): Vertex => ({ id: `core:${card.id}`, card: { ...card, id: `core:${card.id}` }, needs: [] });
  const networks = cluster.networks.all
    .filter(carriesHeartbeats)
    .map((network) => leaf({ ...networkCard(network, input), detail: networkRoles[network.values.role] }));
  const witness = elementCard(
    ids.witness(quorumSetup(cluster).witness ?? ''),
    'witness',
    'Quorum',
    hasQuorum ? 'online' : 'failed',
  );
  const quorum = leaf({
    ...witness,
    element: cluster.quorum && witness.id,
    detail: `at least ${formatCount(needed, 'vote')}`,
  });
  const need = (vertex: Vertex): Need => ({ to: vertex.id, style: 'implied' });
  const choice =
    networks.length > 1 ? [{ id: 'core:networks', card: undefined, needs: networks.map(need), enough: 1 }] : [];
  const card = {
    ...elementCard(id, 'cluster', cluster.name || 'Cluster', hasQuorum ? 'running' : 'down'),
    detail: formatCount(cluster.nodes.all.length, 'node'),
  };
  return [
    { id, card, needs: [...(choice.length > 0 ? choice : networks), quorum].map(need) },
    ...choice,
    ...networks,
    quorum,
  ];
}

async function clusterSection(canFold: boolean, input: ViewInput, engine: LayoutEngine): Promise<Block | undefined> {
  const { cluster, width, options, pinned } = input;
  if (cluster.nodes.all.length === 0) return undefined;
  const id = 'cluster itself';
  const vertices = clusterVertices(input);
  const isPinned = vertices.some(({ card }) => card?.element !== undefined && pinned.has(card.element));
  const toggle =
    canFold && !isPinned && options.unmerged !== true ? { id, unfolded: input.unfolded.has(id) } : undefined;
  const networks = cluster.networks.all.filter(carriesHeartbeats).map(({ name }) => name);
  const choice = networks.length > 2 ? `one of ${networks.length} networks` : listOf(networks, 'or');
  const isOpen = toggle?.unfolded !== false;
  const detail = isOpen ? 'every role needs it' : `needs quorum${choice === '' ? '' : `, and ${choice}`}`;
  const title = cardBlock(
    { id, kind: 'cluster', name: 'The cluster itself', detail, style: 'plain', bold: true, toggle },
    width,
  );
  const nodes = vertices.map((vertex) => cardNode(vertex, () => undefined));
  return stack([title, isOpen ? await graphBlock(nodes, [], width, engine) : undefined], 8);
}

function legendOf(vertices: readonly DrawnVertex[]): readonly LegendItem[] {
  const styles = new Set(vertices.flatMap(({ needs }) => needs.map(({ style }) => style)));
  const gates = new Set(
    vertices
      .filter(({ needs, card, hasNoGate }) => needs.length > 1 && card?.style !== 'frame' && hasNoGate !== true)
      .map(gateName),
  );
  const items: readonly (LegendItem | false)[] = [
    styles.has('enforced') && { text: 'cluster dependency', sign: 'enforced' },
    styles.has('implied') && { text: 'implied need', sign: 'implied' },
    styles.has('missing') && { text: 'missing', sign: 'missing' },
    gates.has('AND') && { text: 'AND: all of them' },
    gates.has('OR') && { text: 'OR: one of them' },
  ];
  return items.filter((item) => item !== false);
}

function listDependents(
  { id, card, units: lost, inside }: Selection,
  units: ReadonlyMap<string, Unit>,
): NonNullable<Diagram['dependents']> {
  const others = [...lost].filter((one) => one !== id).flatMap((one) => units.get(one) ?? []);
  const heads = others.slice(0, maxListed).flatMap((unit) => {
    const head = headOf(unit);
    return head ? [{ head, node: unit.role?.node }] : [];
  });
  const listed = [...inside.map((head) => ({ head, node: undefined })), ...heads]
    .slice(0, maxListed)
    .map(({ head: { element, id: own, kind, name }, node }): Dependent => ({
      element: element ?? own,
      kind,
      name,
      detail: node === undefined ? kindNames[kind] : `${kindNames[kind]} on ${node}`,
    }));
  return { name: card.name, count: inside.length + others.length, listed };
}

function describeSelection(
  { id, card, units: lost, inside }: Selection,
  units: ReadonlyMap<string, Unit>,
  total: number,
): View['sentence'] {
  const roles = rolesIn([...lost].filter((one) => one !== id).map((one) => units.get(one)));
  const names = [...inside.map(({ name }) => name), ...roles.map(({ info }) => info.name)];
  const rest = names.length === 0 || names.length > 5 ? '.' : `: ${listOf([...new Set(names)])}.`;
  if (roles.length === 0)
    return {
      lead: `No ${units.get(id)?.role ? 'other ' : ''}role needs ${card.name}`,
      rest: inside.length > 0 ? `, but ${listOf(names)} ${names.length === 1 ? 'does' : 'do'}.` : '.',
    };
  return {
    lead: `${formatNumber(roles.length)} of ${formatCount(total, 'role')} ${roles.length === 1 ? 'needs' : 'need'} ${card.name}`,
    rest,
  };
}

/** Names what the most roles need. `counts` holds their number for each storage and network. */
function summarize(counts: ReadonlyMap<string, number>, roles: readonly Role[], hasFrames: boolean): View['sentence'] {
  const most = Math.max(0, ...counts.values());
  const names = [...counts].filter(([, count]) => count === most).map(([name]) => name);
  if (most === 0)
    return { lead: roles.length === 0 ? 'The design has no roles' : 'No role needs a storage or a network', rest: '.' };
  const share = describeShare(most, roles);
  const what = names.length > 3 ? `each of ${formatCount(names.length, 'element')}` : listOf(names);
  const lead = `${share.charAt(0).toUpperCase()}${share.slice(1)} ${most === 1 ? 'needs' : 'need'} ${what}`;
  return { lead, rest: hasFrames ? '; a role starts from the bottom up.' : '; select a card to see what needs it.' };
}

export async function dependenciesView(input: ViewInput, engine: LayoutEngine): Promise<View> {
  const units = unitsOf(input);
  const roles = rolesIn(units.values());
  const find = dependentsFinder(units);
  const selection = selectionOf(units, find, input);
  const entries = mergeUnits(units, selection, input);
  const entryOf = entriesByMember(entries);
  const counts = new Map<string, number>();

  /** Leads the needs to the cards that show their targets, each once. */
  const redirect = (needs: readonly Need[], from: string): readonly Need[] => {
    const found = new Map(needs.map((need) => [entryOf.get(need.to)?.id ?? need.to, need]));
    return [...found].flatMap(([to, need]) => (to === from && need.to !== from ? [] : [{ ...need, to }]));
  };
  const verticesOf = (entry: Entry<Unit>): readonly DrawnVertex[] => {
    const { id, members, toggle } = entry;
    const [unit] = members;
    if (toggle) {
      const styleOf = (to: string): Need['style'] =>
        unit.kind === 'role' && units.get(to)?.kind === 'role' ? 'enforced' : 'implied';
      const needs = [...new Set(members.flatMap((one) => one.needs))].map((to) => ({ to, style: styleOf(to) }));
      const hasNoGate = !isUniform(entry) || members.some(({ hasAlternatives }) => hasAlternatives === true);
      return [{ id, card: mergedCard(entry, input), needs: redirect(needs, id), hasNoGate }];
    }
    return unit.vertices().map((vertex) => {
      const needs = redirect(vertex.needs, vertex.id);
      const own = { ...vertex, needs, hasNoGate: vertex.enough !== undefined && needs.length < vertex.needs.length };
      if (!vertex.card || unit.kind === 'role' || unit.kind === 'service' || unit.kind === 'volume') return own;
      let count = 0;
      for (const one of find(id)) if (units.get(one)?.role) count += 1;
      if (unit.kind !== 'disk') counts.set(vertex.card.name, count);
      const detail =
        count === 0 ? vertex.card.detail : `${describeShare(count, roles)} ${count === 1 ? 'needs' : 'need'} it`;
      return { ...own, card: { ...vertex.card, detail, description: vertex.card.detail } };
    });
  };
  const drawn = entries.map((entry) => ({ entry, vertices: verticesOf(entry) }));

  const marked = new Set<string>();
  for (const { entry, vertices } of selection ? drawn : []) {
    const isLost = (id: string): boolean => id === selection?.id || selection?.units.has(id) === true;
    if (entry.toggle && isLost(entry.members[0].id)) marked.add(entry.id);
    if (!entry.toggle) for (const id of lostVertices(entry.members[0].vertices(), isLost)) marked.add(id);
    // Selecting a role selects what is in it.
    if (entry.id === selection?.id) for (const { id } of vertices) marked.add(id);
  }
  const emphasisOf: Emphasis = (id) => selection && (marked.has(id) ? 'marked' : 'dimmed');

  const nodesOf = async ({ entry, vertices }: (typeof drawn)[number]) => {
    const [head, ...inner] = vertices;
    const isFrame = head && !entry.toggle && entry.members[0].isFrame === true;
    return isFrame
      ? [await frameNode(head, inner, emphasisOf, engine)]
      : vertices.map((vertex) => cardNode(vertex, emphasisOf));
  };
  const isAtBottom = ({ entry }: (typeof drawn)[number]): boolean =>
    ['storage', 'network'].includes(entry.members[0].kind);
  const upper = (await Promise.all(drawn.filter((one) => !isAtBottom(one)).map(nodesOf))).flat();
  const bottom = (await Promise.all(drawn.filter(isAtBottom).map(nodesOf))).flat();
  const graph = await graphBlock(upper, bottom, input.width, engine);
  const core = await clusterSection(graph.height > maxHeightWithCluster, input, engine);
  const all = drawn.flatMap(({ vertices }) => vertices);
  const hasFrames = all.some(({ card }) => card?.style === 'frame');
  return {
    block: stack([graph, legend(legendOf(all), input.width), core], 14),
    sentence: selection ? describeSelection(selection, units, roles.length) : summarize(counts, roles, hasFrames),
    dependents: selection && listDependents(selection, units),
  };
}
