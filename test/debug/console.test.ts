import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isAction } from '../../src/debug/repl';
import { runToJson } from '../../src/interchange/run-json';
import type { Run } from '../../src/run/trace';
import { twoNodes } from '../server/two-nodes-2008';
import { eachSession, host } from './example-session';
import { sessionOver, type SessionClient } from './session-client';

const failHostA = { faults: ['0s fail node HostA'] };

let session: SessionClient;

eachSession((opened) => {
  session = opened;
});

function inConsole(expression: string): string {
  return session.body('evaluate', { expression, context: 'repl' }).result;
}

/** Returns the first events of a run as text, for an exact comparison. */
function beginning(of: SessionClient, count: number): string {
  const recording = of.playback()?.recording;
  if (!recording) throw new Error('Nothing is played.');
  const locate = (): never =>
    ({ file: '', range: { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } } }) as never;
  const run: Run = recording.run;
  return JSON.stringify(runToJson(recording.design.cluster, run, locate).events.slice(0, count));
}

describe('input in the console', () => {
  it.each([
    'fail node HostB',
    'fail witness',
    '30s fail node HostB',
    'move group VM2 to HostB',
    'online group "VM2"',
    'at 5s repair disk LUN2',
  ])('%s is an action', (text) => {
    expect(isAction(text)).toBe(true);
  });

  it.each([
    'VM2',
    'VM2.owner',
    'online',
    'fail',
    'fail == 3',
    'group VM2',
    'start.state',
    'stop and VM2',
    'not failed',
    '',
  ])('%s is an expression', (text) => {
    expect(isAction(text)).toBe(false);
  });
});

describe('an action in the console', () => {
  it('happens now, reports its effects, and pauses there', () => {
    session.start(failHostA);
    session.move('continue');
    const answer = inConsole('crash virtual_machine VM1');
    expect(answer.split('\n')[0]).toBe('1 min 26.5 s  crash virtual_machine VM1');
    expect(answer).toContain('VM1');
    expect(session.frames()[0]?.name).toMatch(/^1 min 26\.5 s {2}.*VM1/);
    expect(session.frames().at(-1)?.name).toBe('1 min 26.5 s  crash virtual_machine VM1');
    session.move('continue');
    expect(session.evaluate('VM1.state')).toBe('online');
  });

  it('may have a later time, and does not move the session', () => {
    session.start(failHostA);
    expect(inConsole('10m crash virtual_machine VM1')).toContain('10 min  crash virtual_machine VM1');
    expect(session.frames()[0]?.name).toBe(session.nameOf(host.fails));
    session.move('continue');
    expect(session.frames()[0]?.name).toMatch(/^1\d min/);
  });

  it.each([
    ['fail node HostZ', "'HostZ'"],
    ['fail node', 'cannot be read'],
    ['1s fail node HostB', '1 s has passed: the simulation is at 1 min 26.5 s. Step back first, or omit the time.'],
    ['-1s fail node HostB', '“-1s” is before'],
  ])('%s is refused with a reason, and changes nothing', (action, words) => {
    session.start(failHostA);
    session.move('continue');
    const before = beginning(session, Infinity);
    expect(session.ask('inject', { action }).message).toContain(words);
    expect(beginning(session, Infinity)).toBe(before);
    expect(session.frames()[0]?.name).toMatch(/^1 min 26\.5 s/);
  });

  it('later than the end of the run is refused', () => {
    session.start({ ...failHostA, until: '1m' });
    expect(session.ask('inject', { action: '2m fail node HostB' }).message).toContain(
      'The run ends before that, at 1 min',
    );
  });

  it('reports that it had no effect', () => {
    session.start(failHostA);
    session.move('continue');
    expect(session.body('inject', { action: 'fail node HostA' }).text).toContain('HostA already has no power');
  });

  it('updates breakpoints to the new course of the run', () => {
    session.start({ ...failHostA, stopOnEntry: true });
    session.body('setFunctionBreakpoints', { breakpoints: [{ name: 'VM1' }] });
    session.move('next');
    session.body('inject', { action: 'crash virtual_machine VM1' });
    expect(session.events('breakpoint').at(-1)?.body).toMatchObject({
      reason: 'changed',
      breakpoint: { verified: true },
    });
  });

  it('leaves all earlier events unchanged, for any action at any step', { tags: 'slow' }, () => {
    const actions = [
      'fail node HostB',
      'fail node HostA',
      'fail disk LUN1',
      'fail witness',
      'crash virtual_machine VM1',
      'move group VM1',
      'isolate node HostB',
      'fail storage SAN1',
    ];
    const typed = fc.record({ action: fc.constantFrom(...actions), step: fc.nat({ max: 60 }) });
    fc.assert(
      fc.property(fc.array(typed, { minLength: 1, maxLength: 3 }), (all) => {
        const own = sessionOver(() => twoNodes);
        own.start({ scenario: 'HostA loses power', stopOnEntry: true });
        for (const { action, step } of all) {
          own.body('evaluate', { expression: 'now' });
          own.ask('goToStep', { step });
          const stood = own.playback()?.step ?? 0;
          const before = beginning(own, stood);
          own.body('inject', { action });
          expect(beginning(own, stood)).toBe(before);
          expect(own.playback()?.step).toBeGreaterThanOrEqual(stood);
        }
        own.dispose();
        expect(own.reported).toEqual([]);
      }),
      { numRuns: 60 },
    );
  });
});

