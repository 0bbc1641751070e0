import { defaultVersion, isVersion, type Version } from '../../language/schema/version';
import { chooseCluster, newestSnapshots } from './cluster/choice';
import { clusterDrafts, withoutDanglingReferences } from './cluster/cluster';
import { withoutCommonValues } from './cluster/nodes';
import { withDefaults, writeDesign, type Draft } from './draft';
import { withNewCluster, withNewHosts, type NewCluster, type NewHosts } from './hosts';
import { inventoryDrafts } from './inventory/drafts';
import { readInventory } from './inventory/inventory';
import { InputReader, type InputFile } from './read/inputs';
import { ImportError, Report, type Remark } from './remark';

export type { NewHosts } from './hosts';
export type { InputFile } from './read/inputs';
export { ImportError } from './remark';
export type { Remark } from './remark';

export interface ImportOptions {
  /** Converts the bytes of a text file, whatever its encoding is. */
  readonly decode: (bytes: Uint8Array) => string;
  /**
   * Name of the cluster to import if the files describe several, or a function that chooses one of them. Several clusters of an inventory can be
   * combined on new hosts.
   */
  readonly cluster: string | readonly string[] | undefined | ((clusters: readonly string[]) => string | undefined);
  /** Hosts that replace those of the input. */
  readonly hosts: NewHosts | undefined;
  readonly planned?: NewCluster;
}

/** An imported design and what the reader should know about it. */
export interface Imported {
  readonly text: string;
  readonly report: readonly Remark[];
}

function versionIn([cluster]: readonly Draft[]): Version {
  const version = cluster?.values?.['version'];
  return typeof version === 'string' && isVersion(version) ? version : defaultVersion;
}

/** The blocks that an import finds, before they are written as a design. */
export interface ImportedBlocks {
  readonly heading: string;
  readonly drafts: readonly Draft[];
  readonly report: readonly Remark[];
  /** Number of hosts in the input. */
  readonly hosts: number;
}

/** Converts one of the clusters that the files describe. Throws `ImportError` if there are several and none is named. */
function convertOne<T>(convert: (wanted: readonly string[]) => T, cluster: ImportOptions['cluster']): T {
  if (typeof cluster !== 'function') return convert(typeof cluster === 'string' ? [cluster] : (cluster ?? []));
  try {
    return convert([]);
  } catch (error) {
    if (!(error instanceof ImportError) || error.clusters.length === 0) throw error;
    return convert([cluster(error.clusters) ?? []].flat());
  }
}

/** Reads what PowerShell or an inventory tool has saved. Throws `ImportError`. */
export function importBlocks(
  files: readonly InputFile[],
  { decode, cluster, hosts, planned = {} }: ImportOptions,
): ImportedBlocks {
  const report = new Report();
  const { files: read, sheets } = new InputReader(decode, report).read(files);
  const tables = newestSnapshots(read, report);
  const inventory = tables.length > 0 ? undefined : readInventory(sheets, report);
  for (const file of inventory ? [] : new Set(sheets.map((sheet) => sheet.file)))
    report.collect(
      'left_out',
      file,
      (names) => `Other inventories than that of a Hyper-V cluster: ${names}. Import them by themselves.`,
    );
  const found = convertOne((wanted) => {
    if (inventory) return inventoryDrafts(inventory, wanted, hosts, report);
    if (wanted.length > 1)
      throw new ImportError(
        'Only inventories such as an RVTools export can be combined. Import one cluster at a time.',
      );
    return clusterDrafts(chooseCluster(tables, wanted[0]), report);
  }, cluster);
  const drafts = hosts
    ? withNewHosts(found, hosts, report)
    : withoutDanglingReferences(found, (kind, name) => {
        report.collect('missing', name, (names) => `Used, but not in the input: ${kind} ${names}.`);
      });
  const names = files.length > 3 ? `${files.length} files` : files.map(({ name }) => name).join(', ');
  return {
    heading: `Imported from ${names}.`,
    hosts: found.filter(({ keyword }) => keyword === 'node').length,
    ...withNewCluster(drafts, report.remarks(), planned),
  };
}

/** Writes imported blocks as a design in which each block is complete. */
export function writeBlocks(heading: string, drafts: readonly Draft[]): string {
  return writeDesign([heading], drafts, versionIn(drafts));
}

/** Writes an import as the beginning of a new design. */
export function writeImport({ heading, drafts }: ImportedBlocks): string {
  return writeBlocks(heading, withDefaults(withoutCommonValues(drafts), versionIn(drafts)));
}

/** Converts what PowerShell or an inventory tool has saved to a design. Throws `ImportError`. */
export function importFiles(files: readonly InputFile[], options: ImportOptions): Imported {
  const blocks = importBlocks(files, options);
  return { text: writeImport(blocks), report: blocks.report };
}
