/** Virtual machines that are added to a design to see whether they fit. They have no disks, so any node can run them. */
import type { Document } from '../../language/document';
import { writeSize } from '../../language/schema/units';
import { writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { Design, DesignReader } from '../../model/design';
import type { ClusterNode } from '../../model/elements';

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
