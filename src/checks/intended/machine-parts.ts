/** Fixes for the disks, networks and memory of a virtual machine that are written as plain attributes. */

import type { Fix } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import { sizeUnits, writeSize } from '../../language/schema/units';
import { isAnswer, readQuantity } from '../../language/spelling/values';
import { writeString } from '../../language/tokens';
import type { Attribute } from '../../language/tree';
import { adviceForAttribute } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { resolveInGroup } from '../../model/paths';
import { networksOfSwitch } from '../../model/virtual-switches';
import { distinct } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { volumeChoices, volumeFinder, type FileRoot } from '../edits/move-to-volume';
import { fileFormat } from '../edits/new-machines';
import { attributeIn, containsComment, removeKeepingComments, setAttribute } from '../edits/text';
import { folderNameOf } from '../edits/unused-values';
import { switchOn, writeSwitches } from '../edits/virtual-switches';
import { replaceBy, textsOf } from './beside';

/** Maximum number of volumes or virtual hard disks to choose from. */
const maxChoices = 5;

// Both read the paths of all virtual machines, and each of these can have a finding.
const volumeChoicesOf = memoize(volumeChoices);
const volumeFinderOf = memoize(volumeFinder);

/** Returns the sizes in `100 GB` or `[100GB, 2TB]`. None for any other value. */
function sizesIn({ declaration }: VirtualMachine, { value }: Attribute): readonly string[] {
  if (!value) return [];
  const items = value.kind === 'list' ? value.items : [value];
  const sizes = items.flatMap(({ span }) => readQuantity('size', declaration.text, span)?.text ?? []);
  return sizes.length === items.length ? sizes : [];
}

function volumeNamedBy(cluster: Cluster, { value }: Attribute): FileRoot | undefined {
  const root = volumeFinderOf(cluster)(textsOf(value).join());
  return 'refused' in root ? undefined : root;
}

/** Leaves out the disks of other roles. */
function usableVolumes(cluster: Cluster, { group }: VirtualMachine): readonly FileRoot[] {
  return volumeChoicesOf(cluster).filter(({ path }) => {
    const found = resolveInGroup(cluster, path, group);
    if (found.kind !== 'volume') return true;
    return found.disk.values.shared_volume || cluster.diskResources.get(found.disk.key)?.group === group;
  });
}

/** Returns paths on a volume that the virtual machine does not use yet. */
function newPaths(cluster: Cluster, machine: VirtualMachine, root: FileRoot, count: number): readonly string[] {
  const used = new Set(machine.vhds.map(({ path }) => path.text.toLowerCase()));
  const folder = `${root.path}\\${folderNameOf(machine.name)}`;
  return Array.from({ length: used.size + count }, (_, index) => `${folder}\\disk${index + 1}.${fileFormat(cluster)}`)
    .filter((path) => !used.has(path.toLowerCase()))
    .slice(0, count);
}

/** A single size can also be that of a virtual hard disk which lacks one. */
function asSizeOfVhd(machine: VirtualMachine, attribute: Attribute, size: string): readonly Fix[] {
  return machine.vhds
    .filter(({ block }) => !attributeIn(block, 'size'))
    .slice(0, maxChoices)
    .map((vhd) => ({
      title: `Write size = ${size} in vhd ${writeString(vhd.path.text)}`,
      preferred: false,
      edits: [removeKeepingComments(machine.declaration, attribute.span), setAttribute(vhd, 'size', size)],
    }));
}

/** Writes a virtual hard disk for each size: on the volume that another attribute names, or else on one to choose. */
function asNewVhds(cluster: Cluster, machine: VirtualMachine, attribute: Attribute): readonly Fix[] {
  const sizes = sizesIn(machine, attribute);
  const others = machine.block.items
    .filter((item) => item.kind === 'attribute')
    .filter((item) => item !== attribute)
    .filter(({ name }) => adviceForAttribute(name.text, blocks.virtual_machine)?.rewrite === 'vhd');
  const named = others.flatMap((other) => volumeNamedBy(cluster, other) ?? []);
  // Until the last size is written, the attribute with the volume is still needed.
  const settled = named.length === 1 && others.length === 1 ? others : [];
  const roots = named.length > 0 ? named : usableVolumes(cluster, machine);
  return roots.slice(0, maxChoices).map((root) => {
    const paths = newPaths(cluster, machine, root, sizes.length);
    const vhds = paths.map((path, index) => `vhd ${writeString(path)} { size = ${sizes[index] ?? ''} }`);
    return {
      title: `Write a vhd of ${sizes.join(' and one of ')} on ${root.name}`,
      preferred: false,
      edits: [
        replaceBy(machine, attribute, vhds),
        ...settled.map(({ span }) => removeKeepingComments(machine.declaration, span)),
      ],
    };
  });
}

