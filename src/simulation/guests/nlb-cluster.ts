/** Network Load Balancing (NLB) clusters in virtual machines. */
import type { NlbCluster, VirtualMachine } from '../../model/elements';
import { networksBySwitch } from '../../model/virtual-switches';
import type { PropertyUpdate } from '../../run/recorder';
import { subjectOf, type NlbState } from '../../run/trace';
import { countWithVerb, formatState } from '../../util/text';
import { hasNetworkFaults, hasNoClusterNetwork } from '../questions/networks';
import { hostOf } from '../questions/nodes';
import { timings } from '../rules';
import { record, recordRefusal, type Engine, type NlbHost, type NlbRun } from '../state/engine';
import { cancel, schedule } from '../state/planning';
import type { MachineRun } from '../state/records';

type ServesAtStart = (machine: VirtualMachine) => boolean;

/** Checks whether the guest runs and has its network, or its host has any: other hosts and clients can reach it. */
function isReachable(engine: Engine, machine: MachineRun): boolean {
  if (machine.condition !== 'serving' || engine.cutOffMachines.has(machine)) return false;
  if (networksBySwitch(engine.cluster, machine.machine).length > 0) return true;
  const host = hasNetworkFaults(engine) ? hostOf(engine, machine) : undefined;
  return host === undefined || !hasNoClusterNetwork(engine, host);
}

/** Returns the last event about the guest, its workloads or the networks of the hosts. */
function lastEventOf({ networksChanged }: Engine, machine: MachineRun): number {
  return Math.max(networksChanged, ...[machine, ...machine.workloads].map(({ lastEvent }) => lastEvent ?? 0));
}

/** Creates the run of an NLB cluster from the state of its virtual machines at the start. */
export function nlbRun(engine: Engine, nlb: NlbCluster, position: number, servesAtStart: ServesAtStart): NlbRun {
  const machines = (nlb.values.members ?? []).map(({ key }) => engine.machines.get(key));
  const members = [...new Set(machines)].filter((machine) => machine !== undefined);
  return {
    nlb,
    position,
    subject: subjectOf('nlb_cluster', nlb.name),
    hosts: members.map((machine) => ({
      machine,
      state: servesAtStart(machine.machine) ? 'serving' : 'out',
      before: 'serving',
      detection: undefined,
    })),
    converging: undefined,
    lastEvent: 0,
  };
}

/** Checks whether the host answers requests: it belongs to the NLB cluster, and its guest and its workloads run. */
function answers(engine: Engine, { state, machine }: NlbHost): boolean {
  if ((state !== 'serving' && state !== 'draining') || !isReachable(engine, machine)) return false;
  return machine.workloads.every(
    ({ subject }) => engine.recorder.state.get('workload', subject.name, 'state') === 'serving',
  );
}

/** Returns the settings of an NLB cluster: its state, how many hosts answer and how many are needed. */
export function nlbSettings(engine: Engine, { nlb, subject, hosts }: NlbRun): readonly PropertyUpdate[] {
  const present = hosts.filter((host) => answers(engine, host)).length;
  const needed = nlb.values.minimum;
  const some: NlbState = present > 0 ? 'partial_online' : 'offline';
  const value = present >= needed ? 'serving' : some;
  return [
    { subject, property: 'state', value },
    { subject, property: 'present', value: present },
    { subject, property: 'needed', value: needed },
  ];
}

function recordHostEvent(
  engine: Engine,
  run: NlbRun,
  { machine }: NlbHost,
  cause: number | null,
  text: string,
): number {
  const { subject } = run;
  run.lastEvent = record(engine, {
    kind: 'membership',
    code: 'converging',
    subject,
    node: machine.subject.name,
    cause,
    text,
  });
  return run.lastEvent;
}

/** Applies the end of convergence: joining hosts answer requests, and drained hosts have left. */
function settleHost(host: NlbHost): void {
  const isSilent = host.state === 'silent';
  const state = isSilent ? host.before : host.state;
  if (state === 'draining') {
    cancel(host.detection);
    host.state = 'drained';
  } else if (state === 'joining' && isSilent) host.before = 'serving';
  else if (state === 'joining') host.state = 'serving';
}

