/** The state of the page: its rows, the cell that is being typed in, and the edits on their way to the text. */

import type { EffectsBarView } from '../../src/protocol/effects-bar';
import { changedMeanwhile, newRow } from '../../src/protocol/machine-rows';
import type {
  CellFinding,
  FromMachineTable,
  MachineCell,
  MachineColumn,
  TableEdit,
  TableRefusal,
  TableView,
  ToMachineTable,
} from '../../src/protocol/machine-table';
import { groupBy } from '../../src/util/arrays';
import { TableRows } from './rows';

/** New texts by the id of their row and the key of their column. Ids that begin with {@link newRow} add virtual machines. */
export type CellTexts = ReadonlyMap<string, Readonly<Record<string, string>>>;

type QueuedEdit = Exclude<TableEdit, { type: 'change' }> | { readonly type: 'change'; readonly texts: CellTexts };

export interface Typing {
  readonly id: string;
  readonly column: MachineColumn;
  /** The rows that get the text, with the names that they had at the first key. */
  readonly names: ReadonlyMap<string, string>;
  /** Whether typing has replaced the old text. The arrow keys then leave the cell. */
  readonly isReplacing: boolean;
  text: string;
}

/** The beginning of only one choice stands for that choice. In a list, it can be a new name. */
function completed({ column, text }: Typing): string {
  const [only, other] = column.choices.filter((choice) => choice.toLowerCase().includes(text.toLowerCase()));
  const isStart = text !== '' && only?.toLowerCase().startsWith(text.toLowerCase());
  return column.kind === 'text' && only && isStart && other === undefined ? only : text;
}

export class TableState {
  readonly rows = new TableRows();
  uri = '';
  view: TableView = { shown: {}, filter: '', sortBy: '', isDescending: false };
  canUndo = false;
  bar: EffectsBarView | null = null;
  typing: Typing | undefined;
  /** The message about the last action. */
  notice: string | undefined;
  /** What was typed into the last row. It becomes a virtual machine when the user leaves the row. */
  #draft: Readonly<Record<string, string>> = {};
  #findings = new Map<string, readonly CellFinding[]>();
  /** Texts that could not be read, by row and column. */
  readonly #rejected = new Map<string, { readonly text: string; readonly message: string }>();
  /** The edits that the extension has not answered yet. */
  readonly #queue: QueuedEdit[] = [];
  #awaitsOutages = false;
  /** The typed texts that the extension knows, as JSON. */
  #reported = '[]';

  constructor(readonly send: (message: FromMachineTable) => void) {}

  get isBusy(): boolean {
    return this.#queue.length > 0;
  }

  receive(message: ToMachineTable): void {
    const { rows } = this;
    switch (message.type) {
      case 'view':
        ({ uri: this.uri, view: this.view } = message);
        return;
      case 'table': {
        const isFirst = rows.ids.length === 0;
        this.canUndo = message.canUndo;
        rows.setTable(message.table, message.ids);
        if (isFirst) this.#arrangeRows();
        if (this.typing && !rows.ids.includes(this.typing.id)) this.commit();
        return;
      }
      case 'outages':
        rows.setOutages(message.outages);
        if (this.#awaitsOutages && !this.typing) this.#arrangeRows();
        return;
      case 'findings':
        this.#findings = groupBy(message.findings, ({ column, element }) => `${column} ${element}`);
        return;
      case 'select':
        if (!this.typing) rows.selectElements(message.elements);
        return;
      case 'effectsBar':
        this.bar = message.bar;
        return;
      case 'problem':
        this.notice = message.text;
        return;
      case 'done':
        if (message.refusal) this.#reject(message.refusal);
        this.#queue.shift();
    }
  }

  #arrangeRows(): void {
    this.rows.arrange(this.view);
    this.#awaitsOutages =
      !this.rows.outages && (this.view.sortBy === 'outage' || (this.view.filter !== '' && this.rows.ids.length === 1));
  }

  arrange(changes: Partial<TableView>): void {
    this.view = { ...this.view, ...changes };
    if (!changes.shown) this.#arrangeRows();
    this.send({ type: 'view', view: this.view });
  }

