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
import type { Design } from '../../../model/design';
import type { VirtualMachine } from '../../../model/elements';
import { machineMb, memoryAttribute, formatMemory, nodeMb } from '../../../model/memory';
import { countOf, paragraph } from '../../../util/text';
import { findBoundary } from '../../capacity/search';
import { initiallyRunningMachines } from '../../failures/services';
import type { Progress } from '../../progress';
import { addOwnerNode, largerNodeSizes } from '../../remedies/capacity';
import { ChangeTester, maxTestedMachines } from '../change-tester';

type Work<T> = Generator<Progress, T, undefined>;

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
  if (minGb > maxGb || !(yield* tester.hasMemory(edits(minGb)))) return [];
  const { value } = yield* findBoundary({ known: minGb, last: maxGb }, function* (gb) {
    return (yield* tester.hasMemory(edits(gb))) ? undefined : gb;
  });
  return yield* tester.memoryFix(`Reduce ${machine.name} to ${value} GB`, edits(value));
}

/** Raises the smaller nodes to the first usual size of a server with which the design survives. */
function* largerNodes(tester: ChangeTester): Work<readonly Fix[]> {
  for (const { title, edits } of largerNodeSizes(tester.design)) {
    const fixes = yield* tester.memoryFix(title, edits);
    if (fixes.length > 0) return fixes;
  }
  return [];
}

function* oneMoreNode(tester: ChangeTester): Work<readonly Fix[]> {
  const { design } = tester;
  const ofHosts = design.cluster.groups.all.flatMap(({ resources }) => resources);
  const { name, edits } = addOwnerNode(design, ofHosts);
  return yield* tester.memoryFix(`Add node ${name}`, edits);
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
 * finding moves to its memory. Fixes that keep the cluster available are put first. `lost`: the virtual machines that
 * stay down.
 */
export function* withMemoryFixes(design: Design, finding: Finding, lost: readonly VirtualMachine[]): Work<Finding> {
  // A comment at `tolerates` hides the finding, wherever it would move.
  if (shownSimulationFindings(design, [finding]).length === 0) return finding;
  const running = initiallyRunningMachines(design.cluster);
  const largestLost = largestOf(lost);
  const tester = running.length <= maxTestedMachines ? new ChangeTester(design) : undefined;
  let [tooLarge, reduce]: [VirtualMachine | undefined, readonly Fix[]] = [
    largestLost && isUnusuallyLarge(largestLost, running) ? largestLost : undefined,
    [],
  ];
  // The largest of all can keep smaller ones from starting. Of equal ones, one that stays down is taken.
  for (const machine of new Set([largestOf([...lost, ...running]), largestLost])) {
    if (!tester || !machine || reduce.length > 0) break;
    const [unit] = smallerMemoryUnit(design.cluster, machine);
    const inSmallerUnit = unit ? yield* tester.memoryFix(unit.title, unit.edits) : [];
    reduce = [...inSmallerUnit, ...(yield* smallerMachine(tester, machine))];
    if (reduce.length > 0 && isSingledOut(machine, running)) tooLarge = machine;
  }
  const hardware = tester ? [...(yield* largerNodes(tester)), ...(yield* oneMoreNode(tester))] : [];
  const fixes = [...reduce, ...hardware, ...finding.fixes];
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
