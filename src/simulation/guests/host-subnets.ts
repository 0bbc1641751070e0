/** A member of a guest cluster that moves to a host without its subnet can no longer have the addresses in it. */
import { guestsLack, isConnected } from '../../model/networks';
import { subjectOf } from '../../run/trace';
import { linkKey } from '../questions/networks';
import { hostOf, takesGroups } from '../questions/nodes';
import { record, type Engine, type GuestRun } from '../state/engine';

/** Disconnects the members from such subnets, and connects those that have returned. Called after each task. */
export function followHostSubnets(host: Engine, { engine, guest, members }: GuestRun): void {
  const { links } = engine.faults;
  for (const network of engine.structure.infrastructure.hostSubnets)
    for (const { node, machine } of members) {
      const on = hostOf(host, machine);
      if (!on || !isConnected(node.node, network)) continue;
      const link = linkKey(node.node.key, network.key);
      const isLost = guestsLack(host.cluster, on.node, network);
      if (isLost === links.has(link)) continue;
      if (isLost) links.add(link);
      else links.delete(link);
      const event = record(engine, {
        kind: 'network',
        code: 'networks_changed',
        subject: subjectOf('cluster', guest.name),
        cause: host.resources.get(machine.machine.key)?.lastEvent ?? machine.lastEvent,
        text: `${node.subject.name} runs on ${on.subject.name}, which ${isLost ? 'lacks' : 'has'} network ${network.name}`,
      });
      engine.consequences.networkChanged(engine, event, isLost);
      if (!isLost && takesGroups(node)) engine.consequences.nodeAvailable(engine, node, event);
    }
}
