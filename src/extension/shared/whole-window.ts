/** Gives the active group of editors the whole window, and takes that back. */
import * as vscode from 'vscode';

const run = (action: string): Thenable<unknown> => vscode.commands.executeCommand(`workbench.action.${action}`);

const sideBars = [
  { close: 'closeSidebar', toggle: 'toggleSidebarVisibility' },
  { close: 'closeAuxiliaryBar', toggle: 'toggleAuxiliaryBar' },
] as const;
type SideBar = (typeof sideBars)[number];

/** The group that has the window, and the side bars that were closed for it. */
let maximized: { readonly column: vscode.ViewColumn; readonly closed: readonly SideBar[] } | undefined;

/** Closes a side bar, and returns whether it was open. VS Code only shows that by the sizes of the editors. */
async function closeSideBar({ close }: SideBar): Promise<boolean> {
  const layout = async (): Promise<string> =>
    JSON.stringify(await vscode.commands.executeCommand('vscode.getEditorLayout'));
  const before = await layout();
  await run(close);
  return before !== (await layout());
}

/** VS Code still lists the editors of the other groups as visible then. */
export function hasWholeWindow(): boolean {
  return maximized?.column === vscode.window.tabGroups.activeTabGroup.viewColumn;
}

/** Shows the other groups and the side bars again. Each toggle starts from a known state, which the user may have changed. */
export async function restoreWindow(): Promise<void> {
  const [isActive, closed] = [hasWholeWindow(), maximized?.closed ?? []];
  maximized = undefined;
  if (isActive && vscode.window.tabGroups.all.length > 1) {
    await run('maximizeEditorHideSidebar');
    await run('toggleMaximizeEditorGroup');
  }
  for (const { close, toggle } of closed) {
    await run(close);
    await run(toggle);
  }
}

/** Gives the window to the group of a panel, or takes it back. */
export async function toggleWholeWindow(panel: vscode.WebviewPanel): Promise<void> {
  if (maximized) return restoreWindow();
  const closed: SideBar[] = [];
  panel.reveal();
  for (const bar of sideBars) if (await closeSideBar(bar)) closed.push(bar);
  maximized ??= { column: vscode.window.tabGroups.activeTabGroup.viewColumn, closed };
  await run('maximizeEditorHideSidebar');
}
