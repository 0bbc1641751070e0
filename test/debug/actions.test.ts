import { describe, expect, it, onTestFinished } from 'vitest';
import { actionRows } from '../../src/presentation/timeline/actions';
import { describeRun } from '../../src/presentation/timeline/story';
import { changedRunStop } from '../../src/protocol/simulation';
import { twoWay } from '../simulation/pool-design';
import { sessionOver, uri, type SessionClient, type Surroundings } from './session-client';

const design = String.raw`
cluster C { version = "2022"  quorum { witness = "\\FILES\Witness" } }
defaults { node { memory = 64GB } }
node A
node B
storage SAN { kind = fibre_channel }
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group VM { owner = A  virtual_machine VM { memory = 8GB  vhd "C:\ClusterStorage\Volume1\vm.vhdx" } }
scenario Test {
  at 0s fail node A
  expect VM online within 6m
}`;

const [fail, repair] = ['0s fail node A', '10m repair node A'];

function started(launch: object, textNow = () => design, surroundings?: Surroundings): SessionClient {
  const session = sessionOver(textNow, surroundings);
  onTestFinished(() => {
    session.dispose();
    expect(session.reported).toEqual([]);
  });
  session.start({ stopAt: 'phase', ...launch });
  return session;
}

function shown(session: SessionClient) {
  const playback = session.playback();
  if (!playback) throw new Error('The session has ended.');
  const { run, design: simulated } = playback.recording;
  return { ...playback, run, actions: actionRows(run).map(({ id }) => id), title: describeRun(simulated.cluster, run) };
}

describe('the phase Waits', () => {
  const waiting = (): SessionClient => {
    const session = started({ faults: [fail] });
    session.ask('nextPhase');
    session.ask('nextPhase');
    return session;
  };

  it.each([
    ['a run', waiting],
    ['its branch', () => started({ branchOf: 'one' }, undefined, { others: { one: () => waiting().playback() } })],
  ])('of %s takes an action at the time shown, before the failover', (_, start) => {
    const session = start();
    expect(shown(session).time_ms).toBe(120_000);
    session.body('inject', { action: 'repair node A' });
    expect(shown(session).actions).toEqual([fail, '2m repair node A']);
    session.move('continue');
    expect(session.evaluate('VM.owner')).toBe('A');
  });

  it('takes several actions at that one time', () => {
    const session = waiting();
    session.body('inject', { actions: ['drain node B', 'fail witness'] });
    expect(shown(session).actions).toEqual([fail, '2m drain node B', '2m fail witness']);
  });

  it('ends with the next event', () => {
    const session = waiting();
    session.move('stepIn');
    expect(shown(session)).toMatchObject({ time_ms: 260_000, isWaiting: false });
  });
});

describe('changing an action', () => {
  it.each([
    [repair, '2 min', [fail, '2m repair node A']],
    [repair, ' 1 min 30 s ', [fail, '90s repair node A']],
    [repair, '1,5h', [fail, '90m repair node A']],
    [repair, '0', [fail, '0s repair node A']],
    [repair, '1 year', [fail, '365d repair node A']],
    [fail, '1h', [repair, '1h fail node A']],
    [repair, null, [fail]],
    [fail, null, [repair]],
  ])('%s to %j gives %j, and shows the result', (id, time, actions) => {
    const session = started({ faults: [fail, repair] });
    session.ask('changeAction', { id, time });
    expect(shown(session)).toMatchObject({ actions, step: shown(session).steps });
  });

  it.each([
    [fail, 'soon', 'Type a time'],
    [fail, '', 'Type a time'],
    [fail, '-5 s', 'Type a time'],
    [fail, '99999999999999999999 d', 'Type a time'],
    [fail, '2', 'Add a unit'],
    [fail, '2 h', 'The run ends before that, at 1 h.'],
    [fail, null, 'at least one action'],
    [repair, '1 s', 'has just changed'],
  ])('%s to %j is refused: %s', (id, time, reason) => {
    const session = started({ faults: [fail], until: '1h' });
    const before = session.playback();
    expect(session.ask('changeAction', { id, time }).message).toContain(reason);
    expect(session.playback()).toBe(before);
  });

  it.each([
    [repair, '2m', 'Test + 1 action', 1],
    [repair, null, 'Test', 1],
    [fail, '0 min', 'Test + 1 action', 1],
    [fail, '2m', 'A fails and A is repaired', 0],
  ])('of a scenario, %s to %j, gives “%s” with %d expectations', (id, time, title, expectations) => {
    const session = started({ scenario: 'Test', injected: [repair] });
    session.ask('changeAction', { id, time });
    expect([shown(session).title, shown(session).run.verdicts.length]).toEqual([title, expectations]);
  });
});

