/** Makes the virtual machines of an inventory from their rows in all its sheets. */
import { groupBy, present, sumBy } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import { nodeKey } from '../cluster/records';
import { entryOf } from '../read/record';
import type { ImportReport } from '../remark';
import { flawIn } from '../unusable';
import { inventoryFields, isId, maxDiskColumns, powerStateWords, type FieldName } from './columns';
import type { InventoryDisk, InventoryMachine, InventoryNote } from './elements';
import { idKey, nameKey, rowFinder, vcenterOf, type MachineRow } from './join';
import { datastoreOf } from './storage';
import { withoutSums } from './sums';
import { isUnreadable, type InventoryRow } from './table';
import { describeRows, reportUnnamedRows, reportUnnamedStorage } from './unnamed-rows';

/** The rows of the other sheets. `copies` are those of further lists of the same virtual machines. */
interface DetailRows {
  readonly copies: readonly InventoryRow<'machines'>[];
  readonly details: readonly InventoryRow<'details'>[];
  readonly processors: readonly InventoryRow<'processors'>[];
  readonly memory: readonly InventoryRow<'memory'>[];
  readonly disks: readonly InventoryRow<'disks'>[];
  readonly partitions: readonly InventoryRow<'disks'>[];
}

const notes = {
  otherSheet: [
    'assumed',
    (names) =>
      `Memory and processors of ${names} are taken from the sheets vMemory and vCPU: they are missing in vInfo.`,
  ],
  otherMemory: ['assumed', (names) => `The sheets vInfo and vMemory have different memory for ${names}: vInfo counts.`],
  assigned: [
    'assumed',
    (names) =>
      `The memory in use is taken for ${names}, because the startup memory is not in the input. It can be much less: export the configured memory too, such as Memory Size or MemoryStartup.`,
    undefined,
    () => 'memory as large as the memory in use',
  ],
  physical: ['assumed', (names) => `Physical servers that become virtual machines: ${names}.`],
  noState: ['assumed', (names) => `The input has no state for ${names}: running applies.`],
  oneDisk: [
    'assumed',
    (names) =>
      `The individual disks of ${names} are not in the input: each virtual machine gets one disk of its total size.`,
  ],
  severalVolumes: [
    'assumed',
    (names) =>
      `The disks of ${names} are put on their volumes in the order of the input. A total size is divided equally among the volumes.`,
  ],
  firstDisk: [
    'missing',
    (names) =>
      `The storage of ${names} counts as a disk of its own, beside those in the other columns. If it is their total, delete that column.`,
  ],
  restDisk: [
    'assumed',
    (names) =>
      `The storage of ${names} is more than the individual disks together: each gets one more disk with the rest.`,
  ],
  moreInUse: [
    'left_out',
    (names) =>
      `Much more storage is in use than the disks have, perhaps for snapshots, in ${names}. Only the size of the disks counts for the capacity.`,
  ],
  provisionedDisk: [
    'assumed',
    (names) =>
      `For ${names}, one disk holds the Provisioned storage, which can include swap files and snapshots. The sheet vDisk of RVTools has the real sizes.`,
    undefined,
    () => 'disks as large as the provisioned storage, which can include swap files and snapshots',
  ],
  partitionsDisk: [
    'assumed',
    (names) =>
      `The input only has the partitions of ${names}: each virtual machine gets one disk of their sum. That is less than its disks if the guest does not report all partitions.`,
    undefined,
    () => 'disks as large as the partitions',
  ],
  impossibleDisk: [
    'left_out',
    (names) =>
      `A disk of ${names} is left out because its size is negative or above 1,024 TB. To count it, correct its row.`,
  ],
  noDisk: ['assumed', (names) => `Optical drives and images below 1 MB are not disks, and are left out in ${names}.`],
  usedDisk: [
    'assumed',
    (names) => `The input only has the storage in use of ${names}: each virtual machine gets one disk of that size.`,
    undefined,
    () => 'disks as large as the storage in use',
  ],
} as const satisfies Readonly<Record<string, InventoryNote>>;

export { notes as machineNotes };

/** The rules of one kind. The kinds of the rules and their names are lists side by side. */
function rulesOf(row: InventoryRow<'machines'>, kind: RegExp): readonly string[] {
  const [rules = '', name] = [row.text('rules'), row.text('ruleNames')];
  if (name === undefined) return [];
  const [kinds = [], names = []] = [rules, name].map((text) => text.split(/\s*[,;\n]\s*/));
  if (kinds.length === names.length) return names.filter((_, index) => kind.test(kinds[index] ?? ''));
  return kinds.every((one) => kind.test(one)) ? [name] : [];
}

