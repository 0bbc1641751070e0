import { describe, expect, it } from 'vitest';
import { designDoubts } from '../../src/analysis/verdict/doubts';
import { capacitySummary } from '../../src/presentation/capacity/verdict';
import { simulateSingleFaults } from '../../src/presentation/overview';
import { capacityVerdict, fitsRow } from '../../src/presentation/side-bar/verdicts';
import { runToEnd } from '../../src/util/slices';
import { designOf } from '../support/design';

const sound = `cluster C { version = "2022"  domain_controllers = [AD]  quorum { witness = "cloud" } }
node A { memory = 64GB }
node B { memory = 64GB }
server AD
tier T { rto = 1h }
group V { owner = A  tier = T  virtual_machine V { memory = 8GB } }
application Shop { needs = V }
`;
const ignored = 'group W { failback_window_start = 22  failback_window_end = 4  virtual_machine W { memory = 1GB } }\n';
const refused = 'group X { virtual_machine X { memory = 4GB  maximum_memory = 2GB } }\n';
const withoutHost = 'virtual_machine Y { memory = 1GB }\napplication Mail { needs = Y }\n';

function answersOf(text: string) {
  const design = designOf(text);
  const { sideBar, overview } = runToEnd(simulateSingleFaults(design));
  const { rows, applications = [] } = overview;
  return {
    doubts: designDoubts(design.cluster),
    sideBar: [...sideBar, capacityVerdict(runToEnd(capacitySummary(design.cluster)))],
    faultRows: [...rows, ...applications.flatMap((application) => application.rows)],
  };
}

describe('a design without a doubt', () => {
  it('has no row for one, and has green rows', () => {
    const { sideBar, faultRows } = answersOf(sound);
    expect(sideBar.map(({ key }) => key)).toEqual(['targets', 'tolerance', 'singlePoints', 'capacity']);
    expect(sideBar.map(({ tone }) => tone)).toContain('good');
    expect(faultRows.map(({ mark }) => mark)).toContain('green');
  });
});

// prettier-ignore
describe.each([
  ['an ignored value', ignored, 'The verdicts are in doubt', /^'failback_window_start = 22' is ignored\. /],
  ['an error', refused, 'Virtual machine X has an error', /^Virtual machine X has an error\. [^.]+\.$/],
  ['a machine without a host', withoutHost, 'Y has neither a role nor a host', /Mail cannot be tested without it\.$/],
  ['an error after milder doubts', ignored + withoutHost + refused, 'Virtual machine X has an error', /The design has \d other doubts\.$/],
])('a design with %s', (_, blocks, label, detail) => {
  it('has one row for its gravest doubt in the side bar, and no green verdict', () => {
    const { doubts, sideBar } = answersOf(sound + blocks);
    const [first, ...verdicts] = sideBar;
    expect(first).toMatchObject({ key: 'doubt', page: 'problems', tone: 'warning', label, description: '' });
    expect(first?.detail).toMatch(detail);
    expect(fitsRow([label])).toBe(true);
    expect(verdicts.map(({ key }) => key)).toEqual(['targets', 'tolerance', 'singlePoints', 'capacity']);
    expect(verdicts.map(({ tone }) => tone)).not.toContain('good');
    const shown = verdicts.flatMap((row) => [row, ...(row.rows ?? [])]).map((row) => `${row.label} ${row.description}`);
    for (const { summary } of doubts) expect(shown.join('\n').toLowerCase()).not.toContain(summary.toLowerCase());
  });

  it('has no row in If it fails that repeats a doubt or is green', () => {
    const { doubts, faultRows } = answersOf(sound + blocks);
    const marks = faultRows.map(({ mark }) => mark);
    expect(marks).toContain('none');
    expect(marks).not.toContain('green');
    const shown = faultRows.map((row) => `${row.text} ${row.detail}`);
    for (const { summary } of doubts) expect(shown.join('\n').toLowerCase()).not.toContain(summary.toLowerCase());
  });
});
