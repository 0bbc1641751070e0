/**
 * Finds the virtual machine that is too large in a design that lacks memory after node failures, and the fixes that
 * keep the cluster available. Each fix is simulated before it is offered.
 */
import { checkDesign } from '../../../checks/check';
import { setAttribute } from '../../../checks/edits/text';
import { editedDocument } from '../../../checks/fix';
import { writtenValueOf } from '../../../checks/queries/syntax';
import { shownSimulationFindings } from '../../../checks/suppressions';
import type { Edit, Finding, Fix } from '../../../language/declaration';
import { sizeUnits } from '../../../language/schema/units';
import { createDesignReader, type Design } from '../../../model/design';
import type { VirtualMachine } from '../../../model/elements';
import { machineMb, memoryAttribute, formatMemory, nodeMb } from '../../../model/memory';
import { countOf, paragraph } from '../../../util/text';
import { findBoundary } from '../../capacity/search';
import { initiallyRunningMachines } from '../../failures/services';
import { FailureSimulator } from '../../failures/simulator';
import type { Progress } from '../../progress';
import { addOwnerNode, largerNodeSizes } from '../../remedies/capacity';
import { checkTolerance } from '../tolerance';

type Work<T> = Generator<Progress, T, undefined>;

/** Finding the fixes takes about 15 verifications. With more virtual machines, the finding would come too late. */
const maxMachines = 1000;

/** Tries changes of one design. */
class ChangeTester {
  readonly #reader = createDesignReader();
  #errors: ReadonlySet<string> | undefined;

  constructor(readonly design: Design) {}

  #read(edits: readonly Edit[]): Design {
    return this.#reader.read(this.design.documents.map((document) => editedDocument(document, edits)));
  }

  /** Checks whether every virtual machine finds memory, also after the failures that the cluster should tolerate. */
  *hasMemory(edits: readonly Edit[]): Work<boolean> {
    const found = yield* checkTolerance(new FailureSimulator(this.#read(edits).cluster));
    const isLacking = found.others.some(({ lost }) => lost.some(({ why }) => why === 'memory'));
    return !isLacking && !found.isOvercommitted && found.shortfalls.length + found.misses.length === 0;
  }

  /** Returns the fix if it provides the memory and causes no other kind of error. */
  *verified(title: string, edits: readonly Edit[]): Work<readonly Fix[]> {
    if (edits.length === 0 || !(yield* this.hasMemory(edits))) return [];
    const before = (this.#errors ??= errorCodes(this.design));
    return [...errorCodes(this.#read(edits))].every((code) => before.has(code))
      ? [{ title, preferred: false, edits }]
      : [];
  }
}

function errorCodes(design: Design): ReadonlySet<string> {
  return new Set(checkDesign(design).flatMap(({ code, severity }) => (severity === 'error' ? [code] : [])));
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
  if (minGb > maxGb || !(yield* tester.hasMemory(edits(minGb)))) return [];
  const { value } = yield* findBoundary({ known: minGb, last: maxGb }, function* (gb) {
    return (yield* tester.hasMemory(edits(gb))) ? undefined : gb;
  });
  return yield* tester.verified(`Reduce ${machine.name} to ${value} GB`, edits(value));
}

/** Raises the smaller nodes to the first usual size of a server with which the design survives. */
function* largerNodes(tester: ChangeTester): Work<readonly Fix[]> {
  for (const { title, edits } of largerNodeSizes(tester.design)) {
    const fixes = yield* tester.verified(title, edits);
    if (fixes.length > 0) return fixes;
  }
  return [];
}

function* oneMoreNode(tester: ChangeTester): Work<readonly Fix[]> {
  const { design } = tester;
  const ofHosts = design.cluster.groups.all.flatMap(({ resources }) => resources);
  const { name, edits } = addOwnerNode(design, ofHosts);
  return yield* tester.verified(`Add node ${name}`, edits);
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
  const tester = running.length <= maxMachines ? new ChangeTester(design) : undefined;
  let [tooLarge, reduce]: [VirtualMachine | undefined, readonly Fix[]] = [
    largestLost && isUnusuallyLarge(largestLost, running) ? largestLost : undefined,
    [],
  ];
  // The largest of all can keep smaller ones from starting. Of equal ones, one that stays down is taken.
  for (const machine of new Set([largestOf([...lost, ...running]), largestLost])) {
    if (!tester || !machine || reduce.length > 0) break;
    reduce = yield* smallerMachine(tester, machine);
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
