/** Applications in a run. The engine does not know them: their outages and states follow from those of their members. */
import {
  applicationsInOrder,
  cachedByMember,
  type Member,
  needOfApplication,
  partsOfMember,
  isResourceMember,
  type ResourceMember,
  unitOfMember,
} from '../model/applications';
import type { Cluster } from '../model/cluster';
import { dataOwnersOf } from '../model/copies';
import { isOtherRole, type Server, type Application, type Group } from '../model/elements';
import { findGroup } from '../model/guest-clusters';
import { collectionOfKind } from '../model/kinds';
import { allOf, elementsIn, elementsLacking, isNeedMet, type Need } from '../model/needs/needs';
import { shouldRun, startingMachines } from '../model/owners';
import { lacksHost } from '../model/unclustered';
import { distinct, groupBy, isSameList, ofEach } from '../util/arrays';
import { memoize } from '../util/memoize';
import { gapsOf, outagesOf, type RunRecord, shouldServe } from './outages';
import type { ClusterState } from './state';
import { isServing, machineSubject } from './subjects';
import { type Outage, type Run, type Subject, subjectKey, subjectOf } from './trace';
import type { Wait } from './waits';

/** Returns the member that a subject is, or the role of a resource; undefined for hardware of the cluster. */
export function memberOfSubject(cluster: Cluster, subject: Subject): Exclude<Member, ResourceMember> | undefined {
  const { kind, name } = machineSubject(cluster, subject) ?? subject;
  const key = name.toLowerCase();
  if (kind === 'group' || kind === 'resource')
    return findGroup(cluster, kind === 'group' ? key : cluster.resources.get(key)?.group);
  const kinds = ['virtual_machine', 'workload', 'guest_cluster', 'nlb_cluster', 'server', 'application'] as const;
  const own = kinds.find((candidate) => candidate === kind);
  return own && collectionOfKind(cluster, own).get(key);
}

/** Returns the subject under which a run has a member. */
export function subjectOfMember(member: Member): Subject {
  return subjectOf(isResourceMember(member) ? 'resource' : member.kind, member.name);
}

/** Checks whether the design has a member turned off. */
export function isOffByDesign(cluster: Cluster, member: Member): boolean {
  const unit = unitOfMember(cluster, member);
  if (!unit) return true;
  if (unit.kind === 'group') return !shouldRun(unit);
  return unit.kind === 'virtual_machine' && !shouldServe(cluster, unit);
}

function applicationsLacking(cluster: Cluster, isOff: (part: Member) => boolean): readonly string[] {
  const isOn = cachedByMember(cluster, (member): boolean =>
    member.kind === 'application'
      ? isNeedMet(needOfApplication(cluster, member), isOn)
      : !partsOfMember(member).some(isOff),
  );
  return cluster.applications.all.filter((one) => !isOn(one)).map(({ name }) => name);
}

/** Returns the names of the applications that cannot serve because the design has members turned off, or without a host. */
export const applicationsOffByDesign = memoize(
  (cluster: Cluster): ReadonlySet<string> =>
    new Set(applicationsLacking(cluster, (part) => isOffByDesign(cluster, part))),
);

/** Returns those of them that only lack hosts. They should serve, but no run can test them. */
export const applicationsWithoutHost = memoize((cluster: Cluster): readonly string[] => {
  const turnedOff = new Set(
    applicationsLacking(cluster, (part) => {
      const unit = unitOfMember(cluster, part);
      return isOffByDesign(cluster, part) && !(unit?.kind === 'virtual_machine' && lacksHost(unit));
    }),
  );
  return [...applicationsOffByDesign(cluster)].filter((name) => !turnedOff.has(name));
});

/** A server can be cut off from some of its applications only. */
function isServerServing(state: ClusterState, { name }: Server, user?: Application): boolean {
  if (state.get('server', name, 'state') !== 'up') return false;
  const inReach = String(state.get('server', name, 'on') ?? '').split('\n');
  return state.get('server', name, 'reachable') !== false || (user !== undefined && inReach.includes(user.name));
}

/** The role of a guest cluster is still recorded as online until the other members miss its owner. */
function hasWorkingOwner(state: ClusterState, { name, guestCluster }: Group): boolean {
  const owner = String(state.get('group', name, 'owner'));
  return guestCluster === undefined || state.get('virtual_machine', owner, 'state') === 'serving';
}

