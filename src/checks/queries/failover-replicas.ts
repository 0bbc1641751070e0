/** The replicas between which an availability group is meant to fail over by itself. */

import type { Group, Replica } from '../../model/elements';
import { availabilityGroupOf } from '../../model/replicas';

interface FailoverReplicas {
  /** Undefined if the role has no availability group, or names no owner with a replica. */
  readonly primary: Replica | undefined;
  /** The secondary replicas that are synchronous and automatic. */
  readonly partners: readonly Replica[];
}

/** Returns the replicas as they are at the start. */
export function failoverReplicasOf(group: Group): FailoverReplicas {
  const replicas = availabilityGroupOf(group)?.replicas ?? [];
  const primary = replicas.find(({ key }) => key === group.values.owner?.key);
  const partners = replicas.filter((replica) => replica !== primary && replica.isSynchronous && replica.isAutomatic);
  return { primary, partners };
}
