/** The actions of scenarios and users, and what each of them calls. */
import type { ActionPhrase } from '../language/tree';
import type { Cluster } from '../model/cluster';
import { quorumSetup } from '../model/quorum';
import { declaredSubject, kindsOfSlots } from '../run/subjects';
import { subjectOf } from '../run/trace';
import type { Subject } from '../run/trace';
import { drainNode, pauseNode, resumeNode } from './cluster/drain';
import {
  healPartition,
  isolateNode,
  partitionNodes,
  rejoinNode,
  setDiskFault,
  setDomainFault,
  setLinkFault,
  setNetworkFault,
  setPathFault,
  setStorageFault,
  setWitnessFault,
} from './cluster/faults';
import { failNode, forceQuorum, repairNode, shutDownHost, startNode, stopNode } from './cluster/start-and-stop';
import { moveGroup } from './groups/moves';
import {
  crashMachine,
  injectResourceFault,
  orderGroup,
  orderResource,
  repairResource,
  saveMachine,
  stopMachine,
} from './groups/orders';
import { drainNlbHost } from './guests/nlb-cluster';
import { orderLocalMachine } from './machines/unclustered';
import { failWorkload, repairWorkload } from './resources/health';
import { recordRefusal } from './state/engine';
import type { Engine } from './state/engine';
import { schedule } from './state/planning';
import type { GroupRun, NodeRun, ResourceRun } from './state/records';

/** Faults and repairs of nodes, networks and storage, by the id of their form: nobody orders them in the cluster. */
const faultsAndRepairs: ReadonlySet<string> = new Set([
  'fail node',
  'repair node',
  'isolate node',
  'rejoin node',
  'fail disk',
  'repair disk',
  'fail storage',
  'repair storage',
  'fail network',
  'repair network',
  'fail witness',
  'repair witness',
  'fail site',
  'repair site',
  'fail rack',
  'repair rack',
  'disconnect storage',
  'connect storage',
  'disconnect network',
  'connect network',
  'partition',
  'heal partition',
]);

/** Those after which nodes can communicate again: nodes that waited to join do so at that instant. */
const reunions: ReadonlySet<string> = new Set([
  'rejoin node',
  'repair network',
  'repair site',
  'repair rack',
  'connect network',
  'heal partition',
]);

interface HasPhrase {
  readonly phrase: ActionPhrase;
}

/** Checks whether the action is a fault or a repair, and not an order to the cluster. */
function isFaultOrRepair({ phrase }: HasPhrase): boolean {
  return faultsAndRepairs.has(phrase.form);
}

/** Checks whether nodes may be able to communicate again after the action. */
function isReunion({ phrase }: HasPhrase): boolean {
  return reunions.has(phrase.form);
}

/** Returns the subject of an action's event as it is declared: the first that it names, else the cluster or its witness. */
export function actionSubject(cluster: Cluster, { form, arguments: [first] }: ActionPhrase): Subject {
  const kind = first && kindsOfSlots[first.slot];
  const word = first?.words[0];
  // A partition concerns the whole cluster.
  if (kind && word && first.slot !== 'NODES')
    return declaredSubject(cluster, kind, word.text) ?? subjectOf(kind, word.text);
  const witness = form.endsWith('witness') ? quorumSetup(cluster).witness : undefined;
  return witness === undefined ? subjectOf('cluster', cluster.name) : subjectOf('witness', witness);
}

interface Order {
  readonly engine: Engine;
  readonly phrase: ActionPhrase;
  /** The event of the action. */
  readonly cause: number;
}

type Handler = (order: Order) => void;

/** Returns the name in a slot of an action, as written; undefined if there is none. */
function argumentOf(phrase: ActionPhrase, slot: string): string | undefined {
  return phrase.arguments.find((argument) => argument.slot === slot)?.words[0]?.text;
}

function keyOf(phrase: ActionPhrase, slot: string): string {
  return argumentOf(phrase, slot)?.toLowerCase() ?? '';
}

function onNode(act: (engine: Engine, node: NodeRun, cause: number, order: Order) => void): Handler {
  return (order) => {
    const { engine, phrase, cause } = order;
    const node = engine.nodes.get(keyOf(phrase, 'NODE'));
    if (node) act(engine, node, cause, order);
  };
}

