/** What has to hold for the plan that takes one element out of service. */
import { faultAction } from '../../../src/analysis/failures/faults';
import { findService, type Service } from '../../../src/analysis/failures/services';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { alternativesByTarget } from '../../../src/analysis/maintenance/dependents';
import type { MaintenanceRun } from '../../../src/analysis/maintenance/plan';
import { actionAt, isGroupOnline, ownerOf } from '../../../src/analysis/maintenance/plan-run';
import { simulateMaintenance } from '../../../src/analysis/maintenance/plan-runs';
import { controllerTargets, targetsNeededBy } from '../../../src/analysis/maintenance/stop-order';
import type { WorkElement } from '../../../src/analysis/maintenance/work-element';
import { enforcedClasses } from '../../../src/model/affinity';
import { membersBehind } from '../../../src/model/applications';
import type { Cluster } from '../../../src/model/cluster';
import type { Server, VirtualMachine } from '../../../src/model/elements';
import { allGroups, membersOf } from '../../../src/model/guest-clusters';
import { domainControllersOf } from '../../../src/model/needs/needs';
import { ownProviders } from '../../../src/model/needs/storage';
import { dataLossIn } from '../../../src/run/data-loss';
import { endState } from '../../../src/run/state';
import type { Outage, Run, TraceEvent } from '../../../src/run/trace';
import { priorities } from '../../../src/simulation/rules';
import { runToEnd } from '../../../src/util/slices';

const hour_ms = 3_600_000;
const work_ms = 4 * hour_ms;

function servicesWith(cluster: Cluster, { outages }: Run, test: (outage: Outage) => boolean): readonly Service[] {
  return outages.filter(test).flatMap(({ subject }) => findService(cluster, subject) ?? []);
}

function priorityOf({ group }: Service): number {
  return group ? priorities[group.values.priority] : Infinity;
}

/** What something else needs comes first in its priority, or in that of its user. A domain controller comes before all. */
function claimOf(cluster: Cluster, service: Service): number {
  const { guestClusters, nlbClusters, applications, groups } = cluster;
  if (service.group && controllerTargets(cluster).includes(service.group)) return Infinity;
  const members = [...guestClusters.all, ...nlbClusters.all, ...applications.all].flatMap((owner) => [
    ...membersBehind(cluster, owner),
  ]);
  const isMember = members.some((member) => member === service.machine);
  const users = groups.all.filter((group) =>
    targetsNeededBy(cluster, group).some((needed) => needed === service.group),
  );
  const inherited = users.map(({ values }) => priorities[values.priority]);
  return Math.max(priorityOf(service), ...inherited) + Number(isMember || users.length > 0);
}

/** Without a plan, the element is just switched off, as if it had failed. */
function needlessStops(
  simulator: FailureSimulator,
  element: WorkElement,
  plan: MaintenanceRun,
  off: readonly Service[],
) {
  const { cluster, services } = simulator;
  if (!element.fault) return [];
  const unplanned = simulator.run([faultAction(element.fault, plan.start_ms)]);
  const affected = servicesWith(cluster, unplanned, ({ to_ms }) => (to_ms ?? Infinity) >= plan.start_ms);
  const moved = plan.updates.flatMap(({ moves }) => moves.map(({ machine }) => machine));
  const claims = services.filter(({ name }) => moved.includes(name)).map((service) => claimOf(cluster, service));
  const highestMoved = Math.max(...claims);
  const isRedundant = ({ group }: Service): boolean => group !== undefined && alternativesByTarget(cluster).has(group);
  const preempted = off.filter((service) => priorityOf(service) - Number(isRedundant(service)) < highestMoved);
  // What needs a preempted role is off with it.
  const followsPreempted = (service: Service): boolean =>
    preempted.length > 0 &&
    !plan.updates.some(({ measures }) =>
      measures.stops.some(({ target, why }) => target === service.group && why === 'preempted'),
    );
  return off.filter(
    (service) => !affected.includes(service) && !preempted.includes(service) && !followsPreempted(service),
  );
}

/**
 * Returns what is down after each role was stopped and started once, without any other work. A role that needs longer than its
 * pending timeout, or a name without a domain controller, runs at the start of a design but never starts again.
 */
function lostByRestart(simulator: FailureSimulator): readonly Service[] {
  const { cluster } = simulator;
  const atRest = endState(simulator.atRest.run);
  const roles = allGroups(cluster).filter((role) => isGroupOnline(atRest, role));
  const paused = cluster.nodes.all.filter(
    ({ name, values }) => values.state === 'paused' && roles.some((role) => ownerOf(atRest, role) === name),
  );
  const resumes = paused.map(({ name }) => actionAt(hour_ms / 2, `resume node "${name}"`));
  const orders = roles.flatMap(({ name }, index) => [
    actionAt((index + 1) * hour_ms, `offline group "${name}"`),
    actionAt((index + 1) * hour_ms + 300_000, `online group "${name}"`),
  ]);
  const lost = servicesWith(cluster, simulator.run([...resumes, ...orders]), ({ to_ms }) => to_ms === null);
  // Of two roles that have no way to run apart, the order of their starts decides which stays down.
  const classesOf = ({ group }: Service): readonly string[] => (group ? enforcedClasses(cluster)(group) : []);
  const contested = lost.flatMap(classesOf);
  return [
    ...lost,
    ...simulator.services.filter((service) => classesOf(service).some((name) => contested.includes(name))),
  ];
}

