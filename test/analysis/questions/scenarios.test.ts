// @module-tag slow

import { describe, expect, it } from 'vitest';
import { verdictForSimulation } from '../../../src/analysis/result/verdict';
import { runScenario } from '../../../src/analysis/scenarios';
import { scenarioQuestionViews } from '../../../src/presentation/questions/scenarios';
import { scenarioVerdict } from '../../../src/presentation/side-bar/verdicts';
import { runToEnd } from '../../../src/util/slices';
import { run } from '../../cli/run';
import { clusterOf } from '../../support/design';
import { guessingDesign } from '../../support/questions';
import { runOf } from '../../support/result';

const withScenario = (design: string, expectation: string, action = 'fail node E'): string =>
  `${design}scenario Loss {\n  at 0s ${action}\n  expect ${expectation}\n}\n`;

function questionsOf(text: string) {
  const cluster = clusterOf(text);
  return cluster.scenarios.all.flatMap((scenario) => {
    const attempt = runScenario(cluster, scenario);
    if ('refused' in attempt) throw new Error(attempt.refused);
    return runToEnd(scenarioQuestionViews(cluster, attempt.run));
  });
}

const usual = guessingDesign();
const named = `cluster C { version = "2022" }  defaults { node { memory = 64GB } }  node A  node B  node D
  group Files { owner = A  ip_address IP  network_name FS { depends_on = IP } }
  group DC { owner = B  virtual_machine DC { memory = 4GB  boot_time = 1m } }\n`;
const shareWitness = guessingDesign({ witness: '//Files/Witness' });
const unplaced = usual.replaceAll(/(\/24") {2}site = \w+/g, '$1');

describe('the open questions of a scenario', () => {
  // prettier-ignore
  it.each([
    ['enough to spare', withScenario(usual, 'all services serving within 1h'), []],
    ['full nodes', withScenario(guessingDesign({ nodeGb: 43 }), 'all services serving within 1h'), ['memory_reserve']],
    ['a short limit for a virtual machine', withScenario(usual, 'outage of WEB below 7m'), ['boot_time']],
    ['a stated boot time', withScenario(guessingDesign({ machine: 'boot_time = 1m' }), 'outage of WEB below 7m'), []],
    ['a name that changes its subnet', withScenario(usual, 'outage of AG below 5m'), ['reconnect_time']],
    ['a virtual machine that changes its subnet', withScenario(guessingDesign({ reconnect: '' }), 'outage of WEB below 1h'), ['reconnect_time']],
    ['no listed domain controller', withScenario(guessingDesign({ listsDomain: false }), 'cluster running'), ['domain_controllers']],
    ['no listed domain controller, if the other node fails', withScenario(guessingDesign({ listsDomain: false }), 'cluster running', 'fail node W'), ['domain_controllers']],
    ['a node that is repaired', withScenario(usual, 'node E up within 2m', 'fail node E\n  at 1h repair node E'), ['boot_time']],
    ['a server that is repaired', withScenario(`${usual}server NAS\napplication Files { needs = NAS }\n`, 'outage of Files below 62m', 'fail server NAS\n  at 1h repair server NAS'), ['boot_time']],
    ['a name that waits for a virtual machine', withScenario(guessingDesign({ listsDomain: false, name: 'reconnect_time = 0s' }).replace('"account"', '"//NAS/W"  local_account = true'), 'outage of AG below 3m'), ['domain_controllers']],
    ['a name that has moved to the node of a virtual machine', withScenario(named, 'outage of Files below 2m', 'move group Files to B\n  at 10m fail node B'), ['domain_controllers']],
    ['a witness share, if the first site fails', withScenario(shareWitness, 'cluster running', 'fail site East'), ['witness_site']],
    ['a witness share, if the second site fails', withScenario(shareWitness, 'cluster running', 'fail site West'), ['witness_site']],
    ['subnets without a site', withScenario(unplaced, 'outage of AG below 1h'), ['site']],
    ['subnets without a site, if nothing moves', withScenario(unplaced, 'no outage of AG', 'fail witness'), []],
    ['an expectation that fails', withScenario(guessingDesign({ nodeGb: 43 }), 'no outage of WEB'), []],
  ])('with %s', (_, text, asked) => {
    expect(questionsOf(text).map(({ attribute }) => attribute)).toEqual(asked);
  });

  const asking = withScenario(usual, 'outage of WEB below 7m');

  it.each([
    [
      ['test', '-', '--strict'],
      /\n[√!×] passed: Loss\n {2}Open question: How long .* “expect outage of WEB below 7m” would fail/,
    ],
    [['test', '-', '--format', 'json'], /"open_questions":\[\{"attribute":"boot_time"/],
    [['test', '-', '--reporter', 'junit'], /Open question: How long/],
    [['simulate', '-', '--scenario', 'Loss'], /Open questions:\n {2}- How long/],
    [['simulate', '-', '--scenario', 'Loss', '--format', 'json'], /"attribute":"boot_time"/],
    [['export', '-', '--to', 'markdown'], /“Loss”: Open question: How long/],
  ])('are printed by %j, which succeeds', async (call, expected) => {
    const { stdout, status } = await run(call, asking);
    expect(stdout).toMatch(expected);
    expect(status).toBe(0);
  });

  it('make its row in the side bar amber', () => {
    const questions = questionsOf(asking);
    const { mark } = verdictForSimulation(
      ...runOf(usual, 'at 0s fail node E; expect outage of WEB below 7m'),
      questions,
    );
    expect(scenarioVerdict({ mark, expectations: 1, failed: [], questions })).toMatchObject({
      tone: 'warning',
      description: 'passed, with 1 open question',
    });
  });
});
