/** The names or the number of the services and workloads that a sentence is about. */

import type { ServiceKind } from '../../analysis/failures/services';
import { formatServiceCount, serviceNouns } from '../../analysis/failures/wording';
import type { Affected } from '../../analysis/result/result';
import type { Subject } from '../../run/trace';
import { formatCount, formatList } from '../../util/text';

/** Returns `A`, `A and B`, `12 VMs` or `3 roles and 1 workload`. */
export function formatSubjects(subjects: readonly Subject[], maxNames = 2): string {
  if (subjects.length <= maxNames) return formatList(subjects.map(({ name }) => name));
  const services = subjects.filter(
    (subject): subject is Subject & { kind: ServiceKind } => subject.kind in serviceNouns,
  );
  const workloads = subjects.length - services.length;
  return formatList([
    ...(services.length > 0 ? [formatServiceCount(services, 'VM')] : []),
    ...(workloads > 0 ? [formatCount(workloads, 'workload')] : []),
  ]);
}

export function formatAffected(affected: readonly Affected[]): string {
  return formatSubjects(affected.map(({ subject }) => subject));
}

/** Returns `A stops`, `A and B stop` or `12 VMs stop`. */
export function withVerb(subjects: readonly Subject[], singular: string, plural: string): string {
  return `${formatSubjects(subjects)} ${subjects.length === 1 ? singular : plural}`;
}
