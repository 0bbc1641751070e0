/** The state of each element at the end of its line, during a simulation. */

import { declaredKeys, coverableElements, type CoverableElement } from '../../analysis/scenarios';
import type { PausedStep } from '../../debug/playback';
import type { Declaration } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Cluster } from '../../model/cluster';
import { formatTime } from '../../model/duration';
import {
  lineStatesRequest,
  type LineState,
  type LineStatesParams,
  type LineStatesResult,
  type StateTone,
} from '../../protocol/simulation';
import { countUpTo, type History } from '../../run/history';
import { lastStops, shownNodeState } from '../../run/node-stops';
import { observedState, stateAtStep } from '../../run/observed';
import { freeMemory } from '../../run/subjects';
import { causesOf, type Run, type StateProperty, type Subject, type TraceEvent } from '../../run/trace';
import { memoize } from '../../util/memoize';
import { formatState } from '../../util/text';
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
  const wordsOf = stateWords(running.presentation);
  const changed = event ? changedBy(event) : new Set<string>();
  return placed.flatMap(({ line, declared }): LineState[] => {
    const words = wordsOf(declared);
    if (!words) return [];
    const isChanged = declaredKeys(declared.subject).some((key) => changed.has(key));
    const because = lastChange(run, history, step, subjectsOf(declared));
    return [{ line, ...words, changed: isChanged, because }];
  });
}

/** The state of an element, shown at the end of its line. */
interface StateWords {
  readonly text: string;
  readonly tone: StateTone;
}

/** States that mean healthy or in transition. In all other states, the element is out of service. */
const tones: Readonly<Record<string, StateTone>> = {
  up: 'well',
  online: 'well',
  running: 'well',
  joining: 'changing',
  paused: 'changing',
  pending: 'changing',
  online_pending: 'changing',
  offline_pending: 'changing',
  partial_online: 'changing',
  starting: 'changing',
};

/**
 * Returns a function that describes the state of an element. It returns undefined if the run has no state for the
 * element. Free memory is only computed if a node is requested.
 */
function stateWords({
  design: { cluster },
  run,
  state,
  step,
}: PausedStep): (one: CoverableElement) => StateWords | undefined {
  let free: ReadonlyMap<string, number> | undefined;
  return ({ subject }) => {
    const { kind, name } = subject;
    const word = (property: StateProperty): string | undefined => {
      const value = state.get(kind, name, property);
      return value === null || value === '' ? undefined : String(value);
    };
    const observed = observedState(cluster, state, subject);
    if (observed === undefined) return undefined;
    const now = stateAtStep(observed, run, step);
    const host = kind === 'node' && now === 'down' ? cluster.nodes.get(name.toLowerCase()) : undefined;
    if (host && shownNodeState(host, now, lastStops(run, step)) === 'no_quorum')
      return { text: 'up, but no quorum', tone: 'out' };
    const place = kind === 'resource' ? word('on') : word('owner');
    const votes = kind === 'cluster' || kind === 'guest_cluster' ? word('present') : undefined;
    if (kind === 'node') free ??= freeMemory(cluster, state);
    const node = kind === 'node' && now !== 'down' ? cluster.nodes.get(name.toLowerCase()) : undefined;
    const left = node?.values.memory === undefined ? undefined : free?.get(node.key);
    const count = `${votes ?? '0'} of ${word('votes') ?? '0'} votes`;
    const isForced = now === 'running' && Number(votes) < Number(word('needed'));
    const parts = [
      place === undefined ? formatState(now) : `${formatState(now)} on ${place}`,
      word('status') === observed ? undefined : word('status'),
      votes === undefined ? undefined : isForced ? 'forced quorum' : `${count}, ${word('needed') ?? '0'} needed`,
      left === undefined ? undefined : describeFreeMemory(left),
    ];
    return { text: parts.flatMap((part) => (part ? [formatState(part)] : [])).join(' · '), tone: tones[now] ?? 'out' };
  };
}

export function serveInlineState({ requests, workspace }: ServerContext, simulations: Simulations): void {
  requests.handleOrNull(lineStatesRequest, 'States at the ends of lines', (params) =>
    lineStates(workspace, simulations, params),
  );
}