/** Clients reach a resource by the names of its role and by one of its addresses, even if it does not depend on them. */
function isResourceServing(cluster: Cluster, state: ClusterState, resource: ResourceMember): boolean {
  const role = findGroup(cluster, resource.group);
  const serves = (member: Member): boolean => isServing(cluster, state, subjectOfMember(member));
  if (!role || !hasWorkingOwner(state, role) || !serves(resource)) return false;
  // In a role with virtual machines, only their states say whether clients reach it.
  if (!startingMachines(role).every(serves)) return false;
  const names = role.resources.filter(({ kind }) => kind === 'network_name');
  const addresses = role.resources.filter(({ kind }) => kind === 'ip_address');
  return names.every(serves) && (addresses.length === 0 || addresses.some(serves));
}

function isPartServing(cluster: Cluster, state: ClusterState, part: Member): boolean {
  if (part.kind === 'server') return isServerServing(state, part);
  if (isResourceMember(part)) return isResourceServing(cluster, state, part);
  if (part.kind !== 'group') return state.get(part.kind, part.name, 'state') === 'serving';
  return hasWorkingOwner(state, part) && isServing(cluster, state, part);
}

/** Returns a function that checks whether a member or application serves in a state. */
export function servingIn(cluster: Cluster, state: ClusterState): (member: Member) => boolean {
  const serves = cachedByMember(cluster, (member): boolean =>
    member.kind === 'application'
      ? isNeedMet(needOfApplication(cluster, member), (needed) =>
          needed.kind === 'server' ? isServerServing(state, needed, member) : serves(needed),
        )
      : partsOfMember(member).every((part) => isPartServing(cluster, state, part)),
  );
  return serves;
}

/** Returns the roles of guest clusters, and the members whose outages a run does not list from its start, by their keys. */
const unlistedPartsOf = memoize((cluster: Cluster): ReadonlyMap<string, Member> => {
  const needed = elementsIn(applicationsInOrder(cluster).map((application) => needOfApplication(cluster, application)));
  const isUnlisted = (part: Member): boolean =>
    part.kind === 'server' ||
    isResourceMember(part) ||
    (part.kind === 'group' && !isOtherRole(part)) ||
    isOffByDesign(cluster, part);
  const parts = [
    ...cluster.guestClusters.all.flatMap(({ groups }) => groups),
    ...dataOwnersOf(cluster).filter((owner) => owner.kind === 'group' && !isOtherRole(owner)),
    ...needed.flatMap(partsOfMember).filter(isUnlisted),
  ];
  return new Map(parts.map((part) => [subjectKey(subjectOfMember(part)), part]));
});

/** Returns the step at which a need is lost or met, given that step for each member. */
function stepOfChange(need: Need<Member>, change: 'lost' | 'met', stepOf: (member: Member) => number): number {
  if (need.kind !== 'some') return stepOf(need);
  if (need.enough === 0) return change === 'met' ? 0 : Infinity;
  const steps = Float64Array.from(need.of, (part) => stepOfChange(part, change, stepOf)).sort();
  return change === 'met' ? (steps[need.enough - 1] ?? Infinity) : (steps.at(-need.enough) ?? 0);
}

