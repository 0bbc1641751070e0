/** The quick picks in which the user chooses faults, scenarios and moves. */

import * as vscode from 'vscode';
import { isRecord, isStringList } from '../../../protocol/parse';
import {
  movesRequest,
  moveTargetsRequest,
  faultsRequest,
  type ChoiceOutcome,
  type FaultChoice,
  type MovableGroup,
  type MoveTarget,
} from '../../../protocol/simulation';
import { formatSome } from '../../../util/text';
import type { DesignServer } from '../../shared/client';
import { requestFromSession } from '../../shared/debugging';
import { UserError } from '../../shared/errors';
import { faultSections, isFatalChoice } from './fault-sections';

interface ChoiceItem extends vscode.QuickPickItem {
  readonly choice?: FaultChoice;
  /** The row that lets the user type an action. */
  readonly isTyped?: true;
  /** The rows of a folded section. */
  readonly folded?: readonly ChoiceItem[];
}

/**
 * The context of the list: a group, whose dependencies come first, or the id of a session, at whose current step the
 * action happens.
 */
interface PickContext {
  readonly group?: string;
  readonly session?: string;
}

function heading(label: string): ChoiceItem {
  return { label, kind: vscode.QuickPickItemKind.Separator };
}

const markIcons: Readonly<Record<ChoiceOutcome['mark'], string>> = {
  none: '$(info)',
  green: '$(pass)',
  amber: '$(warning)',
  red: '$(error)',
};

function describeChoice({ outcome, description }: FaultChoice): string {
  if (!outcome) return description;
  const marked = `${markIcons[outcome.mark]} ${outcome.text}`;
  return description === '' ? marked : `${marked} · ${description}`;
}

function describeSection(folded: readonly FaultChoice[]): string {
  const more = `${folded.length} more`;
  const fatal = folded.filter(isFatalChoice).length;
  return fatal > 0 ? `${more} · ${markIcons.red} ${fatal} not survived` : more;
}

/** Returns the usual choices, and a row for each section of the others. */
function itemsOf(choices: readonly FaultChoice[], { group }: PickContext): ChoiceItem[] {
  const { usual, sections } = faultSections(choices, group);
  const itemOf = (choice: FaultChoice): ChoiceItem => ({
    label: choice.label,
    description: describeChoice(choice),
    choice,
  });
  const folds = [...sections].map(([name, some]) => ({
    label: `$(chevron-right) ${name}`,
    description: describeSection(some),
    folded: [heading(name), ...some.map(itemOf), heading('')],
  }));
  return [heading('Usual'), ...usual.map(itemOf), heading(''), ...folds];
}

async function choicesOf(
  uri: vscode.Uri,
  server: DesignServer,
  context: PickContext = {},
): Promise<readonly FaultChoice[]> {
  await vscode.workspace.openTextDocument(uri);
  return server.request(faultsRequest, { uri: uri.toString(), ...context });
}

const written: ChoiceItem = { label: '$(edit) Enter an action…', alwaysShow: true, isTyped: true };

async function askAction(title: string, start: string): Promise<string | undefined> {
  const action = await vscode.window.showInputBox({
    title,
    prompt: 'Enter an action as in a scenario, without “at”.',
    placeHolder: 'fail node HostB',
    value: start,
    ignoreFocusOut: true,
    validateInput: (text) => (text.trim() === '' ? 'Enter an action, such as fail node HostB.' : undefined),
  });
  return action?.trim();
}

/** The first row that a text typed into a list leaves visible, if possible by its label. VS Code highlights none in a list with check boxes. */
function firstMatch<T extends vscode.QuickPickItem>(items: readonly T[], typed: string): T | undefined {
  const words = typed.trim().toLowerCase();
  const rows = items.filter(({ kind }) => kind !== vscode.QuickPickItemKind.Separator);
  const has = (text = ''): boolean => text.toLowerCase().includes(words);
  return (
    rows.find(({ label }) => has(label)) ??
    rows.find(({ description }) => has(description)) ??
    rows.find(({ alwaysShow }) => alwaysShow)
  );
}

interface Taken {
  readonly items: readonly ChoiceItem[];
  /** The text in the filter box. */
  readonly typed: string;
}

/**
 * Shows a list with check boxes. Enter takes the rows with a tick, else the highlighted row. Selecting a section unfolds
 * it, and typing searches all of them. Undefined if the user cancels.
 */
