/** The reason of each outage of a run, taken from its events. */

import { isAvailable } from '../../run/outages';
import { candidatesOf } from '../../run/placements';
import {
  causesOf,
  eventOf,
  subjectKey,
  type Outage,
  type Rejection,
  type Run,
  type Subject,
  type TraceEvent,
} from '../../run/trace';
import type { RuleId } from '../../simulation/rules';
import type { Loss } from '../failures/losses';
import { mostInformative, type DownReason } from '../failures/reasons';
import type { Service } from '../failures/services';
import type { FailureOutcome } from '../failures/simulator';

/** Why something stays down, or how its last outage ended. */
export type OutageReason =
  /** `loss` is undefined for an application. `preemptedBy`: the role that has taken its memory. */
  | { readonly kind: 'down'; readonly loss: Loss | undefined; readonly preemptedBy: string | undefined }
  /** An action has stopped it, or made it fail, and it stays down for no other reason. */
  | { readonly kind: 'stopped'; readonly action: TraceEvent }
  /** The run ends before the outage does, and more would have happened. */
  | { readonly kind: 'open' }
  | {
      readonly kind: 'interrupted';
      /** It kept running, but clients could not use it. */
      readonly unreachable: Outage['reason'];
      /** The later action that ended the outage, such as a repair. */
      readonly awaitedAction: TraceEvent | undefined;
      /** The restart of a resource after its retry period that ended the outage, and the last repair before it. */
      readonly retry: { readonly restart: TraceEvent; readonly repair: TraceEvent | undefined } | undefined;
      readonly preemptedBy: string | undefined;
      /** Why no node took its role at first. */
      readonly rejection: Rejection | undefined;
      readonly wasUnmonitored: boolean;
      /** It is an application, and was down with its virtual machine. */
      readonly followsMachine: boolean;
      /** Other roles had to be stopped for it first. */
      readonly hasPreempted: boolean;
      /** It is a guest cluster, and had stopped. */
      readonly lostQuorum: boolean;
      /** The action that stopped it, if the outage had begun before. */
      readonly laterFailure: TraceEvent | undefined;
      /** Its new owner; undefined if it stayed on its node. */
      readonly movedTo: string | undefined;
    };

/** Returns the id of the action that an event records, such as `fail node`; undefined for other events. */
export function formOf({ input }: Run, { kind, text }: TraceEvent): string | undefined {
  return kind === 'action' ? input.actions.find((action) => action.text === text)?.phrase.form : undefined;
}

/** The cluster does not start again what one of these actions has stopped. */
export const stoppingForms: ReadonlySet<unknown> = new Set([
  'offline group',
  'offline resource',
  'stop virtual_machine',
  'save virtual_machine',
  'drain nlb_host',
]);

export const startingForms: ReadonlySet<unknown> = new Set([
  'online group',
  'online resource',
  'start virtual_machine',
]);

/** Failures inside a role or virtual machine. The reasons of verdicts do not know them, because these are about hardware. */
const failingForms: ReadonlySet<unknown> = new Set(['fail resource', 'crash virtual_machine', 'fail workload']);

/** Actions that take something away. The end of an outage can follow from one, but it is not what the service waited for. */
const disruptingForms = /^(?:fail|crash|isolate|disconnect|partition|(?:stop|shutdown|restart) node)\b/;

/** The reasons that are given for want of a better one. */
const vagueReasons: ReadonlySet<DownReason> = new Set<DownReason>(['dependency', 'already_tried']);

/** Returns the events that place or change each subject, by its kind and name. */
function eventsBySubject({ events }: Run): ReadonlyMap<string, readonly TraceEvent[]> {
  const found = new Map<string, TraceEvent[]>();
  const add = (subject: Subject, event: TraceEvent): void => {
    const own = found.get(subjectKey(subject));
    if (!own) found.set(subjectKey(subject), [event]);
    else if (own.at(-1) !== event) own.push(event);
  };
  for (const event of events) {
    if (event.kind === 'placement') add(event.subject, event);
    for (const { subject } of event.changes) add(subject, event);
  }
  return found;
}

function changeIn({ changes }: TraceEvent, { kind, name }: Subject, property: string) {
  return changes.find((one) => one.property === property && one.subject.kind === kind && one.subject.name === name);
}

function isPreemption({ kind, details }: TraceEvent): boolean {
  return kind === 'placement' && details?.['rule'] === ('preempt-lowest-first' satisfies RuleId);
}

/** Returns the name of the role for which an event preempts its own; undefined for other events. */
export function preemptorIn({ events }: Run, event: TraceEvent): string | undefined {
  const cause = eventOf(events, event.cause ?? 0);
  if (!cause || !isPreemption(cause) || cause.subject.name === event.subject.name) return undefined;
  return changeIn(event, event.subject, 'status')?.after === 'queued' ? cause.subject.name : undefined;
}

interface Explained {
  readonly subject: Subject;
  readonly service: Service | undefined;
  readonly outages: readonly Outage[];
}

export interface ReasonFinder {
  readonly reasonOf: (affected: Explained) => OutageReason;
  /** Checks whether an action has ended an outage that no administrator had ordered. */
  readonly endsOutageOfFailure: (action: TraceEvent) => boolean;
}

