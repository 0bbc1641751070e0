import { plainMarkdown as plain } from '../../model/markdown';
import type { Report, Section, Table } from './content';
import type { Figure } from './figures';

function tableLines({ head, numbers, rows }: Table): readonly string[] {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const rule = head.map((_, column) => (numbers.includes(column) ? '---:' : '---'));
  return [line(head.map(plain)), line(rule), ...rows.map((row) => line(row.map(plain))), ''];
}

function sectionLines({ title, lead, tables, list }: Section): readonly string[] {
  return [
    `## ${plain(title)}`,
    '',
    ...(lead ? [plain(lead), ''] : []),
    ...tables.flatMap(tableLines),
    ...(list.length > 0 ? [...list.map((text) => `- ${plain(text)}`), ''] : []),
  ];
}

function figureLine({ value, label, why, section }: Figure): string {
  const link = section === undefined ? '' : ` See [${section}](#${section.toLowerCase().replaceAll(' ', '-')}).`;
  return `- **${plain(value)}** ${plain(label)}. ${plain(why)}${link}`;
}

/** Writes a report as Markdown. `origin` says what it was made of and when. */
export function markdownReport(report: Report, origin: string): string {
  const { kind, name, subtitle, verdict, sentences, figures, sections } = report;
  return [
    `# ${plain(name)}: ${kind}`,
    '',
    plain(subtitle),
    '',
    `**${plain(verdict)}.** ${plain(sentences.join(' '))}`.trimEnd(),
    '',
    ...figures.map(figureLine),
    '',
    ...sections.flatMap(sectionLines),
    plain(origin),
    '',
  ].join('\n');
}
