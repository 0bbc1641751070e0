/** Reads only the virtual machines of an import, with what the files state about them, to update a design. */
import { sizeUnits, writeSize } from '../../language/schema/units';
import { distinct, present, sumBy, unique } from '../../util/arrays';
import { chooseCluster, newestSnapshots } from './cluster/choice';
import { clusterDrafts } from './cluster/cluster';
import { plainText, type Draft } from './draft';
import { withoutExcluded } from './exclude';
import { convertChosen, type ImportOptions } from './index';
import { chooseClusters } from './inventory/choice';
import { importedValues } from './inventory/drafts';
import type { InventoryMachine } from './inventory/elements';
import { readInventory } from './inventory/inventory';
import { machineNotes } from './inventory/machines';
import { datastoreOf } from './inventory/storage';
import { withTargetColumns } from './inventory/targets';
import { InputReader, type InputFile } from './read/inputs';
import { ImportError, ImportReport } from './remark';
import { flawIn, withoutUnusable, type Flaw } from './unusable';

/** Sizes are in bytes. */
interface FoundMachine
  extends
    Pick<InventoryMachine, 'name' | 'memory' | 'processors'>,
    Partial<
      Pick<
        InventoryMachine,
        'host' | 'volume' | 'priority' | 'tier' | 'application' | 'unlistedStorage' | 'flaw' | 'notes'
      >
    > {
  readonly state: string;
  /** The attributes that an import gives to it and its role. */
  readonly values: Draft['values'];
  readonly disks: readonly { readonly size: number | undefined; readonly path: string | undefined }[];
}

function machinesIn(drafts: readonly Draft[]): readonly FoundMachine[] {
  const numberIn = ({ values, assumed }: Draft, name: string): number | undefined =>
    typeof values?.[name] === 'number' && !assumed?.includes(name) ? values[name] : undefined;
  const lunSizes = new Map(
    drafts.filter((one) => one.keyword === 'disk').map((one) => [one.label, numberIn(one, 'size')]),
  );
  return drafts
    .flatMap((parent) => [parent, ...(parent.blocks ?? [])].map((draft) => ({ parent, draft })))
    .filter(({ draft }) => draft.keyword === 'virtual_machine')
    .map(({ parent, draft }) => ({
      values: { ...parent.values, ...draft.values },
      name: draft.label ?? '',
      memory: numberIn(draft, 'memory'),
      processors: numberIn(draft, 'processors'),
      state: typeof draft.values?.['state'] === 'string' ? draft.values['state'] : 'running',
      disks: (draft.blocks ?? []).map((disk) => ({
        path: disk.label,
        size: disk.keyword === 'vhd' ? numberIn(disk, 'size') : lunSizes.get(disk.label),
      })),
    }));
}

const sizeText = (bytes: number | undefined): string =>
  bytes ? writeSize(Math.max(1, Math.round(bytes / sizeUnits.MB)) * sizeUnits.MB) : '';

/** The further attributes that a new virtual machine gets. They are also columns of the table. */
const settings = [
  'priority',
  'anti_affinity_class_names',
  'generation',
  'guest_os',
  'minimum_memory',
  'maximum_memory',
  'memory_demand',
];

function settingTexts(values: Draft['values']): Readonly<Record<string, string>> {
  const textOf = (key: string, value = values?.[key]): string => {
    if (typeof value === 'number') return key.includes('memory') ? sizeText(value) : `${value}`;
    return typeof value === 'string' ? value : Array.isArray(value) ? value.join(', ') : '';
  };
  return Object.fromEntries(settings.map((key) => [key, plainText(textOf(key))]));
}

/** These notes say that a figure is only an estimate of the one that a design has. It fills in a new virtual machine, but is not compared. */
function standIns({ notes = [], unlistedStorage }: FoundMachine): {
  readonly memory: boolean;
  readonly storage: boolean;
} {
  return {
    memory: notes.includes(machineNotes.assigned),
    storage:
      unlistedStorage !== undefined ||
      notes.includes(machineNotes.usedDisk) ||
      notes.includes(machineNotes.partitionsDisk),
  };
}

/** An empty cell for the memory is not a reason to leave out the others. */
function flawOf({ flaw, processors, disks }: FoundMachine): Flaw | undefined {
  if (flaw !== 'noMemory') return flaw;
  return flawIn({ processors: present(processors), storage: disks.flatMap(({ size }) => present(size)) }, false);
}

