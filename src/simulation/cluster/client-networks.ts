/** Virtual machines on a node that has lost one of their networks: they move live, or clients cannot reach them. */
import { isAtLeast } from '../../language/schema/version';
import type { Network } from '../../model/elements';
import { effectiveNetworks, describeNetwork } from '../../model/implied/network';
import { carriesClients } from '../../model/networks';
import { formatList } from '../../util/text';
import {
  beginLiveMigration,
  cancelLiveMigration,
  canMoveLive,
  runningMachines,
  whyNotLive,
} from '../groups/live-migration';
import { machineOf, setCutOff } from '../machines/virtual-machine';
import { placeGroup, recordPlacement, type Placement } from '../placement/placement';
import { lacksDomain } from '../questions/domain';
import { isActive, latestEventOf } from '../questions/groups';
import {
  describeMissingNetwork,
  firstLostNetwork,
  hasNetwork,
  hasNetworkFaults,
  inContact,
  lostProtectedNetwork,
  mayLackClients,
  missingClientNetwork,
  neverHasClients,
  hasNodeWithoutClientNetworks,
} from '../questions/networks';
import { membersUp } from '../questions/nodes';
import { liveObstacle, networkObstacle } from '../questions/obstacles';
import { firstWithProtectedNetworks, ruleDetails } from '../rules';
import { record, type Engine } from '../state/engine';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';

/**
 * Returns why a queued live migration no longer makes sense: the network that the node had lost is back, or the target
 * has lost one, too.
 */
function whyUnnecessary(engine: Engine, group: GroupRun): string | undefined {
  const { owner, live } = group;
  if (!owner || !live) return undefined;
  const { lostNetwork, target } = live;
  if (lostNetwork && hasNetwork(engine, owner, lostNetwork))
    return `${describeNetwork(lostNetwork)} is available again`;
  return networkObstacle(engine, group, target)?.text;
}

const noGroups: ReadonlySet<GroupRun> = new Set();

/** Returns the groups with virtual machines that clients cannot reach. */
function groupsCutOff({ cutOffMachines, resources }: Engine): ReadonlySet<GroupRun> {
  const groups = [...cutOffMachines].map(({ machine }) => resources.get(machine.key)?.group);
  return new Set(groups.filter((group) => group !== undefined));
}

/** Returns the groups on nodes that lack a network which virtual machines may use. */
function groupsOnNodesWithoutNetwork(engine: Engine): readonly GroupRun[] {
  const networks = effectiveNetworks(engine.cluster).filter(
    (one) => carriesClients(one) || one.values.virtual_switches,
  );
  return engine.nodeList
    .filter((node) => neverHasClients(engine, node) || firstLostNetwork(engine, [networks], node))
    .flatMap(({ groups }) => [...groups]);
}

/**
 * Notes the groups with virtual machines on a network that may have changed, and cancels queued moves that are no
 * longer necessary.
 */
export function reviewMachineNetworks(engine: Engine, cause: number): void {
  // Most runs have no network faults, and a large design has tens of thousands of resources.
  if (engine.structure.infrastructure.hasAdapters || hasNodeWithoutClientNetworks(engine)) {
    for (const group of groupsOnNodesWithoutNetwork(engine)) engine.affectedGroups.add(group);
  } else if (hasNetworkFaults(engine)) {
    for (const { group, machine } of engine.structure.resources.values()) {
      if (machine?.values.virtual_switches) engine.affectedGroups.add(engine.groups.of(group));
    }
  }
  for (const group of groupsCutOff(engine)) engine.affectedGroups.add(group);
  for (const group of engine.queuedMigrations.keys()) {
    const why = whyUnnecessary(engine, group);
    if (why === undefined) continue;
    cancelLiveMigration(engine, group, cause, why);
    engine.queuedMigrations.delete(group);
  }
}

