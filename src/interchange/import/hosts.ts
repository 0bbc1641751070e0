/** Applies the choices of the user to an import: new hosts, and the name and release of the new cluster. */
import { bytesPerMb, formatMemory, recommendedReserve } from '../../model/memory';
import { usualPerCore } from '../../model/processors';
import { groupBy, sumBy } from '../../util/arrays';
import { countOf, formatSome } from '../../util/text';
import type { Version } from '../../language/schema/version';
import type { Draft } from './draft';
import { withoutDanglingReferences } from './cluster/cluster';
import { includesPool, withInfrastructure } from './infrastructure';
import type { InventoryMachine } from './inventory/elements';
import type { NewStorageKind } from './new-storage';
import type { Remark, ImportReport } from './remark';

/** New hosts in place of those in the input. */
export interface NewHosts {
  readonly count: number;
  /** Memory of each in bytes; undefined if the user did not state it. */
  readonly memory: number | undefined;
  /** Logical processors of each; twice the cores unless it is stated. */
  readonly processors: number | undefined;
  readonly cores?: number | undefined;
  /** Virtual processors to plan for each core; undefined for the usual number. */
  readonly perCore?: number | undefined;
  /** In per cent. */
  readonly growth?: number | undefined;
  /** Nodes that may fail; undefined for the number in the input. */
  readonly tolerates?: number | undefined;
  /** Memory that each keeps for itself, in bytes; undefined for the recommended amount. */
  readonly reserve?: number | undefined;
  /** Name of the first one. The others count on from its number. */
  readonly first?: string | undefined;
}

/** What the user has chosen for the new cluster. It replaces what the input says. */
export interface NewClusterOptions {
  readonly name?: string | undefined;
  readonly version?: Version | undefined;
  /** Only for an inventory: a Hyper-V cluster keeps its storage. */
  readonly storage?: NewStorageKind | undefined;
}

/** The most nodes that a cluster can have. */
const maxNamedHosts = 64;

/** Kinds of blocks that describe the old hosts. */
const old: ReadonlySet<string> = new Set(['node', 'site', 'rack']);

/** Removes the `assumed` marks: a new cluster has no real names that the made-up ones could differ from. Targets stay assumed. */
function asPlanned(draft: Draft): Draft {
  if (draft.keyword === 'tier' || draft.keyword === 'application' || (!draft.assumed && !draft.blocks)) return draft;
  return { ...draft, assumed: [], blocks: (draft.blocks ?? []).map(asPlanned) };
}

/** Writes into the cluster block what hardware is planned with. */
export function withPlanning(
  cluster: Draft,
  { perCore, growth, tolerates }: Partial<NewHosts>,
  report: ImportReport,
): Draft {
  const { values, notes = [] } = cluster;
  if (perCore === undefined)
    report.add(
      'assumed',
      'processors_per_core',
      `Nodes are planned with ${usualPerCore} virtual processors for each core (processors_per_core).`,
    );
  const isChosen = tolerates !== undefined && tolerates !== (values?.['tolerates'] ?? 1);
  if (isChosen) report.withdraw('assumed', 'tolerates');
  return {
    ...cluster,
    notes: notes.filter((note) => !(isChosen && note.startsWith('tolerates:'))),
    values: {
      ...values,
      ...(isChosen && { tolerates }),
      ...(tolerates === 0 && { must_survive: { written: '[]' } }),
      growth,
      processors_per_core: perCore ?? usualPerCore,
    },
  };
}

function newNodeNames({ first = 'HV01', count }: NewHosts): readonly string[] {
  const [, beginning = first, digits = ''] = /^(.*?)(\d{1,9})$/.exec(first) ?? [];
  const start = digits === '' ? 1 : Number(digits);
  return Array.from({ length: count }, (_, index) => beginning + String(start + index).padStart(digits.length, '0'));
}

