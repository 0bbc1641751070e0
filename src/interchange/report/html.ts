import { element as h, escapeXml, toSvgText } from '../../diagram/paint/tree';
import type { Tree } from '../../diagram/paint/tree';
import { capitalised } from '../../model/words';
import type { Report, Section, Table } from './content';
import type { Figure } from './figures';
import { reportStyle } from './style';

/** Rows of a table that is shown as a whole. A longer one is opened by the reader, and left out on paper. */
const mostRows = 200;

function tableTree({ head, numbers, rows, sums = 0 }: Table): Tree {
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
  if (rows.length <= mostRows) return table;
  return h('details', {}, [h('summary', {}, [`${head[0] ?? ''}: ${String(rows.length)} rows`]), table]);
}

function sectionTree(
  { title, lead, tables, list, hasPicture }: Section,
  number: number,
  picture: Tree | undefined,
): Tree {
  return h('section', {}, [
    h('h2', { id: `s${String(number)}` }, [`${String(number)} ${title}`]),
    ...(lead ? [h('p', { class: 'lead' }, [lead])] : []),
    ...(hasPicture && picture ? [h('div', { class: 'picture' }, [picture])] : []),
    ...tables.map(tableTree),
    ...(list.length > 0
      ? [
          h(
            'ul',
            {},
            list.map((text) => h('li', {}, [text])),
          ),
        ]
      : []),
  ]);
}

/** Keeps numbers and their units on one line of a narrow column. */
function withUnits(text: string): string {
  return text.replace(/(?<=\d) (?=[GM]B)/g, '\u00a0');
}

function figureTree({ value, label, why, section }: Figure, sections: readonly Section[]): Tree {
  const number = String(sections.findIndex(({ title }) => title === section) + 1);
  return h('div', {}, [
    h('b', {}, [value]),
    h('span', {}, [label]),
    h('p', {}, [withUnits(why)]),
    ...(section === undefined ? [] : [h('a', { href: `#s${number}` }, [`See ${section}`])]),
  ]);
}

/**
 * Writes a report as one HTML page without scripts and links to other files. `picture` is the diagram of the placement, `origin` says what
 * the report was made of and when.
 */
export function htmlReport(report: Report, picture: Tree | undefined, origin: string): string {
  const { kind, name, subtitle, isSound, verdict, sentences, figures, sections } = report;
  const body = h('div', { class: 'layout' }, [
    h('nav', { 'aria-label': 'Contents' }, [
      ...sections.map(({ title }, index) => h('a', { href: `#s${String(index + 1)}` }, [title])),
      '',
    ]),
    h('main', {}, [
      h('header', {}, [h('div', {}, [`${capitalised(kind)} `, h('b', {}, [name])]), h('div', {}, [subtitle])]),
      h('h1', { class: isSound ? undefined : 'unsound' }, [verdict]),
      h('p', {}, [sentences.join(' ')]),
      h(
        'div',
        { class: 'figures' },
        figures.map((figure) => figureTree(figure, sections)),
      ),
      ...sections.map((section, index) => sectionTree(section, index + 1, picture)),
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
