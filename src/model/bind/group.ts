import { fitted } from '../../language/row';
import { resourceKeywords } from '../../language/schema/group';
import type { BlockName } from '../../language/schema/schema';
import type { Block, Word } from '../../language/tree';
import { ofEach } from '../each';
import type { DiskResource, Group, PassthroughDisk, Resource, ResourceKind, Vhd, VirtualMachine } from '../elements';
import type { Ref } from '../values';
import { bindElement, blocksIn } from './element';
import type { Binding } from './element';
import { shortFormOf } from './short-form';
import { alone } from './use';

function isResourceKind(keyword: string): keyword is ResourceKind {
  return (resourceKeywords as readonly string[]).includes(keyword);
}

/** Converts a group with its resources. `guestCluster`: key of the guest cluster that contains the group, if any. */
export function bindGroup(block: Block, guestCluster: string | undefined, binding: Binding): Group {
  const { kind, name, key, values, declaration } = bindElement('group', block, binding);
  const isHost = guestCluster === undefined;
  const resources = blocksIn(block)
    .map((inner) => bindResource(inner, key, isHost, binding))
    .filter((one) => one !== undefined);
  return { kind, name, key, values, block, declaration, resources: fitted(resources), guestCluster };
}

function bindResource(block: Block, group: string, isHost: boolean, binding: Binding): Resource | undefined {
  const kind = block.keyword.text;
  if (!isResourceKind(kind) || !block.label) return undefined;
  if (kind === 'virtual_machine') return bindVirtualMachine(block, group, binding, isHost);
  if (kind === 'physical_disk' || kind === 'storage_class') return bindDiskResource(kind, block, group, binding);
  const { name, key, values, declaration } = bindElement(kind, block, binding);
  // The type is safe, because `kind` and `values` belong together. TypeScript cannot derive this.
  return { kind, name, key, values, block, declaration, group } as Resource;
}

function bindDiskResource(
  kind: DiskResource['kind'],
  block: Block,
  group: string,
  binding: Binding,
): Resource | undefined {
  if (!block.label) return undefined;
  const { name, key, values, declaration } = bindElement(kind, block, binding);
  const disk = diskRef(block.label, kind, binding);
  // The type is safe, because `kind` and `values` belong together. TypeScript cannot derive this.
  return { kind, name, key, values, block, declaration, group, disk } as DiskResource;
}

/** Converts the label of a disk resource or pass-through disk, which refers to a declared disk. */
function diskRef(label: Word, attribute: string, binding: Binding): Ref {
  const { declaration } = binding.reporter;
  const ref = { name: label.text, key: label.text.toLowerCase(), place: { declaration, span: label.span } };
  binding.uses.push({ namespaces: alone.disk, ref, attribute });
  return ref;
}

/**
 * Converts a virtual machine with its disks and workloads. `group` is empty outside groups. Only virtual machines in
 * groups of the host cluster can use the short form.
 */
export function bindVirtualMachine(block: Block, group: string, binding: Binding, isHost = false): VirtualMachine {
  const of = (keyword: BlockName): readonly Block[] => blocksIn(block, keyword).filter((one) => one.label);
  const vhds = of('vhd').map((one) => bindVhd(one, binding));
  const passthroughDisks = ofEach(of('passthrough_disk'), (one) => bindPassthroughDisk(one, binding));
  const workloads = ofEach(of('workload'), (one) => [bindElement('workload', one, binding)]);
  const { kind, name, key, values, declaration } = bindElement('virtual_machine', block, binding);
  const shortForm = isHost ? shortFormOf(block, values, binding) : undefined;
  return { kind, name, key, values, block, declaration, group, vhds, passthroughDisks, workloads, shortForm };
}

function bindVhd(block: Block, binding: Binding): Vhd {
  const { kind, name, key, values, declaration } = bindElement('vhd', block, binding);
  const path = { text: name, place: { declaration, span: block.label?.span ?? block.keyword.span } };
  return { kind, name, key, values, block, declaration, path };
}

function bindPassthroughDisk(block: Block, binding: Binding): readonly PassthroughDisk[] {
  if (!block.label) return [];
  const { kind, name, key, values, declaration } = bindElement('passthrough_disk', block, binding);
  const disk = diskRef(block.label, kind, binding);
  return [{ kind, name, key, values, block, declaration, disk }];
}