/** Returns the run that an order is for: that of the host cluster, else of the guest cluster for which `has` is true. */
function engineWith(engine: Engine, has: (one: Engine) => boolean): Engine | undefined {
  if (has(engine)) return engine;
  const guests = engine.guests.all();
  const position = guests.findIndex((guest) => has(guest.engine));
  if (position >= 0) engine.guests.markAffected(position);
  return guests[position]?.engine;
}

function onGroup(act: (engine: Engine, group: GroupRun, order: Order) => void): Handler {
  return (order) => {
    const key = keyOf(order.phrase, 'GROUP');
    const owner = engineWith(order.engine, ({ groups }) => groups.has(key));
    const group = owner?.groups.get(key);
    if (owner && group) act(owner, group, order);
  };
}

function onResource(act: (engine: Engine, resource: ResourceRun, order: Order) => void): Handler {
  return (order) => {
    const key = keyOf(order.phrase, 'RESOURCE');
    const owner = engineWith(order.engine, ({ resources }) => resources.has(key));
    const resource = owner?.resources.get(key);
    if (owner && resource) act(owner, resource, order);
  };
}

function noSuchMachine(engine: Engine, name: string, cause: number): void {
  const subject = subjectOf('virtual_machine', name);
  recordRefusal(engine, { kind: 'workload', subject, cause, text: `${name} is not placed on any node` });
}

function onMachine(act: (engine: Engine, resource: ResourceRun, cause: number) => void): Handler {
  return ({ engine, phrase, cause }) => {
    const key = keyOf(phrase, 'VIRTUAL_MACHINE');
    const resource = engine.resources.get(key);
    const local = engine.localMachines.find(({ run }) => run.machine.key === key);
    if (resource) act(engine, resource, cause);
    else if (local) orderLocalMachine(engine, local, phrase.verb, cause);
    else noSuchMachine(engine, argumentOf(phrase, 'VIRTUAL_MACHINE') ?? '', cause);
  };
}

function onDisk(failed: boolean): Handler {
  return ({ engine, phrase, cause }) => {
    setDiskFault(engine, keyOf(phrase, 'DISK'), failed, cause);
  };
}

function onStorage(failed: boolean): Handler {
  return ({ engine, phrase, cause }) => {
    setStorageFault(engine, keyOf(phrase, 'STORAGE'), failed, cause);
  };
}

function onPath(failed: boolean): Handler {
  return ({ engine, phrase, cause }) => {
    setPathFault(engine, keyOf(phrase, 'NODE'), keyOf(phrase, 'STORAGE'), failed, cause);
  };
}

function onNetwork(failed: boolean): Handler {
  return ({ engine, phrase, cause }) => {
    setNetworkFault(engine, keyOf(phrase, 'NETWORK'), failed, cause);
  };
}

function onLink(failed: boolean): Handler {
  return onNode((engine, node, cause, { phrase }) => {
    setLinkFault(engine, node, keyOf(phrase, 'NETWORK'), failed, cause);
  });
}

function onDomain(kind: 'site' | 'rack', failed: boolean): Handler {
  return ({ engine, phrase, cause }) => {
    setDomainFault(engine, kind, keyOf(phrase, kind.toUpperCase()), failed, cause);
  };
}

/** Separates two sets of nodes, in the order they are written. */
function partition({ engine, phrase, cause }: Order): void {
  const [left = [], right = []] = phrase.arguments.map(({ words }) =>
    words.map(({ text }) => engine.nodes.get(text.toLowerCase())).filter((node) => node !== undefined),
  );
  partitionNodes(engine, left, right, cause);
}

function onShutdown(restarts: boolean): Handler {
  return onNode((engine, node, cause) => {
    shutDownHost(engine, node, restarts, cause);
  });
}

function onWitness(failed: boolean): Handler {
  return ({ engine, cause }) => {
    setWitnessFault(engine, failed, cause);
  };
}

function onNlbHost(act: typeof drainNlbHost): Handler {
  return ({ engine, phrase, cause }) => {
    const machine = engine.machines.get(keyOf(phrase, 'VIRTUAL_MACHINE'));
    if (machine) act(engine, machine, cause);
  };
}

function onWorkload(act: typeof failWorkload): Handler {
  return ({ engine, phrase, cause }) => {
    const workload = engine.workloads.get(keyOf(phrase, 'WORKLOAD'));
    if (workload) act(engine, workload, cause);
  };
}

