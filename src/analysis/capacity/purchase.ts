/** What an answer has the user buy, and how two purchases compare. */
import { coresOf } from '../../model/processors';
import { sumBy } from '../../util/arrays';
import { drivesInEachNode } from './drives';
import type { HostsNeeded } from './hosts-needed';

/** What an alternative takes. Less is better in each. Memory in bytes. */
export interface Purchase {
  readonly nodes: number;
  readonly licensedCores: number;
  readonly memory: number;
}

export const minLicensedCores = 16;

/** Windows Server is licensed for every core, in packs of two, and for at least 16 in a server. */
export function licensedCores(cores: number): number {
  return Math.max(minLicensedCores, cores + (cores % 2));
}

export function purchaseFor(nodes: number, memory: number, cores: number): Purchase {
  return { nodes, licensedCores: nodes * licensedCores(cores), memory: nodes * memory };
}

/** Undefined if no number of nodes is enough. Nodes without a number of cores count with the smallest license. */
export function purchaseOf({ count, built }: HostsNeeded): Purchase | undefined {
  if (count === undefined) return undefined;
  return {
    nodes: count,
    licensedCores: sumBy(built.nodes.all, ({ values }) => licensedCores(coresOf(values) ?? 0)),
    memory: sumBy(built.nodes.all, ({ values }) => values.memory ?? 0),
  };
}

export const criteria = ['licensedCores', 'nodes', 'memory'] as const;

export function isAsGood(purchase: Purchase | undefined, other: Purchase): boolean {
  return purchase !== undefined && criteria.every((criterion) => purchase[criterion] <= other[criterion]);
}

export function comparePurchases(purchase: Purchase, other: Purchase): number {
  return criteria.map((criterion) => purchase[criterion] - other[criterion]).find((gap) => gap !== 0) ?? 0;
}

/** Sorts by the cores to license, then by nodes and memory. Sizes of which no number is enough come last. */
export function byFewestCores(needed: HostsNeeded, other: HostsNeeded): number {
  const first = purchaseOf(needed);
  const second = purchaseOf(other);
  return first && second ? comparePurchases(first, second) : Number(!first) - Number(!second);
}

const drawbacks: readonly ((nodes: HostsNeeded) => number)[] = [
  ({ built }) => built.nodes.all.length * (drivesInEachNode(built) ?? 0),
  ({ preempts }) => Number(preempts),
  ({ withoutWitness }) => Number(withoutWitness !== undefined),
  ({ resiliencyChanges }) => resiliencyChanges.length,
  ({ givenUp }) => givenUp.length,
  ({ lostTargets }) => lostTargets.length,
];

/** Checks whether an answer buys no more than another, and gives up no more. */
export function isNoWorse(answer: HostsNeeded, other: HostsNeeded): boolean {
  const purchase = purchaseOf(other);
  return (
    purchase !== undefined &&
    isAsGood(purchaseOf(answer), purchase) &&
    drawbacks.every((amountIn) => amountIn(answer) <= amountIn(other))
  );
}

/** Checks whether an answer has enough nodes, and gives up no recovery and no target. */
export function keepsAll({ count, givenUp, lostTargets }: HostsNeeded): boolean {
  return count !== undefined && givenUp.length + lostTargets.length === 0;
}
