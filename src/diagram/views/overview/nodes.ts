/** The middle of the Overview: nodes with their memory and roles, inside the frames of their sites and racks. */

import type { ClusterNode } from '../../../model/elements';
import { locationOfNode, nestedLocationKinds } from '../../../model/locations';
import type { ShownState } from '../../../run/status/states';
import { distinct, groupBy } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import { mergeAlike, type MergedEntry } from '../../filter/merge';
import { ids } from '../../ids';
import { formatBytes, joinDetails } from '../../labels';
import {
  cardBlock,
  columnsFor,
  frame,
  grid,
  markBlock,
  padding,
  stack,
  type LayoutBlock,
  type Canvas,
} from '../../layout/blocks';
import { nameWidth, naturalWidth, withListLines, wordWidth, type Card } from '../../layout/card';
import { moveArrows, type MoveEnd } from '../../layout/moves';
import { label } from '../../paint/marks';
import { worstState } from '../../paint/states';
import { mergeEffects } from '../../preview';
import { abbreviated, prefixOfDesign, withoutPrefix } from '../abbreviation';
import { elementCard } from '../elements';
import type { ViewInput } from '../input';
import { linkedSites, type ShownLink } from './sites';
import { quorumNotes, statusLine } from './status';
import { hasReplicaLines, isAvailabilityGroupRole, isOnEveryNode, secondaryCards } from '../replicas';
import { withRoleEffect, type PreviewInput } from '../selection';
import { maxRolesInImage, namesBehindCount } from '../image-names';
import {
  changedFirst,
  isRoleAffected,
  ghostCard,
  ghostOf,
  isGhost,
  movableRoleCard,
  roleKey,
  stateDetail,
  type Role,
} from '../roles';

/** A node with the roles that are on it, and those that have left it in this run. */
export interface NodeWithRoles {
  readonly id: string;
  readonly name: string;
  readonly node: ClusterNode;
  readonly state: ShownState;
  readonly roles: readonly Role[];
  /** The scale-out file servers and availability groups of the whole cluster. */
  readonly spreadRoles: readonly Role[];
}

/** The details that the Overview leaves out to save height. */
export interface Folding {
  /** A node with up to this many roles has a card for each. Left out: `maxRolesInColumn` for each column. */
  readonly namedRoles?: number;
  readonly networks?: boolean;
  /** Leaves out the networks, servers and destinations of copies that the run does not touch. */
  readonly untouched?: boolean;
  readonly secondLines?: boolean;
  readonly storage?: boolean;
  readonly unaffectedRoles?: boolean;
  readonly affectedRoles?: boolean;
}

/** A box that networks and storage are connected to: a node, or a frame that stands for all nodes in it. */
export interface Terminal {
  readonly id: string;
  readonly hosts: readonly NodeWithRoles[];
}

interface NodeArea {
  readonly block: LayoutBlock;
  readonly terminals: readonly Terminal[];
  /** Whether the links between the sites are drawn in the block. */
  readonly hasLinks: boolean;
  /** Draws the moves of the run, after the block has been placed. */
  drawMoves(canvas: Canvas): void;
}

/** All sizes are in px. */
const minNodeWidth = 132;
const minRoleWidth = 150;
const minOneLineWidth = 195;
/** Longer names wrap, so that they do not take away columns. */
const maxNameWidth = 230;
const roleGap = 5;
const maxRolesInColumn = 4;
/** At rest, the nodes may be this high before their roles are merged. A window of 900 px shows them and the storage. */
const maxNodesHeight = 460;
/** More cards do not fit into that height, even in several columns. */
const maxNamedRoles = 36;
/** More nodes are merged: at rest in runs of `nodesInRange`, in a simulation by what happens to them. */
const maxNodes = { atRest: 24, inRun: 8 } as const;
const nodesInRange = 8;
const maxReceivingNodes = 5;

