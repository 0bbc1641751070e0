import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runResult } from '../../../src/analysis/result/result';
import { inputOfActions } from '../../../src/cli/commands/common';
import { viewInputOf } from '../../../src/diagram/views/input';
import { rolesOf } from '../../../src/diagram/views/roles';
import { formatRounded } from '../../../src/model/duration';
import { sourceInRun } from '../../../src/presentation/diagram-source';
import { statusesAt } from '../../../src/run/status/statuses';
import { runToEnd } from '../../../src/util/slices';
import { phaseStop, phasesOf } from '../../../src/presentation/timeline/phases';
import { timelineRows } from '../../../src/presentation/timeline/rows';
import { describePhases, describeRun, elementsOfStep, runAccount } from '../../../src/presentation/timeline/story';
import { simulate } from '../../../src/simulation/simulate';
import { databaseDesign } from '../recovery/designs';
import { example } from './support';
import { exampleText } from '../../diagram/examples';
import { guestDesign } from '../../simulation/guests-support';
import { actionOf, headOf, inputOf, machineGroup, runOf } from '../../simulation/support';
import { clusterOf } from '../../support/design';

/** Without its application, the headlines are about roles. */
const lab = clusterOf(exampleText('three-node-lab').replace(/^application [^}]*\}/m, ''));
const [twoNodes, campus] = [example('two-nodes-2008'), example('sixteen-hosts')];
const unswitched = clusterOf(exampleText('two-nodes-2008').replace('virtual_switches = ["LAN"]', ''));
const guests = clusterOf(guestDesign({ version: '2022', hosts: [1, 2, 3] }));
const clusters = { guests, lab, twoNodes, campus, unswitched };

type Design = keyof typeof clusters;

const runIn = (design: Design, actions: string) => runOf(clusters[design], actions.split(', '));

/** The times are the subject of the tests of the simulation. */
const withoutTimes = (text: string): string => text.replace(/\d[\d.]* (?:min|s)(?: \d[\d.]* s)?\b/g, '…');

