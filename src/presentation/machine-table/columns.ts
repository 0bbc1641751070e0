/** The columns of the table of virtual machines: the attributes of the form, and a few that are derived. */

import { fileRootOf, pathsOfMachine, volumeChoices } from '../../checks/edits/move-to-volume';
import {
  findFormBlock,
  innerBlocksOf,
  statedAttribute,
  type FormAttribute,
  type FormBlock,
} from '../../checks/edits/properties/blocks';
import { soleMachineOf } from '../../diagram/ids';
import { fillerWords, inventoryFields } from '../../interchange/import/inventory/columns';
import { usualTargetTitles } from '../../interchange/import/inventory/targets';
import type { Place } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import { sharedAttributes } from '../../language/schema/targets';
import type { FieldSchema } from '../../language/schema/types';
import { sizeUnits } from '../../language/schema/units';
import { membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { Group, VirtualMachine } from '../../model/elements';
import type { ColumnHead, MachineCell } from '../../protocol/machine-table';
import { append, distinct, sumBy } from '../../util/arrays';
import { fieldWithValue, maxChoices } from '../properties/fields';

export interface MachineRow {
  readonly machine: VirtualMachine;
  readonly group: Group | undefined;
  readonly block: FormBlock;
}

export function machineRowsOf(design: Design): readonly MachineRow[] {
  return design.cluster.virtualMachines.all.flatMap((machine) => {
    const block = findFormBlock(design, machine);
    return block ? { machine, group: design.cluster.groups.get(machine.group), block } : [];
  });
}

/** The field of the form that a cell stands for. */
export interface CellField {
  readonly block: FormBlock;
  readonly attribute: FormAttribute;
}

export interface ColumnDefinition {
  readonly head: ColumnHead;
  readonly cellOf: (row: MachineRow) => MachineCell;
  readonly fieldOf?: (row: MachineRow) => CellField | { readonly refused: string };
  /** Where the findings of a cell are, if not at its field. */
  readonly placesOf?: (row: MachineRow) => readonly Place[];
  readonly choices?: () => readonly string[];
}

const emptyCell: MachineCell = { text: '' };

/** The table shows and compares sizes to one MB. */
export function roundedMb(bytes: number): number {
  return Math.round(bytes / sizeUnits.MB);
}

function sizeText(bytes: number): string {
  const gb = Number((bytes / sizeUnits.GB).toFixed(2));
  return roundedMb(gb * sizeUnits.GB) === roundedMb(bytes) ? `${gb} GB` : `${roundedMb(bytes)} MB`;
}

function attributesIn(schemas: Readonly<Record<string, FieldSchema>>): ReadonlyMap<string, FormAttribute> {
  const entries = Object.entries(schemas).filter(([name, { keyed }]) => !keyed && name !== 'assumed');
  return new Map(entries.map(([name, schema]) => [name, { name, schema }]));
}

const ofMachine = attributesIn(blocks.virtual_machine.attributes);
const ofRole = attributesIn(blocks.group.attributes);

/** A virtual machine without a value of its own has that of its role. */
const inheritedFromRole = Object.keys(sharedAttributes);

const kindsOfTypes: Readonly<Record<string, ColumnHead['kind']>> = {
  size: 'size',
  integer: 'number',
  duration: 'number',
  references: 'list',
};

const imported = inventoryFields.machines;
const titlesIn = (...lists: readonly string[]): readonly string[] => lists.flatMap((names) => names.split(', '));

/** What differs from the schema. The titles are those that the import knows. */
const heads: Readonly<Record<string, Partial<ColumnHead>>> = {
  // The import does not read `Owner`, which is often a person.
  owner: { label: 'Owner node', titles: titlesIn('Owner', imported.host.names) },
  memory: { titles: titlesIn(imported.memory.names) },
  processors: { kind: 'count', titles: titlesIn(imported.processors.names) },
  state: { label: 'State', titles: titlesIn(imported.state.names) },
  tier: { titles: titlesIn(usualTargetTitles.tier) },
  minimum_memory: { label: 'Minimum memory' },
  maximum_memory: { label: 'Maximum memory' },
  memory_demand: { label: 'Memory demand' },
};

/** `own` is the attribute of the virtual machine, and `shared` that of its role. */
function attributeColumn(
  cluster: Cluster,
  key: string,
  own: FormAttribute | undefined,
  shared: FormAttribute | undefined,
): readonly ColumnDefinition[] {
  const main = shared ?? own;
  if (!main) return [];
  const { schema } = main;
  const unset = fieldWithValue(cluster, main, undefined);
  const labels = unset.choices.map(({ label, value }) => (schema.type === 'references' ? value : label));
  const sourceOf = ({ block }: MachineRow): CellField | undefined => {
    const isOwn = own && !own.schema.isUnclustered && statedAttribute(block, own) !== undefined;
    return shared && block.parent && !isOwn
      ? { block: block.parent, attribute: shared }
      : own && { block, attribute: own };
  };
  const fieldOf = (row: MachineRow): CellField | undefined =>
    own && !own.schema.isUnclustered && shared && row.group && !soleMachineOf(row.group)
      ? { block: row.block, attribute: own }
      : sourceOf(row);
  // Thousands of cells have only a few different values.
  const texts = new Map([['', schema.default === undefined ? '' : unset.placeholder]]);
  const cellOf = (row: MachineRow): MachineCell => {
    const source = sourceOf(row);
    if (!source) return emptyCell;
    const stated = statedAttribute(source.block, source.attribute);
    const value = stated?.item.value;
    const written = value ? stated.at.declaration.text.slice(value.span.start, value.span.end) : '';
    let text = texts.get(written);
    if (text === undefined) {
      const field = fieldWithValue(cluster, main, value);
      text = labels[unset.choices.findIndex((choice) => choice.value === field.value)] ?? field.value;
      texts.set(written, text);
    }
    if (text === '') return emptyCell;
    const values: Readonly<Record<string, unknown>> =
      (source.block === row.block ? row.machine : row.group)?.values ?? {};
    const read = schema.type === 'keyword' ? labels.indexOf(text) : values[source.attribute.name];
    const amount = typeof read === 'number' ? read : undefined;
    return {
      text: schema.type === 'size' && amount !== undefined ? sizeText(amount) : text,
      amount,
      isInherited: stated?.isInherited !== false || fieldOf(row)?.block !== source.block || undefined,
    };
  };
  return [
    {
      head: { key, label: schema.label, kind: kindsOfTypes[schema.type] ?? 'text', ...heads[key] },
      cellOf,
      fieldOf: (row) =>
        fieldOf(row) ?? { refused: 'This is a setting of a role. Make the virtual machine highly available first.' },
      choices: () => labels,
    },
  ];
}

/** Returns the titles of the names, the best first. Those that can also mean the node, such as `Host`, come last. */
function nameTitles(): readonly string[] {
  const ofNodes = titlesIn(imported.host.names);
  const plain = titlesIn(imported.name.names);
  const longer = titlesIn(fillerWords.machines).flatMap((word) => plain.map((title) => `${word} ${title}`));
  return [
    ...[...plain, ...longer].filter((title) => !ofNodes.includes(title)),
    ...plain.filter((title) => ofNodes.includes(title)),
  ];
}

const nameColumn: ColumnDefinition = {
  head: { key: 'name', label: 'Name', kind: 'text', titles: nameTitles() },
  cellOf: ({ machine }) => ({ text: machine.name }),
};

function storageColumn({ disks }: Cluster): ColumnDefinition {
  return {
    head: {
      key: 'storage',
      label: 'Storage',
      kind: 'size',
      titles: titlesIn(imported.storage.names, imported.provisioned.names),
    },
    cellOf: ({ machine: { vhds, passthroughDisks } }) => {
      const sizes = [...vhds, ...passthroughDisks.map(({ disk }) => disks.get(disk.key))].map(
        (disk) => disk?.values.size,
      );
      if (sizes.length === 0 || sizes.includes(undefined)) return emptyCell;
      const amount = sumBy(sizes, (size) => size);
      return { text: sizeText(amount), amount };
    },
    fieldOf: ({ machine: { vhds, passthroughDisks }, block }) => {
      const vhd = innerBlocksOf(block).find(({ keyword }) => keyword === 'vhd');
      return vhd && vhds.length + passthroughDisks.length === 1
        ? { block: vhd, attribute: { name: 'size', schema: blocks.vhd.attributes.size } }
        : { refused: 'Only a single virtual hard disk can be resized here. Change the disks in the Properties view.' };
    },
  };
}

function volumeColumn(cluster: Cluster): ColumnDefinition {
  return {
    head: { key: 'volume', label: 'Volume', kind: 'text', titles: titlesIn(imported.volume.names) },
    cellOf: ({ machine }) => ({
      text: distinct(pathsOfMachine(cluster, machine).map((path) => fileRootOf(cluster, path).name)).join(', '),
    }),
    placesOf: ({ machine }) => pathsOfMachine(cluster, machine).map(({ path }) => path.place),
    choices: () =>
      volumeChoices(cluster)
        .slice(0, maxChoices)
        .map(({ name }) => name),
  };
}

/** Lists the applications that need a virtual machine, directly or not. */
function applicationColumn(cluster: Cluster): ColumnDefinition {
  const names = new Map<unknown, string[]>();
  for (const application of cluster.applications.all)
    for (const member of membersBehind(cluster, application)) append(names, member, application.name);
  return {
    head: { key: 'application', label: 'Application', kind: 'list', titles: titlesIn(usualTargetTitles.application) },
    choices: () => cluster.applications.all.slice(0, maxChoices).map(({ name }) => name),
    cellOf: ({ machine }) => ({ text: names.get(machine)?.join(', ') ?? '' }),
  };
}

/** Its cells follow when the failures have been simulated. */
const outageColumn: ColumnDefinition = {
  head: { key: 'outage', label: 'If its node fails', kind: 'text', readOnly: 'This is a result of the simulation.' },
  cellOf: () => emptyCell,
};

/** Returns the keys of the first columns in their order, and whether the design uses each. */
export function usualColumns(cluster: Cluster): Readonly<Record<string, boolean>> {
  const machines = cluster.virtualMachines.all;
  const hasFiles = machines.length === 0 || machines.some((machine) => pathsOfMachine(cluster, machine).length > 0);
  return {
    name: true,
    owner:
      machines.length === 0 ||
      machines.some(({ group, values }) => values.host ?? cluster.groups.get(group)?.values.owner),
    memory: true,
    processors: true,
    storage: hasFiles,
    volume: hasFiles,
    priority: cluster.profile.priorities,
    state: machines.some(({ values }) => values.state !== 'running'),
    tier: cluster.tiers.all.length > 0,
    protected_by: cluster.backups.all.length + cluster.replications.all.length > 0,
    application: cluster.applications.all.length > 0,
    outage: true,
  };
}

/** Returns all columns: the usual ones, and then the others by their labels. */
export function machineColumnsOf(cluster: Cluster): readonly ColumnDefinition[] {
  const own = [...ofMachine].filter(([name]) => name !== 'host' && !inheritedFromRole.includes(name));
  const all = [
    ...[nameColumn, storageColumn(cluster), volumeColumn(cluster), applicationColumn(cluster), outageColumn],
    ...own.flatMap(([name, attribute]) => attributeColumn(cluster, name, attribute, undefined)),
    ...[...ofRole].flatMap(([name, attribute]) =>
      own.some(([other]) => other === name)
        ? attributeColumn(cluster, `role.${name}`, undefined, attribute)
        : attributeColumn(cluster, name, ofMachine.get(name === 'owner' ? 'host' : name), attribute),
    ),
  ];
  const first = Object.keys(usualColumns(cluster)).flatMap((key) => all.filter(({ head }) => head.key === key));
  const others = all.filter((column) => !first.includes(column));
  return [...first, ...others.sort((a, b) => (a.head.label < b.head.label ? -1 : 1))];
}
