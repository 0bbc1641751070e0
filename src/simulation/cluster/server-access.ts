/** Whether the cluster reaches the servers that applications need. One that is up can be behind a lost link or switch. */
import { type Member, applicationsByServer, cachedByMember, needOfMember } from '../../model/applications';
import type { Server } from '../../model/elements';
import { isNeedMet } from '../../model/needs/needs';
import { siteOf } from '../../model/sites';
import { applicationsOffByDesign, isOffByDesign } from '../../run/applications';
import { subjectOf } from '../../run/trace';
import { formatSome } from '../../util/text';
import { reachesServer } from '../questions/domain';
import { arePartitioned, reachesOutside } from '../questions/networks';
import { hostOf, isUp } from '../questions/nodes';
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

function nodeOfMember(engine: Engine, { kind, key }: Member): NodeRun | undefined {
  if (kind === 'group') return engine.groups.get(key)?.owner;
  const machine = kind === 'virtual_machine' ? engine.machines.get(key) : undefined;
  return machine && hostOf(engine, machine);
}

/** Checks whether an application that needs the server also needs something that runs on one of the nodes. */
function isNeededOn(engine: Engine, server: Server, nodes: readonly NodeRun[]): boolean {
  const { cluster } = engine;
  const runsElsewhere = cachedByMember(cluster, (member): boolean => {
    if (isOffByDesign(cluster, member)) return false;
    const node = nodeOfMember(engine, member);
    return node ? !nodes.includes(node) : isNeedMet(needOfMember(cluster, member), runsElsewhere);
  });
  return (applicationsByServer(cluster).get(server) ?? []).some(
    (application) => !applicationsOffByDesign(cluster).has(application.name) && !runsElsewhere(application),
  );
}

/** Records that a server is cut off from all members, or from those that need it, or that this is over. Called after each task. */
export function reviewServerAccess(engine: Engine): void {
  const servers = applicationsByServer(engine.cluster);
  if (servers.size === 0) return;
  const serving = engine.nodeList.filter((node) => isUp(node) && reachesOutside(engine, node));
  for (const server of serving.length > 0 ? servers.keys() : []) {
    if (engine.infrastructure.devicesDown.has(server)) continue;
    const apart = serving.filter(
      (node) => !reachesServer(engine, node, server) || isBeyondPartition(engine, node, server),
    );
    const isCutOff = apart.length === serving.length || (apart.length > 0 && isNeededOn(engine, server, apart));
    if (isCutOff === (engine.recorder.state.get('server', server.name, 'reachable') === false)) continue;
    const subject = subjectOf('server', server.name);
    record(engine, {
      kind: 'network',
      code: isCutOff ? 'cut_off' : 'reachable',
      subject,
      cause: engine.networksChanged,
      text: isCutOff
        ? `${server.name} is cut off from ${formatSome(apart.map(({ node }) => node.name))}`
        : `${server.name} is no longer cut off`,
      sets: [{ subject, property: 'reachable', value: isCutOff ? false : null }],
    });
  }
}
