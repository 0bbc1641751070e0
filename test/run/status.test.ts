import { describe, expect, it } from 'vitest';
import { phasesOf } from '../../src/presentation/timeline/phases';
import { statusesAt } from '../../src/run/status/statuses';
import { subjectOf, type SubjectKind } from '../../src/run/trace';
import { exampleText } from '../diagram/examples';
import { runOf } from '../simulation/support';
import { clusterOf } from '../support/design';
import { twoSubnets } from '../support/two-subnets';

const lab = `${exampleText('three-node-lab')}
nlb_cluster Both { members = [WEB-01, SQL-01]  minimum = 2 }
group Mixed { virtual_machine Tool { memory = 1GB }  generic_service Agent }
group Idle { virtual_machine Spare { memory = 1GB  state = off }  generic_service Sensor }`;

// design | action | phase | element | state | service | what the cluster reports instead
const table = `
  sql | fail network East   | 0  | group Sales      | no_network      | unavailable | online
  sql | fail network East   | 0  | resource Engine  | no_network      | unavailable | online
  sql | fail network East   | 0  | resource Data    | online          | available   |
  sql | fail disk Root      | 0  | group Sales      | no_storage      | unavailable | online
  sql | fail disk Root      | 0  | resource Root    | failed          | unavailable | online
  sql | fail disk Root      | 0  | resource Engine  | no_storage      | unavailable | online
  sql | fail disk Root      | 0  | resource Name    | online          | available   |
  sql | fail disk Root      | 0  | resource B       | standby         | off         |
  sql | fail disk Root      | -1 | group Sales      | stays_down      | unavailable |
  sql | fail disk Root      | -1 | resource Engine  | stays_down      | unavailable |
  sql | fail disk Scans     | 0  | group Files      | partial_online  | partial     | online
  sql | fail disk Scans     | -1 | group Files      | partial_online  | partial     |
  sql | fail disk Scans     | -1 | resource Scanner | stays_down      | unavailable |
  sql | fail disk Scans     | -1 | resource Index   | online          | available   |
  lab | fail disk CSV2      | 0  | resource SQL-01  | paused_critical | unavailable | online
  lab | fail disk CSV2      | 0  | group SQL-01     | paused_critical | unavailable | online
  lab | fail disk CSV2      | 0  | workload Orders  | paused_critical | unavailable |
  lab | fail disk CSV2      | 0  | application Shop | down            | unavailable |
  lab | fail disk CSV2      | -1 | nlb_cluster Both | stays_down      | unavailable |
  lab | fail node LAB-03    | 1  | resource SQL-01  | down            | unavailable | unmonitored
  lab | offline resource Tool | -1 | group Mixed    | partial_online  | partial     |
  lab | offline resource Tool | -1 | group Idle     | online          | available   |
  sql | offline group Sales | -1 | resource A       | stays_down      | unavailable |
  lab | stop node LAB-03    | -1 | resource SQL-01  | online          | available   |`;

const rows = table
  .trim()
  .split('\n')
  .map((row) => row.split('|').map((cell) => cell.trim()));

describe('the status', () => {
  it.each(rows)('in %s after “%s”, in phase %s: %s is %s', (design, action, phase, element = '', ...expected) => {
    const cluster = clusterOf(design === 'sql' ? twoSubnets : lab);
    const run = runOf(cluster, [`0s ${action}`]);
    const statuses = statusesAt(cluster, run, phasesOf(run, cluster).at(Number(phase))?.stop);
    const [kind, name = ''] = element.split(' ');
    const subject = subjectOf(kind as SubjectKind, name);
    const status = statuses.of(subject);
    expect([status?.state, status?.service, statuses.misleadingReport(subject) ?? '']).toEqual(expected);
  });
});
