/** The state of each element at the end of its line, during a simulation. */

import { shownStatusesAt } from '../../analysis/result/statuses';
import { declaredKeys, coverableElements, type CoverableElement } from '../../analysis/scenarios';
import type { PausedStep } from '../../debug/playback';
import { joinDetails } from '../../diagram/labels';
import type { Declaration } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Cluster } from '../../model/cluster';
import { formatTime } from '../../model/duration';
import { describeInlineState } from '../../presentation/inline-state';
import {
  lineStatesRequest,
  type LineState,
  type LineStatesParams,
  type LineStatesResult,
} from '../../protocol/simulation';
import { countUpTo, type History } from '../../run/history';
import { isRecorded } from '../../run/state';
import { freeMemory, declaredSubject } from '../../run/subjects';
import { causesOf, type Run, type Subject, type TraceEvent } from '../../run/trace';
import { memoize } from '../../util/memoize';
import { describeFreeMemory } from '../lsp/free-memory';
import type { ServerContext } from '../requests';
import type { Workspace } from '../workspace/workspace';
import type { Simulations } from './simulation/sessions';

/** Maximum number of causes in a hover. From a longer chain, the latest causes and the first one are shown. */
const maxCauses = 8;

/** Returns the keys of the elements that an event changed. */
function changedBy({ changes }: TraceEvent): ReadonlySet<string> {
  return new Set(changes.flatMap(({ subject }) => declaredKeys(subject)));
}

function causeLines(events: readonly TraceEvent[], event: TraceEvent): readonly string[] {
  const chain = causesOf(events, event).map(({ time_ms, text }) => `${formatTime(time_ms)}  ${text}`);
  return chain.length <= maxCauses ? chain : [...chain.slice(0, maxCauses - 1), '…', ...chain.slice(-1)];
}

/** Returns the last event up to a step that changed one of these subjects, and its causes. Empty if there is none. */
function lastChange(
  { events }: Pick<Run, 'events'>,
  history: History,
  step: number,
  subjects: readonly Subject[],
): readonly string[] {
  const last = Math.max(
    0,
    ...subjects.map((subject) => {
      const steps = history.changesOf(subject);
      return steps[countUpTo(steps, step) - 1] ?? 0;
    }),
  );
  const event = events[last - 1];
  return event ? causeLines(events, event) : [];
}

/** An element and the line in which its declaration begins. */
interface Placed {
  readonly line: number;
  readonly declared: CoverableElement;
}

/** Groups the elements of a design by top-level declaration. Cached for each version of the design. */
const elementsByDeclaration = memoize((cluster: Cluster): ReadonlyMap<Declaration, readonly CoverableElement[]> => {
  const made = new Map<Declaration, CoverableElement[]>();
  const applications = cluster.applications.all.map(({ kind, name, declaration, block }) => ({
    subject: { kind, name },
    declaration,
    block,
  }));
  for (const one of [...applications, ...coverableElements(cluster)]) {
    const together = made.get(one.declaration);
    if (together) together.push(one);
    else made.set(one.declaration, [one]);
  }
  return made;
});

function declarationsIn(document: Document, { ranges }: LineStatesParams): ReadonlySet<Declaration> {
  const found = new Set<Declaration>();
  for (const { start, end } of ranges) {
    for (let line = Math.max(0, start); line <= Math.min(end, document.lineCount - 1); line += 1) {
      found.add(document.spotAt({ line, character: 0 }).declaration);
      found.add(document.spotAt({ line, character: Number.MAX_SAFE_INTEGER }).declaration);
    }
  }
  return found;
}

/** Returns the elements whose headers are in the requested lines. Of several in one line, only the first. */
function visible(document: Document, cluster: Cluster, params: LineStatesParams): readonly Placed[] {
  const elements = elementsByDeclaration(cluster);
  const first = new Map<number, { readonly declared: CoverableElement; readonly character: number }>();
  for (const declaration of declarationsIn(document, params)) {
    for (const declared of elements.get(declaration) ?? []) {
      const start = document.rangeOf({ declaration, span: declared.block.header })?.start;
      if (!start || !params.ranges.some((range) => range.start <= start.line && start.line <= range.end)) continue;
      const there = first.get(start.line);
      if (!there || start.character < there.character) {
        first.set(start.line, { declared, character: start.character });
      }
    }
  }
  return [...first].map(([line, { declared }]) => ({ line, declared })).sort((one, other) => one.line - other.line);
}

/**
 * Returns the subjects that events use for an element. A virtual machine in a group is both a resource and a machine.
 */
function subjectsOf({ subject, block }: CoverableElement): readonly Subject[] {
  return block.keyword.text === 'virtual_machine'
    ? [subject, { kind: 'virtual_machine', name: subject.name }]
    : [subject];
}

/**
 * Returns the states of the elements in the requested lines. Elements are found by name, so a declaration that was
 * edited since the run started still has its state.
 */
async function lineStates(
  workspace: Workspace,
  simulations: Simulations,
  params: LineStatesParams,
): Promise<LineStatesResult> {
  await workspace.ready(params.uri);
  const open = workspace.get(params.uri);
  const running = open && simulations.presentationOf(open.uri);
  if (!running) return null;
  const { run, history, step, event } = running.presentation;
  const placed = visible(open.document, workspace.analyse(open).design.cluster, params);
  const wordsOf = stateWords(running.presentation.design.cluster, running.presentation);
  const changed = event ? changedBy(event) : new Set<string>();
  return placed.flatMap(({ line, declared }): LineState[] => {
    const words = wordsOf(declared.subject);
    if (!words) return [];
    const isChanged = declaredKeys(declared.subject).some((key) => changed.has(key));
    const because = lastChange(run, history, step, subjectsOf(declared));
    return [{ line, ...words, changed: isChanged, because }];
  });
}

/**
 * Returns a function that describes the state of an element. It returns undefined if the run has no such element. Free
 * memory is only computed if a node is requested.
 */
export function stateWords(
  cluster: Cluster,
  { run, state, step }: Pick<PausedStep, 'run' | 'state' | 'step'>,
): (subject: Subject) => Pick<LineState, 'text' | 'tone'> | undefined {
  const statuses = shownStatusesAt(cluster, run, step);
  let free: ReadonlyMap<string, number> | undefined;
  return (subject) => {
    const status = declaredSubject(cluster, subject.kind, subject.name) && statuses.of(subject);
    if (!status) return undefined;
    const words = describeInlineState(subject, status, state);
    const node = subject.kind === 'node' ? cluster.nodes.get(subject.name.toLowerCase()) : undefined;
    if (node?.values.memory === undefined || statuses.reported(node) === 'down') return words;
    if (!isRecorded(state, node)) return words;
    free ??= freeMemory(cluster, state);
    return { ...words, text: joinDetails(words.text, describeFreeMemory(free.get(node.key) ?? 0)) };
  };
}

export function serveInlineState({ requests, workspace }: ServerContext, simulations: Simulations): void {
  requests.handleOrNull(lineStatesRequest, 'States at the ends of lines', (params) =>
    lineStates(workspace, simulations, params),
  );
}
