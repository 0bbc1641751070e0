import * as assert from 'node:assert/strict';
import type { DebugProtocol } from '@vscode/debugprotocol';
import * as vscode from 'vscode';
import { twoNodes } from '../server/two-nodes-2008';
import { closeAll, showFile, withChange } from './support/designs';
import { endSimulations, simulate } from './support/simulation';
import { until } from './support/until';

/** HostB has enough memory for its own virtual machine only. */
const withoutMemory = withChange(twoNodes, 'node "HostB" { memory = 32GB', 'node "HostB" { memory = 7GB');
const failing = withChange(twoNodes, 'expect VM2 online on HostB within 3m', 'expect VM2 online on HostA at 3m');

interface Row {
  readonly filter: string;
  readonly text: string;
  readonly launch: object;
  /** The expected description of the problem, and the event at which the session stops. */
  readonly problem: RegExp;
  readonly event: RegExp;
}

const rows: readonly Row[] = [
  {
    filter: 'quorumLost',
    text: twoNodes,
    launch: { faults: ['0s fail node HostA', '1m fail witness'] },
    problem: /^Quorum lost: /,
    event: /^1 min/,
  },
  {
    filter: 'groupFailed',
    text: twoNodes,
    launch: { faults: ['0s fail disk LUN2'] },
    problem: /^Role failed: /,
    event: /VM2/,
  },
  {
    filter: 'expectationFailed',
    text: failing,
    launch: { scenario: 'HostA loses power' },
    problem: /^Expectation failed: expect VM2 online on HostA at 3m/,
    event: /^1 min 26.5 s/,
  },
  {
    filter: 'noPlacement',
    text: withoutMemory,
    launch: { faults: ['0s fail node HostA'] },
    problem: /^No placement found: .*VM2/,
    event: /VM2/,
  },
];

describe('a simulation stops by itself', () => {
  afterEach(async () => {
    await endSimulations();
    await closeAll();
  });

  for (const { filter, text, launch, problem, event } of rows) {
    it(`where ${filter} is chosen, and says what has happened`, async () => {
      const { document } = await showFile('filters.hacluster', text);
      const run = await simulate(document.uri, { ...launch, stopOnEntry: true });
      await run.session.customRequest('setExceptionBreakpoints', { filters: [filter] });
      const place = await run.move('continue');
      assert.equal(run.reason(), 'exception');
      assert.match(place.event, event);
      const given = { threadId: 1 };
      const info = (await run.session.customRequest(
        'exceptionInfo',
        given,
      )) as DebugProtocol.ExceptionInfoResponse['body'];
      assert.match(`${info.exceptionId}: ${info.description ?? ''}`, problem);
    });
  }
});

describe('the step buttons of VS Code', () => {
  afterEach(async () => {
    await endSimulations();
    await closeAll();
  });

  it('step out to the settled state of the current group, and into the next event', async () => {
    const { document } = await showFile('steps.hacluster', twoNodes);
    const run = await simulate(document.uri, { faults: ['0s fail node HostA'] });
    for (let here = await run.place(); !here.event.endsWith('LUN2 stops on HostA');) here = await run.move('next');
    await until('the frame', () => vscode.debug.activeStackItem instanceof vscode.DebugStackFrame);
    const press = (button: string): Promise<{ readonly event: string }> =>
      run.after(button, () => vscode.commands.executeCommand(`workbench.action.debug.${button}`));
    assert.equal((await press('stepOut')).event, '26.5 s  Role VM2 is online on HostB');
    await run.after('the jump', () => run.session.customRequest('goToStep', { step: 1 }));
    assert.equal((await press('stepInto')).event, '0 s  HostA loses power');
  });
});
