/** Finds the roles and virtual machines of a real cluster that do not serve, as far as that shows without a design. */

import type { Resource } from '../../../model/elements';
import { availabilityGroupType } from '../../../model/replicas';
import { missingResources, resourcesLostBy } from '../../../run/partial-roles';
import { flagProperty, guidProperty, numberProperty, textProperty, type Fields } from '../read/record';
import { isMachineGroup, resourcesByGroup, roleRecords } from './groups';
import { machineStateOf } from './machines';
import { hasResourceFailed, problem, recordName, resourceProblem, stateOf, type Problem } from './problems';
import { connectedSwitches, nodeKey, type ClusterRecords } from './records';
import { isOfMachine, operandsOf, parametersOf, resourceTypeKey, restartActionOf } from './resources';
import { hasLostUplinks, isDisconnectedSwitch, lacksSwitch } from './switches';

/** Tells addresses, names and disks from services. */
function kindOf(resource: Fields): Resource['kind'] {
  const type = resourceTypeKey(resource);
  if (type.endsWith(' address')) return 'ip_address';
  if (type.endsWith('network name')) return 'network_name';
  return type === 'physical disk' ? 'physical_disk' : 'resource';
}

/** The types of resources for which a role exists. If it has several, the earliest in this list decides. */
const mainTypes = ['sql server', availabilityGroupType.toLowerCase(), 'file server', 'scale out file server'];

function mainResourcesOf(resources: readonly Fields[]): readonly Fields[] {
  const type = mainTypes.find((main) => resources.some((resource) => resourceTypeKey(resource) === main));
  return resources.filter((resource) => resourceTypeKey(resource) === type);
}

function isDown(resource: Fields): boolean {
  return hasResourceFailed(resource) || stateOf(resource, 'resource') === 'offline';
}

/** Stopping a role clears its persistent state. */
export function isPersistent(role: Fields): boolean {
  return flagProperty(role, 'PersistentState') === true;
}

/** Judges a role by its own state, if no resource explains that. */
function stateProblems(role: Fields): readonly Problem[] {
  const state = stateOf(role, 'group') ?? 'online';
  if (state === 'online' || state === 'offline') return [];
  return [problem('group', recordName(role), state, state !== 'pending' && state !== 'partial_online')];
}

/** A pending role that does not serve. One file cannot show whether it moves or hangs. */
function pendingRole(role: Fields): Problem {
  return { ...problem('group', recordName(role), 'pending'), failsStrict: true };
}

/** Checks whether the virtual machines of a role run, as they do during a live migration. */
function runsMachines({ machines }: ClusterRecords, role: Fields, resources: readonly Fields[]): boolean {
  const ids = resources.flatMap((resource) => guidProperty(parametersOf(resource), 'VmId') ?? []);
  const own = machines.filter((machine) =>
    ids.length > 0 ? ids.includes(guidProperty(machine, 'Id', 'VMId') ?? '') : recordName(machine) === recordName(role),
  );
  return own.length > 0 && own.every((machine) => machineStateOf(machine).state === 'running');
}

/** A role may keep its persistent state when its guest shuts down, so only a design says whether it should run. */
function machineRoleProblems(records: ClusterRecords, role: Fields, resources: readonly Fields[]): readonly Problem[] {
  const hasFailure = resources.some(hasResourceFailed);
  if (hasFailure && resources.filter(isOfMachine).some(isDown))
    return [problem('group', recordName(role), 'failed', true)];
  if (stateOf(role, 'group') === 'pending' && !runsMachines(records, role, resources)) return [pendingRole(role)];
  return hasFailure ? [problem('group', recordName(role), 'partial_online')] : stateProblems(role);
}

/** Of the resources that a role lacks, only those count as the outage that wait for no other. */
function lostResourceProblems(lost: readonly Fields[], isOutage: boolean): readonly Problem[] {
  const names = new Set(lost.map((resource) => textProperty(resource, 'Name')));
  return lost.map((resource) => {
    const providers = operandsOf(textProperty(resource, 'DependencyExpression') ?? '');
    const isCause = isOutage && !providers.some((name) => names.has(name));
    if (!hasResourceFailed(resource)) return problem('resource', recordName(resource), 'offline', isCause);
    const affectsRole = restartActionOf(resource) === 'restart_and_fail_over';
    return { ...resourceProblem(resource), isOutage: isCause, failsStrict: affectsRole };
  });
}

