/** Converts findings to SARIF, which GitHub and Azure DevOps show beside the code. */

import type { Severity } from '../language/declaration';
import type { Range } from '../language/span';
import type { CheckReport, Diagnostic } from './diagnostics';

/** SARIF has three levels, so info and hint both become notes (SARIF 2.1.0, section 3.27.10). */
const levels: Readonly<Record<Severity, 'error' | 'warning' | 'note'>> = {
  error: 'error',
  warning: 'warning',
  info: 'note',
  hint: 'note',
};

/** The description of a rule. */
export interface SarifRule {
  /** What the rule finds, in Markdown, as a sentence. */
  readonly finds: string;
  /** Why it matters and how to fix it, in Markdown. */
  readonly help: string;
  readonly severity: Severity;
}

/** Removes the marks of emphasis, links and code from Markdown. Code itself stays as written. */
function plainText(markdown: string): string {
  const plain = (text: string): string =>
    text.replace(/\[([^\]]*)\]\(([^)]*)\)/g, '$1 ($2)').replace(/(\*\*|\b_|\*)(\S(?:[^*_]*\S)?)\1/g, '$2');
  return markdown
    .split('`')
    .map((part, at) => (at % 2 === 0 ? plain(part) : part))
    .join('');
}

/** Describes a rule (SARIF 2.1.0, section 3.49). `text` of a message is plain text (3.11.8). An unknown rule has only its code. */
function descriptorOf(id: string, rule: SarifRule | undefined): object {
  if (!rule) return { id };
  const title = { text: plainText(rule.finds) };
  return {
    id,
    shortDescription: title,
    fullDescription: title,
    help: { text: plainText(rule.help), markdown: rule.help },
    defaultConfiguration: { level: levels[rule.severity] },
  };
}

/** A relative reference or URI for a path (SARIF 2.1.0, section 3.4.3). */
function uriOf(file: string): string {
  const path = file.replaceAll('\\', '/');
  const start = /^[A-Za-z]:\//.test(path) ? 'file:///' : path.startsWith('//') ? 'file:' : '';
  return encodeURI(`${start}${path}`).replace(/[?#]/g, encodeURIComponent);
}

/** Lines and columns count from 1 (SARIF 2.1.0, section 3.30). */
function regionOf({ start, end }: Range): object {
  return {
    startLine: start.line + 1,
    startColumn: start.character + 1,
    endLine: end.line + 1,
    endColumn: end.character + 1,
  };
}

function physicalLocation(file: string, range: Range): object {
  return { artifactLocation: { uri: uriOf(file) }, region: regionOf(range) };
}

function fixOf({ title, edits }: Diagnostic['fixes'][number]): object {
  const files = [...new Set(edits.map(({ file }) => file))];
  return {
    description: { text: title },
    artifactChanges: files.map((file) => ({
      artifactLocation: { uri: uriOf(file) },
      replacements: edits
        .filter((edit) => edit.file === file)
        .map(({ range, newText }) => ({ deletedRegion: regionOf(range), insertedContent: { text: newText } })),
    })),
  };
}

function resultOf(file: string, found: Diagnostic, rules: readonly string[]): object {
  const { code, severity, message, range, related, fixes } = found;
  return {
    ruleId: code,
    ruleIndex: rules.indexOf(code),
    level: levels[severity],
    message: { text: message },
    locations: [{ physicalLocation: physicalLocation(file, range) }],
    ...(related.length === 0
      ? {}
      : {
          relatedLocations: related.map((one, id) => ({
            id,
            physicalLocation: physicalLocation(one.file, one.range),
            message: { text: one.message },
          })),
        }),
    ...(fixes.length === 0 ? {} : { fixes: fixes.map(fixOf) }),
  };
}

/** Converts the findings to a SARIF 2.1.0 log. `version` is that of this program, and `known` has the rules by code. */
export function toSarif(report: CheckReport, version: string, known: ReadonlyMap<string, SarifRule>): object {
  const rules = [...new Set(report.files.flatMap(({ diagnostics }) => diagnostics.map(({ code }) => code)))].sort();
  return {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'hacluster', version, rules: rules.map((id) => descriptorOf(id, known.get(id))) } },
        columnKind: 'utf16CodeUnits',
        results: report.files.flatMap(({ file, diagnostics }) =>
          diagnostics.map((diagnostic) => resultOf(file, diagnostic, rules)),
        ),
      },
    ],
  };
}
