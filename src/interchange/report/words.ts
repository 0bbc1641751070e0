import { reasons } from '../../analysis';
import type { Failure, Failures } from '../../analysis';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group, VirtualMachine } from '../../model/elements';
import { countOf } from '../../model/words';
import { machineMb, nodeMb, sayMemory } from '../../model/memory';
import { sayDuration } from '../../model/duration';

export const kindWords = {
  node: 'host',
  disk: 'disk',
  storage: 'storage',
  network: 'network',
  witness: 'witness',
  site: 'site',
  rack: 'rack',
} as const;

/** Titles of the sections that figures lead to. */
export const titles = {
  placement: 'Placement today',
  capacity: 'Capacity',
  tests: 'What was tested',
  findings: 'Findings',
} as const;

/** Names in a row of a table before the rest is only counted. */
export const mostNames = 12;

export function namesOf(machines: readonly { readonly name: string }[]): string {
  const names = machines.map(({ name }) => name);
  const rest = names.length - mostNames;
  return rest > 0 ? `${names.slice(0, mostNames).join(', ')} and ${String(rest)} more` : names.join(', ');
}

type Role = VirtualMachine | Group;

/** What a failure keeps down until it is repaired. */
export interface Point extends Pick<Failure, 'faults'> {
  readonly lost: readonly Role[];
  readonly why: string;
}

/** Everything that a failure keeps down, with virtual machines that only one host can run. */
export function lostIn({ lost, bound, roles }: Failure): readonly Role[] {
  return [...lost, ...bound, ...roles];
}

export function pointOf(failure: Failure): Point {
  return { faults: failure.faults, lost: lostIn(failure), why: whyOut(failure) };
}

/** Says why virtual machines stay down, or why an outage lasts so long; empty where the reason is not known. */
export function whyOut(failure: Failure): string {
  const { why, bound, longest_ms, waited_ms } = failure;
  if (why) return reasons[why];
  if (isHost(failure) && bound.length > 0) return 'nothing else can run it';
  if (lostIn(failure).length > 0 || longest_ms === 0) return '';
  return waited_ms > 0 ? `waits ${sayTime(waited_ms)} for the host, then starts elsewhere` : 'starts elsewhere';
}

/** `3 virtual machines`, or `3 roles` with file servers among them. */
export function countRoles(roles: readonly Role[]): string {
  return countOf(roles.length, roles.every((role) => role.kind === 'virtual_machine') ? 'virtual machine' : 'role');
}

export function total(numbers: readonly number[]): number {
  return numbers.reduce((sum, one) => sum + one, 0);
}

/** A time of a simulation, which does not predict single seconds. */
export function sayTime(ms: number): string {
  const unit = ms < 60_000 ? 1000 : 5000;
  return sayDuration(Math.round(ms / unit) * unit);
}

/** Memory that virtual machines need on their hosts. */
export function memoryOf(machines: readonly VirtualMachine[]): string {
  return sayMemory(total(machines.map(machineMb)));
}

/** Memory in use on a host after a failure, MB; undefined if it is down. */
export function usedAfter(
  { virtualMachines }: Cluster,
  { hosts }: Failures,
  node: ClusterNode,
  failure: Failure,
): number | undefined {
  const left = failure.free.find((one) => one.node === node);
  if (left) return nodeMb(node) - left.mb;
  if (node.values.state !== 'paused' || nameOf(failure) === node.name) return undefined;
  // A paused host keeps its virtual machines and takes no others.
  return total(virtualMachines.all.filter(({ name }) => hosts.get(name) === node.key).map(machineMb));
}

/** Free memory of all hosts that are up after a failure, MB. */
export function freeAfter({ free }: Failure): number {
  return total(free.map(({ mb }) => mb));
}

/** Checks whether several failures all have the same figure, so that none of them is the worst. */
export function areAlike(failures: readonly Failure[], figureOf: (failure: Failure) => number): boolean {
  return failures.length > 1 && new Set(failures.map(figureOf)).size === 1;
}

/** The failure that leaves the least free memory. */
export function tightest(failures: readonly Failure[]): Failure | undefined {
  return failures.toSorted((one, other) => freeAfter(one) - freeAfter(other))[0];
}

/** `3` or `3 to 5`. */
export function rangeOf(numbers: readonly number[]): string {
  const [least, most] = [Math.min(...numbers), Math.max(...numbers)];
  return least === most ? String(least) : `${String(least)} to ${String(most)}`;
}

export function isHost({ faults }: Pick<Failure, 'faults'>): boolean {
  return faults[0]?.kind === 'node';
}

export function nameOf({ faults }: Pick<Failure, 'faults'>): string {
  return faults[0]?.name ?? '';
}
