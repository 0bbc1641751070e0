/** A recovery in words and commands: its steps, and the way back. The panel, `simulate`, the runbook and the report show these. */
import type { Service } from '../../analysis/failures/services';
import type { Recovery } from '../../analysis/recovery/recovery';
import { failuresInEffect } from '../../analysis/recovery/repairs';
import { commentText, literal } from '../../interchange/export/powershell/text';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { isAvailabilityGroup, type AvailabilityGroup } from '../../model/elements';
import { findGroup, guestOf } from '../../model/guest-clusters';
import { hasAvailabilityGroup } from '../../model/replicas';
import type { TimedAction } from '../../run/input';
import { endState, type ClusterState } from '../../run/state';
import { replicaSubject } from '../../run/subjects';
import type { Run } from '../../run/trace';
import type { ForcedFailover, Intervention, StartedNode } from '../../simulation/cluster/interventions';
import { distinct, groupBy } from '../../util/arrays';
import { formatSome, paragraph } from '../../util/text';
import { withVerb } from '../result/headline';
import { forceGroupInstruction, groupFailbackInstructions, resumeInstructions } from './availability-groups';
import { diskFailbackInstructions, forceDiskInstruction, saveWritesInstruction } from './disks';
import { inPowerShell, instruction, onElement, type Instruction } from './instruction';
import { forceQuorumInstruction, rejoinInstructions, voteInstructions } from './quorum';
import { describeLostWitness, witnessInstructions } from './witness';

/** What restores the design after the repair. These steps are not simulated; there can be none. */
interface WayBack {
  readonly title: string;
  readonly steps: readonly Instruction[];
}

export interface RecoveryInstructions {
  /** One for each step of the recovery, in their order. */
  readonly steps: readonly Instruction[];
  readonly wayBack: WayBack;
}

function replicaState(state: ClusterState, replicated: string, holder: string) {
  return state.get('replica', replicaSubject(replicated, holder).name, 'state');
}

function isPrimary(state: ClusterState, replicated: string, holder: string): boolean {
  return replicaState(state, replicated, holder) === 'primary';
}

/** Returns the availability group of a failover; undefined for a disk. */
function groupOf({ resources }: Cluster, { of, name }: ForcedFailover): AvailabilityGroup | undefined {
  const resource = of === 'disk' ? undefined : resources.get(name.toLowerCase());
  return resource && isAvailabilityGroup(resource) ? resource : undefined;
}

/** `member`: a node of the running cluster; undefined if there is none. */
function startNodeInstruction(cluster: Cluster, { node, state }: StartedNode, member = node): Instruction {
  const precondition = `Only if the work for which ${node} was ${state} is finished.`;
  if (state === 'shut down')
    return instruction({ title: `Switch ${node} on`, precondition, note: 'Its cluster service starts with Windows.' });
  const isQuarantined = state === 'quarantined';
  const start = `Start-ClusterNode -Name ${literal(node)}${isQuarantined ? ' -ClearQuarantine' : ''}`;
  return instruction({
    title: isQuarantined ? `End the quarantine of ${node}` : `Start the cluster service on ${node}`,
    precondition: isQuarantined
      ? `Remove the cause first: ${node} has left the cluster several times within an hour.`
      : `${precondition} If it is off, switch it on first.`,
    ...inPowerShell(cluster.version, member, [start]),
  });
}

function startRoleInstruction(cluster: Cluster, role: string, recovered: ClusterState): Instruction {
  const version = guestOf(cluster, findGroup(cluster, role.toLowerCase()))?.values.version ?? cluster.version;
  const owner = String(recovered.get('group', role, 'owner') ?? 'a node that is Up');
  return instruction({
    title: `Bring ${role} online`,
    precondition: `If ${role} has failed, remove the cause first. If it was taken offline, make sure that it may run again.`,
    ...inPowerShell(version, owner, [onElement('Start', 'ClusterGroup', role)]),
  });
}

function startMachineInstruction({ version, nodes, virtualMachines }: Cluster, machine: string): Instruction {
  const title = `Start ${machine}`;
  const host = nodes.get(virtualMachines.get(machine.toLowerCase())?.values.host?.key)?.name ?? 'its host';
  // Hyper-V has cmdlets from 2012 on.
  if (version === '2008' || version === '2008R2')
    return instruction({ title, note: `Start it in Hyper-V Manager on ${host}.` });
  return instruction({ title, ...inPowerShell(version, host, [onElement('Start', 'VM', machine)]) });
}

