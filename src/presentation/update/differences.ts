/** Compares a list of virtual machines with the cells of the table. Only what the list states is compared. */

import { newNameProblem } from '../../checks/edits/add-elements';
import { volumeChoices, volumeFinder } from '../../checks/edits/move-to-volume';
import { spreadOverPlaces } from '../../checks/edits/new-machines';
import { bytesIn, textsIn } from '../../checks/edits/templates';
import { machineId } from '../../diagram/ids';
import { nodeKey } from '../../interchange/import/cluster/records';
import { nameIn } from '../../interchange/import/inventory/targets';
import { sizeUnits } from '../../language/schema/units';
import type { Design } from '../../model/design';
import type { VirtualMachine } from '../../model/elements';
import { scopes, targetsOf, tierOf } from '../../model/tiers';
import type { RowChange } from '../../protocol/machine-table';
import type { ListedMachine, MachineList, UpdateChange } from '../../protocol/update';
import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { formatCount, formatList, formatNumber, formatSome } from '../../util/text';
import { cellChanges, usualSizes, writtenSize } from '../machine-table/changes';
import {
  machineColumnsOf,
  machineRowsOf,
  roundedMb,
  type ColumnDefinition,
  type MachineRow,
} from '../machine-table/columns';
import { applicationsIn, changedMemberships, leaveApplications, type Membership } from './applications';
import { refusedRemovals } from './removals';

/** A change with what applies it: texts for cells, the size of one of several disks, or applications to join or leave. */
export interface Difference extends UpdateChange {
  readonly machine?: VirtualMachine;
  readonly texts?: RowChange['texts'];
  readonly disk?: { readonly index: number; readonly size: string };
  readonly memberships?: readonly Membership[];
  /** The columns of a new virtual machine that the update fills in: the usual size, or the volume or node that the design lacks. */
  readonly madeUp?: readonly { readonly key: string; readonly value: string }[];
}

type Details = Partial<Difference>;

const keyOf = (name: string): string => name.trim().toLowerCase();

/** Only changes that are known to be safe are selected at first: new virtual machines, larger sizes, stricter tiers and joining an application. */
function difference(kind: Difference['kind'], name: string, details: Details): Difference {
  const { setting = '', memberships, disk, problem, isPreselected = false } = details;
  const id = [kind, keyOf(name), setting, setting && (memberships?.[0]?.application ?? disk?.index)].join('\n');
  return {
    id,
    kind,
    name,
    setting,
    inDesign: '',
    inList: '',
    note: '',
    ...details,
    isPreselected: isPreselected && !problem,
  };
}

/** Returns the cells that state something: `n/a` does not. */
function statedIn(texts: ListedMachine['texts'] = {}): ListedMachine['texts'] {
  return Object.fromEntries(Object.entries(texts).flatMap(([key, text]) => nameIn(text).map((name) => [key, name])));
}

function formatSize(bytes: number): string {
  const [mb, gb] = [roundedMb(bytes), Number((bytes / sizeUnits.GB).toFixed(2))];
  return roundedMb(gb * sizeUnits.GB) === mb ? `${formatNumber(gb)} GB` : `${formatNumber(mb)} MB`;
}

/** Designs repeat a few sizes thousands of times. */
const sizesOf = memoize<Design, Map<string, number>>(() => new Map());

/** Returns the bytes in a cell; 0 if it cannot be read. */
function bytesOfCell(design: Design, key: string, text = ''): number {
  const sizes = sizesOf(design);
  const bytes = sizes.get(`${key} ${text}`) ?? bytesIn(writtenSize(design, key, text));
  sizes.set(`${key} ${text}`, bytes);
  return bytes;
}

/** `from` and `to` are bytes, or else counts. */
function resized(from: number | undefined, to: number, format: (amount: number) => string): Details {
  const isSmaller = from !== undefined && to < from;
  return {
    inDesign: from === undefined ? '' : format(from),
    inList: format(to),
    note: isSmaller ? 'smaller' : '',
    isPreselected: !isSmaller,
  };
}

interface Disk {
  readonly path: string;
  readonly mb: number;
}

const fileOf = (path: string): string => path.replace(/^.*[\\/\]]/, '');

