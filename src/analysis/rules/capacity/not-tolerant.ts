import { analysisFinding } from '../../../checks/codes';
import { setAttribute } from '../../../checks/edits/text';
import { namesOfSome } from '../../../checks/phrases';
import { isBroken, labelOf } from '../../../checks/queries/syntax';
import type { Finding, Fix } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import { formatMemory, machineMb } from '../../../model/memory';
import { startingMachines } from '../../../model/owners';
import { claimPlace, ifTheyFail, otherSets, type Shortfall, type Tolerance } from '../tolerance';

/** Finds node failures that the cluster should tolerate, but after which the other nodes have too little memory for all groups. */
export function notTolerant(cluster: Cluster, { shortfalls }: Tolerance): readonly Finding[] {
  const [first] = shortfalls;
  const place = claimPlace(cluster);
  if (!first || !place) return [];
  const machines = first.left.flatMap((group) => startingMachines(group));
  const found = {
    message: `${ifTheyFail(first.counterexample)}, ${namesOfSome(machines)} ${machines.length === 1 ? 'finds' : 'find'} no node with enough memory: ${describeShortfall(first)}.${otherSets(shortfalls.length - 1, 'leave virtual machines offline')}`,
    place,
    related: machines.map((machine) => ({
      place: labelOf(machine),
      message: `${machine.name} needs ${formatMemory(machineMb(machine))} and finds no node with enough memory ${ifTheyFail(first.counterexample, 'if')}.`,
    })),
    fixes: claimLess(cluster, shortfalls),
  };
  return [analysisFinding('capacity/not-tolerant', found)];
}

function describeShortfall({
  counterexample: { faults },
  neededMb,
  freeMb,
  largestMb,
  hasNode,
  isRestricted,
}: Shortfall): string {
  const whose = faults.length === 1 ? `the groups of ${faults[0]?.name ?? ''} need` : 'their groups need';
  const all = isRestricted ? 'possible owners' : 'nodes';
  const where = faults.length === 0 ? `the ${all}` : `the remaining ${all}`;
  if (!hasNode) return `${whose} ${formatMemory(neededMb)}, but every node that could take them is down or paused`;
  if (freeMb === 0)
    return `${whose} ${formatMemory(neededMb)}, but no memory is free on ${faults.length === 0 ? 'any node' : 'other nodes'}`;
  return `${whose} ${formatMemory(neededMb)}, but ${where} have only ${formatMemory(freeMb)} free, at most ${formatMemory(largestMb)} on one node`;
}

/** Lowers `tolerates` to what the nodes have memory for. Only the user can decide to add memory or remove virtual machines. */
function claimLess({ settings }: Cluster, shortfalls: readonly Shortfall[]): readonly Fix[] {
  if (!settings || isBroken(settings.declaration)) return [];
  const held = Math.min(...shortfalls.map(({ counterexample }) => counterexample.faults.length)) - 1;
  if (held < 0) return [];
  const edits = [setAttribute(settings, 'tolerates', String(held))];
  return [{ title: `Set tolerates to ${held}`, preferred: false, edits }];
}
