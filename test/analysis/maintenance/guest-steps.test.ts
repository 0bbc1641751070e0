import { describe, expect, it } from 'vitest';
import type { Maintenance } from '../../../src/analysis/maintenance/plan';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { maintenanceView } from '../../../src/presentation/maintenance/plan';
import { describeDisplaced } from '../../../src/presentation/maintenance/sentences';
import { maintenanceText } from '../../../src/presentation/maintenance/text';
import { runToEnd } from '../../../src/util/slices';
import { maintenanceScript } from '../../../src/presentation/maintenance/script';
import { clusterOf } from '../../support/design';

const hosts = (version: string): string => `cluster C { version = "${version}"  quorum { witness = "//FS/C" } }
defaults { node { memory = 32GB }  virtual_machine { memory = 2GB } }
node A
node B
`;
const members = (second: string, more = ''): string => `group V1 { owner = A  ${more}  virtual_machine V1 }
group V2 { owner = ${second}  ${more}  virtual_machine V2 }
`;
const guest = (role: string, more = 'quorum { witness = "//FS/G" }'): string =>
  `guest_cluster G { members = [V1, V2]  ${more}  group R { owner = V1  ${role} } }\n`;

const old = hosts('2008') + members('B');
const saved = hosts('2022') + members('B', 'priority = low');
const unclustered = `${hosts('2022')}virtual_machine V1 { host = A }\nvirtual_machine V2 { host = B }\n`;
const service = guest('generic_service S');
const database = guest('availability_group Db { replica V1  replica V2 }');
const nlb = 'nlb_cluster N { members = [V1, V2] }\n';

function planOf(text: string): Maintenance {
  return runToEnd(planMaintenance(clusterOf(text), { order: undefined, update_ms: 1_200_000 }));
}

const moves = 'A: move_role R V2, B: move_role R V1';
const drains = 'A: drain_nlb_host V1, A: start_nlb_host V1, B: drain_nlb_host V2, B: start_nlb_host V2';

function guestStepsOf({ steps }: Maintenance): string {
  const texts = steps.flatMap(({ host, guestSteps }) =>
    [...guestSteps.before, ...guestSteps.after].map((step) => {
      if (step.action === 'wait_for_witness') return `${host}: ${step.action}`;
      return `${host}: ${step.action} ${'member' in step ? step.member : `${step.group.name} ${step.to}`}`;
    }),
  );
  return texts.join(', ');
}

describe('the steps for guests', () => {
  // prettier-ignore
  it.each([
    ['members that move live', hosts('2022') + members('B') + service + nlb, ''],
    ['saved members', saved + service, moves],
    ['members that are not clustered', unclustered + service, moves],
    ['members that the plan gathers', old + service, moves.replace('B: ', 'B: move_member V1 A, B: ')],
    ['members that one drain saves together', hosts('2022') + members('A', 'priority = low') + service + nlb, ''],
    ['a role with one possible owner', saved + guest('generic_service S { possible_owners = [V1] }'), ''],
    ['a guest cluster that loses quorum with its first member', old + guest('generic_service S', ''), 'A: move_role R V2'],
    ['an availability group', saved + database, moves],
    ['an asynchronous replica', saved + database.replace('replica V2', 'replica V2 { mode = asynchronous }'), ''],
    ['NLB members', saved + nlb, drains],
    ['NLB members that are not clustered', unclustered + nlb, drains],
    ['NLB members that another cluster needs', `${saved + nlb}nlb_cluster M { members = [V1, V2]  minimum = 2 }`, ''],
    ['a role that moves more slowly than its member', saved.replace('= 2GB', '= 256MB') + guest('generic_service S { online_time = 2m }') + nlb, drains],
  ])('of %s', (_, text, expected) => {
    expect(guestStepsOf(planOf(text))).toBe(expected);
  });

  it.each([old, saved, unclustered])('leave only the time of two moves (%#)', (text) => {
    const outages = planOf(text + service + nlb).interrupted.filter((outage) => !outage.service.machine);
    expect(outages).toMatchObject([{ service: { name: 'G' }, why: 'moved', ms: 8000 }]);
  });

  // prettier-ignore
  it.each([
    ['The plan does not first move the roles of G to other members', saved.replace('= 2GB', '= 256MB') + guest('generic_service S { online_time = 2m }') + nlb],
    ['G loses quorum', `${saved}group V3 { owner = A  priority = low  virtual_machine V3 }\n${guest('generic_service S', '').replace('V2]', 'V2, V3]')}`],
    ['G loses quorum', saved + guest('generic_service S', 'version = "2008R2"')],
  ])('are explained in the text, on the page and in the checklist: %s', (sentence, text) => {
    const cluster = clusterOf(text);
    const plan = planOf(text);
    expect(JSON.stringify(maintenanceText(cluster, { plan, questions: [] }))).toContain(sentence);
    expect(JSON.stringify(maintenanceView(cluster, plan))).toContain(sentence);
    expect(maintenanceScript(cluster, plan)).toContain(sentence);
  });

  it('say where they leave a role', () => {
    expect(describeDisplaced(planOf(saved + database.replace('owner = V1', 'owner = V2')))).toMatch(
      /^Afterwards R is on V1: .* only in SQL Server/,
    );
  });

  it.each([
    ['cluster.exe group "R" /moveto:"V2"', old + service],
    ['cluster.exe group "R" /moveto:"V1"', saved + service.replace('quorum', 'version = "2008"  quorum')],
    ["Move-ClusterGroup -Name ''R'' -Node ''V2''", saved + service],
    ['ALTER AVAILABILITY GROUP [Db] FAILOVER;', saved + database],
    ['nlb.exe drainstop', saved + nlb],
    ['nlb.exe start', old + nlb],
    ['run nlb.exe stop.', saved + nlb],
    ['run nlb.exe stop.', old + nlb],
  ])('are in the checklist: %s', (command, text) => {
    expect(maintenanceScript(clusterOf(text), planOf(text))).toContain(command);
  });
});