describe('the phases of a run', () => {
  it('describe a failover', () => {
    const phases = describePhases(lab, runIn('lab', '0s fail node LAB-02'));
    expect(
      phases.map(({ label, when, headline, sentence }) => withoutTimes([label, when, headline, sentence].join(' | '))),
    ).toEqual([
      'Fails | … | LAB-02 loses power | WEB-02 and BUILD-01 stop.',
      'Detected | … | The heartbeats of LAB-02 are missed | Quorum holds. Dynamic quorum moves a vote from LAB-02 to the witness: now 3 of 3. LAB-03 takes CSV2.',
      'Waits | for … | The cluster waits, because LAB-02 may only have lost its network | ',
      'Fails over | … | WEB-02 fails over to LAB-03, BUILD-01 to LAB-01 | ',
      'Available | … | All roles are back after … | ',
    ]);
  });

  it.each([
    ['0s move group SQL-01 to LAB-02', 'SQL-01 has migrated to LAB-02', ''],
    ['0s drain node LAB-03', 'LAB-03 is drained', 'SQL-01 begins to migrate live to LAB-02.'],
    ['0s pause node LAB-03', 'LAB-03 is paused', 'It accepts no further roles.'],
    [
      '0s drain node LAB-03, 20m resume node LAB-03 failback',
      'LAB-03 resumes',
      'SQL-01 begins to fail back to LAB-03.',
    ],
  ])('of “%s” do not repeat “%s”', (actions, headline, sentence) => {
    const phases = describePhases(lab, runIn('lab', `${actions}, 29m fail node LAB-01`));
    expect(phases.find((phase) => phase.headline === headline)?.sentence).toBe(sentence);
  });

  it('end when the replicas have caught up, if a site is repaired just as its role is back', () => {
    const sql = clusterOf(databaseDesign());
    const steps = ['0s fail site London', '20m force quorum on node DR', '21m force failover of Sales to DR'];
    const run = runOf(sql, [...steps, `${runOf(sql, steps).outages.at(-1)?.to_ms}ms repair site London`]);
    expect(runAccount(sql, run).at(-1)?.[0]).toBe(formatRounded(run.events.at(-1)?.time_ms ?? 0));
  });

  it('do not ascribe the votes of forced quorum to dynamic quorum', () => {
    const sql = example('sql-two-sites');
    const phases = describePhases(sql, runOf(sql, ['0s fail site London', '20m force quorum on node DR']));
    expect(phases.map(({ sentence }) => sentence).join()).not.toContain('Dynamic quorum');
  });

  it('count the wait for the witness as part of the detection', () => {
    const pair = clusterOf(
      `${headOf({ version: '2022', nodes: 2 })}\n${machineGroup({ name: 'V', group: 'owner = HV-01' })}`,
    );
    const phases = describePhases(pair, runOf(pair, ['0s fail node HV-01']));
    expect(phases.slice(1, 4).map(({ label, when }) => `${label} ${when}`)).toEqual([
      'Detected by 26 s',
      'Waits for 4 min',
      'Fails over 4 min 20 s',
    ]);
  });

  it('give a wait the time between the phases around it', () => {
    const machines = ['1', '2'].map((number) => machineGroup({ name: `V${number}`, group: `owner = HV-0${number}` }));
    const four = clusterOf([headOf({ version: '2022', nodes: 4 }), ...machines].join('\n'));
    const phases = describePhases(four, runOf(four, ['0s fail node HV-01', '2m fail node HV-02'])).slice(3, 9);
    expect(phases.map(({ when }) => when)).toEqual([
      '2 min 20 s',
      'for 2 min',
      '4 min 20 s',
      '5 min 42 s',
      'for 38.5 s',
      '6 min 20 s',
    ]);
  });

  const withDisks = clusterOf(`cluster C { version = "2012R2"  quorum { witness = "//F/W" } }
    defaults { node { memory = 16GB } }
    network LAN  node A  node B  node D  storage SAN  disk L1 { storage = SAN }  disk L2 { storage = SAN }
    group One { owner = A  preferred_owners = [A, B, D]  physical_disk L1  generic_service S { depends_on = L1 } }
    group Two { owner = A  preferred_owners = [A, B, D]  physical_disk L2 }`);

  it('give each role its last node in a failover, without the futile retries', () => {
    const run = runOf(withDisks, ['0s fail node A', '0s fail disk L1']);
    expect(run.events.findLast(({ code }) => code === 'placed')?.time_ms).toBeGreaterThan(3_600_000);
    expect(describePhases(withDisks, run).find(({ label }) => label === 'Fails over')).toMatchObject({
      when: 'by 6 s',
      headline: 'L1 cannot start on B, because the disk is unavailable',
      sentence:
        'Two fails over to B, One to D. B takes L2, and D takes L1. L1 cannot start on D, for the same reason. No other node takes One.',
    });
  });

  it('say only once that a resource fails', () => {
    const [phase] = describePhases(withDisks, runOf(withDisks, ['0s fail resource L1']));
    expect([phase?.headline, phase?.sentence]).toEqual(['L1 fails its health check once', 'One stops.']);
  });

  it('end with the longest outage, rounded as in every verdict', () => {
    const run = runIn('lab', '0s fail node LAB-02');
    const longest = formatRounded(Math.max(...run.outages.map(({ to_ms }) => to_ms ?? Infinity)));
    expect(describePhases(lab, run).at(-1)).toMatchObject({
      when: longest,
      headline: `All roles are back after ${longest}`,
    });
    expect(runToEnd(timelineRows(lab, run)).map(({ outage }) => outage)).toContain(longest);
  });

  // prettier-ignore
  const table: readonly (readonly [Design, actions: string, labels: string, state: string, result: string])[] = [
    ['twoNodes', '0s fail node HostA', 'Fails, Detected, Fails over, Available', 'online', 'All roles are back after …'],
    ['twoNodes', '0s fail resource VM1', 'Fails, Starts, Available', 'online', 'VM1 is back after …'],
    ['twoNodes', '0s fail disk LUN1', 'Fails, Detected, Fails over, Retries, Stays down', 'failed', 'VM1 stays down'],
    ['twoNodes', '0s fail workload "Order entry"', 'Fails', 'failed', 'Order entry stays down'],
    ['twoNodes', '0s fail node HostA, 2m fail witness', 'HostA fails, Detected, Fails over, Available, Witness fails, Stops', 'failed', 'The cluster stopped: 1 of 3 votes, 2 needed'],
    ['unswitched', '0s fail network LAN', 'Fails', 'warning', 'The design does not say what this failure does'],
    ['lab', '0s fail node LAB-03', 'Fails, Detected, Waits, Fails over, Available, Rebalances, Result', 'online', 'All roles are back after …'],
    ['guests', '0s fail node HV-01', 'Fails, Detected, In guests, Partly back, Waits, Fails over, Available', 'online', 'All roles are back after …'],
    ['unswitched', '0s fail network LAN, 0s fail resource VM1, 1h fail witness', '2 actions, Starts, Not tested, Witness fails', 'warning', 'VM1 is down for at least …; not all is tested'],
    ['lab', '0s fail witness', 'Fails', 'online', 'No outage'],
    ['lab', '0s fail storage Array', 'Fails, Detected, Stays down', 'failed', '4 VMs stay down'],
    ['lab', '0s move group WEB-01 to LAB-03 live', 'WEB-01 is moved, No outage', 'online', 'No outage'],
    ['lab', '0s drain node LAB-02', 'LAB-02 is drained, Moves, Available', 'online', 'BUILD-01 is back after …'],
  ];
  it.each(table)('of %s with “%s” are %s', (design, actions, labels, state, headline) => {
    const phases = describePhases(clusters[design], runIn(design, actions));
    expect(phases.map(({ label }) => label).join(', ')).toBe(labels);
    expect([phases.at(-1)?.state, withoutTimes(phases.at(-1)?.headline ?? '')]).toEqual([state, headline]);
  });

  it.each([
    ['0s fail node HostA, 2m fail witness', 'Without the votes of the witness and HostA, it has no quorum.'],
    ['0s fail witness, 2m fail node HostB', 'Without the votes of the witness and HostB, it has no quorum.'],
    ['0s fail node HostA, 0s fail node HostB', 'Without the votes of HostA and HostB, it has no quorum.'],
    ['0s fail disk LUN1', 'Disk LUN1 is unavailable.'],
    ['0s fail storage SAN1', 'VM1: disk LUN1 is unavailable.'],
  ])('say why roles stay down after “%s”', (actions, sentence) => {
    expect(describePhases(twoNodes, runIn('twoNodes', actions)).at(-1)?.sentence).toContain(sentence);
  });

  it('do not blame a witness whose vote would not have been enough', () => {
    const cluster = clusterOf(
      'cluster C { quorum { witness = "//F/W" } }  network LAN  node A  node B  node D  node E',
    );
    const run = simulate(cluster, inputOfActions(['0s fail witness', '0s fail network LAN'], '--at'));
    expect(describePhases(cluster, run).at(-1)?.sentence).toContain('no partition has enough votes');
  });

  it.each([
    ['0s fail node HostA', 'HostA fails'],
    ['0s fail node HostA, 1m fail witness', 'HostA and Witness fail'],
    ['0s pause node HostA, 1h resume node HostA', 'HostA is paused and HostA resumes'],
    ['0s drain node HostA', '“drain node HostA” is refused'],
  ])('of “%s” have the title “%s”', (actions, title) => {
    expect(describeRun(twoNodes, runIn('twoNodes', actions))).toBe(title);
  });
});

