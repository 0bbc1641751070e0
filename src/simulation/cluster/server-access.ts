/** Whether the cluster reaches the servers that applications need. One that is up can be behind a lost link or switch. */
import { type Member, applicationsByServer, cachedByMember, needOfMember } from '../../model/applications';
import type { Server } from '../../model/elements';
import { isNeedMet } from '../../model/needs/needs';
import { siteOf } from '../../model/sites';
import { applicationsOffByDesign, isOffByDesign } from '../../run/applications';
import { subjectOf } from '../../run/trace';
import { formatSome } from '../../util/text';
import { reachesServer } from '../questions/domain';
import { hasNetworkFaults, arePartitioned, reachesOutside } from '../questions/networks';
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

/** Returns the node on which a role or virtual machine runs. A role of a guest cluster runs in the virtual machine that owns it. */
function nodeOfMember(engine: Engine, member: Member): NodeRun | undefined {
  if (member.kind !== 'group' && member.kind !== 'virtual_machine') return undefined;
  if (member.kind === 'group' && member.guestCluster === undefined) return engine.groups.get(member.key)?.owner;
  const name = member.kind === 'group' ? engine.recorder.state.get('group', member.name, 'owner') : member.name;
  const machine = engine.machines.get(String(name).toLowerCase());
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
  const wasCutOff = ({ name }: Server): boolean => engine.recorder.state.get('server', name, 'reachable') === false;
  const hasFaults = hasNetworkFaults(engine) || engine.infrastructure.devicesDown.size > 0;
  if (!hasFaults && ![...servers.keys()].some(wasCutOff)) return;
  const serving = engine.nodeList.filter((node) => isUp(node) && reachesOutside(engine, node));
  for (const server of serving.length > 0 ? servers.keys() : []) {
    if (engine.infrastructure.devicesDown.has(server)) continue;
    const apart = serving.filter(
      (node) => !reachesServer(engine, node, server) || isBeyondPartition(engine, node, server),
    );
    const isCutOff = apart.length === serving.length || (apart.length > 0 && isNeededOn(engine, server, apart));
    if (isCutOff === wasCutOff(server)) continue;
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
