/** Decides which units of the Dependencies view share a card, and makes that card. */

import { groupBy } from '../../util/arrays';
import { formatCount } from '../../util/text';
import { mergeAlike, type MergedEntry } from '../filter/merge';
import { kindNames } from '../labels';
import { nameListOf, type Card } from '../layout/card';
import { isApplication, type DependencyGraph, type DependencyUnit } from './dependency-graph';
import { verticesOf } from './dependency-vertices';
import type { ViewInput } from './input';
import { roleCard, roleKey, roleOf, rolesOf, type Role } from './roles';

/** A unit at the current step. */
export interface UnitAtStep {
  readonly id: string;
  readonly unit: DependencyUnit;
  readonly role: Role | undefined;
}

/** Space that a card takes in a row, in px. Cards merge when they do not fit into two rows. */
const cardPitch = 150;
const maxFrames = 4;
/**
 * With more different needs than this, roles merge by their storage or, if that is not enough, regardless of their
 * needs.
 */
const maxMergedCards = 16;

export function unitsAtStep({ units }: DependencyGraph, input: ViewInput): readonly UnitAtStep[] {
  const roles = rolesOf(input);
  let next = 0;
  return Array.from(units.values(), (unit) => {
    const { id, element } = unit;
    if (element.kind !== 'group' && element.kind !== 'virtual_machine') return { id, unit, role: undefined };
    // The roles come in the same order, unless a name is declared twice or the group is in a guest cluster.
    const known = roles[next++];
    const isKnown = known !== undefined && (known.info.group ?? known.info.machines[0]) === element;
    return { id, unit, role: isKnown ? known : roleOf(element, input) };
  });
}

/** Whether all members of a card need the same. */
export function isUniform({ members }: MergedEntry<UnitAtStep>): boolean {
  const first = members[0].unit.needs;
  return members.every(
    ({ unit: { needs } }) => needs.length === first.length && needs.every((id, index) => id === first[index]),
  );
}

function headOf({ unit }: UnitAtStep, input: ViewInput): Card | undefined {
  return verticesOf(unit, input)[0]?.card;
}

function categoryOf({ unit: { element, isFrame } }: UnitAtStep) {
  if (element.kind === 'group' && element.guestCluster !== undefined) return 'guest role';
  if (element.kind === 'group' || element.kind === 'virtual_machine') return isFrame ? 'frame' : 'role';
  return element.kind;
}

/** Of an application with more members, those at one gate can share a card. */
const maxSingleMembers = 8;

/** Returns a key for each member of some applications and clusters. Only members with the same key can merge. */
function memberKeys(users: readonly UnitAtStep[], input: ViewInput): ReadonlyMap<string, string> {
  const keys = new Map<string, string>();
  for (const { unit } of users)
    for (const { id, needs } of verticesOf(unit, input))
      for (const { to } of needs)
        keys.set(to, `${keys.get(to) ?? ''}/${isApplication(unit) && unit.needs.length <= maxSingleMembers ? to : id}`);
  return keys;
}

/** `marked`: ids of the units that the selection marks. They merge among themselves. */
export function mergeUnits(
  items: readonly UnitAtStep[],
  { units, users }: DependencyGraph,
  marked: ReadonlySet<string> | undefined,
  input: ViewInput,
): readonly MergedEntry<UnitAtStep>[] {
  const perRow = Math.max(2, Math.floor(input.width / cardPitch));
  const categories = groupBy(items, categoryOf);
  const clusters = [...(categories.get('guest_cluster') ?? []), ...(categories.get('nlb_cluster') ?? [])];
  const hasManyClusters = clusters.length > maxFrames;
  const members = memberKeys([...(categories.get('application') ?? []), ...(hasManyClusters ? [] : clusters)], input);
  const isLarge = (categories.get('role')?.length ?? 0) + (categories.get('frame')?.length ?? 0) > maxMergedCards;
  const needsKey = ({ unit: { needs } }: UnitAtStep): string =>
    needs.length === 1 ? (needs[0] ?? '') : needs.join(' ');
  const storageOf = (id: string): string => {
    const unit = units.get(id);
    return unit?.element.kind === 'disk' ? (unit.needs[0] ?? '') : unit?.element.kind === 'group' ? '' : id;
  };
  const storageKey = ({ unit: { needs } }: UnitAtStep): string =>
    needs.length === 1 ? storageOf(needs[0] ?? '') : [...new Set(needs.map(storageOf))].sort().join(' ');
  /** Keeps apart roles that different elements need. The members of one guest cluster or NLB cluster stay together. */
  const exactKey = (item: UnitAtStep): string => {
    const hasWorkloads = item.role?.info.machines.some(({ workloads }) => workloads.length > 0) === true;
    const dependents = users.get(item.id)?.filter((user) => !isApplication(user)) ?? [];
    const isMember = dependents.some(({ enough }) => enough !== undefined);
    return [isMember ? '' : needsKey(item), hasWorkloads ? item.id : '', ...dependents.map(({ id }) => id)].join('/');
  };
  const keyOf = (item: UnitAtStep): string => {
    const head = item.role ? undefined : headOf(item, input);
    const own = item.role ? roleKey(item.role) : `${head?.kind ?? ''}/${head?.state ?? ''}`;
    const key = members.size === 0 ? own : own + (members.get(item.id) ?? '');
    return marked?.has(item.id) === true ? `${key}/marked` : key;
  };
  const entriesOf = (
    scope: ReturnType<typeof categoryOf>,
    over: number,
    finer: readonly (typeof needsKey)[] = [],
    maxCards = maxMergedCards,
  ) => mergeAlike(categories.get(scope) ?? [], input, { scope, over, keyOf, finer, maxCards });

  const byNeeds = [...(isLarge ? [] : [exactKey]), needsKey, storageKey];
  const roles = [...entriesOf('frame', maxFrames, byNeeds), ...entriesOf('role', 2 * perRow, byNeeds)];
  return [
    ...entriesOf('application', Infinity),
    ...roles,
    // Among many roles, the members of many guest clusters have no cards to point to, so these clusters merge too.
    ...(['guest role', 'guest_cluster', 'nlb_cluster'] as const).flatMap((scope) =>
      entriesOf(scope, isLarge && hasManyClusters ? 1 : maxFrames),
    ),
    // Volumes with different users keep separate cards only while the roles above them do.
    ...entriesOf('disk', roles.every(isUniform) ? maxMergedCards : 2 * perRow, [needsKey], 2 * perRow),
    ...(['server', 'root', 'device', 'storage', 'network'] as const).flatMap((scope) => entriesOf(scope, 2 * perRow)),
  ];
}

const nouns: Readonly<Partial<Record<Card['kind'], string>>> = {
  shared_volume: 'CSV',
  storage: 'storage system',
  nlb_cluster: 'NLB cluster',
};

export function mergedCard({ id, members, toggle }: MergedEntry<UnitAtStep>, input: ViewInput): Card {
  const [first, ...others] = members;
  if (first.role) {
    const roles = [first.role, ...others.map(({ role }) => role).filter((role) => role !== undefined)] as const;
    return { ...roleCard({ id, members: roles, toggle }, input.cluster), members };
  }
  const { kind = 'lane', state } = headOf(first, input) ?? {};
  const name = formatCount(members.length, nouns[kind] ?? kindNames[kind].toLowerCase());
  return {
    id,
    members,
    toggle,
    kind,
    name,
    state,
    list: nameListOf({ members, toggle }, ({ unit }) => unit.element.name),
  };
}