describe('a fault that is added at the end of a run', () => {
  it('does not keep an application down in the step before it', () => {
    const shop = example('three-node-lab');
    const { input, outages } = runOf(shop, ['0s fail node LAB-03']);
    const back_ms = outages.find(({ subject }) => subject.name === 'Shop')?.to_ms;
    const run = simulate(shop, {
      ...input,
      actions: [...input.actions, { ...actionOf(`${back_ms}ms fail node LAB-02`), apart: true }],
    });
    const { stop = 0, sentence } = describePhases(shop, run)[4] ?? {};
    expect(sentence).toBe('Shop is available again.');
    expect(runToEnd(timelineRows(shop, run))[0]?.bars.findLast(({ step }) => step <= stop)?.state).toBe('online');
  });

  it('leaves the phases before it as they were', () => {
    const added = {
      ...actionOf(`${runIn('twoNodes', '0s fail node HostA').end_ms}ms fail witness`),
      apart: true,
    } as const;
    const input = inputOf(['0s fail node HostA']);
    const run = simulate(twoNodes, { ...input, actions: [...input.actions, added] });
    const labels = describePhases(twoNodes, run).map(({ label }) => label);
    expect(labels).toEqual(['HostA fails', 'Detected', 'Fails over', 'Available', 'Witness fails', 'Stops']);
  });
});

