import { describe, expect, it } from 'vitest';
import { generateDesign } from '../../bench/generate';
import { textChangedEvent } from '../../src/protocol/simulation';
import { twoNodes } from '../server/two-nodes-2008';
import { at, diskStops, eachSession, host, lastStop, role, source } from './example-session';
import { sessionOver, uri, type SessionClient } from './session-client';

const failHostA = { faults: ['0s fail node HostA'] };
const scenario = { scenario: 'HostA loses power' };

let session: SessionClient;

eachSession((opened) => {
  session = opened;
});

/** Returns the names of the nodes in a design. */
function readNames(text: string): readonly string[] {
  return [...text.matchAll(/^node "?([\w-]+)"?/gm)].map(([, name = '']) => name);
}

const stop = (): ReturnType<typeof lastStop> => lastStop(session);

function name(): string | undefined {
  return session.frames()[0]?.name;
}

describe('a launch', () => {
  it('is refused with all errors of the design', () => {
    const blockingErrors = ['Line 3: no such node.', 'Line 9: a brace is missing.'];
    const other = sessionOver(() => twoNodes, { blockingErrors });
    other.ask('initialize');
    const { message } = other.ask('launch', { program: uri, ...failHostA });
    for (const one of blockingErrors) expect(message).toContain(one);
    expect(other.playback()).toBeUndefined();
    other.dispose();
  });

  it('of a design with many errors names the first and how many more there are', () => {
    const other = sessionOver(() => twoNodes, {
      blockingErrors: Array.from({ length: 25 }, (_, line) => `Line ${line}: wrong.`),
    });
    other.ask('initialize');
    const { message } = other.ask('launch', { program: uri, ...failHostA });
    expect(message).toContain('Line 9: wrong.\n… and 15 more.');
    other.dispose();
  });

  it.each([
    ['a fault before the beginning', { faults: ['-5s fail node HostA'] }, '“-5s” is before the start of the run'],
    ['an end before the beginning', { ...failHostA, until: '-1m' }, '“-1m” is before'],
    ['an end that says more than a time', { ...failHostA, until: '1m fail' }, '“1m fail”'],
    ['a step that is none', { ...failHostA, startAt: -1 }, '“startAt” in the launch configuration must be'],
    ['a session that is over', { branchOf: 'x' }, 'The simulation to branch from has ended.'],
  ])('with %s is refused', (_what, launch, words) => {
    session.ask('initialize');
    expect(session.ask('launch', { program: uri, ...launch }).message).toContain(words);
  });

  it('runs an action without a time at the start', () => {
    session.start({ faults: ['fail node HostA'] });
    expect(name()).toBe(session.nameOf(host.fails));
  });

  it('pauses at the given event', () => {
    session.start({ ...failHostA, startAt: 5 });
    expect(session.playback()?.step).toBe(5);
    expect(stop()?.reason).toBe('entry');
  });

  it('pauses at its end, and can go back from there', () => {
    session.start({ ...failHostA, until: '10s' });
    session.move('continue');
    expect(stop()).toMatchObject({ reason: 'step', description: 'Paused at the end of the run, 10 s' });
    session.move('stepBack');
    expect(stop()?.description).toBe('Paused');
  });
});

describe('steps', () => {
  it('over go to the next change, steps into to the next event', () => {
    session.start({ ...failHostA, stopOnEntry: true });
    const events = session.playback()?.recording.run.events ?? [];
    const walk = (command: 'next' | 'stepIn'): readonly number[] => {
      session.ask('goToStep', { step: 0 });
      const steps: number[] = [];
      for (;;) {
        session.move(command);
        const step = session.playback()?.step ?? 0;
        if (steps.at(-1) === step || step === events.length) return steps;
        steps.push(step);
      }
    };
    const changes = events.filter((event) => event.changes.length > 0).map(({ id }) => id);
    const shown = events.filter(({ kind }) => kind !== 'action').map(({ id }) => id);
    expect(walk('next')).toEqual(changes.filter((id) => id < events.length));
    expect(walk('stepIn')).toEqual(shown.filter((id) => id < events.length));
    expect(shown.length).toBeGreaterThan(changes.length);
  });

  it('out of the events of a group go to its final state', () => {
    session.start(failHostA);
    session.body('setFunctionBreakpoints', { breakpoints: [{ name: 'physical_disk LUN2' }] });
    expect(session.move('continue')).toBe(session.nameOf(diskStops));
    session.body('setFunctionBreakpoints', { breakpoints: [] });
    expect(session.move('stepOut')).toBe(session.nameOf(role.online));
  });

  it('stop at a breakpoint that they pass', () => {
    session.start({ ...failHostA, stopAt: 'end', startAt: 2 });
    session.body('setFunctionBreakpoints', { breakpoints: [{ name: 'group VM2' }] });
    expect(session.move('stepOut')).toBe(session.nameOf(role.offline));
    expect(stop()?.reason).toBe('function breakpoint');
  });
});

