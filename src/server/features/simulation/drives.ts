/** The choices of the fault picker for the drives of Storage Spaces Direct pools. */
import { writeName } from '../../../language/tokens';
import type { ActionPhrase } from '../../../language/tree';
import type { ClusterNode } from '../../../model/elements';
import { poolOfNode } from '../../../model/pool-copies';
import type { FaultChoice } from '../../../protocol/simulation';
import { nameInSlot } from '../../../run/input';
import type { FaultScope } from './actions';
import type { FaultContext } from './infrastructure';

/** Counts the drives of a node that have failed and are not replaced. Refused actions change nothing. */
function countFailedDrives(performed: readonly ActionPhrase[], node: ClusterNode, drives: number): number {
  let failed = 0;
  for (const phrase of performed.filter((action) => nameInSlot(action, 'NODE').toLowerCase() === node.key)) {
    if (phrase.form === 'fail drive') failed = Math.min(drives, failed + 1);
    if (phrase.form === 'repair drive') failed = Math.max(0, failed - 1);
  }
  return failed;
}

export function driveChoices({ cluster, performed }: FaultContext, { nodes }: FaultScope): readonly FaultChoice[] {
  return nodes.flatMap((node) => {
    const pool = poolOfNode(cluster, node);
    if (!pool) return [];
    const drives = pool.values.drives ?? Infinity;
    const failed = countFailedDrives(performed, node, drives);
    const choice = (verb: string, label: string): FaultChoice => ({
      action: `${verb} drive on node ${writeName(node.name)}`,
      label,
      description: failed > 0 ? `${failed} failed in ${pool.name}` : `in ${pool.name}`,
      group: 'storage',
    });
    return [
      ...(failed > 0 ? [choice('repair', `${node.name} gets a new drive`)] : []),
      ...(failed < drives ? [choice('fail', `${node.name} loses a drive`)] : []),
    ];
  });
}