function isPending(resource: Fields): boolean {
  return stateOf(resource, 'resource')?.endsWith('pending') ?? false;
}

/** Returns the resources that a role lacks, and whether it serves without them. */
function judgeResources(
  records: readonly Fields[],
  isLost: (resource: Fields) => boolean,
): { readonly lost: readonly Fields[]; readonly serves: boolean } {
  const resources = records.map((record) => ({ kind: kindOf(record), record }));
  const isOnline = ({ record }: { readonly record: Fields }): boolean => !isLost(record);
  const lost = missingResources(resources, isOnline).map(({ record }) => record);
  // A telemetry service or a task for shadow copies does not replace the main resource.
  const servesInPart =
    resourcesLostBy({ resources }, isOnline, () => true).length > 0 && !mainResourcesOf(records).some(isLost);
  return { lost, serves: lost.length === 0 || servesInPart };
}

function otherRoleProblems(role: Fields, records: readonly Fields[]): readonly Problem[] {
  const name = recordName(role);
  const state = stateOf(role, 'group');
  if (state === 'offline')
    return isPersistent(role) && numberProperty(role, 'Priority') !== 0 ? [problem('group', name, state, true)] : [];
  // The resources of a role that moves are offline for a moment.
  const isMoving = state === 'pending' && !records.some(hasResourceFailed);
  const { lost, serves } = judgeResources(records, (resource) => !isMoving && isDown(resource));
  const ofResources = [
    ...lostResourceProblems(lost, !serves),
    ...records.filter(isPending).map((resource) => problem('resource', recordName(resource), 'pending')),
  ];
  if (!serves) {
    const hasFailed = state === 'failed' || lost.some(hasResourceFailed);
    return [problem('group', name, hasFailed ? 'failed' : 'partial_online', true), ...ofResources];
  }
  const ofRole = lost.length === 0 ? stateProblems(role) : [problem('group', name, 'partial_online')];
  const servesNow = judgeResources(records, (resource) => isDown(resource) || isPending(resource)).serves;
  return [...(servesNow || ofRole.some(({ isOutage }) => isOutage) ? ofRole : [pendingRole(role)]), ...ofResources];
}

/** Returns why a running virtual machine has lost a network; undefined if it has not. */
function connectionProblem(records: ClusterRecords, machine: Fields): string | undefined {
  const host = records.nodes.find((node) => nodeKey(recordName(node)) === nodeKey(recordName(machine, 'ComputerName')));
  if (!host) return undefined;
  const switches = connectedSwitches(machine) ?? [];
  if (switches.some((name) => lacksSwitch(records, host, name))) return 'switch_missing';
  const isDisconnected = (name: string): boolean =>
    isDisconnectedSwitch(records, host, name) || hasLostUplinks(host, name);
  return switches.some(isDisconnected) ? 'disconnected' : undefined;
}

export function hasRole({ resources }: ClusterRecords, machine: Fields): boolean {
  if (flagProperty(machine, 'IsClustered') !== false) return true;
  const id = guidProperty(machine, 'Id', 'VMId');
  return id !== undefined && resources.some((resource) => guidProperty(parametersOf(resource), 'VmId') === id);
}

function machineProblems(records: ClusterRecords, machine: Fields): readonly Problem[] {
  const name = recordName(machine);
  const { state, isCritical } = machineStateOf(machine);
  if (isCritical) {
    const isUnused = (state === 'off' || state === 'saved') && !hasRole(records, machine);
    return [problem('virtual_machine', name, 'critical', !isUnused)];
  }
  if (state === 'paused') return [problem('virtual_machine', name, state)];
  const lost = state === 'running' ? connectionProblem(records, machine) : undefined;
  return lost ? [problem('virtual_machine', name, lost, true)] : [];
}

export function findServiceProblems(records: ClusterRecords): readonly Problem[] {
  const resourcesOf = resourcesByGroup(records);
  const ofRoles = roleRecords(records).flatMap((role) => {
    const resources = resourcesOf(role);
    const hasMachines = isMachineGroup(role) || resources.some(isOfMachine);
    return hasMachines ? machineRoleProblems(records, role, resources) : otherRoleProblems(role, resources);
  });
  return [...ofRoles, ...records.machines.flatMap((machine) => machineProblems(records, machine))];
}
