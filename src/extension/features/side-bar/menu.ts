/** The commands in the context menu of the side bar and the diagrams: actions of a simulation, and changes of the text. */

import * as vscode from 'vscode';
import { locateRequest } from '../../../protocol/diagram';
import type { ElementAction, ElementTarget, MenuItem } from '../../../protocol/element-menu';
import { isRecord } from '../../../protocol/parse';
import {
  designChangeRequest,
  elementActionRequest,
  elementChoicesRequest,
  type ValueChoice,
  type DesignChange,
  type ElementChoices,
  type ChangeRefusal,
} from '../../../protocol/side-bar';
import { commands, registerCommand } from '../../shared/commands';
import { applyFiles, revealLine, revealRange } from '../../shared/designs';
import { UserError } from '../../shared/errors';
import type { Services } from '../../shared/services';

function accepted<T extends object>(answer: T | ChangeRefusal): T {
  if ('refused' in answer) throw new UserError(answer.refused);
  return answer;
}

async function pick<T>(title: string, placeHolder: string, choices: readonly ValueChoice<T>[]): Promise<T | undefined> {
  return (await vscode.window.showQuickPick(choices, { title, placeHolder }))?.value;
}

const roleKinds = [
  { label: 'Virtual machine', description: 'with a virtual hard disk', value: 'virtualMachine' },
  { label: 'File server', description: 'with a disk, an IP address and a name', value: 'fileServer' },
  { label: 'SQL Server', description: 'failover cluster instance with its agent', value: 'sqlServer' },
] as const;

/** How long the status bar says what was changed, in ms. */
const summaryTime_ms = 8000;

/** The commands for one element. `element` is empty if an addition was not started from one. */
class ElementCommands {
  readonly #uri: vscode.Uri;

  constructor(
    private readonly services: Services,
    private readonly target: ElementTarget,
  ) {
    this.#uri = vscode.Uri.parse(target.uri);
  }

  async #choices(element = this.target.element): Promise<ElementChoices> {
    await vscode.workspace.openTextDocument(this.#uri);
    return accepted(await this.services.server.request(elementChoicesRequest, { ...this.target, element }));
  }

