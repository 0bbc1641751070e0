/** Writes a report as HTML or Markdown. All text from a design is escaped here. */
import { element as h, escapeXml, toSvgText, type Tree } from '../../diagram/paint/tree';
import { plainMarkdown as plain } from '../../model/markdown';
import type { Instruction } from '../../protocol/result';
import { unique } from '../../util/arrays';
import { capitalised } from '../../util/text';
import type { ReportAnswer, ReportDocument, ReportFigure, ReportSection, ReportTable } from './document';

const lightColors =
  '--text: #3b3b3b; --muted: #616161; --page: #fff; --desk: #f8f8f8; --line: #e0e0e0; --rule: #ececec; --good: #388a34; --warning: #bf8803; --bad: #cd3131; --accent: #005fb8;';
const darkColors =
  '--text: #ccc; --muted: #9d9d9d; --page: #1f1f1f; --desk: #181818; --line: #3a3a3a; --rule: #2e2e2e; --good: #89d185; --warning: #cca700; --bad: #f14c4c; --accent: #4daafc;';

/** The style sheet of an HTML report: light or dark as the reader's system or editor, always light on paper. */
const reportStyle = `
:root { color-scheme: light dark; ${lightColors} }
@media (prefers-color-scheme: dark) {
  :root { ${darkColors} }
}
* { box-sizing: border-box; }
body.vscode-light, body.vscode-high-contrast-light { ${lightColors} }
body.vscode-dark, body.vscode-high-contrast:not(.vscode-high-contrast-light) { ${darkColors} }
body { margin: 0; padding: 0; background: var(--desk); color: var(--text); font: 13px/20px "Segoe UI", "Open Sans", system-ui, sans-serif; font-variant-numeric: tabular-nums; }
.layout { display: grid; grid-template-columns: 200px minmax(0, 880px); gap: 32px; justify-content: center; padding: 32px 24px; }
nav { position: sticky; top: 32px; align-self: start; font-size: 12px; }
nav a { display: block; padding: 4px 8px; border-radius: 4px; color: inherit; text-decoration: none; }
nav a:hover, nav a:focus-visible { color: var(--accent); text-decoration: underline; }
main { min-width: 0; padding: 48px; border: 1px solid var(--line); border-radius: 4px; background: var(--page); }
header { display: flex; justify-content: space-between; gap: 24px; padding-bottom: 12px; border-bottom: 1px solid var(--line); color: var(--muted); font-size: 12px; }
header b { color: var(--text); font-size: 16px; }
h1 { margin: 24px 0 8px; padding-left: 14px; border-left: 4px solid var(--good); font-size: 24px; line-height: 30px; font-weight: 600; overflow-wrap: break-word; }
h1.amber { border-color: var(--warning); }
h1.red { border-color: var(--bad); }
h2 { margin: 32px 0 8px; font-size: 16px; line-height: 24px; font-weight: 600; break-after: avoid; }
h3 { margin: 28px 0 8px; padding-top: 12px; border-top: 1px solid var(--line); font-size: 14px; font-weight: 600; break-after: avoid; }
h4 { margin: 16px 0 4px; font-size: 13px; font-weight: 600; break-after: avoid; }
p { margin: 0 0 12px; }
ol { margin: 0 0 12px; padding-left: 24px; overflow-wrap: anywhere; }
ol > li { margin-bottom: 12px; break-inside: avoid; }
ol p { margin: 0 0 4px; font-size: 12px; line-height: 18px; }
ol .risk { padding-left: 8px; border-left: 3px solid var(--warning); font-weight: 600; }
pre { margin: 0 0 4px; padding: 6px 10px; border: 1px solid var(--line); border-radius: 4px; background: var(--desk); font: 12px/18px Consolas, ui-monospace, monospace; white-space: pre-wrap; }
.lead, footer { color: var(--muted); font-size: 12px; line-height: 18px; }
dl { display: grid; grid-template-columns: 160px minmax(0, 1fr); margin: 20px 0; border-top: 1px solid var(--line); }
dt, dd { margin: 0; padding: 8px 12px 8px 0; border-bottom: 1px solid var(--line); overflow-wrap: break-word; }
dt { font-weight: 600; }
.figures { display: grid; grid-auto-flow: column; grid-auto-columns: minmax(0, 1fr); margin: 20px 0; border: 1px solid var(--line); border-radius: 8px; }
.figures div { display: grid; grid-row: span 3; grid-template-rows: subgrid; padding: 10px 14px; overflow-wrap: anywhere; }
.figures div + div { border-left: 1px solid var(--line); }
.figures b { display: block; font-size: 16px; line-height: 24px; font-weight: 600; }
.figures span { font-size: 12px; line-height: 16px; }
.figures p { margin: 8px 0 6px; color: var(--muted); font-size: 11px; line-height: 16px; }
.picture { overflow-x: auto; margin: 12px 0; padding: 8px; border-radius: 8px; background: #fff; }
.picture svg { display: block; min-width: 640px; max-width: 100%; height: auto; margin: auto; }
summary { margin-bottom: 12px; font-size: 12px; font-weight: 600; cursor: pointer; }
.scroll { overflow-x: auto; margin-bottom: 20px; }
table { width: 100%; border-collapse: collapse; font-size: 12px; line-height: 18px; }
th { color: var(--muted); font-size: 11px; font-weight: 600; text-align: left; vertical-align: bottom; }
th, td { padding: 6px 12px 6px 0; border-bottom: 1px solid var(--rule); }
td { vertical-align: top; overflow-wrap: break-word; }
td:first-child { font-weight: 600; }
.number { text-align: right; white-space: nowrap; }
th.number { white-space: normal; }
.number + :not(.number) { padding-left: 12px; }
.sum { font-weight: 600; }
tr:not(.sum):has(+ .sum) td { border-color: var(--muted); }
ul { margin: 0 0 12px; padding-left: 18px; font-size: 12px; line-height: 18px; }
.scroll + ul { margin-top: -8px; color: var(--muted); }
@media screen and (max-width: 1000px) {
  .layout { grid-template-columns: minmax(0, 880px); padding: 0; }
  nav { display: none; }
  main { padding: 24px; border: 0; }
}
@media screen and (max-width: 760px) {
  header { flex-direction: column; gap: 0; }
  .figures { grid-auto-flow: row; grid-template-columns: repeat(2, minmax(0, 1fr)); }
  .figures div:nth-child(odd) { border-left: 0; }
  .figures div:nth-child(n + 3) { border-top: 1px solid var(--line); }
}
@page { size: A4; margin: 14mm; @bottom-right { content: counter(page) " / " counter(pages); color: #616161; font: 10px system-ui, sans-serif; } }
@media print {
  :root { color-scheme: light; --text: #3b3b3b; --muted: #616161; --page: #fff; --desk: #f8f8f8; --line: #e0e0e0; --rule: #ececec; --good: #388a34; --warning: #bf8803; --bad: #cd3131; --accent: #005fb8; }
  body { background: none; }
  .layout { display: block; padding: 0; }
  nav { display: none; }
  main { padding: 0; border: 0; }
  .lead { break-after: avoid; }
  .scroll, .picture { overflow: visible; }
  .picture svg { min-width: 0; max-height: 250mm; }
  thead { display: table-header-group; }
  tr, dl, .picture, .figures { break-inside: avoid; }
  * { print-color-adjust: exact; }
}
`;

