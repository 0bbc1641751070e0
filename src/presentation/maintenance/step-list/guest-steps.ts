/** The steps for guest clusters and NLB clusters. The account of a host may have no rights in a guest, so the administrator does them. */
import { guestsOf, interruptsMachine } from '../../../analysis/maintenance/guest-steps';
import type { ClusterOfGuests, GuestStep } from '../../../analysis/maintenance/member-relief';
import { asksHyperV } from '../../../interchange/export/checklist-functions';
import { literal, literals } from '../../../interchange/export/powershell/text';
import type { Cluster } from '../../../model/cluster';
import type { VirtualMachine } from '../../../model/elements';
import { findGroup, guestModel, guestOf, membersOf } from '../../../model/guest-clusters';
import { providersOfWitness } from '../../../model/needs/storage';
import { availabilityResourcesOf } from '../../../model/replicas';
import { isOffByDesign } from '../../../run/applications';
import { nameInSlot } from '../../../run/input';
import { distinct } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import {
  formatNames,
  hostsOf,
  nameList,
  namesOf,
  offWithEquipment,
  subjectOf,
  type Part,
  type WorkContext,
} from './context';
import { databaseChecks, failoverStatements } from './replica-steps';
import { byHand, byScript, stepOf, type Step, type Task } from './step';

export function inGuest(computer: string, commands: readonly string[]): readonly string[] {
  return [`# On ${computer}:`, ...commands];
}

/** Windows Server 2008 has no cmdlets for clusters. */
export function guestMoveSteps({ cluster, actions }: Part): readonly Step[] {
  return actions.flatMap((action) => {
    const role = findGroup(cluster, subjectOf(action).toLowerCase());
    const guest = guestOf(cluster, role);
    if (!role || !guest) return [];
    const to = nameInSlot(action.phrase, 'NODE');
    const databases = namesOf(availabilityResourcesOf(role));
    if (databases.length > 0) {
      const failover = byHand(`Fail ${role.name} over to ${to} in SQL Server`, failoverStatements(databases, to));
      return stepOf(failover, { checks: databaseChecks(cluster, [role]) });
    }
    const move =
      guestModel(cluster, guest, () => true).version === '2008'
        ? `cluster.exe group "${role.name}" /moveto:"${to}"`
        : `Move-ClusterGroup -Name ${literal(role.name)} -Node ${literal(to)}`;
    return stepOf(
      byHand(`Move ${role.name} to ${to} in ${guest.name}, and wait until it is online`, inGuest(to, [move])),
    );
  });
}

export function drainNlbSteps({ actions }: Part): readonly Step[] {
  const members = formatNames(actions.map(subjectOf));
  return [
    stepOf(
      byHand(
        `Drain NLB on ${members}, and wait until it has stopped`,
        inGuest(members, ['nlb.exe drainstop', 'nlb.exe query']),
      ),
      {
        reason: 'A drain lasts as long as any connection. To end it sooner, run nlb.exe stop.',
      },
    ),
  ];
}

export function startNlbSteps({ actions }: Part): readonly Step[] {
  const members = formatNames(actions.map(subjectOf));
  const commands = inGuest(members, ['nlb.exe start', 'nlb.exe query']);
  return [stepOf(byHand(`Start NLB on ${members}, and wait until it has converged`, commands))];
}

export function witnessWaits(steps: readonly GuestStep[]): readonly Task[] {
  return steps.flatMap((step) =>
    step.action === 'wait_for_witness'
      ? byHand(`Wait until the witness of ${step.guest} is online. If it has failed, bring it online in that cluster`)
      : [],
  );
}

/** Returns the members of a cluster, and the virtual machines that serve its witness. */
function machinesNeededBy(cluster: Cluster, guest: ClusterOfGuests): readonly VirtualMachine[] {
  const providers = guest.kind === 'nlb_cluster' ? [] : providersOfWitness(cluster, guest.quorum);
  return distinct([
    ...membersOf(cluster, guest),
    ...providers.filter((provider) => provider.kind === 'virtual_machine'),
  ]);
}

