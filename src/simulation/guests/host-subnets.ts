/** A member of a guest cluster has the subnets of its host, and can only have the addresses in these. */
import { guestsLack, isConnected } from '../../model/networks';
import { subjectOf } from '../../run/trace';
import { isActive, staysOffline } from '../questions/groups';
import { linkKey } from '../questions/networks';
import { hostOf, takesGroups } from '../questions/nodes';
import { stopDependents, terminate } from '../resources/resource';
import { record, type Engine, type GuestRun } from '../state/engine';
import type { GroupRun } from '../state/records';
import { lastMoveAfter } from './host-faults';

/** Stops the addresses that others replace on the owner of a role, and lets these start. */
function changeAddresses(engine: Engine, group: GroupRun, cause: number): void {
  for (const resource of group.resources) {
    if (!resource.part.network || !isActive(resource) || !staysOffline(resource)) continue;
    terminate(engine, resource, cause, `${resource.subject.name} has lost its subnet`);
    stopDependents(engine, resource, 'has lost its subnet');
    group.cause = cause;
  }
  engine.affectedGroups.add(group);
}

/** Connects and disconnects the members that have moved. Called after each task. */
export function followHostSubnets(host: Engine, { engine, guest, members }: GuestRun): void {
  const { links } = engine.faults;
  for (const network of engine.structure.infrastructure.hostSubnets)
    for (const member of members) {
      const { node, machine } = member;
      const on = hostOf(host, machine);
      if (!on) continue;
      const link = linkKey(node.node.key, network.key);
      const isLost = guestsLack(host.cluster, on.node, network);
      if (isLost !== isConnected(node.node, network)) continue;
      const others = node.node.remoteNetworks.filter((key) => key !== network.key);
      node.node = { ...node.node, remoteNetworks: isLost ? [...others, network.key] : others };
      if (isLost) links.add(link);
      else links.delete(link);
      const lastEvent = host.resources.get(machine.machine.key)?.lastEvent ?? machine.lastEvent;
      const event = record(engine, {
        kind: 'network',
        code: 'networks_changed',
        subject: subjectOf('cluster', guest.name),
        cause: lastMoveAfter(host, { members: [member] }, lastEvent ?? 0),
        text: `${node.subject.name} runs on ${on.subject.name}, which ${isLost ? 'lacks' : 'has'} network ${network.name}`,
      });
      for (const group of node.groups) changeAddresses(engine, group, event);
      engine.consequences.networkChanged(engine, event, isLost);
      if (!isLost && takesGroups(node)) engine.consequences.nodeAvailable(engine, node, event);
    }
}
