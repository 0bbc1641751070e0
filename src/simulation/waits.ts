/** Records why services are down, after each task. Only those that the task can have affected are looked at. */
import { isOtherRole } from '../model/elements';
import type { Subject } from '../run/trace';
import { isTemporary, type Reason } from '../run/waits';
import { whyGuestIsDown, whyLocalIsDown, whyMachineIsDown, whyRoleIsDown, whyStopped } from './questions/waits';
import type { Engine, GuestRun, NlbRun } from './state/engine';
import type { GroupRun, MachineRun } from './state/records';

/** Records a reason; returns whether there is one. */
function recordWait({ waits, now }: Engine, subject: Subject, reason: Reason | undefined): boolean {
  waits.add(subject, now, reason);
  return reason !== undefined;
}

/** Records the reasons of a role of the host cluster, or of its virtual machines. */
export function recordWaitsOfGroup(engine: Engine, group: GroupRun): void {
  if (engine.cluster.host) return;
  let isDown = isOtherRole(group.part.group) && recordWait(engine, group.subject, whyRoleIsDown(engine, engine, group));
  for (const resource of group.machines) {
    const subject = resource.part.machinePart?.subject;
    if (subject && recordWait(engine, subject, whyMachineIsDown(engine, resource))) isDown = true;
  }
  if (isDown) engine.groupsDown.add(group);
  else engine.groupsDown.delete(group);
}

function namesOfDown(machines: readonly MachineRun[]): readonly string[] {
  return machines.filter(({ condition }) => condition !== 'serving').map(({ subject }) => subject.name);
}

/** Records the reason of a guest cluster. Of the reasons of its roles, one that lasts comes first. */
export function recordWaitOfGuest(host: Engine, guest: GuestRun): void {
  guest.engine.changedSubjects.length = 0;
  const reasons = whyGuestIsDown(host, guest);
  const reason = reasons.find(({ why }) => !isTemporary(why)) ?? reasons[0];
  const members = namesOfDown(guest.members.map(({ machine }) => machine));
  recordWait(host, guest.subject, reason && { ...reason, members });
}

export function recordWaitOfNlb(engine: Engine, { subject, hosts }: NlbRun): void {
  recordWait(engine, subject, { why: 'too_few_hosts', members: namesOfDown(hosts.map(({ machine }) => machine)) });
}

/** Records the reasons after the events about `changedSubjects`. Any event that is not about a role can change them all. */
export function recordWaits(engine: Engine): void {
  const { changedSubjects, groups, resources } = engine;
  if (changedSubjects.length === 0) return;
  const changed = new Set<GroupRun>();
  let [concernsAll, concernsLocal] = [false, false];
  for (const { kind, name } of changedSubjects.splice(0)) {
    const key = name.toLowerCase();
    const isOfRole = kind === 'resource' || kind === 'virtual_machine';
    const group = kind === 'group' ? groups.get(key) : isOfRole ? resources.get(key)?.group : undefined;
    if (group) changed.add(group);
    else if (kind === 'virtual_machine') concernsLocal = true;
    else concernsAll = true;
  }
  if (!engine.running) engine.stopReason = whyStopped(engine);
  for (const group of concernsAll ? new Set([...changed, ...engine.groupsDown]) : changed)
    recordWaitsOfGroup(engine, group);
  if (!concernsAll && !concernsLocal) return;
  for (const local of engine.localMachines) recordWait(engine, local.run.subject, whyLocalIsDown(engine, local));
}

/** Records the reasons of the services that are down before the first task. */
export function recordWaitsAtStart(engine: Engine, down: readonly Subject[]): void {
  for (const subject of down) {
    if (subject.kind === 'workload') recordWait(engine, subject, { why: 'machine' });
    else engine.changedSubjects.push(subject);
  }
  recordWaits(engine);
  if (down.some(({ kind }) => kind === 'guest_cluster'))
    for (const guest of engine.guests.all()) recordWaitOfGuest(engine, guest);
  if (down.some(({ kind }) => kind === 'nlb_cluster'))
    for (const nlb of engine.nlbClusters.all()) recordWaitOfNlb(engine, nlb);
}