/** Checks whether the others still count the host: one that failed counts until they have missed enough messages. */
function countsAsServing({ state, before }: NlbHost): boolean {
  return state === 'serving' || (state === 'silent' && before === 'serving');
}

function finishConvergence(engine: Engine, run: NlbRun, cause: number): void {
  for (const host of run.hosts) settleHost(host);
  const names = run.hosts.filter(countsAsServing).map(({ machine }) => machine.subject.name);
  const on = names.length === 0 ? 'no member is available' : `requests are distributed to ${names.join(', ')}`;
  run.lastEvent = record(engine, {
    kind: 'membership',
    code: 'converged',
    subject: run.subject,
    cause,
    text: `NLB cluster ${run.nlb.name} has converged: ${on}`,
    details: { hosts: names, rule: 'nlb-convergence' },
  });
}

/** Lets the NLB cluster converge after a change of membership; a convergence under way starts again. */
function converge(engine: Engine, run: NlbRun, cause: number): void {
  cancel(run.converging);
  run.converging = schedule(engine, timings.nlbConvergence, { class: 'timer' }, () => {
    engine.nlbClusters.markAffected(run.position);
    finishConvergence(engine, run, cause);
  });
}

function markSilent(host: NlbHost, before: NlbHost['before']): void {
  host.before = before;
  host.state = 'silent';
  host.detection = undefined;
}

/** Lets the others converge without a silent host once they have missed enough of its messages. */
function planDetection(engine: Engine, run: NlbRun, host: NlbHost): void {
  const cause = lastEventOf(engine, host.machine);
  const text = `NLB cluster ${run.nlb.name} converges: ${host.machine.subject.name} missed ${timings.nlbTolerance} heartbeats`;
  host.detection = schedule(engine, timings.nlbPeriod * timings.nlbTolerance, { class: 'membership' }, () => {
    engine.nlbClusters.markAffected(run.position);
    host.state = 'out';
    converge(engine, run, recordHostEvent(engine, run, host, cause, text));
  });
}

/**
 * Checks whether the host belongs to the NLB cluster and runs, whether or not others can reach it: it would miss their
 * messages.
 */
function listens({ state, machine }: NlbHost): boolean {
  return machine.condition === 'serving' && state !== 'drained';
}

/**
 * Detects silent hosts while another host listens. If none does, a paused host resumes where it was, as in a guest
 * cluster, and any other leaves without an event: no host is left to converge.
 */
function detectSilentHosts(engine: Engine, run: NlbRun): void {
  const silent = run.hosts.filter(({ state }) => state === 'silent');
  if (silent.length === 0) return;
  if (run.hosts.some(listens)) {
    for (const host of silent) if (!host.detection) planDetection(engine, run, host);
    return;
  }
  for (const host of silent) {
    cancel(host.detection);
    host.detection = undefined;
    if (host.machine.condition !== 'frozen') host.state = 'out';
  }
  if (run.hosts.every(({ state }) => state === 'out' || state === 'drained')) cancel(run.converging);
}

function rejoin(engine: Engine, run: NlbRun, host: NlbHost): void {
  const { machine } = host;
  host.state = 'joining';
  converge(
    engine,
    run,
    recordHostEvent(
      engine,
      run,
      host,
      lastEventOf(engine, machine),
      `${machine.subject.name} joins NLB cluster ${run.nlb.name}, which converges`,
    ),
  );
}

/** Applies the condition of a host's guest to the NLB cluster. */
function followHost(engine: Engine, run: NlbRun, host: NlbHost): void {
  const up = isReachable(engine, host.machine);
  switch (host.state) {
    case 'serving':
    case 'joining':
    case 'draining':
      if (!up) markSilent(host, host.state);
      return;
    case 'silent':
      if (!up) return;
      cancel(host.detection);
      host.state = host.before;
      return;
    case 'drained':
      // It stays drained until it starts again: a saved virtual machine is still drained when it is restored.
      if (host.machine.condition !== 'serving' && host.machine.condition !== 'frozen') host.state = 'out';
      return;
    case 'out':
      if (up) rejoin(engine, run, host);
  }
}

