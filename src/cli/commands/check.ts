/** `hacluster check`: prints the findings of designs as text, JSON or SARIF. */

import { simulationFindings } from '../../analysis/rules/rules';
import { withLaterFindings } from '../../checks/suppressions';
import { knownCodes } from '../../checks/codes';
import texts from '../../checks/rule-pages.json';
import { checkReport, diagnosticsOf, type CheckReport, type FileDiagnostics } from '../../interchange/diagnostics';
import { toSarif, type SarifRule } from '../../interchange/sarif';
import { runToEnd } from '../../util/slices';
import { printedOutcome, formatJson, type CheckCall, type CommandOutcome } from '../call';
import { checkSource, importHint, readSource, type LoadedDesign } from '../io/read';
import { version } from '../version';
import { countsLine, diagnosticLines } from './diagnostics';

function textOf({ files, counts }: CheckReport): string {
  return [...files.flatMap(diagnosticLines), countsLine(counts, files.length), ''].join('\n');
}

function print(report: CheckReport, format: CheckCall['format']): string {
  if (format === 'text') return textOf(report);
  return formatJson(format === 'json' ? report : toSarif(report, version, sarifRules()));
}

/** Returns the findings of each file, including those that need simulations. */
function withSimulationFindings({ design, findings, files }: LoadedDesign): readonly FileDiagnostics[] {
  const simulated = runToEnd(simulationFindings(design, findings));
  return simulated.length === 0 ? files : diagnosticsOf(design.documents, withLaterFindings(findings, simulated));
}

export function checkCommand({ files, format, maxWarnings }: CheckCall, stdin: Uint8Array): CommandOutcome {
  const sources = files.map((file) => readSource(file, stdin));
  const report = checkReport(sources.flatMap((source) => withSimulationFindings(checkSource(source))));
  const tooMany = maxWarnings !== undefined && report.counts.warning > maxWarnings;
  const hints = sources.flatMap(({ name }) => importHint(name) ?? []);
  const stderr = hints.map((hint) => `hacluster: ${hint}\n`).join('');
  return { ...printedOutcome(print(report, format), report.counts.error === 0 && !tooMany), stderr };
}

/** Describes each rule with the text of its page in docs/rules. */
export function sarifRules(): ReadonlyMap<string, SarifRule> {
  const severities = new Map(knownCodes.map(({ code, severity }) => [code, severity]));
  return new Map(
    texts.map(({ code, finds, help }) => [code, { finds, help, severity: severities.get(code) ?? 'warning' }]),
  );
}