/** Returns the first network that the node lacks and over which clients reach the virtual machine. */
function lostClientNetwork(engine: Engine, { part }: ResourceRun, node: NodeRun): Network | undefined {
  return missingClientNetwork(engine, part.networks(engine.cluster), node);
}

function namesOf(machines: readonly ResourceRun[]): string {
  return formatList(machines.map(({ subject }) => subject.name));
}

/** Sets whether clients can reach virtual machines of a group; returns the settings for the event that says so. */
function cutOffSettings(
  engine: Engine,
  machines: readonly ResourceRun[],
  cutOff: boolean,
): ReturnType<typeof setCutOff> {
  return machines.flatMap((machine) => {
    const run = machineOf(engine, machine);
    return run ? setCutOff(engine, run, cutOff) : [];
  });
}

function isCutOff(engine: Engine, { machine }: ResourceRun): boolean {
  return machine !== undefined && engine.cutOffMachines.has(machine);
}

/** Lets clients reach virtual machines again whose node has all their networks. */
function reconnect(engine: Engine, group: GroupRun, owner: NodeRun): void {
  if (engine.cutOffMachines.size === 0) return;
  const { reconnects } = engine.infrastructure;
  const back = group.machines.filter(
    (machine) => isCutOff(engine, machine) && !reconnects.has(machine) && !lostClientNetwork(engine, machine, owner),
  );
  const sets = cutOffSettings(engine, back, false);
  if (sets.length === 0) return;
  const text = `Clients can reach ${namesOf(back)} again: ${owner.subject.name} has the network`;
  const cause = latestEventOf(group, engine.networksChanged);
  const { subject } = group;
  engine.clientAccessChanged = record(engine, {
    kind: 'group',
    code: 'reachable',
    subject,
    node: owner.subject.name,
    cause,
    text,
    sets,
  });
}

/**
 * Returns why the group stays on a node that has lost a network, as the end of a sentence. `placement` is the search
 * for another node.
 */
function whyItStays(engine: Engine, group: GroupRun, placement: Placement | undefined): string {
  if (!isAtLeast(engine.cluster.version, firstWithProtectedNetworks))
    return 'virtual machines leave such a node only from Windows Server 2012 R2 on';
  if (!placement) return canMoveLive(engine, group) ? 'protected_network is false' : whyNotLive(engine, group);
  if (group.owner && lacksDomain(engine, group.owner)) return 'it cannot move live without a domain controller';
  const full = placement.lackingMemory.filter(
    (node) => lostProtectedNetwork(engine, group.machines, node) === undefined,
  );
  const names = formatList(full.map(({ subject }) => subject.name));
  return full.length > 0
    ? `${names} ${full.length === 1 ? 'has' : 'have'} too little free memory`
    : 'it cannot move live to a node that has it';
}

function hasNodeWithNetworks(engine: Engine, machines: readonly ResourceRun[]): boolean {
  return membersUp(engine).some((node) => !machines.some((machine) => lostClientNetwork(engine, machine, node)));
}

/** Says that a group stays on a node without a network that its clients do not need, once until a network changes. */
function reportStay(engine: Engine, group: GroupRun, network: Network, cause: number, why: string): void {
  if (engine.groupsWithoutNetwork.has(group)) return;
  engine.groupsWithoutNetwork.add(group);
  const { subject } = group;
  const node = group.owner?.subject.name ?? '';
  const text = `Role ${subject.name} stays on ${node} without ${describeNetwork(network)}: ${why}`;
  record(engine, {
    kind: 'group',
    code: 'not_placed',
    subject,
    node,
    cause,
    text,
    details: ruleDetails['leaves-lost-network'],
  });
}