describe('a failure that is added at the time of another', () => {
  it.each([
    ['fail node LAB-02', 'fail node LAB-01', 'LAB-02 loses power', /^WEB-02 and BUILD-01 stop.$/],
    ['fail node LAB-02', 'fail witness', 'Witness fails', /^(?!.*stop)/],
    ['fail witness', 'fail node LAB-02', 'Witness fails', /^(?!.*stop)/],
    ['fail witness', 'fail node LAB-02', 'LAB-02 loses power', /WEB-02 and BUILD-01 stop.$/],
    [
      'fail node LAB-02',
      'disconnect node LAB-03 from storage Array',
      'LAB-03 is disconnected from Array',
      /^(?!.*stop)/,
    ],
  ])('has its own phase and outages: %s, then %s: %s', (first, second, headline, sentence) => {
    const input = inputOf([`0s ${first}`]);
    const run = simulate(lab, { ...input, actions: [...input.actions, { ...actionOf(`0s ${second}`), apart: true }] });
    expect(describePhases(lab, run).find((one) => one.headline === headline)?.sentence).toMatch(sentence);
  });
});

describe('the last phase', () => {
  it.each([
    ['0s fail node LAB-02', /^(5 min \d+ s): .* back after \1$/],
    ['0s fail node LAB-02, 1h crash virtual_machine WEB-01', /^at 1 h \d+ min: .* back after outages of up to 5 min/],
  ])('tells a time in the run from the length of an outage after “%s”', (actions, expected) => {
    const last = describePhases(lab, runIn('lab', actions)).at(-1);
    expect(`${last?.when ?? ''}: ${last?.headline ?? ''}`).toMatch(expected);
  });
});

describe('the rows of the time line', () => {
  // prettier-ignore
  const table: readonly (readonly [Design, actions: string, rows: readonly string[]])[] = [
    ['lab', '0s fail node LAB-02', ['BUILD-01: online …', 'LAB-02: down', 'WEB-02: online …']],
    ['lab', '0s fail witness', []],
    ['unswitched', '0s fail network LAN', ['VM1, VM2: not tested not tested']],
    ['twoNodes', '0s fail workload "Order entry"', ['Order entry: failed stays down']],
    ['twoNodes', '0s fail node HostA, 2m fail witness', ['VM1: down stays down', 'HostA: down', 'HostB: up, but no quorum', 'Quorum: 1 of 3 votes', 'VM2: down stays down']],
  ];
  it.each(table)('of %s with “%s” end as expected', (design, actions, expected) => {
    const rows = runToEnd(timelineRows(clusters[design], runIn(design, actions)));
    expect(
      rows.map(({ name, bars, outage }) => `${name}: ${bars.at(-1)?.text ?? ''} ${withoutTimes(outage)}`.trim()),
    ).toEqual(expected);
  });

  it('merge many that have the same bars', () => {
    const actions = campus.nodes.all.slice(0, 7).map(({ name }) => `0s fail node ${name}`);
    const rows = runToEnd(timelineRows(campus, runOf(campus, actions)));
    expect(rows.map(({ name, members }) => [name, members?.length])).toEqual([
      ['CRM-DB', undefined],
      ['CAMPUS-01 and 6 more', 7],
      ['MAIL-01 and 5 more', 6],
    ]);
  });

  it('show each outage in a merged row', () => {
    const nodes = campus.nodes.all.slice(0, 4).map(({ name }) => name);
    const actions = nodes.flatMap((name, at) => [`${2 * at}h fail node ${name}`, `${2 * at + 1}h repair node ${name}`]);
    const row = runToEnd(timelineRows(campus, runOf(campus, actions))).find(({ kind }) => kind === 'node');
    const down = row?.bars.filter(({ state }) => state === 'partial_online').map(({ text }) => text);
    expect([row?.name, down]).toEqual(['CAMPUS-01 and 3 more', nodes.map((name) => `${name} down`)]);
  });
});

