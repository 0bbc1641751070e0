/** `hacluster fix --apply`: applies one fix that the user has chosen. */
import { editKey } from '../../analysis/fixes/remedy';
import { simulationFindings } from '../../analysis/rules/rules';
import { inLineBreaksOf } from '../../checks/edits/new-blocks';
import { rangeIn } from '../../checks/edits/placed-edits';
import { type AppliedFix, applyEdits } from '../../checks/fix';
import type { Edit, Finding } from '../../language/declaration';
import type { Design } from '../../model/design';
import { unique } from '../../util/arrays';
import { runToEnd } from '../../util/slices';
import type { CommandOutcome, FixCall } from '../call';
import { checkSource, gatherSources, type SourceFile } from '../io/read';
import { appliedOutcome, comparableTitle, editedSources, refusedTitle } from './apply';

interface Choice extends AppliedFix {
  readonly column: number;
  readonly edits: readonly Edit[];
}

function choicesOf({ documents }: Pick<Design, 'documents'>, { code, place, fixes }: Finding): readonly Choice[] {
  const at = rangeIn(documents, place);
  if (!at) return [];
  const { line, character } = at.range.start;
  return fixes
    .filter(({ snippet }) => !snippet)
    .map(({ title, edits }) => ({ code, title, file: at.uri, line: line + 1, column: character + 1, edits }));
}

function placedTitle({ file, line, column, title }: Choice): string {
  return `${file}:${line}:${column}: ${title}`;
}

/** Returns the titles of the fixes of some findings, each with its place, as `--apply` takes them. */
export function placedTitles(design: Pick<Design, 'documents'>, findings: readonly Finding[]): readonly string[] {
  return findings.flatMap((finding) => choicesOf(design, finding)).map(placedTitle);
}

/** A title that several findings share is chosen together with its place. */
export function applyChosenFix(wanted: string, source: SourceFile, call: FixCall): CommandOutcome {
  const { design, findings } = checkSource(source);
  const { sources } = gatherSources(source);
  const all = [...findings, ...runToEnd(simulationFindings(design, findings))]
    .filter(({ code }) => call.rule === undefined || code === call.rule)
    .flatMap((finding) => choicesOf(design, finding));
  const choices = unique(all, ({ title, edits }) => [title, edits.map(editKey)]);
  const matches = choices.filter((choice) =>
    [choice.title, placedTitle(choice)].map(comparableTitle).includes(comparableTitle(wanted)),
  );
  const [chosen, other] = matches;
  if (!chosen) return refusedTitle(`no fix has the title "${wanted}".`, choices.map(placedTitle));
  if (other)
    return refusedTitle(
      `several fixes have the title "${wanted}", so give it with its place.`,
      matches.map(placedTitle),
    );

  const { code, title, file, line } = chosen;
  const edits = inLineBreaksOf(design, chosen.edits);
  const files = design.documents.map((document) => ({ uri: document.file, text: applyEdits(document, edits) }));
  const description = `${file}:${line}: ${code}: ${title}`;
  return appliedOutcome(editedSources(sources, files), { code, title, file, line }, description, call);
}