/** Returns the host of each virtual machine if these hosts are exactly the new nodes, and each has enough memory. */
export function keptOwners(
  machines: readonly InventoryMachine[],
  hosts: NewHosts,
  hasPool: boolean,
): readonly (string | undefined)[] {
  const { memory = 0, reserve = recommendedReserve(memory, hasPool) } = hosts;
  const byHost = groupBy(
    machines.filter(({ host }) => host !== undefined),
    ({ host }) => host?.toLowerCase(),
  );
  const fits = newNodeNames(hosts).every((name) => {
    const running = byHost.get(name.toLowerCase())?.filter(({ state }) => state === 'running');
    return running && sumBy(running, (vm) => Math.max(vm.memory ?? 0, vm.assignedMemory ?? 0)) <= memory - reserve;
  });
  return fits && byHost.size === hosts.count ? machines.map(({ host }) => host) : [];
}

/**
 * Replaces the nodes of a design by equal new ones, HV01 and so on, with their infrastructure. It first drops all references to old nodes, because
 * they may have had the same names.
 */
export function withNewHosts(
  drafts: readonly Draft[],
  hosts: NewHosts,
  version: Version,
  report: ImportReport,
): readonly Draft[] {
  const { count, cores, processors = cores && 2 * cores } = hosts;
  const reserve = hosts.reserve ?? (hosts.memory && recommendedReserve(hosts.memory, includesPool(drafts)));
  if (hosts.reserve === undefined && reserve !== undefined)
    report.add(
      'assumed',
      'memory_reserve',
      `Each new node keeps ${formatMemory(reserve / bytesPerMb)} of memory for itself (memory_reserve).`,
      { option: 'For another amount, add --host-reserve.' },
    );
  const nodes = newNodeNames(hosts).map((label): Draft => ({
    keyword: 'node',
    label,
    values: { memory: hosts.memory, memory_reserve: reserve, processors, cores },
    notes: hosts.memory === undefined ? ['memory: not stated (--host-memory)'] : [],
  }));
  const kept = drafts.filter(({ keyword }) => !old.has(keyword)).map(asPlanned);
  const oldNames = drafts.flatMap(({ keyword, label = '' }) => (keyword === 'node' ? label : []));
  const replaced = oldNames.length;
  const known = replaced > 0 ? kept : [...kept, ...nodes];
  const [cluster, ...others] = withoutDanglingReferences(known, () => undefined).filter(
    ({ keyword }) => keyword !== 'node',
  );
  if (replaced > 0)
    report.add(
      'left_out',
      'nodes',
      `${countOf(replaced, 'host')} of the input ${replaced === 1 ? 'is' : 'are'} replaced by ${countOf(count, 'new node')}: ${formatSome(oldNames, maxNamedHosts)}. Owners of roles are left out, because the virtual machines are placed again.`,
    );
  if (hosts.memory === undefined)
    report.add('missing', 'nodes', 'The memory of the new nodes is missing.', {
      option: 'Add --host-memory, for example --host-memory 768GB.',
    });
  return cluster
    ? withInfrastructure(withPlanning(cluster, hosts, report), [...nodes, ...others], version, report)
    : [];
}

/** Gives the cluster the name and release that the user has chosen, and drops the remarks that ask for them. */
export function withNewCluster(
  drafts: readonly Draft[],
  report: readonly Remark[],
  { name, version }: NewClusterOptions,
): { readonly drafts: readonly Draft[]; readonly report: readonly Remark[] } {
  const chosen = new Set([...(name === undefined ? [] : ['name']), ...(version === undefined ? [] : ['version'])]);
  const isOpen = (subject: string): boolean => !chosen.has(subject);
  return {
    drafts: drafts.map((draft) =>
      draft.keyword === 'cluster'
        ? {
            ...draft,
            label: name ?? draft.label ?? '',
            notes: (draft.notes ?? []).filter((note) => isOpen(note.split(':')[0] ?? '')),
            values: { ...draft.values, ...(version && { version }) },
          }
        : draft,
    ),
    report: report.filter(({ subject }) => isOpen(subject)),
  };
}
