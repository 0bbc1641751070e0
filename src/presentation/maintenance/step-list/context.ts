/** What the steps for one element know about it. */
import { leavingNodes } from '../../../analysis/maintenance/measures';
import type { Maintenance, MaintenanceStep } from '../../../analysis/maintenance/plan';
import { literal } from '../../../interchange/export/powershell/text';
import type { Cluster } from '../../../model/cluster';
import type { VirtualMachine } from '../../../model/elements';
import { failsWith } from '../../../model/needs/failures';
import { machinesOf } from '../../../model/owners';
import type { TimedAction } from '../../../run/input';
import { present } from '../../../util/arrays';
import { formatSome } from '../../../util/text';

export interface WorkContext {
  readonly cluster: Cluster;
  readonly plan: Maintenance;
  readonly step: MaintenanceStep;
}

/** Consecutive actions of one kind. */
export interface Part extends WorkContext {
  readonly actions: readonly TimedAction[];
  /** Whether the element is on again. */
  readonly isAfterWork: boolean;
}

/** More names are counted. */
export const maxNames = 6;

export function formatNames(names: readonly string[]): string {
  return formatSome(names, maxNames);
}

export function namesOf(elements: readonly { readonly name: string }[]): readonly string[] {
  return elements.map(({ name }) => name);
}

/** Returns `'A', 'B'`, as the value of a parameter. */
export function nameList(names: readonly string[]): string {
  return names.map(literal).join(', ');
}

export function subjectOf({ phrase }: TimedAction): string {
  return phrase.arguments[0]?.words[0]?.text ?? '';
}

/** Returns the name of what an action is about. For a resource, that is its role. */
export function targetOf(cluster: Cluster, action: TimedAction): string {
  const name = subjectOf(action);
  const isOfResource = action.phrase.form.endsWith('virtual_machine') || action.phrase.form === 'online resource';
  const resource = isOfResource ? cluster.resources.get(name.toLowerCase()) : undefined;
  return cluster.groups.get(resource?.group)?.name ?? name;
}

export function hostsOf({ step }: WorkContext): readonly string[] {
  return namesOf(leavingNodes(step.measures));
}

/** Returns the nodes that should be in the cluster. */
export function activeNodes({ nodes }: Cluster): readonly string[] {
  return namesOf(nodes.all.filter(({ values }) => values.state !== 'down'));
}

/** Returns the nodes that commands are sent to: those that stay on, or else all, the last to shut down first. */
export function contactsOf(context: WorkContext): readonly string[] {
  const hosts = hostsOf(context);
  const staying = activeNodes(context.cluster).filter((name) => !hosts.includes(name));
  return staying.length > 0 ? staying : hosts.toReversed();
}

export function offWithEquipment({ cluster, step }: WorkContext): readonly ReturnType<typeof failsWith>[] {
  return step.measures.equipment.flatMap(({ fault }) => present(fault)).map((fault) => failsWith(cluster, fault));
}

export function stoppedMachines({ step }: WorkContext): readonly VirtualMachine[] {
  return step.measures.stops.flatMap(({ target }) => (target.kind === 'group' ? machinesOf(target) : target));
}

/** Names the computers that are off during the work. Servers and guests are taken to have the names of the design. */
export function computersOff(context: WorkContext): readonly string[] {
  const servers = offWithEquipment(context).flatMap(({ devices }) => devices.filter(({ kind }) => kind === 'server'));
  return [...hostsOf(context), ...namesOf(servers), ...namesOf(stoppedMachines(context)), ...context.step.off];
}

export function stateOf(node: string): string {
  return `(Get-Node ${literal(node)}).State`;
}
