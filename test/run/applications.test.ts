import { timelineRows } from '../../src/presentation/timeline/rows';
import { historyOf } from '../../src/run/history';
import { observedState } from '../../src/run/observed';
import { runToEnd } from '../../src/util/slices';
import { expect, it } from 'vitest';
import { runOf } from '../support/result';
import { clinic, harbor, roleWithMachine } from '../support/targets';

const guest =
  'guest_cluster Pair { members = [FE1, FE2]  quorum { witness = "pair" }  group Queue { owner = FE1  generic_service Broker } }';
const design = `${clinic}${guest}\n${roleWithMachine('Spare', 'owner = A', 'One', 'state = off')}\n`;

// prettier-ignore
it.each<readonly [needs: string, actions: string, seconds: readonly (readonly [number, number | null])[]]>([
  ['FE1 or FE2', 'at 0s fail node A', []],
  ['FE1 and FE2', 'at 0s fail node A', [[0, 341]]],
  ['SQL', 'at 0s fail node C', [[0, 521]]],
  ['Charts', 'at 10s fail workload Charts', [[10, null]]],
  ['Records', 'at 0s fail disk Two', [[0, null]]],
  ['FE1 or FE2', 'at 0s crash virtual_machine FE1; at 30s crash virtual_machine FE2', [[30, 81]]],
  ['FE1 and FE2', 'at 0s crash virtual_machine FE1; at 100s crash virtual_machine FE2', [[0, 81], [100, 181]]],
  ['Lab', 'at 5s fail server Lab; at 50s repair server Lab', [[5, 50]]],
  ['Queue', 'at 0s fail node B', []],
  ['Queue', 'at 0s fail storage Array', [[0, null]]],
  ['FE1 or Spare', 'at 0s fail node A', [[0, 341]]],
  ['Spare', 'at 20s start virtual_machine Spare', [[0, 100]]],
  ['FE1 or App', 'at 0s fail server Lab', [[0, null]]],
])('an application that needs %s, %s', (needs, actions, seconds) => {
  const [, run] = runOf(`${design}application App { needs = ${needs} }`, actions);
  const own = run.outages.filter(({ subject }) => subject.name === 'App');
  expect(own.map(({ from_ms, to_ms }) => [from_ms / 1000, to_ms && Math.round(to_ms / 1000)])).toEqual(seconds);
});

it('a long chain of applications is followed to its end', () => {
  const chain = Array.from({ length: 5000 }, (_, at) => `application P${at} { needs = P${at + 1} and P${at + 1} }`);
  const [, run] = runOf(`${clinic}${chain.join('\n')}\napplication P5000 { needs = SQL }`, 'at 0s fail node C');
  expect(run.outages.find(({ subject }) => subject.name === 'P0')?.to_ms).toBe(520_500);
});

const forced = 'at 0s fail site Dock; at 20m force failover of Far to High';
const cut = 'at 0s disconnect site Dock from site Hill';
const withDatabase = (mode: string): string =>
  `${harbor}group DB { owner = D1  availability_group AG { replica d1 { mode = ${mode} }  replica h1 } }`;
const designs = {
  database: withDatabase('synchronous'),
  asynchronousPrimary: withDatabase('asynchronous'),
  clinic,
  harbor,
  either: harbor.replace('GATE and LOGS', 'GATE or LOGS'),
  guests:
    clinic +
    guest.replace(
      'generic_service Broker',
      'availability_group AG { replica FE1  replica FE2 { mode = asynchronous } }',
    ),
  remote: `${harbor}server Left { site = Dock }\nserver Right { site = Hill }\napplication L { needs = Left }\napplication R { needs = Left and Right }\napplication Alone { needs = Right }`,
  third: `${harbor}site Town\nserver Pay { site = Town }\napplication Till { needs = GATE and Pay }`,
  nested: `${harbor}site Town\nserver Pay { site = Town }\napplication Card { needs = Pay }\napplication Till { needs = GATE and Card }`,
  guestRole: `${harbor}site Town\nserver Pay { site = Town }\napplication Till { needs = Queue and Pay }
${guest}\nvirtual_machine FE1 { host = D1  memory = 1GB }\nvirtual_machine FE2 { host = H1  memory = 1GB }`,
  keyword: clinic + roleWithMachine('application', 'owner = B', 'One'),
  unnamed: `${clinic}virtual_machine Old { host = A  memory = 1GB }`,
};