function stepInstruction(cluster: Cluster, step: Intervention, failed: ClusterState, recovered: ClusterState) {
  const member = cluster.nodes.all.find(({ name }) => failed.get('node', name, 'state') === 'up')?.name;
  switch (step.kind) {
    case 'force quorum':
      return forceQuorumInstruction(cluster, step);
    case 'force failover': {
      const group = groupOf(cluster, step);
      return group ? forceGroupInstruction(group, step) : forceDiskInstruction(cluster, step);
    }
    case 'start node':
      return startNodeInstruction(cluster, step, member);
    case 'resume node':
      return instruction({
        title: `Resume ${step.node}`,
        precondition: `Only if the work for which ${step.node} was paused is finished.`,
        ...inPowerShell(cluster.version, step.node, [`Resume-ClusterNode -Name ${literal(step.node)}`]),
      });
    case 'online group':
      return startRoleInstruction(cluster, step.role, recovered);
    case 'start virtual_machine':
      return startMachineInstruction(cluster, step.machine);
  }
}

/** Returns the instructions that move availability groups, disks and other roles back to where they were at first. */
function failbackInstructions(cluster: Cluster, first: ClusterState, now: ClusterState): readonly Instruction[] {
  const ofGroups = cluster.resources.all.filter(isAvailabilityGroup).flatMap((group) => {
    const [to, from] = [first, now].map((state) =>
      group.replicas.find(({ name }) => isPrimary(state, group.name, name)),
    );
    return from && to && from !== to ? groupFailbackInstructions(group, from.name, to.name) : [];
  });
  const reversed = cluster.disks.all.filter(({ name, replica }) => replica && isPrimary(now, name, replica.name));
  const byStorage = groupBy(reversed, ({ values }) => values.storage?.key);
  const ofDisks = [...byStorage.values()].flatMap((disks) => diskFailbackInstructions(cluster, disks));
  const moved = cluster.groups.all.filter((group) => {
    const [before, after] = [first, now].map((state) => state.get('group', group.name, 'owner'));
    const hasMovedWithDisk = reversed.some(({ key }) => cluster.diskResources.get(key)?.group === group.key);
    return before !== null && before !== after && !hasAvailabilityGroup(group) && !hasMovedWithDisk;
  });
  const ofRoles = instruction({
    title: `Return ${formatSome(moved.map(({ name }) => name))} to where ${moved.length === 1 ? 'it' : 'they'} ran`,
    loss: 'A move interrupts a role, unless it is a live migration.',
    note: 'In Failover Cluster Manager, move each role that has not returned by itself.',
  });
  return [...ofGroups, ...ofDisks, ...(moved.length > 0 ? [ofRoles] : [])];
}

function wayBackSteps(cluster: Cluster, recovered: Run, steps: readonly Intervention[]): readonly Instruction[] {
  const quorum = steps.findLast((step) => step.kind === 'force quorum');
  const lastOfEach = new Map(steps.filter((step) => step.kind === 'force failover').map((step) => [step.name, step]));
  const failovers = [...lastOfEach.values()];
  if (!quorum && failovers.length === 0) return [];
  const now = endState(recovered);
  const unsent = failovers.filter(
    ({ of, name, from, risk }) => of === 'disk' && risk !== undefined && replicaState(now, name, from) === 'outdated',
  );
  return [
    ...[...groupBy(unsent, ({ from }) => from).values()].map(saveWritesInstruction),
    ...(quorum ? rejoinInstructions(cluster, quorum, now) : []),
    ...failovers.flatMap((step) => {
      const group = groupOf(cluster, step);
      return group ? resumeInstructions(group, step, failuresInEffect(recovered).length === 0) : [];
    }),
    ...failbackInstructions(cluster, recovered.initial, now),
    ...witnessInstructions(cluster, now),
    ...(quorum ? voteInstructions(cluster, quorum) : []),
  ];
}

