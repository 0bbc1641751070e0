import { declaredKeys, declaredOf } from '../../analysis/scenarios';
import type { Declared } from '../../analysis/scenarios';
import type { Declaration } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Cluster } from '../../model/cluster';
import type { LineState, LineStatesParams, LineStatesResult } from '../../protocol/line-states';
import type { Subject } from '../../run/trace';
import type { Simulations } from '../runs/simulations';
import type { Workspace } from '../workspace';
import { changedBy, lastChange } from './because';
import { stateWords } from './words';

/** An element and the line in which its declaration begins. */
interface Placed {
  readonly line: number;
  readonly declared: Declared;
}

const byDeclaration = new WeakMap<Cluster, ReadonlyMap<Declaration, readonly Declared[]>>();

/** Groups the elements of a design by top-level declaration. Cached for each version of the design. */
function elementsByDeclaration(cluster: Cluster): ReadonlyMap<Declaration, readonly Declared[]> {
  const known = byDeclaration.get(cluster);
  if (known) return known;
  const made = new Map<Declaration, Declared[]>();
  for (const one of declaredOf(cluster)) {
    const together = made.get(one.declaration);
    if (together) together.push(one);
    else made.set(one.declaration, [one]);
  }
  byDeclaration.set(cluster, made);
  return made;
}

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
  const things = elementsByDeclaration(cluster);
  const first = new Map<number, { readonly declared: Declared; readonly character: number }>();
  for (const declaration of declarationsIn(document, params)) {
    for (const declared of things.get(declaration) ?? []) {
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
function subjectsOf({ subject, block }: Declared): readonly Subject[] {
  return block.keyword.text === 'virtual_machine'
    ? [subject, { kind: 'virtual_machine', name: subject.name }]
    : [subject];
}

/**
 * Returns the states of the elements in the requested lines. Elements are found by name, so a declaration that was
 * edited since the run started still has its state.
 */
export async function lineStates(
  workspace: Workspace,
  simulations: Simulations,
  params: LineStatesParams,
): Promise<LineStatesResult> {
  await workspace.ready(params.uri);
  const open = workspace.get(params.uri);
  const running = open && simulations.presentationOf(open.uri);
  if (!running) return null;
  const { design, run, history, state, step, event } = running.presentation;
  const placed = visible(open.document, workspace.analyse(open).design.cluster, params);
  const wordsOf = stateWords(design.cluster, state);
  const changed = event ? changedBy(event) : new Set<string>();
  return placed.flatMap(({ line, declared }): LineState[] => {
    const words = wordsOf(declared);
    if (!words) return [];
    const isChanged = declaredKeys(declared.subject).some((key) => changed.has(key));
    const because = lastChange(run, history, step, subjectsOf(declared));
    return [{ line, ...words, changed: isChanged, because }];
  });
}
