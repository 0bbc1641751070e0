import * as vscode from 'vscode';
import { isRecord } from '../../../protocol/parse';
import type { WhyAnswer } from '../../../protocol/sessions';
import { isDesign } from '../../infrastructure/designs';
import { ask } from './sessions';

interface WhyItem extends vscode.QuickPickItem {
  /** Id of the event to go to. */
  readonly step?: number;
  /** Why a node was or was not chosen. */
  readonly reason?: string;
}

/**
 * Returns the position of the cursor in a design. Without an open design the result is empty, which stands for the
 * current event.
 */
function pointed(): object {
  const editor = vscode.window.activeTextEditor;
  if (!editor || !isDesign(editor.document)) return {};
  return { source: editor.document.uri.toString(), line: editor.selection.active.line };
}

/** Converts the argument of the command: the name of an element, or the position of its declaration. */
function askedFor(given: unknown): object | undefined {
  if (typeof given === 'string') return { subject: given };
  if (!isRecord(given)) return undefined;
  const { source, line } = given;
  return typeof source === 'string' && typeof line === 'number' ? { source, line } : undefined;
}

/** The element at the beginning of an expression: `"VM 2"` in `"VM 2".owner`. */
const elementInExpression = /^(?:"[^"]*"|[^."])+/;

/** A row of the Variables view, as VS Code passes it to a command in the context menu. */
interface VariableContext {
  readonly sessionId: string;
  /** Name of the element that the row belongs to. */
  readonly subject: string;
}

/**
 * Returns the row of the Variables view that a command was called for, or undefined if it was called from elsewhere.
 */
export function variableOf(given: unknown): VariableContext | undefined {
  if (!isRecord(given) || !isRecord(given['variable'])) return undefined;
  const { sessionId, variable } = given;
  const { evaluateName } = variable;
  if (typeof sessionId !== 'string' || typeof evaluateName !== 'string') return undefined;
  const subject = elementInExpression.exec(evaluateName)?.[0];
  return subject === undefined ? undefined : { sessionId, subject };
}

function isAnswer(value: unknown): value is WhyAnswer {
  return isRecord(value) && typeof value['text'] === 'string' && Array.isArray(value['chain']);
}

function heading(label: string): WhyItem {
  return { label, kind: vscode.QuickPickItemKind.Separator };
}

function itemsOf({ chain, decision, candidates }: WhyAnswer): readonly WhyItem[] {
  const causes = chain.map(({ id, when, text }): WhyItem => {
    return { label: text, description: `at ${when}`, step: id };
  });
  const nodes = candidates.map(({ node, words, chosen }): WhyItem => {
    return { label: `${chosen ? '$(check)' : '$(close)'} ${node}`, description: words, reason: `${node}: ${words}` };
  });
  return [
    ...(causes.length > 0 ? [heading('Causes, latest first'), ...causes] : []),
    ...(decision === null ? [] : [heading(decision), ...nodes]),
  ];
}

/**
 * Explains the state of an element: shows the chain of causes, from which the user can go to an event, and the nodes
 * that were considered. `subject` is a name or the position of a declaration; by default, the element at the cursor.
 */
export async function showWhy(session: vscode.DebugSession, subject: unknown): Promise<void> {
  const answer = await ask(session, 'why', askedFor(subject) ?? pointed());
  if (!isAnswer(answer)) return;
  const items = itemsOf(answer);
  const [first = ''] = answer.text.split('\n');
  const sentence = first.replaceAll('**', '');
  if (items.length === 0) {
    void vscode.window.showInformationMessage(sentence);
    return;
  }
  // Otherwise the hover that contains the link stays open behind the list.
  await vscode.commands.executeCommand('editor.action.hideHover');
  const picked = await vscode.window.showQuickPick(items, {
    title: 'Explain State',
    placeHolder: sentence,
    ignoreFocusOut: true,
  });
  if (picked?.step !== undefined) await ask(session, 'goToStep', { step: picked.step });
  if (picked?.reason !== undefined) void vscode.window.showInformationMessage(picked.reason);
}
