/**
 * Finds the virtual machine that is too large in a design that lacks memory after node failures, and the fixes that
 * keep the cluster available. Each fix is simulated before it is offered.
 */
import { smallerMemoryUnit } from '../../../checks/edits/memory-unit';
import { setAttribute } from '../../../checks/edits/text';
import { writtenValueOf } from '../../../checks/queries/syntax';
import { shownSimulationFindings } from '../../../checks/suppressions';
import type { Edit, Finding, Fix } from '../../../language/declaration';
import { sizeUnits } from '../../../language/schema/units';
import type { Cluster } from '../../../model/cluster';
import type { Design } from '../../../model/design';
import type { VirtualMachine } from '../../../model/elements';
import { machineMb, memoryAttribute, formatMemory, nodeMb } from '../../../model/memory';
import { priorities } from '../../../simulation/rules';
import { countOf, paragraph } from '../../../util/text';
import { findBoundary } from '../../capacity/search';
import { initiallyRunningMachines } from '../../failures/services';
import { FailureSimulator } from '../../failures/simulator';
import type { Progress } from '../../progress';
import { strictestTargets } from '../../recovery/scope';
import { addOwnerNode, largerNodeSizes } from '../../remedies/capacity';
import { ChangeTester, maxTestedMachines } from '../../remedies/change-tester';
import { checkTolerance } from '../tolerance';

type Work<T> = Generator<Progress, T, undefined>;

/** Checks whether every virtual machine finds memory after a change, also after the failures that the cluster should tolerate. */
export function* hasMemory(tester: ChangeTester, edits: readonly Edit[]): Work<boolean> {
  const found = yield* checkTolerance(new FailureSimulator(tester.apply(edits).cluster));
  const isLacking = found.others.some(({ lost }) => lost.some(({ why }) => why === 'memory'));
  return !isLacking && !found.isOvercommitted && found.shortfalls.length + found.misses.length === 0;
}

/** Returns the fix if it provides the memory and causes no other kind of error. */
function* memoryFix(tester: ChangeTester, title: string, edits: readonly Edit[]): Work<readonly Fix[]> {
  return edits.length > 0 && (yield* hasMemory(tester, edits)) ? tester.safeFix(title, edits) : [];
}

/** Checks whether a virtual machine has a shorter RTO than another or, with the same, a higher priority. */
function isMoreImportant(cluster: Cluster, machine: VirtualMachine, other: VirtualMachine): boolean {
  const rtoOf = (one: VirtualMachine): number => strictestTargets(cluster).component.get(one)?.rto_ms ?? Infinity;
  const priorityOf = ({ group }: VirtualMachine): number =>
    priorities[cluster.groups.get(group)?.values.priority ?? 'medium'];
  return rtoOf(machine) === rtoOf(other) ? priorityOf(machine) > priorityOf(other) : rtoOf(machine) < rtoOf(other);
}

function largestOf(machines: readonly VirtualMachine[]): VirtualMachine | undefined {
  return machines.toSorted((one, other) => machineMb(other) - machineMb(one))[0];
}

/**
 * Reduces a virtual machine to the largest size in whole GB with which the design survives. It keeps at least half of
 * what a node can give it now, unless it asks for more than twice that, which is rather a typing mistake.
 */
function* smallerMachine(tester: ChangeTester, machine: VirtualMachine): Work<readonly Fix[]> {
  const { memory = 0, minimum_memory: minimum = 0 } = machine.values;
  const largestNode = Math.max(...tester.design.cluster.nodes.all.map(nodeMb)) * sizeUnits.MB;
  const half = memory > 2 * largestNode ? 0 : Math.min(memory, largestNode) / 2;
  const least = Math.max(sizeUnits.GB, minimum, half);
  const [minGb, maxGb] = [Math.ceil(least / sizeUnits.GB), Math.ceil(memory / sizeUnits.GB) - 1];
  const edits = (gb: number): readonly Edit[] => [setAttribute(machine, 'memory', `${gb}GB`)];
  if (minGb > maxGb || !(yield* hasMemory(tester, edits(minGb)))) return [];
  const { value } = yield* findBoundary({ known: minGb, last: maxGb }, function* (gb) {
    return (yield* hasMemory(tester, edits(gb))) ? undefined : gb;
  });
  return yield* memoryFix(tester, `Reduce ${machine.name} to ${value} GB`, edits(value));
}

