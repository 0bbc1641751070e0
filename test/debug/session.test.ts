import type { DebugProtocol } from '@vscode/debugprotocol';
import fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { twoNodes } from '../server/two-nodes-2008';
import { at, beforeStart, diskStops, eachSession, host, lastStop, machine, role, source } from './example-session';
import { sessionOver, uri, type SessionClient } from './session-client';

const failHostA = { faults: ['0s fail node HostA'] };
const scenario = { scenario: 'HostA loses power' };

let session: SessionClient;
let text: string;

beforeEach(() => {
  text = twoNodes;
});

eachSession(
  (opened) => {
    session = opened;
  },
  () => text,
);

const stop = (): ReturnType<typeof lastStop> => lastStop(session);
const textOf = (pattern: string): string => session.nameOf(pattern).replace(/^.*? {2}/, '');

function ended(): boolean {
  return session.events('terminated').length > 0;
}

/** Continues to the end and returns the content of the debug console. */
function consoleText(): string {
  return session
    .events('output')
    .map(({ body }) => body.output)
    .join('');
}

describe('starting', () => {
  it('declares that it can step back', () => {
    expect(session.body('initialize', { adapterID: 'hacluster', pathFormat: 'path' })).toMatchObject({
      supportsStepBack: true,
      supportsRestartRequest: true,
      supportsConfigurationDoneRequest: true,
    });
  });

  it('stops at the first effect of the first action, or before it on request', () => {
    session.start(failHostA);
    expect(stop()).toMatchObject({ reason: 'step', text: textOf(host.fails), threadId: 1 });
    const other = sessionOver(() => text);
    other.start({ ...scenario, stopOnEntry: true });
    expect(other.events('stopped')[0]?.body.reason).toBe('entry');
    expect(other.frames()[0]).toMatchObject({ name: beforeStart, line: at('at 0s  fail node HostA') });
    other.dispose();
  });

  it('stops at the first effect of the first action, also if something fails from the start', () => {
    const other = sessionOver(() => `${text}\ngroup Huge { owner = HostB  virtual_machine Huge { memory = 1TB } }`);
    other.start(failHostA);
    expect(other.frames()[0]?.name).toBe(other.nameOf(host.fails));
    expect(other.move('stepBack')).not.toBe(beforeStart);
    other.dispose();
  });

  it.each([
    ['names no design', { program: '' }, 'Set “program”'],
    ['a design that is not open', { program: 'file:///elsewhere.hacluster', ...failHostA }, 'is not open'],
    ['an unknown scenario', { scenario: 'Flood' }, 'no scenario “Flood”. It has “HostA loses power”.'],
    ['an unknown node', { faults: ['0s fail node HostZ'] }, "'HostZ'"],
    ['a fault that is no action', { faults: ['0s explode HostA'] }, '“0s explode HostA” cannot be read.'],
    ['a time that is none', { ...failHostA, until: 'soon' }, '“soon” is not a valid time'],
    ['an unknown granularity', { ...failHostA, stopAt: 'noon' }, 'must be one of phase, event, action, group, end'],
    ['faults that are no list', { faults: 'fail node HostA' }, '“faults” in the launch configuration must be a list'],
  ])('explains what is wrong with %s', (_what, launch, words) => {
    session.ask('initialize', { adapterID: 'hacluster', pathFormat: 'path' });
    const answer = session.ask('launch', { program: uri, ...launch });
    expect(answer.success).toBe(false);
    expect(answer.message).toContain(words);
  });

  it('runs the only scenario by default', () => {
    session.start();
    expect(session.body('threads').threads).toEqual([{ id: 1, name: 'HostA loses power' }]);
  });

  it('runs without stopping if started without debugging', () => {
    session.start({ ...scenario, noDebug: true });
    expect(session.events('stopped')).toEqual([]);
    expect(ended()).toBe(true);
    const text = consoleText();
    expect(text).toContain('2 of 2 expectations passed.');
    expect(text).toMatch(/Assumption: Missed heartbeats .+ \(manual: assumptions\.md#node-failure\)/);
  });

  it('ignores breakpoints if started without debugging', () => {
    session.start({ ...scenario, noDebug: true }, [{ line: at('node "HostA"') }]);
    expect(consoleText()).toContain('End of the run');
  });

  it('answers an unknown request, or one before the launch, with an error message', () => {
    expect(session.ask('writeMemory').message).toContain('does not support the request “writeMemory”');
    expect(session.ask('stackTrace', { threadId: 1 }).message).toBe('The simulation has not been started.');
  });
});

describe('stepping', () => {
  it('goes from event to event, each at the declaration it is about', () => {
    session.start(failHostA);
    const expected = Object.entries({
      [host.fails]: 'node "HostA"',
      '5s, owner_changed, disk LUN2': 'disk "LUN2"',
      '5s, resource LUN2, to online_pending': 'physical_disk LUN2',
      [machine.online]: 'virtual_machine "VM2" {',
    }).map(([event, line]) => [session.nameOf(event), at(line)]);
    const lines: (readonly [string | undefined, number | undefined])[] = [];
    for (let isLast = false; !isLast;) {
      isLast = session.presented.at(-1)?.step === session.presented.at(-1)?.steps;
      const [frame] = session.frames();
      lines.push([frame?.name, frame?.line]);
      session.ask('next', { threadId: 1 });
    }
    expect(lines).toEqual(expect.arrayContaining(expected));
  });

  it('stops at the line of an action of a scenario', () => {
    session.start({ ...scenario, stopAt: 'action' });
    expect(session.frames()[0]?.line).toBe(at('at 0s  fail node HostA'));
    session.move('next');
    expect(session.frames()[0]).toMatchObject({
      name: '30 min  repair node HostA',
      line: at('at 30m repair node HostA'),
    });
  });

  it('goes to the next change of a group, and back to the one before', () => {
    session.start({ ...failHostA, stopAt: 'group' });
    const first = session.frames()[0]?.name;
    const second = session.move('next');
    expect([first, second]).toEqual([role.offline, role.moved].map(session.nameOf));
    expect(session.move('stepBack')).toBe(first);
  });

  it('goes from phase to phase, and by single events into one', () => {
    session.start({ ...failHostA, stopAt: 'phase' });
    const steps = [session.playback()?.step];
    for (const command of ['next', 'next', 'stepIn', 'next', 'stepBack', 'stepBack'] as const) {
      session.move(command);
      steps.push(session.playback()?.step);
    }
    expect(steps).toEqual([6, 9, 14, 15, 21, 14, 9]);
  });

  it('steps by phase for the panel regardless of the step size, and does not terminate at the last phase', () => {
    session.start(failHostA);
    const steps = ['nextPhase', 'nextPhase', 'nextPhase', 'nextPhase', 'nextPhase', 'previousPhase'].map((command) => {
      session.ask(command);
      return session.playback()?.step;
    });
    expect(steps).toEqual([6, 9, 14, 21, 21, 14]);
  });

  it.each(['next', 'stepIn', 'stepOut', 'nextLayer'])('stays at the end after %s', (command) => {
    session.start({ ...failHostA, stopAt: 'end' });
    session.ask(command, { threadId: 1 });
    expect([ended(), session.playback()?.step, session.events('stopped').length]).toEqual([false, 21, 2]);
  });

  it('shows a phase at the subject of the run or the selected element, and a single event at its own', () => {
    session.start({ ...failHostA, stopAt: 'phase' });
    expect(session.move('next')).toBe(session.nameOf(role.offline));
    expect(session.body('stackTrace', { selected: 'node:HostA' }).stackFrames[0]?.line).toBe(at('node "HostA"'));
    session.ask('goToStep', { step: 8 });
    session.move('stepIn');
    expect(session.frames()[0]?.id).toBe(9);
  });

  it('gives an injected fault a phase of its own', () => {
    session.start({ ...failHostA, stopAt: 'phase' });
    session.ask('inject', { action: 'fail network Heartbeat' });
    expect(session.frames()[0]?.name).toBe(session.nameOf('0s, network Heartbeat, to down'));
    session.move('stepBack');
    expect(session.playback()?.step).toBe(6);
  });

  it('stops at a breakpoint inside a phase', () => {
    session.start({ ...failHostA, stopAt: 'phase', startAt: 10 }, [{ line: at('group "VM2"') }]);
    session.ask('nextPhase');
    expect(session.frames()[0]?.name).toBe(session.nameOf(role.moved));
  });

  it('steps out of the effects of one action to the next action', () => {
    session.start(scenario);
    expect(session.move('stepOut')).toBe('30 min  repair node HostA');
  });

  it('runs to the end, can go back from there, and ends with one more step', () => {
    session.start(failHostA);
    session.move('continue');
    expect(stop()).toMatchObject({ description: 'End of the run' });
    const last = session.frames()[0]?.name;
    session.move('stepBack');
    expect(session.move('next')).toBe(last);
    expect(ended()).toBe(false);
    session.ask('continue', { threadId: 1 });
    expect(ended()).toBe(true);
    expect(session.presented.at(-1)).toBeUndefined();
  });

  it('runs back to the beginning', () => {
    session.start(failHostA);
    session.move('continue');
    expect(session.move('reverseContinue')).toBe(beforeStart);
    expect(stop()).toMatchObject({ reason: 'entry' });
    expect(session.move('stepBack')).toBe(beforeStart);
    expect(session.scope('Nodes')).toEqual(['HostA = up', 'HostB = up']);
  });

  it('reaches the same step forwards and backwards', () => {
    const forwards = sessionOver(() => text);
    forwards.start({ ...scenario, stopOnEntry: true });
    const scopesByStep = [forwards.scope('Roles')];
    const names = [forwards.frames()[0]?.name];
    while (forwards.presented.at(-1)?.step !== forwards.presented.at(-1)?.steps) {
      names.push(forwards.move('stepIn'));
      scopesByStep.push(forwards.scope('Roles'));
    }
    forwards.dispose();
    session.start({ ...scenario, stopOnEntry: true });
    fc.assert(
      fc.property(fc.array(fc.constantFrom('stepIn', 'stepBack', 'stepOut' as const), { maxLength: 30 }), (moves) => {
        for (const move of moves) {
          if (move !== 'stepBack' && session.presented.at(-1)?.step === scopesByStep.length - 1) continue;
          session.move(move);
          const step = session.presented.at(-1)?.step ?? -1;
          expect(session.frames()[0]?.name).toBe(names[step]);
          expect(session.scope('Roles')).toEqual(scopesByStep[step]);
        }
      }),
      { numRuns: 30 },
    );
  });

  it('restarts with the current text', () => {
    session.start(failHostA);
    session.move('continue');
    text = twoNodes.replaceAll('HostB', 'HostX');
    session.ask('restart');
    expect(session.frames()[0]?.name).toBe(session.nameOf(host.fails));
    session.move('continue');
    expect(session.evaluate('VM2.owner')).toBe('HostX');
  });
});

describe('restarting', () => {
  it('explains why it is not possible, and stays at the current step', () => {
    session.start(scenario);
    text = twoNodes.replace('scenario "HostA loses power"', 'scenario "Another"');
    expect(session.ask('restart')).toMatchObject({
      success: false,
      message: expect.stringContaining('no scenario') as string,
    });
    expect(session.move('next')).toBe(session.nameOf(host.fails));
  });
});

describe('breakpoints', () => {
  function bound(line: number, condition?: string): DebugProtocol.Breakpoint | undefined {
    const given = { source, breakpoints: [{ line, ...(condition !== undefined && { condition }) }] };
    return session.body('setBreakpoints', given).breakpoints[0];
  }

  it.each([
    ['node "HostA"', 'node "HostA"', host.fails],
    ['  lun     = 2', 'disk "LUN2"', diskStops],
    ['group "VM2"', 'group "VM2"', role.offline],
    ['physical_disk LUN2', 'physical_disk LUN2', diskStops],
    ['configuration = "VM2 Configuration"', 'virtual_machine "VM2" {', machine.offline],
    ['  at 30m repair', 'at 30m repair', '1800s, action'],
  ])('on %s moves to %s and stops at %s', (line, head, event) => {
    session.start({ ...scenario, stopOnEntry: true });
    expect(bound(at(line))).toMatchObject({ verified: true, line: at(head) });
    expect(session.move('continue')).toBe(session.nameOf(event));
    expect(stop()?.reason).toBe('breakpoint');
  });

  it('also stop when running backwards', () => {
    session.start(failHostA, [{ line: at('node "HostA"') }]);
    while (stop()?.reason === 'breakpoint' || session.presented.at(-1)?.step !== session.presented.at(-1)?.steps) {
      session.move('continue');
    }
    expect(session.move('reverseContinue')).toBe(session.nameOf(host.removed));
    expect(session.move('reverseContinue')).toBe(session.nameOf(host.fails));
  });

  it('with a condition stop only where it holds', () => {
    session.start({ ...failHostA, stopOnEntry: true });
    expect(bound(at('group "VM2"'), 'owner == "hostb"')).toMatchObject({ verified: true });
    expect(session.move('continue')).toBe(session.nameOf(role.moved));
  });

  it.each([
    ['a line with nothing that changes', '\nstorage "SAN1"', undefined, 'No element that changes'],
    ['a condition that cannot be read', 'group "VM2"', 'owner is HostB', 'cannot be read'],
  ])('on %s are not verified', (_what, line, condition, message) => {
    session.start({ ...failHostA, stopOnEntry: true });
    const found = bound(at(line), condition);
    expect(found?.verified).toBe(false);
    expect(found?.message).toContain(message);
  });

  it('are kept after a restart', () => {
    session.start(failHostA, [{ line: at('virtual_machine "VM2" {') }]);
    session.ask('restart');
    expect(session.move('continue')).toBe(session.nameOf(machine.offline));
  });
});

describe('call stack, variables and output', () => {
  it('has the chain of causes as call stack, down to the action', () => {
    session.start(scenario, [{ line: at('group "VM2"') }]);
    session.move('continue');
    session.move('continue');
    const frames = session.frames();
    const chain = [role.moved, '5s, placed, group VM2', host.removed, host.fails];
    expect(frames.map(({ name }) => name)).toEqual([...chain.map(session.nameOf), '0 s  fail node HostA']);
    expect(frames.at(-1)).toMatchObject({ line: at('at 0s  fail node HostA'), source: { path: uri } });
  });

  it('lists what changed, nodes, groups with their resources, disks and votes', () => {
    session.start(failHostA, [{ line: at('group "VM2"') }]);
    session.move('continue');
    session.move('continue');
    expect(session.scope('Current step')).toContain('role VM2 owner = HostA → HostB');
    expect(session.scope('Nodes')).toEqual(['HostA = down', 'HostB = up']);
    expect(session.scope('Roles')).toEqual(['VM1 = online on HostB', 'VM2 = offline on HostB']);
    expect(session.scope('Disks')).toContain('LUN2 = offline on HostA');
    expect(session.scope('Votes')).toEqual([
      ...['state = running', 'votes = 3', 'present = 2', 'needed = 2'],
      ...['HostA = 1', 'HostB = 1', 'Witness = 1'],
    ]);
  });

  it.each([
    ['VM2.owner', 'HostB'],
    ['HostA.state', 'down'],
    ['VM2', 'online on HostB'],
    ['disk LUN2', 'online on HostB'],
    ['"VM2 Configuration".state', 'online'],
    ['group vm2.owner', 'HostB'],
    ['cluster.votes', '3'],
  ])('evaluates %s', (expression, value) => {
    session.start(failHostA);
    session.move('continue');
    expect(session.evaluate(expression)).toBe(value);
  });

  it.each([
    ['VM9.owner', '“VM9”'],
    ['VM2.colour', '“colour”'],
    ['1 + 1', 'cannot be read'],
  ])('says what is wrong with %s', (expression, words) => {
    session.start(failHostA);
    expect(session.ask('evaluate', { expression }).message).toContain(words);
  });

  it('writes each event once, with its line, and the outcome at the end', () => {
    session.start(scenario);
    session.move('next');
    session.move('stepBack');
    session.move('continue');
    const output = session.events('output').map(({ body }) => body);
    const lost = output.filter(({ output: line }) => line === `${session.nameOf(host.fails)}\n`);
    expect(lost).toMatchObject([{ line: at('node "HostA"'), source: { path: uri, name: 'two-nodes-2008.hacluster' } }]);
    const all = output.map((body) => body.output).join('');
    expect(all).toContain('Virtual machine VM2 was down for 1 min 26.5 s.');
    expect(all).toContain('passed: VM2 online on HostB within 3m');
  });

  it('presents each step, and nothing after the session has ended', () => {
    session.start(failHostA);
    expect(session.presented.at(-1)).toMatchObject({
      step: 2,
      scenario: 'fail node HostA',
      event: { text: textOf(host.fails) },
    });
    session.ask('disconnect');
    expect(session.presented.at(-1)).toBeUndefined();
    expect(ended()).toBe(true);
  });

  it('presents its step again when the session is selected again, without moving', () => {
    session.start(failHostA);
    session.move('next');
    const presented = session.presented.length;
    const before = session.presented.at(-1);
    session.events('stopped');
    session.ask('show');
    expect(session.presented.slice(presented)).toEqual([before]);
    expect(session.events('stopped')).toEqual([]);
  });
});
