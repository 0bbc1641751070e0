/** What an answer says about the applications that need a virtual machine without a role and a host. */
import type { Cluster } from '../model/cluster';
import { applicationsWithoutHost } from '../run/applications';
import { formatCount, formatSome } from '../util/text';

/** Returns `Shop is not tested without the hosts of its VMs`, and two shorter forms; nothing if there is no such application. */
export function describeUntestedApplications(cluster: Cluster): readonly string[] {
  const names = applicationsWithoutHost(cluster);
  if (names.length === 0) return [];
  const named = `${formatSome(names, 2)} ${names.length === 1 ? 'is' : 'are'} not tested`;
  return [
    `${named} without the hosts of ${names.length === 1 ? 'its' : 'their'} VMs`,
    named,
    `${formatCount(names.length, 'application is', 'applications are')} not tested`,
  ];
}
