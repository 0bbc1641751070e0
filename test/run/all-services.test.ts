import { describe, expect, it } from 'vitest';
import { causesOfVerdict } from '../../src/analysis/scenarios';
import { checkDesign } from '../../src/checks/check';
import { findingsForTransfer } from '../../src/server/jobs/finding-transfer';
import { runToEnd } from '../../src/util/slices';
import { designOf } from '../support/design';
import { runOf } from '../support/result';

const design = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 64GB }
node B { memory = 64GB }
group DB { owner = A  virtual_machine DB { memory = 8GB  workload Orders { online_time = 2m } } }
virtual_machine all { host = B  memory = 8GB }
virtual_machine Spare { host = A  memory = 8GB  state = off }`;

const withScenario = (lines: string) => designOf(`${design}\nscenario S {\n${lines}\n}`);

describe('expect all services serving', () => {
  it.each([
    ['at 0s fail node A; ALL within 10m', true],
    ['at 0s fail node A; ALL within 6m', false],
    ['at 0s fail node A; ALL at 1m', false],
    ['at 0s fail node A; ALL always', false],
    ['at 0s fail node A; ALL', true],
    ['at 0s drain node A; ALL always', true],
    ['at 0s fail node B; ALL within 1h', false],
    ['at 0s offline group DB; ALL within 10m', false],
    ['at 0s fail node A; ALL within 1h; at 30m fail node B', true],
    ['at 0s fail node A; ALL within 1h; at 1m fail node B', false],
    ['at 0s start virtual_machine Spare; at 10m fail node A; ALL within 10m', true],
    ['at 0s fail node A; expect all serving always', true],
  ])('%s | %s', (statements, passed) => {
    const [, { verdicts }] = runOf(design, statements.replace('ALL', 'expect all services serving'));
    expect(verdicts).toMatchObject([{ passed }]);
  });

  it('names what is late, and its cause', () => {
    const [cluster, run] = runOf(design, 'at 0s fail node A; expect all services serving within 1m');
    expect(run.verdicts[0]?.detail).toMatch(/^DB and Orders are down at 1 min, and back by 7 min/);
    expect(causesOfVerdict(cluster, run, 0).at(-1)?.kind).toBe('action');
  });

  it.each(['all', 'all services', 'all services online', 'all roles serving'])('is not “%s”', (words) => {
    expect(checkDesign(withScenario(`expect ${words}`)).map(({ code }) => code)).toContain('language/syntax');
  });
});

describe('the marks of failed expectations in the editor', () => {
  it.each([
    ['expect DB online within 10m', 0],
    ['expect no outage of DB\nexpect all services serving within 1m', 2],
    ['expect no outage of DB\nat 1s repiar node A', 0],
    ['# hacluster-disable-next-line scenario/failed-expectation\nexpect no outage of DB', 0],
  ])('%j | %d', (lines, count) => {
    const found = runToEnd(findingsForTransfer(withScenario(`at 0s fail node A\n${lines}`)));
    expect(found.filter(({ code }) => code === 'scenario/failed-expectation')).toHaveLength(count);
  });
});
