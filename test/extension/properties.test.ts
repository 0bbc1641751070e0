import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { registerProperties } from '../../src/extension/features/properties/properties';
import { ElementSelection } from '../../src/extension/shared/selection';
import type { Services } from '../../src/extension/shared/services';
import type { FormTarget } from '../../src/protocol/properties';
import { FakePanel, Uri, workbench } from './fake-vscode';

vi.mock('vscode', () => import('./fake-vscode'));

const uri = new Uri('file:///design.hacluster');
const listen = () => ({ dispose: () => undefined });

/** Opens the view with the form of node A. `changed` gets the elements of each edit that is applied. */
function openView() {
  const selection = new ElementSelection();
  const select = (node: string): void => selection.select(uri as never, `node:${node}`, 'tree');
  const changed: unknown[] = [];
  const apply = (elements: readonly string[]): Promise<boolean> => Promise.resolve(changed.push(...elements) > 0);
  const request = (_type: unknown, target: FormTarget) => Promise.resolve({ files: target.elements, target });
  const view = registerProperties({
    selection,
    extensionUri: new Uri('extension'),
    server: { on: listen, request },
    properties: { onDidOpen: listen },
    history: { apply },
  } as unknown as Services);
  onTestFinished(() => void view.dispose());
  const page = Object.assign(new FakePanel(), { onDidChangeVisibility: listen });
  workbench.views.get('hacluster.properties')?.resolveWebviewView(page);
  select('A');
  const enterName = async (isLeaving: boolean): Promise<unknown> => {
    const action = { type: 'set', field: 'name', text: 'NEW' };
    page.send({ type: 'action', id: 1, revision: 0, request: 1, isLeaving, action });
    await vi.waitFor(() => expect(page.posted.at(-1)).toMatchObject({ type: 'done' }));
    return page.posted.at(-1);
  };
  return { selection, select, changed, enterName };
}

type OpenView = ReturnType<typeof openView>;

const meanwhile = {
  nothing: () => undefined,
  'another selection': ({ select }: OpenView) => select('B'),
  'a cursor whose element is not known yet': ({ selection, select }: OpenView) => {
    selection.settled = new Promise((resolve) => setTimeout(resolve)).then(() => select('B'));
  },
  'an edit of the text': () =>
    workbench.documentChanged.fire({ document: { uri, languageId: 'hacluster' }, contentChanges: [{}] }),
};

describe('a value from the Properties view', () => {
  const otherElement = 'Another element was selected before “NEW” was entered.';
  it.each([
    ['nothing', false, undefined],
    ['another selection', true, undefined],
    ['another selection', false, otherElement],
    ['a cursor whose element is not known yet', false, otherElement],
    ['an edit of the text', false, 'The design has changed. Try again.'],
  ] as const)('after %s | leaves the view: %s | refused: %s', async (event, isLeaving, refused) => {
    const view = openView();
    meanwhile[event](view);
    expect(await view.enterName(isLeaving)).toMatchObject({ refusal: refused && { refused } });
    expect(view.changed).toEqual(refused ? [] : ['node:A']);
  });
});
