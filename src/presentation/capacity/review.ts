/** The verdict in the review of an import: which nodes are needed, and whether the chosen ones are enough. */
import { sizeCluster } from '../../analysis/capacity/sizing';
import type { Progress } from '../../analysis/progress';
import { withoutMemory } from '../../analysis/tolerance/compare';
import type { Cluster } from '../../model/cluster';
import type { Verdict } from '../../protocol/interchange';
import { countOf, formatList, someOf } from '../../util/text';
import { sizingVerdict } from './summary';

/** Returns the verdict of `capacity`, or says what is missing for it. */
export function* reviewVerdict(cluster: Cluster): Generator<Progress, Verdict, undefined> {
  const incomplete = withoutMemory(cluster);
  if (cluster.nodes.all.length === 0)
    return { state: 'pending', title: 'Choose the nodes', detail: 'Enter the number of nodes and their memory.' };
  if (incomplete.length > 0)
    return {
      state: 'pending',
      title: `The memory of ${incomplete.length > 2 ? countOf(incomplete.length, 'element') : formatList(incomplete)} is missing`,
      detail: `Add it to the design to see what fits: ${someOf(incomplete)}.`,
    };
  return sizingVerdict(cluster, yield* sizeCluster(cluster));
}