describe('values in the console', () => {
  it('can be expanded if they are elements', () => {
    session.start(failHostA);
    session.move('continue');
    const { result, variablesReference } = session.body('evaluate', { expression: 'group VM2', context: 'repl' });
    expect(result).toBe('online on HostB');
    const { variables } = session.body('variables', { variablesReference });
    expect(variables.map(({ name, evaluateName }) => [name, evaluateName])).toEqual(
      expect.arrayContaining([['owner', 'group VM2.owner']]),
    );
  });

  it.each([
    ['VM2', /^(online|offline)/],
    ['"HostB"', /^up$/],
    ['group "VM2"', / on Host[AB]$|^offline|^pending/],
  ])('are shown when hovering over the name %s', (expression, expected) => {
    session.start(failHostA);
    expect(session.body('evaluate', { expression, context: 'hover', frameId: 1 }).result).toMatch(expected);
  });

  it.each(['owner', 'state', 'online', 'now', 'true', '12', 'Nobody', '='])(
    'are not shown when hovering over the keyword %s',
    (expression) => {
      session.start(failHostA);
      expect(session.ask('evaluate', { expression, context: 'hover', frameId: 1 }).success).toBe(false);
    },
  );

  it('without a name refer to the selected element', () => {
    session.start(failHostA, [{ line: 0 }]);
    session.body('setFunctionBreakpoints', { breakpoints: [{ name: 'group VM2' }] });
    session.move('continue');
    const frameId = session.frames()[0]?.id;
    expect(session.body('evaluate', { expression: 'owner', frameId }).result).toBe('HostA');
  });
});

describe('completion in the console', () => {
  function completed(text: string): readonly string[] {
    session.start(failHostA);
    const { targets } = session.body('completions', { text, column: text.length + 1 });
    return targets.map(({ label, start = 1, length = 0 }) => {
      return text.slice(0, start - 1) + label + text.slice(start - 1 + length);
    });
  }

  it.each([
    ['fa', ['fail']],
    ['fail no', ['fail node']],
    ['fail node ', ['fail node HostA', 'fail node HostB']],
    ['fail node hosta', ['fail node HostA']],
    ['move group ', ['move group VM1', 'move group VM2']],
    ['move group VM2 ', ['move group VM2 to']],
    ['move group VM2 to ', ['move group VM2 to HostA', 'move group VM2 to HostB']],
    ['force quorum on node H', ['force quorum on node HostA', 'force quorum on node HostB']],
    ['shutdown node ', ['shutdown node HostA', 'shutdown node HostB']],
    ['restart ', ['restart node', 'restart virtual_machine']],
    ['resume node HostA ', ['resume node HostA failback']],
    ['disconnect node HostA from network ', ['disconnect node HostA from network LAN']],
    ['group ', ['group VM1', 'group VM2']],
    ['VM2.o', ['VM2.on', 'VM2.owner']],
    ['group("VM2").ow', ['group("VM2").owner']],
    ['cluster.v', ['cluster.votes']],
    ['VM2.owner == HostA', ['VM2.owner == HostA']],
    ['"VM2 C', ['"VM2 Configuration"']],
  ])('of %s offers %j', (text, expected) => {
    expect(completed(text)).toEqual(expect.arrayContaining(expected));
  });

  it.each([
    ['fail node HostA ', []],
    ['cluster.zz', []],
    ['+', []],
  ])('of %s offers only %j', (text, expected) => {
    expect(completed(text)).toEqual(expected);
  });

  it('never throws, and only replaces the word that is being typed', () => {
    session.start(failHostA);
    fc.assert(
      fc.property(fc.string(), (text) => {
        const { targets } = session.body('completions', { text, column: text.length + 1 });
        for (const { start = 1, length = 0 } of targets) expect(start - 1 + length).toBeLessThanOrEqual(text.length);
      }),
    );
  });
});