it.each<readonly [keyof typeof designs, string, string, boolean]>([
  ['clinic', 'at 0s fail node A', 'no outage of Records', true],
  ['clinic', 'at 0s fail node A', 'Records serving always', true],
  ['clinic', 'at 0s fail node C', 'Records serving within 9m', true],
  ['clinic', 'at 0s fail node C', 'Records serving within 8m', false],
  ['clinic', 'at 0s fail node C', 'Records down at 1m', true],
  ['clinic', 'at 0s fail node C', 'outage of application Records below 8m', false],
  ['clinic', 'at 0s fail node C', 'no data loss', true],
  ['clinic', 'at 0s fail disk One', 'no data loss', false],
  ['clinic', 'at 0s fail disk One', 'no data loss of Records', true],
  ['clinic', 'at 0s fail disk Two', 'no data loss of Charts', false],
  ['clinic', 'at 0s fail disk Two; at 1h repair disk Two', 'no data loss', true],
  ['clinic', 'at 0s fail node C', 'no data loss of node A', false],
  ['remote', cut, 'no outage of L', true],
  ['remote', cut, 'R serving at 10m', false],
  ['remote', cut, 'no outage of Alone', true],
  ['remote', `${cut}; at 5m connect site Dock to site Hill`, 'R serving at 10m', true],
  ['remote', 'at 0s partition [D1, D2] from [H1, H2]', 'R serving at 10m', false],
  ['remote', 'at 0s partition [D1, D2, H1] from [H2]', 'no outage of R', true],
  ['remote', `${cut}; at 10m fail site Dock`, 'R serving at 20m', false],
  ['third', 'at 0s disconnect site Dock from site Town', 'Till serving at 10m', false],
  ['third', 'at 0s disconnect site Hill from site Town', 'no outage of Till', true],
  [
    'third',
    'at 0s disconnect site Dock from site Town; at 5s connect site Dock to site Town',
    'no outage of Till',
    false,
  ],
  ['third', 'at 0s disconnect site Dock from site Town; at 1m fail site Dock', 'Till serving at 20m', true],
  ['nested', 'at 0s disconnect site Dock from site Town', 'Till serving at 10m', false],
  ['guestRole', 'at 0s disconnect site Dock from site Town', 'Till serving at 10m', false],
  ['guestRole', 'at 0s disconnect site Hill from site Town', 'no outage of Till', true],
  ['keyword', 'at 0s fail node A', 'no outage of application always', true],
  ['unnamed', 'at 0s fail disk One', 'no data loss of Old', false],
  ['unnamed', 'at 0s fail node A', 'no data loss of Old', false],
  ['guests', 'at 0s fail disk One', 'no data loss of Queue', false],
  ['guests', 'at 0s fail disk Two', 'no data loss of Queue', true],
  ['harbor', forced, 'no data loss of GATE', true],
  ['harbor', forced, 'no data loss of group LOGS', false],
  ['harbor', forced, 'no data loss of Records', false],
  ['either', forced, 'no data loss of Records', true],
  ['harbor', 'at 0s fail site Dock', 'no data loss of LOGS', false],
  ['harbor', `${cut}; at 5h fail site Dock`, 'no data loss of GATE', false],
  ['harbor', `${cut}; at 5h fail site Hill`, 'no data loss', true],
  ['harbor', `${cut}; at 1h connect site Dock to site Hill; at 5h fail site Dock`, 'no data loss of GATE', true],
  [
    'harbor',
    'at 0s fail storage Low; at 1h fail storage High; at 2h repair storage Low',
    'no data loss of GATE',
    false,
  ],
  ['database', 'at 0s fail node D1', 'no data loss of DB', true],
  ['database', `${cut}; at 5h fail site Dock`, 'no data loss of DB', false],
  ['database', 'at 0s fail node D1; at 1h fail node H1; at 2h repair node D1', 'no data loss of DB', false],
  ['asynchronousPrimary', 'at 0s fail node D1', 'no data loss of DB', false],
])('%s, %s: expect %s is %s', (name, actions, expectation, passed) => {
  expect(runOf(designs[name], `${actions}; expect ${expectation}`)[1].verdicts).toMatchObject([{ passed }]);
});

it('the time line marks who may lose data', () => {
  const rows = runToEnd(timelineRows(...runOf(harbor, forced)));
  expect(rows.filter(({ mayLoseData }) => mayLoseData).map(({ name }) => name)).toEqual(['Records', 'LOGS']);
});

it.each([
  ['Lab', 'at 0s fail server Lab; at 0s fail node A; at 1h repair server Lab; at 1h repair node A'],
  ['Queue', 'at 0s fail node A'],
  ['FE2 and FE1', 'at 0s fail storage Array; at 1m repair storage Array'],
  ['FE1 or FE2', 'at 0s fail storage Array; at 1m repair storage Array'],
])('an application that needs %s changes at the same event as its members, %s', (needs, actions) => {
  const [cluster, run] = runOf(`${design}application App { needs = ${needs} }`, actions);
  const own = run.outages.filter(({ subject }) => subject.name === 'App');
  const steps = run.events.map(({ id }) => id);
  const down = steps.filter(
    (step) => observedState(cluster, historyOf(run).at(step), { kind: 'application', name: 'App' }) === 'down',
  );
  expect(down).not.toEqual([]);
  expect(
    steps.filter((step) => own.some(({ began, ended }) => (began ?? 0) <= step && step < (ended ?? Infinity))),
  ).toEqual(down);
});
