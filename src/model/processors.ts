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

/**
 * Checks whether a node has fewer logical processors than a virtual machine has virtual ones. An undeclared number
 * counts as enough.
 */
export function lacksProcessors(node: ClusterNode, machine: VirtualMachine): boolean {
  return machine.values.processors > (node.values.processors ?? Infinity);
}

/**
 * Returns the maximum number of virtual processors per logical processor. The default is the limit of Windows Server
 * 2008 and 2008 R2.
 */
export function processorRatio({ settings }: Pick<Cluster, 'settings'>): number {
  return settings?.values.processor_ratio ?? 8;
}
