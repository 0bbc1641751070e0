/** Connects the state of the page to the planning of the server, and applies the edits as the extension does. */

import { createDocument } from '../../../../src/language/document';
import { readDesign, type Design } from '../../../../src/model/design';
import { textAfter } from '../../../../src/presentation/machine-table/draft';
import { presentMachineTable } from '../../../../src/presentation/machine-table/table';
import { withOtherColumns } from '../../../../src/presentation/update/pasted';
import { RowIds } from '../../../../src/protocol/machine-rows';
import type { ColumnChoices, FromMachineTable, SheetRow } from '../../../../src/protocol/machine-table';
import { planTableChange } from '../../../../src/server/features/machine-table/machine-table';
import { paragraph } from '../../../../src/util/text';
import { copyCells, pasteCells } from '../../../../webview/machine-table/clipboard';
import { TableState } from '../../../../webview/machine-table/state';
import { updated } from '../../../support/update';

export const hardware = String.raw`cluster C { version = "2022"  quorum { witness = "\\FS\W" } }
node H1 { memory = 256GB }
node H2 { memory = 256GB }
storage SAN { kind = fibre_channel }
disk CSV1 { storage = SAN  lun = 1  shared_volume = true  volume "C:\ClusterStorage\V1" }
disk CSV2 { storage = SAN  lun = 2  shared_volume = true  volume "C:\ClusterStorage\V2" }
`;

export const fourMachines = String.raw`${hardware}defaults { virtual_machine { processors = 4 } }
group DB {
  owner = H1
  virtual_machine DB {
    memory = 64GB # measured
    vhd "C:\ClusterStorage\V1\DB\os.vhdx" { size = 100GB }
    vhd "C:\ClusterStorage\V2\DB\data.vhdx" { size = 1.2TB }
  }
}
group Web {
  owner = H2
  starts_after = [DB]
  virtual_machine WEB10 { memory = 8GB  vhd "C:\ClusterStorage\V1\WEB10\os.vhdx" { size = 60GB } }
  virtual_machine WEB9 { memory = 4096MB  vhd "C:\ClusterStorage\V1\WEB9\os.vhdx" { size = 60GB } }
}
virtual_machine LAB { host = H1  memory = 2GB  processors = 1 }
`;

export class TableUser {
  readonly sent: FromMachineTable[] = [];
  readonly #rowIds = new RowIds();
  readonly state = new TableState((message) => this.sent.push(message));

  /** `texts` are the files of the design. */
  constructor(
    public texts: readonly string[],
    private readonly shown: ColumnChoices = {},
  ) {
    this.refresh();
  }

  get design(): Design {
    return readDesign(this.texts.map((text, index) => createDocument(`${index}.hacluster`, text)));
  }

  refresh(): void {
    const table = presentMachineTable(this.design, this.shown);
    this.state.receive({ type: 'table', table, ids: this.#rowIds.assign(table.elements), canUndo: false });
  }

  /** Answers the edits of the page. */
  settle(): this {
    for (let message = this.sent.shift(); message; message = this.sent.shift()) {
      if (message.type === 'sheet') this.#applySheet(message.rows, message.note);
      if (message.type !== 'change') continue;
      const { design } = this;
      const rows = this.#rowIds.resolve(message.rows);
      const planned = 'refused' in rows ? rows : planTableChange(design, rows);
      const edits = 'edits' in planned ? planned.edits : [];
      this.texts = design.documents.map((document) =>
        textAfter(
          document,
          edits.filter(({ uri }) => uri === document.file),
        ),
      );
      this.refresh();
      this.state.receive({ type: 'done', refusal: 'refused' in planned ? planned : undefined });
    }
    return this;
  }

  /** Applies all that the preview offers, except removals. */
  #applySheet(rows: readonly SheetRow[], note: string): void {
    const machines = rows.map(({ texts: { name = '', ...texts }, otherCells = {} }) => ({ name, texts, otherCells }));
    const list = withOtherColumns(this.design, { machines, leftOut: this.column('name'), remarks: [] });
    this.texts = updated(this.design, list, true);
    this.state.notice = paragraph(note, ...list.remarks.map(({ text }) => text)) || undefined;
    this.refresh();
  }

  select(row: number, key: string, mode?: 'extend' | 'toggle'): this {
    const { rows } = this.state;
    rows.select({ row, column: rows.table.columns.findIndex((column) => column.key === key) }, mode);
    return this;
  }

  /** Does not wait for the answer. */
  type(text: string): this {
    this.state.startTyping(text);
    this.state.commit();
    return this;
  }

  paste(text: string): this {
    pasteCells(this.state, text);
    return this.settle();
  }

  /** Copies all cells from a column on. */
  copyFrom(key: string): string {
    this.select(0, key).state.rows.select({ row: Infinity, column: Infinity }, 'extend');
    return copyCells(this.state);
  }

  column(key: string): readonly string[] {
    return this.state.rows.ids.slice(0, -1).map((id) => this.state.cell(id, key).text);
  }
}
