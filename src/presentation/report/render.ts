/** Writes a report as HTML or Markdown. All text from a design is escaped here. */
import { element as h, escapeXml, toSvgText, type Tree } from '../../diagram/paint/tree';
import { plainMarkdown as plain } from '../../model/markdown';
import type { Instruction } from '../../protocol/result';
import { unique, present } from '../../util/arrays';
import { generator } from '../../util/generator';
import { reportLimits } from '../../util/limits';
import { capitalised, formatNumber } from '../../util/text';
import type { ReportDocument, ReportSection, ReportTable } from './document';
import type { ReportDiagrams } from './diagrams';
import type { ReportPhases } from './phases';
import { checklistLines, checklistTree, codeLines } from './render-checklist';
import { downtimeTable, downtimeTree } from './render-downtime';
import { gridTable, gridTableLegend, gridTree } from './render-grid';
import { phasesTitle, phasesTree } from './render-phases';
import { stepperHash, stepperScript } from './stepper';
import { checklistStyle, downtimeStyle, gridStyle, reportStyle, phasesStyle } from './style';

function withoutEmptyColumns(table: ReportTable): ReportTable {
  const kept = [...table.head.keys()].filter((column) => table.rows.some((row) => row[column]));
  const cells = (row: readonly string[]): readonly string[] => kept.map((column) => row[column] ?? '');
  const numbers = table.numbers.map((column) => kept.indexOf(column));
  const { blanks = [] } = table;
  const rows = table.rows.map((row) => [...cells(row), ...blanks.map(() => '')]);
  const details = table.details?.map(cells) ?? [];
  const marks = table.marks?.map((row) => kept.map((column) => row[column]));
  return { ...table, head: [...cells(table.head), ...blanks], rows, details, numbers, ...(marks && { marks }) };
}

function tablesOf(tables: readonly ReportTable[]): readonly ReportTable[] {
  return tables.filter(({ rows }) => rows.length > 0).map(withoutEmptyColumns);
}

/** Keeps a figure on one line, such as `5 min 41 s` or `16 GB`. */
function withUnits(text: string): string {
  return text.replace(/\d (?:(?:d|h|min) \d+ )*(?:(?:[KMGT]B|Gbit|VMs?|d|h|min|s|ms)\b|%)/g, (figure) =>
    figure.replaceAll(' ', '\u00a0'),
  );
}

/** A short cell stays on one line, and a very long word can break anywhere. */
function wrappingOf(text: string): string | undefined {
  if (/\S{32}/.test(text)) return 'long';
  return text.length <= 14 ? 'short' : undefined;
}

/** A larger table is set closer. */
const [maxColumns, maxRows] = [7, 30];

function tableTree({ head, numbers, rows, sums = 0, descriptions = [], details, marks, blanks }: ReportTable): Tree {
  // An element without children would be written as one that HTML does not close.
  const cells = (tag: 'th' | 'td', texts: readonly string[], row = -1): readonly Tree[] =>
    texts.map((text, column) => {
      const [detail, mark] = [details?.[row]?.[column], marks?.[row]?.[column]];
      const styles = [numbers.includes(column) && 'number', wrappingOf(text), mark].filter(Boolean).join(' ');
      return h(tag, { class: styles || undefined }, [
        withUnits(text),
        ...(detail ? [h('small', { class: wrappingOf(detail) }, [withUnits(detail)])] : []),
      ]);
    });
  const body = rows.flatMap((row, index) => [
    h('tr', { class: index < rows.length - sums ? undefined : 'sum' }, cells('td', row, index)),
    ...(descriptions[index]
      ? [h('tr', { class: 'note' }, [h('td', { colspan: head.length }, [descriptions[index]])])]
      : []),
  ]);
  const isDense = head.length > maxColumns || rows.length > maxRows;
  const style = blanks ? 'form' : marks ? 'times' : isDense ? 'dense' : undefined;
  const table = h('div', { class: 'scroll' }, [
    h('table', { class: style }, [h('thead', {}, [h('tr', {}, cells('th', head))]), h('tbody', {}, body)]),
  ]);
  if (rows.length - sums <= reportLimits.rows) return table;
  const summary = `${formatNumber(rows.length - sums)} rows, which are only printed if they are expanded in the HTML file`;
  return h('details', {}, [h('summary', {}, [summary]), table]);
}