/** Returns the fixes for `disk = 100GB` and `storage = CSV1`. None is preferred, because the path is made up. */
export function vhdFixes(cluster: Cluster, machine: VirtualMachine, attribute: Attribute): readonly Fix[] {
  if (containsComment(machine.declaration, attribute.span)) return [];
  const [size, secondSize] = sizesIn(machine, attribute);
  if (size !== undefined) {
    const ofExisting = secondSize === undefined ? asSizeOfVhd(machine, attribute, size) : [];
    return [...ofExisting, ...asNewVhds(cluster, machine, attribute)];
  }
  const root = volumeNamedBy(cluster, attribute);
  if (!root || machine.vhds.length > 0) return [];
  const vhds = newPaths(cluster, machine, root, 1).map((path) => `vhd ${writeString(path)}`);
  return [{ title: `Write a vhd on ${root.name}`, preferred: false, edits: [replaceBy(machine, attribute, vhds)] }];
}

/** Returns the virtual switch for the name of one or of a network. `isCertain`: the design has it, and no other fits. */
function switchNamedBy(cluster: Cluster, name: string) {
  const network = cluster.networks.get(name.toLowerCase());
  const networksOfName = networksOfSwitch(cluster, name);
  if (network && networksOfName.length === 0)
    return { ...switchOn(cluster, network), isCertain: network.values.virtual_switches?.length === 1 };
  return { name, edits: [], isCertain: networksOfName.some((other) => other.key === (network ?? other).key) };
}

/** Returns the fix for `network = LAN`. A network without a virtual switch gets one. */
export function virtualSwitchFixes(cluster: Cluster, machine: VirtualMachine, attribute: Attribute): readonly Fix[] {
  const { block, declaration, values } = machine;
  const { value } = attribute;
  if (value?.kind === 'name' && isAnswer(value)) return [];
  const switches = distinct(textsOf(value)).map((name) => switchNamedBy(cluster, name));
  if (switches.length === 0 || containsComment(declaration, attribute.span)) return [];
  const hasList = attributeIn(block, 'virtual_switches') !== undefined;
  const listed = hasList ? (values.virtual_switches ?? []) : [];
  const list = writeSwitches([...listed, ...switches.map(({ name }) => name)]);
  const inMachine = hasList
    ? [setAttribute(machine, 'virtual_switches', list), removeKeepingComments(declaration, attribute.span)]
    : [replaceBy(machine, attribute, [`virtual_switches = ${list}`])];
  const inNetworks = switches.flatMap(({ edits }) => edits);
  return [
    {
      title: `Write virtual_switches = ${list}${inNetworks.length > 0 ? ', here and in the network' : ''}`,
      preferred: values.virtual_switches === undefined && switches.every(({ isCertain }) => isCertain),
      edits: [...inMachine, ...inNetworks],
    },
  ];
}

/** Returns the fix for dynamic memory without a range. Not preferred, because the design does not give the figures. */
export function dynamicMemoryFixes(machine: VirtualMachine, attribute: Attribute): readonly Fix[] {
  const { memory } = machine.values;
  if (memory === undefined || containsComment(machine.declaration, attribute.span)) return [];
  const statements = [
    `minimum_memory = ${writeSize(Math.min(memory, 512 * sizeUnits.MB))}`,
    `maximum_memory = ${writeSize(memory)}`,
  ];
  const title = `Write ${statements.join(', ')} (the range is a guess)`;
  return [{ title, preferred: false, edits: [replaceBy(machine, attribute, statements)] }];
}