  /** Starts a simulation with an action, or adds it to the one that is running. */
  async perform(action: ElementAction, node?: string): Promise<void> {
    await vscode.workspace.openTextDocument(this.#uri);
    const found = accepted(await this.services.server.request(elementActionRequest, { ...this.target, action, node }));
    await vscode.commands.executeCommand(commands.performAction, this.#uri, found.action);
  }

  /** Edits the text in one step, and gives the keyboard to its editor, where Undo takes the edit back. */
  async change(change: DesignChange): Promise<void> {
    const { server, selection } = this.services;
    await vscode.workspace.openTextDocument(this.#uri);
    const {
      files,
      summary,
      elements: [element],
    } = accepted(
      await vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title: 'Checking the change' }, () =>
        server.request(designChangeRequest, { ...this.target, change }),
      ),
    );
    if (!(await applyFiles(files))) throw new UserError('The design has changed in the meantime. Try again.');
    vscode.window.setStatusBarMessage(summary.replaceAll('$(', '\\$('), summaryTime_ms);
    const [first] = files;
    if (element !== undefined) await this.goToText(element);
    else if (first?.edits[0]) await revealLine(vscode.Uri.parse(first.uri), first.edits[0].range.start.line);
    selection.select(this.#uri, element, 'command');
  }

  async #locate(
    element: string,
  ): Promise<{ readonly file: vscode.Uri; readonly line: number; readonly lastLine: number }> {
    await vscode.workspace.openTextDocument(this.#uri);
    const found = await this.services.server.request(locateRequest, { uri: this.target.uri, id: element });
    if (!found) throw new UserError('This element is not declared in the design.');
    return { file: vscode.Uri.parse(found.uri), line: found.range.start.line, lastLine: found.range.end.line };
  }

  async goToText(element = this.target.element): Promise<void> {
    const { file, line } = await this.#locate(element);
    await revealLine(file, line);
  }

  /** Offers the quick fixes of the error in the declaration of the element, or of the one nearest to it. */
  async fix(): Promise<void> {
    const { file, line, lastLine } = await this.#locate(this.target.element);
    await revealLine(file, line);
    const distanceOf = ({ range }: vscode.Diagnostic): number =>
      Math.max(0, line - range.end.line, range.start.line - lastLine);
    const [error] = vscode.languages
      .getDiagnostics(file)
      .filter(({ severity }) => severity === vscode.DiagnosticSeverity.Error)
      .sort((one, other) => distanceOf(one) - distanceOf(other));
    if (!error) throw new UserError('The error is in another file. See the Problems view.');
    await revealRange(file, error.range);
    const actions = await vscode.commands.executeCommand<readonly vscode.CodeAction[]>(
      'vscode.executeCodeActionProvider',
      file,
      error.range,
      vscode.CodeActionKind.QuickFix.value,
    );
    const fixes = actions.flatMap(({ title, edit }) => (edit ? [{ label: title, description: '', value: edit }] : []));
    if (fixes.length === 0) throw new UserError(error.message);
    const edit = await pick(error.message, 'Select a fix', fixes);
    if (edit) await vscode.workspace.applyEdit(edit);
  }

  /** `dropped` is the node on which the role was dropped; otherwise the user selects one. */
  async moveTo(dropped: unknown): Promise<void> {
    if (typeof dropped === 'string') return this.perform('moveTo', dropped);
    const { name, nodes } = await this.#choices();
    const best = { label: 'Best possible node', description: 'selected by the cluster', value: '' };
    const node = await pick(`Move ${name}`, 'Select a node. The move is simulated, and the text stays as it is.', [
      best,
      ...nodes,
    ]);
    if (node !== undefined) await this.perform('moveTo', node);
  }

  async changeOwner(dropped: unknown): Promise<void> {
    if (typeof dropped === 'string') return this.change({ kind: 'changeOwner', node: dropped });
    const { name, nodes } = await this.#choices();
    if (nodes.length === 0) throw new UserError('The design has no other node.');
    const node = await pick(`Change Owner of ${name}`, 'Select the node on which it starts', nodes);
    if (node !== undefined) await this.change({ kind: 'changeOwner', node });
  }

  async changeMemory(): Promise<void> {
    const choices = await this.#choices();
    const memory = await pick(`Change Memory of ${choices.name}`, 'Select a size', choices.memory);
    if (memory !== undefined) await this.change({ kind: 'changeMemory', memory });
  }

  async addVirtualMachine(): Promise<void> {
    const memory = await pick('Add Virtual Machine', 'Select its memory', (await this.#choices('')).memory);
    if (memory !== undefined) await this.change({ kind: 'addVirtualMachine', memory });
  }

  async addRole(): Promise<void> {
    const role = await pick('Add Role', 'Select the kind of role', roleKinds);
    if (role === 'virtualMachine') await this.addVirtualMachine();
    else if (role !== undefined) await this.change({ kind: 'addRole', role });
  }

  async addDisk(): Promise<void> {
    const size = await pick('Add Disk', 'Select its size', (await this.#choices('')).diskSizes);
    if (size !== undefined) await this.change({ kind: 'addDisk', size });
  }

  async rename(): Promise<void> {
    const { name: value } = await this.#choices();
    const name = (await vscode.window.showInputBox({ title: `Rename ${value}`, value }))?.trim();
    if (name !== undefined && name !== value) await this.change({ kind: 'rename', name });
  }

  async showIn(command: string): Promise<void> {
    await vscode.commands.executeCommand(command, this.target);
  }

  async stepThrough(): Promise<void> {
    await vscode.commands.executeCommand(commands.runScenario, this.#uri, (await this.#choices()).name);
  }
}

/** `task` completes the sentence "Could not …". */
type Handler = readonly [task: string, run: (element: ElementCommands, node: unknown) => Promise<void>];

const handlers: Readonly<Record<MenuItem, Handler>> = {
  fail: ['simulate the failure', (element) => element.perform('fail')],
  repair: ['simulate the repair', (element) => element.perform('repair')],
  drain: ['drain the node', (element) => element.perform('drain')],
  resume: ['resume the node', (element) => element.perform('resume')],
  shutDown: ['simulate the shutdown', (element) => element.perform('shutDown')],
  restart: ['simulate the restart', (element) => element.perform('restart')],
  isolate: ['isolate the node', (element) => element.perform('isolate')],
  forceFailover: ['force the failover', (element) => element.perform('forceFailover')],
  moveTo: ['move the role', (element, node) => element.moveTo(node)],
  fix: ['fix the error', (element) => element.fix()],
  stepThrough: ['run the scenario', (element) => element.stepThrough()],
  showInDependencies: ['show the dependencies', (element) => element.showIn(commands.showDependencies)],
  showInStorage: ['show the storage', (element) => element.showIn(commands.showStorage)],
  goToText: ['go to the text', (element) => element.goToText()],
  addNode: ['add the node', (element) => element.change({ kind: 'addNode' })],
  addSwitches: ['add the switches', (element) => element.change({ kind: 'addSwitches' })],
  addVirtualMachine: ['add the virtual machine', (element) => element.addVirtualMachine()],
  addRole: ['add the role', (element) => element.addRole()],
  addDisk: ['add the disk', (element) => element.addDisk()],
  changeOwner: ['change the owner', (element, node) => element.changeOwner(node)],
  changeMemory: ['change the memory', (element) => element.changeMemory()],
  rename: ['rename the element', (element) => element.rename()],
  delete: ['delete the element', (element) => element.change({ kind: 'delete' })],
};

/** A row or a shape passes its element. From the palette, an addition works on the design in front. */
function targetOf({ designs }: Services, item: MenuItem, given: unknown): ElementTarget {
  const { uri, element } = isRecord(given) ? given : {};
  if (typeof uri === 'string' && typeof element === 'string') return { uri, element };
  if (!item.startsWith('add')) throw new UserError('The side bar was being updated. Select the item again.');
  return { uri: designs.pick(given).toString(), element: '' };
}

export function registerMenu(services: Services): readonly vscode.Disposable[] {
  return (Object.keys(handlers) as MenuItem[]).map((item) => {
    const [task, run] = handlers[item];
    return registerCommand(services.log, `hacluster.${item}`, task, (given, node) =>
      run(new ElementCommands(services, targetOf(services, item, given)), node),
    );
  });
}
