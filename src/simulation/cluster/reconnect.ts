/** Clients keep the old address of a network name or virtual machine for its `reconnect_time`. */
import { formatDuration } from '../../model/duration';
import { reconnectTimeOf } from '../../model/reconnect';
import { subnetChangeFinder } from '../../model/subnet-changes';
import { machineOf, setCutOff } from '../machines/virtual-machine';
import { allProvidersOf, latestEventOf } from '../questions/groups';
import { missingClientNetwork } from '../questions/networks';
import { record, type Engine } from '../state/engine';
import { cancel } from '../state/planning';
import type { GroupRun, MachineRun, NodeRun, ResourceRun } from '../state/records';

/** Lets clients look for a resource. They begin after `delay` ms. */
function startReconnect(engine: Engine, resource: ResourceRun, delay = 0, onEnd?: () => void): void {
  const { reconnects } = engine.infrastructure;
  cancel(reconnects.get(resource));
  const end = (): void => {
    reconnects.delete(resource);
    onEnd?.();
  };
  // As a repetition, it keeps no administrator from the next step of a recovery.
  const repetition = { text: undefined, settled: () => false };
  const end_ms = engine.now + delay + reconnectTimeOf(resource.part.resource);
  reconnects.set(resource, engine.queue.add(end_ms, { class: 'timer' }, end, repetition));
}

/** Returns the end of a sentence about clients. */
export function describeReconnect({ part, subject }: ResourceRun): string {
  return `they need up to ${formatDuration(reconnectTimeOf(part.resource))} to find ${subject.name} at its new address`;
}

function onlineAddressesOf(name: ResourceRun): readonly ResourceRun[] {
  // The time begins when the role has started all that it can.
  if (name.state !== 'online' || name.group.state === 'pending') return [];
  return allProvidersOf(name).filter(({ part, state }) => part.resource.kind === 'ip_address' && state === 'online');
}

/** Notes the addresses that a name has now. If clients know none of them, they start to look for it. */
function followAddresses(engine: Engine, name: ResourceRun): void {
  const { knownAddresses } = engine.infrastructure;
  const addresses = onlineAddressesOf(name);
  if (addresses.length === 0) return;
  const known = knownAddresses.get(name);
  knownAddresses.set(name, addresses);
  if (known && !addresses.some((address) => known.includes(address))) startReconnect(engine, name);
}

/** Returns a network name of a role that clients have not found at its new address yet. */
export function reviewNameAddresses(engine: Engine, { resources }: GroupRun): ResourceRun | undefined {
  const names = resources.filter(({ part }) => reconnectTimeOf(part.resource) > 0);
  for (const name of names) followAddresses(engine, name);
  return names.find((name) => engine.infrastructure.reconnects.has(name));
}

function recordReach(engine: Engine, resource: ResourceRun, machine: MachineRun, isCutOff: boolean): void {
  const { group, subject } = resource;
  engine.affectedGroups.add(group);
  engine.clientAccessChanged = record(engine, {
    kind: 'group',
    code: isCutOff ? 'cut_off' : 'reachable',
    subject: group.subject,
    cause: latestEventOf(group, machine.lastEvent ?? 0),
    text: isCutOff
      ? `Clients cannot reach ${subject.name}: ${describeReconnect(resource)}`
      : `Clients have found ${subject.name} at its new address`,
    sets: setCutOff(engine, machine, isCutOff),
  });
}

/** Keeps clients from a virtual machine until its `reconnect_time` has passed after its boot. */
function cutOffUntilReconnect(engine: Engine, resource: ResourceRun, machine: MachineRun): void {
  const bootLeft = machine.booting?.cancelled === false ? Math.max(0, machine.booting.time_ms - engine.now) : 0;
  startReconnect(engine, resource, bootLeft, () => {
    const { owner } = resource.group;
    engine.affectedGroups.add(resource.group);
    if (owner && !missingClientNetwork(engine, resource.part.networks(engine.cluster), owner))
      recordReach(engine, resource, machine, false);
  });
  recordReach(engine, resource, machine, true);
}

/** Notes the node on which the virtual machines of a role run now, and cuts off those that have changed their subnet. */
export function reviewMachineAddresses(engine: Engine, group: GroupRun): void {
  const { cluster, structure, infrastructure } = engine;
  const { owner, part, machines } = group;
  if (!owner || !structure.infrastructure.machineRolesWithReconnectTime.has(part)) return;
  for (const resource of machines) {
    const machine = machineOf(engine, resource);
    if (!machine || resource.state !== 'online' || reconnectTimeOf(machine.machine) === 0) continue;
    const known: NodeRun = infrastructure.knownHosts.get(resource) ?? owner;
    infrastructure.knownHosts.set(resource, owner);
    if (known !== owner && subnetChangeFinder(cluster, () => [known.node, owner.node])?.(machine.machine))
      cutOffUntilReconnect(engine, resource, machine);
  }
}

/** Notes the addresses that clients know at the start of a run. */
export function noteAddressesAtStart(engine: Engine): void {
  const { rolesWithReconnectTime, machineRolesWithReconnectTime } = engine.structure.infrastructure;
  for (const part of rolesWithReconnectTime) reviewNameAddresses(engine, engine.groups.of(part));
  for (const part of machineRolesWithReconnectTime) {
    const { owner, machines } = engine.groups.of(part);
    if (owner) for (const machine of machines) engine.infrastructure.knownHosts.set(machine, owner);
  }
}
