/** The actions of one step of a plan as instructions for an administrator, each with its reason. */
import { targetsStoppedAfterMoves } from '../../analysis/maintenance/domain';
import type { Measures } from '../../analysis/maintenance/measures';
import { restartedRoles } from '../../analysis/maintenance/role-moves';
import type { MaintenanceStep } from '../../analysis/maintenance/plan';
import type { GroupMove } from '../../analysis/maintenance/step';
import type { ActionId } from '../../language/schema/actions';
import { arrayOfAction } from '../../model/array-actions';
import type { Cluster } from '../../model/cluster';
import { findGroup } from '../../model/guest-clusters';
import { describeArray } from '../../model/mirrors';
import { hasAvailabilityGroup } from '../../model/replicas';
import { nameInSlot, type TimedAction } from '../../run/input';
import { distinct, groupBy, present } from '../../util/arrays';
import { capitalised, formatList, formatSome } from '../../util/text';
import {
  describeClusterStop,
  describeLostConnections,
  describeStopReasons,
  describeWitnessRemoval,
  describeWorkElement,
  formatContents,
} from './reasons';

export interface Instruction {
  /** From the start of the plan. */
  readonly at_ms: number;
  /** In the imperative, without a period. */
  readonly text: string;
  /** Sentences; empty if it needs none. */
  readonly reason: string;
  /** Whether it shuts down what stays off during the work. */
  readonly isStop: boolean;
  /** Whether it switches the element itself off or on. */
  readonly isWork: boolean;
  readonly actions: readonly TimedAction[];
}

/** The kind of instruction that each action of a plan belongs to. All others switch equipment off or on. */
const kindsOfActions = {
  'stop virtual_machine': 'stop',
  'offline group': 'stop',
  'start virtual_machine': 'start',
  'online group': 'start',
  'online resource': 'start',
  'give vote': 'giveVotes',
  'take vote': 'takeVotes',
  'remove witness': 'removeWitness',
  'add witness': 'addWitness',
  'pause node': 'pause',
  'switch over': 'switchOver',
  'force failover': 'forceArray',
  'force array': 'forceArray',
  'move group': 'move',
  'drain node': 'move',
  'stop node': 'move',
  'resume node': 'resume',
  'drain nlb_host': 'drainNlb',
  'start nlb_host': 'startNlb',
  'stop cluster': 'stopCluster',
  'start cluster': 'startCluster',
  'shutdown node': 'shutDownNodes',
  'start node': 'startNodes',
} as const satisfies Partial<Record<ActionId, string>>;

type InstructionKind =
  | (typeof kindsOfActions)[keyof typeof kindsOfActions]
  | 'restart'
  | 'failOver'
  | 'moveInGuest'
  | 'handOver'
  | 'equipment';

const kindsByForm: ReadonlyMap<string, InstructionKind> = new Map(Object.entries(kindsOfActions));

/** The actions with which a role is shut down, moved and started. */
const restartForms: ReadonlySet<string> = new Set<ActionId>([
  'stop virtual_machine',
  'offline group',
  'move group',
  'online group',
  'online resource',
]);

/** Consecutive actions of one kind. */
interface Part {
  readonly cluster: Cluster;
  readonly measures: Measures;
  /** Where the cluster has moved the roles for which the plan names no target. */
  readonly movedFirst: readonly GroupMove[];
  readonly actions: readonly TimedAction[];
  /** Whether the element is on again. */
  readonly isAfterWork: boolean;
}

/** More names are counted. */
const maxNames = 6;

function namesIn(actions: readonly TimedAction[], slot: string, ...forms: readonly ActionId[]): readonly string[] {
  const chosen = actions.filter(({ phrase }) => forms.length === 0 || forms.some((form) => form === phrase.form));
  return distinct(chosen.map(({ phrase }) => nameInSlot(phrase, slot)).filter((name) => name !== ''));
}

function formatNames({ actions }: Part, slot: string): string {
  return formatSome(namesIn(actions, slot), maxNames);
}

/** Returns the name of what an action is about. For a resource, that is its role. */
function targetOf(cluster: Cluster, { phrase }: TimedAction): string {
  const name = phrase.arguments[0]?.words[0]?.text ?? '';
  const isOfResource = phrase.form.endsWith('virtual_machine') || phrase.form === 'online resource';
  const resource = isOfResource ? cluster.resources.get(name.toLowerCase()) : undefined;
  return cluster.groups.get(resource?.group)?.name ?? name;
}

