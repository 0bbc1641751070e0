import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { runsWithOtherVotes } from '../../../src/analysis/result/other-votes';
import { runResult } from '../../../src/analysis/result/result';
import { exceededRtos } from '../../../src/analysis/result/rto';
import { verdictForRun } from '../../../src/analysis/result/verdict';
import { designFailures } from '../../../src/analysis/tolerance/single-faults';
import { previewOfRun } from '../../../src/presentation/impact/preview';
import { statedResult } from '../../../src/presentation/result/headline';
import { describeUntestedScenario } from '../../../src/presentation/result/untested';
import { singleFaultRows } from '../../../src/presentation/tolerance/single-faults';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { runOf } from '../../support/result';

const hosts = `cluster C { version = "2022"  auto_balancer_mode = off  quorum { witness = "cloudaccount" } }
site East
site West
node A { memory = 64GB  site = East }
node B { memory = 64GB  site = West }
tier Gold { rto = 5m  disaster_rto = 1h }
tier Fast { rto = 5s }
tier Slow { rto = 6m }`;

function machine(name: string, ofRole = '', ofMachine = '', owner = 'A'): string {
  return `group ${name} { owner = ${owner}  ${ofRole}  virtual_machine ${name} { memory = 8GB  ${ofMachine} } }`;
}

function guests(ofCluster: string, ofRole = ''): string {
  return `${hosts}\n${machine('G1')}\n${machine('G2', '', '', 'B')}
guest_cluster G { members = [G1, G2]  ${ofCluster}  group Mail { owner = G2  ${ofRole}  generic_service Store } }`;
}

/** The first half of the nodes is in the site East. */
function withoutWitness(count: number, settings = ''): string {
  const nodes = Array.from(
    { length: count },
    (_, index) => `node N${index + 1} { memory = 64GB  site = ${index < count / 2 ? 'East' : 'West'} }`,
  );
  return `cluster C { version = "2022"  ${settings} }\nsite East\nsite West\n${nodes.join('\n')}
group Mail { owner = N${count}  generic_service Store }`;
}

const designs = {
  vm: `${hosts}\n${machine('ERP', 'tier = Gold')}`,
  vms: `${hosts}\n${machine('ERP', '', 'tier = Gold')}\n${machine('WEB')}`,
  inTime: `${hosts}\n${machine('ERP', 'tier = Slow')}`,
  workload: `${hosts}\n${machine('ERP', 'tier = Slow', 'workload Orders { online_time = 1m }')}`,
  role: `${hosts}\ngroup Mail { owner = A  tier = Fast  generic_service Store }`,
  application: `${hosts}\n${machine('ERP')}\napplication Shop { needs = ERP  tier = Gold }`,
  guestRole: guests('quorum { witness = "guestaccount" }', 'tier = Fast'),
  guests: guests(''),
  ignored: `${hosts}\n${machine('ERP', 'failback_window_start = 2')}`,
  two: withoutWitness(2),
  three: withoutWitness(3),
  four: withoutWitness(4),
  selected: withoutWitness(2, 'lower_quorum_priority_node = N2'),
  preferred: withoutWitness(4, 'preferred_site = East'),
  networks: `cluster C { version = "2012" }\nnetwork LAN\nnetwork Beat { role = cluster }\ndefaults { node { memory = 64GB } }\nnode A\nnode B\nnode D\n${machine('ERP')}`,
};

interface Case {
  readonly design: keyof typeof designs;
  readonly actions: string;
  readonly expected: string;
}

const failsOnB = 'at 0s fail resource Store on node B';