function listTrees(list: readonly string[]): readonly Tree[] {
  const items = list.map((text) => h('li', {}, [withUnits(text)]));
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
    words ? [h('p', { class: style }, [withUnits(words)])] : [];
  return h('li', {}, [
    h('b', {}, [title]),
    ...paragraph(warning, 'risk'),
    ...paragraph(text),
    ...paragraph(where),
    ...(commands.length > 0 ? [h('pre', {}, [commands.join('\n')])] : []),
    ...paragraph(expect),
  ]);
}

/** `path` has the number of the section, after those of the sections around it. */
function sectionTree(
  {
    title,
    lead,
    grid,
    tables,
    note,
    list,
    checklist,
    diagram,
    steps = [],
    firstStep = 1,
    sections = [],
  }: ReportSection,
  path: readonly number[],
  diagrams: ReportDiagrams,
): Tree {
  const image = diagram && diagrams[diagram];
  return h('section', {}, [
    h(`h${path.length + 1}`, { id: `s${path.join('-')}` }, [path.length === 1 ? `${path.join()} ${title}` : title]),
    ...(lead ? [h('p', { class: 'lead' }, [withUnits(lead)])] : []),
    ...present(grid).map(gridTree),
    ...tablesOf(tables).map(tableTree),
    ...(image ? [h('div', { class: 'image' }, image)] : []),
    ...(note ? [h('p', { class: 'after' }, [withUnits(note)])] : []),
    ...listTrees(list),
    ...present(checklist).map(checklistTree),
    ...(steps.length > 0 ? [h('ol', { start: firstStep }, steps.map(stepTree))] : []),
    ...pagesOf(steps).map(({ title, url }) => h('p', { class: 'lead' }, [`Microsoft: ${title}, ${url}`])),
    ...sections.map((section, index) => sectionTree(section, [...path, index + 1], diagrams)),
  ]);
}

type Cover = NonNullable<ReportDocument['cover']>;

function factTrees({ description, facts }: Cover): readonly Tree[] {
  const cells = facts.map(([label, text]) => h('p', {}, [h('span', {}, [label]), text]));
  return [h('div', { class: 'facts' }, [...cells, '']), ...(description ? [h('p', {}, [description])] : [])];
}

function summaryTrees({ kind, name, subtitle, cover, mark, verdict, sentences }: ReportDocument): readonly Tree[] {
  const [sentence = '', ...list] = sentences;
  return [
    h('header', {}, [h('div', {}, [`${capitalised(kind)} `, h('b', {}, [name])]), h('div', {}, [subtitle])]),
    ...(cover ? factTrees(cover) : []),
    h('h1', { class: mark }, [verdict]),
    ...(sentence ? [h('p', {}, [sentence])] : []),
    ...listTrees(list),
  ];
}

function coverTree(report: ReportDocument, cover: Cover, diagrams: ReportDiagrams, origin: string): Tree {
  return h('div', { class: 'cover' }, [
    ...summaryTrees(report),
    ...(diagrams.cover ? [h('div', { class: 'image' }, diagrams.cover)] : []),
    ...cover.sections.map((section, index) => sectionTree(section, [0, index + 1], {})),
    // At the end of the report, this line could get a printed page to itself.
    h('p', { class: 'after origin' }, [origin]),
  ]);
}

/**
 * Writes a report as one HTML page that loads nothing. Only `phases` bring a script. `origin` says what
 * the report was made of and when.
 */
export function htmlReport(
  report: ReportDocument,
  diagrams: ReportDiagrams,
  origin: string,
  phases?: ReportPhases,
): string {
  const { kind, name, cover, sections } = report;
  const titles = [...present(phases && phasesTitle), ...sections.map(({ title }) => title)];
  const firstSection = phases ? 2 : 1;
  const scriptPolicy = phases ? `; script-src '${stepperHash}'` : '';
  const script = phases ? `<script>${stepperScript}</script>` : '';
  const body = h('div', { class: 'layout' }, [
    h('nav', { 'aria-label': 'Contents' }, [
      ...titles.map((title, index) => h('a', { href: `#s${index + 1}` }, [title])),
      '',
    ]),
    h('main', {}, [
      ...(cover ? [coverTree(report, cover, diagrams, origin)] : summaryTrees(report)),
      ...present(report.downtime).map(downtimeTree),
      ...present(phases).map(phasesTree),
      ...sections.map((section, index) => sectionTree(section, [firstSection + index], diagrams)),
      ...(cover ? [] : [h('footer', {}, [origin])]),
    ]),
  ]);
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    `<meta name="generator" content="${generator}">`,
    '<meta name="viewport" content="width=device-width">',
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'${scriptPolicy}">`,
    `<title>${escapeXml(name)}: ${kind}</title>`,
    `<style>${reportStyle}${cover ? gridStyle : ''}${report.downtime ? downtimeStyle : ''}${phases ? phasesStyle : ''}${sections.some(({ checklist }) => checklist) ? checklistStyle : ''}</style>`,
    '</head>',
    `<body>${toSvgText(body)}${script}</body>`,
    '</html>',
    '',
  ].join('\n');
}

