import type { DebugProtocol } from '@vscode/debugprotocol';
import { describe, expect, it } from 'vitest';
import { twoNodes } from '../server/two-nodes-2008';
import { at, eachSession, host, lastStop, machine, role, source } from './example-session';
import { sessionOver, type SessionClient } from './session-client';

const failHostA = { faults: ['0s fail node HostA'], stopOnEntry: true };
const scenario = { scenario: 'HostA loses power', stopOnEntry: true };

let session: SessionClient;

eachSession((opened) => {
  session = opened;
});

function lines(...breakpoints: readonly DebugProtocol.SourceBreakpoint[]): readonly DebugProtocol.Breakpoint[] {
  return session.body('setBreakpoints', { source, breakpoints }).breakpoints;
}

const stop = (): ReturnType<typeof lastStop> => lastStop(session);

/** Continues to the end and returns the events at which the session stops. */
function stops(): readonly string[] {
  const found: string[] = [];
  for (;;) {
    session.ask('continue', { threadId: 1 });
    const body = stop();
    if (!body || body.reason === 'step') return found;
    found.push(session.frames()[0]?.name ?? '');
  }
}

describe('breakpoints on lines', () => {
  it('stop where a scenario begins and where an expectation is decided', () => {
    session.start(scenario);
    const found = lines({ line: at('scenario "HostA loses power"') }, { line: at('expect LUN2 owned') });
    expect(found).toMatchObject([{ verified: true }, { verified: true }]);
    const settled = session.nameOf('1800s, votes_counted');
    expect(stops()).toEqual(['0 s  fail node HostA', settled]);
  });

  it.each([
    ['1', [role.offline]],
    ['== 2', [role.moved]],
    ['> 1', [role.moved, role.pending, role.online]],
    ['% 2', [role.moved, role.online]],
    ['<= 1', [role.offline]],
  ])('with the hit count %s stop at %j', (hitCondition, expected) => {
    session.start(failHostA);
    lines({ line: at('group "VM2"'), hitCondition });
    expect(stops()).toEqual(expected.map(session.nameOf));
  });

  it('count hits from the beginning of the run, forwards and backwards', () => {
    session.start(failHostA);
    lines({ line: at('group "VM2"'), hitCondition: '2' });
    const forwards = session.move('continue');
    session.move('continue');
    expect(session.move('reverseContinue')).toBe(forwards);
  });

  it('count only hits that meet the condition', () => {
    session.start(failHostA);
    lines({ line: at('group "VM2"'), condition: 'owner == HostB', hitCondition: '2' });
    expect(stops()).toEqual([session.nameOf(role.pending)]);
  });

  it('accept conditions about the whole cluster', () => {
    session.start(failHostA);
    lines({ line: at('virtual_machine "VM2" {'), condition: 'state == online and HostB.free_memory < 25 GB' });
    expect(stops()).toEqual([session.nameOf(machine.online)]);
  });

  it('with a log message write it and continue', () => {
    session.start(failHostA);
    lines({ line: at('group "VM2"'), logMessage: 'now on {owner}, {state}, {HostA.state} {nonsense}' });
    expect(stops()).toEqual([]);
    const output = session.events('output').map(({ body }) => body.output);
    const logIndex = output.findIndex((line) => line.endsWith('now on HostB, online, down {nonsense}\n'));
    expect(output.slice(logIndex - 1, logIndex + 1)).toEqual([
      `${session.nameOf(role.online)}\n`,
      '26.5 s  now on HostB, online, down {nonsense}\n',
    ]);
    expect(output.filter((line) => line.includes('now on'))).toHaveLength(4);
  });

  it.each([
    ['a line inside', { line: at('  lun     = 2') }, 'Moved to the declaration of disk LUN2.'],
    ['something nothing happens to', { line: at('disk "LUN1"') }, 'It does not change in this run.'],
    [
      'a condition that never holds',
      { line: at('group "VM2"'), condition: 'state == failed' },
      'does not reach it again',
    ],
  ])('on %s say so', (_what, breakpoint, message) => {
    session.start(failHostA);
    const [found] = lines(breakpoint);
    expect(found).toMatchObject({ verified: true, message: expect.stringContaining(message) as string });
  });

  it.each([
    ['an unknown property', { condition: 'color == red' }, '“color”'],
    ['an unknown node', { condition: 'owner == "HostB" and HostQ.state == up' }, '“HostQ”'],
    ['a hit count that is none', { hitCondition: 'often' }, '“often” is not a valid hit count'],
  ])('with %s cannot stop and say why', (_what, refinement, message) => {
    session.start(failHostA);
    const [found] = lines({ line: at('group "VM1"'), condition: 'true', ...refinement });
    expect(found?.verified).toBe(false);
    expect(found?.message).toContain(message);
  });

  it('are allowed on declarations and on statements of scenarios', () => {
    session.start(failHostA);
    const given = { source, line: at('disk "LUN2"'), endLine: at('physical_disk LUN2') };
    const found = session.body('breakpointLocations', given).breakpoints.map(({ line }) => line);
    expect(found).toEqual(expect.arrayContaining([at('disk "LUN2"'), at('group "VM2"'), at('physical_disk LUN2')]));
    expect(found).not.toContain(at('  lun     = 2'));
  });

  it('keep their id after a restart, and report which one was hit', () => {
    session.start(failHostA);
    const [first] = lines({ line: at('group "VM2"') });
    session.ask('restart');
    session.events('stopped');
    session.move('continue');
    expect(stop()?.hitBreakpointIds).toEqual([first?.id]);
  });
});

