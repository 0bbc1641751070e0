/** Plans the changes of cells with the edits of the form: first new rows, then column by column, and new names last. */

import { newNameProblem } from '../../checks/edits/add-elements';
import { addToApplications, applicationNamesIn, removeFromApplications } from '../../checks/edits/application-members';
import { moveFiles, volumeFinder } from '../../checks/edits/move-to-volume';
import { addBlocks, inLineBreaksOf, type NewTopBlock } from '../../checks/edits/new-blocks';
import { machineTemplate, spreadOverPlaces, withoutDisk } from '../../checks/edits/new-machines';
import { placedEdits, type PlacedEdit } from '../../checks/edits/placed-edits';
import { changeAttribute } from '../../checks/edits/properties/attributes';
import { readTyped, withoutQuotes } from '../../checks/edits/properties/typed-values';
import { bytesIn, type TemplateContext } from '../../checks/edits/templates';
import { UnusedValues } from '../../checks/edits/unused-values';
import { hasSyntaxErrors } from '../../checks/queries/syntax';
import { machineId, parseId } from '../../diagram/ids';
import { powerStateWords } from '../../interchange/import/inventory/columns';
import { nameIn } from '../../interchange/import/inventory/targets';
import type { Edit } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import type { Design } from '../../model/design';
import { withColumnUnits } from './column-units';
import {
  machineColumnsOf,
  machineRowsOf,
  roundedMb,
  type CellField,
  type ColumnDefinition,
  type MachineRow,
} from './columns';
import { outdatedText } from '../../protocol/files';
import type { ColumnHead, RowChange, TableRefusal } from '../../protocol/machine-table';
import { groupBy } from '../../util/arrays';
import type { DesignDraft } from './draft';

export type TableEdits = { readonly edits: readonly PlacedEdit[] } | TableRefusal;

/** Renaming needs the references that only the language server knows. */
type Rename = (design: Design, block: MachineRow['block'], name: string) => TableEdits;

/** The new text of a cell. `index` is that of its {@link RowChange}. */
interface CellChange {
  readonly index: number;
  readonly row: MachineRow;
  readonly text: string;
  readonly differs: boolean;
}

function refusalAt(row: number, column: string, refused: string): TableRefusal {
  return { refused, cell: { row, column } };
}

function placed({ documents }: Design, edits: readonly Edit[]): TableEdits {
  const found = placedEdits(edits, documents);
  return found ? { edits: found } : { refused: outdatedText };
}