function modeOf({ options }: ActionPhrase): 'live' | 'quick' | undefined {
  if (options.includes('quick')) return 'quick';
  return options.includes('live') ? 'live' : undefined;
}

/** The actions that can be simulated, by the id of their form. */
export const handlers: ReadonlyMap<string, Handler> = new Map<string, Handler>([
  [
    'fail node',
    onNode((engine, node, cause) => {
      failNode(engine, node, cause);
    }),
  ],
  ['repair node', onNode(repairNode)],
  ['stop node', onNode(stopNode)],
  ['start node', onNode(startNode)],
  ['shutdown node', onShutdown(false)],
  ['restart node', onShutdown(true)],
  ['pause node', onNode(pauseNode)],
  [
    'resume node',
    onNode((engine, node, cause, { phrase }) => {
      resumeNode(engine, node, phrase.options.includes('failback'), cause);
    }),
  ],
  ['drain node', onNode(drainNode)],
  ['isolate node', onNode(isolateNode)],
  ['rejoin node', onNode(rejoinNode)],
  ['force quorum', onNode(forceQuorum)],
  ['fail disk', onDisk(true)],
  ['repair disk', onDisk(false)],
  ['fail storage', onStorage(true)],
  ['repair storage', onStorage(false)],
  ['disconnect storage', onPath(true)],
  ['connect storage', onPath(false)],
  ['fail network', onNetwork(true)],
  ['repair network', onNetwork(false)],
  ['disconnect network', onLink(true)],
  ['connect network', onLink(false)],
  ['partition', partition],
  [
    'heal partition',
    ({ engine, cause }) => {
      healPartition(engine, cause);
    },
  ],
  ['fail site', onDomain('site', true)],
  ['repair site', onDomain('site', false)],
  ['fail rack', onDomain('rack', true)],
  ['repair rack', onDomain('rack', false)],
  ['fail witness', onWitness(true)],
  ['repair witness', onWitness(false)],
  [
    'fail resource',
    onResource((engine, one, { phrase, cause }) => {
      injectResourceFault(engine, one, phrase.options.includes('permanently'), cause);
    }),
  ],
  [
    'repair resource',
    onResource((engine, one, { cause }) => {
      repairResource(engine, one, cause);
    }),
  ],
  [
    'online resource',
    onResource((engine, one, { cause }) => {
      orderResource(engine, one, true, cause);
    }),
  ],
  [
    'offline resource',
    onResource((engine, one, { cause }) => {
      orderResource(engine, one, false, cause);
    }),
  ],
  ['crash virtual_machine', onMachine(crashMachine)],
  ['stop virtual_machine', onMachine(stopMachine)],
  [
    'start virtual_machine',
    onMachine((engine, one, cause) => {
      orderResource(engine, one, true, cause);
    }),
  ],
  ['save virtual_machine', onMachine(saveMachine)],
  ['drain nlb_host', onNlbHost(drainNlbHost)],
  ['fail workload', onWorkload(failWorkload)],
  ['repair workload', onWorkload(repairWorkload)],
  [
    'move group',
    onGroup((engine, group, { phrase, cause }) => {
      const target = engine.nodes.get(keyOf(phrase, 'NODE'));
      moveGroup(engine, group, { target, mode: modeOf(phrase) }, cause);
    }),
  ],
  [
    'online group',
    onGroup((engine, group, { cause }) => {
      orderGroup(engine, group, true, cause);
    }),
  ],
  [
    'offline group',
    onGroup((engine, group, { cause }) => {
      orderGroup(engine, group, false, cause);
    }),
  ],
]);

type Act = Omit<Order, 'engine'>;

function perform(engine: Engine, acts: readonly Act[]): void {
  for (const act of acts) handlers.get(act.phrase.form)?.({ engine, ...act });
}

/**
 * Carries out the actions of one instant; `cause` is the event of each. Faults and repairs come before orders,
 * wherever they are written, because they are one event for the cluster; nodes that can communicate again join before
 * the orders are carried out. Otherwise actions keep their order.
 */
export function performAll(engine: Engine, acts: readonly Act[]): void {
  const faults = acts.filter(isFaultOrRepair);
  const orders = acts.filter((act) => !isFaultOrRepair(act));
  perform(engine, faults);
  if (orders.length === 0 || !faults.some(isReunion)) perform(engine, orders);
  else
    schedule(engine, 0, { class: 'action' }, () => {
      perform(engine, orders);
    });
}