describe('running again', () => {
  const launches = [{ faults: [fail] }, { scenario: 'Test' }, { trace: 'file:///one.hatrace' }];
  const saved = (): Surroundings => ({ saved: shown(started({ scenario: 'Test' })).run });

  describe.each(launches)('%j', (launch) => {
    it.each([
      ['inject', { action: 'fail node B' }, [fail, '0s fail node B']],
      ['append', { actions: [repair] }, [fail, repair]],
      ['changeAction', { id: fail, time: '5 s' }, ['5s fail node A']],
    ])('keeps the actions after %s', (request, given, actions) => {
      const session = started(launch, undefined, saved());
      session.ask(request, given);
      const course = () => shown(session).run.events.map(({ time_ms, code, subject }) => [time_ms, code, subject]);
      const before = course();
      for (const [again, fields] of [
        ['runAgain'],
        ['repeat'],
        ['restart', { arguments: { program: uri, ...launch } }],
      ] as const) {
        expect(session.ask(again, fields).success).toBe(true);
        expect([shown(session).actions, course()]).toEqual([actions, before]);
      }
    });
  });

  it.each(launches.slice(1))('reads the scenario of %j again', (launch) => {
    let text = design;
    const session = started(launch, () => text, saved());
    session.body('inject', { action: repair });
    text = design.replace('at 0s', 'at 7s');
    session.ask('restart');
    expect(shown(session).actions).toEqual(['7s fail node A', repair]);
  });

  it('reports a repeated run with the stop that leaves the focus where it is', () => {
    const session = started({ faults: [fail] });
    session.ask('repeat');
    expect(session.events('stopped').at(-1)?.body).toMatchObject({ reason: changedRunStop });
  });

  it('follows a launch configuration that names other actions now', () => {
    const session = started({ faults: [fail] });
    session.ask('restart', { arguments: { program: uri, faults: ['0s fail node B'] } });
    expect(shown(session).actions).toEqual(['0s fail node B']);
  });

  it('names an action whose element is gone, and works without it', () => {
    let text = design;
    const session = started({ faults: [fail], injected: ['1m fail node B'] }, () => text);
    text = design.replace('node B', 'node X');
    expect(session.ask('restart').message).toBe(
      "Could not simulate “fail node B”. There is no node 'B' in this design.",
    );
    session.ask('changeAction', { id: '1m fail node B', time: null });
    session.ask('repeat');
    expect(session.evaluate('VM.owner')).toBe('X');
  });
});

describe('a failure that is injected into a patch night', () => {
  const first = ['0s drain node N1', '5m shutdown node N1', '20m start node N1', '20m resume node N1'];
  const second = ['1h drain node N2', '65m shutdown node N2', '80m start node N2'];
  const scenario = `scenario Night {\n${[...first, ...second].map((action) => `at ${action}`).join('\n')}\n}`;
  const faults = [...first, ...second];

  it.each([
    ['ends it at the drain that is then refused', { faults }, '55m fail drive on node N1', ['drain']],
    ['leaves it whole if no drain is refused', { faults }, '2h fail drive on node N1', ['drain', 'shutdown', 'start']],
    ['leaves a scenario whole', { scenario: 'Night' }, '55m fail drive on node N1', ['drain', 'shutdown', 'start']],
  ])('%s', (_, launch, action, verbs) => {
    const session = started(launch, () => `${twoWay}\n${scenario}`);
    session.body('inject', { action });
    const { events } = shown(session).run;
    const onSecond = events.filter(({ kind, subject }) => kind === 'action' && subject.name === 'N2');
    expect(onSecond.map((event) => event.action?.phrase.verb)).toEqual(verbs);
    expect(shown(session).actions).toContain(action);
  });
});