describe('going to a step', () => {
  it('takes any number of events, and stops at the end of the run', () => {
    session.start(failHostA);
    const steps = session.playback()?.steps;
    for (const [requested, reached] of [
      [0, 0],
      [7, 7],
      [1_000_000, steps],
    ] as const) {
      session.ask('goToStep', { step: requested });
      expect(session.playback()?.step).toBe(reached);
      expect(stop()?.reason).toBe('goto');
    }
  });

  it('stays there on pause, and reports the pause as the reason', () => {
    session.start(failHostA);
    session.ask('goToStep', { step: 7 });
    session.ask('pause', { threadId: 1 });
    expect(stop()?.reason).toBe('pause');
    expect(session.playback()?.step).toBe(7);
  });

  it('is refused for anything but a number of events', () => {
    session.start(failHostA);
    for (const step of [-1, 1.5, 'x', undefined]) expect(session.ask('goToStep', { step }).success).toBe(false);
  });

  it('works for a line: its future events first, then its past ones', () => {
    session.start(failHostA);
    session.body('setFunctionBreakpoints', { breakpoints: [{ name: 'group VM2', hitCondition: '2' }] });
    session.move('continue');
    const { targets } = session.body('gotoTargets', { source, line: at('group "VM2"') });
    expect(targets.map(({ label }) => label)).toEqual(
      [role.pending, role.online, role.moved, role.offline].map(session.nameOf),
    );
    session.ask('goto', { threadId: 1, targetId: targets[1]?.id });
    expect(name()).toBe(session.nameOf(role.online));
    expect(session.body('gotoTargets', { source, line: 1000 }).targets).toEqual([]);
  });

  it('does not write the skipped events to the console', () => {
    session.start(failHostA);
    session.events('output');
    session.ask('goToStep', { step: 12 });
    expect(session.events('output')).toEqual([]);
  });
});

describe('the text of the design', () => {
  it('may change while a simulation runs: the session keeps its design and says so once', () => {
    session.start(failHostA);
    session.events('output');
    session.noteTextChange();
    session.noteTextChange();
    expect(session.events(textChangedEvent)).toMatchObject([{ body: { uri } }]);
    const consoleLines = session.events('output').map(({ body }) => body.output);
    expect(consoleLines).toEqual([
      'The design has changed since this run started. Restart to use the current design.\n',
    ]);
    session.ask('restart');
    session.noteTextChange();
    expect(session.events(textChangedEvent)).toHaveLength(1);
  });
});

describe('a branch', () => {
  it('starts at the event of the other session, with its actions, and then runs independently', () => {
    session.start(scenario);
    session.move('next');
    session.body('inject', { action: 'crash virtual_machine VM1' });
    const other = sessionOver(() => 'broken', { others: { first: () => session.playback() } });
    other.start({ branchOf: 'first' });
    expect(other.frames()).toEqual(session.frames());
    expect(other.playback()?.recording.run).toBe(session.playback()?.recording.run);
    other.body('inject', { action: 'fail node HostB' });
    other.move('continue');
    session.move('continue');
    expect([session.evaluate('HostB.state'), other.evaluate('HostB.state')]).toEqual(['up', 'down']);
    other.dispose();
    expect(other.reported).toEqual([]);
  });

  it('keeps the actions of the other session after a restart', () => {
    session.start(scenario);
    session.body('inject', { action: 'fail node HostB' });
    const other = sessionOver(() => twoNodes, { others: { first: () => session.playback() } });
    other.start({ branchOf: 'first' });
    session.ask('disconnect');
    expect(other.ask('restart', { arguments: { program: uri, branchOf: 'first' } }).success).toBe(true);
    other.move('continue');
    expect(other.evaluate('HostB.state')).toBe('down');
    other.dispose();
  });

  it('starts at another step if one is given', () => {
    session.start(scenario);
    const other = sessionOver(() => twoNodes, { others: { first: () => session.playback() } });
    other.start({ branchOf: 'first', startAt: 9 });
    expect(other.playback()?.step).toBe(9);
    other.dispose();
  });
});

