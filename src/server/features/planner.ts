/** The cache for analyses and the context of buttons, which the planners of failures, capacity and maintenance share. */
import type { Progress } from '../../analysis/progress';
import { inLineBreaksOf } from '../../checks/edits/new-blocks';
import type { Edit } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Design } from '../../model/design';
import { outdatedText } from '../../protocol/files';
import type { PlanActionResult, PlanResult, PlanValues } from '../../protocol/planning';
import { placedEdits, type PlacedEdit } from '../lsp/edits';

/** An analysis that reports its progress, and perhaps the answer as far as it is known. */
export type PlanWork<T> = Generator<Progress & { readonly answer?: PlanResult }, T, undefined>;

/** Returns a function that does some work once for each key, so that a page does not wait twice. Keys are compared as JSON. */
export function createCache<T>(): (key: unknown, work: () => PlanWork<T>) => PlanWork<T> {
  const results = new Map<string, { readonly value: T }>();
  return function* (key, work) {
    const text = JSON.stringify(key);
    const result = results.get(text) ?? { value: yield* work() };
    results.set(text, result);
    return result.value;
  };
}

/** The input of a button on a page. */
export interface PlanActionContext {
  readonly values: PlanValues;
  /** The number in a field that edits the design, or the index of its choice; undefined if it is empty. */
  readonly typed?: number | undefined;
  /** What a button refers to, and what was typed. */
  readonly texts?: readonly string[] | undefined;
  /** What a saved document says about how it was made. */
  readonly origin?: string | undefined;
  /** The first file of the design. */
  readonly document: Document;
  /** Converts edits to the form in which the extension applies them. */
  readonly edit: (edits: readonly PlacedEdit[], summary?: string) => PlanActionResult;
}

/** For each button, the function that calculates what the extension has to do. */
export type PlanActions<Action extends string, Planner> = Readonly<
  Record<Action, (planner: Planner, context: PlanActionContext) => PlanActionResult | PlanWork<PlanActionResult>>
>;

/** The result of a button whose answer no longer applies. */
export const planOutdated = { refused: outdatedText } as const;

/** Returns the edit that adds declarations at the end of a file. */
export function appendDeclarations(document: Document, text: string): readonly PlacedEdit[] {
  const before = document.text();
  const end = document.positionAt(before.length);
  const gap = before === '' || before.endsWith('\n') ? '\n' : '\n\n';
  return [{ uri: document.file, range: { start: end, end }, newText: `${gap}${text.trimEnd()}\n` }];
}

/** Returns the result of a field that edits the design. */
export function fieldEdit(design: Design, edits: readonly Edit[], { edit }: PlanActionContext): PlanActionResult {
  const placed = placedEdits(inLineBreaksOf(design, edits), design.documents);
  const result = placed ? edit(placed) : planOutdated;
  return 'files' in result && result.kind === 'edit' ? { ...result, isTyped: true } : result;
}
