/** Completes an imported cluster with what only its design knows, so that it can be simulated. */

import { blockSchema } from '../../language/schema/schema';
import { writeSize } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { isInSharedFolder } from '../../model/computer-names';
import { isConnected } from '../../model/networks';
import { isPool } from '../../model/pools';
import { quorumSetup } from '../../model/quorum';
import { isAssumed } from '../../model/stated';
import { hasTies } from '../../model/ties';
import { distinct, present } from '../../util/arrays';
import { handlingOf } from '../attributes/table';
import { isAccepted, plainText, writeValue, type Draft, type DraftValue } from '../import/draft';
import { designedValue, type RealNames } from './designed-value';
import { comparedElements, type ComparedElement } from './elements';
import { followsFromReplicas, isOutsideCluster, isOwnRole } from './infrastructure';
import { nameInOtherCluster, pathInOtherCluster, renamedElements, withOtherKeys } from './other-names';
import { pairElements } from './pairs';
import type { ImportSnapshot, NamedElement } from './snapshot';
import { states } from './verdict';

interface Completion {
  readonly design: Cluster;
  /** The import as it is. */
  readonly real: Cluster;
  readonly snapshot: ImportSnapshot;
  /** Whose owners and states count. */
  readonly stateOf: 'design' | 'cluster';
}

/** A block of the completed cluster. */
interface Merged {
  readonly draft: Draft;
  readonly designed: ComparedElement | undefined;
  readonly isImported: boolean;
  readonly inner: readonly Merged[];
}

type Values = Record<string, DraftValue | undefined>;

function idOf(kind: string, name = ''): string {
  return `${kind} ${plainText(name).toLowerCase()}`;
}

function fromImport(draft: Draft): Merged {
  return { draft, designed: undefined, isImported: true, inner: (draft.blocks ?? []).map(fromImport) };
}

function fromDesign(designed: ComparedElement): Merged {
  const label = designed.source?.block.label?.text;
  const inner = designed.inner.filter(({ isImplied }) => !isImplied).map(fromDesign);
  return { draft: { keyword: designed.kind, ...(label && { label }) }, designed, isImported: false, inner };
}

/** These exist whether or not the cluster knows them. */
const physicalKinds: ReadonlySet<string> = new Set(['site', 'rack', 'storage', 'adapter', 'workload']);

/** Pairs the blocks of an import with the elements of the design, and adds those that an import cannot have. */
function merge(
  completion: Completion,
  drafts: readonly Draft[],
  elements: Readonly<Record<'designed' | 'real', readonly ComparedElement[]>>,
  around?: NamedElement,
): readonly Merged[] {
  const { design, snapshot, stateOf } = completion;
  const byId = new Map(drafts.map((draft) => [idOf(draft.keyword, draft.label), draft]));
  const paired = new Map<Draft, Merged>();
  const inDesign = pairElements(elements.designed, elements.real).flatMap(([designed, real]): readonly Merged[] => {
    if (!designed) return [];
    if (!real) {
      const { kind, isImplied } = designed;
      const isUnseen =
        physicalKinds.has(kind) ||
        isOutsideCluster(design, designed) ||
        isOwnRole(designed) ||
        !snapshot.describes(kind, around);
      const isRegrouped = kind === 'virtual_machine' && completion.real.virtualMachines.get(designed.key);
      return isUnseen && !isImplied && !isRegrouped ? [fromDesign(designed)] : [];
    }
    const draft = byId.get(idOf(real.kind, real.name));
    if (!draft) return [];
    const inner = merge(completion, draft.blocks ?? [], { designed: designed.inner, real: real.inner }, around ?? real);
    const merged = { draft: { ...draft, keyword: designed.kind }, designed, isImported: true, inner };
    paired.set(draft, merged);
    return [merged];
  });
  // The order decides where roles without an owner start. The first file of a virtual machine implies its folder.
  if (stateOf === 'design' && !around)
    return [...inDesign, ...drafts.filter((draft) => !paired.has(draft)).map(fromImport)];
  return [
    ...drafts.map((draft) => paired.get(draft) ?? fromImport(draft)),
    ...inDesign.filter(({ isImported }) => !isImported),
  ];
}