/** Maximum number of rows of a table that is shown expanded. A longer one is collapsed, and is not printed. */
const maxRows = 200;

function withoutEmptyColumns(table: ReportTable): ReportTable {
  const kept = [...table.head.keys()].filter((column) => table.rows.some((row) => row[column]));
  const cells = (row: readonly string[]): readonly string[] => kept.map((column) => row[column] ?? '');
  const numbers = table.numbers.map((column) => kept.indexOf(column));
  return { ...table, head: cells(table.head), rows: table.rows.map(cells), numbers };
}

function tablesOf(tables: readonly ReportTable[]): readonly ReportTable[] {
  return tables.filter(({ rows }) => rows.length > 0).map(withoutEmptyColumns);
}

function tableTree({ head, numbers, rows, sums = 0 }: ReportTable): Tree {
  // An element without children would be written as one that HTML does not close.
  const cells = (tag: 'th' | 'td', texts: readonly string[]): readonly Tree[] =>
    texts.map((text, column) => h(tag, { class: numbers.includes(column) ? 'number' : undefined }, [text]));
  const table = h('div', { class: 'scroll' }, [
    h('table', {}, [
      h('thead', {}, [h('tr', {}, cells('th', head))]),
      h('tbody', {}, [
        ...rows.map((row, index) =>
          h('tr', { class: index < rows.length - sums ? undefined : 'sum' }, cells('td', row)),
        ),
        '',
      ]),
    ]),
  ]);
  if (rows.length <= maxRows) return table;
  return h('details', {}, [h('summary', {}, [`${head[0] ?? ''}: ${rows.length} rows`]), table]);
}

