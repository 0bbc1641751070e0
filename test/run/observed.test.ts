import { describe, expect, it } from 'vitest';
import { historyOf } from '../../src/run/history';
import { observedState } from '../../src/run/observed';
import type { SubjectKind } from '../../src/run/trace';
import { example } from '../presentation/timeline/support';
import { runOf } from '../simulation/support';
import { eventsLike } from '../support/events';

const table = `
  three-node-lab | fail node LAB-02     | lost_power                         | group WEB-02           | down
  three-node-lab | fail node LAB-02     | lost_power                         | virtual_machine WEB-02 | down
  three-node-lab | fail node LAB-02     | lost_power                         | group WEB-01           | online
  three-node-lab | fail node LAB-03     | lost_power                         | workload Orders        | down
  three-node-lab | fail node LAB-02     | unmonitored                        | group WEB-02           | unmonitored
  three-node-lab | fail node LAB-02     | group WEB-02, to pending           | resource WEB-02        | pending
  three-node-lab | fail node LAB-02     | group WEB-02, to online            | group WEB-02           | starting
  three-node-lab | fail node LAB-02     | virtual_machine WEB-02, to serving | group WEB-02           | online
  three-node-lab | fail storage Array   | paused, virtual_machine WEB-01     | group WEB-01           | down
  three-node-lab | fail storage Array   | group WEB-01, to partial_online    | group WEB-01           | down
  three-node-lab | offline group WEB-01 | group WEB-01, to offline           | group WEB-01           | offline
  two-nodes-2008 | fail node HostA      | lost_power                         | disk LUN1              | down
  two-nodes-2008 | fail resource VM1    | group VM1, to failed               | group VM1              | failed
  guests         | fail node APP-HV1    | lost_power                         | group Orders database  | down
  guests         | fail node APP-HV1    | lost_power                         | guest_cluster SQL-FC   | roles_down
  guests         | fail node APP-HV1    | guest_cluster SQL-FC, to running   | guest_cluster SQL-FC   | roles_down
  guests         | fail node APP-HV1    | guest_cluster SQL-FC, to serving   | guest_cluster SQL-FC   | online`;

const rows = table
  .trim()
  .split('\n')
  .map((row) => row.split('|').map((cell) => cell.trim()));

describe('the observed state', () => {
  it.each(rows)('in %s after “%s”, at “%s”: %s is %s', (design = '', action, event = '', element = '', expected) => {
    const cluster = example(design);
    const run = runOf(cluster, [`0s ${action}`]);
    const step = eventsLike(run, event)[0]?.id ?? 0;
    const [kind, ...name] = element.split(' ');
    const subject = { kind: kind as SubjectKind, name: name.join(' ') };
    expect(step).toBeGreaterThan(0);
    expect(observedState(cluster, historyOf(run).at(step), subject)).toBe(expected);
  });
});