/** Returns the periods in which a need is not met, each with the members that it waits for. */
function outagesOfNeed(subject: Subject, need: Need<Member>, outagesOfMember: OutagesOfMember): readonly Outage[] {
  const all = ofEach(elementsIn([need]), outagesOfMember);
  const times = distinct([0, ...all.flatMap(({ from_ms, to_ms }) => [from_ms, to_ms ?? 0])]);
  const found: { readonly from_ms: number; to_ms: number | null; readonly waits: Wait[] }[] = [];
  let before: readonly Member[] = [];
  for (const time_ms of times.toSorted((left, right) => left - right)) {
    const works = (member: Member): boolean =>
      !outagesOfMember(member).some(({ from_ms, to_ms }) => from_ms <= time_ms && time_ms < (to_ms ?? Infinity));
    const open = found.find(({ to_ms }) => to_ms === null);
    const lacking = distinct(elementsLacking(need, works));
    const wait: Wait = { why: 'members', members: lacking.map(({ name }) => name), from_ms: time_ms };
    if (isNeedMet(need, works)) {
      if (open) open.to_ms = time_ms;
    } else if (!open) found.push({ from_ms: time_ms, to_ms: null, waits: [wait] });
    else if (!isSameList(before, lacking)) open.waits.push(wait);
    before = lacking;
  }
  return found.map(({ from_ms, to_ms, waits }) => {
    const isDuring = (one: Outage): boolean => one.from_ms < (to_ms ?? Infinity) && from_ms < (one.to_ms ?? Infinity);
    const began = stepOfChange(need, 'lost', (member) => {
      const first = outagesOfMember(member).find(isDuring);
      return first ? (first.began ?? 0) : Infinity;
    });
    const ended = stepOfChange(need, 'met', (member) => {
      const last = outagesOfMember(member).findLast(isDuring);
      return last ? (last.ended ?? Infinity) : 0;
    });
    return {
      subject,
      from_ms,
      to_ms,
      began: began === 0 ? null : began,
      ended: to_ms === null || ended === Infinity ? null : ended,
      waits,
    };
  });
}

export type OutagesOfMember = (member: Member) => readonly Outage[];
export type RunOutages = Pick<Run, 'outages' | 'unlistedOutages'>;

const none: readonly Outage[] = [];

const outagesByKey = memoize((outages: readonly Outage[]) => groupBy(outages, ({ subject }) => subjectKey(subject)));

/** Returns the outages that the run lists for the member itself, with their reasons. */
export function listedOutagesOf({ outages }: RunOutages, member: Member): readonly Outage[] {
  return outagesByKey(outages).get(subjectKey(subjectOfMember(member))) ?? none;
}

/** `record` is only needed while the outages of applications are not listed yet. */
function createFinder(cluster: Cluster, run: RunOutages, record?: RunRecord): OutagesOfMember {
  const listed = run.outages;
  const unlisted = unlistedPartsOf(cluster);
  const ofPart = (part: Member): readonly Outage[] => {
    const key = subjectKey(subjectOfMember(part));
    return outagesByKey(unlisted.has(key) ? run.unlistedOutages : listed).get(key) ?? none;
  };
  const find: OutagesOfMember = cachedByMember(cluster, (member) => {
    const subject = subjectOfMember(member);
    if (member.kind === 'application') {
      if (!record) return outagesByKey(listed).get(subjectKey(subject)) ?? none;
      const ofServer = memoize((server: Server) =>
        gapsOf(record, [server], (state) => isServerServing(state, server, member)),
      );
      return outagesOfNeed(subject, needOfApplication(cluster, member), (needed) =>
        needed.kind === 'server' && find(needed).length > 0 ? ofServer(needed) : find(needed),
      );
    }
    const parts = partsOfMember(member);
    const own = ofEach(parts, ofPart);
    return own.length === 0 || parts.length === 1 ? own : outagesOfNeed(subject, allOf(parts), ofPart);
  });
  return find;
}

const finders = new WeakMap<readonly Outage[], OutagesOfMember>();

/** Returns a function that finds the outages of any member. Those of a virtual machine last until its workloads serve. */
export function memberOutagesIn(cluster: Cluster, run: RunOutages): OutagesOfMember {
  const find = finders.get(run.outages) ?? createFinder(cluster, run);
  finders.set(run.outages, find);
  return find;
}

/** Returns the outages of a run with those of its applications. Each list is made when it is first read. */
export function allOutagesOf(run: RunRecord): RunOutages {
  const { cluster } = run;
  let outages: readonly Outage[] | undefined;
  let unlisted: readonly Outage[] | undefined;
  return {
    get unlistedOutages() {
      if (unlisted) return unlisted;
      const subjects = Array.from(unlistedPartsOf(cluster).values(), (part) => ({ ...subjectOfMember(part), part }));
      return (unlisted = gapsOf(run, subjects, (state, { part }) => isPartServing(cluster, state, part)));
    },
    get outages() {
      if (outages) return outages;
      outages = outagesOf(run);
      if (cluster.applications.all.length === 0) return outages;
      const find = createFinder(cluster, this, run);
      outages = [...outages, ...cluster.applications.all.flatMap(find)].sort(
        (left, right) => left.from_ms - right.from_ms,
      );
      finders.set(outages, find);
      return outages;
    },
  };
}