function listedMachine(machine: FoundMachine, sums: ReadonlySet<string>) {
  const { name, processors, disks, state, tier = '', application = '', unlistedStorage } = machine;
  const isSized = disks.every(({ size }) => size !== undefined);
  const memory = sizeText(machine.memory);
  const storage = sizeText(unlistedStorage ?? (isSized ? sumBy(disks, ({ size }) => size) : undefined));
  const standsIn = standIns(machine);
  const volume = machine.volume ?? distinct(disks.flatMap((disk) => present(datastoreOf(disk)))).join(', ');
  return {
    name: plainText(name),
    texts: {
      memory: standsIn.memory ? '' : memory,
      processors: processors ? `${Math.ceil(processors)}` : '',
      storage: standsIn.storage ? '' : storage,
      tier,
      application,
    },
    ifNew: {
      memory,
      storage,
      volume,
      owner: machine.host ?? '',
      state: machine.notes?.includes(machineNotes.noState) ? '' : state,
      ...settingTexts(machine.values),
    },
    doubt: sums.has(name) ? 'may be a total' : machine.flaw && 'has no memory',
    disks:
      isSized && disks.length > 1 ? disks.map(({ path = '', size }) => ({ path, size: sizeText(size) })) : undefined,
  };
}

const notCompared = {
  priority: (names: string) => `The priority of ${names} is not read: it is not high, medium or low.`,
  noMemory: (names: string) => `The inventory has no memory for ${names}, so only the other cells are compared.`,
  memory: (names: string) => `The memory of ${names} is not compared: the input only has the memory in use.`,
  storage: (names: string) =>
    `The storage of ${names} is not compared: the input does not have the sizes of the disks. In RVTools, they are in the sheet vDisk.`,
};

/** `designed`: the names in the design, which `exclude` can match too. Throws `ImportError`. */
export function readMachineList(
  files: readonly InputFile[],
  { decode, cluster, columns, exclude = [] }: ImportOptions,
  designed: readonly string[] = [],
) {
  const report = new ImportReport();
  const { files: read, sheets, unread } = new InputReader(decode, report).read(files);
  const tables = newestSnapshots(read, report);
  const inventory =
    tables.length > 0
      ? undefined
      : readInventory(withTargetColumns(sheets, { ...columns, preselects: true }), unread, report);
  // An import numbers such rows.
  if (report.subjectsOf('assumed').includes('names'))
    throw new ImportError('The virtual machines have no names, so they cannot be matched. Add a column "Name".');
  const found = convertChosen((wanted): readonly FoundMachine[] => {
    if (inventory) {
      const chosen = chooseClusters(inventory, wanted, true, report);
      return chosen.machines.map((machine) => ({ ...machine, values: importedValues(chosen, machine) }));
    }
    const { name, tables: own } = chooseCluster(tables, wanted[0]);
    return machinesIn(clusterDrafts({ name, tables: own }, new ImportReport()));
  }, cluster);
  const names = unique([...found.map(({ name }) => name), ...designed], (name) => name.toLowerCase());
  const wanted = new Set(withoutExcluded(names, (name) => name, exclude, report).map((name) => name.toLowerCase()));
  const kept = found.filter(({ name }) => wanted.has(name.toLowerCase()));
  const usable = withoutUnusable(kept, 'Virtual machines', (one) => ({ name: one.name, flaw: flawOf(one) }), report);
  if (usable.some(flawOf))
    throw new ImportError(
      'No row has a possible memory, storage and number of processors. Check the columns and their units.',
    );
  for (const machine of usable) {
    const { name, flaw, notes = [] } = machine;
    if (flaw) report.collect('left_out', name, notCompared.noMemory);
    if (machine.priority && !machine.values?.['priority']) report.collect('assumed', name, notCompared.priority);
    for (const figure of ['memory', 'storage'] as const)
      if (standIns(machine)[figure]) report.collect('left_out', name, notCompared[figure]);
    for (const note of notes)
      if (note !== machineNotes.noState && note !== machineNotes.oneDisk) report.collect(note[0], name, note[1]);
  }
  const [sums, leftOut] = [new Set(report.possibleSums()), report.subjectsOf('left_out')];
  const hasGap = (one: FoundMachine): boolean => one.flaw !== undefined || Object.values(standIns(one)).includes(true);
  return {
    machines: usable.map((machine) => listedMachine(machine, sums)),
    leftOut: leftOut.map(plainText),
    // Rows without a name are reported under this subject.
    isPartial: kept.some(hasGap) || leftOut.includes('rows'),
    remarks: report.remarks().map(({ kind, details }) => ({ kind, text: details.withoutOption })),
  };
}
