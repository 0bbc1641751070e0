/** Keeps the debug sessions of the running simulations, and passes messages to them. */

import { blocksDesign, blocksScenario } from '../../../checks/codes';
import type { PausedStep, SessionHost, SimulatedDesign } from '../../../debug/playback';
import { SimulationSession } from '../../../debug/session';
import { carryPlace } from '../../../language/carry';
import type { Finding } from '../../../language/declaration';
import type { Step } from '../../../protocol/diagram';
import { isRecord } from '../../../protocol/parse';
import type { DebugEndParams, DebugMessageParams, StepParams } from '../../../protocol/simulation';
import type { Run } from '../../../run/trace';
import { fileNameOf, isSameFile } from '../../../util/file-key';
import { stackTraceOf, type Log } from '../../errors';
import { newestRange, type OpenDesign, type Workspace, type WorkspaceChange } from '../../workspace/workspace';

/** A simulation and its current step. */
export interface RunningSimulation {
  readonly session: string;
  /** Id of the run. Each run of a session has its own. */
  readonly run: string;
  readonly presentation: PausedStep;
}

/** Receives the messages of the sessions. */
interface SimulationClient {
  readonly message: (params: DebugMessageParams) => void;
  readonly currentStep: (params: StepParams) => void;
  readonly startedOrEnded: () => void;
}

/** The running simulations. Each belongs to a debug session. */
export interface Simulations {
  /**
   * Passes a message to its session. `initialize` starts a session; any other message to an unknown session ends it.
   */
  handle(params: DebugMessageParams): void;
  end(params: DebugEndParams): void;
  /** Returns the simulation of a design that was moved last; undefined if there is none. */
  presentationOf(uri: string): RunningSimulation | undefined;
  /** Returns the simulation of a session; undefined if it has ended. */
  presentationIn(session: string): RunningSimulation | undefined;
  /** Returns the original and the branch, if a session is one of them. They end together. */
  pairOf(session: string): readonly RunningSimulation[];
  /** Whether a session currently shows this run. */
  isShown(run: Run): boolean;
  dispose(): void;
}

/** Describes errors that prevent a simulation. */
function invalidParts({ document }: OpenDesign, errors: readonly Finding[]): readonly string[] {
  return errors.map(({ place, message }) => {
    const line = document.rangeOf(place)?.start.line;
    return `${line === undefined ? fileNameOf(place.declaration.file) : `Line ${line + 1}`}: ${message}`;
  });
}

/** Returns the current design for a simulation. Its places follow later edits. */
function simulatedDesign(workspace: Workspace, open: OpenDesign): SimulatedDesign {
  const analysis = workspace.analyse(open);
  const { documents } = analysis.design;
  return {
    uri: open.uri,
    version: open.version,
    cluster: analysis.design.cluster,
    documents,
    findings: analysis.findings,
    blockingErrors: invalidParts(open, analysis.findings.filter(blocksDesign)),
    scenarioErrors: (name) =>
      invalidParts(
        open,
        analysis.findings.filter((one) => blocksScenario(one, name)),
      ),
    locate: (place) => newestRange(workspace, documents, place),
    declarationAt: (source, line) => {
      const newest = workspace.newestFiles(documents);
      const document = [...newest, ...documents].find(({ file }) => isSameFile(source, file));
      const spot = document?.spotAt({ line, character: Number.MAX_SAFE_INTEGER });
      if (!spot) return undefined;
      const span = { start: spot.offset, end: spot.offset };
      const simulated = carryPlace({ declaration: spot.declaration, span }, newest, documents);
      return simulated ? { declaration: simulated.declaration, offset: simulated.span.start } : spot;
    },
  };
}

/**
 * Checks whether two files belong to the same design. A simulation that was started from one of them is also shown in
 * the other.
 */
export function isSameDesign(workspace: Workspace, file: string, another: string): boolean {
  if (isSameFile(file, another)) return true;
  const [one, other] = [workspace.get(file), workspace.get(another)];
  return one !== undefined && other !== undefined && workspace.analyse(one).id === workspace.analyse(other).id;
}

function isMessage(
  value: unknown,
): value is { readonly type: string; readonly seq: number; readonly command?: unknown } {
  return isRecord(value) && typeof value['type'] === 'string' && typeof value['seq'] === 'number';
}

