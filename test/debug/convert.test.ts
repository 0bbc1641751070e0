import { describe, expect, it } from 'vitest';
import { twoNodes, lineOf } from '../server/two-nodes-2008';
import { eachSession, source } from './example-session';
import { uri, type SessionClient } from './session-client';

let session: SessionClient;

eachSession((opened) => {
  session = opened;
});

describe.each([
  ['from 1, as if it said nothing', {}, 1, 1, 1],
  ['from 1', { linesStartAt1: true, columnsStartAt1: true }, 1, 1, 1],
  ['from 0', { linesStartAt1: false, columnsStartAt1: false }, 0, 0, 0],
  ['lines from 0 and columns from 1', { linesStartAt1: false }, 0, 1, 1],
  ['lines from 1 and columns from 0', { columnsStartAt1: false }, 1, 0, 0],
  ['as VS Code does', { clientID: 'vscode', linesStartAt1: true, columnsStartAt1: true }, 1, 1, 0],
])('a client that counts %s', (_, client, firstLine, firstColumn, firstStart) => {
  const node = lineOf(twoNodes, 'node "HostA"') + firstLine;
  const group = lineOf(twoNodes, 'group "VM2"') + firstLine;

  it('sends and receives correct positions', () => {
    session.ask('initialize', { adapterID: 'hacluster', pathFormat: 'path', ...client });
    session.ask('launch', { program: uri, faults: ['0s fail node HostA'], stopOnEntry: true });
    const { breakpoints } = session.body('setBreakpoints', { source, breakpoints: [{ line: group }] });
    expect(breakpoints).toMatchObject([{ verified: true, line: group }]);
    session.ask('configurationDone');

    session.move('next');
    expect(session.frames()[0]).toMatchObject({ line: node, column: firstColumn });
    expect(session.events('output').map(({ body }) => body.line)).toContain(node);
    const locations = session.body('breakpointLocations', { source, line: group, endLine: group });
    expect(locations.breakpoints).toEqual([{ line: group }]);
    expect(session.body('gotoTargets', { source, line: group }).targets[0]?.line).toBe(group);

    const text = '1\nfail no';
    const typed = { text, line: 1 + firstLine, column: 'fail no'.length + firstColumn };
    const node2 = session.body('completions', typed).targets.find(({ label }) => label === 'node');
    expect(node2).toMatchObject({ start: 'fail '.length + firstStart, length: 'no'.length });
  });
});
