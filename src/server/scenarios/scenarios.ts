import type { CancellationToken } from 'vscode-languageserver';
import { blocksSimulation } from '../../checks/codes';
import type { Document } from '../../language/document';
import type { Design } from '../../model/design';
import type {
  DeclaredParams,
  DeclaredResult,
  ListedFile,
  RefusedScenario,
  RunScenarioParams,
  RunScenarioResult,
  ScenariosParams,
} from '../../protocol/scenarios';
import type { FileReader } from '../files/files';
import { rangeIn } from '../placed';
import type { Analysis, OpenDesign, Workspace } from '../workspace';
import { declaredElements } from './judge';
import type { ScenarioRun, ScenarioRunResult } from './judge';
import { createScenarioList } from './list';
import type { TrialService } from './trials';
import { createVerdicts } from './verdicts';

/** Answers the requests about scenarios as tests. */
export interface Scenarios {
  list(params: ScenariosParams): Promise<readonly ListedFile[]>;
  run(params: RunScenarioParams, token: CancellationToken): Promise<RunScenarioResult>;
  declared(params: DeclaredParams): Promise<DeclaredResult>;
  /** Returns the last result of a scenario as text; undefined if it was not run. */
  verdictOf(document: Document, name: string): string | undefined;
  /** Calls the listener after a scenario was run. */
  onDidJudge(listener: () => void): void;
  dispose(): void;
}

const onlyAPart =
  'This file is only a part of a design. Open the file that declares the cluster and includes this file.';

/** Returns the error that prevents all scenarios of a design from running, as in `hacluster test`. */
function obstacleOf(open: OpenDesign, { design, findings }: Analysis): RefusedScenario | undefined {
  const found = findings.find(({ code }) => blocksSimulation(code));
  if (found) {
    const at = rangeIn(design.documents, found.place);
    const message = `Fix this error before you simulate the design: ${found.message}`;
    return { kind: 'refused', message, uri: at?.uri ?? open.uri, range: at?.range ?? null };
  }
  if (design.cluster.settings) return undefined;
  return { kind: 'refused', message: onlyAPart, uri: open.uri, range: null };
}

/** Creates the service. `trials` runs the scenarios. */
export function createScenarios(workspace: Workspace, files: FileReader, trials: TrialService): Scenarios {
  const scenarioList = createScenarioList(workspace, files);
  const verdicts = createVerdicts();
  const listeners: (() => void)[] = [];
  const numbers = new WeakMap<Design, number>();
  let lastNumber = 0;
  const numberOf = (design: Design): number => {
    const number = numbers.get(design) ?? (lastNumber += 1);
    numbers.set(design, number);
    return number;
  };
  const tried = async (trial: ScenarioRun, token: CancellationToken): Promise<ScenarioRunResult | 'cancelled'> => {
    const work = trials.begin(trial);
    if (token.isCancellationRequested) work.cancel();
    const listening = token.onCancellationRequested(() => {
      work.cancel();
    });
    return work.result.finally(() => {
      listening.dispose();
    });
  };
  const openAt = async (uri: string): Promise<OpenDesign | undefined> => {
    await workspace.ready(uri);
    return workspace.get(uri);
  };

  return {
    list: ({ uris }) => scenarioList.list(uris),
    run: async ({ uri, name, coverage }, token) => {
      const open = await openAt(uri);
      if (!open) return { kind: 'unknown' };
      const analysis = workspace.analyse(open);
      const { design } = analysis;
      const result = obstacleOf(open, analysis) ?? (await tried({ design, name, coverage: coverage === true }, token));
      if (result === undefined) return { kind: 'unknown' };
      if (result === 'cancelled') return { kind: 'cancelled' };
      verdicts.keep(open.uri, name, design, result);
      for (const listener of listeners) listener();
      return result.kind === 'judged' ? { ...result, design: numberOf(design) } : result;
    },
    declared: async ({ uri }) => {
      const open = await openAt(uri);
      if (!open) return null;
      const { design } = workspace.analyse(open);
      return { design: numberOf(design), things: declaredElements(design) };
    },
    verdictOf: (document, name) => {
      const open = workspace.get(document.file);
      return open && verdicts.titleOf(open.uri, name, workspace.files(open));
    },
    onDidJudge: (listener) => {
      listeners.push(listener);
    },
    dispose: () => {
      trials.dispose();
    },
  };
}
