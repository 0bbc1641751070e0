/** The command that sets the quorum of a design, and the test for it. */
import { isAtLeast } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import { isSharePath, quorumModelOf, witnessKinds } from '../../../model/quorum';
import { isAssumed } from '../../../model/stated';
import { literal } from './text';

interface QuorumChange {
  readonly test: string;
  readonly command: string;
}

/** The name of a storage account in Azure. */
const account = /^[a-z\d]{3,24}$/;

/**
 * Whether the design says enough to set the quorum. A witness is only removed for `model = node_majority`. An import without the share or account
 * writes the name of the resource in its place, and marks it as assumed.
 */
function isComplete(cluster: Cluster): boolean {
  const { model, witness } = cluster.quorum?.values ?? {};
  if (model === 'node_majority' || !witness) return model === 'node_majority';
  if (cluster.quorum && isAssumed(cluster.quorum, 'witness')) return false;
  const kind = witnessKinds[quorumModelOf(cluster, cluster.quorum)];
  if (kind === 'account') return account.test(witness.text) && isAtLeast(cluster.version, '2016');
  return kind === 'share' ? isSharePath(witness.text) : cluster.disks.get(witness.key) !== undefined;
}

/** Undefined if the design does not state the quorum. `key`: the access key of a cloud witness as a secure string. */
export function quorumChange(cluster: Cluster, key: string): QuorumChange | undefined {
  if (!isComplete(cluster)) return undefined;
  const witness = literal(cluster.quorum?.values.witness?.text ?? '');
  const current = '(Get-ClusterQuorum).QuorumResource';
  const parameter = (name: string): string => `(${current} | Get-ClusterParameter -Name ${name}).Value -eq ${witness}`;
  const isDisk = `[string] ${current} -eq ${witness}`;
  const type = '[string] (Get-ClusterQuorum).QuorumType';
  const hasMajority = cluster.quorum?.values.model === undefined ? '' : ` -and ${type} -ne 'DiskOnly'`;
  const steps = {
    node_majority: [`-not ${current}`, '-NodeMajority'],
    node_and_disk_majority: [isDisk + hasMajority, `-NodeAndDiskMajority ${witness}`],
    node_and_file_share_majority: [parameter('SharePath'), `-NodeAndFileShareMajority ${witness}`],
    node_and_cloud_majority: [
      parameter('AccountName'),
      `-CloudWitness -AccountName ${witness} -AccessKey ([Net.NetworkCredential]::new('', ${key}).Password)`,
    ],
    disk_only: [`${isDisk} -and ${type} -eq 'DiskOnly'`, `-DiskOnly ${witness}`],
  } as const;
  const [test, options] = steps[quorumModelOf(cluster, cluster.quorum)];
  return { test, command: `Set-ClusterQuorum ${options}` };
}