function listTrees(list: readonly string[]): readonly Tree[] {
  const items = list.map((text) => h('li', {}, [text]));
  return items.length > 0 ? [h('ul', {}, items)] : [];
}

function pagesOf(steps: readonly Instruction[]) {
  return unique(
    steps.flatMap(({ page }) => page ?? []),
    ({ url }) => url,
  );
}

function stepTree({ title, warning, text, where, commands, expect }: Instruction): Tree {
  const paragraph = (words: string, style?: string): readonly Tree[] =>
    words ? [h('p', { class: style }, [words])] : [];
  return h('li', {}, [
    h('b', {}, [title]),
    ...paragraph(warning, 'risk'),
    ...paragraph(text),
    ...paragraph(where),
    ...(commands.length > 0 ? [h('pre', {}, [commands.join('\n')])] : []),
    ...paragraph(expect),
  ]);
}

/** `heading` has the level of the section. Those of its own sections are one deeper. */
function sectionTree(
  { lead, tables, list, hasDiagram, steps = [], firstStep = 1, sections = [] }: ReportSection,
  heading: Tree,
  diagrams: readonly Tree[],
): Tree {
  const deeper = heading.tag === 'h2' ? 'h3' : 'h4';
  return h('section', {}, [
    heading,
    ...(lead ? [h('p', { class: 'lead' }, [lead])] : []),
    ...(hasDiagram ? diagrams.map((diagram) => h('div', { class: 'picture' }, [diagram])) : []),
    ...tablesOf(tables).map(tableTree),
    ...listTrees(list),
    ...(steps.length > 0 ? [h('ol', { start: firstStep }, steps.map(stepTree))] : []),
    ...pagesOf(steps).map(({ title, url }) => h('p', { class: 'lead' }, [`Microsoft: ${title}, ${url}`])),
    ...sections.map((section) => sectionTree(section, h(deeper, {}, [section.title]), diagrams)),
  ]);
}

/** Keeps numbers and their units on one line of a narrow column. */
function withUnits(text: string): string {
  return text.replace(/(?<=\d) (?=[GM]B)/g, '\u00a0');
}

function figureTree({ value, label, why }: ReportFigure): Tree {
  return h('div', {}, [h('b', {}, [value]), h('span', {}, [label]), h('p', {}, [withUnits(why)])]);
}

function answerTrees([topic, text]: ReportAnswer): readonly Tree[] {
  return [h('dt', {}, [topic]), h('dd', {}, [withUnits(text)])];
}

/**
 * Writes a report as one HTML page without scripts and links to other files. `diagrams` show the cluster, `origin` says what
 * the report was made of and when.
 */
