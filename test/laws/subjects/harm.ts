/** The definition of *does no harm*: no new error, and every single failure that was survived still is. */
import { assumptionsOf } from '../../../src/analysis/failures/assumptions';
import { faultsKey, possibleFaults, type Fault } from '../../../src/analysis/failures/faults';
import type { Loss } from '../../../src/analysis/failures/losses';
import { allDown, isFatal, isUntested, needingRepair, type Outcome } from '../../../src/analysis/failures/outcome';
import type { Service } from '../../../src/analysis/failures/services';
import type { FailureOutcome, FailureSimulator } from '../../../src/analysis/failures/simulator';
import { isMemoryTight } from '../../../src/analysis/failures/tight-memory';
import { stateAfterStart } from '../../../src/analysis/placement/after-start';
import { groupMemoryMb, machineHostKey } from '../../../src/analysis/placement/snapshot';
import { worstWithRecovery } from '../../../src/analysis/recovery/recoverable';
import type { Cluster } from '../../../src/model/cluster';
import type { VirtualMachine, Volume } from '../../../src/model/elements';
import { faultKinds } from '../../../src/model/kinds';
import { nodeMb } from '../../../src/model/memory';
import { filePathsOf } from '../../../src/model/needs/storage';
import { hostVolumeOf, resolvePath } from '../../../src/model/paths';
import { endState } from '../../../src/run/state';
import { sumBy } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import type { Answers } from '../answers';

function survives(outcome: Outcome): boolean {
  return !isFatal(outcome) && !isUntested(outcome);
}

function waitingForRepair(simulator: FailureSimulator, fault: Fault): readonly Service[] {
  const [outcome] = runToEnd(worstWithRecovery(simulator, simulator.outcomes([fault]), undefined));
  return needingRepair(outcome);
}

/** Returns the virtual machines that have no owner, and start on their first preferred owner. */
function onPreferredOwner(cluster: Cluster): readonly VirtualMachine[] {
  return cluster.virtualMachines.all.filter((machine) => {
    const { owner, preferred_owners: [preferred] = [] } = cluster.groups.get(machine.group)?.values ?? {};
    return !owner && preferred !== undefined && machineHostKey(stateAfterStart(cluster), machine) === preferred.key;
  });
}

/** A virtual machine that has no owner can start elsewhere, and then stays down with another element of the same kind. */
function onlyStartsElsewhere(before: FailureSimulator, after: FailureSimulator, fault: Fault): boolean {
  const { withoutOwner } = assumptionsOf(before.cluster, [fault.kind]);
  // A preferred owner that could not run it before takes it now, as the design asks.
  const machines = [...withoutOwner, ...onPreferredOwner(after.cluster)];
  const hostsIn = ({ cluster }: FailureSimulator): string =>
    machines.map((machine) => machineHostKey(stateAfterStart(cluster), machine)).join();
  if (hostsIn(before) === hostsIn(after)) return false;
  const downBefore = possibleFaults(before.cluster, [fault.kind]).flatMap((other) => allDown(before.fail([other])));
  const { down } = after.fail([fault]);
  return down.length > 0 && down.every(({ name }) => downBefore.some((service) => service.name === name));
}

/** The cluster places one role at a time. If memory is tight, an error may have left a gap for the last one by chance. */
function hasSameTightMemory(original: Cluster, changed: Cluster, fault: Fault): boolean {
  const spareMb = ({ nodes, groups }: Cluster): number => sumBy(nodes.all, nodeMb) - sumBy(groups.all, groupMemoryMb);
  return spareMb(changed) >= spareMb(original) && isMemoryTight(original, ['node', fault.kind], 1);
}