/** Returns every node with its roles. */
export function nodesWithRoles({ cluster, nodeState }: ViewInput, roles: readonly Role[]): readonly NodeWithRoles[] {
  const owned = roles.filter((role) => !isOnEveryNode(role));
  // A former primary replica keeps its card as a secondary, so it needs no placeholder.
  const stays = groupBy(
    owned.filter((role) => role.from === undefined || !isAvailabilityGroupRole(role)),
    ({ node, from }) => from ?? node,
  );
  const arrives = groupBy(
    owned.filter(({ from }) => from !== undefined),
    ({ node }) => node,
  );
  const spreadRoles = roles.filter((role) => isOnEveryNode(role) || isAvailabilityGroupRole(role));
  return cluster.nodes.all.map((node) => {
    const own = (stays.get(node.name) ?? []).map((role) => (role.from === undefined ? role : ghostOf(role)));
    const all = [...own, ...(arrives.get(node.name) ?? [])];
    return {
      id: ids.node(node.name),
      name: node.name,
      node,
      state: nodeState(node),
      roles: all,
      spreadRoles,
    };
  });
}

/** Returns the cards of the secondary replicas and scale-out file servers on the nodes of a card. */
function secondariesOf({ id, members }: MergedEntry<NodeWithRoles>, input: PreviewInput): readonly Card[] {
  const nodes = members.map(({ node }) => node);
  // They are lost with their node, even if their role keeps running.
  const effect = mergeEffects(members.map((host) => input.preview?.effects.get(host.id)));
  return secondaryCards(nodes, members[0].spreadRoles, id, input).map((card) =>
    abbreviated({ ...card, effect }, input),
  );
}

function mergeNodes(
  hosts: readonly NodeWithRoles[],
  input: ViewInput,
  scope: string,
): readonly MergedEntry<NodeWithRoles>[] {
  const { cluster, source } = input;
  const over = cluster.nodes.all.length > maxNodes[source.run ? 'inRun' : 'atRest'] ? 1 : Infinity;
  if (!source.run) {
    const keyOf = ({ state, node }: NodeWithRoles): string => `${state}/${Math.floor((node.id - 1) / nodesInRange)}`;
    return mergeAlike(hosts, input, { scope, over, keyOf });
  }
  const isAffected = ({ roles }: NodeWithRoles): boolean => roles.some((role) => role.isAffected);
  const isNamed = hosts.filter((host) => isAffected(host) && host.state === 'up').length <= maxReceivingNodes;
  // A node that fails keeps its card after its repair, so that the moves from it can still be seen.
  const { changing } = source.run;
  const keyOf = ({ state, node }: NodeWithRoles): string =>
    `${state}/${changing.has(node.key) ? 'changing' : 'others'}`;
  return mergeAlike(hosts, input, {
    scope,
    over,
    keyOf,
    keep: (host) => isNamed && isAffected(host) && host.state === 'up',
  });
}

/** A line of text has space for its longest detail, so that a node keeps its width in a run. */
function secondaryWidth(card: Card): number {
  return card.style === 'line' ? naturalWidth({ ...card, detail: 'asynchronous' }) : wordWidth(card);
}

/** Returns the primary replica of an availability group as a line of text. */
function primaryLine(card: Card): Card {
  return { ...card, style: 'line', detail: 'primary', detailColor: undefined, ...stateDetail(card.state) };
}

/** Returns the cards of roles that are in one place, merged if there are many. */
export function roleEntries(
  roles: readonly Role[],
  input: ViewInput,
  scope: string,
  columns: number,
  folding: Folding,
): readonly MergedEntry<Role>[] {
  const maxNamed = folding.affectedRoles === true ? 0 : maxRolesInColumn - (folding.unaffectedRoles === true ? 1 : 0);
  const isNamed = roles.filter(isRoleAffected).length <= maxNamed;
  return mergeAlike(changedFirst(roles, isRoleAffected), input, {
    scope,
    over: folding.unaffectedRoles === true ? 1 : Math.max(maxRolesInColumn * columns, folding.namedRoles ?? 0),
    keyOf: (role) => (isGhost(role) ? 'left' : roleKey(role)),
    keep: (role) => isNamed && role.isAffected,
  });
}

