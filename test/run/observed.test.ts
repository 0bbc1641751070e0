import { describe, expect, it } from 'vitest';
import { historyOf } from '../../src/run/history';
import { observedState } from '../../src/run/observed';
import type { SubjectKind } from '../../src/run/trace';
import { example } from '../presentation/timeline/support';
import { runOf } from '../simulation/support';

const table = `
  three-node-lab | fail node LAB-02     | LAB-02 loses power                  | group WEB-02             | down
  three-node-lab | fail node LAB-02     | LAB-02 loses power                  | virtual_machine WEB-02   | down
  three-node-lab | fail node LAB-02     | LAB-02 loses power                  | group WEB-01             | online
  three-node-lab | fail node LAB-03     | LAB-03 loses power                  | workload Orders          | down
  three-node-lab | fail node LAB-02     | are unmonitored                     | group WEB-02             | unmonitored
  three-node-lab | fail node LAB-02     | Role WEB-02 is pending             | resource WEB-02          | pending
  three-node-lab | fail node LAB-02     | Role WEB-02 is online              | group WEB-02             | starting
  three-node-lab | fail node LAB-02     | WEB-02 has booted                   | group WEB-02             | online
  three-node-lab | fail storage Array   | WEB-01 is paused                    | group WEB-01             | down
  three-node-lab | fail storage Array   | Role WEB-01 is partial online      | group WEB-01             | down
  three-node-lab | offline group WEB-01 | Role WEB-01 is offline             | group WEB-01             | offline
  two-nodes-2008        | fail node HostA      | HostA loses power                   | disk LUN1                | down
  two-nodes-2008        | fail resource VM1    | Role VM1 is failed                 | group VM1                | failed
  guests         | fail node APP-HV1    | APP-HV1 loses power                 | group Orders database    | down
  guests         | fail node APP-HV1    | APP-HV1 loses power                 | guest_cluster SQL-FC     | down
  guests         | fail node APP-HV1    | SQL-FC is unavailable               | guest_cluster SQL-FC     | down
  guests         | fail node APP-HV1    | SQL-FC is available                 | guest_cluster SQL-FC     | online`;

const rows = table
  .trim()
  .split('\n')
  .map((row) => row.split('|').map((cell) => cell.trim()));

describe('the observed state', () => {
  it.each(rows)('in %s after “%s”, at “%s”: %s is %s', (design = '', action, event = '', element = '', expected) => {
    const cluster = example(design);
    const run = runOf(cluster, [`0s ${action}`]);
    const step = run.events.findIndex(({ text }) => text.includes(event)) + 1;
    const [kind, ...name] = element.split(' ');
    const subject = { kind: kind as SubjectKind, name: name.join(' ') };
    expect(step).toBeGreaterThan(0);
    expect(observedState(cluster, historyOf(run).at(step), subject)).toBe(expected);
  });
});
