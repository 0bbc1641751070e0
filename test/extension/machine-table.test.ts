import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { registerMachineTable } from '../../src/extension/features/machine-table/machine-table';
import type { Services } from '../../src/extension/shared/services';
import { machineChangeRequest, machineTableRequest, type RowChange } from '../../src/protocol/machine-table';
import { desktop, FakePanel, Uri, workbench } from './fake-vscode';

vi.mock('vscode', () => import('./fake-vscode'));

const listen = () => ({ dispose: () => undefined });

/** Opens the table of the virtual machines A and B. Their rows have the ids 1 and 2. */
async function openTable(): Promise<FakePanel> {
  desktop.reset();
  const elements = ['vm:A', 'vm:B'];
  const request = async (type: unknown, { rows = [] }: { readonly rows?: readonly RowChange[] }) => {
    await new Promise((resolve) => setTimeout(resolve));
    if (type === machineTableRequest) return { elements: [...elements] };
    if (type !== machineChangeRequest) return null;
    const isUnreadable = rows[0]?.texts['memory'] === 'x';
    return isUnreadable ? { refused: 'Type a size.', cell: { row: 0, column: 'memory' } } : { files: rows };
  };
  const apply = (rows: readonly RowChange[]): Promise<boolean> => {
    for (const { machine, texts } of rows) {
      desktop.calls.push(`${machine?.element} ${Object.values(texts).join()}`);
      if (machine && texts['name']) elements[machine.position] = `vm:${texts['name']}`;
    }
    return Promise.resolve(true);
  };
  const feature = registerMachineTable({
    extensionUri: new Uri('extension'),
    server: { on: listen, request },
    designs: { follow: () => listen, onSaved: listen },
    selection: { onDidChange: listen },
    effectsBar: { onDidChange: listen, messageFor: () => ({ type: 'effectsBar' }) },
    history: { apply },
  } as unknown as Services);
  const tab = new FakePanel();
  onTestFinished(() => {
    tab.dispose();
    feature.dispose();
    desktop.reset();
  });
  const state = { uri: 'file:///design.hacluster' };
  await workbench.serializers.get('hacluster.machineTable')?.deserializeWebviewPanel(tab, state);
  tab.send({ type: 'ready' });
  await vi.waitFor(() => expect(tab.posted).toContainEqual(expect.objectContaining({ ids: ['1', '2'] })));
  return tab;
}

const meanwhile = {
  'stays open': () => undefined,
  'is hidden': (tab: FakePanel) => tab.setVisible(false),
  'is closed': (tab: FakePanel) => tab.dispose(),
  'is loaded again': (tab: FakePanel) => tab.send({ type: 'ready' }),
};

describe('edits that wait in the table of virtual machines', () => {
  const warning = 'Could not enter “x” in the table of virtual machines. Type a size.';
  it.each([
    ['stays open', 5, []],
    ['is hidden', 0, [warning]],
    ['is closed', 0, [warning]],
    ['is loaded again', 0, [warning]],
  ] as const)('the tab %s | answers: %i | warnings: %j', async (event, answers, warnings) => {
    const tab = await openTable();
    tab.send({ type: 'change', rows: [{ id: '1', texts: { name: 'C' } }] });
    tab.send({ type: 'change', rows: [{ id: '1', texts: { memory: '41' } }] });
    tab.send({ type: 'change', rows: [{ id: '2', texts: { memory: 'x' } }] });
    tab.send({ type: 'change', rows: [{ id: '2', texts: { memory: '42' } }] });
    tab.send({ type: 'save' });
    meanwhile[event](tab);
    await vi.waitFor(() => {
      expect(desktop.calls).toEqual(['vm:A C', 'vm:C 41', ...warnings, 'vm:B 42', 'hacluster.save']);
      expect(tab.posted.filter((message) => JSON.stringify(message).includes('"done"'))).toHaveLength(answers);
    });
  });
});

describe('a cell of the table that is still being typed in', () => {
  it.each(['is hidden', 'is closed'] as const)('is entered once if the tab %s', async (event) => {
    const tab = await openTable();
    tab.send({ type: 'typed', rows: [{ id: '1', texts: { memory: '4' } }] });
    tab.send({ type: 'change', rows: [{ id: '1', texts: { memory: '41' } }] });
    tab.send({ type: 'typed', rows: [{ id: '2', texts: { memory: '42' } }] });
    await vi.waitFor(() => expect(desktop.calls).toEqual(['vm:A 41']));
    meanwhile[event](tab);
    tab.dispose();
    await vi.waitFor(() => expect(desktop.calls).toEqual(['vm:A 41', 'vm:B 42']));
  });
});