/** Returns the check that some virtual machines run, but not on certain nodes. */
function runningCheck(cluster: Cluster, text: string, names: readonly string[], notOn: readonly string[]): Task {
  if (!asksHyperV(cluster)) return byHand(text);
  const all = "Get-VM -ComputerName (Get-ClusterNode | Where-Object State -ne 'Down').Name";
  return byScript(text, {
    commands: [`${all} | Where-Object Name -in ${nameList(names)} | Format-Table Name, State, ComputerName`],
    script: [`Wait-Elsewhere ${literals(names)} ${literals(notOn)}`],
  });
}

/** Members may have stopped or moved since the design was written. Their node only matters if some cannot move live. */
export function placementChecks(context: WorkContext): readonly Task[] {
  const { cluster, plan, step } = context;
  const hosts = hostsOf(context);
  if (hosts.length === 0 || step.measures.stopsCluster) return [];
  const moved = step.moves.map(({ machine }) => machine);
  return guestsOf(cluster).flatMap((guest) => {
    const machines = machinesNeededBy(cluster, guest).filter((machine) => !isOffByDesign(cluster, machine));
    const isExposed = machines.some((machine) => plan.steps.some((any) => interruptsMachine(any, machine)));
    const needed = machines.filter(
      (machine) => !interruptsMachine(step, machine) && !(isExposed && moved.includes(machine.name)),
    );
    if (needed.length === 0) return [];
    const names = namesOf(needed);
    const where = isExposed ? `, but not on ${formatList(hosts, 'or')}` : '';
    const text = `For ${guest.name}, check that ${formatNames(names)} ${names.length === 1 ? 'runs' : 'run'}${where}`;
    return runningCheck(cluster, text, names, isExposed ? hosts : []);
  });
}

/** The hosts cannot see which member has a role. */
export function guestRoleChecks({ cluster, plan, step }: WorkContext): readonly Task[] {
  return cluster.guestClusters.all.flatMap((guest) => {
    const members = membersOf(cluster, guest);
    const leaving = namesOf(members.filter((member) => interruptsMachine(step, member)));
    const canBeRelieved = leaving.length > 0 && leaving.length < members.length && guest.groups.length > 0;
    if (!canBeRelieved || plan.leftOutGuests.includes(guest)) return [];
    const how = guest.groups.some((role) => availabilityResourcesOf(role).length > 0)
      ? 'Move such a role first, an availability group only in SQL Server'
      : 'Move such a role first';
    const text = `Check that ${guest.name} has no role on ${formatList(leaving, 'or')} that another member can take. ${how}`;
    return byHand(text, inGuest(`a member of ${guest.name}`, ['Get-ClusterGroup']));
  });
}

/** Returns the clusters that are without a member or their witness at some time of the work. */
function weakenedGuests(context: WorkContext): readonly ClusterOfGuests[] {
  const { cluster, step } = context;
  const off: readonly unknown[] = offWithEquipment(context).flatMap(({ devices, storages }) => [
    ...devices,
    ...storages,
  ]);
  return guestsOf(cluster).filter(
    (guest) =>
      machinesNeededBy(cluster, guest).some((machine) => interruptsMachine(step, machine)) ||
      (guest.kind !== 'nlb_cluster' &&
        providersOfWitness(cluster, guest.quorum).some((provider) => off.includes(provider))),
  );
}

/** The hosts do not see whether a guest is in its own cluster. `verb`: `Check that` or `Wait until`. */
export function guestHealthTasks(context: WorkContext, verb: string): readonly Task[] {
  return weakenedGuests(context).map((guest) => {
    const isNlb = guest.kind === 'nlb_cluster';
    const what = `all members${isNlb || !guest.quorum ? '' : ' and the witness'} of ${guest.name}`;
    const commands = isNlb ? ['nlb.exe query'] : ['Get-ClusterNode', '(Get-ClusterQuorum).QuorumResource'];
    return byHand(`${verb} ${what} are up`, inGuest(`a member of ${guest.name}`, commands), 'up');
  });
}
