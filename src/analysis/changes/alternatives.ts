/**
 * Finds the sets of alternatives that one failure stops. The worst recovery of an application does not show them if
 * another of its needs fails just as badly.
 */
import {
  isResourceMember,
  machinesOfGuestRole,
  type Member,
  needOfApplication,
  needOfMember,
  unitOfMember,
} from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Application, Disk, Group, NlbCluster, Server } from '../../model/elements';
import { failsWith } from '../../model/needs/failures';
import {
  areNeedsMet,
  domainControllersOf,
  elementsIn,
  isNeedMet,
  type Need,
  needsBehind,
} from '../../model/needs/needs';
import { machinesOf } from '../../model/owners';
import { availabilityGroupOf } from '../../model/replicas';
import { isOffByDesign } from '../../run/applications';
import { distinct, groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { type Fault, faultAction } from '../failures/faults';
import type { RecoveryCase, RecoveryColumn } from '../grid/recovery-table';
import type { Counterparts } from './counterparts';
import { commonKinds } from './recoveries';
import { type FailureKind, kindOfFailure } from './same-failures';
import type { TabledDesign } from './worst-recoveries';

/** Members that can replace each other: an `or` in `needs`, an NLB cluster, a guest role, or the domain controllers. */
export interface AlternativeSet {
  /** Undefined for the domain. */
  readonly user: Application | NlbCluster | Group | undefined;
  readonly need: Need<Member>;
  /** Whatever else `need` names is taken to work. */
  readonly members: readonly Member[];
}

/** A failure after which too few members of a set keep running. */
export interface StoppedSet extends Pick<RecoveryCase, 'fault' | 'actions'> {
  readonly set: AlternativeSet;
  readonly kind: FailureKind;
  readonly stopped: readonly Member[];
}

function setOf(user: AlternativeSet['user'], need: Need<Member>): AlternativeSet {
  return { user, need, members: distinct(elementsIn([need])) };
}

function anyOf(members: readonly Member[]): Need<Member> {
  return { kind: 'some', of: members, enough: 1 };
}

function choicesIn(need: Need<Member>): readonly Need<Member>[] {
  if (need.kind !== 'some') return [];
  const nested = need.of.flatMap(choicesIn);
  return need.enough < need.of.length ? [need, ...nested] : nested;
}

/** Returns all that the user of a set needs. */
function wholeNeedOf(cluster: Cluster, user: AlternativeSet['user']): Need<Member> {
  if (!user) return anyOf(domainControllersOf(cluster));
  if (user.kind === 'application') return needOfApplication(cluster, user);
  const replicas = user.kind === 'group' ? availabilityGroupOf(user)?.replicas : undefined;
  if (user.kind !== 'group' || !replicas) return needOfMember(cluster, user);
  return anyOf(machinesOfGuestRole(cluster, user).filter(({ key }) => replicas.some((replica) => replica.key === key)));
}

const setsByUser = memoize((cluster: Cluster) => {
  const { applications, nlbClusters, guestClusters } = cluster;
  const users = [
    ...applications.all,
    ...nlbClusters.all,
    ...guestClusters.all.flatMap(({ groups }) => groups),
    undefined,
  ];
  const sets = users.flatMap((user) => choicesIn(wholeNeedOf(cluster, user)).map((need) => setOf(user, need)));
  return groupBy(
    sets.filter(({ members }) => members.length > 1),
    ({ user }) => user,
  );
});

function setsOf(cluster: Cluster): readonly AlternativeSet[] {
  return [...setsByUser(cluster).values()].flat();
}

/** Returns the set of the other design that has the same user. Of several, it is the one with the most similar members. */
function matchingSet(set: AlternativeSet, other: Cluster, counterparts: Counterparts): AlternativeSet | undefined {
  const user = set.user && counterparts.of(set.user);
  if (set.user && !user) return undefined;
  const own = other === counterparts.after ? counterparts.before : counterparts.after;
  const candidates = setsByUser(other).get(user) ?? [];
  const wanted = new Set(set.members.map((member) => counterparts.of(member)));
  const similarityOf = ({ members }: AlternativeSet): number =>
    members.filter((member) => wanted.has(member)).length / new Set([...wanted, ...members]).size;
  const [best] = candidates.toSorted((left, right) => similarityOf(right) - similarityOf(left));
  if (best && similarityOf(best) > 0) return best;
  // The only sets of a user match without a common member, if one has replaced the other as a whole.
  const areOnlySets = candidates.length === 1 && setsByUser(own).get(set.user)?.length === 1;
  const isAnyStillNeeded = elementsIn([wholeNeedOf(other, user)]).some((member) => wanted.has(member));
  return areOnlySets && !isAnyStillNeeded ? best : undefined;
}

/**
 * Returns what the new design has left of an old set that is none any more: the members that its user still
 * needs, or else those that it needs in their place.
 */
function remainderOf(old: AlternativeSet, counterparts: Counterparts): AlternativeSet | undefined {
  const user = old.user && counterparts.of(old.user);
  if (old.user && !user) return undefined;
  const whole = setOf(user, wholeNeedOf(counterparts.after, user));
  const kept = new Set(old.members.map((member) => counterparts.of(member)));
  const neededBefore = new Set(
    elementsIn([wholeNeedOf(counterparts.before, old.user)]).map((member) => counterparts.of(member)),
  );
  const remaining = whole.members.filter((member) => kept.has(member));
  const members = remaining.length > 0 ? remaining : whole.members.filter((member) => !neededBefore.has(member));
  return members.length > 0 ? { ...whole, members } : undefined;
}

/** Returns the rows of the recovery table that a member stands for. A server has none, and stands for itself. */
function rowsOf(cluster: Cluster, member: Member): readonly Member[] {
  const unit = member.kind === 'workload' || isResourceMember(member) ? unitOfMember(cluster, member) : member;
  const machines = unit?.kind === 'group' && unit.guestCluster === undefined ? machinesOf(unit) : [];
  return machines.length > 0 ? machines : [unit ?? member];
}

/** Decides what counts as stopped by a failure. */
interface StopTest {
  readonly ofCase: (recovery: RecoveryCase) => boolean;
  readonly ofServer: (cluster: Cluster, server: Server, fault: Fault) => boolean;
}

const isStopped: StopTest = {
  ofCase: ({ option }) => option.downtime.ms > 0,
  ofServer: (cluster, server, fault) => failsWith(cluster, fault).devices.includes(server),
};

/** Also counts what the design leaves open. */
const mayBeStopped: StopTest = {
  ofCase: (recovery) => isStopped.ofCase(recovery) || recovery.option.downtime.missing !== undefined,
  ofServer: (cluster, server, fault) =>
    isStopped.ofServer(cluster, server, fault) ||
    ((fault.kind === 'site' || fault.kind === 'rack') && !server.values.rack && !server.values.site),
};

/** Returns how the failure of a column stops a set, if it does so from any of the starts that are tried. */
function stopIn(cluster: Cluster, set: AlternativeSet, column: RecoveryColumn, test: StopTest): StoppedSet | undefined {
  const [fault] = column.faults;
  const casesOf = (member: Member): readonly RecoveryCase[] =>
    rowsOf(cluster, member).flatMap((row) => column.cases.get(row)?.filter(test.ofCase) ?? []);
  const isStoppedFromAnyStart = (member: Member): boolean =>
    member.kind === 'server'
      ? fault !== undefined && test.ofServer(cluster, member, fault)
      : isOffByDesign(cluster, member);
  const alwaysStopped = new Set(set.members.filter(isStoppedFromAnyStart));
  // The cases of one start share their actions.
  const starts = distinct(set.members.flatMap(casesOf).map(({ actions }) => actions));
  for (const actions of starts.length > 0 ? starts : [fault ? [faultAction(fault, 0)] : []]) {
    const stopped = set.members.filter(
      (member) => alwaysStopped.has(member) || casesOf(member).some((recovery) => recovery.actions === actions),
    );
    if (stopped.length > 0 && !isNeedMet(set.need, (member) => !stopped.includes(member)))
      return { set, kind: kindOfFailure(cluster, fault), fault, actions, stopped };
  }
  return undefined;
}

/** Returns the first failure of each kind that stops a set. */
function stopsOf({ cluster, cells }: TabledDesign, set: AlternativeSet, test: StopTest) {
  const byKind = new Map<FailureKind, StoppedSet>();
  for (const column of [cells.atRest, ...cells.columns]) {
    if (byKind.has(kindOfFailure(cluster, column.faults[0]))) continue;
    const stop = stopIn(cluster, set, column, test);
    if (stop) byKind.set(stop.kind, stop);
  }
  return byKind;
}

/** Returns the kinds of failure that stop a set in `own`, and are known not to stop its counterpart in `other`. */
function stopsOnlyIn(own: TabledDesign, set: AlternativeSet, other: TabledDesign, counterpart: AlternativeSet) {
  const ownStops = stopsOf(own, set, isStopped);
  const otherStops = stopsOf(other, counterpart, mayBeStopped);
  if (ownStops.has('at_rest') || otherStops.has('at_rest')) return [];
  const found = commonKinds(own, other).flatMap((kind) => (otherStops.has(kind) ? [] : (ownStops.get(kind) ?? [])));
  // A storage stands for its disks.
  const hasStorage = found.some(({ kind }) => kind === 'storage');
  return found.filter(({ kind }) => kind !== 'disk' || !hasStorage);
}

/** Returns the sets that a kind of failure only stops in `own`. In the new design, one can have shrunk to a single member. */
export function stoppedSets(own: TabledDesign, other: TabledDesign, counterparts: Counterparts): readonly StoppedSet[] {
  const isNewDesign = own.cluster === counterparts.after;
  return setsOf(other.cluster).flatMap((counterpart) => {
    const match = matchingSet(counterpart, own.cluster, counterparts);
    const set = match ?? (isNewDesign ? remainderOf(counterpart, counterparts) : undefined);
    return set ? stopsOnlyIn(own, set, other, counterpart) : [];
  });
}

/** Checks whether the new design lacks a set of the old one, although it still needs some of its members. */
export function dissolvesSet(counterparts: Counterparts): boolean {
  const { before, after } = counterparts;
  return setsOf(before).some((old) => !matchingSet(old, after, counterparts) && remainderOf(old, counterparts));
}

export interface NewSet {
  readonly set: AlternativeSet;
  /** The first failure that stops it. */
  readonly stop: StoppedSet | undefined;
}

export function newSets(current: TabledDesign, counterparts: Counterparts): readonly NewSet[] {
  return setsOf(current.cluster)
    .filter((set) => !matchingSet(set, counterparts.before, counterparts))
    .map((set) => ({ set, stop: [...stopsOf(current, set, isStopped).values()][0] }));
}

/** A disk without which too few members of a set have what they need. */
export interface CommonDisk {
  readonly set: AlternativeSet;
  readonly disk: Disk;
}

function commonDisksOf(cluster: Cluster, { need }: AlternativeSet): readonly Disk[] {
  const disks = [...needsBehind(cluster, [need]).keys()].filter((element) => element.kind === 'disk');
  return disks.filter((disk) => !areNeedsMet(cluster, [need], (element) => element === disk));
}

/** Finds those among the disks that are not tried, such as the volumes of two designs with pools. `stoppedSets` finds the others. */
export function newCommonDisks({ cells }: TabledDesign, counterparts: Counterparts): readonly CommonDisk[] {
  const { before, after } = counterparts;
  return setsOf(after).flatMap((set) => {
    const old = matchingSet(set, before, counterparts);
    const disk = commonDisksOf(after, set).find(({ key }) => cells.redundant.some((fault) => fault.key === key));
    return old && disk && commonDisksOf(before, old).length === 0 ? { set, disk } : [];
  });
}