/** An import turns `.vmdk` into `.vhdx`, so the extension does not count. */
const diskKeys: readonly ((disk: Disk) => string)[] = [
  ({ path }) => keyOf(path),
  ({ path }) => keyOf(fileOf(path)).replace(/\.\w+$/, ''),
  ({ mb }) => `${mb}`,
];

/** Pairs disks by path, then by file name, then by size. Undefined if more than one remains on each side. */
function pairDisks<T extends Disk>(designed: readonly Disk[], listed: readonly T[]): ReadonlyMap<Disk, T> | undefined {
  const pairs = new Map<Disk, T>();
  const unpaired = (): readonly [readonly Disk[], readonly T[]] => {
    const taken = new Set(pairs.values());
    return [designed.filter((disk) => !pairs.has(disk)), listed.filter((disk) => !taken.has(disk))];
  };
  for (const key of diskKeys) {
    const [own, others] = unpaired();
    const byKey = groupBy(others, key);
    for (const [text, disks] of groupBy(own, key)) {
      const [first, ...rest] = byKey.get(text) ?? [];
      if (!first || rest.length + 1 !== disks.length) continue;
      // Disks with the same key can only be exchanged if they have one size.
      if (rest.every(({ mb }) => mb === first.mb)) disks.forEach((disk, at) => pairs.set(disk, rest[at - 1] ?? first));
    }
  }
  const [[last, another], [partner]] = unpaired();
  if (last && partner) pairs.set(last, partner);
  return another ? undefined : pairs;
}

/** Undefined if the disks in the list cannot be paired with those in the design. */
function diskDifferences(
  design: Design,
  machine: VirtualMachine,
  { disks = [] }: ListedMachine,
): readonly Details[] | undefined {
  const { vhds, passthroughDisks } = machine;
  if (vhds.length < 2 || disks.length !== vhds.length || passthroughDisks.length > 0) return undefined;
  const designed = vhds.map(({ path, values: { size } }) => ({ path: path.text, size, mb: roundedMb(size ?? NaN) }));
  const pairs = pairDisks(
    designed,
    disks.map((disk) => ({ ...disk, mb: roundedMb(bytesOfCell(design, 'storage', disk.size)) })),
  );
  if (!pairs) return undefined;
  return designed.flatMap((disk, index) => {
    const listed = pairs.get(disk);
    if (!listed || listed.mb === disk.mb) return [];
    return {
      setting: fileOf(disk.path),
      disk: { index, size: listed.size },
      ...resized(disk.size, bytesOfCell(design, 'storage', listed.size), formatSize),
    };
  });
}

/** A tier that can hide a missed target is treated like a smaller size. */
function tierDetails({ cluster }: Design, machine: VirtualMachine, name: string): Details {
  const [from, to] = [tierOf(cluster, machine), cluster.tiers.get(keyOf(name))];
  if (!from) return { isPreselected: true };
  if (!to) return { note: 'made-up targets' };
  const isWeaker = scopes.some((scope) => {
    const [before, after] = [targetsOf(from, scope), targetsOf(to, scope)];
    return after.rto_ms > before.rto_ms || after.rpo_ms > before.rpo_ms;
  });
  return isWeaker ? { note: 'weaker' } : { isPreselected: true };
}

function cellDifferences(
  design: Design,
  column: ColumnDefinition,
  row: MachineRow,
  listed: ListedMachine,
  text: string,
): readonly Details[] {
  const { key, label, kind } = column.head;
  const cell = column.cellOf(row);
  const amount = kind === 'size' ? bytesOfCell(design, key, text) : kind === 'count' ? Number(text) : NaN;
  if (keyOf(text) === keyOf(cell.text) || (kind === 'count' && amount === (cell.amount ?? Number(cell.text))))
    return [];
  const ofDisks = key === 'storage' && diskDifferences(design, row.machine, listed);
  if (ofDisks) return ofDisks;
  const field = column.fieldOf?.(row);
  const disks = row.machine.vhds.length + row.machine.passthroughDisks.length;
  const refused = field && 'refused' in field ? field.refused : undefined;
  const format = kind === 'size' ? formatSize : formatNumber;
  return [
    {
      setting: label.toLowerCase(),
      texts: { [key]: text },
      ...(amount > 0 ? resized(cell.amount, amount, format) : { inDesign: cell.text, inList: text }),
      // Other amounts, such as the minimum memory, change how the virtual machine behaves.
      ...(!['memory', 'processors', 'storage'].includes(key) && { isPreselected: false }),
      ...((key === 'volume' || key === 'owner') && { note: 'moved' }),
      ...(key === 'tier' && tierDetails(design, row.machine, text)),
      problem:
        refused && key === 'storage'
          ? `It has ${disks === 1 ? 'a pass-through disk' : formatCount(disks, 'disk')} in the design. Change its disks in the Properties view.`
          : refused,
    },
  ];
}