/** Returns why a row is not a virtual machine to plan for; undefined if it is one. */
function reasonToLeaveOut(row: InventoryRow<'machines'>, memory: number | undefined): string | undefined {
  if (row.flag('isTemplate')) return 'templates';
  if (row.flag('isPlaceholder')) return 'SRM placeholders';
  if (/^(?:host|hypervisor|esxi?(?: host)?)$/i.test(row.text('serverType') ?? '')) return 'hosts';
  const isLost = /^(?:inaccessible|orphaned|invalid)$/i.test(row.text('connection') ?? '');
  if (isLost && memory === undefined) return 'inaccessible virtual machines without memory';
  if (/^NTNX-.+-CVM$/i.test(row.text('name') ?? '')) return 'Nutanix controller VMs';
  const isAgent = /^vCLS\b/i.test(row.text('name') ?? '') || /(?:^|\/)vCLS$/i.test(row.text('folder') ?? '');
  return isAgent ? 'vCLS agents' : undefined;
}

const hasPossibleSize = (disk: InventoryRow<'disks'>): boolean =>
  flawIn({ storage: present(disk.figure('size')) }, false) === undefined;

/** An optical drive is not a disk, and neither is an image below 1 MB, such as that of cloud-init. */
function isDisk(row: InventoryRow<'disks'>): boolean {
  const size = row.figure('size') ?? 0;
  const isOptical =
    row.flag('isOptical') === true ||
    /^(?:cd|dvd)(?:[\s/_-]?(?:rom|dvd|drive)|$)|^(?:iso|optical)\b/i.test(row.text('deviceType') ?? '') ||
    /^(?:cd\/dvd|cd-?rom|dvd drive)/i.test(row.text('disk') ?? '') ||
    /\.iso$/i.test(row.text('path') ?? '');
  return !isOptical && !(size > 0 && size < 2 ** 20);
}

/** A virtual machine whose state is not known counts as running, so that no memory is missing in the plan. */
function stateOf(row: InventoryRow<'machines'>): readonly [InventoryMachine['state'], InventoryNote?] {
  const word = row.text('state', /^\p{L}/u);
  const key = word?.toLowerCase().replace(/[\s_-]/g, '') ?? '';
  const known = (['running', 'off', 'saved'] as const).find((state) => powerStateWords[state].test(key));
  if (known) return [known];
  const isRunning = row.flag('isRunning');
  if (isRunning !== undefined) return [isRunning ? 'running' : 'off'];
  if (word === undefined) return ['running', notes.noState];
  return ['running', ['assumed', (names) => `The state "${word}" of ${names} is not known: running applies.`]];
}

const generations: Readonly<Record<string, number>> = { bios: 1, 1: 1, efi: 2, uefi: 2, 2: 2 };

const diskFields = Array.from({ length: maxDiskColumns }, (_, index) => `disk${index + 1}` as const);

const sizeFields = ['storage', 'provisioned', ...diskFields] as const;

const processorFields = ['processors', 'sockets', 'cores', 'coresPerSocket', 'coresPerProcessor'] as const;

function plainDisk(size: number | undefined): InventoryDisk {
  return { size, path: undefined, isRaw: false, isThin: false, shared: undefined };
}

/** Returns the volumes that a row names, also in a path. A size, a drive letter or a share is not a name. */
function volumesOf(row: InventoryRow<'machines'>): readonly string[] {
  return (row.text('volume') ?? '')
    .split(/\s*[,;\n]\s*/)
    .map((path) => datastoreOf({ path }) ?? path)
    .filter((name) => /^\p{L}[^:\\\]]+$/u.test(name));
}

/** Puts the disks on the volumes in their order. If there are more volumes than disks, these share the last disk equally. */
function onVolumes(disks: readonly InventoryDisk[], volumes: readonly string[]): readonly InventoryDisk[] {
  const last = disks.at(-1)?.size;
  if (last === undefined || volumes.length === 0) return disks;
  const count = Math.max(1, volumes.length - disks.length + 1);
  const part = Math.floor(last / count / 2 ** 20) * 2 ** 20;
  const parts = Array.from({ length: count }, (_, index) => plainDisk(index > 0 ? part : last - (count - 1) * part));
  return [...disks.slice(0, -1), ...parts].map((disk, index) => ({
    ...disk,
    path: `[${volumes[index] ?? volumes.at(-1) ?? ''}]`,
  }));
}

