/** Runs scenarios as tests for the Testing view, and remembers their results. */

import { CodeLensRefreshRequest, type CancellationToken } from 'vscode-languageserver';
import { blocksScenario } from '../../../checks/codes';
import type { Document } from '../../../language/document';
import type { Design } from '../../../model/design';
import { formatQuestionCount } from '../../../presentation/questions/verdict';
import {
  declaredRequest,
  scenariosRequest,
  scenariosChangedNotification,
  runScenarioRequest,
  type TestedScenario,
  type ScenarioRefusal,
  type RunScenarioResult,
} from '../../../protocol/scenarios';
import { stackTraceOf } from '../../errors';
import { declaredElements } from '../../jobs/scenario-test';
import type { ScenarioResultText } from '../../lsp/code-lens';
import { rangeIn } from '../../lsp/edits';
import type { ServerContext } from '../../requests';
import type { FileReader } from '../../workspace/files';
import type { Analysis, OpenDesign, Workspace } from '../../workspace/workspace';
import { createScenarioList } from './list';

const onlyAPart =
  'This file is only a part of a design. Open the file that declares the cluster and includes this file.';

/** Returns the error that prevents a scenario from running. */
function obstacleOf(open: OpenDesign, { design, findings }: Analysis, name: string): ScenarioRefusal | undefined {
  const found = findings.find((finding) => blocksScenario(finding, name));
  if (found) {
    const at = rangeIn(design.documents, found.place);
    const message = `Fix this error before you simulate the design: ${found.message}`;
    return { kind: 'refused', message, uri: at?.uri ?? open.uri, range: at?.range ?? null };
  }
  if (design.cluster.settings) return undefined;
  return { kind: 'refused', message: onlyAPart, uri: open.uri, range: null };
}

/** Changes and results within this time are reported together. In ms; too short to be noticed. */
const debounce_ms = 100;

/** Returns a function that calls `notify` after a short delay. Further calls during the delay have no effect. */
function debounced(
  { after }: ServerContext,
  notify: () => Promise<unknown>,
  report: (error: unknown) => void,
): () => void {
  let isWaiting = false;
  return () => {
    if (isWaiting) return;
    isWaiting = true;
    after(debounce_ms, () => {
      isWaiting = false;
      notify().catch(report);
    });
  };
}

/** Registers the requests. Returns a function that describes the last result of a scenario, for its code lens. */
export function serveScenarios(context: ServerContext, files: FileReader): ScenarioResultText {
  const { connection, requests, workspace, log, client, options } = context;
  const scenarioList = createScenarioList(workspace, files);
  const verdicts = createVerdicts(workspace);
  const runner = context.createRunner();
  context.onShutdown(() => runner.dispose());
  const report = (error: unknown): void => log.error(`Reporting changed scenarios: ${stackTraceOf(error)}`);
  const refreshLenses = debounced(context, () => connection.sendRequest(CodeLensRefreshRequest.type), report);

  // Numbers the versions of designs, because coverage can only be combined for results of the same version.
  const numbers = new WeakMap<Design, number>();
  let lastNumber = 0;
  const numberOf = (design: Design): number => {
    const number = numbers.get(design) ?? (lastNumber += 1);
    numbers.set(design, number);
    return number;
  };
  const openAt = async (uri: string): Promise<OpenDesign | undefined> => {
    await workspace.ready(uri);
    return workspace.get(uri);
  };

  requests.handle(scenariosRequest, 'The list of scenarios', ({ uris }) => scenarioList.list(uris));
  requests.handle(
    runScenarioRequest,
    'The scenario',
    async ({ uri, name, coverage = false }, token): Promise<RunScenarioResult> => {
      const open = await openAt(uri);
      if (!open) return { kind: 'unknown' };
      const analysis = workspace.analyse(open);
      const { design } = analysis;
      const result =
        obstacleOf(open, analysis, name) ??
        (await runner.run('scenario', { design, name, coverage }, { signal: signalOf(token) }));
      if (result === undefined) return { kind: 'unknown' };
      if (result === 'canceled') return { kind: 'cancelled' };
      verdicts.keep(open.uri, name, design, result);
      if (client().workspace?.codeLens?.refreshSupport === true) refreshLenses();
      return result.kind === 'judged' ? { ...result, design: numberOf(design) } : result;
    },
  );
  requests.handle(declaredRequest, 'The declarations of a design', async ({ uri }) => {
    const open = await openAt(uri);
    if (!open) return null;
    const { design } = workspace.analyse(open);
    return { design: numberOf(design), elements: declaredElements(design) };
  });

  const changed = new Set<string>();
  const notifyChanged = debounced(
    context,
    async () => {
      const uris = [...changed];
      changed.clear();
      await connection.sendNotification(scenariosChangedNotification, { uris });
    },
    report,
  );
  workspace.onDidChange(({ uri, cause, others }) => {
    if (options().knowsMethods !== true || cause === 'settings' || cause === 'simulation findings') return;
    const open = workspace.get(uri);
    const parts = open ? workspace.files(open).map(({ file }) => file) : [];
    for (const one of [uri, ...others, ...parts]) changed.add(one);
    notifyChanged();
  });

  return (document, name) => {
    const open = workspace.get(document.file);
    return open && verdicts.titleOf(open.uri, name);
  };
}

function signalOf(token: CancellationToken): AbortSignal {
  const controller = new AbortController();
  if (token.isCancellationRequested) controller.abort();
  else token.onCancellationRequested(() => controller.abort());
  return controller.signal;
}

/** Remembers the results of scenarios until the server stops. */
interface Verdicts {
  /** Stores the result of a scenario. */
  keep(uri: string, name: string, design: Design, result: TestedScenario | ScenarioRefusal): void;
  /** Returns the text to show above a scenario. It mentions if the design has changed since the test. */
  titleOf(uri: string, name: string): string | undefined;
}

interface Kept {
  readonly files: readonly Document[];
  readonly title: string;
}

function titleFor(result: TestedScenario | ScenarioRefusal): string {
  if (result.kind === 'refused') return '$(error) Could not be run';
  const { passed, expectations, mark, headline, questions } = result;
  if (result.notTested !== undefined) return '$(warning) Not tested';
  if (questions[0]) return `$(warning) Passed, with ${formatQuestionCount(questions)}: ${questions[0].question}`;
  if (passed) return mark === 'green' ? '$(pass) Passed' : `$(warning) Passed · ${headline}`;
  const failed = expectations.filter((one) => !one.passed).length;
  return `$(error) Failed: ${failed} of ${expectations.length}`;
}

/** Creates an empty store. */
function createVerdicts(workspace: Workspace): Verdicts {
  const kept = new Map<string, Kept>();
  const keyFor = (uri: string, name: string): string => `${uri}\n${name.toLowerCase()}`;
  return {
    keep: (uri, name, { documents }, result) => {
      kept.set(keyFor(uri, name), { files: documents, title: titleFor(result) });
    },
    titleOf: (uri, name) => {
      const last = kept.get(keyFor(uri, name));
      if (!last) return undefined;
      return workspace.isCurrent(last.files) ? last.title : `${last.title}, before the last change`;
    },
  };
}
