/** A virtual machine without a role and a host. */
import { expect, it } from 'vitest';
import { capacityRequest, findCapacity } from '../../src/analysis/capacity/more-machines';
import { exemptServices } from '../../src/analysis/failures/services';
import { canRunOutOfMemory } from '../../src/analysis/failures/tight-memory';
import { answerWithValue } from '../../src/analysis/questions/answers';
import { openGuesses } from '../../src/analysis/questions/guesses';
import { maintenanceView } from '../../src/presentation/maintenance/plan';
import { describeNothingToLose } from '../../src/presentation/no-services';
import { describeResult, statedResult } from '../../src/presentation/result/headline';
import { runToEnd } from '../../src/util/slices';
import { clusterOf, designOf, editedDesign } from '../support/design';
import { answersOf, capacityOf, maintenanceOf } from '../support/questions';
import { runOf } from '../support/result';
import { targetsVerdictOf } from '../support/targets';

function design(machine: string): string {
  return `cluster C { version = "2022"  domain_controllers = []  quorum { witness = "account" } }
    defaults { node { memory = 64GB  memory_reserve = 4GB } }  node A  node B
    group WEB { owner = A  virtual_machine WEB { memory = 40GB } }
    virtual_machine SQL { ${machine} }`;
}

it.each([
  ['memory = 8GB', ['SQL'], [], 2],
  ['memory = 48GB', ['SQL'], ['host'], 3],
  ['memory = 48GB  state = off', [], [], 2],
])('with “%s”, %j is not protected, %j is asked, and %i nodes are needed', (machine, names, asked, count) => {
  const cluster = clusterOf(design(machine));
  expect(exemptServices(cluster).map(({ name }) => name)).toEqual(names);
  expect(answersOf(cluster).ofSurvival.map(({ attribute }) => attribute)).toEqual(asked);
  expect(capacityOf(cluster).needed.count).toBe(count);
});

it('is tried on every node', () => {
  const text = design('memory = 48GB').replace('node A', 'node A { memory = 256GB }');
  expect(answersOf(clusterOf(text)).ofSurvival).toMatchObject([{ question: 'On which node does SQL run?' }]);
});

it('gets the node of the answer', () => {
  const before = designOf(design('memory = 48GB'));
  const answers = openGuesses(before.cluster, 'host').map((open) => answerWithValue(before, open, 'B'));
  const { cluster } = editedDesign(
    before,
    answers.flatMap((answer) => ('edits' in answer ? answer.edits : [])),
  );
  expect(cluster.virtualMachines.get('sql')?.values.host?.name).toBe('B');
});

it('leaves less memory for further virtual machines', () => {
  const moreBeside = (machine: string): number => {
    const own = designOf(design(machine));
    return runToEnd(findCapacity(own, capacityRequest(own.cluster, { vmMemory: 2 ** 32 }))).more;
  };
  expect(moreBeside('memory = 8GB')).toBe(moreBeside('memory = 8GB  state = off') - 2);
});

it('has unknown targets, and so has its application', () => {
  const { results } = targetsVerdictOf(`${design('memory = 8GB  tier = T')}
    tier T { rto = 1h }  application Shop { needs = SQL  tier = T }`);
  const rows = results.map(({ holder, status }) => `${holder.name} ${status}`);
  expect(new Set(rows)).toEqual(new Set(['Shop unknown', 'SQL unknown']));
});

it('is named by a run, and if nothing else runs', () => {
  const { notes } = describeResult(...runOf(design('memory = 8GB'), 'at 0s fail node B'));
  expect(notes).toMatchObject([{ text: 'This run leaves out SQL, which has neither a role nor a host.' }]);
  expect(describeNothingToLose(clusterOf('cluster C  virtual_machine SQL { memory = 8GB }')).sentence).toBe(
    'The design has neither a role nor a host for SQL.',
  );
});

it.each([
  ['WEB and SQL', '', 'amber', 'No outage, but SQL has neither a role nor a host', ['host']],
  ['WEB or SQL', '', 'green', 'No outage', []],
  ['WEB and SQL', 'state = off', 'amber', 'No outage, but Shop never runs', []],
])('an application that needs %s, with “%s”, makes a run %s', (needs, state, mark, headline, asked) => {
  const text = `${design(`memory = 8GB  ${state}`)}  application Shop { needs = ${needs} }`;
  expect(statedResult(...runOf(text, 'at 0s fail node B'))).toMatchObject({ mark, headline });
  expect(answersOf(clusterOf(text)).ofSurvival.map(({ attribute }) => attribute)).toEqual(asked);
});

it.each([
  [[21, 21], ['host']],
  [[11, 11, 11, 11], ['host']],
  [[8, 8], []],
])('several with %j GB are also tried on different nodes', (sizes, asked) => {
  const machines = sizes.map((gb, index) => `virtual_machine U${index} { memory = ${gb}GB }`);
  const nodes = design('memory = 1GB  state = off').replace('node A', 'node A { memory = 256GB }  node N');
  const { ofSurvival } = answersOf(clusterOf([nodes, ...machines].join('\n')));
  expect(ofSurvival.map(({ attribute }) => attribute)).toEqual(asked);
});

it.each([
  [8, false],
  [48, true],
])('with %i GB, the order of failovers can matter: %s', (gb, expected) => {
  expect(canRunOutOfMemory(clusterOf(design(`memory = ${gb}GB`)), ['node'], 1)).toBe(expected);
});

it.each([
  [64, 'No node works.'],
  [256, 'On at least one of them'],
])('beside a node with %i GB, the question says “%s”', (gb, expected) => {
  const text = design('memory = 48GB').replace('node A', `node A { memory = ${gb}GB }`);
  expect(answersOf(clusterOf(text)).ofSurvival[0]?.reason).toContain(expected);
});

it.each(['DC', 'SQL'])('is off during maintenance, which asks for its host, with the domain controller %s', (name) => {
  const cluster = clusterOf(`${design('memory = 8GB').replace('[]', () => `[${name}]`)}  server DC`);
  const { plan, questions } = maintenanceOf(cluster);
  const { state, detail } = maintenanceView(cluster, plan).verdict;
  expect(state).toBe('pending');
  expect(detail).toMatch(/^SQL is off while its node restarts\./);
  expect(questions.map(({ attribute }) => attribute)).toEqual(['host']);
});