describe('the verdict on a run', () => {
  it.each`
    design           | actions                                                              | expected
    ${'vm'}          | ${'at 0s fail node A'}                                               | ${'ERP'}
    ${'vms'}         | ${'at 0s fail node A'}                                               | ${'ERP'}
    ${'workload'}    | ${'at 0s fail node A'}                                               | ${'ERP'}
    ${'role'}        | ${'at 0s fail node A'}                                               | ${'Mail'}
    ${'application'} | ${'at 0s fail node A'}                                               | ${'Shop'}
    ${'guestRole'}   | ${'at 0s fail node B'}                                               | ${'Mail'}
    ${'vm'}          | ${'at 0s fail site East'}                                            | ${''}
    ${'vm'}          | ${'at 0s fail site East; at 1h repair site East; at 2h fail node B'} | ${'ERP'}
    ${'inTime'}      | ${'at 0s fail node A; at 1h repair node A; at 2h fail node B'}       | ${''}
  `('holds each failure to its RTO: $design, $actions', ({ design, actions, expected }: Case) => {
    const [cluster, run] = runOf(designs[design], actions);
    expect(
      exceededRtos(run, cluster)
        .map(({ holder }) => holder.name)
        .join(),
    ).toBe(expected);
    expect(runResult(cluster, run).concerns.includes('exceeded_rto')).toBe(expected !== '');
  });

  it.each`
    design         | actions                                                                                    | expected
    ${'role'}      | ${`${failsOnB}; at 1m move group Mail to B`}                                               | ${'Mail'}
    ${'role'}      | ${`${failsOnB}; at 1m move group Mail`}                                                    | ${'Mail'}
    ${'role'}      | ${`${failsOnB}; at 1m drain node A`}                                                       | ${'Mail'}
    ${'vm'}        | ${'at 0s move group ERP to B live; at 1s fail node B'}                                     | ${'ERP'}
    ${'vm'}        | ${'at 0s move group ERP to B quick; at 1s fail node B'}                                    | ${'ERP'}
    ${'role'}      | ${'at 0s move group Mail to B; at 3s fail node B'}                                         | ${'Mail'}
    ${'guestRole'} | ${'at 0s move group Mail to G1; at 1s crash virtual_machine G1'}                           | ${'Mail'}
    ${'role'}      | ${'at 0s drain node A; at 1m fail resource Store on node A; at 2m resume node A failback'} | ${'Mail'}
    ${'vm'}        | ${'at 0s move group ERP to B; at 1h move group ERP to A quick'}                            | ${''}
    ${'vm'}        | ${'at 0s move group ERP to B; at 1h fail node B'}                                          | ${''}
    ${'role'}      | ${'at 0s offline group Mail; at 1m move group Mail; at 1h fail node B'}                    | ${''}
    ${'role'}      | ${'at 0s offline group Mail; at 0s move group Mail; at 1h fail node B'}                    | ${''}
    ${'role'}      | ${'at 0s move group Mail to B; at 100ms fail node A'}                                      | ${''}
  `('finds failed moves: $design, $actions', ({ design, actions, expected }: Case) => {
    const { failedMoves } = runResult(...runOf(designs[design], actions));
    expect(failedMoves.map(({ start }) => start.subject.name).join()).toBe(expected);
  });

  it.each`
    design         | actions                                                           | expected
    ${'two'}       | ${'at 0s fail node N2'}                                           | ${'N1'}
    ${'two'}       | ${'at 0s fail node N2; at 1h repair node N2'}                     | ${'N1'}
    ${'two'}       | ${'at 0s fail node N1; at 0s fail node N2; at 1m repair node N1'} | ${'N1'}
    ${'three'}     | ${'at 0s fail node N3; at 1m fail node N2'}                       | ${'N1'}
    ${'four'}      | ${'at 0s fail site West'}                                         | ${'N1'}
    ${'preferred'} | ${'at 0s fail node N1; at 0s fail node N4'}                       | ${'N3'}
    ${'guests'}    | ${'at 0s fail node B'}                                            | ${'G1'}
    ${'two'}       | ${'at 0s shutdown node N2'}                                       | ${''}
    ${'four'}      | ${'at 0s fail node N4'}                                           | ${''}
    ${'selected'}  | ${'at 0s fail node N2'}                                           | ${''}
    ${'preferred'} | ${'at 0s fail site West'}                                         | ${''}
    ${'guests'}    | ${'at 0s fail node B; at 1h repair node B'}                       | ${'G1'}
  `('tries the other vote: $design, $actions', ({ design, actions, expected }: Case) => {
    const [cluster, run] = runOf(designs[design], `${actions}; expect outage of Mail below 5m`);
    const { mark } = verdictForRun(cluster, run);
    const { worseVote } = runResult(cluster, run);
    expect([mark, worseVote?.node.name ?? '']).toEqual([expected ? 'amber' : 'green', expected]);
    expect(describeUntestedScenario(cluster, run) !== undefined).toBe(expected !== '');
  });

  it.each`
    design   | actions                                                       | expected
    ${'two'} | ${'at 0s partition [N1] from [N2]; expect Mail online on N1'} | ${'“expect Mail online on N1” fails if dynamic quorum takes the vote from N1. Windows chooses that node at random.'}
    ${'two'} | ${'at 0s partition [N1] from [N2]; expect Mail online'}       | ${undefined}
  `('only tests a scenario that holds for each vote: $actions', ({ design, actions, expected }: Case) => {
    expect(describeUntestedScenario(...runOf(designs[design], actions))).toBe(expected);
  });

  it.each`
    design     | actions
    ${'vm'}    | ${'at 0s fail node A'}
    ${'three'} | ${'at 0s fail node N1'}
    ${'four'}  | ${'at 0s fail node N1'}
    ${'three'} | ${'at 0s fail node N1; at 1h repair node N1'}
  `('takes no further run if the votes are not close: $design', ({ design, actions }: Case) => {
    const [cluster, run] = runOf(designs[design], actions);
    expect(runsWithOtherVotes(run, cluster)).toEqual([]);
  });

  it.each([
    ['has', designs.two, 1],
    ['does not have', `${designs.two}\ngroup Web { owner = N2  generic_service Site }`, 0],
  ])('only tries another vote for a saved run of today’s design, which %s its events', (_, design, count) => {
    const [, run] = runOf(designs.two, 'at 0s fail node N2');
    const [cluster] = runOf(design, '');
    expect(runsWithOtherVotes({ ...run, final: undefined }, cluster)).toHaveLength(count);
  });

  it.each`
    design           | actions                                                                                                     | expected
    ${'vm'}          | ${'at 0s fail node A'}                                                                                      | ${'ERP is back after 5 min 41 s. That is 41 s more than its RTO.'}
    ${'application'} | ${'at 0s fail node A'}                                                                                      | ${'Shop is back after 5 min 41 s. That is 41 s more than its RTO.'}
    ${'vms'}         | ${'at 0s fail node A'}                                                                                      | ${'but ERP misses its RTO. ERP is down for 41 s more than its RTO of 5 min.'}
    ${'role'}        | ${`${failsOnB}; at 1m move group Mail to B`}                                                                | ${'but a move failed. Mail did not start on B. Store fails on B'}
    ${'two'}         | ${'at 0s fail node N2'}                                                                                     | ${'but only by chance. Dynamic quorum takes the vote from one node at random. If that is N1, the cluster stops.'}
    ${'ignored'}     | ${'at 0s fail node A'}                                                                                      | ${"but 'failback_window_start = 2' is ignored."}
    ${'networks'}    | ${'at 0s fail network LAN; at 0s fail network Beat; at 25s repair network LAN; at 25s repair network Beat'} | ${'ERP is down for at least 2 min 21 s; not all is tested.'}
  `('says why it is amber: $design', ({ design, actions, expected }: Case) => {
    const { mark, headline, sentence } = statedResult(...runOf(designs[design], actions));
    expect(mark).toBe('amber');
    expect(`${headline}. ${sentence}`).toContain(expected);
  });

  it('names an exceeded RTO in the preview', () => {
    const { reason } = runToEnd(previewOfRun(...runOf(designs.vm, 'at 0s fail node A')));
    expect(reason).toBe('ERP is down for 41 s more than its RTO of 5 min.');
  });

  it('is amber with a doubt, which only keeps the rows in "If it fails" from being green', () => {
    const marksOf = (design: string) => {
      const cluster = clusterOf(design);
      const rows = singleFaultRows(cluster, runToEnd(designFailures(new FailureSimulator(cluster))));
      return rows.map(({ mark }) => mark);
    };
    const withoutDoubt = marksOf(designs.ignored.replace('failback_window_start = 2', ''));
    expect(withoutDoubt).toContain('green');
    expect(marksOf(designs.ignored)).toEqual(withoutDoubt.map((mark) => (mark === 'green' ? 'none' : mark)));
  });

  it.each(Object.entries(designs).filter(([name]) => name !== 'ignored'))(
    'is also that of its row in "If it fails": %s',
    (_, design) => {
      const cluster = clusterOf(design);
      const rows = singleFaultRows(cluster, runToEnd(designFailures(new FailureSimulator(cluster))));
      const ofRuns = rows.map(
        ({ action }) => verdictForRun(...runOf(design, `at ${action.replaceAll(',', '; at ')}`)).mark,
      );
      expect(rows.map(({ mark }) => mark)).toEqual(ofRuns);
    },
  );
});