function reportAvailability(engine: Engine, run: NlbRun): void {
  const { state } = engine.recorder;
  const { subject, nlb, hosts } = run;
  const settings = nlbSettings(engine, run);
  if (settings.every(({ property, value }) => state.get('nlb_cluster', nlb.name, property) === value)) return;
  const from = state.get('nlb_cluster', nlb.name, 'state');
  const [to = from, present = 0] = settings.map(({ value }) => value);
  const count = `${String(present)} of its ${hosts.length} members are available, ${countWithVerb(nlb.values.minimum)} needed`;
  const verb =
    to === 'serving'
      ? from === to
        ? 'is still available'
        : 'is available'
      : `is unavailable (${formatState(String(to))})`;
  record(engine, {
    kind: 'workload',
    code: 'state_changed',
    subject,
    ...(from === to ? {} : { from: String(from), to: String(to) }),
    cause: Math.max(...hosts.map(({ machine }) => lastEventOf(engine, machine)), run.lastEvent),
    text: `NLB cluster ${nlb.name} ${verb}: ${count}`,
    sets: settings,
  });
}

/**
 * Follows an NLB cluster after each task: silent hosts are detected, returning hosts join, and a new state is reported.
 */
export function followNlbCluster(engine: Engine, run: NlbRun): void {
  for (const host of run.hosts) followHost(engine, run, host);
  detectSilentHosts(engine, run);
  reportAvailability(engine, run);
}

function membershipsOf(engine: Engine, machine: MachineRun): readonly { run: NlbRun; host: NlbHost }[] {
  return engine.nlbClusters
    .all()
    .flatMap((run) => run.hosts.filter((host) => host.machine === machine).map((host) => ({ run, host })));
}

function refuseDrain(engine: Engine, machine: MachineRun, cause: number, why: string): void {
  const { subject } = machine;
  const text = `${subject.name} ${why}, so it cannot be drained`;
  recordRefusal(engine, { kind: 'workload', subject, cause, text });
}

/** Drains a host (drainstop): it takes no new requests, and leaves once the others have converged without it. */
export function drainNlbHost(engine: Engine, machine: MachineRun, cause: number): void {
  const nlbClusters = membershipsOf(engine, machine);
  if (nlbClusters.length === 0) refuseDrain(engine, machine, cause, 'is not a member of an NLB cluster');
  for (const { run, host } of nlbClusters) {
    const { name } = machine.subject;
    if (host.state !== 'serving') {
      refuseDrain(engine, machine, cause, `receives no requests of NLB cluster ${run.nlb.name}`);
      continue;
    }
    engine.nlbClusters.markAffected(run.position);
    host.state = 'draining';
    const text = `${name} receives no new requests of NLB cluster ${run.nlb.name} and completes its current ones; the NLB cluster converges`;
    converge(engine, run, recordHostEvent(engine, run, host, cause, text));
  }
}

/** Ends the drain of a host. A host that is not drained stays as it is. */
export function startNlbHost(engine: Engine, machine: MachineRun, cause: number): void {
  const { subject } = machine;
  const nlbClusters = membershipsOf(engine, machine);
  if (nlbClusters.length === 0 || machine.condition !== 'serving') {
    const text = `${subject.name} is not a running member of an NLB cluster, so NLB cannot be started on it`;
    recordRefusal(engine, { kind: 'workload', subject, cause, text });
    return;
  }
  for (const { run, host } of nlbClusters) {
    if (host.state !== 'drained' && host.state !== 'draining') continue;
    engine.nlbClusters.markAffected(run.position);
    host.state = host.state === 'draining' ? 'serving' : 'joining';
    const text = `${subject.name} is started in NLB cluster ${run.nlb.name}, which converges`;
    converge(engine, run, recordHostEvent(engine, run, host, cause, text));
  }
}