/** Raises the smaller nodes to the first usual size of a server with which the design survives. */
function* largerNodes(tester: ChangeTester): Work<readonly Fix[]> {
  for (const { title, edits } of largerNodeSizes(tester.design)) {
    const fixes = yield* memoryFix(tester, title, edits);
    if (fixes.length > 0) return fixes;
  }
  return [];
}

/** A further node also has a vote, with which a site can lose quorum. */
function* oneMoreNode(tester: ChangeTester): Work<readonly Fix[]> {
  const { design } = tester;
  const ofHosts = design.cluster.groups.all.flatMap(({ resources }) => resources);
  const { name, edits } = addOwnerNode(design, ofHosts);
  const fixes = yield* memoryFix(tester, `Add node ${name}`, edits);
  return fixes.length > 0 && (yield* tester.isHarmful(tester.apply(edits), { done: 0, total: 1 })) ? [] : fixes;
}

/** Checks whether a virtual machine has more than twice the memory of at least half of the others. */
function isUnusuallyLarge(machine: VirtualMachine, all: readonly VirtualMachine[]): boolean {
  return 2 * all.filter((one) => 2 * machineMb(one) < machineMb(machine)).length >= all.length - 1;
}

/** Among several ordinary virtual machines of one size, none is the mistake: the cluster is just too full. */
function isSingledOut(machine: VirtualMachine, all: readonly VirtualMachine[]): boolean {
  return isUnusuallyLarge(machine, all) || all.every((one) => one === machine || machineMb(one) !== machineMb(machine));
}

/**
 * Completes a finding about missing memory, which is placed at `tolerates`. If one virtual machine is too large, the
 * finding moves to its memory. Fixes that keep the cluster available are put first, except one that takes memory from a
 * more important virtual machine than those that stay down (`lost`).
 */
export function* withMemoryFixes(design: Design, finding: Finding, lost: readonly VirtualMachine[]): Work<Finding> {
  // A comment at `tolerates` hides the finding, wherever it would move.
  if (shownSimulationFindings(design, [finding]).length === 0) return finding;
  const running = initiallyRunningMachines(design.cluster);
  const largestLost = largestOf(lost);
  const tester = running.length <= maxTestedMachines ? new ChangeTester(design) : undefined;
  let tooLarge = largestLost && isUnusuallyLarge(largestLost, running) ? largestLost : undefined;
  const [first, last]: [Fix[], Fix[]] = [[], []];
  // The largest of all can keep smaller ones from starting. Of equal ones, one that stays down is taken.
  for (const machine of new Set([largestOf([...lost, ...running]), largestLost])) {
    if (!tester || !machine || first.length > 0) break;
    const isExplained = last.length > 0;
    const [unit] = smallerMemoryUnit(design.cluster, machine);
    if (unit) first.push(...(yield* memoryFix(tester, unit.title, unit.edits)));
    const isSpared = lost.length > 0 && lost.every((one) => isMoreImportant(design.cluster, machine, one));
    (isSpared ? last : first).push(...(yield* smallerMachine(tester, machine)));
    if (!isExplained && first.length + last.length > 0 && isSingledOut(machine, running)) tooLarge = machine;
  }
  const hardware = tester ? [...(yield* largerNodes(tester)), ...(yield* oneMoreNode(tester))] : [];
  const fixes = [...first, ...hardware, ...last, ...finding.fixes];
  if (!tooLarge) return { ...finding, fixes };
  const { name, tolerates } = design.cluster;
  const claim = `${name} should tolerate ${countOf(tolerates, 'node failure')}.`;
  const takes = `${tooLarge.name} takes ${formatMemory(machineMb(tooLarge))}.`;
  return {
    ...finding,
    detail: paragraph(!lost.includes(tooLarge) && takes, finding.detail),
    place: writtenValueOf(tooLarge, memoryAttribute(tooLarge)),
    related: [...finding.related, ...(tolerates > 0 ? [{ place: finding.place, message: claim }] : [])],
    fixes,
  };
}
