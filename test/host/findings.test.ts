import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { checkDesign } from '../../src/checks/check';
import { diagnosticsOf } from '../../src/interchange/diagnostics';
import { createDocument } from '../../src/language/document';
import { readDesign } from '../../src/model/design';
import { runToEnd } from '../../src/util/slices';
import { twoNodes, lineOf } from '../server/two-nodes-2008';
import { headOf, machineGroup } from '../simulation/support';
import { closeAll, showFile, showUntitled, withChange } from './support/designs';
import { codeOf, codesOf, finding, fixesOf, nothingWrong } from './support/findings';
import { until } from './support/until';

const dependency = 'depends_on    = "VM2 Configuration" and LUN2';
const withoutDisk = withChange(twoNodes, dependency, 'depends_on    = "VM2 Configuration"');

const places = [
  { where: 'a file', show: (text: string) => showFile('findings.hacluster', text) },
  { where: 'a design without a file', show: showUntitled },
];

describe('findings', () => {
  afterEach(closeAll);

  for (const { where, show } of places) {
    it(`come for ${where}, and go when their fix is applied`, async () => {
      const { document } = await show(withoutDisk);
      const missing = await finding(document.uri, 'vm/storage-dependency-missing');
      assert.equal(missing.severity, vscode.DiagnosticSeverity.Error);
      assert.equal(missing.range.start.line, lineOf(withoutDisk, 'virtual_machine "VM2"'));

      const [fix] = await fixesOf(document.uri, missing);
      assert.ok(fix?.edit, 'There is no fix.');
      assert.match(fix.title, /LUN2/);
      assert.ok(await vscode.workspace.applyEdit(fix.edit));
      await nothingWrong(document.uri);
      assert.equal(document.getText(), twoNodes);
    });
  }

  it('are updated while the user types', async () => {
    const { document } = await showFile('typing.hacluster', twoNodes);
    const edit = new vscode.WorkspaceEdit();
    edit.insert(document.uri, document.positionAt(twoNodes.indexOf('LUN2" {')), 'X');
    await vscode.workspace.applyEdit(edit);
    await finding(document.uri, 'language/unresolved-reference');
    await vscode.commands.executeCommand('undo');
    await nothingWrong(document.uri);
    assert.ok(!codesOf(document.uri).includes('language/unresolved-reference'));
  });

  it('are those of the command line, including the findings of simulations', async () => {
    const machine = (name: string, owner: string): string =>
      machineGroup({ name, group: `owner = ${owner}`, memory: '20GB' });
    const text = [headOf({ nodes: 2, version: '2022' }), machine('VM1', 'HV-01'), machine('VM2', 'HV-02')].join('\n');
    const { document } = await showFile('same.hacluster', text);
    const design = readDesign([createDocument('same.hacluster', text)]);
    const found = checkDesign(design);
    const [file] = diagnosticsOf(design.documents, [...found, ...runToEnd(simulationFindings(design, found))]);
    const expected = (file?.diagnostics ?? []).map(
      ({ code, range }) => `${code} ${range.start.line}:${range.start.character}`,
    );
    assert.ok(expected.some((one) => one.startsWith('capacity/not-tolerant')));
    const shown = (): readonly string[] =>
      vscode.languages
        .getDiagnostics(document.uri)
        .map((one) => `${codeOf(one)} ${one.range.start.line}:${one.range.start.character}`);
    const isSame = (): boolean => shown().toSorted().join() === expected.toSorted().join();
    await until(`the findings ${expected.join()}`, isSame, shown);
  });

  it('are removed when the design is closed', async () => {
    const { document } = await showUntitled(withoutDisk);
    await finding(document.uri, 'vm/storage-dependency-missing');
    await closeAll();
    await nothingWrong(document.uri);
  });
});
