/** `hacluster explain`: prints the page of a rule. */

import pages from '../../checks/rule-pages.json';
import { heading, section, table, unwrapped, type Part, type Printout } from '../../presentation/printout';
import { printedOutcome, type CommandOutcome, type ExplainCall } from '../call';
import { unknownRuleError } from './common';

/** The second line of a table in Markdown only separates the head from the rows. */
function markdownTable(block: string): Part {
  const cellsOf = (line: string): readonly string[] =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim());
  const [head, , ...rows] = block.split('\n').map(cellsOf);
  return table(rows, { head });
}

function markdownParts(markdown: string): Printout {
  return markdown
    .split('\n\n')
    .flatMap((block) => ['', block.startsWith('|') ? markdownTable(block) : block.replace(/^/gm, '  ')])
    .slice(1);
}

export function explainCommand({ code: typed }: ExplainCall): CommandOutcome {
  // A finding shows its code in brackets, which are easily copied with it.
  const code = typed.replace(/^\[(.*)\]$/, '$1').toLowerCase();
  const page = pages.find((candidate) => candidate.code === code);
  if (!page)
    throw unknownRuleError(
      typed,
      pages.map((candidate) => candidate.code),
    );
  const text: Printout = [
    heading(page.code),
    page.finds,
    `Severity: ${page.severity}`,
    ...section('Why it matters:', markdownParts(page.why)),
    ...section('How to fix it:', markdownParts(page.fix)),
    ...section('Example (lines with - cause the finding, and lines with + fix it):', [
      { kind: 'diff', text: page.example },
    ]),
    ...section(
      'Sources:',
      page.sources.flatMap(({ title, url }) => [`  - ${title}`, ...(url === '' ? [] : [unwrapped(`    ${url}`)])]),
    ),
  ];
  return printedOutcome(text, true);
}
