import {
  CodeLensRefreshRequest,
  type CancellationToken,
  type ClientCapabilities,
  type Connection,
} from 'vscode-languageserver';
import { blocksSimulation } from '../../checks/codes';
import type { Declaration } from '../../language/declaration';
import { createDocument, type Document } from '../../language/document';
import type { Block, ExpectStatement } from '../../language/tree';
import type { Design } from '../../model/design';
import type {
  DeclaredParams,
  DeclaredResult,
  JudgedScenario,
  ListedExpectation,
  ListedFile,
  ListedScenario,
  RefusedScenario,
  RunScenarioParams,
  RunScenarioResult,
  ScenariosParams,
} from '../../protocol/scenarios';
import { methods, type ServerOptions } from '../../protocol/server';
import { traceOf, type ErrorBoundary } from '../errors';
import { rangeIn } from '../lsp/edits';
import { declaredElements, type ScenarioRun, type ScenarioRunResult } from '../scenarios/judge';
import type { TrialService } from '../scenarios/trials';
import type { FileReader } from '../workspace/files';
import { keyOf } from '../workspace/includes';
import type { Analysis, OpenDesign, Workspace } from '../workspace/workspace';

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

/** The scenarios of all files in the workspace, open or not. */
export interface ScenarioList {
  /**
   * Returns the scenarios of these files, or of all files if `uris` is undefined. Files without scenarios are only
   * included if they are in `uris`.
   */
  list(uris?: readonly string[]): Promise<readonly ListedFile[]>;
}

/** Files without this keyword have no scenarios and need not be parsed. */
const mayHaveScenarios = /\bscenario\b/;

/** Number of files to read at the same time. */
const atOnce = 8;

/** Starts without any result. Files on disk are read once, and again after a change. */
export function createScenarioList(workspace: Workspace, files: FileReader): ScenarioList {
  const closed = new Map<string, ListedFile>();
  workspace.onDidChange(({ uri, cause }) => {
    if (cause === 'disk' || cause === 'close' || cause === 'open') closed.delete(keyOf(uri));
  });

  const read = async (uri: string): Promise<ListedFile> => {
    const found = await files.read(uri);
    if (!('text' in found) || !mayHaveScenarios.test(found.text)) return { uri, scenarios: [] };
    return listScenarios(createDocument(uri, found.text));
  };
  const listOne = async (uri: string): Promise<ListedFile> => {
    const open = workspace.get(uri);
    if (open) return listScenarios(open.document);
    const known = closed.get(keyOf(uri));
    if (known) return known;
    const listed = await read(uri);
    closed.set(keyOf(uri), listed);
    return listed;
  };
  const listAll = async (uris: readonly string[]): Promise<readonly ListedFile[]> => {
    const listed: ListedFile[] = [];
    const waiting = [...uris.entries()];
    const next = async (): Promise<void> => {
      for (let entry = waiting.shift(); entry; entry = waiting.shift()) listed[entry[0]] = await listOne(entry[1]);
    };
    await Promise.all(Array.from({ length: atOnce }, next));
    return listed;
  };

  return {
    list: async (uris) => {
      if (uris) return listAll(uris);
      const found = await files.find(workspace.folders());
      const all = new Map([...found, ...workspace.all().map(({ uri }) => uri)].map((uri) => [keyOf(uri), uri]));
      return (await listAll([...all.values()])).filter(({ scenarios }) => scenarios.length > 0);
    },
  };
}

const keyword = /^expect\s+/;

function expectationOf(document: Document, declaration: Declaration, { span }: ExpectStatement): ListedExpectation[] {
  const range = document.rangeOf({ declaration, span });
  const text = declaration.text.slice(span.start, span.end).trim().replace(keyword, '');
  return range ? [{ text, range }] : [];
}

function scenarioOf(document: Document, declaration: Declaration, block: Block): ListedScenario[] {
  const range = document.rangeOf({ declaration, span: block.span });
  const name = block.label?.text ?? '';
  if (!range || name === '' || block.keyword.text !== 'scenario') return [];
  const forms = block.items.flatMap((item) => (item.kind === 'at' && item.action ? [item.action.form] : []));
  const expectations = block.items.flatMap((item) =>
    // Expectations with a syntax error are left out. They have a finding of their own.
    item.kind === 'expect' && item.term ? expectationOf(document, declaration, item) : [],
  );
  return [{ name, range, tags: [...new Set(forms)], expectations }];
}

/**
 * Lists the scenarios of a file. Only the syntax tree is needed. If a name is used twice, the first scenario is listed,
 * because only that one can be run.
 */