/** Leaving an application is a removal. */
function membershipDetails(membership: Membership): Details {
  const { application, joins } = membership;
  return {
    setting: 'application',
    [joins ? 'inList' : 'inDesign']: application,
    action: `${joins ? 'joins' : 'leaves'} ${application}`,
    memberships: [membership],
    isPreselected: joins,
  };
}

/** Gives a problem to the virtual machines that would leave an application without any. */
function withEmptiedApplications(design: Design, all: readonly Difference[]): readonly Difference[] {
  const memberships = all.flatMap((one) => (one.problem === undefined ? (one.memberships ?? []) : []));
  const joined = new Set(memberships.flatMap(({ application, joins }) => (joins ? keyOf(application) : [])));
  const edits = leaveApplications(
    design,
    memberships.filter(({ application }) => !joined.has(keyOf(application))),
  );
  return all.map((one) => {
    const edit = one.memberships && edits.get(one.inDesign);
    return edit && 'refused' in edit ? { ...one, problem: edit.refused } : one;
  });
}

function changedMachines(
  design: Design,
  columns: readonly ColumnDefinition[],
  known: readonly ListedMachine[],
): readonly Difference[] {
  const { virtualMachines } = design.cluster;
  const rows = known.map(({ name, texts }): RowChange => {
    const machine = virtualMachines.get(keyOf(name));
    return { machine: machine && { position: 0, element: machineId(machine) }, texts: statedIn(texts) };
  });
  const keys = new Set(rows.flatMap(({ texts }) => Object.keys(texts)));
  const found = columns
    .filter(({ head }) => keys.has(head.key))
    .flatMap((column) =>
      cellChanges(design, column, rows).flatMap(({ index, row, text, differs }) => {
        const listed = known[index];
        if (!differs || !listed) return [];
        const { machine } = row;
        const details =
          column.head.key === 'application'
            ? changedMemberships(
                design.cluster,
                machine,
                column.cellOf(row).text,
                listed.texts['application'] ?? '',
              ).map(membershipDetails)
            : cellDifferences(design, column, row, listed, text);
        return details.map((one) => ({ index, one: difference('changed', machine.name, { ...one, machine }) }));
      }),
    );
  return found.sort((a, b) => a.index - b.index).map(({ one }) => one);
}

/** Returns the bytes by which the changes that are selected at first enlarge each file. */
function fileGrowthOf(design: Design, changed: readonly Difference[]): ReadonlyMap<string, number> {
  return new Map(
    changed.flatMap(({ machine, disk, texts, isPreselected }) => {
      const [vhd, size] = [machine?.vhds[disk?.index ?? 0], disk?.size ?? texts?.['storage']];
      if (!vhd || size === undefined || !isPreselected) return [];
      return [[vhd.path.text, bytesOfCell(design, 'storage', size) - (vhd.values.size ?? 0)]];
    }),
  );
}

