/** Selects the frame of a stop that had the hint to preserve the focus. VS Code then leaves its views at the step before. */

import * as vscode from 'vscode';

/** VS Code takes a moment to store the frames that it was sent. */
const retries = { count: 20, pause_ms: 25 } as const;

/** Shows the line and the variables of the first session that is stopped, without moving the focus. */
export async function selectStoppedFrame(hasSource: boolean): Promise<void> {
  for (let attempt = 0; attempt < retries.count; attempt += 1) {
    await new Promise((resolve) => setTimeout(resolve, retries.pause_ms));
    await vscode.commands.executeCommand('workbench.action.debug.focusProcess', null);
    if (!hasSource || vscode.debug.activeStackItem instanceof vscode.DebugStackFrame) return;
  }
}
