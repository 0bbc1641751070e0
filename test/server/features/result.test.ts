import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { outagePartsOf } from '../../../src/presentation/result/outages';
import { resultView, resultReport } from '../../../src/presentation/result/result';
import type { ResultView } from '../../../src/protocol/result';
import { inputOfScenario } from '../../../src/run/input';
import { simulate } from '../../../src/simulation/simulate';
import { headOf, machineGroup } from '../../simulation/support';
import { clusterOf } from '../../support/design';

function resultFor(text: string): ResultView {
  const cluster = clusterOf(text);
  const [scenario] = cluster.scenarios.all;
  if (!scenario) throw new Error('The design of the test has no scenario.');
  const run = simulate(cluster, inputOfScenario(scenario));
  return resultView(cluster, run, { run: 'r', session: 's' }, () => null);
}

const two = headOf({ nodes: 2 });
const crowded = [
  headOf({ nodes: 2, version: '2012R2' }),
  machineGroup({ name: 'ERP', group: 'owner = HV-01', memory: '24GB' }),
  machineGroup({ name: 'FILE', group: 'owner = HV-02', memory: '12GB' }),
].join('\n');

/** Two hosts with one virtual machine each, and a guest cluster of both virtual machines. */
const pair = (inside: string, run: string): string =>
  [
    headOf({ nodes: 2, version: '2012R2' }),
    machineGroup({ name: 'A', group: 'owner = HV-01' }),
    machineGroup({ name: 'B', group: 'owner = HV-02', machine: 'workload App { }' }),
    inside,
    `scenario "S" { ${run} }`,
  ].join('\n');
const database = (quorum: string): string =>
  `guest_cluster SQL { members = [A, B]  ${quorum}  group DB { owner = A  generic_service Engine } }`;
const witness = 'quorum { witness = "\\\\DC\\SQL" }';

const markdown = { format: 'markdown', origin: '' } as const;