function tableLines({ head, numbers, rows: texts, descriptions = [], details }: ReportTable): readonly string[] {
  const rows = texts.map((row, index) =>
    row.map((text, column) => [text, details?.[index]?.[column]].filter(Boolean).join(' · ')),
  );
  if (descriptions.some(Boolean))
    return tableLines({
      head: [...head, 'Description'],
      numbers,
      rows: rows.map((row, index) => [...row, descriptions[index] ?? '']),
    });
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const rule = head.map((_, column) => (numbers.includes(column) ? '---:' : '---'));
  return [line(head.map(plain)), line(rule), ...rows.map((row) => line(row.map(plain))), ''];
}

function stepLines(step: Instruction, number: number, level: number): readonly string[] {
  const { title, warning, text, where, commands, expect } = step;
  const blocks = [
    `${'#'.repeat(level)} ${number}. ${plain(title)}`,
    warning && `> **${plain(warning)}**`,
    plain(text),
    plain(where),
    commands.length > 0 ? codeLines(step.language, commands).join('\n') : '',
    plain(expect),
  ];
  return blocks.flatMap((block) => (block ? [block, ''] : []));
}

function sectionLines(section: ReportSection, level: number): readonly string[] {
  const { title, lead, grid, tables, diagramTable, note, list, steps = [], firstStep = 1, sections = [] } = section;
  const links = pagesOf(steps).map((page) => `[${page.title}](${page.url})`);
  const body = [
    ...(lead ? [plain(lead), ''] : []),
    ...(grid ? [...tableLines(gridTable(grid)), gridTableLegend(grid), ''] : []),
    ...tablesOf([...tables, ...present(diagramTable)]).flatMap(tableLines),
    ...(note ? [plain(note), ''] : []),
    ...(list.length > 0 ? [...list.map((text) => `- ${plain(text)}`), ''] : []),
    ...checklistLines(section.checklist ?? []),
    ...steps.flatMap((step, index) => stepLines(step, firstStep + index, level + 1)),
    ...(links.length > 0 ? [`Microsoft: ${links.join(', ')}.`, ''] : []),
    ...sections.flatMap((one) => sectionLines(one, level + 1)),
  ];
  return body.length > 0 ? [`${'#'.repeat(level)} ${plain(title)}`, '', ...body] : [];
}

/** Writes a report as Markdown. `origin` says what it was made of and when. */
export function markdownReport(report: ReportDocument, origin: string): string {
  const { kind, name, subtitle, cover, verdict, sentences, sections } = report;
  const [sentence = '', ...list] = sentences;
  return [
    `# ${plain(name)}: ${kind}`,
    '',
    plain(subtitle),
    '',
    ...(cover ? [...cover.facts.map(([label, text]) => `- **${label}:** ${plain(text)}`), ''] : []),
    ...(cover?.description ? [plain(cover.description), ''] : []),
    `**${plain(verdict)}.** ${plain(sentence)}`.trimEnd(),
    '',
    ...(list.length > 0 ? [...list.map((text) => `* ${plain(text)}`), ''] : []),
    ...(report.downtime ? sectionLines(downtimeTable(report.downtime), 2) : []),
    ...(cover?.sections.flatMap((section) => sectionLines(section, 2)) ?? []),
    ...sections.flatMap((section) => sectionLines(section, 2)),
    plain(origin),
    '',
  ].join('\n');
}

/** Writes one section as a Markdown document of its own. */
export function markdownSection(section: ReportSection, origin: string): string {
  return [...sectionLines(section, 1), plain(origin), ''].join('\n');
}