  /** Returns a cell, with the text that it is about to get. */
  cell(id: string, key: string): MachineCell {
    if (id === newRow) return { text: this.#draft[key] ?? '' };
    let text: string | undefined;
    for (const edit of this.#queue) if (edit.type === 'change') text = edit.texts.get(id)?.[key] ?? text;
    return text === undefined ? (this.rows.cell(id, key) ?? { text: '' }) : { text };
  }

  findingsAt(id: string, key: string): readonly CellFinding[] {
    return this.#findings.get(`${key} ${this.rows.elementOf(id) ?? ''}`) ?? [];
  }

  rejectedAt(id: string, key: string): { readonly text: string; readonly message: string } | undefined {
    return this.#rejected.get(`${id} ${key}`);
  }

  /** Drops all texts that are not in the design. */
  dismiss(): void {
    this.#rejected.clear();
    this.#draft = {};
    this.notice = undefined;
  }

  /** Starts typing in the active cell, with a first character or with the text that it has. */
  startTyping(character?: string): void {
    const { active, ids, table } = this.rows;
    const [id, column] = [ids[active?.row ?? -1], table.columns[active?.column ?? -1]];
    if (id === undefined || !column) return;
    if (column.readOnly !== undefined) {
      this.notice = column.readOnly;
      return;
    }
    const targets = column.key === 'name' ? [id] : this.rows.selectedIds(active?.column);
    const names = new Map(targets.map((target) => [target, this.cell(target, 'name').text.trim()]));
    const text = character ?? (this.rejectedAt(id, column.key) ?? this.cell(id, column.key)).text;
    this.typing = { id, column, names, text, isReplacing: character !== undefined };
  }

  /** Gives the typed text to all selected cells of its column. */
  commit(): void {
    if (!this.typing) return;
    const { id, column, names } = this.typing;
    const text = completed(this.typing);
    this.typing = undefined;
    if (id === newRow) {
      this.#rejected.delete(`${id} ${column.key}`);
      this.#draft = { ...this.#draft, [column.key]: text };
    } else if ([...names].some(([target, name]) => this.cell(target, 'name').text.trim() !== name))
      this.notice = `Nothing was changed. ${changedMeanwhile}`;
    else
      this.edit({
        type: 'change',
        texts: new Map([...names.keys()].map((target) => [target, { [column.key]: text }])),
      });
  }

  /** Sends what has been typed but not entered, if that has changed. */
  reportTyped(): void {
    const { typing } = this;
    const texts = typing ? { [typing.column.key]: completed(typing) } : {};
    const targets = [...(typing?.names.keys() ?? [])].filter((id) => id !== newRow);
    const draft = { ...this.#draft, ...(typing?.id === newRow && texts) };
    const rows = [...targets.map((id) => ({ id, texts })), ...(draft['name'] ? [{ id: newRow, texts: draft }] : [])];
    if (JSON.stringify(rows) === this.#reported) return;
    this.#reported = JSON.stringify(rows);
    this.send({ type: 'typed', rows });
  }

  /** Adds the virtual machine in the last row, if it has a name and no unreadable cell. */
  addDraft(): void {
    const texts = this.#draft;
    if (!texts['name'] || Object.keys(texts).some((key) => this.rejectedAt(newRow, key))) return;
    this.#draft = {};
    this.edit({ type: 'change', texts: new Map([[newRow, texts]]) });
  }

  edit(edit: QueuedEdit): void {
    this.notice = undefined;
    if (edit.type === 'change')
      for (const [id, texts] of edit.texts) for (const key of Object.keys(texts)) this.#rejected.delete(`${id} ${key}`);
    this.#submit(edit);
  }

  /** Saves the design with all that has been typed. */
  save(): void {
    this.commit();
    this.addDraft();
    this.#submit({ type: 'save' });
  }

  #submit(edit: QueuedEdit): void {
    this.#queue.push(edit);
    // With each edit, the extension forgets the typed texts.
    this.#reported = '[]';
    if (edit.type !== 'change') return this.send(edit);
    this.send({ type: 'change', rows: [...edit.texts].map(([id, texts]) => ({ id, texts })) });
  }

  #reject({ refused, cell }: TableRefusal): void {
    const [edit] = this.#queue;
    const [id, texts] = (cell && edit?.type === 'change' ? [...edit.texts][cell.row] : undefined) ?? [];
    this.notice = `Nothing was changed. ${refused}`;
    if (!cell || id === undefined || !texts) return;
    const label = this.rows.table.allColumns.find(({ key }) => key === cell.column)?.label ?? '';
    const name =
      this.rows.cell(id, 'name')?.text ??
      (cell.column === 'name' ? undefined : texts['name']) ??
      `new row ${cell.row + 1}`;
    const text = texts[cell.column] ?? '';
    this.notice = `Nothing was changed. ${label} of ${name}${text === '' ? '' : `, “${text.slice(0, 60)}”`}: ${refused}`;
    this.#rejected.set(`${id} ${cell.column}`, { text, message: this.notice });
    if (id === newRow) this.#draft = texts;
  }
}