describe('a role that is moved while the cluster restarts it', () => {
  it('has not waited for an administrator', () => {
    const run = runOf(lab, ['0s fail workload Orders', '10s move group SQL-01 to LAB-02']);
    const row = runToEnd(timelineRows(lab, run)).find(({ name }) => name === 'SQL-01');
    expect(row?.bars.map(({ state }) => state)).toEqual(['online', 'failed', 'pending', 'starting', 'online']);
  });
});

const node = fc.constantFrom('LAB-01', 'LAB-02', 'LAB-03');
const action = fc.oneof(
  fc
    .tuple(fc.constantFrom('fail', 'repair', 'stop', 'start', 'drain', 'isolate', 'rejoin'), node)
    .map(([verb, name]) => `${verb} node ${name}`),
  node.map((name) => `move group SQL-01 to ${name}`),
  fc.constantFrom('fail witness', 'repair witness', 'fail disk CSV2', 'repair disk CSV2'),
  fc.constantFrom('crash virtual_machine WEB-01', 'fail workload Orders', 'offline group WEB-02'),
);
const anyRun = fc
  .array(fc.tuple(fc.constantFrom(0, 5, 10, 250, 260, 600, 7200), action), { maxLength: 6 })
  .map((list) => list.sort(([one], [other]) => one - other).map(([at, what]) => `${at}s ${what}`));

it('a role that is moved while it fails over has not waited for an administrator', () => {
  const run = runOf(lab, ['0s isolate node LAB-03', '260s move group SQL-01 to LAB-01']);
  const texts = runToEnd(timelineRows(lab, run)).flatMap(({ bars }) => bars.map(({ text }) => text));
  expect(texts).not.toContain('waits for an administrator');
});

describe('in any run', () => {
  it('the phases contain each event once, and stepping visits them all in both directions', { tags: 'slow' }, () => {
    fc.assert(
      fc.property(anyRun, (actions) => {
        const run = runOf(lab, actions);
        const phases = phasesOf(run, lab);
        const stopAt = (index: number) => ({
          step: phases[index]?.stop ?? 0,
          isWaiting: phases[index]?.waiting_ms !== undefined,
        });
        phases.forEach(({ waiting_ms, first, stop, last }, index) => {
          const before = phases[index - 1];
          expect(first).toBe((before?.last ?? 0) + 1);
          expect(stop).toBeLessThanOrEqual(last);
          expect(phaseStop(lab, run, stopAt(index - 1), 1)).toEqual(stopAt(index));
          expect(phaseStop(lab, run, stopAt(index), -1)).toEqual(stopAt(index - 1));
          if (waiting_ms !== undefined)
            expect(run.events.filter(({ time_ms }) => time_ms <= waiting_ms)).toHaveLength(stop);
        });
        expect(phases.at(-1)?.stop).toBe(run.events.length);
      }),
    );
  });

  it('the bar of a role has its status at every step, and is not online during an outage', { tags: 'slow' }, () => {
    fc.assert(
      fc.property(anyRun, (actions) => {
        const run = runOf(lab, actions);
        const rows = runToEnd(timelineRows(lab, run)).filter(({ kind }) => kind === 'virtual_machine');
        for (const { id, time_ms } of run.events) {
          const isSettled = run.events[id]?.time_ms !== time_ms;
          for (const { name, bars } of rows) {
            const shown = bars.findLast(({ step }) => step <= id)?.state;
            const status = statusesAt(lab, run, id).of({ kind: 'group', name });
            // An outage that an administrator ends is one bar.
            if (shown === 'down' && runResult(lab, run).recoverySteps.length > 0)
              expect(status?.reason).not.toBe('online');
            else expect(shown).toBe(status?.reason);
            const isOut = run.outages.some(
              ({ subject, from_ms, to_ms }) =>
                subject.name === name && from_ms <= time_ms && time_ms < (to_ms ?? Infinity),
            );
            if (isSettled && isOut) expect(shown).not.toBe('online');
          }
        }
      }),
    );
  });
});

