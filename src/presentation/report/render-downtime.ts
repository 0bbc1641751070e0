/** *Where the time goes* in a saved simulation report: bars in HTML, and a table in Markdown. */
import { element as h, type Tree } from '../../diagram/paint/tree';
import type { DowntimeView } from '../../protocol/result';
import { present } from '../../util/arrays';
import { downtimeTitle } from '../downtime/rows';
import { reportSection, type ReportSection } from './document';

function percent(share: number): string {
  return `${(100 * share).toFixed(1)}%`;
}

function formatSettings({ settings }: DowntimeView['parts'][number]): string {
  return settings.map(({ text }) => text).join(', ');
}

export function downtimeTree({ lead, rto, parts }: DowntimeView): Tree {
  const rows = parts.map((part, index) =>
    h('li', { class: part.isLongest ? 'longest' : undefined }, [
      h('span', {}, [part.title]),
      h('span', { class: 'track' }, [
        h('span', { class: 'share', style: `left: ${percent(part.start)}; width: ${percent(part.share)}` }, ['']),
        ...present(rto).map(({ at, text }) =>
          h('span', { class: 'rto', style: `left: ${percent(at)}` }, [index === 0 ? h('small', {}, [text]) : '']),
        ),
      ]),
      h('span', { class: 'number' }, [part.time]),
      h('small', {}, [formatSettings(part)]),
    ]),
  );
  return h('div', { class: 'downtime' }, [
    ...(lead ? [h('p', {}, [lead])] : []),
    h('ul', { 'aria-label': downtimeTitle }, rows),
  ]);
}

export function downtimeTable({ lead, parts }: DowntimeView): ReportSection {
  const rows = parts.map((part) => [part.title, part.time, formatSettings(part)]);
  return reportSection(downtimeTitle, { lead, tables: [{ head: ['Part', 'Time', 'Setting'], numbers: [1], rows }] });
}
