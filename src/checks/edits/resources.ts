/** Edits that add disk and configuration resources. */

import type { Edit, Fix } from '../../language/declaration';
import { writeName, writeString } from '../../language/tokens';
import type { Block } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import type { Disk, Group, VirtualMachine } from '../../model/elements';
import { dependencyRequires } from '../queries/dependencies';
import { diskResourceKeyword } from '../queries/disks';
import { requireAll, writeTerm } from './dependency';
import { attributeIn, attributeText, insertStatements } from './text';

const diskKeywords: ReadonlySet<string> = new Set(['physical_disk', 'storage_class']);

/**
 * Adds disks from Available Storage to a group. Their resources are inserted after existing disk resources, or before
 * the first resource.
 */
export function addDiskResources(cluster: Cluster, group: Group, disks: readonly Disk[]): Edit {
  const statements = disks.map((disk) => `${diskResourceKeyword(cluster, disk)} ${writeName(disk.name)}`);
  const { items } = group.block;
  const isBlock = (item: (typeof items)[number]): item is Block => item.kind === 'block';
  const lastDisk = items.findLast((item) => isBlock(item) && diskKeywords.has(item.keyword.text));
  const firstBlock = items.findIndex(isBlock);
  const after = lastDisk ?? (firstBlock < 0 ? items.at(-1) : items[firstBlock - 1]);
  return insertStatements(group, statements, after);
}

/** Adds a disk to the cluster. */
export function clusterDisk(disk: Disk): Edit {
  const { block, declaration } = disk;
  const value = attributeIn(block, 'clustered')?.value;
  if (value) return { place: { declaration, span: value.span }, newText: 'true' };
  const last = block.items.findLast((item) => item.kind === 'attribute');
  return insertStatements(disk, [attributeText(disk, 'clustered', 'true', last)], last);
}

/**
 * Returns the fix that adds a disk to the cluster. Not preferred, because only the administrator knows whether every
 * node can access the disk.
 */
export function addToCluster(disk: Disk): Fix {
  return { title: `Add disk ${disk.name} to the cluster`, preferred: false, edits: [clusterDisk(disk)] };
}

/**
 * Returns the block of a configuration resource, which depends on `provider` if given. Only its inner lines are
 * indented.
 */
export function configurationBlock(name: string, path: string, provider: string | undefined): string {
  const dependency = provider === undefined ? [] : [`depends_on = ${writeTerm(provider)}`];
  const key = provider === undefined ? 'path' : 'path'.padEnd('depends_on'.length);
  const lines = [`${key} = ${writeString(path)}`, ...dependency].map((line) => `\n  ${line}`);
  return `virtual_machine_configuration ${writeName(name)} {${lines.join('')}\n}`;
}

/**
 * Assigns a configuration resource to a virtual machine, and adds dependencies on it and on `others` if they are
 * missing.
 */
export function nameConfiguration(
  machine: VirtualMachine,
  name: string,
  others: readonly string[] = [],
): readonly Edit[] {
  const { block, declaration, values } = machine;
  const written = attributeIn(block, 'configuration')?.value;
  const above = block.items.find((item) => item.kind === 'attribute');
  const statements = written ? [] : [attributeText(machine, 'configuration', writeName(name), above)];
  const replacement: readonly Edit[] = written
    ? [{ place: { declaration, span: written.span }, newText: writeName(name) }]
    : [];
  const needed = [name, ...others].filter((one) => !dependencyRequires(values.depends_on, one.toLowerCase()));
  if (needed.length > 0) return [...replacement, ...requireAll(machine, needed, statements)];
  return written ? replacement : [insertStatements(machine, statements, above)];
}