describe('the load balancer', () => {
  const cluster = clusterOf(
    [
      headOf({ nodes: 3, version: '2022' }),
      machineGroup({ name: 'A', group: 'owner = HV-01', memory: '14GB' }),
      machineGroup({ name: 'B', group: 'owner = HV-01', memory: '12GB' }),
      machineGroup({ name: 'V', group: 'owner = HV-03' }),
    ].join('\n'),
  );

  it.each([
    [
      '0s fail node HV-03',
      /^Fails .*, Fails over 4 min 20 s: V fails over to HV-02, Available 5 min 4\d s: V has started/,
    ],
    ['0s fail node HV-02', /^Fails .*, Detected 20 s: .*, Rebalances .*, No outage at the end: No outage$/],
    [
      '1h fail node HV-03',
      /^Rebalances .*: B moves to HV-02, to balance the load, HV-03 fails 1 h: HV-03 loses power, /,
    ],
  ])('is no part of the failover after “%s”', (action, expected) => {
    const run = runOf(cluster, [action]);
    expect(run.events.some(({ text }) => text.includes('to balance'))).toBe(true);
    const phases = describePhases(cluster, run).map(({ label, when, headline }) => `${label} ${when}: ${headline}`);
    expect(phases.join(', ')).toMatch(expected);
  });

  it('is not drawn as a consequence of the failure', () => {
    const source = sourceInRun(cluster, [], runOf(cluster, ['0s fail node HV-03']));
    const moved = rolesOf(viewInputOf(source, { view: 'overview', width: 540 })).filter(({ from }) => from);
    expect(moved.map(({ info }) => info.name)).toEqual(['V']);
  });
});

describe('the account of a run', () => {
  it.each([
    ['20m', /^4 min 5\d s$/],
    ['1m', /^4 min 5\d s$/],
  ])('does not give an application the time of a virtual machine that boots for %s', (bootTime, expected) => {
    const cluster = clusterOf(`${headOf({ version: '2022', nodes: 3 })}
      group Fast { owner = HV-01  virtual_machine Fast { memory = 2GB  boot_time = 10s } }
      group Slow { owner = HV-01  virtual_machine Slow { memory = 2GB  boot_time = ${bootTime} } }
      application Shop { needs = Fast }`);
    const account = runAccount(cluster, runOf(cluster, ['0s fail node HV-01']));
    expect(account.find(([, text]) => text.includes('Shop is available again'))?.[0]).toMatch(expected);
  });

  it('names the role that fails in repeated attempts', () => {
    const cluster = clusterOf(`${headOf({ version: '2022', nodes: 1 })}\ngroup App { generic_service Job }`);
    const run = runOf(cluster, ['0s fail resource Job permanently', '5h repair resource Job']);
    expect(runAccount(cluster, run).flat().join(' ')).toContain('App fails each time on HV-01.');
  });

  it('does not blame the drained node for a role that cannot leave it', () => {
    const machines = ['1', '2'].map((n) => machineGroup({ name: `V${n}`, group: `owner = HV-0${n}`, memory: '24GB' }));
    const cluster = clusterOf([headOf({ version: '2022', nodes: 2 }), ...machines].join('\n'));
    expect(runAccount(cluster, runOf(cluster, ['0s drain node HV-01']))[0]?.[1]).toContain(
      'V1 cannot be moved, because HV-02 does not have enough free memory.',
    );
  });
});

describe('the elements that a step is about', () => {
  const run = runOf(twoNodes, ['0s fail node HostA']);

  it.each([
    ['Fails', ['node:HostA']],
    ['Detected', ['node:HostA']],
    ['Fails over', ['group:VM1', 'group:VM2']],
  ])('are those of the headline at "%s"', (label, expected) => {
    const phase = describePhases(twoNodes, run).find((candidate) => candidate.label === label);
    expect(elementsOfStep(twoNodes, run, { step: phase?.stop ?? 0, isWaiting: phase?.isWaiting })).toEqual(expected);
  });

  it.each([
    [0, []],
    [1, ['node:HostA']],
  ])('are that of the event at step %d', (step, expected) => {
    expect(elementsOfStep(twoNodes, run, { step })).toEqual(expected);
  });
});
