/** The applications in the result of a run: what each waited for, and which ones kept running. */

import { membersBehind, needOfApplication } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Application } from '../../model/elements';
import { elementsIn } from '../../model/needs/needs';
import { memberOutagesIn } from '../../run/applications';
import type { Outage, Run } from '../../run/trace';
import { present } from '../../util/arrays';

/** Returns the names of the members whose return ends the outage of an application, or that it lacks in the end. */
export function awaitedMembers(cluster: Cluster, run: Run, { subject, to_ms, waits }: Outage): readonly string[] {
  const [lacking, outagesOf] = [waits.at(-1)?.members ?? [], memberOutagesIn(cluster, run)];
  const application = cluster.applications.get(subject.name.toLowerCase());
  const last = elementsIn(present(application && needOfApplication(cluster, application))).filter(
    (member) => lacking.includes(member.name) && outagesOf(member).some((outage) => outage.to_ms === to_ms),
  );
  // A saved simulation has no outages of servers.
  return last.length > 0 ? last.map(({ name }) => name) : lacking;
}

/** Returns the applications that have no outage although a member has one. */
export function applicationsKeptRunning(cluster: Cluster, run: Run): readonly Application[] {
  return cluster.applications.all.filter((application) => {
    const outagesOf = memberOutagesIn(cluster, run);
    const members = outagesOf(application).length === 0 ? [...membersBehind(cluster, application)] : [];
    return members.some((member) => outagesOf(member).some(({ began }) => began !== null));
  });
}
