/** The subject of a run: the application or service that its result names first. */

import { needOfApplication, unitOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { findGroup } from '../../model/guest-clusters';
import { elementsIn } from '../../model/needs/needs';
import { memberOfSubject, memberOutagesIn, subjectOfMember } from '../../run/applications';
import { totalDuration } from '../../run/outages';
import type { Outage, Run, Subject } from '../../run/trace';
import { awaitedMembers } from './applications';
import { runResult, type Affected } from './result';

/** Returns undefined if nothing has an outage. */
export function runSubject(cluster: Cluster, run: Run): Affected | undefined {
  const { applications, affected } = runResult(cluster, run);
  return applications[0] ?? affected[0];
}

/** Returns the application or service that is down longest. In a tie, that is the subject of the run. */
export function longestAffected(cluster: Cluster, run: Run): Affected | undefined {
  const subject = runSubject(cluster, run);
  const [service] = runResult(cluster, run).affected;
  return service && service.outage_ms > (subject?.outage_ms ?? 0) ? service : subject;
}

function longestOf(outages: readonly Outage[]): Outage | undefined {
  const longest_ms = Math.max(...outages.map((outage) => totalDuration([outage])));
  return outages.findLast((outage) => totalDuration([outage]) === longest_ms);
}

/** Returns the role that contains an element. A service outside all roles stands for itself, and hardware has none. */
export function roleOrServiceOf(cluster: Cluster, subject: Subject): Member | undefined {
  const member = memberOfSubject(cluster, subject);
  const unit = member && unitOfMember(cluster, member);
  return unit?.kind === 'virtual_machine' ? (findGroup(cluster, unit.group) ?? unit) : unit;
}

/** Returns the role or service whose events decide the outage of an element. For an application, that is what it waits for. */
export function decidingRole(cluster: Cluster, run: Run, subject: Subject): Member | undefined {
  const outagesOf = memberOutagesIn(cluster, run);
  let member: Member | undefined = memberOfSubject(cluster, subject);
  while (member?.kind === 'application') {
    const outage = longestOf(outagesOf(member));
    const [awaited] = outage ? awaitedMembers(cluster, run, outage) : [];
    member = elementsIn([needOfApplication(cluster, member)]).find(({ name }) => name === awaited);
  }
  if (member?.kind === 'guest_cluster') member = member.groups.find((role) => outagesOf(role).length > 0) ?? member;
  return member && roleOrServiceOf(cluster, subjectOfMember(member));
}

/** Returns the deciding role of the subject of a run. */
export function subjectRole(cluster: Cluster, run: Run): Member | undefined {
  const subject = runSubject(cluster, run)?.subject;
  return subject && decidingRole(cluster, run, subject);
}
