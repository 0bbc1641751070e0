/** Shows errors to the user and writes them to the log. */

import * as vscode from 'vscode';

/** An error that the user can fix. The message is shown unchanged and not logged. */
export class UserError extends Error {
  override readonly name = 'UserError';
}

const showLog = 'Show Log';

/** Returns the message of an error. */
export function errorMessageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function report(log: vscode.LogOutputChannel, what: string, error: unknown): void {
  if (error instanceof vscode.CancellationError) return;
  if (error instanceof UserError) {
    void vscode.window.showWarningMessage(error.message);
    return;
  }
  log.error(`Could not ${what}:`, error instanceof Error ? error : String(error));
  void vscode.window.showErrorMessage(`Could not ${what}: ${errorMessageOf(error)}`, showLog).then((choice) => {
    if (choice === showLog) log.show();
  });
}

/**
 * Runs an action and handles its errors: shows a message to the user and writes the details to the log. `what`
 * completes the sentence "Could not …".
 */
export async function guard<T>(
  log: vscode.LogOutputChannel,
  what: string,
  action: () => T | Promise<T>,
): Promise<T | undefined> {
  try {
    return await action();
  } catch (error) {
    report(log, what, error);
    return undefined;
  }
}