const sizeOf = (disks: readonly InventoryDisk[]): number => disks.reduce((sum, { size = 0 }) => sum + size, 0);

/** Sizes that differ by less than this share, and by less than a small system disk, are the same one, rounded. */
const rounding = { share: 0.05, bytes: 30 * 1024 ** 3 } as const;

/** Returns the disks that a row lists, or that have a column each. The storage beside such columns is their total or, if the first disk has none, that disk. */
function disksInColumns(
  number: InventoryRow<'machines'>['number'],
  sizes: InventoryRow<'machines'>['sizes'],
): readonly [readonly InventoryDisk[], InventoryNote?] {
  const disks = diskFields.flatMap((field) => sizes(field) ?? present(number(field))).map(plainDisk);
  const storage = number('storage');
  if (storage === undefined) return [disks];
  if (disks.length === 0) return [sizes('storage')?.map(plainDisk) ?? []];
  if (number('disk1') === undefined) return [[plainDisk(storage), ...disks], notes.firstDisk];
  return storage - sizeOf(disks) > Math.min(sizeOf(disks) * rounding.share, rounding.bytes)
    ? [[...disks, plainDisk(storage - sizeOf(disks))], notes.restDisk]
    : [disks];
}

/** If the input has no disks at all, gives each virtual machine one as large as its provisioned storage, so that storage can be planned. */
export function withProvisionedDisks(machines: readonly InventoryMachine[]): readonly InventoryMachine[] {
  if (machines.some(({ disks }) => disks.length > 0)) return machines;
  return machines.map((machine) =>
    machine.unlistedStorage
      ? {
          ...machine,
          disks: [plainDisk(machine.unlistedStorage)],
          unlistedStorage: undefined,
          notes: [...machine.notes, notes.provisionedDisk],
        }
      : machine,
  );
}

function storageIn(row: InventoryRow<'machines'>): number {
  const [disks] = disksInColumns(row.number, row.sizes);
  return sizeOf(disks) || (row.number('storage') ?? row.number('provisioned') ?? row.number('storageInUse') ?? 0);
}

/** Reports the rows without a name, such as sums and notes. */
function reportUnnamed(rows: readonly InventoryRow<'machines'>[], report: ImportReport): void {
  const hasMemory = (row: InventoryRow<'machines'>): boolean =>
    Boolean(row.number('memory') ?? row.number('assignedMemory'));
  const leadOf = (some: readonly InventoryRow<'machines'>[], what: string): string =>
    `Left out: ${formatCount(some.length, 'row')} with ${what}, but without a name: ${describeRows(some)}.`;
  const all = rows.filter((row) => row.text('name') === undefined);
  const withMemory = all.filter(hasMemory);
  const others = all.filter((row) => !hasMemory(row));
  if (withMemory.length > 0)
    report.add('left_out', 'rows', leadOf(withMemory, 'memory'), { unnamedRows: withMemory.length });
  const unnamed = others.filter((row) => storageIn(row) > 0);
  const advice = 'If these are disks of the virtual machine above them, add a column "Disk" that names each disk.';
  reportUnnamedStorage({ rows, unnamed, sizeOf: storageIn, lead: leadOf(unnamed, 'storage'), advice }, report);
  reportUnnamedRows(
    others.filter((row) => storageIn(row) === 0),
    report,
  );
}

/** Finds the rows of a virtual machine in the other sheets, and joins them. */
export class MachineReader {
  readonly #find: { readonly [Sheet in keyof DetailRows]: (machine: MachineRow) => DetailRows[Sheet] };
  /** The LUNs that several virtual machines have. */
  readonly #sharedLuns: ReadonlySet<string | undefined>;

  /** The names that rows have as their host. */
  readonly #hosts: ReadonlySet<string>;

