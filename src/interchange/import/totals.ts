/** The totals of an import, which the user can check against the source. */
import { bytesPerMb } from '../../model/memory';
import { coresOf } from '../../model/processors';
import { sumBy } from '../../util/arrays';
import { formatCount, formatNumber } from '../../util/text';
import type { Draft } from './draft';
import type { InventoryMachine } from './inventory/elements';

/** As in the JSON of `import`. Memory and storage are in MB. */
export interface ImportTotals {
  readonly vms: number;
  readonly running: number;
  /** The startup memory of all virtual machines. */
  readonly memory: number;
  readonly memory_running: number;
  readonly processors: number;
  readonly processors_running: number;
  /** Provisioned; a shared disk counts once. Null if the input has no sizes. */
  readonly storage: number | null;
  readonly storage_in_use: number | null;
}

function numberIn({ values }: Draft, attribute: string): number | undefined {
  const value = values?.[attribute];
  return typeof value === 'number' ? value : undefined;
}

/** Adds up the virtual machines of a design. `listed`: their rows if they are from an inventory, which has figures that no disk in the design has. */
export function totalsOfImport(drafts: readonly Draft[], listed: readonly InventoryMachine[]): ImportTotals {
  const machines = drafts
    .flatMap((draft) => [draft, ...(draft.blocks ?? [])])
    .filter(({ keyword }) => keyword === 'virtual_machine');
  const running = machines.filter(({ values }) => values?.['state'] === undefined);
  const clustered = new Map(drafts.filter(({ keyword }) => keyword === 'disk').map((disk) => [disk.label, disk]));
  const attached = machines
    .flatMap(({ blocks = [] }) => blocks)
    .map((disk) => (disk.keyword === 'vhd' ? disk : (clustered.get(disk.label) ?? disk)));
  const disks = [...new Map(attached.map((disk) => [disk.label?.toLowerCase(), disk])).values()];
  const storage =
    sumBy(disks, (disk) => numberIn(disk, 'size')) + sumBy(listed, ({ unlistedStorage }) => unlistedStorage);
  const hasUse = disks.some((disk) => numberIn(disk, 'used_size') !== undefined);
  const inUse =
    sumBy(listed, ({ storageInUse }) => storageInUse) ||
    (hasUse ? sumBy(disks, (disk) => numberIn(disk, 'used_size') ?? numberIn(disk, 'size')) : 0);
  const memoryOf = (some: readonly Draft[]): number => sumBy(some, (one) => numberIn(one, 'memory')) / bytesPerMb;
  const processorsOf = (some: readonly Draft[]): number => sumBy(some, (one) => numberIn(one, 'processors') ?? 1);
  return {
    vms: machines.length,
    running: running.length,
    memory: memoryOf(machines),
    memory_running: memoryOf(running),
    processors: processorsOf(machines),
    processors_running: processorsOf(running),
    storage: storage > 0 ? storage / bytesPerMb : null,
    storage_in_use: inUse > 0 ? inUse / bytesPerMb : null,
  };
}

/** Adds up the cores of the nodes that are up; undefined unless each has its processors. */
export function coresOfHosts(drafts: readonly Draft[]): number | undefined {
  const up = drafts.filter(({ keyword, values }) => keyword === 'node' && (values?.['state'] ?? 'up') === 'up');
  const coresIn = (node: Draft): number =>
    coresOf({ cores: numberIn(node, 'cores'), processors: numberIn(node, 'processors') }) ?? NaN;
  return sumBy(up, coresIn) || undefined;
}

/** One total in words: `300`, `virtual machines`, `285 running`. */
interface TotalRow {
  readonly amount: string;
  readonly what: string;
  readonly detail: string;
}

/** Formats MB as GB, the unit in which people add up their tables. */
function formatGigabytes(mb: number): string {
  return `${mb < 100 * 1024 ? Math.round(mb / 102.4) / 10 : formatNumber(Math.round(mb / 1024))} GB`;
}

/** Puts the totals into words, for the command line and the review page. */
export function describeTotals(totals: ImportTotals): readonly TotalRow[] {
  const { vms, running, storage, storage_in_use: inUse } = totals;
  const counted = (count: number, singular: string): Pick<TotalRow, 'amount' | 'what'> => {
    const [amount = '', ...words] = formatCount(count, singular).split(' ');
    return { amount, what: words.join(' ') };
  };
  const ifSomeOff = (part: string): string => (running < vms ? `${part} running` : '');
  return [
    { ...counted(vms, 'virtual machine'), detail: `${formatNumber(running)} running` },
    {
      amount: formatGigabytes(totals.memory),
      what: 'of memory',
      detail: ifSomeOff(formatGigabytes(totals.memory_running)),
    },
    { ...counted(totals.processors, 'virtual processor'), detail: ifSomeOff(formatNumber(totals.processors_running)) },
    storage === null
      ? { amount: 'No', what: 'sizes of disks', detail: '' }
      : {
          amount: formatGigabytes(storage),
          what: 'of storage',
          detail: inUse === null ? '' : `${formatGigabytes(inUse)} in use`,
        },
  ];
}
