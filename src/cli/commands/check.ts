/** `hacluster check`: prints the findings of designs as text, JSON or SARIF. */

import path from 'node:path';
import { simulationFindings } from '../../analysis/rules/rules';
import type { Mark } from '../../analysis/verdict/verdict';
import { fixAll } from '../../checks/fix';
import { isPartialDesign } from '../../checks/run-rules';
import { withLaterFindings } from '../../checks/suppressions';
import { knownCodes } from '../../checks/codes';
import texts from '../../checks/rule-pages.json';
import { checkReport, diagnosticsOf, type CheckReport, type FileDiagnostics } from '../../interchange/diagnostics';
import { toSarif, type SarifRule } from '../../interchange/sarif';
import type { Finding } from '../../language/declaration';
import { answer, type Printout } from '../../presentation/printout';
import { groupBy, sumBy } from '../../util/arrays';
import { runToEnd } from '../../util/slices';
import { paragraph } from '../../util/text';
import { printedOutcome, formatJson, type CheckCall, type CommandOutcome } from '../call';
import { readDesigns } from '../io/design-folders';
import { checkSource, importHint, type LoadedDesign } from '../io/read';
import { version } from '../version';
import { annotatedDiagnosticLines, countsLine, describePart } from './diagnostics';
import { countWritingHints, isAboutWriting, isWritingHint } from './writing-hints';

/** Adds the findings that need simulations to those of each file. */
export function withSimulationFindings(loaded: LoadedDesign): LoadedDesign {
  const { design, findings } = loaded;
  const simulated = runToEnd(simulationFindings(design, findings));
  if (simulated.length === 0) return loaded;
  return { ...loaded, files: diagnosticsOf(design.documents, withLaterFindings(findings, simulated)) };
}

/** Replaces each finding that stands for several by these, so that they are counted and listed. */
function withSingleFindings(loaded: LoadedDesign): LoadedDesign {
  if (!loaded.findings.some(({ standsFor }) => standsFor)) return loaded;
  const findings = loaded.findings.flatMap(
    (finding) => finding.standsFor?.().map((single) => ({ ...single, severity: finding.severity })) ?? finding,
  );
  return { ...loaded, findings, files: diagnosticsOf(loaded.design.documents, findings) };
}

/** Counts the findings that `hacluster fix` corrects. The fixes for the way of writing always work. */
function countFixable({ design, findings }: LoadedDesign): number {
  const fixable = findings.filter(({ fixes }) => fixes.some(({ preferred, snippet }) => preferred && !snippet));
  const others = fixable.filter(({ code }) => !isAboutWriting(code));
  return fixable.length - others.length + countWorkingFixes(design, others);
}

/** Tries the fixes, because `hacluster fix` skips those that do not work. */
function countWorkingFixes(design: LoadedDesign['design'], fixable: readonly Finding[]): number {
  if (fixable.length === 0) return 0;
  const keyOf = ({ code, message }: Finding): string => `${code} ${message}`;
  const fixed = fixAll(design.documents, (code) => !isAboutWriting(code));
  if (fixed.applied.length === 0) return 0;
  const left = groupBy(fixed.findings, keyOf);
  return sumBy([...groupBy(fixable, keyOf)], ([key, same]) => Math.max(0, same.length - (left.get(key)?.length ?? 0)));
}

/** Returns the parts that none of the whole designs includes. With an error, a file need not be a part at all. */
function partsAlone(designs: readonly LoadedDesign[]): readonly string[] {
  const whole = designs.filter(({ design }) => !isPartialDesign(design));
  const checked = new Set(whole.flatMap(({ files }) => files.map(({ file }) => path.resolve(file))));
  return designs
    .filter(({ findings }) => findings.every(({ severity }) => severity !== 'error'))
    .flatMap(({ files }) => files[0]?.file ?? [])
    .filter((file) => !checked.has(path.resolve(file)));
}

function markOf({ counts, parts }: CheckReport, isSuccess: boolean): Mark {
  if (!isSuccess) return 'red';
  return counts.warning > 0 || parts ? 'amber' : 'green';
}

function withoutWritingHints(file: FileDiagnostics): FileDiagnostics {
  return { ...file, diagnostics: file.diagnostics.filter((diagnostic) => !isWritingHint(diagnostic)) };
}

function writingHintsLine({ files }: CheckReport): readonly string[] {
  const hints = files.flatMap(({ diagnostics }) => diagnostics.filter(isWritingHint));
  return hints.length === 0 ? [] : [`Not listed: ${countWritingHints(hints)}. Add --verbose to list these hints.`];
}

function checkText(
  designs: readonly LoadedDesign[],
  report: CheckReport,
  isSuccess: boolean,
  verbose = false,
): Printout {
  const mark = markOf(report, isSuccess);
  const total = countsLine(report.counts, report.files.length);
  const listed = (files: readonly FileDiagnostics[]): readonly FileDiagnostics[] =>
    verbose ? files : files.map(withoutWritingHints);
  const notes = [...(verbose ? [] : writingHintsLine(report)), ...(report.parts?.map(describePart) ?? [])];
  const fixable = sumBy(designs, countFixable);
  return [
    ...designs.flatMap(({ design, files }) =>
      listed(files).flatMap((file, index) => annotatedDiagnosticLines(file, design.documents[index]?.text() ?? '')),
    ),
    ...notes,
    answer(mark, paragraph(total, fixable > 0 && `'hacluster fix' would correct ${fixable}.`)),
  ];
}

export function checkCommand({ files, format, maxWarnings, verbose }: CheckCall, stdin: Uint8Array): CommandOutcome {
  const { designs: sources } = readDesigns(files, stdin);
  const designs = sources.map((source) => withSimulationFindings(withSingleFindings(checkSource(source))));
  const parts = partsAlone(designs);
  const report = { ...checkReport(designs.flatMap((design) => design.files)), ...(parts.length > 0 && { parts }) };
  const tooMany = maxWarnings !== undefined && report.counts.warning > maxWarnings;
  const isSuccess = report.counts.error === 0 && !tooMany;
  const texts = {
    text: () => checkText(designs, report, isSuccess, verbose),
    json: () => formatJson(report),
    sarif: () => formatJson(toSarif(report, version, sarifRules())),
  };
  const hints = sources.flatMap(({ name }) => importHint(name) ?? []);
  return { ...printedOutcome(texts[format](), isSuccess), stderr: hints.map((hint) => `hacluster: ${hint}`) };
}

/** Describes each rule with the text of its page in docs/rules. */
export function sarifRules(): ReadonlyMap<string, SarifRule> {
  const severities = new Map(knownCodes.map(({ code, severity }) => [code, severity]));
  return new Map(
    texts.map(({ code, finds, why, fix }) => [
      code,
      { finds, help: `${why}\n\n${fix}`, severity: severities.get(code) ?? 'warning' },
    ]),
  );
}