/** Returns the prefix to leave out of the names: if one would wrap or, in the panel, if more nodes then fit side by side. */
export function prefixToOmit({ cluster, options, width }: ViewInput, roles: readonly Role[]): string | undefined {
  const nodes = cluster.nodes.all.map(({ name }): Card => ({ id: '', kind: 'node', name, style: 'frame' }));
  const named = roles.length > maxRolesInImage ? [] : roles;
  const nodeWidthWithout = (prefix?: string): number => {
    const widthOf = (card: Card): number => wordWidth({ ...card, name: withoutPrefix(card.name, prefix) });
    return Math.max(minNodeWidth, ...nodes.map(widthOf), ...named.map(({ info }) => widthOf(info) + 2 * padding));
  };
  const whole = nodeWidthWithout();
  if (whole === minNodeWidth) return undefined;
  const prefix = prefixOfDesign(cluster);
  const short = nodeWidthWithout(prefix);
  const columnsOf = (nodeWidth: number): number => columnsFor(nodes.length, width - 2 * padding, nodeWidth, padding);
  const wraps = whole > Math.max(maxNameWidth, width / nodes.length);
  const gainsColumn = options.isImage !== true && columnsOf(short) > columnsOf(whole);
  return short < whole && (wraps || gainsColumn) ? prefix : undefined;
}

/** A site, a rack or a node. `minWidth` is the width of one column of nodes in it. */
interface Part extends Terminal {
  readonly minWidth: number;
  /** The nodes or racks directly inside it. */
  readonly parts: readonly Part[];
  blockOf(width: number): LayoutBlock;
}

