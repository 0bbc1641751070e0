import * as vscode from 'vscode';
import type { DeclaredElementName, RunScenarioResult } from '../../../protocol/scenarios';
import { methods } from '../../../protocol/server';
import type { DesignServer } from '../../infrastructure/server';
import { rangeOf } from './items';

/** Counts how many scenarios of a test run have exercised each declaration. */
export interface CoverageOfRun {
  note(uri: vscode.Uri, result: RunScenarioResult): void;
  /** Adds the coverage to the test run. */
  finish(run: vscode.TestRun): Promise<void>;
}

const details = new WeakMap<vscode.FileCoverage, readonly vscode.FileCoverageDetail[]>();

/** Returns the coverage of a file's declarations. Each counts as one declaration, and its header as one statement. */
function detailsOf(
  file: string,
  things: readonly DeclaredElementName[],
  counts: ReadonlyMap<number, number>,
): vscode.FileCoverageDetail[] {
  return things.flatMap(({ name, uri, range }, position) => {
    if (uri !== file) return [];
    const executed = counts.get(position) ?? 0;
    const place = rangeOf(range);
    return [new vscode.DeclarationCoverage(name, executed, place), new vscode.StatementCoverage(executed, place)];
  });
}

/** Returns the details of a file's coverage when VS Code shows the file. */
export function detailsFor(coverage: vscode.FileCoverage): vscode.FileCoverageDetail[] {
  return [...(details.get(coverage) ?? [])];
}

/** How often each declaration of a design was exercised, by index. `uri`: one of its files. */
interface Noted {
  readonly uri: vscode.Uri;
  readonly counts: Map<number, number>;
}

/** Starts without coverage. */
export function createCoverage(server: DesignServer): CoverageOfRun {
  const noted = new Map<number, Noted>();
  return {
    note: (uri, result) => {
      if (result.kind !== 'judged') return;
      const { counts } = noted.get(result.design) ?? { counts: new Map<number, number>() };
      for (const position of result.exercised) counts.set(position, (counts.get(position) ?? 0) + 1);
      noted.set(result.design, { uri, counts });
    },
    finish: async (run) => {
      for (const [design, { uri, counts }] of noted) {
        const declared = await server.request(methods.declared, { uri: uri.toString() });
        if (declared?.design !== design) {
          run.appendOutput(`No coverage of ${vscode.workspace.asRelativePath(uri)}: it was edited during the run.\r\n`);
          continue;
        }
        for (const file of new Set(declared.things.map(({ uri: one }) => one))) {
          const found = detailsOf(file, declared.things, counts);
          const coverage = vscode.FileCoverage.fromDetails(vscode.Uri.parse(file), found);
          details.set(coverage, found);
          run.addCoverage(coverage);
        }
      }
    },
  };
}