/** A guest cluster without roles has nothing to stop. */
function canBeStopped({ guestClusters }: Cluster, { kind, name }: Service): boolean {
  return kind !== 'guest_cluster' || guestClusters.get(name.toLowerCase())?.groups.length !== 0;
}

/** A member of a guest cluster that is only cut off from clients may keep running, because its vote can be needed. */
function isVotingMember(cluster: Cluster, { subject, waits }: Outage): boolean {
  const members = cluster.guestClusters.all.flatMap((guest) => membersOf(cluster, guest));
  return members.some(({ name }) => name === subject.name) && waits.every(({ why }) => why === 'cut_off');
}

function violationsOf(simulator: FailureSimulator, element: WorkElement, plan: MaintenanceRun): readonly string[] {
  const { cluster } = simulator;
  const run = simulator.run(plan.run.input.actions);
  const [step] = plan.updates;
  if (!step) return ['the plan has no step'];
  const lastsForTheWork = ({ from_ms, to_ms }: Outage): boolean =>
    from_ms < step.started_ms && (to_ms ?? Infinity) >= step.started_ms;
  const off = servicesWith(cluster, run, lastsForTheWork);
  const late = servicesWith(
    cluster,
    run,
    (outage) => lastsForTheWork(outage) && outage.from_ms >= step.drained_ms && !isVotingMember(cluster, outage),
  );
  // A role with automatic failback tries to return without any action.
  const isRefusedAction = ({ code, time_ms, subject }: TraceEvent): boolean =>
    code === 'refused' &&
    time_ms >= step.from_ms &&
    !(time_ms >= step.started_ms && cluster.groups.get(subject.name.toLowerCase())?.values.auto_failback);
  const isSpare = (service: Service): boolean =>
    plan.interrupted.some((outage) => outage.service === service && outage.isSpareController);
  const down = servicesWith(cluster, run, ({ to_ms }) => to_ms === null);
  const neverStarting = down.length > 0 ? lostByRestart(simulator) : [];
  const count = (form: string): number => step.actions.filter(({ phrase }) => phrase.form === form).length;
  const name = (what: string) => (service: Service) => `${what}: ${service.name}`;
  return [
    ...(run.events.length === plan.run.events.length ? [] : ['simulate does not repeat the run']),
    ...run.events.filter(isRefusedAction).map(({ text }) => `refused: ${text}`),
    ...dataLossIn(run).map(({ text }) => `data: ${text}`),
    ...down.filter((service) => !neverStarting.includes(service)).map(name('stays down')),
    ...(plan.isPossible && count('give vote') !== count('take vote') ? ['a vote is not restored'] : []),
    ...late.filter((service) => canBeStopped(cluster, service)).map(name('not stopped before')),
    ...(plan.isPossible && element.kind !== 'cluster' ? off.filter((service) => !isSpare(service)) : []).map(
      name('off in a plan that passes'),
    ),
    ...needlessStops(simulator, element, plan, off).map(name('needlessly off')),
  ];
}

/** Before Windows Server 2012, a cluster cannot form without a domain controller, even if it is to run that controller. */
function cannotStartAgain(cluster: Cluster, { updates }: MaintenanceRun): boolean {
  const controllers = domainControllersOf(cluster);
  const isOutside = (controller: Server | VirtualMachine): boolean =>
    controller.kind === 'server' ||
    (controller.group === '' && ownProviders(cluster, controller).every(({ kind }) => kind !== 'disk'));
  const needsItself = cluster.version.startsWith('2008') && controllers.length > 0 && !controllers.some(isOutside);
  return needsItself && updates.some(({ measures }) => measures.stops.length > 0);
}

/** Returns undefined if the cluster or one of its services does not run even without any work. */
export function plannedWorkViolations(cluster: Cluster, element: WorkElement): readonly string[] | undefined {
  const simulator = new FailureSimulator(cluster);
  const isRunning = endState(simulator.atRest.run).get('cluster', cluster.name, 'state') === 'running';
  if (!isRunning || simulator.atRest.lost.length > 0) return undefined;
  const request = { of: [element.text], order: undefined, update_ms: work_ms };
  return runToEnd(simulateMaintenance(cluster, request, simulator)).flatMap((plan) => {
    const violations = violationsOf(simulator, element, plan);
    return cannotStartAgain(cluster, plan) && !plan.isPossible
      ? violations.filter((text) => !text.startsWith('stays down'))
      : violations;
  });
}