/** Lays out the nodes of the Overview. */
export function nodeArea(
  hosts: readonly NodeWithRoles[],
  links: readonly ShownLink[],
  input: PreviewInput,
  folding: Folding,
): NodeArea {
  const { cluster, source } = input;
  const hasMachines = cluster.virtualMachines.all.length > 0;
  // Arrows need space between the nodes. An availability group that is a line of text moves without one.
  const isLine = (role: Role): boolean => hasReplicaLines(input) && isAvailabilityGroupRole(role);
  const hasArrows = source.run !== undefined && !hosts.every(({ roles }) => roles.every(isLine));
  const [innerGap, inset] = hasArrows ? [14, 10] : [8, padding];
  /** The entries of the roles on each node card, by the id of the card. */
  const shown = new Map<string, readonly MergedEntry<Role>[]>();

  const listLines = folding.secondLines === true || hosts.length > maxNodes.inRun ? 2 : source.run ? 4 : 8;
  const cardOf = (entry: MergedEntry<Role>, width: number): Card => {
    const isFolded = (entry.members[0].isAffected ? folding.affectedRoles : folding.storage) === true;
    const lines = isFolded || input.options.isImage === true ? 0 : listLines;
    const whole = isGhost(entry.members[0]) ? ghostCard(entry) : withListLines(movableRoleCard(entry, input), lines);
    const card = abbreviated(whole, input);
    const isMachine = card.kind === 'virtual_machine';
    if (card.kind === 'availability_group' && hasReplicaLines(input)) return primaryLine(card);
    if (entry.members[0].problem !== undefined) return card;
    if (folding.secondLines === true) return { ...card, detailPlace: 'behind' };
    if (entry.toggle) return card;
    // Cards of one width have one form, so that they line up across the nodes.
    if (width < minOneLineWidth || !isMachine) {
      const below: Card = { ...card, detailPlace: 'below' };
      if (entry.members[0].from === undefined || naturalWidth(below) <= width || card.detailColor === 'failed')
        return below;
      return { ...below, detail: card.style === 'ghost' ? 'was here' : 'moved here', description: card.detail };
    }
    return { ...card, detailPlace: card.detailColor ? 'auto' : 'behind' };
  };

  const nodePart = (entry: MergedEntry<NodeWithRoles>): Part => {
    const { id, members, toggle } = entry;
    const secondaries = secondariesOf(entry, input);
    const [{ name, node }] = members;
    const state = worstState(members.map((host) => host.state));
    const memory = hasMachines || node.values.memory === undefined ? undefined : formatBytes(node.values.memory);
    const card: Card = toggle
      ? {
          id,
          members,
          toggle,
          kind: 'node',
          name: formatCount(members.length, 'node'),
          detail: namesBehindCount(members, input),
          detailPlace: source.run ? 'behind' : 'auto',
          state,
          style: 'frame',
        }
      : abbreviated(
          { ...elementCard(id, 'node', name, state), detail: memory, detailPlace: 'behind', style: 'frame' },
          input,
        );
    // A role that has moved within a merged card has not left it.
    const isHere = (role: Role): boolean => !isGhost(role) || !members.some((host) => host.name === role.node);
    const roles = toggle?.unfolded === true ? [] : members.flatMap((host) => host.roles).filter(isHere);
    const named =
      roles.length > (folding.namedRoles ?? maxRolesInColumn)
        ? []
        : roles.map(({ info }) => wordWidth(abbreviated(info, input)) + 2 * padding);
    const blockOf = (width: number): LayoutBlock => {
      if (toggle?.unfolded === true) return frame(card, width, stack([], 0));
      const inner = width - 2 * padding;
      // Arrows leave and enter a card at the side, so a simulation has one column.
      const fitting = source.run ? 1 : Math.max(1, Math.floor(inner / (minRoleWidth + roleGap)));
      const entries = roleEntries(roles, input, id, fitting, folding);
      shown.set(id, entries);
      const widest = entries.reduce(
        (max, { members: [{ info }] }) => Math.max(max, nameWidth(abbreviated(info, input))),
        minRoleWidth,
      );
      const count = entries.length > maxRolesInColumn ? entries.length : 1;
      const columns = Math.min(fitting, columnsFor(count, inner, Math.min(maxNameWidth, widest), roleGap));
      const detailPlace = folding.secondLines === true ? 'behind' : 'below';
      const cards = [
        ...entries.map((role) => withRoleEffect(cardOf(role, inner / columns), role.members, input)),
        ...secondaries.map((one): Card => ({ ...one, detailPlace })),
      ];
      const status = hasMachines || state !== 'up' ? statusLine(members, roles, inner, input) : undefined;
      const boxes = cards.filter(({ style }) => style !== 'line');
      const notes = quorumNotes(members, input);
      const lines = [
        ...cards.filter(({ style }) => style === 'line').map((one) => cardBlock(one, inner)),
        ...notes.map((note) => markBlock(inner, 16, (x, y) => [label(note, x + 3, y + 12)])),
      ];
      const list = grid(boxes, { width: inner, columns, gap: roleGap }, cardBlock);
      const content = stack([stack([status?.block, list], roleGap), stack(lines, 0)], boxes.length > 0 ? 3 : 0);
      return frame({ ...card, description: joinDetails(status?.text, ...notes) }, width, content);
    };
    const minWidth = Math.min(
      maxNameWidth,
      Math.max(minNodeWidth, nameWidth(card), ...named, ...secondaries.map((one) => secondaryWidth(one) + 2 * padding)),
    );
    return { id, hosts: members, minWidth, parts: [], blockOf };
  };

  const widestOf = (parts: readonly Part[]): number => Math.max(...parts.map(({ minWidth }) => minWidth));
  const partsGrid = (parts: readonly Part[], width: number, between: number): LayoutBlock => {
    const columns = columnsFor(parts.length, width, widestOf(parts), between);
    return grid(parts, { width, columns, gap: between }, (part, each) => part.blockOf(each));
  };
  const framePart = (card: Card, parts: readonly Part[]): Part => {
    const all = parts.flatMap((part) => part.hosts);
    const state = input.statuses.infrastructure.stateOfNodes(all.map((host) => host.node));
    const whole: Card = { ...card, state, style: 'outline', detailPlace: 'behind' };
    return {
      id: card.id,
      hosts: all,
      parts,
      minWidth: Math.max(widestOf(parts) + 2 * inset, Math.min(maxNameWidth, nameWidth(whole))),
      blockOf: (width) => frame(whole, width, partsGrid(parts, width - 2 * inset, innerGap), { inset }),
    };
  };

  const partsOf = (some: readonly NodeWithRoles[], depth: number, scope: string): readonly Part[] => {
    const kind = nestedLocationKinds[depth];
    if (!kind) return mergeNodes(some, input, scope).map(nodePart);
    return [...groupBy(some, ({ node }) => locationOfNode(cluster, node, kind))].flatMap(([zone, members]) => {
      if (!zone) return partsOf(members, depth + 1, scope);
      const id = ids[zone.kind](zone.name);
      const detail = `${zone.kind} · ${formatCount(members.length, 'node')}`;
      return [
        framePart({ ...elementCard(id, zone.kind, zone.name, undefined), detail }, partsOf(members, depth + 1, id)),
      ];
    });
  };

  const parts = partsOf(hosts, 0, 'nodes');
  const rowGap = (source.run ? [20, 14, 10] : [14, 10]).find(
    (gap) => columnsFor(parts.length, input.width, widestOf(parts), gap) >= parts.length,
  );
  const clusterCard = elementCard(ids.cluster(cluster.name), 'cluster', cluster.name || 'Cluster', undefined);
  const sites = parts.map((part) => ({
    ...part,
    columns: part.parts.length,
    columnWidth: widestOf(part.parts) + innerGap,
    hasRacks: part.parts.some((inner) => inner.parts.length > 0),
  }));
  const isSites = sites.every(({ id }, index) => id === ids.site(input.sites[index]?.name ?? ''));
  const linked = isSites ? linkedSites(sites, links, input.width) : undefined;
  const isWrapped = !linked && rowGap === undefined;
  const terminals = isWrapped
    ? [framePart({ ...clusterCard, detail: formatCount(hosts.length, 'node') }, parts)]
    : parts;
  const block = linked ?? partsGrid(terminals, input.width, rowGap ?? 0);

  const drawMoves = (canvas: Canvas): void => {
    const boxes = new Map(canvas.cards.map((card) => [card.id, card]));
    const ends = new Map<string, MoveEnd>();
    for (const [id, entries] of shown) {
      for (const entry of entries.filter(({ members: [first] }) => first.from !== undefined)) {
        const [card, node] = [boxes.get(entry.id), boxes.get(id)];
        const end = card && node && { card, node };
        if (end) for (const role of entry.members) ends.set(role.id, end);
      }
    }
    const moves: (readonly [MoveEnd, MoveEnd])[] = [];
    for (const [role, to] of ends) {
      const from = ends.get(ids.left(role));
      if (from && from.node !== to.node && !moves.some(([one, other]) => one === from && other === to))
        moves.push([from, to]);
    }
    const isFramed = rowGap === undefined || parts.some(({ id }) => !shown.has(id));
    canvas.lines.push(
      ...moveArrows(
        moves,
        [...shown.keys()].flatMap((id) => boxes.get(id) ?? []),
        isFramed ? innerGap : rowGap,
      ),
    );
  };
  return { block, terminals, hasLinks: linked !== undefined, drawMoves };
}

/** Returns the folding of a design at rest. The nodes with the most roles are folded first, until all nodes fit. */
export function foldingAtRest(
  hosts: readonly NodeWithRoles[],
  links: readonly ShownLink[],
  input: PreviewInput,
): Folding {
  const counts = distinct(hosts.map(({ roles }) => roles.length));
  const foldings = counts
    .filter((count) => count > maxRolesInColumn && count <= maxNamedRoles)
    .toSorted((a, b) => b - a)
    .map((namedRoles) => ({ namedRoles }));
  return foldings.find((folding) => nodeArea(hosts, links, input, folding).block.height <= maxNodesHeight) ?? {};
}
