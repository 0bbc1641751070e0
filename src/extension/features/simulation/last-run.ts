import * as vscode from 'vscode';
import { isRecord } from '../../../protocol/parse';
import { languageId } from '../../../protocol/server';
import { UserError } from '../../infrastructure/boundary';
import { ofDesign } from '../../infrastructure/designs';
import { fileNameOf } from '../../infrastructure/files';
import type { DesignServer } from '../../infrastructure/server';

/** Remembers the last simulation of each design, even after the window was closed. */
export interface LastRun {
  note(session: vscode.DebugSession): void;
  /**
   * Runs the last simulation of a design again, with its current text; without `uri`, the last one of all designs.
   * Throws a UserError if there is none.
   */
  again(uri: vscode.Uri | undefined): Promise<void>;
}

const key = 'lastSimulation';

/** Number of designs whose last simulation is remembered. */
const maxDesigns = 20;

/**
 * Properties that VS Code adds to a configuration, and the number of the test that a session belongs to. They are only
 * valid for one session.
 */
const ofOneSession = /^(?:__|test$)/;

function isConfiguration(value: unknown): value is vscode.DebugConfiguration {
  return isRecord(value) && typeof value['program'] === 'string' && value['type'] === languageId;
}

/** Stores the simulations in `memory`. */
export function createLastRun(memory: vscode.Memento, server: DesignServer): LastRun {
  /** The last simulation comes first. Version 0.1.0 stored only one, without a list. */
  const remembered = (): readonly vscode.DebugConfiguration[] =>
    [memory.get<unknown>(key)].flat().filter(isConfiguration);
  return {
    note: ({ configuration }) => {
      // A branch cannot be started again, because it needs the session from which it branches.
      if (configuration['branchOf'] !== undefined) return;
      const kept = Object.entries(configuration).filter(([name]) => !ofOneSession.test(name));
      const others = remembered().filter(({ program }) => program !== configuration['program']);
      void memory.update(key, [Object.fromEntries(kept), ...others].slice(0, maxDesigns));
    },
    again: async (uri) => {
      const all = remembered();
      const [last] = uri ? await ofDesign(server, uri, all, ({ program }) => program) : all;
      if (!last) {
        const what = uri ? `No simulation of ${fileNameOf(uri)}` : 'No simulation';
        throw new UserError(`${what} has run yet. Start one with Simulate Failover.`);
      }
      const folder = vscode.workspace.getWorkspaceFolder(vscode.Uri.parse(String(last['program'])));
      await vscode.debug.startDebugging(folder, last, { suppressSaveBeforeStart: true });
    },
  };
}