function pickSeveral(
  items: readonly ChoiceItem[],
  words: { readonly title: string; readonly placeHolder: string },
): Promise<Taken | undefined> {
  const list = vscode.window.createQuickPick<ChoiceItem>();
  const highlight = (): void => {
    const first = firstMatch(list.items, list.value);
    list.activeItems = first ? [first] : [];
  };
  const unfold = (sections: readonly ChoiceItem[]): void => {
    if (!sections.some(({ folded }) => folded)) return;
    const ticked = list.selectedItems.filter(({ folded }) => !folded);
    list.items = list.items.flatMap((item) => (item.folded && sections.includes(item) ? item.folded : item));
    list.selectedItems = ticked;
    list.activeItems = sections.flatMap(({ folded }) => folded?.find(({ choice }) => choice) ?? []).slice(0, 1);
  };
  // Keep the list open, with its selection, while the user looks at the design or another panel takes the focus.
  Object.assign(list, {
    canSelectMany: true,
    matchOnDescription: true,
    ignoreFocusOut: true,
    keepScrollPosition: true,
    items,
  });
  list.title = words.title;
  list.placeholder = words.placeHolder;
  highlight();
  list.onDidChangeValue(() => {
    unfold(list.items);
    highlight();
  });
  list.onDidChangeSelection(unfold);
  return new Promise((resolve) => {
    list.onDidAccept(() => {
      const { activeItems, selectedItems, value } = list;
      const highlighted = activeItems[0] ?? firstMatch(list.items, value);
      if (highlighted?.folded) return unfold([highlighted]);
      const taken = selectedItems.length > 0 ? selectedItems : highlighted ? [highlighted] : [];
      resolve({ items: taken, typed: value });
      list.hide();
    });
    list.onDidHide(() => {
      resolve(undefined);
      list.dispose();
    });
    list.show();
  });
}

async function pickActions(
  uri: vscode.Uri,
  server: DesignServer,
  words: { readonly title: string; readonly placeHolder: string },
  context: PickContext,
  more: readonly ChoiceItem[] = [],
): Promise<readonly string[] | undefined> {
  const choices = (await choicesOf(uri, server, context)).filter(({ group }) => group !== 'scenario');
  if (choices.length === 0) throw new UserError('The design has no node, disk or network that can fail.');
  const taken = await pickSeveral([...itemsOf(choices, context), written, ...more], words);
  if (!taken) return undefined;
  const actions = taken.items.flatMap(({ choice }) => choice?.action ?? []);
  if (!taken.items.some(({ isTyped }) => isTyped)) return actions;
  const typed = await askAction(words.title, taken.typed);
  return typed === undefined ? undefined : [...actions, typed];
}

/**
 * Asks the user what fails. If `group` is given, the elements it depends on come first. Returns actions of the design
 * language, or undefined if the user cancels.
 */
export function pickFaults(
  uri: vscode.Uri,
  server: DesignServer,
  group?: string,
): Promise<readonly string[] | undefined> {
  const words = { title: 'Simulate Failover', placeHolder: 'Select one or more failures, or type to search all' };
  return pickActions(uri, server, words, group === undefined ? {} : { group });
}

/** Asks the user for actions at the current step of a simulation. `session` is the id of its debug session. */
export function pickInjected(
  uri: vscode.Uri,
  server: DesignServer,
  session: string,
): Promise<readonly string[] | undefined> {
  const words = { title: 'Inject Failure', placeHolder: 'Select one or more actions, or type to search all' };
  return pickActions(uri, server, words, { session });
}

/** Asks the user for the actions that replace the later ones in the branch of a session. There can be none. */
export async function pickDifference(
  uri: vscode.Uri,
  server: DesignServer,
  session: vscode.DebugSession,
): Promise<readonly string[] | undefined> {
  const answer = await requestFromSession(session, 'laterActions');
  const later = isRecord(answer) && isStringList(answer['actions']) ? formatSome(answer['actions'], 2) : '';
  const branch = isRecord(answer) && typeof answer['now'] === 'string' ? `Branch at ${answer['now']}` : 'Branch Here';
  const words = later
    ? { title: `${branch}: instead of ${later}`, placeHolder: 'What happens instead?' }
    : { title: `${branch}: after the last action`, placeHolder: 'What else happens in the branch?' };
  const nothing = { label: 'Nothing', description: 'the branch has no further action' };
  const needsAction = isRecord(answer) && answer['areAll'] === true;
  return pickActions(uri, server, words, { session: session.id }, needsAction ? [] : [nothing]);
}