export function htmlReport(report: ReportDocument, diagrams: readonly Tree[], origin: string): string {
  const { kind, name, subtitle, mark, verdict, sentences, answers = [], figures = [], sections } = report;
  const [sentence = '', ...list] = sentences;
  const body = h('div', { class: 'layout' }, [
    h('nav', { 'aria-label': 'Contents' }, [
      ...sections.map(({ title }, index) => h('a', { href: `#s${index + 1}` }, [title])),
      '',
    ]),
    h('main', {}, [
      h('header', {}, [h('div', {}, [`${capitalised(kind)} `, h('b', {}, [name])]), h('div', {}, [subtitle])]),
      h('h1', { class: mark }, [verdict]),
      ...(sentence ? [h('p', {}, [sentence])] : []),
      ...listTrees(list),
      ...(answers.length > 0 ? [h('dl', {}, answers.flatMap(answerTrees))] : []),
      ...(figures.length > 0 ? [h('div', { class: 'figures' }, figures.map(figureTree))] : []),
      ...sections.map((section, index) =>
        sectionTree(section, h('h2', { id: `s${index + 1}` }, [`${index + 1} ${section.title}`]), diagrams),
      ),
      h('footer', {}, [origin]),
    ]),
  ]);
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width">',
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`,
    `<title>${escapeXml(name)}: ${kind}</title>`,
    `<style>${reportStyle}</style>`,
    '</head>',
    `<body>${toSvgText(body)}</body>`,
    '</html>',
    '',
  ].join('\n');
}

function tableLines({ head, numbers, rows }: ReportTable): readonly string[] {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const rule = head.map((_, column) => (numbers.includes(column) ? '---:' : '---'));
  return [line(head.map(plain)), line(rule), ...rows.map((row) => line(row.map(plain))), ''];
}

/** The fence is longer than any run of backticks in the commands, so that no name ends the block. */
function codeLines({ language, commands }: Instruction): readonly string[] {
  const runs = commands.flatMap((command) => command.match(/`+/g) ?? []);
  const fence = '`'.repeat(runs.reduce((longest, run) => Math.max(longest, run.length + 1), 3));
  return [fence + language, ...commands, fence];
}

function stepLines(step: Instruction, number: number, level: number): readonly string[] {
  const { title, warning, text, where, commands, expect } = step;
  const blocks = [
    `${'#'.repeat(level)} ${number}. ${plain(title)}`,
    warning && `> **${plain(warning)}**`,
    plain(text),
    plain(where),
    commands.length > 0 ? codeLines(step).join('\n') : '',
    plain(expect),
  ];
  return blocks.flatMap((block) => (block ? [block, ''] : []));
}

function sectionLines(section: ReportSection, level: number): readonly string[] {
  const { title, lead, tables, list, steps = [], firstStep = 1, sections = [] } = section;
  const links = pagesOf(steps).map((page) => `[${page.title}](${page.url})`);
  return [
    `${'#'.repeat(level)} ${plain(title)}`,
    '',
    ...(lead ? [plain(lead), ''] : []),
    ...tablesOf(tables).flatMap(tableLines),
    ...(list.length > 0 ? [...list.map((text) => `- ${plain(text)}`), ''] : []),
    ...steps.flatMap((step, index) => stepLines(step, firstStep + index, level + 1)),
    ...(links.length > 0 ? [`Microsoft: ${links.join(', ')}.`, ''] : []),
    ...sections.flatMap((one) => sectionLines(one, level + 1)),
  ];
}

/** Writes a report as Markdown. `origin` says what it was made of and when. */
export function markdownReport(report: ReportDocument, origin: string): string {
  const { kind, name, subtitle, verdict, sentences, answers = [], figures = [], sections } = report;
  const [sentence = '', ...list] = sentences;
  return [
    `# ${plain(name)}: ${kind}`,
    '',
    plain(subtitle),
    '',
    `**${plain(verdict)}.** ${plain(sentence)}`.trimEnd(),
    '',
    // With the same marker, this list and the figures would be one list.
    ...(list.length > 0 ? [...list.map((text) => `* ${plain(text)}`), ''] : []),
    ...answers.map(([topic, text]) => `- **${plain(topic)}:** ${plain(text)}`),
    ...figures.map(({ value, label, why }) => `- **${plain(value)}** ${plain(label)}. ${plain(why)}`),
    '',
    ...sections.flatMap((section) => sectionLines(section, 2)),
    plain(origin),
    '',
  ].join('\n');
}

/** Writes one section as a Markdown document of its own. */
export function markdownSection(section: ReportSection, origin: string): string {
  return [...sectionLines(section, 1), plain(origin), ''].join('\n');
}