/** Says that clients cannot reach these virtual machines, if it is new. */
function reportCutOff(
  engine: Engine,
  group: GroupRun,
  lacking: readonly ResourceRun[],
  cause: number,
  why?: string,
): void {
  const found = lacking.filter((machine) => !isCutOff(engine, machine));
  const [first] = found;
  const { owner } = group;
  const network = first && owner && lostClientNetwork(engine, first, owner);
  if (!network) return;
  const [node, names] = [owner.subject.name, namesOf(found)];
  engine.clientAccessChanged = record(engine, {
    kind: 'group',
    code: 'cut_off',
    subject: group.subject,
    node,
    cause,
    text:
      why === undefined || neverHasClients(engine, owner)
        ? `Clients cannot reach ${names}: ${describeMissingNetwork(engine, owner, network)}`
        : `Role ${group.subject.name} stays on ${node} without ${describeNetwork(network)}: ${why}; clients cannot reach ${names}`,
    details: neverHasClients(engine, owner) ? undefined : ruleDetails['leaves-lost-network'],
    sets: cutOffSettings(engine, found, true),
  });
}

/**
 * Moves virtual machines live to a node that has all their networks, if their own has lost one (rule
 * `leaves-lost-network`). Until then, or if they stay, clients cannot reach them. `retried` is the event after which
 * there may be such a node.
 */
export function leaveLostNetwork(engine: Engine, group: GroupRun, retried = 0): void {
  const { owner } = group;
  if ((!mayLackClients(engine) && engine.cutOffMachines.size === 0) || !owner || group.move) return;
  engine.whyGroupStays.delete(group);
  reconnect(engine, group, owner);
  const running = runningMachines(group);
  // The loss of a client network cuts virtual machines off; that of a protected `network` makes the cluster move them.
  const lacking = running.filter((machine) => lostClientNetwork(engine, machine, owner));
  const network = lostProtectedNetwork(engine, running, owner);
  // While a resource of the group starts or stops, it is too early to decide.
  const isAtRest = group.resources.every((one) => !isActive(one) || (one.state === 'online' && one.wanted));
  if ((lacking.length === 0 && !network) || owner.excludedAs || !isAtRest) return;
  const cause = latestEventOf(group, Math.max(engine.networksChanged, retried));
  if (group.live) {
    reportCutOff(engine, group, lacking, cause);
    return;
  }
  const suits = (node: NodeRun): boolean =>
    inContact(engine, owner, node) && liveObstacle(engine, group, owner, node) === undefined;
  const placement =
    network && canMoveLive(engine, group)
      ? placeGroup(engine, group, { trigger: 'best possible', suits, tried: [owner] })
      : undefined;
  const target = placement?.target;
  // `placeGroup` only prefers suitable nodes; it can still return another one.
  if (!network || !placement || !target || !suits(target)) {
    const why = whyItStays(engine, group, placement);
    if (hasNodeWithNetworks(engine, lacking)) engine.whyGroupStays.set(group, why);
    if (network && lacking.length === 0) reportStay(engine, group, network, cause, why);
    else reportCutOff(engine, group, lacking, cause, why);
    return;
  }
  const text = `Role ${group.subject.name} moves to ${target.subject.name}: ${owner.subject.name} has lost ${describeNetwork(network)}`;
  const sets = cutOffSettings(engine, lacking, true);
  const event = recordPlacement(engine, group, { ...placement, rule: 'leaves-lost-network' }, { cause, text, sets });
  if (sets.length > 0) engine.clientAccessChanged = event;
  beginLiveMigration(engine, group, target, event, network);
}

/** Returns the groups with running virtual machines without one of their networks, which another node may have. */
export function groupsToReconnect(engine: Engine): ReadonlySet<GroupRun> {
  const { networks } = engine.faults;
  const mayLeave = (group: GroupRun): boolean => {
    const network = group.owner && lostProtectedNetwork(engine, runningMachines(group), group.owner);
    return network !== undefined && !networks.has(network.key);
  };
  if (engine.cutOffMachines.size + engine.groupsWithoutNetwork.size === 0) return noGroups;
  return new Set([...groupsCutOff(engine), ...engine.groupsWithoutNetwork].filter(mayLeave));
}
