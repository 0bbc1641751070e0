/** Turns verdicts into the output and the exit status of a command, for one design or for several. */

import { verdictForNothing, verdictForUnreadable, worstVerdict, type Verdict } from '../../analysis/verdict/verdict';
import type { Diagnostic } from '../../interchange/diagnostics';
import { answer, heading, markedResult, withoutExtraEmptyLines, type Printout } from '../../presentation/printout';
import { verdictJson, markedHeadline, type StatedVerdict } from '../../presentation/stated-verdict';
import { jsonVersion } from '../../util/json-version';
import { formatCount, formatNumber } from '../../util/text';
import { asPrintout, formatJson, printedOutcome, UsageError, type CommandOutcome, type RemedyOptions } from '../call';
import { isFolder, readDesignsToTest } from '../io/design-folders';
import { addNote } from '../io/notes';
import { standardInput, standardInputName } from '../io/read';
import { diagnosticLines } from './diagnostics';

/** The answer for one design. Only the format that is asked for is computed. */
export interface JudgedAnswer {
  readonly verdict: StatedVerdict;
  readonly text: () => Printout;
  /** Returns the keys beside `version` and `verdict`. */
  readonly json: () => object;
  readonly stderr?: string | undefined;
  /** Makes the remedy with this title. */
  readonly apply?: (title: string) => CommandOutcome;
}

type Format = 'text' | 'json';

/** Returns the outcome of a command that exits with 0 only if its verdict passes. */
export function verdictOutcome(stdout: string | Printout, { passes, strictFailure }: Verdict): CommandOutcome {
  const stderr = strictFailure === undefined ? '' : `hacluster: --strict fails, because ${strictFailure}.\n`;
  return { ...printedOutcome(stdout, passes), stderr };
}

export function answerJson(verdict: StatedVerdict, keys: object): string {
  return formatJson({ version: jsonVersion, ...verdictJson(verdict), ...keys });
}

export function answerOutcome(format: Format, { verdict, text, json, stderr }: JudgedAnswer): CommandOutcome {
  const outcome = verdictOutcome(format === 'json' ? answerJson(verdict, json()) : text(), verdict);
  return stderr === undefined ? outcome : { ...outcome, stderr: [...asPrintout(outcome.stderr), stderr] };
}

/** Returns the answer for a design that cannot be used because of errors in it. `what` says what was not done. */
export function notRunAnswer(file: string, errors: readonly Diagnostic[], what = 'Not simulated'): JudgedAnswer {
  const headline = `${what}: fix these errors first`;
  const verdict = { ...verdictForUnreadable(errors.map(({ message }) => message)), headline, sentence: '' };
  return {
    verdict,
    text: () => [answer(verdict.mark, `${headline}.`), '', ...diagnosticLines({ file, diagnostics: errors })],
    json: () => ({ errors }),
  };
}

export function notRunOutcome(
  format: Format,
  file: string,
  errors: readonly Diagnostic[],
  what?: string,
): CommandOutcome {
  return answerOutcome(format, notRunAnswer(file, errors, what));
}

/** Returns the only file of a call; undefined if it names several, or a folder. */
export function onlyFileOf(files: readonly string[]): string | undefined {
  const [file, other] = files;
  return file !== undefined && other === undefined && !isFolder(file) ? file : undefined;
}

interface DesignsCall extends RemedyOptions {
  readonly files: readonly string[];
  readonly format: Format;
}

/** Returns undefined for a design that is skipped. */
type AnswerOf = (file: string) => JudgedAnswer | undefined;

interface FileAnswer extends JudgedAnswer {
  readonly file: string;
}

function fileLines({ file, verdict, text }: FileAnswer): Printout {
  if (verdict.passes) return [markedResult(verdict.mark, `${file}: ${markedHeadline(verdict).text}`)];
  const strict = verdict.strictFailure === undefined ? [] : [`--strict fails, because ${verdict.strictFailure}.`];
  return ['', heading(`${file}:`), ...text(), ...strict];
}

function describeFiles(answers: readonly FileAnswer[], skipped: number): string {
  const failing = answers.filter(({ verdict }) => !verdict.passes).length;
  const counts = [
    `${formatCount(answers.length - failing, 'design')} passed`,
    `${formatNumber(failing)} failed`,
    ...(skipped > 0 ? [`${formatNumber(skipped)} skipped`] : []),
  ];
  return counts.join(', ');
}

function severalDesignsOutcome(
  { files, format, apply }: DesignsCall,
  stdin: Uint8Array,
  answerOf: AnswerOf,
): CommandOutcome {
  if (apply !== undefined) throw new UsageError('--apply changes one design. Name its file.');
  const names = readDesignsToTest(files, stdin).map(({ name }) => name);
  const answers = names.flatMap((file) => {
    const found = answerOf(file === standardInputName ? standardInput : file);
    if (!found) addNote(`${file} is skipped, because it has no tiers.`);
    return found ? { ...found, file } : [];
  });
  const headline = describeFiles(answers, names.length - answers.length);
  const nothing = { ...verdictForNothing([]), headline, sentence: '' };
  const worst = worstVerdict(answers.map(({ verdict }) => verdict)) ?? nothing;
  if (format === 'json') {
    const entries = answers.map(({ file, verdict, json }) => ({ file, ...verdictJson(verdict), ...json() }));
    return verdictOutcome(answerJson(worst, { files: entries }), worst);
  }
  const passingFirst = answers.toSorted((left, right) => Number(right.verdict.passes) - Number(left.verdict.passes));
  const lines = [...passingFirst.flatMap(fileLines), '', answer(worst.mark, `${headline}.`)];
  return verdictOutcome(withoutExtraEmptyLines(lines), worst);
}

/** Judges the design that a call names, or each design in its files and folders. */
export function designsOutcome(call: DesignsCall, stdin: Uint8Array, answerOf: AnswerOf): CommandOutcome {
  const file = onlyFileOf(call.files);
  const found = file === undefined ? undefined : answerOf(file);
  if (!found) return severalDesignsOutcome(call, stdin, answerOf);
  return call.apply !== undefined && found.apply ? found.apply(call.apply) : answerOutcome(call.format, found);
}
