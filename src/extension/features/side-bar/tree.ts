/** The tree view of the side bar. It shows the rows that the server sends for the design in front. */

import * as vscode from 'vscode';
import type { ElementTarget } from '../../../protocol/element-menu';
import { sideBarPathRequest, sideBarRowsRequest, type RowTone, type SideBarRow } from '../../../protocol/side-bar';
import { commands } from '../../shared/commands';
import { messageOf } from '../../shared/errors';
import type { Services } from '../../shared/services';

/** A row at its place in the tree. Commands of the context menu receive it as their {@link ElementTarget}. */
interface TreeRow extends ElementTarget {
  readonly row: SideBarRow;
  readonly parent: TreeRow | undefined;
}

const colors: Readonly<Record<RowTone, string | undefined>> = {
  normal: undefined,
  good: 'charts.green',
  info: 'problemsInfoIcon.foreground',
  warning: 'problemsWarningIcon.foreground',
  bad: 'problemsErrorIcon.foreground',
  off: 'disabledForeground',
};

const pageCommands: Readonly<Record<NonNullable<SideBarRow['page']>, string>> = {
  tolerance: commands.verifyTolerance,
  singlePoints: commands.findSinglePoints,
  capacity: commands.planCapacity,
  problems: 'workbench.panel.markers.view.focus',
};

function keysOf(item: TreeRow | undefined): readonly string[] {
  return item ? [...keysOf(item.parent), item.row.key] : [];
}

function treeRow(uri: string, row: SideBarRow, parent: TreeRow | undefined): TreeRow {
  return { uri, element: row.element ?? '', row, parent };
}

export class SideBarTree implements vscode.TreeDataProvider<TreeRow> {
  readonly #changed = new vscode.EventEmitter<undefined>();
  readonly onDidChangeTreeData = this.#changed.event;
  readonly #view = vscode.window.createTreeView('hacluster.sideBar', { treeDataProvider: this });
  readonly #listeners: readonly vscode.Disposable[];
  #uri: vscode.Uri | undefined;
  /** The element that the tree is selecting by itself. VS Code reports that like a click. */
  #revealing: string | undefined;

  constructor(private readonly services: Services) {
    this.#listeners = [
      this.#view.onDidChangeSelection(({ selection: [item] }) => {
        if (!item?.element || item.element === this.#revealing) return;
        services.selection.select(vscode.Uri.parse(item.uri), item.element, 'tree');
      }),
      services.selection.onDidChange(({ uri, element, origin }) => {
        if (origin === 'tree' || element === undefined || !this.#view.visible) return;
        this.#reveal(uri.toString(), element).catch((error: unknown) => {
          services.log.warn(`Could not select ${element} in the side bar: ${messageOf(error)}`);
        });
      }),
    ];
  }

  get uri(): vscode.Uri | undefined {
    return this.#uri;
  }

  /** Shows a design, or asks for the rows of the same one again. VS Code waits with that while the view is hidden. */
  show(uri: vscode.Uri | undefined): void {
    this.#uri = uri;
    this.#changed.fire(undefined);
  }

  async getChildren(parent?: TreeRow): Promise<TreeRow[]> {
    const uri = parent?.uri ?? this.#uri?.toString();
    try {
      const answer =
        uri === undefined
          ? null
          : await this.services.server.request(sideBarRowsRequest, { uri, keys: keysOf(parent) });
      this.#view.title = answer?.cluster ?? 'HA Cluster';
      this.#view.message = '';
      return uri === undefined || !answer ? [] : answer.rows.map((row) => treeRow(uri, row, parent));
    } catch (error) {
      // A notification would appear again after each keystroke.
      this.#view.message = `Could not read the design: ${messageOf(error)}`;
      return [];
    }
  }

  getParent({ parent }: TreeRow): TreeRow | undefined {
    return parent;
  }

  getTreeItem(item: TreeRow): vscode.TreeItem {
    const { label, description, detail, icon, tone, menu, page, children } = item.row;
    const { None, Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
    const color = colors[tone];
    return {
      id: JSON.stringify([item.uri, ...keysOf(item)]),
      label,
      description,
      tooltip: [description === '' ? label : `${label}: ${description}`, detail ?? []].flat().join('\n'),
      iconPath: new vscode.ThemeIcon(icon, color === undefined ? undefined : new vscode.ThemeColor(color)),
      collapsibleState: children === undefined ? None : children === 'expanded' ? Expanded : Collapsed,
      contextValue: menu ?? '',
      ...(page && { command: { title: label, command: pageCommands[page], arguments: [vscode.Uri.parse(item.uri)] } }),
    };
  }

  async #reveal(uri: string, element: string): Promise<void> {
    if (uri !== this.#uri?.toString()) return;
    const path = await this.services.server.request(sideBarPathRequest, { uri, element });
    const item = path.reduce<TreeRow | undefined>((parent, row) => treeRow(uri, row, parent), undefined);
    if (!item || this.services.selection.current?.element !== element) return;
    this.#revealing = item.element;
    try {
      await this.#view.reveal(item, { select: true, focus: false });
    } finally {
      if (this.#revealing === item.element) this.#revealing = undefined;
    }
  }

  dispose(): void {
    for (const one of [...this.#listeners, this.#view, this.#changed]) one.dispose();
  }
}