/** The first question reads all events. */
export function createReasonFinder({ run, lossOf }: FailureOutcome, isCutShort: boolean): ReasonFinder {
  let bySubject: ReadonlyMap<string, readonly TraceEvent[]> | undefined;
  const actions = run.events.filter(({ kind }) => kind === 'action');
  const during = (subject: Subject, { from_ms, to_ms }: Outage): readonly TraceEvent[] =>
    ((bySubject ??= eventsBySubject(run)).get(subjectKey(subject)) ?? []).filter(
      ({ time_ms }) => from_ms <= time_ms && time_ms <= (to_ms ?? Infinity),
    );
  const actionBehind = (event: TraceEvent | undefined): TraceEvent | undefined =>
    event && causesOf(run.events, event).find(({ kind }) => kind === 'action');
  const beginningOf = (outage: Outage): TraceEvent | undefined =>
    during(outage.subject, outage).find((event) => {
      const change = changeIn(event, outage.subject, 'state');
      return change ? !isAvailable(change.after) : changeIn(event, outage.subject, 'reachable')?.after === false;
    });
  const endOf = (outage: Outage): TraceEvent | undefined =>
    during(outage.subject, outage).findLast(
      (event) =>
        event.time_ms === outage.to_ms &&
        (changeIn(event, outage.subject, 'state') ?? changeIn(event, outage.subject, 'reachable')),
    );
  const preemptorOf = (service: Service | undefined, outage: Outage): string | undefined =>
    service?.group &&
    during({ kind: 'group', name: service.group.name }, outage)
      .flatMap((event) => preemptorIn(run, event) ?? [])
      .at(-1);
  const retryBehind = (end: TraceEvent | undefined, { from_ms }: Outage) => {
    const restart = (end ? causesOf(run.events, end) : []).find(
      ({ time_ms, details }) => time_ms > from_ms && details?.['rule'] === ('retry-series' satisfies RuleId),
    );
    if (!restart) return undefined;
    const last = actions.findLast(({ id, time_ms }) => id < restart.id && time_ms > from_ms);
    return { restart, repair: last && /^(?:repair|connect)\b/.test(formOf(run, last) ?? '') ? last : undefined };
  };

  const whyStaysDown = (service: Service | undefined, outage: Outage): OutageReason => {
    if (isCutShort) return { kind: 'open' };
    const loss = service && lossOf(service);
    const why = loss?.why ?? 'dependency';
    const isVague = vagueReasons.has(why) || (why === 'memory' && !service?.group);
    const cause = actionBehind(beginningOf(outage));
    const own = [outage.subject, ...(service?.group ? [service.group, ...service.group.resources] : [])];
    const order = actions.findLast(
      (event) =>
        (stoppingForms.has(formOf(run, event)) || startingForms.has(formOf(run, event))) &&
        [...own, cause?.subject].some((one) => one?.name === event.subject.name),
    );
    if (order && stoppingForms.has(formOf(run, order)) && (order === cause || isVague))
      return { kind: 'stopped', action: order };
    // A virtual machine that is not clustered can also have crashed while it was cut off already.
    const later = actions.filter((one) => one.time_ms >= outage.from_ms && one.subject.name === outage.subject.name);
    const failure = [cause, ...(service?.group ? [] : later)].find((one) => one && failingForms.has(formOf(run, one)));
    if (failure && isVague) return { kind: 'stopped', action: failure };
    return { kind: 'down', loss, preemptedBy: why === 'memory' ? preemptorOf(service, outage) : undefined };
  };

  const howItEnded = (service: Service | undefined, outage: Outage): OutageReason => {
    const role: Subject | undefined = service?.group && { kind: 'group', name: service.group.name };
    const events = role ? during(role, outage) : [];
    const changes = (property: string) => events.flatMap((event) => (role && changeIn(event, role, property)) ?? []);
    const rejected = events.findLast(
      (event) => event.kind === 'placement' && !candidatesOf(event).some(({ chosen }) => chosen),
    );
    const statuses = changes('status').map(({ after }) => after);
    const hasWaited = statuses.includes('queued') || statuses.includes('anti_affinity_conflict');
    const owners = changes('owner');
    const [before, after] = [owners[0]?.before, owners.at(-1)?.after];
    const laterActionBehind = (event: TraceEvent | undefined): TraceEvent | undefined => {
      const action = actionBehind(event);
      const isLater = action && action.time_ms > outage.from_ms && action !== actionBehind(beginningOf(outage));
      return isLater ? action : undefined;
    };
    const end = endOf(outage);
    const [action, retry] = [laterActionBehind(end), retryBehind(end, outage)];
    const stop =
      outage.subject.kind === 'guest_cluster'
        ? during(outage.subject, outage).find((event) => changeIn(event, outage.subject, 'state')?.after === 'stopped')
        : undefined;
    return {
      kind: 'interrupted',
      unreachable: outage.reason,
      awaitedAction: action && !retry && !disruptingForms.test(formOf(run, action) ?? '') ? action : undefined,
      retry,
      preemptedBy: preemptorOf(service, outage),
      rejection: rejected && hasWaited ? mostInformative(candidatesOf(rejected)) : undefined,
      followsMachine:
        outage.subject.kind === 'workload' &&
        during(outage.subject, outage).some((event) =>
          causesOf(run.events, event).some(({ subject, to }) => subject.kind === 'virtual_machine' && to === 'serving'),
        ),
      hasPreempted: events.some(isPreemption),
      wasUnmonitored: statuses.includes('unmonitored'),
      lostQuorum: stop !== undefined,
      laterFailure: laterActionBehind(stop),
      movedTo: typeof after === 'string' && after !== before ? after : undefined,
    };
  };

  return {
    reasonOf: ({ service, outages }) => {
      const last = outages.reduce((_, later) => later);
      return last.to_ms === null ? whyStaysDown(service, last) : howItEnded(service, last);
    },
    endsOutageOfFailure: (action) =>
      run.outages.some((outage) => {
        if (actionBehind(endOf(outage)) !== action) return false;
        const cause = actionBehind(beginningOf(outage));
        return !cause || !stoppingForms.has(formOf(run, cause));
      }),
  };
}