  /** `machines`: the rows of all lists of virtual machines. */
  constructor(machines: readonly MachineRow[], { copies, details, processors, memory, disks, partitions }: DetailRows) {
    const isShared = (rows: readonly MachineRow[]): boolean =>
      new Set(rows.map((one) => `${idKey(one)} ${nameKey(one)}`)).size > 1;
    const byLun = groupBy(disks, (row) => row.text('lun'));
    this.#sharedLuns = new Set([...byLun].flatMap(([lun, rows]) => (lun !== undefined && isShared(rows) ? lun : [])));
    this.#hosts = new Set(machines.flatMap((row) => present(row.text('host')).map(nodeKey)));
    this.#find = {
      copies: rowFinder(machines, copies),
      details: rowFinder(machines, details),
      processors: rowFinder(machines, processors),
      memory: rowFinder(machines, memory),
      disks: rowFinder(machines, disks),
      partitions: rowFinder(machines, partitions),
    };
  }

  /** Returns the virtual machines of one list, without its sums and notes. */
  read(
    rows: readonly InventoryRow<'machines'>[],
    isRvtools: boolean,
    report: ImportReport,
  ): readonly InventoryMachine[] {
    reportUnnamed(rows, report);
    const descriptive = ['state', 'isRunning', 'id', 'host', 'guestOs', 'serverType', 'firmware'] as const;
    const numbers = ['processors', 'storage', 'provisioned'] as const;
    return withoutSums(rows, { descriptive, numbers, countsInDoubt: true }, report).flatMap((row) => {
      const name = row.text('name');
      if (name === undefined) return [];
      const machine = this.#machineOf(name, row, isRvtools);
      const hasValues =
        machine.memory !== undefined ||
        machine.disks.length > 0 ||
        ([...descriptive, 'memory', 'processors', 'cluster', 'tier', 'application'] as const).some(
          (field) => (row.text(field) ?? row.error(field)) !== undefined,
        );
      if (!hasValues)
        report.leaveOutRow(name, (names) => `Left out, because their rows have nothing but this text: ${names}.`);
      return hasValues ? machine : [];
    });
  }

  /** Reports the rows of disks that belong to none of these virtual machines. */
  reportOtherDisks(machines: readonly MachineRow[], disks: DetailRows['disks'], report: ImportReport): void {
    const found = new Set(
      machines.flatMap((machine) => [...this.#find.disks(machine), ...this.#find.partitions(machine)]),
    );
    const unnamed = disks.filter((disk) => !found.has(disk) && disk.text('name') === undefined && disk.number('size'));
    reportUnnamedStorage(
      {
        rows: disks,
        unnamed,
        sizeOf: (disk) => disk.number('size') ?? 0,
        lead: `Left out: ${formatCount(unnamed.length, 'disk')} without the name of a virtual machine.`,
        advice: 'Fill in the name on each row.',
      },
      report,
    );
    for (const disk of disks) {
      const name = disk.text('name');
      if (name !== undefined && !found.has(disk))
        report.leaveOutRow(name, (names) => `Disks that match no virtual machine in the list: those of ${names}.`);
    }
  }

  #diskOf(row: InventoryRow<'disks'>): InventoryDisk {
    const lun = row.text('lun');
    const path = row.text('path', /^\[|\\/);
    const isRaw = row.flag('isRaw') === true;
    // Some exports have the number of the enumeration: 1 is virtual sharing, 2 physical sharing.
    const isShared =
      /multiwriter/i.test(row.text('sharingMode') ?? '') ||
      /^(?:physical|virtual|[12]$)/i.test(row.text('sharedBus') ?? '');
    return {
      size: row.number('size'),
      path,
      isRaw,
      isThin: row.flag('isThin') === true,
      shared: isShared || (isRaw && this.#sharedLuns.has(lun)) ? (lun ?? path ?? '') : undefined,
    };
  }

  /** Completes a row with what the other sheets say about the state and the place of its virtual machine. */
  #withDetails(row: InventoryRow<'machines'>): InventoryRow<'machines'> {
    const others = Object.values(this.#find).flatMap(
      (find): readonly Pick<InventoryRow<'details'>, 'text' | 'flag'>[] => find(row),
    );
    const isDetail = (field: string): field is FieldName<'details'> => field in inventoryFields.details;
    const otherWith = (field: FieldName<'details'>) => others.find((other) => other.text(field) !== undefined);
    return {
      ...row,
      text: (field, prefer) => row.text(field, prefer) ?? (isDetail(field) ? otherWith(field)?.text(field) : undefined),
      flag: (field) => row.flag(field) ?? (isDetail(field) ? otherWith(field)?.flag(field) : undefined),
    };
  }

  #machineOf(name: string, listRow: InventoryRow<'machines'>, isRvtools: boolean): InventoryMachine {
    const row = this.#withDetails(listRow);
    const [copy] = this.#find.copies(listRow);
    const number: InventoryRow<'machines'>['number'] = (field) => row.number(field) ?? copy?.number(field);
    const [ownMemory, otherMemory, assigned] = [
      number('memory'),
      this.#find.memory(listRow)[0]?.number('memory'),
      number('assignedMemory'),
    ];
    const memory = ownMemory ?? otherMemory;
    const [state, stateNote] = stateOf(row);
    // In RVTools, Provisioned includes swap files and snapshots, so it is not the size of a disk.
    const provisioned = number('storage') ?? number('provisioned');
    const drives = this.#find.disks(listRow);
    const allDisks = drives.filter(isDisk);
    const allPartitions = this.#find.partitions(listRow);
    const [diskRows, partitionRows] = [allDisks.filter(hasPossibleSize), allPartitions.filter(hasPossibleSize)];
    const partitions = sumBy(partitionRows, (one) => one.number('size')) || undefined;
    const total = isRvtools && provisioned ? number('storage') : (provisioned ?? partitions ?? number('storageInUse'));
    const [listed, disksNote] =
      diskRows.length > 0 ? [diskRows.map((disk) => this.#diskOf(disk))] : disksInColumns(number, row.sizes);
    const hasOneDisk = listed.length === 0 && total !== undefined;
    const volumes = diskRows.length > 0 ? [] : volumesOf(row);
    const disks = onVolumes(hasOneDisk ? [plainDisk(total)] : listed, volumes);
    const isSpread = disks.length > 0 && new Set(volumes).size > 1;
    // In VMware, the storage in use includes a swap file as large as the memory.
    const usedByDisks = (number('storageInUse') ?? 0) - (memory ?? 0);
    const hasImpossibleDisk = ![...allDisks, ...allPartitions].every(hasPossibleSize);
    const own: readonly (InventoryNote | false | undefined)[] = [
      isRvtools && ownMemory === undefined && otherMemory !== undefined && notes.otherSheet,
      otherMemory !== undefined && otherMemory !== memory && notes.otherMemory,
      memory === undefined && assigned !== undefined && notes.assigned,
      /^physical$/i.test(row.text('serverType') ?? '') && notes.physical,
      stateNote,
      disksNote,
      hasImpossibleDisk && notes.impossibleDisk,
      allDisks.length < drives.length && notes.noDisk,
      sizeOf(disks) > 0 && usedByDisks > sizeOf(disks) * 1.25 && notes.moreInUse,
      isSpread && notes.severalVolumes,
      hasOneDisk && (provisioned ? !isSpread && notes.oneDisk : partitions ? notes.partitionsDisk : notes.usedDisk),
    ];
    const processors = number('processors') ?? this.#find.processors(listRow)[0]?.number('processors');
    const figures = {
      memory: present(memory ?? assigned ?? row.figure('memory')),
      processors: present(processors ?? row.figure('processors')),
      storage: sizeFields.flatMap((field) => number(field) ?? row.figure(field) ?? []),
    };
    const isHost = !isId(row.text('host')) && this.#hosts.has(nodeKey(name));
    // Hyper-V assigns no memory to a virtual machine that does not run.
    const needsMemory = state === 'running' || row.text('assignedMemory') === undefined;
    const unreadable = {
      memory: (memory ?? assigned) === undefined && (needsMemory || isUnreadable(row, 'memory')),
      processors: processors === undefined && processorFields.some((field) => isUnreadable(row, field)),
      storage:
        hasImpossibleDisk ||
        disks.some(({ size }) => size === undefined) ||
        (diskRows.length === 0 && sizeFields.some((field) => isUnreadable(row, field))),
      state:
        stateNote === notes.noState ? row.hasColumn('state') || row.hasColumn('isRunning') : stateNote !== undefined,
    };
    return {
      name,
      memory: memory ?? assigned,
      assignedMemory: assigned,
      processors,
      state,
      cluster: row.text('cluster'),
      vcenter: vcenterOf(row),
      datacenter: row.text('datacenter'),
      host: row.text('host'),
      priority: row.text('priority')?.toLowerCase(),
      tier: row.text('tier') ?? copy?.text('tier') ?? row.error('tier'),
      application: row.text('application') ?? copy?.text('application'),
      antiAffinity: rulesOf(row, /^anti/i),
      affinity: rulesOf(row, /^affinity/i),
      guestOs: row.text('guestOs') ?? copy?.text('guestOs'),
      generation: entryOf(generations, row.text('firmware')?.toLowerCase()),
      disks,
      hasOnlyTotal: hasOneDisk,
      unreadable: (['memory', 'processors', 'storage', 'state'] as const).filter((figure) => unreadable[figure]),
      volume: row.text('volume'),
      unlistedStorage: hasOneDisk || listed.length > 0 ? undefined : provisioned,
      storageInUse: number('storageInUse'),
      leftOutAs: isHost ? 'hosts' : reasonToLeaveOut(row, memory),
      flaw: flawIn(figures, needsMemory),
      notes: own.filter((note) => typeof note === 'object'),
    };
  }
}
