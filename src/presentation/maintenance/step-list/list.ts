/** The steps of a plan. The terminal, the page, the printed checklist and the script are four views of this list. */
import type { Maintenance } from '../../../analysis/maintenance/plan';
import type { Cluster } from '../../../model/cluster';
import { providersOfWitness } from '../../../model/needs/storage';
import { describeWorkElement } from '../reasons';
import { closingStep, powerOffChecks, preparationsOf, readinessChecks } from './checks';
import { stoppedMachines, subjectOf, type Part, type WorkContext } from './context';
import { equipmentChecks, equipmentSteps, forcedArraySteps, handOverSteps } from './equipment-steps';
import { drainNlbSteps, guestMoveSteps, guestRoleChecks, startNlbSteps, witnessWaits } from './guest-steps';
import {
  coreMoveSteps,
  disableServiceSteps,
  drainSteps,
  bootSteps,
  joinSteps,
  pauseSteps,
  resumeSteps,
  shutdownSteps,
  startClusterSteps,
  startNodeSteps,
  stopClusterSteps,
  stopServiceSteps,
} from './node-steps';
import { partsOf, type PartKind, type TimedPart } from './parts';
import { addWitnessSteps, removeWitnessSteps, restartWitnessSteps, voteSteps } from './quorum-steps';
import { failoverStep, primaryChecks, switchoverSteps } from './replica-steps';
import { failedRoleSteps, moveSteps, nodeOfMove, restartSteps, startSteps, stopSteps } from './role-steps';
import { stepOf, withChecks, type Step, type Task, type TimedStep } from './step';
import { offlineVolumeSteps, onlineVolumeSteps, storageModeSteps } from './storage-steps';

/** The steps for one element. */
export interface WorkSteps {
  readonly context: WorkContext;
  /** `site North`, `the cluster`. */
  readonly element: string;
  /** Until the work begins. */
  readonly down: readonly TimedStep[];
  /** How many of these need a cluster that runs. */
  readonly withCluster: number;
  readonly back: readonly TimedStep[];
}

export interface StepList {
  /** What to check and to have at hand before the first step. */
  readonly preparations: readonly Task[];
  readonly works: readonly WorkSteps[];
}

/** Returns the line between the steps before the work and those after it. */
export function describeTurn({ context, element }: WorkSteps): string {
  return context.plan.isPatchNight
    ? `The way back begins here, when ${context.step.host} has restarted.`
    : `Do the work on ${element} now. The way back begins here.`;
}

/** A failover that SQL Server refuses in the plan has no step. The check before the drain says what to do instead. */
function failOverSteps(part: Part): readonly Step[] {
  return part.actions.flatMap((action) => {
    const role = part.cluster.groups.get(subjectOf(action).toLowerCase());
    const to = nodeOfMove(part, action);
    return role && to !== '' ? failoverStep(part, `Fail ${role.name} over to ${to} in SQL Server`, role, to) : [];
  });
}

function pausedIn(parts: readonly TimedPart[]): readonly string[] {
  return parts.flatMap(({ kind, actions }) => (kind === 'pause' ? actions.map(subjectOf) : []));
}

/** The steps of each kind of action, with their checks, commands and waits. `all`: the parts on the same side of the work. */
const stepsOfKind: Readonly<Record<PartKind, (part: Part, all: readonly TimedPart[]) => readonly Step[]>> = {
  stop: stopSteps,
  start: startSteps,
  move: moveSteps,
  restart: restartSteps,
  giveVotes: (part) => voteSteps(part, 1),
  takeVotes: (part) => voteSteps(part, 0),
  removeWitness: removeWitnessSteps,
  addWitness: addWitnessSteps,
  switchOver: switchoverSteps,
  failOver: failOverSteps,
  moveInGuest: guestMoveSteps,
  drainNlb: drainNlbSteps,
  startNlb: startNlbSteps,
  pause: pauseSteps,
  drain: (part, all) => drainSteps(part, pausedIn(all)),
  stopService: stopServiceSteps,
  resume: resumeSteps,
  stopCluster: stopClusterSteps,
  startCluster: startClusterSteps,
  shutDownNodes: shutdownSteps,
  startNodes: startNodeSteps,
  handOver: handOverSteps,
  forceArray: forcedArraySteps,
  equipment: equipmentSteps,
};

function timed(at_ms: number, steps: readonly Step[]): readonly TimedStep[] {
  return steps.map((step) => ({ ...step, at_ms }));
}

function firstOf(parts: readonly TimedPart[], ...kinds: readonly PartKind[]): number {
  const index = parts.findIndex(({ kind }) => kinds.includes(kind));
  return index < 0 ? parts.length : index;
}

