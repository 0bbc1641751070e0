/** The rule `domain/needed`, explained in docs/rules/domain/needed.md. */

import type { Cluster } from '../../../model/cluster';
import { isOnShare } from '../../../model/needs/storage';
import { isSharePath, quorumSetup, witnessNeedsDomain } from '../../../model/quorum';
import { isWorkgroup } from '../../../model/workgroup';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule } from '../../rule';

export function hasDomainShareWitness(cluster: Cluster): boolean {
  return isSharePath(quorumSetup(cluster).witness ?? '') && witnessNeedsDomain(cluster);
}

/** Returns what needs a domain, as the subject of a sentence, each with a way to do without one. */
function usesOfDomain(cluster: Cluster): readonly (readonly [what: string, advice: string])[] {
  const machine = cluster.virtualMachines.all.find((candidate) => isOnShare(cluster, candidate));
  const replicated = cluster.disks.all.find(({ replica }) => replica);
  return [
    ...(hasDomainShareWitness(cluster)
      ? [['the file share witness', 'use another witness or local_account = true'] as const]
      : []),
    ...(machine ? [[`the SMB share of ${machine.name}`, 'use other storage'] as const] : []),
    ...(replicated ? [[`Storage Replica of disk ${replicated.name}`, 'remove the replicas'] as const] : []),
  ];
}

/** Finds what cannot work in a design that says that there is no domain. */
export const domainNeeded: DesignRule = {
  code: 'domain/needed',
  severity: 'error',
  checkAll: ({ cluster }) => {
    const { settings } = cluster;
    if (!settings || !isWorkgroup(cluster)) return [];
    return usesOfDomain(cluster).map(([what, advice]) => ({
      message: `The empty list says that there is no domain, but ${what} needs one.`,
      detail: `List your domain controllers, or ${advice}.`,
      place: writtenValueOf(settings, 'domain_controllers'),
    }));
  },
};
