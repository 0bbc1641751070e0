/** The tree of the Test Explorer: files, scenarios and expectations. */

import * as vscode from 'vscode';
import type { ListedExpectation, ListedFile, ListedScenario } from '../../../protocol/scenarios';
import { fileKeyOf } from '../../../util/file-key';
import { toEditorRange } from '../../shared/designs';

/** A scenario in the Test Explorer. */
export interface ScenarioItem {
  readonly uri: vscode.Uri;
  readonly name: string;
  readonly item: vscode.TestItem;
}

/** The items of the Test Explorer, in file order. */
export interface ScenarioItems {
  /** Updates the items of files. `isAll`: all other files are removed. */
  update(files: readonly ListedFile[], isAll: boolean): void;
  /**
   * Returns the scenarios that belong to the items, in order and without duplicates. Without `include`, returns all
   * scenarios.
   */
  scenarios(include: readonly vscode.TestItem[] | undefined, exclude: readonly vscode.TestItem[]): ScenarioItem[];
  find(uri: vscode.Uri, name: string): ScenarioItem | undefined;
}

/** The Test Explorer sorts by text, so indexes are padded to this number of digits. */
const digits = 6;

function sortText(position: number): string {
  return String(position).padStart(digits, '0');
}

/** Creates an empty tree. */
export function createScenarioItems(controller: vscode.TestController): ScenarioItems {
  const known = new WeakMap<vscode.TestItem, ScenarioItem>();

  const child = (parent: vscode.TestItem, id: string, label: string): vscode.TestItem => {
    const item = parent.children.get(id) ?? controller.createTestItem(id, label, parent.uri);
    item.label = label;
    return item;
  };
  const expectationItem = (parent: vscode.TestItem, { text, range }: ListedExpectation, position: number) => {
    const item = child(parent, `expect ${position}`, text);
    item.range = toEditorRange(range);
    item.sortText = sortText(position);
    return item;
  };
  const scenarioItem = (parent: vscode.TestItem, listed: ListedScenario, position: number): vscode.TestItem => {
    const { name, range, tags, expectations } = listed;
    const item = child(parent, name.toLowerCase(), name);
    item.range = toEditorRange(range);
    item.sortText = sortText(position);
    item.tags = tags.map((tag) => new vscode.TestTag(tag.replaceAll(' ', '-')));
    item.children.replace(expectations.map((one, index) => expectationItem(item, one, index)));
    if (parent.uri) known.set(item, { uri: parent.uri, name, item });
    return item;
  };
  const fileItem = ({ uri, scenarios }: ListedFile): void => {
    const file = vscode.Uri.parse(uri);
    const id = fileKeyOf(uri);
    if (scenarios.length === 0) {
      controller.items.delete(id);
      return;
    }
    const label = vscode.workspace.asRelativePath(file);
    const item = controller.items.get(id) ?? controller.createTestItem(id, label, file);
    item.children.replace(scenarios.map((one, index) => scenarioItem(item, one, index)));
    controller.items.add(item);
  };
  /** Returns the scenarios of a file item, or the scenario that an item belongs to. */
  const under = (item: vscode.TestItem): readonly ScenarioItem[] => {
    const own = known.get(item) ?? (item.parent && known.get(item.parent));
    return own ? [own] : inOrder(item.children).flatMap(under);
  };

  return {
    update: (files, isAll) => {
      files.forEach(fileItem);
      if (!isAll) return;
      const present = new Set(files.map(({ uri }) => fileKeyOf(uri)));
      for (const [id] of controller.items) if (!present.has(id)) controller.items.delete(id);
    },
    scenarios: (include, exclude) => {
      const left = new Set(exclude.flatMap((item) => (known.has(item) || !item.parent ? under(item) : [])));
      const wanted = (include ?? inOrder(controller.items)).flatMap(under);
      return [...new Set(wanted)].filter((one) => !left.has(one));
    },
    find: (uri, name) => {
      const item = controller.items.get(fileKeyOf(uri.toString()))?.children.get(name.toLowerCase());
      return item && known.get(item);
    },
  };
}

function inOrder(items: vscode.TestItemCollection): vscode.TestItem[] {
  const all = [...items].map(([, item]) => item);
  return all.sort((one, other) => (one.sortText ?? one.id).localeCompare(other.sortText ?? other.id));
}
