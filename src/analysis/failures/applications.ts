/** What a run means for the applications of a design. */
import { cachedByMember, type Member, needOfMember, unitOfMember, neededResources } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { guestOf } from '../../model/guest-clusters';
import { elementsIn, isNeedMet } from '../../model/needs/needs';
import { memberOfSubject, memberOutagesIn } from '../../run/applications';
import { losesDataIn } from '../../run/data-loss';
import type { Run } from '../../run/trace';
import { present } from '../../util/arrays';
import { downtimesIn } from './caused-outages';
import type { ApplicationEffect } from './outcome';
import { findService, type Service, servicesOf } from './services';

/** Returns the service that a member is or runs in; undefined for one that consists of several, and for a server. */
export function serviceOfMember(cluster: Cluster, member: Member): Service | undefined {
  const unit = unitOfMember(cluster, member);
  const guest = unit?.kind === 'group' ? guestOf(cluster, unit) : undefined;
  return unit && findService(cluster, guest ?? unit);
}

/** Returns those of the services that are `down` in which a resource still serves an application at the end of a run. */
export function servicesStillUsed(cluster: Cluster, run: Run, down: readonly Service[]): readonly Service[] {
  if (down.length === 0) return [];
  const used = neededResources(cluster)
    .filter((resource) => memberOutagesIn(cluster, run)(resource).at(-1)?.to_ms !== null)
    .map((resource) => serviceOfMember(cluster, resource));
  return down.filter((service) => used.includes(service));
}

/** Returns the members that are not tested, and on which it depends that another is back after `outage_ms`. */
export function untestedNeedsOf(
  cluster: Cluster,
  member: Member,
  outageOf: (member: Member) => number,
  isTested: (member: Member) => boolean,
): readonly Member[] {
  const [need, outage_ms] = [needOfMember(cluster, member), outageOf(member)];
  const untested = elementsIn([need]).filter((other) => !isTested(other));
  return untested.length === 0 || isNeedMet(need, (other) => isTested(other) && outageOf(other) <= outage_ms)
    ? []
    : untested;
}

/** Returns the services that may lose data by the failovers of a run. */
export function servicesLosingData(cluster: Cluster, run: Run): readonly Service[] {
  const losesData = losesDataIn(cluster, run);
  return servicesOf(cluster).filter((service) => present(memberOfSubject(cluster, service)).some(losesData));
}

/** Returns the applications that have an outage in a run, may lose data, or depend on a service that is not tested. */
export function applicationEffects(
  cluster: Cluster,
  run: Run,
  atRest: Run | undefined,
  notTested: readonly Service[],
): readonly ApplicationEffect[] {
  if (cluster.applications.all.length === 0) return [];
  const [outageOf, losesData] = [downtimesIn(cluster, run, atRest), losesDataIn(cluster, run)];
  const open = new Set<Service | undefined>(notTested);
  const isTested = cachedByMember(
    cluster,
    (member): boolean =>
      open.size === 0 ||
      outageOf(member) === Infinity ||
      (!open.has(serviceOfMember(cluster, member)) &&
        untestedNeedsOf(cluster, member, outageOf, isTested).length === 0),
  );
  return cluster.applications.all
    .map((application) => ({
      name: application.name,
      outage_ms: outageOf(application),
      isDownAnyway: memberOutagesIn(cluster, atRest ?? run)(application).at(-1)?.to_ms === null,
      isTested: isTested(application),
      mayLoseData: losesData(application),
      needsAdministrator: false,
    }))
    .filter((effect) => effect.outage_ms > 0 || !effect.isTested || effect.mayLoseData);
}
