/** Virtual machines that are added to a design to see whether they fit. They have no disks, so any node can run them. */
import type { Document } from '../../language/document';
import { writeSize } from '../../language/schema/units';
import { writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { Design, DesignReader } from '../../model/design';
import type { ClusterNode } from '../../model/elements';
import { machineMb, nodeMb } from '../../model/memory';
import { endState } from '../../run/state';
import type { Fault } from '../failures/faults';
import { FailureSimulator } from '../failures/simulator';
import { machineHostKey, isMachineRunning } from '../placement/snapshot';

/** The owner of each extra virtual machine; undefined if the cluster places it. */
export type ExtraOwners = readonly (ClusterNode | undefined)[];

/** The size of each extra virtual machine. */
export interface MachineSize {
  /** Bytes. */
  readonly vmMemory: number;
  /** Undefined if processors are not counted, because the nodes do not declare theirs. */
  readonly vmProcessors?: number | undefined;
}

/** Returns unused names for the extra virtual machines. */
export function extraNames({ groups, resources, virtualMachines }: Cluster, count: number): readonly string[] {
  const names: string[] = [];
  for (let number = 1; names.length < count; number += 1) {
    const key = `new-${number}`;
    if (!groups.get(key) && !resources.get(key) && !virtualMachines.get(key)) names.push(`NEW-${number}`);
  }
  return names;
}

/** Writes a line for each extra virtual machine. */
export function extraMachines(
  cluster: Cluster,
  owners: ExtraOwners,
  { vmMemory, vmProcessors }: MachineSize,
): readonly string[] {
  const size = `memory = ${writeSize(vmMemory)}${vmProcessors === undefined ? '' : `  processors = ${vmProcessors}`}`;
  return extraNames(cluster, owners.length).map((name, index) => {
    const node = owners[index];
    const owner = node ? `owner = ${writeString(node.name)}  ` : '';
    return `group "${name}" { ${owner}virtual_machine "${name}" { ${size} } }\n`;
  });
}

function append(document: Document, from: number, text: string): Document {
  return document.change({ start: document.positionAt(from), end: document.positionAt(document.length) }, text);
}

/**
 * Returns a function that reads the design with extra virtual machines at the end of its first file, where its `defaults`
 * apply to them. Only the lines that differ from the last call are parsed.
 */
export function createExtender(
  { documents, cluster }: Design,
  size: MachineSize,
  reader: DesignReader,
): (owners: ExtraOwners) => Cluster {
  const [first, ...included] = documents;
  if (!first) return () => cluster;
  let document = append(first, first.length, '\n');
  let written: readonly string[] = [];
  return (owners) => {
    const lines = extraMachines(cluster, owners, size);
    const differing = written.findIndex((line, index) => line !== lines[index]);
    const kept = differing < 0 ? written.length : differing;
    document = append(document, document.length - written.slice(kept).join('').length, lines.slice(kept).join(''));
    written = lines;
    return reader.read([document, ...included]).cluster;
  };
}

/** Memory of a node in MB: used by the design, used by extra virtual machines, and free. */
export interface MemoryUse {
  readonly node: ClusterNode;
  readonly usedMb: number;
  readonly extraMb: number;
  readonly freeMb: number;
}

/** Returns the use of memory on the remaining nodes after a failure. `before` is the design without the extra virtual machines. */
export function memoryUseAfter(before: Cluster, cluster: Cluster, faults: readonly Fault[]): readonly MemoryUse[] {
  const state = endState(new FailureSimulator(cluster).fail(faults).run);
  const [used, extra] = [new Map<string, number>(), new Map<string, number>()];
  for (const machine of cluster.virtualMachines.all) {
    const host = isMachineRunning(state, machine.name) ? machineHostKey(state, machine) : undefined;
    const sums = before.virtualMachines.get(machine.key) ? used : extra;
    if (host !== undefined) sums.set(host, (sums.get(host) ?? 0) + machineMb(machine));
  }
  return cluster.nodes.all
    .filter(({ name }) => state.get('node', name, 'state') === 'up')
    .map((node) => {
      const [usedMb, extraMb] = [used.get(node.key) ?? 0, extra.get(node.key) ?? 0];
      return { node, usedMb, extraMb, freeMb: Math.max(0, nodeMb(node) - usedMb - extraMb) };
    });
}