describe('breakpoints on functions', () => {
  it.each([
    ['VM2', machine.offline],
    ['group VM2', role.offline],
    ['group "VM2"', role.offline],
    ['HostA', host.fails],
  ])('stop at the events of %s', (name, event) => {
    session.start(failHostA);
    expect(session.body('setFunctionBreakpoints', { breakpoints: [{ name }] }).breakpoints).toMatchObject([
      { verified: true },
    ]);
    expect(session.move('continue')).toBe(session.nameOf(event));
    expect(stop()?.reason).toBe('function breakpoint');
  });

  it('report an element that the design does not have', () => {
    session.start(failHostA);
    const [found] = session.body('setFunctionBreakpoints', { breakpoints: [{ name: 'group VM9' }] }).breakpoints;
    expect(found).toMatchObject({ verified: false, message: expect.stringContaining('“group VM9”') as string });
  });
});

describe('data breakpoints', () => {
  function info(given: object): DebugProtocol.DataBreakpointInfoResponse['body'] {
    return session.body('dataBreakpointInfo', given);
  }

  /** Returns the reference with which the children of a variable are requested. `path` begins with a section. */
  function opened(...path: readonly string[]): number {
    let reference = 0;
    for (const [depth, name] of path.entries()) {
      const list: readonly { readonly name: string; readonly variablesReference: number }[] =
        depth === 0
          ? session.body('scopes', { frameId: session.frames()[0]?.id ?? 0 }).scopes
          : session.body('variables', { variablesReference: reference }).variables;
      reference = list.find((one) => one.name === name)?.variablesReference ?? 0;
    }
    return reference;
  }

  it.each([
    ['owner', ['Cluster', 'Roles', 'VM2'], 'owner of VM2', role.moved],
    ['state', ['Cluster', 'Nodes', 'HostA'], 'state of HostA', host.fails],
    ['HostA', ['Cluster', 'Nodes'], 'HostA', host.fails],
    ['present', ['Votes'], 'present of HV-CLUSTER', '5s, votes_counted'],
  ])('stop where the %s in %j changes', (name, path, description, event) => {
    session.start(failHostA);
    const found = info({ name, variablesReference: opened(...path) });
    expect(found).toMatchObject({ description, accessTypes: ['write'] });
    session.body('setDataBreakpoints', { breakpoints: [{ dataId: found.dataId }] });
    expect(session.move('continue')).toBe(session.nameOf(event));
    expect(stop()?.reason).toBe('data breakpoint');
  });

  it.each([
    ['VM2.owner', 'owner of VM2'],
    ['HostB.state', 'state of HostB'],
    ['group VM2', 'VM2'],
  ])('are offered for the watched expression %s', (name, description) => {
    session.start(failHostA);
    expect(info({ name })).toMatchObject({ description });
  });

  it.each([{ name: 'HostB.free_memory' }, { name: 'now' }, { name: 'VM9.owner' }, { name: '(' }])(
    'are not offered for %j',
    (given) => {
      session.start(failHostA);
      expect(info(given).dataId).toBeNull();
    },
  );

  it('stop only where their condition holds', () => {
    session.start(scenario);
    const { dataId } = info({ name: 'VM2.owner' });
    session.body('setDataBreakpoints', { breakpoints: [{ dataId, condition: 'owner == HostA' }] });
    expect(stops().every((name) => name.endsWith('HostA'))).toBe(true);
  });

  it.each(['', 'nonsense', '["group"]', '["group","VM9","owner",null]', '["group","VM2","colour",null]'])(
    'with the id %s are not verified',
    (dataId) => {
      session.start(failHostA);
      const [found] = session.body('setDataBreakpoints', { breakpoints: [{ dataId }] }).breakpoints;
      expect(found?.verified).toBe(false);
    },
  );
});

describe('exception filters', () => {
  function filter(...filters: readonly string[]): void {
    session.body('setExceptionBreakpoints', { filters });
  }

  it.each([
    ['quorumLost', { faults: ['0s fail node HostA', '1m fail witness'] }, 'Quorum lost'],
    ['groupFailed', { faults: ['0s fail disk LUN2'] }, 'Role failed'],
    ['noPlacement', { faults: ['0s fail node HostA', '0s fail node HostB'] }, undefined],
  ])('%s stops at the matching event', (id, launch, description) => {
    session.start({ ...launch, stopOnEntry: true });
    filter(id);
    session.ask('continue', { threadId: 1 });
    const body = stop();
    if (description === undefined) {
      expect(body?.reason).toBe('step');
      return;
    }
    expect(body?.reason).toBe('exception');
    expect(session.body('exceptionInfo', { threadId: 1 }).exceptionId).toBe(description);
  });

  it('stop where an expectation fails, at the time it is decided', () => {
    const text = twoNodes.replace('at 30m repair node HostA', 'expect VM2 online within 6s');
    const other = sessionOver(() => text);
    other.start(scenario);
    other.body('setExceptionBreakpoints', { filters: ['expectationFailed'] });
    expect(other.move('continue')).toBe(other.nameOf('6s, resource VM2 Configuration, to online_pending'));
    expect(other.body('exceptionInfo', { threadId: 1 }).description).toMatch(/^expect VM2 online within 6s/);
    other.dispose();
  });

  it('stop only where their condition holds, and not at all where none is set', () => {
    session.start({ faults: ['0s fail disk LUN2'], stopOnEntry: true });
    const filterOptions = [{ filterId: 'groupFailed', condition: 'HostA.state == down' }];
    session.body('setExceptionBreakpoints', { filters: [], filterOptions });
    expect(stops()).toEqual([]);
    expect(session.ask('exceptionInfo', { threadId: 1 }).message).toContain('is not paused at a problem');
  });
});