/** Returns `A and B, then DC2`: the roles and virtual machines of some actions, in the order of their first action. */
function formatTargets({ cluster, actions }: Part): string {
  const byTarget = groupBy(actions, (action) => targetOf(cluster, action));
  const firstTimes = Array.from(byTarget, ([name, [first]]) => ({ name, time_ms: first.time_ms }));
  const together = [...groupBy(firstTimes, ({ time_ms }) => time_ms).values()];
  return together
    .map((targets) =>
      formatSome(
        targets.map(({ name }) => name),
        maxNames,
      ),
    )
    .join(', then ');
}

type Words = readonly [text: string, reason?: string];

/** Returns `A and B to H1, then C to H2`. The order can matter for the memory. Of a long list, only the names are given. */
function formatMoves({ actions, movedFirst }: Part): string {
  const moves = actions.filter(({ phrase }) => phrase.form === 'move group');
  const series: { node: string; roles: string[] }[] = [];
  for (const { phrase } of moves) {
    const role = nameInSlot(phrase, 'GROUP');
    const node = nameInSlot(phrase, 'NODE') || (movedFirst.find(({ group }) => group === role)?.to ?? 'another node');
    const last = series.at(-1);
    if (last?.node === node) last.roles.push(role);
    else series.push({ node, roles: [role] });
  }
  if (series.length > maxNames) return `${formatSome(namesIn(moves, 'GROUP'), maxNames)} as in the checklist`;
  return series.map(({ node, roles }) => `${formatSome(roles, maxNames)} to ${node}`).join(', then ');
}

function describeStops(part: Part): Words {
  const { cluster, measures, actions } = part;
  const names = new Set(actions.map((action) => targetOf(cluster, action)));
  const stops = measures.stops.filter(({ target }) => names.has(target.name));
  return [`Shut down ${formatTargets(part)}`, describeStopReasons(stops)];
}

function describeResume(part: Part): Words {
  const failsBack = part.actions.some(({ phrase }) => phrase.options.includes('failback'));
  return [`Resume ${formatNames(part, 'NODE')}${failsBack ? ', and move the roles back' : ''}`];
}

function describeMoves(part: Part): Words {
  const { cluster, measures, actions, isAfterWork } = part;
  if (isAfterWork) return [`Move ${formatMoves(part)}`];
  const moved = namesIn(actions, 'GROUP');
  const drained = namesIn(actions, 'NODE', 'drain node');
  const others = measures.nodes.map(({ node }) => node.name).filter((name) => !drained.includes(name));
  const drain = drained.length > 0 ? [`drain ${formatSome(drained, maxNames)}`] : [];
  const byHand = moved.length > 0 ? [`move ${formatMoves(part)}`] : [];
  const text = capitalised([...byHand, ...drain].join(', and ') || `stop the cluster service on ${formatList(others)}`);
  if (moved.length === 0) return [text];
  if (measures.moves.length > 0) return [text, 'A drain would not find the best node for each role.'];
  if (drained.length === 0 && targetsStoppedAfterMoves(cluster, measures).length > 0)
    return [text, 'Roles need a domain controller to move.'];
  if (others.length > 0) return [text, `${formatSome(others)} cannot be drained.`];
  return [text, `A drain would not move ${moved.length === 1 ? 'it' : 'them'} live.`];
}

function describeRestarts(part: Part): Words {
  const it = namesIn(part.actions, 'GROUP').length === 1 ? 'it' : 'one';
  const how = `Shut ${it} down, move it, start it, and wait until it serves.`;
  return [`Move ${formatMoves(part)}, with a restart`, `The processors differ. ${how}`];
}

function describeForcedArrays({ cluster, actions }: Part): Words {
  const arrays = actions.flatMap(({ phrase }) => present(arrayOfAction(cluster, phrase))).map(describeArray);
  return [
    `Let ${formatList(arrays)} serve alone, in its management tool`,
    'It has the newest data, but waits for the other array.',
  ];
}

function describeSwitchovers({ cluster, measures, actions, isAfterWork }: Part): Words {
  const byTarget = groupBy(actions, ({ phrase }) => nameInSlot(phrase, 'REPLICA'));
  const direction = isAfterWork ? 'back' : 'over';
  const moves = Array.from(
    byTarget,
    ([to, own]) => `${formatSome(namesIn(own, 'NAME'), maxNames)} ${direction} to ${to}`,
  );
  const sources = distinct(measures.switchovers.map(({ from }) => from));
  const element = describeWorkElement(cluster, measures.element);
  const isElement = sources.every((name) => name === measures.element.name);
  const why = isElement || isAfterWork ? '' : `${formatSome(sources)} cannot serve without ${element}. `;
  return [`Switch ${formatList(moves)}`, `${why}A planned failover waits until the replica is up to date.`];
}

