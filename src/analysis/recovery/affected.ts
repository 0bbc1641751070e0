/** Finds the services and applications that a failure can affect. All others keep running, and lose no data. */
import { type Member, needOfMember, partsOfMember } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { dataHoldersOf } from '../../model/copies';
import type { DestroyedData } from '../../model/needs/data';
import { dataPlacesOf } from '../../model/needs/data-places';
import { elementsIn } from '../../model/needs/needs';
import type { StorageProvider } from '../../model/needs/storage';
import { tierHoldersOf } from '../../model/tiers';
import { isOffByDesign, memberOfSubject } from '../../run/applications';
import { append } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import type { FailureOutcome, FailureSimulator } from '../failures/simulator';
import { untestedAmong } from '../failures/untested';

interface Dependents {
  /** Those that need a member, consist of it, or keep their data in it. */
  readonly byMember: Map<Member, Member[]>;
  /** Those that keep their data on some hardware. */
  readonly byPlace: Map<StorageProvider, Member[]>;
  /** No outage and no place shows what happens to these: they are off, or their files are unknown. */
  readonly ofAnyFailure: Member[];
}

const dependentsIn = memoize((cluster: Cluster): Dependents => {
  const dependents: Dependents = { byMember: new Map(), byPlace: new Map(), ofAnyFailure: [] };
  const { byMember, byPlace, ofAnyFailure } = dependents;
  for (const holder of dataHoldersOf(cluster)) {
    const { stores, hosts, mirrors, local, unknown } = dataPlacesOf(cluster, holder);
    if (unknown) ofAnyFailure.push(holder);
    if (holder.kind === 'server') append(byPlace, holder, holder);
    for (const place of [...stores, ...hosts, ...mirrors, ...local]) {
      if (place.kind === 'virtual_machine' || place.kind === 'group') append(byMember, place, holder);
      else append(byPlace, place, holder);
    }
  }
  const members = new Set<Member>([
    ...dataHoldersOf(cluster),
    ...cluster.applications.all,
    ...tierHoldersOf(cluster).keys(),
  ]);
  // The loop also visits what it adds.
  for (const member of members) {
    if (isOffByDesign(cluster, member)) ofAnyFailure.push(member);
    for (const needed of [...elementsIn([needOfMember(cluster, member)]), ...partsOfMember(member)]) {
      if (needed !== member) append(byMember, needed, member);
      members.add(needed);
    }
  }
  return dependents;
});

/** Returns the members with an outage or with data on something destroyed, and their dependents; undefined for all. */
export function findAffectedMembers(
  { cluster, atRest }: FailureSimulator,
  { run, faults, dataAtRisk }: FailureOutcome,
  destroyed: DestroyedData,
): ReadonlySet<Member> | undefined {
  if (dataAtRisk.length > 0 || untestedAmong(cluster, faults).length > 0) return undefined;
  const { byMember, byPlace, ofAnyFailure } = dependentsIn(cluster);
  const damaged = [...byPlace].flatMap(([place, holders]) => (destroyed.isDestroyed(place) ? holders : []));
  const affected = new Set([...ofAnyFailure, ...damaged]);
  for (const { subject } of [run, atRest.run].flatMap(({ outages, unlistedOutages }) => [
    ...outages,
    ...unlistedOutages,
  ])) {
    const member = memberOfSubject(cluster, subject);
    if (!member) return undefined;
    affected.add(member);
  }
  for (const member of affected) for (const dependent of byMember.get(member) ?? []) affected.add(dependent);
  return affected;
}
