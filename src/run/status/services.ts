/**
 * The statuses of virtual machines, roles and applications, and of their parts. In a run, a service is impaired while it
 * has an outage. Its observed state then only gives the reason.
 */

import {
  cachedByMember,
  machineOfWorkload,
  needOfApplication,
  partsOfMember,
  type Member,
  type ResourceMember,
} from '../../model/applications';
import {
  isDiskResource,
  isOtherRole,
  isVirtualMachine,
  type Application,
  type Group,
  type GuestCluster,
  type NlbCluster,
  type Resource,
  type VirtualMachine,
  type Workload,
  isAccessPoint,
  servicesBesideMachines,
} from '../../model/elements';
import { findGroup, guestOf, membersOf } from '../../model/guest-clusters';
import { elementsLacking, isNeedMet } from '../../model/needs/needs';
import { disksUsedBy } from '../../model/needs/storage';
import { isConnected, networkOfAddress } from '../../model/networks';
import { machinesOf, shouldRun } from '../../model/owners';
import { distinct, present } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { isOffByDesign, servingIn, subjectOfMember } from '../applications';
import { countWhile } from '../columns';
import { countUpTo, historyOf } from '../history';
import { isMachineRecorded, observedState } from '../observed';
import { resourcesLostBy } from '../partial-roles';
import { isRecorded, notRecorded } from '../state';
import { nodeOfOwner } from '../subjects';
import { eventOf, subjectOf, type Outage, type Subject } from '../trace';
import { isTemporary } from '../waits';
import type { InfrastructureStates } from './infrastructure';
import { isUntestedAt, observedAt, stateFor, type Moment, type RunStep } from './moment';
import { outageAt, unnoticedReason } from './outage-steps';
import { isImpaired, isQueued, isWorking, serviceLevels, statusFor, type ShownState, type Status } from './states';

type Service = Exclude<Member, ResourceMember>;

const online = statusFor('online');
const offline = statusFor('offline');
const notTested = statusFor('not_tested');
const unknown = statusFor(notRecorded);
const partial = statusFor('partial_online');

export class ServiceStatuses {
  readonly #moment: Moment;
  readonly #infrastructure: () => InfrastructureStates;

  constructor(moment: Moment, infrastructure: () => InfrastructureStates) {
    this.#moment = moment;
    this.#infrastructure = infrastructure;
  }