function describeEquipment({ cluster, measures, isAfterWork }: Part): Words {
  const all = measures.equipment.map((element) => describeWorkElement(cluster, element));
  if (isAfterWork) return [`Turn on ${formatSome(all.toReversed(), maxNames)}`];
  const contents = formatContents(cluster, measures.element);
  return [`${contents ? `Shut down ${contents}, and turn` : 'Turn'} off ${formatSome(all, maxNames)}`];
}

function describeVotes(text: string, { isAfterWork }: Part): Words {
  return isAfterWork ? [text] : [text, 'Otherwise the remaining nodes would have no majority.'];
}

const wordings: Readonly<Record<InstructionKind, (part: Part) => Words>> = {
  stop: describeStops,
  start: (part) => [`Start ${formatTargets(part)}`],
  giveVotes: (part) => describeVotes(`Give ${formatNames(part, 'NODE')} a vote`, part),
  takeVotes: (part) => describeVotes(`Take the vote from ${formatNames(part, 'NODE')}`, part),
  removeWitness: ({ cluster, measures }) => ['Remove the witness', describeWitnessRemoval(cluster, measures)],
  addWitness: () => ['Add the witness again'],
  pause: (part) => [`Pause ${formatNames(part, 'NODE')}`, describeLostConnections(part.cluster, part.measures)],
  switchOver: describeSwitchovers,
  forceArray: describeForcedArrays,
  move: describeMoves,
  resume: describeResume,
  restart: describeRestarts,
  failOver: (part) => [`Fail ${formatNames(part, 'GROUP')} over in SQL Server`],
  moveInGuest: (part) => [`Move ${formatNames(part, 'GROUP')} to another member of the guest cluster`],
  drainNlb: (part) => [`Drain NLB on ${formatNames(part, 'VIRTUAL_MACHINE')}`],
  startNlb: (part) => [`Start NLB on ${formatNames(part, 'VIRTUAL_MACHINE')}`],
  stopCluster: ({ measures }) => ['Stop the cluster', describeClusterStop(measures)],
  startCluster: () => ['Start the cluster'],
  shutDownNodes: ({ actions }) => {
    const nodes = namesIn(actions, 'NODE');
    return [`Shut down ${nodes.length > maxNames ? `${nodes.length} nodes, one at a time` : nodes.join(', then ')}`];
  },
  startNodes: (part) => [`Start ${formatNames(part, 'NODE')}`],
  handOver: ({ cluster, measures }) => [
    `Shut down ${formatList(measures.handOvers.map((array) => describeWorkElement(cluster, array)))} in its management tool`,
    'It then hands over to the other array.',
  ],
  equipment: describeEquipment,
};

function kindOf(cluster: Cluster, { handOvers }: Measures, { phrase }: TimedAction): InstructionKind {
  if (phrase.form === 'shutdown array' && handOvers.length > 0) return 'handOver';
  const moved =
    phrase.form === 'move group' ? findGroup(cluster, nameInSlot(phrase, 'GROUP').toLowerCase()) : undefined;
  if (moved && hasAvailabilityGroup(moved)) return 'failOver';
  return moved?.guestCluster ? 'moveInGuest' : (kindsByForm.get(phrase.form) ?? 'equipment');
}

/** Returns the instructions of a step in their order. `start_ms`: when its plan begins in the run. */
export function instructionsOf(cluster: Cluster, step: MaintenanceStep, start_ms: number): readonly Instruction[] {
  const { measures } = step;
  const restarted = restartedRoles(step);
  const isOfRestart = (action: TimedAction): boolean =>
    restartForms.has(action.phrase.form) && restarted.has(targetOf(cluster, action));
  const parts: { kind: InstructionKind; at_ms: number; isAfterWork: boolean; actions: TimedAction[] }[] = [];
  for (const action of step.actions) {
    const kind = isOfRestart(action) ? 'restart' : kindOf(cluster, measures, action);
    const at_ms = action.time_ms - start_ms;
    const isAfterWork = at_ms >= step.started_ms;
    const last = parts.at(-1);
    if (last?.kind === kind && last.isAfterWork === isAfterWork) last.actions.push(action);
    else parts.push({ kind, at_ms, isAfterWork, actions: [action] });
  }
  const workKinds: readonly InstructionKind[] =
    measures.equipment.length > 0 ? ['equipment'] : ['shutDownNodes', 'startNodes'];
  return parts.map(({ kind, at_ms, isAfterWork, actions }) => {
    const [text, reason = ''] = wordings[kind]({
      cluster,
      measures,
      movedFirst: step.movedFirst,
      actions,
      isAfterWork,
    });
    return { at_ms, text, reason, isStop: kind === 'stop', isWork: workKinds.includes(kind), actions };
  });
}