describe('requests for explanations', () => {
  it('return the chain of causes of the current event, and the nodes that were considered', () => {
    session.start(failHostA);
    session.move('continue');
    const answer = session.body('why', { subject: 'VM2' });
    expect(answer.chain.at(-1)?.text).toBe('fail node HostA');
    expect(answer.candidates).toEqual([
      { node: 'HostA', chosen: false, words: 'not chosen: down' },
      { node: 'HostB', chosen: true, words: 'chosen' },
    ]);
    expect(answer.text).toContain('**Resource VM2 is online on HostB**');
    expect(session.body('why', { source: source.path, line: at('group "VM2"') - 1 }).text).toContain(
      'Role VM2 is online',
    );
    expect(session.body('why').event).toBe(session.playback()?.step);
  });

  it('return no causes before anything has happened', () => {
    session.start({ ...failHostA, stopOnEntry: true });
    expect(session.body('why')).toMatchObject({ text: 'Nothing has happened yet.', event: null });
    expect(session.body('why', { subject: 'group VM1' }).text).toContain('VM1 has not changed since the start');
    expect(session.ask('why', { subject: 'VM9' }).message).toContain('“VM9”');
  });

  it('return the pending events that follow from past ones', () => {
    session.start(failHostA);
    expect(session.scope('Timers')[0]).toMatch(/^in 5 s = /);
    session.move('continue');
    expect(session.scope('Timers')).toEqual([]);
  });

  it('return the selected element, its group, and its node', () => {
    session.start(failHostA, [{ line: at('virtual_machine "VM2" {') }]);
    session.move('continue');
    expect(session.scope('Resource VM2')).toEqual(expect.arrayContaining(['state = offline', 'group = VM2']));
    expect(session.scope('Role VM2')).toContain('VM2 = offline');
    expect(session.scope('Node HostA')).toContain('state = down');
  });
});

describe('a large cluster', () => {
  it('is listed in pages', () => {
    const other = sessionOver(() => generateDesign(4, 300));
    other.start({ faults: ['0s fail witness'], stopOnEntry: true });
    const { scopes } = other.body('scopes', { frameId: 0 });
    const cluster = scopes.find((scope) => scope.name === 'Cluster')?.variablesReference ?? 0;
    const groups = other
      .body('variables', { variablesReference: cluster })
      .variables.find((one) => one.name === 'Roles');
    expect(groups?.indexedVariables).toBeGreaterThan(200);
    const given = { variablesReference: groups?.variablesReference, filter: 'indexed', start: 100, count: 3 };
    const all = other.body('variables', { variablesReference: groups?.variablesReference }).variables;
    const page = other.body('variables', given).variables;
    expect(page.map((one) => one.name)).toEqual(all.slice(100, 103).map((one) => one.name));
    other.dispose();
  });

  it('is simulated in slices, reports progress, and can be canceled', () => {
    const postponed: (() => void)[] = [];
    const names = readNames(generateDesign(8, 400));
    const faults = names.flatMap((node, hour) => [
      `${hour}h fail node ${node}`,
      `${hour * 60 + 30}m repair node ${node}`,
    ]);
    const other = sessionOver(() => generateDesign(8, 400), { postponed });
    other.send('initialize', { supportsProgressReporting: true });
    other.send('launch', { program: uri, faults });
    expect(other.answered('launch')).toBeUndefined();
    expect(other.events('progressStart')).toMatchObject([{ body: { title: 'Simulating', cancellable: true } }]);
    postponed.shift()?.();
    expect(other.events('progressUpdate')).toHaveLength(1);
    other.send('cancel', { progressId: 'run 1' });
    expect(other.answered('launch')).toMatchObject({ success: false, message: 'The simulation was canceled.' });
    expect(other.events('progressEnd')).toHaveLength(1);
    while (postponed.length > 0) postponed.shift()?.();
    expect(other.events('terminated')).toEqual([]);
    other.dispose();
  });
});
