/** How long a restart keeps a computer or switch away. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Server, Switch } from '../../model/elements';
import { poolOfNode } from '../../model/pool-copies';
import { isStated } from '../../model/stated';
import type { TraceDetails } from '../../run/trace';
import { ruleDetails, timings } from '../rules';

interface Restart {
  readonly duration_ms: number;
  /** Names the assumption, if the design gives no time. */
  readonly details: TraceDetails | undefined;
}

export function restartOf(cluster: Cluster, device: ClusterNode | Server | Switch): Restart {
  const { boot_time } = device.values;
  if (boot_time === 0 && !isStated(cluster, device, 'boot_time'))
    return { duration_ms: timings.restart, details: ruleDetails['restarts-at-once'] };
  const isInPool = device.kind === 'node' && poolOfNode(cluster, device) !== undefined;
  return { duration_ms: Math.max(boot_time, isInPool ? timings.shortestPoolRestart : 0), details: undefined };
}
