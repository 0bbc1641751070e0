/** Whether the cluster reaches the servers that applications need. One that is up can be behind a lost link or switch. */
import {
  type Member,
  applicationsByServer,
  cachedByMember,
  needOfMember,
  membersBehind,
  isResourceMember,
  unitOfMember,
} from '../../model/applications';
import type { Server, Application } from '../../model/elements';
import { isNeedMet } from '../../model/needs/needs';
import { siteOf } from '../../model/sites';
import { applicationsOffByDesign, servingIn } from '../../run/applications';
import { subjectOf } from '../../run/trace';
import { present } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { reachesServer } from '../questions/domain';
import { lackSiteLink } from '../questions/links';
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

function isInReach(engine: Engine, node: NodeRun, server: Server): boolean {
  return reachesServer(engine, node, server) && !isBeyondPartition(engine, node, server);
}

/** Returns the node on which a role or virtual machine runs. A role of a guest cluster runs in the virtual machine that owns it. */
function nodeOfMember(engine: Engine, member: Member): NodeRun | undefined {
  if (member.kind !== 'group' && member.kind !== 'virtual_machine') return undefined;
  if (member.kind === 'group' && member.guestCluster === undefined) return engine.groups.get(member.key)?.owner;
  const name = member.kind === 'group' ? engine.recorder.state.get('group', member.name, 'owner') : member.name;
  const machine = engine.machines.get(String(name).toLowerCase());
  return machine && hostOf(engine, machine);
}

/** Returns the applications that can still use a server from which the nodes `apart`, among the `serving` ones, are cut off. */
function applicationsInReach(
  engine: Engine,
  server: Server,
  users: readonly Application[],
  serving: readonly NodeRun[],
  apart: readonly NodeRun[],
): readonly Application[] {
  const { cluster } = engine;
  const serves = servingIn(cluster, engine.recorder.state);
  const isApart = (member: Member): boolean => {
    if (member.kind !== 'server') return present(nodeOfMember(engine, member)).some((node) => apart.includes(node));
    // Another server is on the side of the nodes that reach it.
    const side = serving.filter((node) => isInReach(engine, node, member));
    return lackSiteLink(engine, member, server) || (side.length > 0 && side.every((node) => apart.includes(node)));
  };
  const servesElsewhere = cachedByMember(cluster, (member): boolean => {
    if (member.kind === 'server') return !isApart(member);
    if (member.kind === 'group' || member.kind === 'virtual_machine') return serves(member) && !isApart(member);
    if (isResourceMember(member)) return serves(member) && !present(unitOfMember(cluster, member)).some(isApart);
    return isNeedMet(needOfMember(cluster, member), servesElsewhere);
  });
  // An application can have the server through another one, which then counts as cut off too.
  const cutOff = new Set(
    users
      .filter((user) => !applicationsOffByDesign(cluster).has(user.name) && !servesElsewhere(user))
      .map((user) => [...membersBehind(cluster, user)])
      .filter((members) => members.some(isApart))
      .flat(),
  );
  return users.filter((user) => !cutOff.has(user));
}

/** Records that a server is cut off from all members, or from those that need it, or that this is over. Called at the start and after each task. */
export function reviewServerAccess(engine: Engine, isStart = false): void {
  const servers = applicationsByServer(engine.cluster);
  if (servers.size === 0) return;
  const wasCutOff = ({ name }: Server): boolean => engine.recorder.state.get('server', name, 'reachable') === false;
  const hasFaults = hasNetworkFaults(engine) || engine.infrastructure.devicesDown.size > 0;
  if (!isStart && !hasFaults && ![...servers.keys()].some(wasCutOff)) return;
  const serving = engine.nodeList.filter((node) => isUp(node) && reachesOutside(engine, node));
  for (const [server, users] of serving.length > 0 ? servers : []) {
    if (engine.infrastructure.devicesDown.has(server)) continue;
    const apart = serving.filter((node) => !isInReach(engine, node, server));
    const isAlone = apart.length === serving.length && !engine.infrastructure.connectivity.isServerConnected(server);
    const inReach = isAlone
      ? []
      : apart.length > 0
        ? applicationsInReach(engine, server, users, serving, apart)
        : users;
    const isCutOff = inReach.length < users.length;
    const spared = isCutOff && inReach.length > 0 ? inReach.map(({ name }) => name).join('\n') : null;
    if (isCutOff === wasCutOff(server) && spared === (engine.recorder.state.get('server', server.name, 'on') ?? null))
      continue;
    const subject = subjectOf('server', server.name);
    record(engine, {
      kind: 'network',
      code: isCutOff ? 'cut_off' : 'reachable',
      subject,
      cause: isStart ? null : engine.networksChanged,
      text: isCutOff
        ? `${server.name} is cut off from ${formatSome(apart.map(({ node }) => node.name))}`
        : `${server.name} is no longer cut off`,
      sets: [
        { subject, property: 'reachable', value: isCutOff ? false : null },
        { subject, property: 'on', value: spared },
      ],
    });
  }
}
