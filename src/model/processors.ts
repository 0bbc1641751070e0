/** Which processors a virtual machine needs on a node, and how many virtual ones may share a logical one. */
import type { Cluster } from './cluster';
import type { ClusterNode, VirtualMachine } from './elements';

/**
 * Returns how the processors of two nodes differ. Running and saved virtual machines never continue on those of another
 * manufacturer, and on another generation only with processor compatibility. Undeclared values count as equal.
 */
export function processorDifference(one: ClusterNode, other: ClusterNode): 'manufacturer' | 'generation' | undefined {
  const { processor_vendor: vendor, processor_generation: generation } = one.values;
  const { processor_vendor: otherVendor, processor_generation: otherGeneration } = other.values;
  if (vendor !== undefined && otherVendor !== undefined && vendor !== otherVendor) return 'manufacturer';
  if (generation === undefined || otherGeneration === undefined) return undefined;
  return generation.toLowerCase() === otherGeneration.toLowerCase() ? undefined : 'generation';
}

/** Returns the difference that keeps a running or saved virtual machine from continuing on another node. */
export function processorObstacle(
  machine: VirtualMachine | undefined,
  from: ClusterNode,
  to: ClusterNode,
): ReturnType<typeof processorDifference> {
  const difference = processorDifference(from, to);
  return difference === 'generation' && machine?.values.processor_compatibility ? undefined : difference;
}

export function canContinueOn(machines: readonly VirtualMachine[], from: ClusterNode, to: ClusterNode): boolean {
  return machines.every((machine) => processorObstacle(machine, from, to) === undefined);
}

/** Returns the attributes that decide whether virtual machines can move live, and that only some of the nodes state. */
export function processorGaps(
  nodes: readonly ClusterNode[],
  machines: readonly VirtualMachine[],
): readonly ('processor_vendor' | 'processor_generation')[] {
  return (['processor_vendor', 'processor_generation'] as const).filter((attribute) => {
    const stating = nodes.filter(({ values }) => values[attribute] !== undefined);
    if (stating.length === 0 || stating.length === nodes.length) return false;
    return machines.some(({ values }) => attribute === 'processor_vendor' || !values.processor_compatibility);
  });
}

/** The processors of a node, as far as they are declared. */
export interface Processors {
  /** Logical processors. */
  readonly processors?: number | undefined;
  readonly cores?: number | undefined;
}

/** Logical processors of a core with simultaneous multithreading. It applies if only one of the two numbers is declared. */
const threadsPerCore = 2;

/** Returns the physical cores of a node; undefined if it declares neither these nor its logical processors. */
export function coresOf({ processors, cores }: Processors): number | undefined {
  return cores ?? (processors && Math.ceil(processors / threadsPerCore));
}

/** Returns the logical processors of a node; undefined if it declares neither these nor its cores. */
export function logicalProcessorsOf({ processors, cores }: Processors): number | undefined {
  return processors ?? (cores && cores * threadsPerCore);
}

/** Checks whether the two numbers of a node contradict each other. */
export function hasFewerProcessorsThanCores({ processors = Infinity, cores = 0 }: Processors): boolean {
  return processors < cores;
}

/** Virtual processors for each core with which new hardware is planned: the default of the sizer of ODIN for Azure Local. */
export const usualPerCore = 4;

/** Converts virtual processors for each core to those for each logical processor of a node. */
export function ratioFor(node: Processors, perCore: number): number {
  return (perCore * (coresOf(node) ?? 1)) / (logicalProcessorsOf(node) ?? threadsPerCore);
}

/**
 * Checks whether a node has fewer logical processors than a virtual machine has virtual ones. An undeclared number
 * counts as enough.
 */
export function lacksProcessors(node: ClusterNode, machine: VirtualMachine): boolean {
  return machine.values.processors > (logicalProcessorsOf(node.values) ?? Infinity);
}

/** How many virtual processors may share a node: `perCore` for each core or, without it, `ratio` for each logical processor. */
export interface ProcessorLimit {
  readonly perCore?: number | undefined;
  readonly ratio: number;
}

/** Returns the limit of a design. The default ratio is the maximum of Windows Server 2008 and 2008 R2. */
export function processorLimitOf({ settings }: Pick<Cluster, 'settings'>): ProcessorLimit {
  return { perCore: settings?.values.processors_per_core, ratio: settings?.values.processor_ratio ?? 8 };
}

/** Returns the virtual processors that a node may run; undefined if it declares no processors. */
export function allowedProcessors(node: Processors, { perCore, ratio }: ProcessorLimit): number | undefined {
  const count = perCore === undefined ? logicalProcessorsOf(node) : coresOf(node);
  return count && count * (perCore ?? ratio);
}
