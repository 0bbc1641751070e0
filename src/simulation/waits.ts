/** Records why services are down, after each task. Only those that the task can have affected are looked at. */
import { isOtherRole } from '../model/elements';
import { propertyIndex } from '../run/state';
import type { Subject, SubjectKind } from '../run/trace';
import type { Reason } from '../run/waits';
import { whyGuestIsDown, whyLocalIsDown, whyMachineIsDown, whyRoleIsDown, whyStopped } from './questions/waits';
import type { Engine, GuestRun, NlbRun } from './state/engine';
import type { GroupRun, MachineRun } from './state/records';

/** Records a reason; returns whether there is one. */
function recordWait({ waits, now }: Engine, subjectNumber: number, reason: Reason | undefined): boolean {
  waits.add(subjectNumber, now, reason);
  return reason !== undefined;
}

/** Records the reasons of a role of the host cluster, or of its virtual machines. */
export function recordWaitsOfGroup(engine: Engine, group: GroupRun): void {
  if (engine.cluster.host) return;
  const { machines, part } = group;
  const isRole = machines.length === 0 && isOtherRole(part.group);
  let isDown = isRole && recordWait(engine, part.subjectNumber, whyRoleIsDown(engine, engine, group));
  for (const resource of machines) {
    const machine = resource.part.machinePart;
    if (machine && recordWait(engine, machine.subjectNumber, whyMachineIsDown(engine, resource))) isDown = true;
  }
  if (isDown) engine.groupsDown.add(group);
  else engine.groupsDown.delete(group);
}

/** Records the reason of a guest cluster or NLB cluster, with its members that are down. */
function recordWaitOfNested(
  host: Engine,
  subject: Subject,
  members: readonly { readonly machine: MachineRun }[],
  why: () => Reason | undefined,
): void {
  const subjectNumber = host.recorder.subjectNumberOf(subject);
  const reason = host.recorder.valueOf(subjectNumber, propertyIndex.state) === 'serving' ? undefined : why();
  const down = reason && members.filter(({ machine }) => machine.condition !== 'serving');
  recordWait(host, subjectNumber, reason && { ...reason, members: down?.map(({ machine }) => machine.subject.name) });
}

export function recordWaitOfGuest(host: Engine, guest: GuestRun): void {
  guest.engine.changedSubjects.length = 0;
  recordWaitOfNested(host, guest.subject, guest.members, () => whyGuestIsDown(host, guest));
}

export function recordWaitOfNlb(engine: Engine, { subject, hosts }: NlbRun): void {
  recordWaitOfNested(engine, subject, hosts, () => ({ why: 'too_few_hosts' }));
}

/** Events about these change no reason of a role of the host cluster. */
const nestedKinds: ReadonlySet<SubjectKind> = new Set<SubjectKind>(['workload', 'guest_cluster', 'nlb_cluster']);

/** Records the reasons after the events about `changedSubjects`. A change outside the roles can affect them all. */
export function recordWaits(engine: Engine): void {
  const { changedSubjects, groups, resources, outsideChanges } = engine;
  if (changedSubjects.length === 0) return;
  const changed: GroupRun[] = [];
  let [concernsAll, concernsLocal] = [engine.waitsAsOf !== outsideChanges, false];
  for (const { kind, name } of changedSubjects.splice(0)) {
    const key = name.toLowerCase();
    const isOfRole = kind === 'resource' || kind === 'virtual_machine';
    const group = kind === 'group' ? groups.get(key) : isOfRole ? resources.get(key)?.group : undefined;
    if (group) changed.push(group);
    else if (kind === 'virtual_machine') concernsLocal = true;
    else if (!nestedKinds.has(kind)) concernsAll = true;
  }
  engine.waitsAsOf = outsideChanges;
  if (concernsAll && !engine.running) engine.stopReason = whyStopped(engine);
  engine.areWaitsOutdated ||= concernsAll;
  for (const group of changed) recordWaitsOfGroup(engine, group);
  if (!concernsAll && !concernsLocal) return;
  for (const local of engine.localMachines) recordWait(engine, local.run.subjectNumber, whyLocalIsDown(engine, local));
}

/** Records the reasons of all roles that are down, once at the end of an instant: only its last reason counts. */
export function recordOutdatedWaits(engine: Engine): void {
  if (!engine.areWaitsOutdated) return;
  engine.areWaitsOutdated = false;
  for (const group of engine.groupsDown) recordWaitsOfGroup(engine, group);
}

/** Records the reasons of the services that are down before the first task. */
export function recordWaitsAtStart(engine: Engine, down: readonly Subject[]): void {
  for (const subject of down) {
    if (subject.kind === 'workload') recordWait(engine, engine.recorder.subjectNumberOf(subject), { why: 'machine' });
    else engine.changedSubjects.push(subject);
  }
  recordWaits(engine);
  if (down.some(({ kind }) => kind === 'guest_cluster'))
    for (const guest of engine.guests.all()) recordWaitOfGuest(engine, guest);
  if (down.some(({ kind }) => kind === 'nlb_cluster'))
    for (const nlb of engine.nlbClusters.all()) recordWaitOfNlb(engine, nlb);
}
