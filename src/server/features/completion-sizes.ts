import { CompletionItemKind } from 'vscode-languageserver';
import { sizeUnits, writeSize } from '../../language/schema/units';
import type { Design } from '../../model/design';
import { machineMb, machineOverheadMb } from '../../model/memory';
import { stateViewOf } from '../../diagram/standing';
import { wordProposal } from './completion-item';
import type { Proposal } from './completion-item';
import type { Frame } from './completion-place';
import { freeMemoryOfNodes, describeFreeMemory } from './memory';

const { MB, GB, TB } = sizeUnits;

/** Common sizes in bytes, by block and attribute. The memory of virtual machines must also fit on a host. */
const usual: Readonly<Partial<Record<string, readonly number[]>>> = {
  'node.memory': [64 * GB, 128 * GB, 256 * GB, 384 * GB, 512 * GB, 768 * GB, TB],
  'node.memory_reserve': [2 * GB, 4 * GB, 8 * GB, 16 * GB],
  'disk.size': [100 * GB, 200 * GB, 500 * GB, TB, 2 * TB, 4 * TB, 8 * TB],
  'vhd.size': [40 * GB, 60 * GB, 100 * GB, 200 * GB, 500 * GB, TB],
};

const machineSizes = [512 * MB, GB, 2 * GB, 4 * GB, 8 * GB, 16 * GB, 32 * GB, 64 * GB, 128 * GB, 256 * GB];

interface Host {
  readonly name: string;
  /** Memory in MB that is available for the virtual machine. */
  readonly free: number;
}

/**
 * Returns the host on which the virtual machine around the cursor starts, with the memory of the virtual machine
 * counted as free. If it is unknown, returns the host with the most free memory.
 */
function hostOf({ cluster }: Design, frames: readonly Frame[]): Host | undefined {
  const label = (keyword: string): string | undefined =>
    frames.findLast((frame) => frame.keyword === keyword)?.label?.toLowerCase();
  const group = cluster.groups.get(label('group'));
  const machine = cluster.virtualMachines.get(label('virtual_machine'));
  const owner = group ? stateViewOf(cluster, undefined).ownerOf(group) : machine?.values.host?.name;
  const free = freeMemoryOfNodes(cluster);
  const hosts = cluster.nodes.all
    .filter(({ values }) => values.memory !== undefined)
    .map(({ name, key }) => ({ name, key, free: free.get(key) ?? 0 }));
  const own = hosts.find(({ key }) => key === owner?.toLowerCase());
  if (own) return { name: own.name, free: own.free + (machine ? machineMb(machine) : 0) - machineOverheadMb };
  const [emptiest] = hosts.toSorted((one, other) => other.free - one.free);
  return emptiest && { name: emptiest.name, free: emptiest.free - machineOverheadMb };
}

function proposalsOf(sizes: readonly number[], detail?: string): readonly Proposal[] {
  return sizes.map((size) =>
    wordProposal(writeSize(size), { kind: CompletionItemKind.Value, ...(detail !== undefined && { detail }) }),
  );
}

/**
 * Proposes sizes for an attribute of the block at the cursor. For the memory of a virtual machine: common sizes that
 * are free on its host, and all of its free memory.
 */
export function sizeProposals(attribute: string, design: Design, frames: readonly Frame[]): readonly Proposal[] {
  const keyword = frames.at(-1)?.keyword ?? '';
  if (keyword !== 'virtual_machine' || !attribute.endsWith('memory')) {
    return proposalsOf(usual[`${keyword}.${attribute}`] ?? []);
  }
  const host = hostOf(design, frames);
  if (!host) return proposalsOf(machineSizes);
  const fitting = machineSizes.filter((size) => size <= host.free * MB);
  const all = Math.floor(host.free / 1024) * GB;
  const rest = all > 0 && !fitting.includes(all) ? proposalsOf([all], `all free memory of ${host.name}`) : [];
  return [...proposalsOf(fitting, `${host.name}: ${describeFreeMemory(host.free)}`), ...rest];
}