/** Puts the disks on the storage of the design, unless only one of the two is a pool. */
function withDesignedStorage({ design, real }: Completion, all: readonly Merged[]): readonly Merged[] {
  const imported = all.filter(({ draft, isImported }) => isImported && draft.keyword === 'storage');
  const disks = all.filter(({ draft, isImported }) => isImported && draft.keyword === 'disk');
  const importedStorage = ({ draft }: Merged): Draft | undefined =>
    imported.find((storage) => storage.draft.label === draft.values?.['storage'])?.draft;
  const designedStorage = (disk: Merged): string | undefined => {
    const storage = design.storages.get(design.disks.get(disk.designed?.key)?.values.storage?.key);
    const kind = importedStorage(disk)?.values?.['kind'];
    const fits = storage && (kind === undefined || isPool(storage) === (kind === 'storage_spaces_direct'));
    return fits ? storage.name : undefined;
  };
  const storageOf = (disk: Merged): string | undefined => {
    const beside = disks.filter((other) => importedStorage(other) === importedStorage(disk));
    const [only, second] = distinct(beside.flatMap((other) => present(designedStorage(other))));
    return second === undefined && only !== undefined ? only : importedStorage(disk)?.label;
  };
  const storages = new Map(disks.map((disk) => [disk, designedStorage(disk) ?? storageOf(disk)]));
  const used = new Set(storages.values());
  const pool = imported.find(({ draft }) => draft.label === real.storages.all.find(isPool)?.name)?.draft;
  const withValues = (merged: Merged, values: Values): Merged => ({
    ...merged,
    draft: { ...merged.draft, values: { ...merged.draft.values, ...values } },
  });
  return all.flatMap((merged) => {
    const { draft, designed } = merged;
    if (storages.has(merged)) return withValues(merged, { storage: storages.get(merged) });
    if (draft.keyword !== 'storage') return merged;
    if (!designed) return used.has(draft.label) && !design.storages.get(draft.label?.toLowerCase()) ? merged : [];
    const isDesignedPool = designed.values['kind'] === 'storage_spaces_direct';
    return isDesignedPool ? withValues(merged, { rack_aware: pool?.values?.['rack_aware'] }) : merged;
  });
}

/** Checks for a block that the import has derived from other facts, and that the design describes better. */
function isReplaced({ design }: Completion, { draft, designed }: Merged): boolean {
  if (designed) return false;
  const key = plainText(draft.label ?? '').toLowerCase();
  if (draft.keyword === 'site') return draft.isMadeUp === true && design.sites.all.length > 0;
  if (draft.keyword !== 'disk' || !key.startsWith('\\\\')) return false;
  return design.virtualMachines.all.some(({ vhds }) => vhds.some((vhd) => isInSharedFolder(vhd.key, key)));
}

/** These follow from other values of an import. */
const neverTaken: ReadonlySet<string> = new Set(['model', 'configuration']);

/** Decides whether the value of the design replaces that of the import. */
function isTaken(completion: Completion, { draft, designed, isImported }: Merged, name: string): boolean {
  const { design, real, stateOf } = completion;
  const value = draft.values?.[name];
  if (!designed || name === 'assumed') return false;
  if (!isImported) return value === undefined;
  if (handlingOf(designed.kind, name).compared === 'state') {
    // A TPM or a device is where it really is.
    const roles = [real.groups.get(plainText(draft.label ?? '').toLowerCase()), design.groups.get(designed.key)];
    const isTied = name === 'owner' && value !== undefined && roles.some((role) => role && hasTies(role));
    return stateOf === 'design' && !isTied;
  }
  if (followsFromReplicas(designed, name)) return true;
  if (neverTaken.has(name) || designed.values[name] === undefined) return false;
  if (name === 'site' || name === 'rack')
    return typeof value !== 'string' || !real[`${name}s`].get(plainText(value).toLowerCase());
  const schema = blockSchema(designed.kind)?.attributes[name];
  // The import assumes the resiliency that is nearest to the real one.
  if (value === undefined || (draft.assumed?.includes(name) && name !== 'resiliency')) return true;
  return value !== null && schema !== undefined && !isAccepted(schema, value);
}

function completedValues(completion: Completion, names: RealNames, merged: Merged): Pick<Draft, 'values' | 'assumed'> {
  const { draft, designed } = merged;
  const values: Values = { ...draft.values };
  const assumed = new Set(draft.assumed);
  for (const [name, schema] of Object.entries(blockSchema(draft.keyword)?.attributes ?? {})) {
    if (!designed || !isTaken(completion, merged, name)) continue;
    const isImplied = designed.implied.has(name) && name !== 'state' && name !== 'tolerates';
    const isDerived = isImplied || followsFromReplicas(designed, name);
    const value = isDerived ? undefined : designedValue(names, schema, designed.values[name]);
    values[name] = value;
    if (isAssumed(designed, name)) assumed.add(name);
    else assumed.delete(name);
    if (value === undefined || value !== schema.default || typeof value === 'string') continue;
    // A default that the design states is the answer to an open question.
    const isStated = states({ cluster: completion.design, snapshot: undefined }, designed, name);
    values[name] = isStated ? { written: writeValue(schema, value) } : undefined;
  }
  return { values, assumed: [...assumed] };
}

