/** Converts the blocks that contain adapters and replicas: nodes, disks and availability groups. */
import type { Block, Word } from '../../language/tree';
import type { Adapter, AvailabilityGroup, DeclaredNode, Replica } from '../elements';
import { bindElement, blocksIn, type Binding } from './element';
import { silentReporter, singleNamespaces } from './report';

/** Converts a node. Its adapters are those in `defaults`, in their order, followed by its other ones. */
export function bindNode(block: Block, binding: Binding): DeclaredNode {
  const { kind, name, key, values, declaration } = bindElement('node', block, binding);
  const adapters = new Map<string, Adapter>();
  const common = binding.defaults.blocks.get('node');
  if (common) {
    const silent = { ...binding, reporter: silentReporter(common.declaration), uses: [] };
    for (const inner of firstOfEachName(common.block, 'adapter', silent)) {
      const adapter = bindAdapter(inner, key, silent);
      adapters.set(adapter.key, adapter);
    }
  }
  for (const inner of firstOfEachName(block, 'adapter', binding)) {
    const inherited = adapters.get(inner.label.text.toLowerCase());
    const defaults = { ...binding.defaults, blocks: new Map(inherited && [['adapter', inherited]]) };
    const adapter = bindAdapter(inner, key, { ...binding, defaults });
    adapters.set(adapter.key, adapter);
  }
  return { kind, name, key, values, block, declaration, adapters: [...adapters.values()] };
}

/** Checks the adapters of the `node` block in `defaults`, so that a mistake is reported once and not for each node. */
export function checkDefaultAdapters(node: Block, binding: Binding): void {
  for (const inner of firstOfEachName(node, 'adapter', binding)) bindElement('adapter', inner, binding);
}

function bindAdapter(block: Block, node: string, binding: Binding): Adapter {
  const { kind, name, key, values, declaration } = bindElement('adapter', block, binding);
  return { kind, name, key, values, block, declaration, node };
}

/** Converts the replica of a disk. Storage Replica has one destination for each volume. */
export function bindDiskReplica(disk: Block, binding: Binding): Replica | undefined {
  const [first, ...others] = labeledBlocks(disk, 'replica');
  if (!first) return undefined;
  for (const other of others) reportDuplicate('A disk can have only one replica.', other, first, binding);
  return bindReplica(first, 'storage', binding);
}

/** Converts an availability group. Its possible owners are the nodes of its replicas, as SQL Server sets them. */
export function bindAvailabilityGroup(block: Block, group: string, binding: Binding): AvailabilityGroup {
  const { kind, name, key, values: written, declaration } = bindElement('availability_group', block, binding);
  const replicas = firstOfEachName(block, 'replica', binding).map((inner) => bindReplica(inner, 'node', binding));
  const values = replicas.length > 0 ? { ...written, possible_owners: replicas.map(({ target }) => target) } : written;
  return { kind, name, key, values, block, declaration, group, replicas };
}

function bindReplica(block: LabeledBlock, namespace: 'storage' | 'node', binding: Binding): Replica {
  const { kind, name, key, values, declaration } = bindElement('replica', block, binding);
  const target = { name, key, place: { declaration, span: block.label.span } };
  binding.uses.push({ namespaces: singleNamespaces[namespace], ref: target, attribute: kind });
  const isSynchronous = values.mode === 'synchronous';
  const isAutomatic = values.failover_mode === undefined ? isSynchronous : values.failover_mode === 'automatic';
  return { kind, name, key, values, block, declaration, target, isSynchronous, isAutomatic };
}

type LabeledBlock = Block & { readonly label: Word };

function labeledBlocks(parent: Block, keyword: 'adapter' | 'replica'): readonly LabeledBlock[] {
  return blocksIn(parent, keyword).filter((block): block is LabeledBlock => block.label !== undefined);
}

/** Returns the inner blocks with a keyword, and reports those that repeat a name. */
function firstOfEachName(parent: Block, keyword: 'adapter' | 'replica', binding: Binding): readonly LabeledBlock[] {
  const byKey = new Map<string, LabeledBlock>();
  for (const block of labeledBlocks(parent, keyword)) {
    const { text } = block.label;
    const first = byKey.get(text.toLowerCase());
    if (first) reportDuplicate(`Duplicate ${keyword} ${text} in this ${parent.keyword.text}.`, block, first, binding);
    else byKey.set(text.toLowerCase(), block);
  }
  return [...byKey.values()];
}

function reportDuplicate(problem: string, block: Block, first: Block, { reporter }: Binding): void {
  const related = {
    place: { declaration: reporter.declaration, span: first.header },
    message: 'The first one is here.',
  };
  reporter.report('language/duplicate-name', `${problem} The first one is used.`, block.header, [], [related]);
}
