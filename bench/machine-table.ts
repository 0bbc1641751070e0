/** The table of virtual machines in a large design: the real server, and the state of the page without its drawing. */

import { join } from 'node:path';
import { DidChangeTextDocumentNotification } from 'vscode-languageserver/node';
import { RowIds } from '../src/protocol/machine-rows';
import { machineChangeRequest, machineTableRequest, type FromMachineTable } from '../src/protocol/machine-table';
import { pasteCells } from '../webview/machine-table/clipboard';
import { TableState } from '../webview/machine-table/state';
import { generateDesign } from './generate';
import { time, type Figure, type Places } from './measure';
import { startServer, uri } from './serving';

const runs = 5;

/** What the figures are to be at most, in ms. */
const bars = { rows: 1000, sorting: 300, paste: 3000 } as const;

export async function measureMachineTable(
  nodes: number,
  machines: number,
  { bundles }: Pick<Places, 'bundles'>,
): Promise<readonly Figure[]> {
  const server = await startServer(join(bundles, 'server.js'));
  const { connection } = server;
  await server.open(generateDesign(nodes, machines));
  const sent: FromMachineTable[] = [];
  const rowIds = new RowIds();
  const newState = (): TableState => new TableState((message) => sent.push(message));
  const load = async (state: TableState): Promise<TableState> => {
    const table = await connection.sendRequest(machineTableRequest, { uri, shown: {} });
    if (!table) throw new Error('The server has sent no table.');
    state.receive({ type: 'table', table, ids: rowIds.assign(table.elements), canUndo: false });
    return state;
  };
  const rows = await time('table of virtual machines, first rows', runs, () => load(newState()));
  const state = await load(newState());
  const sorting = await time('table of virtual machines, sorting', runs, (run) =>
    state.arrange({ sortBy: state.rows.table.columns[run]?.key ?? '', isDescending: true }),
  );
  const paste = await time('table of virtual machines, pasted column', runs, async (run) => {
    state.rows.select({ row: 0, column: state.rows.table.columns.findIndex(({ key }) => key === 'memory') });
    pasteCells(state, Array.from({ length: machines }, (_, row) => `${(row + run) % 5},5 GB\r\n`).join(''));
    const change = sent.at(-1);
    if (change?.type !== 'change') throw new Error(state.notice);
    const changes = rowIds.resolve(change.rows);
    if ('refused' in changes) throw new Error(changes.refused);
    const planned = await connection.sendRequest(machineChangeRequest, { uri, rows: changes });
    if ('refused' in planned) throw new Error(planned.refused);
    const edits = planned.files.flatMap((file) => file.edits).sort((a, b) => b.range.start.line - a.range.start.line);
    await connection.sendNotification(DidChangeTextDocumentNotification.type, {
      textDocument: { uri, version: run + 2 },
      contentChanges: edits.map(({ range, newText }) => ({ range, text: newText })),
    });
    (await load(state)).receive({ type: 'done', refusal: undefined });
    if (state.cell(state.rows.ids[0] ?? '', 'memory').text !== `${run % 5}.5 GB`)
      throw new Error('The paste did not change the memory.');
  });
  server.stop();
  return [
    { ...rows, bar: bars.rows },
    { ...sorting, bar: bars.sorting },
    { ...paste, bar: bars.paste },
  ];
}
