import { afterEach, describe, expect, it } from 'vitest';
import type { Run } from '../../src/run/trace';
import { twoNodes } from '../server/two-nodes-2008';
import { sessionOver, type SessionClient } from './session-client';

const launch = { faults: ['0s fail node HostA'], stopOnEntry: true };
const fromHereOn = 'The saved run ends here. From here on the simulation uses the current design.';
let sessions: readonly SessionClient[] = [];

afterEach(() => {
  for (const session of sessions) {
    session.dispose();
    expect(session.reported).toEqual([]);
  }
  sessions = [];
});

function opened(text: string, saved?: Run): SessionClient {
  const session = sessionOver(() => text, saved && { saved });
  sessions = [...sessions, session];
  session.start(saved ? { ...launch, trace: 'file:///designs/one.hatrace' } : launch);
  return session;
}

function savedRun(): Run {
  const run = opened(twoNodes).playback()?.recording.run;
  if (!run) throw new Error('Nothing was played.');
  return run;
}

/** In this version, VM1 starts on the node that fails. */
const otherOwner = twoNodes.replace('owner            = HostB', 'owner            = HostA');

describe('an action in a saved run', () => {
  it('is applied if the design is the one that was saved, and reports from where the run is simulated', () => {
    const session = opened(twoNodes, savedRun());
    session.ask('goToStep', { step: 10 });
    expect(session.body('inject', { action: 'crash virtual_machine VM1' }).text).toContain(fromHereOn);
    expect(session.events('output').map(({ body }) => body.output)).toContain(`${fromHereOn}\n`);
    expect(session.playback()?.recording.run.events.some(({ text }) => text === 'crash virtual_machine VM1')).toBe(
      true,
    );
  });

  it('is refused if the current design gives different events before that, and the run stays unchanged', () => {
    const saved = savedRun();
    const session = opened(otherOwner, saved);
    session.ask('goToStep', { step: saved.events.length });
    const answer = session.ask('inject', { action: 'fail node HostB' });
    expect(answer.success).toBe(false);
    expect(answer.message).toMatch(
      /^This is a saved run. With the current design the events before this point are different/,
    );
    expect(session.playback()?.recording.run).toBe(saved);
    expect(session.playback()?.step).toBe(saved.events.length);
  });

  it('is applied at the first step as in any run, because no earlier events can differ', () => {
    const session = opened(otherOwner, savedRun());
    expect(session.body('inject', { action: 'fail witness' }).text).toContain(fromHereOn);
  });
});