export function listScenarios(document: Document): ListedFile {
  const all = document.declarations.flatMap((declaration) =>
    declaration.blocks.flatMap((block) => scenarioOf(document, declaration, block)),
  );
  const first = new Map<string, ListedScenario>();
  for (const one of all) if (!first.has(one.name.toLowerCase())) first.set(one.name.toLowerCase(), one);
  return { uri: document.file, scenarios: [...first.values()] };
}

/** Changes and results within this time are reported together. In ms; too short to be noticed. */
const together_ms = 100;

interface OfUri {
  readonly uri: string;
}

/** Dependencies of the request handlers for scenarios. */
export interface ScenarioServices {
  readonly connection: Connection;
  readonly workspace: Workspace;
  readonly scenarios: Scenarios;
  readonly boundary: ErrorBoundary<OfUri>;
  readonly client: () => ClientCapabilities;
  readonly options: () => ServerOptions;
}

/** Returns a function that calls `tell` after a short delay. Further calls during the delay have no effect. */
function debounced(notify: () => Promise<unknown>, report: (error: unknown) => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return () => {
    timer ??= setTimeout(() => {
      timer = undefined;
      notify().catch(report);
    }, together_ms);
  };
}

/** Answers requests about scenarios, and notifies the client when their lists or results may have changed. */
export function registerScenarios(services: ScenarioServices): void {
  const { connection, workspace, scenarios, boundary, client, options } = services;
  const report = (error: unknown): void => {
    connection.console.error(`Reporting changed scenarios: ${traceOf(error)}`);
  };
  const list = boundary.orFail('The list of scenarios', ({ params }: OfUri & { readonly params: ScenariosParams }) =>
    scenarios.list(params),
  );
  const run = boundary.orFail(
    'The scenario',
    ({ params, token }: OfUri & { readonly params: RunScenarioParams; readonly token: CancellationToken }) =>
      scenarios.run(params, token),
  );
  connection.onRequest(methods.scenarios, (params: ScenariosParams) => list({ uri: 'the workspace', params }));
  connection.onRequest(methods.runScenario, (params: RunScenarioParams, token: CancellationToken) =>
    run({ uri: params.uri, params, token }),
  );
  connection.onRequest(
    methods.declared,
    boundary.orFail('The declarations of a design', (params: DeclaredParams) => scenarios.declared(params)),
  );

  const changed = new Set<string>();
  const notifyChanged = debounced(async () => {
    const uris = [...changed];
    changed.clear();
    await connection.sendNotification(methods.scenariosChanged, { uris });
  }, report);
  workspace.onDidChange(({ uri, cause, others }) => {
    if (options().knowsMethods !== true || cause === 'settings' || cause === 'late findings') return;
    const open = workspace.get(uri);
    const files = open ? workspace.files(open).map(({ file }) => file) : [];
    for (const one of [uri, ...others, ...files]) changed.add(one);
    notifyChanged();
  });
  const refreshLenses = debounced(() => connection.sendRequest(CodeLensRefreshRequest.type), report);
  scenarios.onDidJudge(() => {
    if (client().workspace?.codeLens?.refreshSupport === true) refreshLenses();
  });
}

/** Remembers the results of scenarios until the server stops. */
export interface Verdicts {
  /** Stores the result of a scenario. */
  keep(uri: string, name: string, design: Design, result: JudgedScenario | RefusedScenario): void;
  /**
   * Returns the text to show above a scenario. It mentions if `documents`, the current files of the design, differ from
   * those that were tested.
   */
  titleOf(uri: string, name: string, documents: readonly Document[]): string | undefined;
}

interface Kept {
  readonly files: readonly Document[];
  readonly title: string;
}

function titleFor(result: JudgedScenario | RefusedScenario): string {
  if (result.kind === 'refused') return '$(error) Could not be run';
  const { passed, expectations } = result;
  if (passed) return '$(pass) Passed';
  const failed = expectations.filter((one) => !one.passed).length;
  return `$(error) Failed: ${failed} of ${expectations.length}`;
}

/** Creates an empty store. */
export function createVerdicts(): Verdicts {
  const kept = new Map<string, Kept>();
  const keyFor = (uri: string, name: string): string => `${uri}\n${name.toLowerCase()}`;
  return {
    keep: (uri, name, { documents }, result) => {
      kept.set(keyFor(uri, name), { files: documents, title: titleFor(result) });
    },
    titleOf: (uri, name, documents) => {
      const last = kept.get(keyFor(uri, name));
      if (!last) return undefined;
      const isPresent = last.files.every((document) => documents.includes(document));
      return isPresent ? last.title : `${last.title}, before the last change`;
    },
  };
}