function takeDownSteps(context: WorkContext, parts: readonly TimedPart[]): Pick<WorkSteps, 'down' | 'withCluster'> {
  const firstHarm = firstOf(parts, 'stop', 'move', 'restart', 'drain', 'stopService', 'shutDownNodes');
  const firstDrain = firstOf(parts, 'drain', 'stopService', 'shutDownNodes');
  const firstEquipment = firstOf(parts, 'handOver', 'equipment');
  const firstOff = firstOf(parts, 'stopCluster', 'shutDownNodes', 'handOver', 'equipment');
  const steps = parts.map((part, index) => {
    const checks = [
      ...(index === firstHarm ? guestRoleChecks(context) : []),
      ...(index === firstDrain && !context.step.measures.stopsCluster ? primaryChecks(context) : []),
      ...(index === firstEquipment ? equipmentChecks(context) : []),
    ];
    const own = withChecks(checks, stepsOfKind[part.kind](part, parts));
    if (index !== firstOff) return timed(part.at_ms, own);
    const ofStorage = [...storageModeSteps(context, 'Enable'), ...offlineVolumeSteps(context)];
    return timed(part.at_ms, [
      ...coreMoveSteps(context),
      ...withChecks(powerOffChecks(context), [...ofStorage, ...own]),
    ]);
  });
  const end = context.step.measures.stopsCluster ? firstOff + 1 : parts.length;
  const withCluster = steps.slice(0, end).flat();
  const disabling = timed(parts[firstOff]?.at_ms ?? 0, disableServiceSteps(context));
  const down = withChecks(readinessChecks(context), [...withCluster, ...disabling, ...steps.slice(end).flat()]);
  return { down, withCluster: withCluster.length };
}

function lastOf(parts: readonly TimedPart[], ...kinds: readonly PartKind[]): number {
  return parts.findLastIndex(({ kind }) => kinds.includes(kind));
}

/** Returns the index of the first part with the steps for guests that end the work. */
function firstOfGuests({ step }: WorkContext, parts: readonly TimedPart[]): number {
  const count = step.guestSteps.after.filter(({ action }) => action !== 'wait_for_witness').length;
  const first = step.actions[step.actions.length - count];
  const index = parts.findIndex(({ actions }) => first && actions.includes(first));
  return index < 0 ? parts.length : index;
}

/** Checks whether the plan stops the virtual machine that serves the witness. */
function isWitnessStopped(context: WorkContext): boolean {
  const providers = providersOfWitness(context.cluster, context.cluster.quorum);
  return stoppedMachines(context).some((machine) => providers.includes(machine));
}

function bringBackSteps(context: WorkContext, parts: readonly TimedPart[]): readonly TimedStep[] {
  const { measures, booted_ms, returned_ms, guestSteps } = context.step;
  const poweredOn = lastOf(parts, 'equipment', 'startNodes') + 1;
  // What starts before the nodes are resumed does not wait until they have joined: they may need it for that.
  const resume =
    measures.nodes.length > 0 && !measures.stopsCluster ? parts.findIndex(({ kind }) => kind === 'resume') : -1;
  const joined = Math.max(resume, poweredOn, lastOf(parts, 'startCluster', 'forceArray') + 1);
  const resumed = Math.max(joined, resume + 1);
  const withWitness = isWitnessStopped(context) ? parts.length : resumed;
  const stepsBefore = (index: number): readonly Step[] => [
    ...(index === poweredOn && joined > poweredOn ? bootSteps(context) : []),
    ...(index === joined ? [...joinSteps(context), ...storageModeSteps(context, 'Disable')] : []),
    ...(index === resumed ? [...onlineVolumeSteps(context), ...failedRoleSteps(context)] : []),
    ...(index === withWitness ? restartWitnessSteps(context) : []),
    ...(index === firstOfGuests(context, parts) ? witnessWaits(guestSteps.after).map((wait) => stepOf(wait)) : []),
  ];
  const timeBefore = (index: number): number => {
    const earliest_ms = Math.max(booted_ms, parts[index - 1]?.at_ms ?? 0);
    return Math.min(earliest_ms, parts[index]?.at_ms ?? Infinity);
  };
  return [
    ...parts.flatMap((part, index) => [
      ...timed(timeBefore(index), stepsBefore(index)),
      ...timed(part.at_ms, stepsOfKind[part.kind](part, parts)),
    ]),
    ...timed(timeBefore(parts.length), stepsBefore(parts.length)),
    ...timed(Math.max(returned_ms, timeBefore(parts.length)), [closingStep(context)]),
  ];
}

/** Windows Server 2008 has no cmdlets for clusters, so only the commands for guests remain. */
function withoutCmdlets<Own extends Task>(task: Own): Own {
  return task.answer === undefined ? { ...task, commands: [], script: [] } : task;
}

export function stepListOf(cluster: Cluster, plan: Maintenance): StepList {
  const forRelease = cluster.version === '2008' ? withoutCmdlets : <Own extends Task>(task: Own): Own => task;
  const stepForRelease = (step: TimedStep): TimedStep => ({
    ...forRelease(step),
    checks: step.checks.map(forRelease),
    waits: step.waits.map(forRelease),
  });
  const works = plan.steps.map((step): WorkSteps => {
    const context = { cluster, plan, step };
    const parts = partsOf(context);
    const { down, withCluster } = takeDownSteps(
      context,
      parts.filter(({ isAfterWork }) => !isAfterWork),
    );
    const back = bringBackSteps(
      context,
      parts.filter(({ isAfterWork }) => isAfterWork),
    );
    const element = describeWorkElement(cluster, step.measures.element);
    return { context, element, withCluster, down: down.map(stepForRelease), back: back.map(stepForRelease) };
  });
  return { preparations: works.length > 0 ? preparationsOf(cluster, plan).map(forRelease) : [], works };
}