/** A role whose disk is mounted in that of another role has an error. It only runs while both happen to share a node. */
function isMountedInOtherRole(cluster: Cluster, { group }: Service): boolean {
  const roleOf = ({ disk }: Volume) => cluster.diskResources.get(disk)?.group;
  const own = cluster.disks.all
    .flatMap(({ volumes }) => volumes)
    .filter((volume) => group && roleOf(volume) === group.key);
  const hosts = own.flatMap((volume) => hostVolumeOf(cluster, volume) ?? []);
  return hosts.some((host) => roleOf(host) !== undefined && roleOf(host) !== group?.key);
}

/** The same goes for a path with a GUID that only some nodes know, while its role happens to stay on one of them. */
function hasLostNodesOfGuid(cluster: Cluster, { group }: Service, { run }: FailureOutcome): boolean {
  const isLost = (key: string): boolean =>
    endState(run).get('node', cluster.nodes.get(key)?.name ?? '', 'state') !== 'up';
  return (group?.resources ?? [])
    .flatMap((resource) => filePathsOf(cluster, resource))
    .map(({ text }) => resolvePath(cluster, text))
    .some((found) => found.kind === 'volume' && found.onlyOn?.every(isLost));
}

/** Checks whether each role that is newly down has only run by chance before. */
function ranByChance(changed: Cluster, before: Outcome, after: FailureOutcome, isTight: boolean): boolean {
  // A role that is cut off stays on its node if no other has the memory.
  const lacksMemory = ({ why }: Loss): boolean => why === 'memory' || why === 'cut_off';
  const roles = after.lost.filter(
    ({ service }) => service.group && !before.down.some(({ name }) => name === service.name),
  );
  return (
    roles.length > 0 &&
    roles.every(
      (loss) =>
        (isTight && lacksMemory(loss)) ||
        isMountedInOtherRole(changed, loss.service) ||
        hasLostNodesOfGuid(changed, loss.service, after),
    )
  );
}

/** Compares the failures of the elements that existed. A design that does not even run has survived nothing. */
function worseFailures(before: FailureSimulator, after: FailureSimulator, correctsError: boolean): readonly string[] {
  const original = before.cluster;
  const changed = after.cluster;
  if (isFatal(before.atRest)) return [];
  if (isFatal(after.atRest))
    return ranByChance(changed, before.atRest, after.atRest, false) ? [] : ['the design no longer runs'];
  const existed = new Set(possibleFaults(original, faultKinds).map((fault) => faultsKey([fault])));
  return possibleFaults(changed, faultKinds).flatMap((fault) => {
    const outcome = existed.has(faultsKey([fault])) ? after.fail([fault]) : undefined;
    if (!outcome || (survives(outcome) && outcome.unprotected.length === 0)) return [];
    const earlier = before.fail([fault]);
    const isTight = correctsError && hasSameTightMemory(original, changed, fault);
    if (onlyStartsElsewhere(before, after, fault) || ranByChance(changed, earlier, outcome, isTight)) return [];
    const failure = `${fault.kind} ${fault.name}`;
    if (!survives(outcome) && survives(earlier)) return `${failure} is no longer survived`;
    if (waitingForRepair(before, fault).length > 0) return [];
    const needsRepair = waitingForRepair(after, fault).some(
      (service) => !hasLostNodesOfGuid(changed, service, outcome),
    );
    return needsRepair ? `${failure} now needs a repair` : [];
  });
}

/** Lists what a change has made worse. */
export function harmsOf(before: Answers, after: Answers): readonly string[] {
  // Text that cannot be read has no verdict, and hides the errors in it.
  const errors = after.errors().filter((code) => before.canSimulate() || code.startsWith('language/'));
  const newErrors = errors.filter((code) => !before.errors().includes(code)).map((code) => `new error ${code}`);
  // If the roles do not fit on their owners, any change of timing decides where they start.
  if (!before.canSimulate() || before.errors().includes('capacity/node-overcommitted')) return newErrors;
  const correctsError = errors.length < before.errors().length;
  return [...newErrors, ...worseFailures(before.simulator(), after.simulator(), correctsError)];
}