/** Asks the user for a scenario and returns its name, or undefined if the user cancels. */
export async function pickScenario(uri: vscode.Uri, server: DesignServer): Promise<string | undefined> {
  const choices = (await choicesOf(uri, server)).filter(({ group }) => group === 'scenario');
  if (choices.length === 0) throw new UserError('The design has no scenario. Add one, or use Simulate Failover.');
  const items = choices.map(({ label, description }) => ({ label, description }));
  const options = {
    title: 'Run Scenario',
    placeHolder: 'Select a scenario',
    matchOnDescription: true,
    ignoreFocusOut: true,
  };
  return (await vscode.window.showQuickPick(items, options))?.label;
}

const title = 'Move or Migrate Role';

async function pickGroup(groups: readonly MovableGroup[]): Promise<MovableGroup | undefined> {
  const items = groups.map((group) => {
    return { label: group.group, description: group.owner === null ? 'not on a node' : `on ${group.owner}`, group };
  });
  const options = { title, placeHolder: 'Select a role to move', matchOnDescription: true, ignoreFocusOut: true };
  return (await vscode.window.showQuickPick(items, options))?.group;
}

function describe({ state, possible }: MoveTarget): string {
  return possible ? state : `${state}, not a possible owner`;
}

/**
 * Asks the user for a group, unless `name` specifies it, and for its new node. Returns an action of the design
 * language; undefined if the user cancels.
 */
export async function pickMove(uri: vscode.Uri, server: DesignServer, name: unknown): Promise<string | undefined> {
  await vscode.workspace.openTextDocument(uri);
  const address = uri.toString();
  const groups = await server.request(movesRequest, { uri: address });
  if (groups.length === 0) throw new UserError('The design has no role that can be moved.');
  const named = groups.find(({ group }) => group === name);
  const group = named ?? (await pickGroup(groups));
  if (!group) return undefined;
  const targets = await server.request(moveTargetsRequest, { uri: address, group: group.group });
  const best = { label: 'Best possible node', description: 'selected by the cluster', to: '' };
  const nodes = targets.map((target) => {
    return { label: target.node, description: describe(target), to: ` to ${target.written}` };
  });
  const placeHolder = `Select a target node for ${group.group}`;
  const picked = await vscode.window.showQuickPick([best, ...nodes], { title, placeHolder, ignoreFocusOut: true });
  return picked && `move group ${group.written}${picked.to}`;
}

/** A time in the design language. */
const timeForm = /^\d+(?:\.\d+)?(?:ms|s|m|h|d)$/;

type When = 'together' | 'apart' | 'each';

const choices: readonly (vscode.QuickPickItem & { readonly when: When })[] = [
  { label: 'All at the same time', when: 'together' },
  { label: 'One after the other, 1 minute apart', when: 'apart' },
  { label: 'Set Each Time…', when: 'each' },
];

async function askTime(action: string, number: number, count: number): Promise<string | undefined> {
  const title = `Simulate Failover (${number} of ${count})`;
  return vscode.window.showInputBox({
    title,
    prompt: `Enter the time of: ${action}`,
    value: '0s',
    ignoreFocusOut: true,
    validateInput: (text) => (timeForm.test(text.trim()) ? undefined : 'Enter a time such as 0s, 90s, 5m or 2h.'),
  });
}

/**
 * Asks the user when each of several actions happens. Returns the actions with their times, as they are written after
 * `at`; undefined if the user cancels. A single action happens at the start.
 */
export async function askForTimes(actions: readonly string[]): Promise<readonly string[] | undefined> {
  const at = (time: (index: number) => string): readonly string[] =>
    actions.map((action, index) => `${time(index)} ${action}`);
  if (actions.length < 2) return at(() => '0s');
  const options = { title: 'Simulate Failover', placeHolder: 'When?', ignoreFocusOut: true };
  const picked = await vscode.window.showQuickPick(choices, options);
  switch (picked?.when) {
    case undefined:
      return undefined;
    case 'together':
      return at(() => '0s');
    case 'apart':
      return at((index) => `${index}m`);
    case 'each': {
      const times: string[] = [];
      for (const [index, action] of actions.entries()) {
        const time = await askTime(action, index + 1, actions.length);
        if (time === undefined) return undefined;
        times.push(time.trim());
      }
      return at((index) => times[index] ?? '0s');
    }
  }
}
