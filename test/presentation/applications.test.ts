import { describe, expect, it } from 'vitest';
import { faultsKey, possibleFaults } from '../../src/analysis/failures/faults';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { planMaintenance } from '../../src/analysis/maintenance/planner';
import { findRecovery } from '../../src/analysis/recovery/recovery';
import { runResult } from '../../src/analysis/result/result';
import { scenarioStatements } from '../../src/analysis/result/scenario';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { reportedFailures } from '../../src/analysis/report/failures';
import { layOut } from '../../src/cli/terminal/layout';
import { replayedRun } from '../../src/interchange/hatrace/replay';
import { savedTrace } from '../../src/interchange/hatrace/write';
import { resultToJson } from '../../src/interchange/run-json';
import { cardOf } from '../../src/presentation/grid/card';
import { maintenanceText } from '../../src/presentation/maintenance/text';
import { simulateSingleFaults } from '../../src/presentation/overview';
import { describeApplicationsAt } from '../../src/presentation/result/applications';
import { downtimeRows } from '../../src/presentation/downtime/rows';
import { describeResult } from '../../src/presentation/result/headline';
import { timelineRows } from '../../src/presentation/timeline/rows';
import { describePhases } from '../../src/presentation/timeline/story';
import { lastingLossesSection } from '../../src/presentation/tolerance/report';
import { noRecovery } from '../../src/presentation/report/recovery';
import { runToEnd } from '../../src/util/slices';
import { clusterOf, designOf } from '../support/design';
import { cardIn, cellIn, gridViewOf } from '../support/grid';
import { runOf } from '../support/result';
import { clinic, harbor, roleWithMachine } from '../support/targets';

const withLab = `${clinic}application Tests { needs = Lab }`;
const withOff = `${clinic}${roleWithMachine('Spare', 'owner = A', 'One', 'state = off')}\napplication Old { needs = Spare }`;
const withWeb = `${clinic}${roleWithMachine('IIS', 'owner = C', 'One')}\napplication Web { needs = IIS }`;
const automatic = harbor.replace('lag = 7m', 'failover_mode = automatic');
const bothCrash = 'at 0s crash virtual_machine FE1;at 40s crash virtual_machine FE2';
const labPause = 'at 0s fail server Lab;at 10m repair server Lab';