  ofMachine(machine: VirtualMachine): Status {
    const status = this.#ofService(machine);
    if (status.reason !== 'down' || !this.#isPaused(machine)) return status;
    return this.#unavailable('paused_critical', this.#outageOf(machine));
  }

  ofWorkload(workload: Workload): Status {
    const status = this.#ofService(workload);
    if (status === unknown) return status;
    const machine = machineOfWorkload(this.#moment.cluster, workload);
    const host = machine && this.ofMachine(machine);
    return host && isImpaired(host) && status.reason !== 'failed' ? host : status;
  }

  ofRole(role: Group): Status {
    const machines = machinesOf(role);
    if (machines.length > 0) return this.#ofMachineRole(role, machines);
    return this.#ofOtherRole(role);
  }

  ofResource(resource: Resource): Status {
    if (isVirtualMachine(resource)) return this.ofMachine(resource);
    const role = findGroup(this.#moment.cluster, resource.group);
    if (!role) return offline;
    const state = this.#resourceState(resource, role);
    if (state === notRecorded) return unknown;
    if (state === 'online') return this.#isUntested(role) ? notTested : online;
    const whole = this.ofRole(role);
    if (state === 'offline') {
      if (resource.kind === 'ip_address' && (whole.service !== 'unavailable' || this.#isInOtherSubnet(resource, role)))
        return this.#hasAddress(role) ? statusFor('standby') : offline;
      if (!isImpaired(whole) || !this.#ranAtStart(resource)) return offline;
    }
    const isLeftDown = whole.state === 'stays_down' || (whole.service === 'partial' && this.#hasEnded());
    const staysDown = isLeftDown && (state === 'offline' || (state === whole.reason && state !== 'failed'));
    return { service: 'unavailable', reason: state, state: staysDown ? 'stays_down' : state };
  }

  /** A guest cluster works in part while some of its roles do. An NLB cluster below its minimum does not. */
  ofMachineCluster(service: GuestCluster | NlbCluster): Status {
    const { cluster, state, deviations } = this.#moment;
    if (!stateFor(service.name, state, deviations))
      return membersOf(cluster, service).every((member) => isOffByDesign(cluster, member)) ? offline : online;
    const status = this.#ofService(service);
    if (!isImpaired(status) || service.kind === 'nlb_cluster') return status;
    const roles = service.groups.filter((role) => shouldRun(role) && role.resources.length > 0);
    const known = roles.map((role) => this.ofRole(role)).filter((own) => own !== unknown);
    return known.some((own) => own.service !== 'unavailable') ? partial : status;
  }

  ofApplication(application: Application): Status {
    if (!this.#moment.at) return servingAt(this.#moment)(application) ? online : statusFor('down');
    if (!isRecorded(this.#moment.state, application)) return unknown;
    const outage = this.#outageOf(application);
    const isBack = outage && this.#mayHaveEnded(outage) && this.#lacking(application).length === 0;
    if (outage && !isBack) return this.#unavailable('down', outage);
    return this.#isUntested(application) ? notTested : online;
  }

  /** Returns the members for lack of which an application is down. */
  lackingMembers(application: Application): readonly Member[] {
    return isImpaired(this.ofApplication(application)) ? this.#lacking(application) : [];
  }

  readonly #lacking = memoize((application: Application): readonly Member[] => {
    const hasOutage = (part: Member): boolean =>
      part.kind === 'application'
        ? isImpaired(this.ofApplication(part))
        : present(this.#outageOf(subjectOfMember(part))).some((outage) => !this.#mayHaveEnded(outage));
    const serves = (member: Member): boolean =>
      servingAt(this.#moment)(member) && !partsOfMember(member).some(hasOutage);
    return distinct(elementsLacking(needOfApplication(this.#moment.cluster, application), serves));
  });

  /** A failure at the instant of a return continues the outage, but only from the step of that failure. */
  #mayHaveEnded({ began }: Outage): boolean {
    const { at } = this.#moment;
    return at !== undefined && (began ?? 0) <= at.step && eventOf(at.run.events, at.step + 1)?.kind === 'action';
  }

  #outageOf(subject: Subject): Outage | undefined {
    return this.#moment.at && outageAt(this.#moment.at, subject);
  }

  /** What runs in a virtual machine or in a guest cluster is not tested if that is not. */
  #isUntested(member: Service): boolean {
    const { cluster, at } = this.#moment;
    if (!at?.untestedSince?.size) return false;
    if (isUntestedAt(this.#moment, member)) return true;
    if (member.kind === 'workload')
      return present(machineOfWorkload(cluster, member)).some((machine) => this.#isUntested(machine));
    if (member.kind !== 'group') return false;
    return [...machinesOf(member), ...present(guestOf(cluster, member))].some((other) => this.#isUntested(other));
  }

  #hasEnded(): boolean {
    const { at } = this.#moment;
    return at !== undefined && at.step === at.run.events.length;
  }

  /** Without an outage, the observed state decides: outside a run, and among the events of one instant. */
  #ofService(service: Service): Status {
    const { cluster, state, deviations, at } = this.#moment;
    if (!stateFor(service.name, state, deviations)) return isOffByDesign(cluster, service) ? offline : online;
    const outage = this.#outageOf(service);
    const isKnown =
      service.kind === 'virtual_machine' ? isMachineRecorded(cluster, state, service) : isRecorded(state, service);
    if (!isKnown) return outage ? this.#unavailable('down', outage) : unknown;
    const observed = outage ? this.#observedInOutage(service, outage) : this.#observedWithoutOutage(service);
    if (at && outage && observed === 'online') return this.#unavailable(unnoticedReason(at.run, outage), outage);
    if (!outage && serviceLevels[observed] === 'available')
      return this.#isUntested(service) ? notTested : statusFor(observed);
    if (!outage && isOffByDesign(cluster, service)) return statusFor(observed === 'down' ? 'offline' : observed, 'off');
    return this.#unavailable(observed === 'partial_online' ? 'down' : observed, outage);
  }

  /** A loss that ends in the same instant is not an outage, as when other nodes keep serving the shares of a role. */
  #observedWithoutOutage(service: Service): ShownState {
    const { cluster, at } = this.#moment;
    const observed = observedAt(this.#moment, service);
    if (!at || serviceLevels[observed] === 'available' || isOffByDesign(cluster, service)) return observed;
    return observedState(cluster, stateAfterInstant(at), service) === 'online' ? 'online' : observed;
  }

  #observedInOutage(service: Service, outage: Outage): ShownState {
    const observed = observedAt(this.#moment, service);
    if (observed === 'down' && outage.reason === 'disk') return 'no_storage';
    if (observed !== 'unmonitored') return observed;
    // The cluster calls a virtual machine unmonitored whether it runs or not.
    const guest = this.#moment.state?.get(service.kind, service.name, 'state');
    if (guest === 'serving') return 'online';
    return guest === 'cut_off' || guest === 'starting' ? guest : 'down';
  }

  /** A service that never returns stays down at the end of the run, and already while it waits for a node in vain. */
  #unavailable(reason: ShownState, outage: Outage | undefined): Status {
    const { at } = this.#moment;
    if (!at) return statusFor(isQueued(reason) ? 'offline' : reason, 'unavailable');
    const why = outage?.waits.at(-1)?.why;
    const isCutShort = at.run.input.until_ms !== undefined && (!why || isTemporary(why));
    if (isCutShort) return statusFor(reason, 'unavailable');
    if (isQueued(reason) && outage?.to_ms === null) return statusFor('stays_down');
    return { service: 'unavailable', reason, state: this.#hasEnded() ? 'stays_down' : reason };
  }

  #isPaused(machine: VirtualMachine): boolean {
    const { at, state } = this.#moment;
    if (!at || state?.get('resource', machine.name, 'state') !== 'online') return false;
    if (state.get('node', String(state.get('resource', machine.name, 'on')), 'state') === 'down') return false;
    const changes = historyOf(at.run).changesOf(machine, 'state');
    return eventOf(at.run.events, changes[countUpTo(changes, at.step) - 1] ?? 0)?.code === 'paused';
  }

  /** A role is as available as its virtual machines, and as the other services in it. */
  #ofMachineRole(role: Group, machines: readonly VirtualMachine[]): Status {
    const all = machines.map((machine) => this.ofMachine(machine)).filter((status) => status !== unknown);
    if (all.length === 0) return unknown;
    for (const resource of shouldRun(role) ? servicesBesideMachines(role) : []) {
      const state = this.#resourceState(resource, role);
      if (state !== notRecorded) all.push(state === 'online' ? online : this.#unavailable(state, undefined));
    }
    const impaired = all.find(isImpaired);
    const working = all.includes(notTested) ? notTested : all.find(isWorking);
    if (impaired) return working ? partial : impaired;
    return working ?? all[0] ?? offline;
  }

  readonly #ofOtherRole = memoize((role: Group): Status => {
    const status = this.#ofService(role);
    if (!isImpaired(status) || !isOtherRole(role)) return status;
    const lost = resourcesLostBy(
      role,
      (resource) => this.#resourceState(resource, role) === 'online',
      (resource) => this.#ranAtStart(resource) || isAccessPoint(resource) || !this.#ranAtStart(role),
    );
    if (lost.length === 0) return status;
    return status.reason === 'pending' ? statusFor('pending', 'partial') : partial;
  });

  #ranAtStart({ kind, name }: Resource | Group): boolean {
    const { cluster, at } = this.#moment;
    const subject = subjectOf(kind === 'group' ? kind : 'resource', name);
    return at !== undefined && observedState(cluster, at.run.initial, subject) === 'online';
  }

  #isInOtherSubnet(address: Resource, role: Group): boolean {
    const { cluster, state } = this.#moment;
    const owner = state && nodeOfOwner(cluster, state, state.get('group', role.name, 'owner'));
    const network = networkOfAddress(cluster, address);
    return owner !== undefined && network !== undefined && !isConnected(owner, network);
  }

  #hasAddress(role: Group): boolean {
    return role.resources.some(
      (resource) => resource.kind === 'ip_address' && this.#resourceState(resource, role) === 'online',
    );
  }

  /** The resources that stop when the cluster notices an outage have not worked since that outage began. */
  #resourceState(resource: Resource, role: Group): ShownState {
    const { cluster, at } = this.#moment;
    const subject = subjectOf('resource', resource.name);
    const observed = observedAt(this.#moment, subject);
    if (!at || observed !== 'online') return observed;
    const infrastructure = this.#infrastructure();
    const disk = isDiskResource(resource) ? cluster.disks.get(resource.disk.key) : undefined;
    if (disk && infrastructure.isDiskLost(disk)) return infrastructure.diskState(disk);
    const outage = [role, ...machinesOf(role)].map((service) => this.#outageOf(service)).find(Boolean);
    if (!outage) return observed;
    if (disksUsedBy(cluster, resource).some((used) => infrastructure.isDiskLost(used))) return 'no_storage';
    if (outage.began === null || outage.began <= at.step) return observed;
    const whenNoticed = observedState(cluster, historyOf(at.run).at(outage.began), subject);
    return whenNoticed === 'online' ? observed : unnoticedReason(at.run, outage);
  }
}

const stateAfterInstant = memoize(({ run, step }: RunStep) => {
  const timeOf = (id: number): number => eventOf(run.events, id)?.time_ms ?? 0;
  return historyOf(run).at(countWhile(run.events.length, (index) => timeOf(index + 1) <= timeOf(step)));
});

/** Returns a function that checks whether a member serves by its recorded state, or else as it is declared. */
const servingAt = memoize(({ cluster, state, deviations }: Moment): ((member: Member) => boolean) => {
  if (state) return servingIn(cluster, state);
  const started = deviations && servingIn(cluster, deviations.state);
  const isStarted = (part: Member): boolean =>
    started && deviations.names.has(part.name) ? started(part) : !isOffByDesign(cluster, part);
  const serves: (member: Member) => boolean = cachedByMember(
    cluster,
    (member) =>
      partsOfMember(member).every(isStarted) &&
      (member.kind !== 'application' || isNeedMet(needOfApplication(cluster, member), serves)),
  );
  return serves;
});