describe('the result of a run', () => {
  it.each<readonly [string, string, boolean, string, string]>([
    [
      'nothing happened',
      `${two}\n${machineGroup({ name: 'VM1' })}\nscenario "S" { at 0s pause node HV-02 }`,
      true,
      'No outages',
      'There were no outages.',
    ],
    [
      'a failover without expectations',
      `${two}\n${machineGroup({ name: 'VM1', group: 'owner = HV-01' })}\nscenario "S" { at 0s fail node HV-01 }`,
      true,
      'Everything recovered',
      'VM1 was down for 1 min 26.5 s (moved to HV-02). Everything is available again at the end.',
    ],
    [
      'a role without virtual machines fails over',
      `${two}\ngroup FS { owner = HV-01  generic_service Files }\nscenario "S" { at 0s fail node HV-01 }`,
      true,
      'Everything recovered',
      'FS was down for 7 s (moved to HV-02). Everything is available again at the end.',
    ],
    [
      'an expectation that failed: it waited until its host was back',
      `${crowded}\nscenario "S" { at 0s fail node HV-01\n  expect ERP online within 3m\n  at 30m repair node HV-01\n}`,
      false,
      'The expectation failed',
      'ERP was down for 31 min 21.5 s (waited for memory, then restarted on the same node). Everything is available again at the end.',
    ],
    [
      'expectations that came true although something is down',
      `${crowded}\nscenario "S" { at 0s fail node HV-01\n  expect FILE online\n  expect ERP offline\n}`,
      true,
      'Both expectations passed',
      'ERP is down at the end of the run.',
    ],
    [
      'no quorum is left',
      `${two}\n${machineGroup({ name: 'VM1', group: 'owner = HV-01' })}\nscenario "S" { at 0s fail witness\n  at 0s fail node HV-01 }`,
      false,
      'The cluster stopped',
      'VM1 is down at the end of the run.',
    ],
    [
      'a guest cluster without a witness loses quorum with one host',
      pair(database(''), 'at 0s fail node HV-01'),
      false,
      'SQL was unavailable',
      'SQL was down for 1 min 39.5 s (lost quorum) and A for 1 min 37.5 s. Everything is available again at the end.',
    ],
    [
      'a guest cluster with a witness fails over',
      pair(database(witness), 'at 0s fail node HV-01'),
      true,
      'SQL failed over',
      'SQL was down for 13 s and A for 1 min 37.5 s. Everything is available again at the end.',
    ],
    [
      'a guest cluster does not come back',
      pair(database(''), 'at 0s fail disk "A disk"'),
      false,
      '1 virtual machine and 1 guest cluster down at the end',
      'A and SQL are down at the end of the run.',
    ],
    [
      'an NLB cluster has too few hosts for a time',
      pair('nlb_cluster Web { members = [A, B]  minimum = 2 }', 'at 0s fail node HV-01'),
      false,
      'Web was unavailable',
      'Web was down for 1 min 42.5 s (too few hosts) and A for 1 min 37.5 s. Everything is available again at the end.',
    ],
    [
      'a virtual machine is left on its silent host for the resiliency period',
      `${headOf({ nodes: 3, version: '2022' })}\n${machineGroup({ name: 'VM1', group: 'owner = HV-01' })}\nscenario "S" { at 0s isolate node HV-01 }`,
      true,
      'Everything recovered',
      'VM1 was down for 5 min 21.5 s (unmonitored, then moved to HV-02). Everything is available again at the end.',
    ],
    [
      'an application stays down in a virtual machine that runs',
      pair('', 'at 0s fail workload App'),
      false,
      '1 workload down at the end',
      'App is down at the end of the run.',
    ],
    [
      'an application is not counted besides its virtual machine',
      pair('', 'at 0s fail disk "B disk"'),
      false,
      '1 virtual machine down at the end',
      'B is down at the end of the run.',
    ],
  ])('%s', (_, text, good, title, sentence) => {
    expect(resultFor(text).verdict).toEqual({ good, title, sentence });
  });

  it('separates the time waiting for memory from the time failing over', () => {
    const { outages, wait, unharmed, metrics } = resultFor(
      `${crowded}\nscenario "S" { at 0s fail node HV-01\n  at 30m repair node HV-01\n}`,
    );
    expect(outages.map(({ name, memory }) => [name, memory])).toEqual([['ERP', '24 GB']]);
    expect(outages[0]?.bars.map(({ waiting }) => waiting)).toEqual([false, true, false]);
    expect(wait?.title).toBe('Initially rejected nodes for ERP');
    expect(wait?.candidates.map(({ node, rule }) => `${node} ${rule}`)).toEqual([
      'HV-01 rejected: down',
      'HV-02 rejected: memory, 6.1 GB short',
    ]);
    expect(unharmed).toBe(1);
    expect(metrics.map(({ value }) => value)).toContain('1');
  });

  it.each([
    ['the hosts, although an NLB cluster is faster', 'fail node HV-01', '10.0 s', /^HV-01 missed 10 heartbeats/],
    ['an NLB cluster if the hosts do not react', 'offline group A', '5.0 s', /^NLB cluster Farm converges/],
    ['an NLB cluster before a later move', 'offline group A\n at 1h move group B', '5.0 s', /^NLB cluster Farm/],
    ['nobody', 'pause node HV-01', '–', /^No membership changed/],
  ])('counts the time until a failure is detected by %s', (_, action, value, why) => {
    const { metrics } = resultFor(pair('nlb_cluster Farm { members = [A, B] }', `at 0s ${action}`));
    expect(metrics[2]).toMatchObject({ value, why: expect.stringMatching(why) as string });
  });

  it.each([
    ['fail node HV-01', ['ERP.', 'ERP.']],
    ['pause node HV-01', ['No running VM was interrupted.', 'Every VM that should run is running.']],
  ])('names the virtual machines behind its key numbers: %s', (action, expected) => {
    const { metrics } = resultFor(`${crowded}\nscenario "S" { at 0s ${action} }`);
    expect([metrics[0]?.why, metrics[3]?.why]).toEqual(expected);
  });

  it('property: the parts of an outage follow each other and cover it', () => {
    const time = fc.nat(1000);
    const window = fc.tuple(time, fc.nat(1000)).map(([from_ms, length]) => ({ from_ms, to_ms: from_ms + length + 1 }));
    fc.assert(
      fc.property(window, fc.array(window, { maxLength: 5 }), (outage, waits) => {
        const sorted = waits.toSorted((one, other) => one.from_ms - other.from_ms);
        const parts = outagePartsOf(outage, sorted);
        expect(parts[0]?.from_ms).toBe(outage.from_ms);
        expect(parts.at(-1)?.to_ms).toBe(outage.to_ms);
        parts.slice(1).forEach((part, index) => expect(part.from_ms).toBe(parts[index]?.to_ms));
      }),
    );
  });

  it('names the assumptions of the run and their sections of the manual', () => {
    const result = resultFor(
      `${two}\n${machineGroup({ name: 'VM1', group: 'owner = HV-01' })}\nscenario "S" { at 0s fail node HV-01 }`,
    );
    expect(result.assumptions.map(({ page }) => page)).toContain('simulation.md#node-failure');
    expect(resultReport(result, undefined, markdown)).toMatch(
      /## Assumptions\n\n- Missed .+ \(manual: simulation\.md#node-failure\)\n/,
    );
  });

  it('closes the empty table of contents of its HTML report', () => {
    const result = { ...resultFor(`${two}\nscenario "S" { at 0s fail node HV-01 }`), assumptions: [] };
    expect(resultReport(result, undefined, { format: 'html', origin: '' })).toContain('"Contents"></nav>');
  });

  it('escapes Markdown in names when it is written as a report', () => {
    const name = 'A | <b>*x*</b> [l](u)';
    const text = `${two}\n${machineGroup({ name: 'VM1', group: 'owner = HV-01' })}\nscenario "${name}" { at 0s fail node HV-01 }`;
    const report = resultReport(resultFor(text), undefined, markdown);
    expect(report.split('\n')[0]).toBe('# A \\| \\<b\\>\\*x\\*\\</b\\> \\[l\\]\\(u\\): simulation report');
    expect(report).toContain('| VM1 | 4 GB | 1 min 26.5 s | moved to HV-02 |');
    const page = resultReport(resultFor(text), undefined, { format: 'html', origin: '' });
    expect(page).toContain('Simulation report <b>A | &lt;b&gt;*x*&lt;/b&gt; [l](u)</b>');
    expect(page).toMatch(/<style>[^<]+<\/style>/);
  });
});