/** Returns what a failure has taken away. */
function formatLost({ phrase: { form, verb, arguments: slots } }: TimedAction): string {
  if (form === 'fail witness') return 'the witness';
  if (form === 'disconnect site') return 'the link';
  if (verb !== 'fail') return 'the connection';
  return slots.flatMap(({ words }) => words.map(({ text }) => text)).join(' on ');
}

function wayBackTitle(run: Run): string {
  const names = distinct(failuresInEffect(run).map(formatLost));
  if (names.length === 0) return 'The way back';
  return commentText(`When ${formatSome(names)} ${names.length === 1 ? 'is' : 'are'} back`);
}

/** Maximum number of steps that are named. What is back before the first of them is listed with it. */
const maxReturns = 3;

/** Returns the virtual machines that are turned off in a run because their storage was away for too long. */
function turnedOffIn({ events }: Run): ReadonlySet<string> {
  return new Set(events.filter(({ code }) => code === 'turned_off').map(({ subject }) => subject.name));
}

/** Says which virtual machines only return that fast while they are paused; none if no later step would take longer. */
function describePauseLimits(cluster: Cluster, run: Run, recovery: Recovery, maxNames?: number): readonly string[] {
  const [without, withSteps] = [turnedOffIn(run), turnedOffIn(recovery.run)];
  const resumed = recovery.restores.filter(({ name }) => without.has(name) && !withSteps.has(name));
  const limitOf = ({ name }: Service): number =>
    cluster.virtualMachines.get(name.toLowerCase())?.values.automatic_critical_error_action_timeout ?? 0;
  return [...groupBy(resumed, limitOf)].map(
    ([limit_ms, some]) =>
      `after a pause of ${formatRounded(limit_ms)}, ${withVerb(some, 'is', 'are', maxNames)} turned off and must boot first`,
  );
}

/** Returns `A is back 3 min after step 1; B is back with step 2`. `run`: without the steps. `maxNames`: as in {@link withVerb}. */
export function describeReturn(cluster: Cluster, run: Run, recovery: Recovery, maxNames?: number): string {
  const { restores, steps, back_ms } = recovery;
  const timeOf = (service: Service): number => back_ms.get(service) ?? 0;
  const stepOf = (service: Service): number => steps.findLastIndex(({ action }) => action.time_ms <= timeOf(service));
  const indexes = distinct(restores.map(stepOf)).toSorted((one, other) => one - other);
  const firstNamed = indexes.at(-maxReturns) ?? 0;
  const byStep = groupBy(
    restores.toSorted((one, other) => stepOf(one) - stepOf(other)),
    (one) => Math.max(firstNamed, stepOf(one)),
  );
  const parts = [...byStep].map(([index, some]) => {
    const start_ms = steps[index]?.action.time_ms ?? 0;
    const wait_ms = some.reduce((max, one) => Math.max(max, timeOf(one) - start_ms), 0);
    const when = wait_ms === 0 ? 'with' : `${formatRounded(wait_ms)} after`;
    return `${withVerb(some, 'is', 'are', maxNames)} back ${when} ${steps.length > 1 ? `step ${index + 1}` : 'the step'}`;
  });
  return [...parts, ...describePauseLimits(cluster, run, recovery, maxNames)].join('; ');
}

/** Returns the way back from the forced steps of a run that has them all. */
export function describeWayBack(cluster: Cluster, recovered: Run, steps: readonly Intervention[]): WayBack {
  return { title: wayBackTitle(recovered), steps: wayBackSteps(cluster, recovered, steps) };
}

/** Puts a recovery into words. `run`: the run in which services stay down, without the steps. */
export function describeRecovery(cluster: Cluster, run: Run, recovery: Recovery): RecoveryInstructions {
  const [failed, recovered] = [endState(run), endState(recovery.run)];
  const { steps } = recovery;
  const quorum = steps.find(({ kind }) => kind === 'force quorum');
  const witness = describeLostWitness(cluster, recovered, quorum !== undefined);
  return {
    steps: steps.map((step) => {
      const one = stepInstruction(cluster, step, failed, recovered);
      return step === (quorum ?? steps.at(-1)) ? instruction({ ...one, note: paragraph(one.note, witness) }) : one;
    }),
    wayBack: describeWayBack(cluster, recovery.run, steps),
  };
}