/** Removes the separators between thousands that a spreadsheet copies, unless they can be a decimal sign. */
function withoutThousands(size: string, column: string): string {
  const text = size.replace(/(?<=\d)[\s'’](?=\d{3}(?!\d))/g, '');
  const [, digits = '', sign = '', rest = ''] = /^([1-9]\d{0,2}([.,])\d{3}(?:\2\d{3})*)(?!\d|\2)(.*)$/.exec(text) ?? [];
  const groups = digits.split(sign);
  // No disk has 1.200 GB with three decimals.
  const isLargeDisk = column === 'storage' && groups[0]?.length === 1 && !/t/i.test(rest);
  return groups.length > 2 || isLargeDisk || /^(?:[.,]|\s*[mk])/i.test(rest) ? groups.join('') + rest : text;
}

/** Returns a size as the design writes it; undefined if it cannot be read. */
export function writtenSize({ cluster }: Design, column: string, text = ''): string | undefined {
  const context = { cluster, keyword: column === 'storage' ? 'vhd' : 'virtual_machine', candidates: [] };
  const value = readTyped(withoutThousands(text.trim(), column), blocks.vhd.attributes.size, context);
  return 'written' in value ? value.written : undefined;
}

/** Takes the words of inventories, such as `poweredOn`. */
export function stateIn(text: string): string {
  const word = text.toLowerCase().replace(/[\s_-]/g, '');
  return Object.entries(powerStateWords).find(([, words]) => words.test(word))?.[0] ?? text;
}

function newNameIn({ texts }: RowChange): string {
  return withoutQuotes(texts['name']?.trim() ?? '');
}

export function templateContext(design: Design, unused: UnusedValues): TemplateContext {
  const { cluster } = design;
  const offered = new UnusedValues(cluster);
  return { design, cluster, parent: undefined, near: () => undefined, selected: [], offered, unused };
}

/** Returns the sizes of the usual virtual machine, by the keys of their columns. It only has a disk if others have one. */
export function usualSizes(design: Design): RowChange['texts'] {
  const template = machineTemplate(templateContext(design, new UnusedValues(design.cluster)));
  const valueOf = (field: string): string =>
    ('fields' in template ? template.fields.find(({ name }) => name === field)?.value : undefined) ?? '';
  const { all } = design.cluster.virtualMachines;
  const hasDisks = all.length === 0 || all.some(({ vhds }) => vhds.length > 0);
  return {
    memory: valueOf('memory'),
    processors: valueOf('processors'),
    ...(hasDisks && { storage: valueOf('disk_size') }),
  };
}

/** Adds the usual virtual machine for each new row. Its sizes are set at once, because they decide its owner and its volume. */
function addMachines(design: Design, changes: readonly RowChange[]): TableEdits {
  if (changes.every(({ machine }) => machine)) return { edits: [] };
  const { cluster, documents } = design;
  if (!cluster.settings) return { refused: 'This file has no cluster block. Start with New Design.' };
  if (documents.some(({ declarations }) => declarations.some(hasSyntaxErrors)))
    return { refused: 'The design has a syntax error. Fix it first.' };
  const unused = new UnusedValues(cluster);
  const template = machineTemplate(templateContext(design, unused));
  if ('refused' in template) return template;
  const usual = Object.fromEntries(template.fields.map(({ name, value }) => [name, value]));
  const placeFor = spreadOverPlaces(cluster);
  const usualStorage = usualSizes(design)['storage'];
  const added: NewTopBlock[] = [];
  const edits: Edit[] = [];
  for (const [index, change] of changes.entries()) {
    if (change.machine) continue;
    const name = newNameIn(change);
    const problem = newNameProblem(design, { kind: 'virtual_machine' }, template, name);
    if (problem !== undefined) return refusalAt(index, 'name', problem);
    const memory = writtenSize(design, 'memory', change.texts['memory']) ?? usual['memory'];
    const disk_size = writtenSize(design, 'storage', change.texts['storage']) ?? usualStorage;
    const place = disk_size === undefined ? withoutDisk : (placeFor(bytesIn(disk_size)) ?? usual['place']);
    unused.reserveName(name);
    const text = template.write(name, { ...usual, memory, disk_size, place }, added.length === 0);
    if ('refused' in text) return refusalAt(index, 'name', text.refused);
    added.push(...(text.blocks ?? []));
    edits.push(...(text.edits ?? []));
  }
  return placed(design, inLineBreaksOf(design, [...edits, ...addBlocks(design, added)]));
}

/** Returns a function that rewrites a text of a spreadsheet as the cells of a column have it. */
function textReader({ cluster }: Design, { key, kind }: ColumnHead): (text: string) => string {
  if (kind === 'size') return (text) => withoutThousands(text, key);
  if (key === 'state') return stateIn;
  if (key !== 'volume') return (text) => text;
  const findVolume = volumeFinder(cluster);
  return (text) => {
    const found = findVolume(text);
    return 'name' in found ? found.name : text;
  };
}

/** Returns the cells of a column that get a text. An empty cell of a new row keeps its usual value. */
export function cellChanges(
  design: Design,
  { head, cellOf }: ColumnDefinition,
  changes: readonly RowChange[],
): readonly CellChange[] {
  const { key, kind } = head;
  const readText = textReader(design, head);
  const rows = new Map(machineRowsOf(design).map((row) => [row.machine.key, row]));
  const sizes = new Map<string, number>();
  const mbIn = (text: string): number => {
    const written = sizes.has(text) ? undefined : writtenSize(design, key, text);
    if (written !== undefined) sizes.set(text, roundedMb(bytesIn(written)));
    return sizes.get(text) ?? NaN;
  };
  return changes.flatMap((change, index) => {
    const row = rows.get(change.machine ? parseId(change.machine.element).key : newNameIn(change).toLowerCase());
    const text = change.texts[key]?.trim();
    if (!row || text === undefined || (text === '' && !change.machine)) return [];
    const { text: old, amount = NaN, isInherited = false } = cellOf(row);
    const read = readText(text);
    const hasSameValue = kind === 'size' ? mbIn(text) === roundedMb(amount) : read === old;
    const isSame = text === old.trim() || (text === '' ? isInherited : hasSameValue);
    return { index, row, text: read, differs: !isSame };
  });
}

/** Cells with the same text are one change in the form, which decides whether `defaults` are changed. */
function setFields(
  design: Design,
  { head: { key, readOnly }, fieldOf }: ColumnDefinition,
  cells: readonly CellChange[],
): TableEdits {
  const byBlock = new Map<unknown, CellChange & CellField>();
  for (const cell of cells) {
    const field = fieldOf?.(cell.row) ?? { refused: readOnly ?? outdatedText };
    if ('refused' in field) {
      if (cell.differs) return refusalAt(cell.index, key, field.refused);
      continue;
    }
    const other = byBlock.get(field.block.own?.block);
    if (other && other.text.toLowerCase() !== cell.text.toLowerCase())
      return refusalAt(cell.index, key, `${other.row.machine.name} is in the same role. Give both the same value.`);
    byBlock.set(field.block.own?.block, { ...cell, ...field });
  }
  const edits: (readonly Edit[])[] = [];
  const changed = [...byBlock.values()].filter(({ differs }) => differs);
  for (const alike of groupBy(changed, ({ block, text }) => `${block.keyword} ${text}`).values()) {
    const [{ index, attribute, text }] = alike;
    const change = changeAttribute(
      design,
      alike.map(({ block }) => block),
      attribute,
      text,
    );
    if ('refused' in change) return refusalAt(index, key, change.refused);
    edits.push(change.edits);
  }
  return placed(design, edits.flat());
}

function setVolumes(design: Design, cells: readonly CellChange[]): TableEdits {
  const moved = moveFiles(design.cluster, new Map(cells.map(({ row, text }) => [row.machine, text])));
  if ('edits' in moved) return placed(design, moved.edits);
  return refusalAt(cells.find(({ row }) => row.machine === moved.machine)?.index ?? 0, 'volume', moved.refused);
}

/** Adds first, so that an application can get other virtual machines in place of all that it has. */
function setApplications(draft: DesignDraft, cells: readonly CellChange[]): TableEdits {
  const { cluster } = draft.design;
  const wanted = new Map(
    cells.map(({ row, text }) => [row.machine.key, applicationNamesIn(cluster, text).flatMap((name) => nameIn(name))]),
  );
  const step = (edit: typeof addToApplications): TableEdits => {
    const result = edit(draft.design, wanted);
    if ('edits' in result) return placed(draft.design, result.edits);
    const cell = cells.find(({ row }) => row.machine.key === result.machine);
    return refusalAt(cell?.index ?? 0, 'application', result.refused);
  };
  const added = step(addToApplications);
  if ('refused' in added) return added;
  draft.apply(added.edits);
  return step(removeFromApplications);
}

/** Each new name searches all references of the design. */
const maxRenames = 500;

function setNames(design: Design, cells: readonly CellChange[], rename: Rename): TableEdits {
  if (cells.length > maxRenames) return { refused: `Rename at most ${maxRenames} virtual machines at a time.` };
  const edits: PlacedEdit[] = [];
  for (const { index, row, text } of cells) {
    const renaming = rename(design, row.block, withoutQuotes(text));
    if ('refused' in renaming) return refusalAt(index, 'name', renaming.refused);
    edits.push(...renaming.edits);
  }
  return { edits };
}

function changeColumn(draft: DesignDraft, key: string, changes: readonly RowChange[], rename?: Rename): TableEdits {
  const { design } = draft;
  const column = machineColumnsOf(design.cluster).find(({ head }) => head.key === key);
  if (!column) return { refused: outdatedText };
  const cells = cellChanges(design, column, changes);
  const changed = cells.filter(({ differs }) => differs);
  for (const {
    index,
    text,
    row: { block },
  } of changed) {
    if (/[\r\n]/.test(text)) return refusalAt(index, key, 'A cell cannot contain a line break.');
    if ([block.own, block.common, block.parent?.common].some((at) => at && hasSyntaxErrors(at.declaration)))
      return refusalAt(index, key, 'The text of this virtual machine has a syntax error. Fix it first.');
  }
  if (changed.length === 0) return { edits: [] };
  if (key === 'name' && rename) return setNames(design, changed, rename);
  if (key === 'application') return setApplications(draft, changed);
  return key === 'volume' ? setVolumes(design, changed) : setFields(design, column, cells);
}

/** Each row must stand for exactly one virtual machine: the one that the user has seen, or a new one. */
function rowRefusal({ cluster }: Design, changes: readonly RowChange[]): TableRefusal | undefined {
  const { all } = cluster.virtualMachines;
  const byKey = groupBy(all, ({ key }) => key);
  const names = new Set<string>();
  for (const [index, change] of changes.entries()) {
    const machine = change.machine && all[change.machine.position];
    if ((machine && machineId(machine)) !== change.machine?.element) return { refused: outdatedText };
    if (machine && byKey.get(machine.key)?.length !== 1)
      return { refused: `Several virtual machines are named ${machine.name}. Rename one of them in the text first.` };
    const name = newNameIn(change).toLowerCase();
    if (name !== '' && names.has(name))
      return refusalAt(index, 'name', 'Another row has this name, too. Use each name once.');
    names.add(name);
  }
  return undefined;
}

/** Makes the edits for all cells, or returns the first cell that cannot be changed. Cells that keep their value cause no edit. */
export function changeCells(
  draft: DesignDraft,
  asTyped: readonly RowChange[],
  rename?: Rename,
): TableRefusal | undefined {
  const heads = machineColumnsOf(draft.design.cluster).map(({ head }) => head);
  const changes = withColumnUnits(
    asTyped,
    heads.flatMap(({ key, kind }) => (kind === 'size' ? key : [])),
  );
  const added = rowRefusal(draft.design, changes) ?? addMachines(draft.design, changes);
  if ('refused' in added) return added;
  draft.apply(added.edits);
  const keys = new Set(changes.flatMap(({ texts }) => Object.keys(texts)));
  if (keys.delete('name')) keys.add('name');
  for (const key of keys) {
    const step = changeColumn(draft, key, changes, rename);
    if ('refused' in step) return step;
    draft.apply(step.edits);
  }
  return undefined;
}