/** An adapter of the design does not carry a network in which its node has no interface. */
function withRealConnections({ real }: Completion, node: Draft): Draft {
  const realNode = real.nodes.get(plainText(node.label ?? '').toLowerCase());
  const isCarried = (name: string): boolean => {
    const network = real.networks.get(name.toLowerCase());
    return !realNode || !network || isConnected(realNode, network);
  };
  const blocks = (node.blocks ?? []).flatMap((adapter) => {
    const networks = [adapter.values?.['networks']]
      .flat()
      .filter((name) => typeof name === 'string')
      .filter(isCarried);
    return networks.length > 0 ? { ...adapter, values: { ...adapter.values, networks } } : [];
  });
  return { ...node, blocks };
}

/** The larger of the designed and the measured reserve counts. The measurement includes the cache of a pool, which the model adds again. */
function withLargerReserve({ design }: Completion, { draft, designed }: Merged, node: Draft): Draft {
  const measured = draft.values?.['memory_reserve'];
  const planned = design.nodes.get(designed?.key);
  if (typeof measured !== 'number' || !planned) return node;
  const reserve = Math.max(measured - planned.cacheReserve, planned.values.memory_reserve);
  return { ...node, values: { ...node.values, memory_reserve: { written: writeSize(reserve) } } };
}

/** SQL Server makes only the primary replica and its partners for automatic failover possible owners. */
function withRealFailoverModes({ draft, designed }: Merged, availabilityGroup: Draft): Draft {
  const listed = [draft.values?.['possible_owners']].flat().filter((name) => typeof name === 'string');
  const isOwner = (node = ''): boolean => listed.some((name) => name.toLowerCase() === node.toLowerCase());
  // After a manual failover to another replica, the list says nothing about those with automatic failover.
  if (!designed?.inner.some(({ name, values }) => values['failover_mode'] === 'automatic' && isOwner(name)))
    return availabilityGroup;
  const blocks = (availabilityGroup.blocks ?? []).map((replica) =>
    isOwner(replica.label) ? replica : { ...replica, values: { ...replica.values, failover_mode: 'manual' } },
  );
  return { ...availabilityGroup, blocks };
}

/** The witness has a vote in the simulation, whether the input has it or not. */
function withQuorum({ design }: Completion, cluster: Draft): Draft {
  const { blocks = [] } = cluster;
  const { witness } = quorumSetup(design);
  if (witness === undefined || blocks.some(({ keyword }) => keyword === 'quorum')) return cluster;
  const values = { model: 'node_and_file_share_majority', witness, local_account: true };
  return { ...cluster, blocks: [...blocks, { keyword: 'quorum', values }] };
}

function realLabel({ renamed }: RealNames, { keyword, label }: Draft): string | undefined {
  const kind = blockSchema(keyword)?.label;
  if (label === undefined || kind === 'name') return label;
  return kind === 'disk' ? nameInOtherCluster(renamed, 'disk', label) : pathInOtherCluster(renamed, label);
}

function completedDraft(completion: Completion, names: RealNames, merged: Merged): readonly Draft[] {
  const label = merged.isImported ? merged.draft.label : realLabel(names, merged.draft);
  const draft: Draft = {
    ...merged.draft,
    ...(label && { label }),
    ...completedValues(completion, names, merged),
    blocks: merged.inner.flatMap((inner) => completedDraft(completion, names, inner)),
  };
  if (draft.keyword === 'cluster') return [withQuorum(completion, draft)];
  if (draft.keyword === 'node') return [withRealConnections(completion, withLargerReserve(completion, merged, draft))];
  if (draft.keyword === 'availability_group') return [withRealFailoverModes(merged, draft)];
  const lacksReference = Object.entries(blockSchema(draft.keyword)?.attributes ?? {}).some(
    ([name, schema]) => schema.required && 'to' in schema && draft.values?.[name] === undefined,
  );
  return lacksReference && !merged.isImported ? [] : [draft];
}

function idsIn({ draft: { keyword, label }, inner }: Merged): readonly string[] {
  const resources = keyword === 'group' ? inner.map(({ draft }) => idOf('resource', draft.label)) : [];
  return [idOf(keyword, label), ...resources, ...inner.flatMap(idsIn)];
}

/**
 * Returns the blocks of an import in which all that the input does not contain is as in the design: the cabling, the
 * guest clusters, or the memory of a node that could not be reached. Elements keep their real names.
 */
export function completedDrafts(drafts: readonly Draft[], completion: Completion): readonly Draft[] {
  const designed = comparedElements(completion.design);
  // An import makes up the names of its storage.
  const imported = comparedElements(completion.real).filter(({ kind }) => kind !== 'storage');
  const [renamed, inDesign] = renamedElements(designed, imported);
  const real = imported.map((element) => withOtherKeys(element, inDesign));
  const merged = merge(completion, drafts, { designed, real }).filter((block) => !isReplaced(completion, block));
  const all = withDesignedStorage(completion, merged);
  const names = { renamed, existing: new Set(all.flatMap(idsIn)) };
  return all.flatMap((block) => completedDraft(completion, names, block));
}