describe('applications in a run', () => {
  // prettier-ignore
  it.each([
    ['at 0s fail node C', clinic, 'green', 'Records is back after 8 min 41 s', 'SQL starts'],
    ['at 0s fail node A', clinic, 'green', 'Records keeps running', 'FE1 is back after 5 min 41 s.'],
    ['at 0s fail node C', withOff, 'amber', 'Records is back after 8 min 41 s', 'SQL starts'],
    ['at 0s fail node C', `${clinic}application Web { needs = SQL }`, 'green', 'Records and Web are back after 8 min 41 s', 'SQL starts'],
    ['at 0s fail node C', withWeb, 'green', 'Records and Web are back after outages of up to 8 min 41 s', 'SQL starts'],
    [bothCrash, clinic, 'green', 'Records is back after 40.5 s', 'FE1 starts'],
    ['at 0s fail server Lab', clinic, 'green', 'No outage', 'Every role kept running.'],
    ['at 0s fail server Lab', withLab, 'red', 'Tests stays down', 'It lacks Lab.'],
    ['at 0s fail disk One', clinic, 'red', 'Records keeps running, but FE1 stays down', 'Disk One is unavailable.'],
    ['at 0s fail disk Two', clinic, 'red', 'Records stays down', 'It lacks SQL. FE2 and SQL stay down.'],
    ['at 0s fail node A;expect no outage of FE1', clinic, 'amber', 'Records keeps running, but the expectation failed', 'Expected'],
    ['at 0s fail site Dock', harbor, 'red', 'Records stays down until an administrator acts. Data may be lost', 'Records lacks LOGS.'],
    ['at 0s fail site Dock', automatic, 'amber', 'Records is back after 5 min 41 s. Data may be lost in Records and LOGS', 'Far failed over'],
  ])('lead the result, also a saved one: %s', (statements, design, mark, headline, sentence) => {
    const [cluster, run] = runOf(design, statements);
    const words = describeResult(cluster, run, findRecovery(cluster, run));
    expect(words).toMatchObject({ mark, headline });
    const downtime = downtimeRows(cluster, run);
    expect([words.sentence, ...downtime.rows.map(({ title }) => title)].join()).toContain(sentence);
    expect(downtimeRows(cluster, replayedRun(savedTrace(cluster, run, ''), cluster, true))).toEqual(downtime);
    expect(describeResult(cluster, replayedRun(savedTrace(cluster, run, ''), cluster, true))).toEqual(describeResult(cluster, run));
  });

  it('say only once that an administrator has to act', () => {
    const design = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 32GB }
node B { memory = 32GB }
node C { memory = 24GB }
group DB { owner = A  virtual_machine DB { memory = 20GB } }
group WEB { owner = C  virtual_machine WEB { memory = 4GB } }
application Shop { needs = DB }
group BI { owner = B  virtual_machine BI { memory = 20GB } }
`;
    const [cluster, run] = runOf(design, 'at 0s fail node A');
    const words = describeResult(cluster, run, findRecovery(cluster, run));
    expect(words.headline).toBe('Shop stays down until an administrator acts');
    expect(words.sentence).toMatch(/^It lacks DB\. No node has enough free memory/);
  });

  it.each([
    ['at 0s fail disk Two', clinic, { stays_down: ['FE2', 'SQL'], applications_down: ['Records'] }],
    ['at 0s fail site Dock', automatic, { stays_down: [], may_lose_data: ['Records', 'LOGS'] }],
  ])('are apart from the services in JSON: %s', (statements, design, expected) => {
    expect(resultToJson(runResult(...runOf(design, statements)), { headline: '', mark: 'none' })).toMatchObject(
      expected,
    );
  });

  it.each([
    ['at 0s fail node C', 'C loses power: SQL stops, and Records with it.'],
    ['at 0s fail disk Two', 'Records is down.'],
    [labPause, 'Lab fails: Tests is down.'],
    ['at 0s fail node C;at 20m repair node C', 'Charts has started: Records is available again.'],
  ])('are in the phases: %s', (statements, text) => {
    const phases = describePhases(...runOf(withLab, statements));
    expect(phases.map(({ headline, sentence }) => `${headline}: ${sentence}`).join('\n')).toContain(text);
  });

  it.each([
    ['at 0s fail node C', 'expect outage of Records below 9m', true],
    ['at 0s fail node A', 'expect no outage of Records', true],
    [labPause, 'expect all services serving always', true],
    ['at 0s fail server Lab', 'expect Tests serving  # fails until the design prevents this outage', false],
  ])('are expected in its scenario: %s', (statements, line, passes) => {
    const lines = scenarioStatements(...runOf(withLab, statements));
    expect(lines).toContain(line);
    expect(runOf(withLab, lines.join(';'))[1].verdicts.every(({ passed }) => passed)).toBe(passes);
  });

  it('do not wait for themselves', () => {
    const [first] = describePhases(...runOf(`${clinic}application Portal { needs = Records }`, 'at 0s fail node C'));
    expect(first?.sentence).toBe('SQL stops, and Records and Portal with it.');
  });

  it('are only not tested in the time line if they need what is not tested', () => {
    const design = `${withLab.replace('kind = sas', 'kind = iscsi')}\nnetwork Other { role = none }`;
    const rows = runToEnd(timelineRows(...runOf(design, 'at 0s fail network Other')));
    expect(rows.filter(({ kind }) => kind === 'application')).toMatchObject([
      { name: 'Records', outage: 'not tested' },
    ]);
  });
});

describe('applications in tables', () => {
  it('make a server a single point of failure, unless they are down anyway', () => {
    const design = designOf(`${withLab}
virtual_machine Old { host = A  memory = 1GB  state = off }
application Archive { needs = Old }`);
    const failures = runToEnd(reportedFailures(new FailureSimulator(design.cluster)));
    const [table] = lastingLossesSection(design, failures, noRecovery).tables;
    expect(
      table?.rows.filter((_, index) => table.details?.[index]?.[0] === 'single point of failure').map(([name]) => name),
    ).toEqual(['Storage Array', 'Network LAN', 'Server Lab']);
    expect(runToEnd(simulationFindings(design, [])).map(({ message }) => message)).toContain(
      'Server Lab is a single point of failure: if it fails, Tests stays down.',
    );
  });

  it('report such a server, and not its rack as well', () => {
    const findings = runToEnd(
      simulationFindings(designOf(`${withLab.replace('Lab {', 'Lab { rack = Far')}\nrack Far`), []),
    );
    expect(findings.map(({ message }) => message).filter((text) => text.endsWith('Tests stays down.'))).toEqual([
      'Server Lab is a single point of failure: if it fails, Tests stays down.',
    ]);
  });

  it('are not followed by services that are back at the same time', () => {
    const design = `${clinic.replace(/^application .*$/gm, '')}\napplication Front { needs = FE1 }`;
    const { rows } = runToEnd(simulateSingleFaults(designOf(design))).overview;
    expect(rows.map(({ text }) => text)).toContain('Front is back after 5 min 41 s');
  });

  it('lead the rows of If it fails, and have their own, also in the report', () => {
    const { rows, applications = [] } = runToEnd(simulateSingleFaults(designOf(withLab))).overview;
    expect(rows.map(({ label, outcome, text }) => `${label} ${outcome}: ${text}`)).toEqual(
      expect.arrayContaining([
        'Array staysDown: Records stays down; all 3 VMs stay down',
        'Lab staysDown: Tests stays down',
        'C interrupted: Records is back after 8 min 41 s; SQL is back after 5 min 41 s',
      ]),
    );
    const own = applications[0]?.rows ?? [];
    expect(own.map(({ text }) => text)).toEqual([
      'Records stays down',
      'Records is back after 8 min 41 s',
      'No outage',
    ]);
    expect(own[1]?.action).toBe('0s fail node C');
    expect(own.at(-1)?.label).toMatch(/ or \d+ more$/);
  });

  it('have the first rows of the grid', () => {
    expect(gridViewOf(withLab).rows.map(({ label }) => label)).toEqual(['Records', 'Tests']);
  });

  it.each([
    ['an administrator', harbor, '7m'],
    ['the cluster', automatic, '?'],
  ])('show who loses data if %s fails over', (_, design, text) => {
    const grid = gridViewOf(design);
    expect(['Records', 'LOGS', 'GATE'].map((row) => cellIn(grid, row, 'Dock').dataLoss.text)).toEqual([text, text, '']);
    expect(cellIn(grid, 'Records', 'Dock').downtime.tone).not.toBe('green');
  });

  it.each([
    ['application records', 'expect outage of application Records below 10m'],
    ['virtual_machine sql', 'expect outage of workload Charts below 10m'],
  ])('get a card for two failures that each take an alternative: %s', (service, expectation) => {
    const cluster = clusterOf(clinic.replace(' and SQL', ''));
    const card = runToEnd(cardOf(cluster, { service, column: faultsKey(possibleFaults(cluster, ['disk'])) }));
    expect(card?.title).toMatch(/One and .*Two .* cannot be recovered/);
    expect(card?.scenario).toContain(expectation);
  });

  it('have a single point of failure if a server alone stops one', () => {
    const { fixes } = cardIn(withLab, 'Tests', 'Lab');
    expect(fixes).toEqual([{ action: 'acceptPoint', kind: 'server', name: 'Lab' }]);
  });

  it('lead a maintenance plan', () => {
    const cluster = clusterOf(withLab.replace('priority = high', 'priority = low'));
    const plan = runToEnd(planMaintenance(cluster, { order: undefined, update_ms: 600_000 }));
    expect(layOut(maintenanceText(cluster, { plan, questions: [] }))).toMatch(
      /\nRecords is interrupted twice for .+\.\nTests keeps running\.\n\n.*\n +Records +22:/,
    );
  });
});

it('an application is back with its resource until a failure at the same instant', () => {
  const design = `cluster C { quorum { witness = "cloud" } }  node A  node B
group G { owner = A  generic_service S }
application Shop { needs = S }`;
  const back_ms = runOf(design, 'at 0s fail node A')[1].outages[0]?.to_ms ?? 0;
  const [cluster, run] = runOf(design, `at 0s fail node A;at ${back_ms}ms fail node B`);
  const second = run.events.findLast(({ kind }) => kind === 'action')?.id ?? 0;
  expect(describeApplicationsAt(cluster, run, second - 1)).toBe('');
});
