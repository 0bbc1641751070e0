/** Finds the tabs of the extension's webviews. */

import * as vscode from 'vscode';
import { panelType } from '../../../src/protocol/diagram-panel';

/** Returns the tabs with webviews of a type. VS Code adds a prefix to the type that the extension specified. */
export function tabsOf(type: string): readonly vscode.Tab[] {
  const isOfType = ({ input }: vscode.Tab): boolean =>
    input instanceof vscode.TabInputWebview && input.viewType.endsWith(type);
  return vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs.filter(isOfType));
}

/** Returns the tabs that show diagrams. */
export function diagramTabs(): readonly vscode.Tab[] {
  return tabsOf(panelType);
}
