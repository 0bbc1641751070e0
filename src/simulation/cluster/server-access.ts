/** Whether the cluster reaches the servers that applications need. One that is up can be behind a lost link or switch. */
import { serversOfApplications } from '../../model/applications';
import type { Server } from '../../model/elements';
import { siteOf } from '../../model/sites';
import { subjectOf } from '../../run/trace';
import { reachesServer } from '../questions/domain';
import { arePartitioned, reachesOutside } from '../questions/networks';
import { isUp } from '../questions/nodes';
import { record, type Engine } from '../state/engine';
import type { NodeRun } from '../state/records';

/** A partition only names nodes. A server is on the side of those in its rack, or else in its site. */
function isBeyondPartition(engine: Engine, node: NodeRun, server: Server): boolean {
  const { cluster, faults, nodeList } = engine;
  if (faults.partitions.length === 0) return false;
  const [rack, site] = [server.values.rack?.key, siteOf(cluster, server)];
  const neighbors = [
    nodeList.filter((other) => rack !== undefined && other.node.values.rack?.key === rack),
    nodeList.filter((other) => site !== undefined && siteOf(cluster, other.node) === site),
  ].find((nodes) => nodes.length > 0);
  return neighbors?.every((other) => arePartitioned(engine, node, other)) === true;
}

/** Records that no member which serves clients reaches a server, or that this is over. Called after each task. */
export function reviewServerAccess(engine: Engine): void {
  const serves = (node: NodeRun): boolean => isUp(node) && reachesOutside(engine, node);
  for (const server of serversOfApplications(engine.cluster)) {
    if (engine.infrastructure.devicesDown.has(server)) continue;
    const isCutOff =
      !engine.nodeList.some(
        (node) => serves(node) && reachesServer(engine, node, server) && !isBeyondPartition(engine, node, server),
      ) && engine.nodeList.some(serves);
    if (isCutOff === (engine.recorder.state.get('server', server.name, 'reachable') === false)) continue;
    const subject = subjectOf('server', server.name);
    record(engine, {
      kind: 'network',
      code: isCutOff ? 'cut_off' : 'reachable',
      subject,
      cause: engine.networksChanged,
      text: isCutOff ? `No member of the cluster reaches ${server.name}` : `${server.name} is no longer cut off`,
      sets: [{ subject, property: 'reachable', value: isCutOff ? false : null }],
    });
  }
}