/** The id of a session's first run is that of the session. Later runs have a number added to it. */
function runIdOf(session: string, before: RunningSimulation | undefined, { run }: PausedStep): string {
  if (!before) return session;
  if (before.presentation.run === run) return before.run;
  const number = Number(before.run.slice(session.length + 1)) || 1;
  return `${session}#${number + 1}`;
}

/** Changes that can affect the content of a design. */
const changesText: ReadonlySet<WorkspaceChange['cause']> = new Set<WorkspaceChange['cause']>(['edit', 'disk']);

/** Creates the list of simulations. `savedRun` returns the run of a saved trace that was opened. */
export function createSimulations(
  workspace: Workspace,
  client: SimulationClient,
  log: Log,
  savedRun: NonNullable<SessionHost['savedRun']>,
): Simulations {
  const sessions = new Map<string, SimulationSession>();
  const running = new Map<string, RunningSimulation>();
  /** The ids of an original and its branch, by each of them. */
  const pairs = new Map<string, readonly [own: string, other: string]>();

  const endPartnerOf = (session: string): void => {
    const pair = pairs.get(session) ?? [];
    for (const id of pair) pairs.delete(id);
    for (const id of pair) if (id !== session) sessions.get(id)?.end();
  };

  const present = (session: string, presentation: PausedStep | undefined): void => {
    const before = running.get(session);
    running.delete(session);
    if (presentation) {
      const moved = { session, run: runIdOf(session, before, presentation), presentation };
      running.set(session, moved);
      client.currentStep({ uri: presentation.design.uri, session, currentStep: stepOf(moved) });
    } else if (before) {
      client.currentStep({ uri: before.presentation.design.uri, session, currentStep: null });
      endPartnerOf(session);
    }
    if (!before !== !presentation) client.startedOrEnded();
  };

  const begin = (id: string): SimulationSession => {
    const host: SessionHost = {
      open: (program) => {
        const open = workspace.get(program);
        return open && simulatedDesign(workspace, open);
      },
      branchFrom: (original) => {
        const playback = sessions.get(original)?.playback;
        if (!playback) return undefined;
        endPartnerOf(original);
        for (const session of [original, id]) pairs.set(session, [original, id]);
        return playback;
      },
      savedRun,
      defer: (work) => {
        setTimeout(work);
      },
      present: (presentation) => {
        present(id, presentation);
      },
      report: (what, error) => {
        log.error(`${what} of the simulation ${id}: ${stackTraceOf(error)}`);
      },
    };
    const session = new SimulationSession(host);
    session.onDidSendMessage((message) => {
      client.message({ session: id, message });
    });
    sessions.set(id, session);
    return session;
  };

  workspace.onDidChange(({ uri, cause, others }) => {
    if (!changesText.has(cause)) return;
    for (const session of sessions.values()) {
      const design = session.playback?.recording.design;
      if (!design || ![uri, ...others].some((file) => isSameFile(file, design.uri))) continue;
      if (workspace.get(design.uri) && !workspace.isCurrent(design.documents)) session.noteTextChange();
    }
  });

  const end = ({ session }: DebugEndParams): void => {
    const ended = sessions.get(session);
    sessions.delete(session);
    ended?.dispose();
  };

  return {
    handle: ({ session, message }) => {
      if (!isMessage(message)) return;
      const known = sessions.get(session);
      (known ?? begin(session)).handleMessage(message);
      if (!known && message.command !== 'initialize') end({ session });
    },
    end,
    presentationOf: (uri) =>
      [...running.values()].reverse().find(({ presentation }) => isSameDesign(workspace, presentation.design.uri, uri)),
    presentationIn: (session) => running.get(session),
    pairOf: (session) => pairs.get(session)?.flatMap((id) => running.get(id) ?? []) ?? [],
    isShown: (run) => [...running.values()].some(({ presentation }) => presentation.run === run),
    dispose: () => {
      for (const session of sessions.values()) session.dispose();
      sessions.clear();
    },
  };
}

/**
 * Returns the current step of a simulation, as shown by panels. `outdated`: the design has changed since the run
 * started.
 */
export function stepOf({ run, presentation }: RunningSimulation, outdated = false): Step {
  const { event, scenario, step, steps, time_ms, isWaiting } = presentation;
  const text = event?.text ?? 'Before the first event';
  return { run, scenario, step, steps, time_ms, text, ...(isWaiting && { isWaiting }), ...(outdated && { outdated }) };
}
