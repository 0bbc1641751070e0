/** The rule `guest/witness-inside`, explained in docs/rules/guest/witness-inside.md. */

import type { Cluster } from '../../../model/cluster';
import { findComputer } from '../../../model/collection';
import { isSameComputer, readSharePath } from '../../../model/computer-names';
import type { ClusterNode, GuestCluster, VirtualMachine } from '../../../model/elements';
import { elementsIn } from '../../queries/elements';
import { memberRefs } from '../../queries/guests';
import { blockLabelOf, writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds witnesses of a guest cluster that fail together with its nodes. */
export const witnessInside: DeclarationRule = {
  code: 'guest/witness-inside',
  severity: 'warning',
  about: ['guest_cluster'],
  check: (declaration, { cluster }) =>
    elementsIn(declaration, 'guest_cluster').flatMap((guest) => insideOf(cluster, guest)),
};

function insideOf(cluster: Cluster, guest: GuestCluster): readonly Found[] {
  const { quorum } = guest;
  const witness = quorum?.values.witness;
  const server = readSharePath(witness?.text ?? '')?.server;
  if (!quorum || !witness || server === undefined) return [];
  const place = writtenValueOf(quorum, 'witness');
  const own = guest.groups.flatMap((group) => group.resources).find(({ key }) => isSameComputer(key, server));
  if (own) {
    const message = `The witness ${witness.text} cannot help ${guest.name} to start: it is on its own resource ${own.name}.`;
    const detail = 'Use a file share outside this cluster.';
    return [{ message, detail, place, related: [{ place: blockLabelOf(own), message: `${own.name} is here.` }] }];
  }
  const host = findComputer(cluster.nodes, server);
  if (host) {
    const message = `${witness.text} is on ${host.name}, a host of ${guest.name}: one failure can cost two votes.`;
    return [{ ...found(host), message, place }];
  }
  const machine = findComputer(cluster.virtualMachines, server);
  return machine
    ? onMachine(guest, machine, witness.text).map((message) => ({ ...found(machine), message, place }))
    : [];
}

function found(machine: VirtualMachine | ClusterNode): Pick<Found, 'related'> {
  return { related: [{ place: blockLabelOf(machine), message: `${machine.name} is here.` }] };
}

function onMachine(guest: GuestCluster, machine: VirtualMachine, path: string): readonly string[] {
  const isMember = memberRefs(guest).some(({ key }) => key === machine.key);
  return isMember
    ? [`${path} is on ${machine.name}, a node of ${guest.name}: if ${machine.name} fails, two votes are lost at once.`]
    : [`${path} is on ${machine.name}, which is on the host cluster of ${guest.name}: one failure can cost two votes.`];
}