function newMachines(
  design: Design,
  listed: readonly ListedMachine[],
  changed: readonly Difference[],
): readonly Difference[] {
  if (listed.length === 0) return [];
  const { cluster } = design;
  const usual = usualSizes(design);
  const findVolume = volumeFinder(cluster);
  const placeFor = spreadOverPlaces(cluster, fileGrowthOf(design, changed));
  const volumes = new Map(volumeChoices(cluster).map(({ name, path }) => [keyOf(path), name]));
  const rows = listed.map((machine) => {
    const { state = 'running', ...ifNew } = statedIn(machine.ifNew);
    const isStopped = state !== 'running';
    const cells: ListedMachine['texts'] = { ...ifNew, ...(isStopped && { state }), ...statedIn(machine.texts) };
    const { application, volume, owner, ...stated } = cells;
    const root = volume && [volume, `C:\\ClusterStorage\\${volume}`].map(findVolume).find((one) => 'path' in one);
    const node = owner && (cluster.nodes.get(keyOf(owner)) ?? cluster.nodes.get(nodeKey(owner)));
    const bytes = bytesOfCell(design, 'storage', stated['storage'] ?? usual['storage']);
    // The volumes that are named fill up first.
    if (root) placeFor(bytes, root.path);
    const madeUp = Object.entries(usual).flatMap(([key, text]) =>
      key in stated ? [] : { key, value: key === 'processors' ? text : formatSize(bytesIn(text)) },
    );
    if (volume && !root) madeUp.push({ key: 'volume', value: volume });
    if (owner && !node) madeUp.push({ key: 'owner', value: owner });
    return {
      ...machine,
      joins: !!application && !isStopped,
      stated,
      bytes,
      madeUp,
      named: root && root.name,
      owner: node && node.name,
    };
  });
  return rows.map(({ name, texts, doubt, joins, stated, bytes, madeUp, named, owner }) => {
    const [memory, storage] = ['memory', 'storage'].map((key) => bytesOfCell(design, key, stated[key]));
    const volume = named ?? volumes.get(keyOf(textsIn(placeFor(bytes))[0] ?? ''));
    const applications = joins ? applicationsIn(design.cluster, texts['application']) : [];
    const processors =
      stated['processors'] && `${stated['processors']} processor${stated['processors'] === '1' ? '' : 's'}`;
    return difference('new', name, {
      inList: [memory && formatSize(memory), processors, storage && formatSize(storage)].filter(Boolean).join(', '),
      note: [doubt, volume, owner, stated['tier'], ...applications].filter(Boolean).join(', '),
      isPreselected: doubt === undefined,
      texts: { name, ...usual, ...stated, ...(volume && { volume }), ...(owner && { owner }) },
      madeUp,
      memberships: applications.map((one) => ({ machine: keyOf(name), application: one, joins: true })),
      problem:
        newNameProblem(design, { kind: 'virtual_machine' }, { name }, name) &&
        'Another element of the design has this name. Rename one of them.',
    });
  });
}

function missingMachines(
  design: Design,
  columns: readonly ColumnDefinition[],
  list: MachineList,
): readonly Difference[] {
  const [listed, leftOut] = [new Set(list.machines.map(({ name }) => keyOf(name))), new Set(list.leftOut.map(keyOf))];
  const rows = machineRowsOf(design).filter(({ machine }) => !listed.has(machine.key) && !leftOut.has(machine.key));
  const refused = new Map(
    refusedRemovals(
      design,
      rows.map(({ machine }) => machine),
    ),
  );
  const column = columns.find(({ head }) => head.key === 'application');
  return rows.map((row) => {
    const { machine } = row;
    const users = applicationsIn(design.cluster, column?.cellOf(row).text);
    const note = users.length > 0 ? `part of ${formatSome(users)}` : '';
    return difference('missing', machine.name, { machine, note, problem: refused.get(machine) });
  });
}

/** Returns the new, changed and missing virtual machines, or why the list cannot be matched with the design. */
export function findDifferences(
  design: Design,
  list: MachineList,
): readonly Difference[] | { readonly refused: string } {
  const { virtualMachines } = design.cluster;
  const repeated = (all: readonly { readonly name: string }[]): readonly string[] =>
    [...groupBy(all, ({ name }) => keyOf(name)).values()].flatMap(([{ name }, other]) => (other ? name : []));
  const [inList, inDesign] = [repeated(list.machines), repeated(virtualMachines.all)];
  if (list.machines.length === 0)
    return { refused: 'The inventory lists no virtual machines. Check that it is complete.' };
  if (inList.length > 0)
    return {
      refused: `The inventory has more than one row for ${formatSome(inList)}. Virtual machines are matched by name, so list each name once.`,
    };
  if (inDesign.length > 0)
    return {
      refused: `The design has several virtual machines named ${formatList(inDesign)}. Rename one of them first.`,
    };
  const columns = machineColumnsOf(design.cluster);
  const byPresence = groupBy(list.machines, ({ name }) => virtualMachines.get(keyOf(name)) !== undefined);
  const changed = changedMachines(design, columns, byPresence.get(true) ?? []);
  return withEmptiedApplications(design, [
    ...newMachines(design, byPresence.get(false) ?? [], changed),
    ...changed,
    ...missingMachines(design, columns, list),
  ]);
}
