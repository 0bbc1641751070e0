/** Divides the actions for one element into parts, each of which becomes one or more steps. */
import { restartedRoles } from '../../../analysis/maintenance/role-moves';
import type { ActionId } from '../../../language/schema/actions';
import type { Cluster } from '../../../model/cluster';
import type { GuestCluster } from '../../../model/elements';
import { findGroup, guestOf, guestOfResource } from '../../../model/guest-clusters';
import { hasAvailabilityGroup } from '../../../model/replicas';
import type { TimedAction } from '../../../run/input';
import { subjectOf, targetOf, type Part, type WorkContext } from './context';

/** The kind of part that each action of a plan belongs to. All others switch equipment off or on. */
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
  'drain node': 'drain',
  'stop node': 'stopService',
  'resume node': 'resume',
  'drain nlb_host': 'drainNlb',
  'start nlb_host': 'startNlb',
  'stop cluster': 'stopCluster',
  'start cluster': 'startCluster',
  'shutdown node': 'shutDownNodes',
  'start node': 'startNodes',
  'shutdown array': 'handOver',
} as const satisfies Partial<Record<ActionId, string>>;

export type PartKind =
  (typeof kindsOfActions)[keyof typeof kindsOfActions] | 'restart' | 'failOver' | 'moveInGuest' | 'equipment';

export interface TimedPart extends Part {
  readonly kind: PartKind;
  /** From the start of the plan. */
  readonly at_ms: number;
}

const kindsByForm: ReadonlyMap<string, PartKind> = new Map(Object.entries(kindsOfActions));

/** The actions with which a role is shut down, moved and started. */
const restartKinds: ReadonlySet<PartKind> = new Set(['stop', 'move', 'start']);

function kindOf({ cluster }: WorkContext, restarted: ReadonlySet<string>, action: TimedAction): PartKind {
  const kind = kindsByForm.get(action.phrase.form) ?? 'equipment';
  if (restartKinds.has(kind) && restarted.has(targetOf(cluster, action))) return 'restart';
  const moved = kind === 'move' ? findGroup(cluster, subjectOf(action).toLowerCase()) : undefined;
  if (moved?.guestCluster) return 'moveInGuest';
  return moved && hasAvailabilityGroup(moved) ? 'failOver' : kind;
}

/** Returns the guest cluster of the role or resource that an action is about. */
export function guestOfAction(cluster: Cluster, action: TimedAction): GuestCluster | undefined {
  const key = subjectOf(action).toLowerCase();
  if (action.phrase.form === 'online resource') return guestOfResource(cluster, key);
  return action.phrase.form.endsWith(' group') ? guestOf(cluster, findGroup(cluster, key)) : undefined;
}

/** What starts later waits for what has started before it, and each restart for the one before. */
function continues(part: TimedPart, action: TimedAction): boolean {
  const [first] = part.actions;
  if (!first || guestOfAction(part.cluster, first) !== guestOfAction(part.cluster, action)) return false;
  if (part.kind === 'restart') return targetOf(part.cluster, first) === targetOf(part.cluster, action);
  if (part.kind === 'resume') return first.phrase.options.join() === action.phrase.options.join();
  return part.kind === 'start' ? first.time_ms === action.time_ms : part.kind !== 'moveInGuest';
}

/** A drain pauses its node by itself. */
function isPauseOfNextDrain(action: TimedAction, later: readonly TimedAction[]): boolean {
  if (action.phrase.form !== 'pause node') return false;
  const next = later.find(({ phrase }) => phrase.form !== 'pause node');
  return next?.phrase.form === 'drain node' && subjectOf(next) === subjectOf(action);
}

/** Returns the roles that can have failed on another node. Whether they have depends on the minute, so one step checks and moves them. */
export function rolesThatMayFail({ step }: WorkContext): readonly { readonly group: string; readonly to: string }[] {
  return step.offlineMoves.filter(({ group }) => !step.measures.stops.some(({ target }) => target.name === group));
}

export function partsOf(context: WorkContext): readonly TimedPart[] {
  const { plan, step } = context;
  const restarted = restartedRoles(step);
  const failing = rolesThatMayFail(context).map(({ group }) => group);
  const parts: (TimedPart & { readonly actions: TimedAction[] })[] = [];
  for (const [index, action] of step.actions.entries()) {
    const at_ms = action.time_ms - plan.start_ms;
    const isAfterWork = at_ms >= step.started_ms;
    const kind = kindOf(context, restarted, action);
    if (kind === 'move' && isAfterWork && failing.includes(subjectOf(action))) continue;
    if (kind === 'pause' && isPauseOfNextDrain(action, step.actions.slice(index + 1))) continue;
    const last = parts.at(-1);
    if (last?.kind === kind && last.isAfterWork === isAfterWork && continues(last, action)) last.actions.push(action);
    else parts.push({ ...context, kind, at_ms, isAfterWork, actions: [action] });
  }
  return parts;
}
