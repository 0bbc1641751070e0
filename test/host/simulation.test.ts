import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { twoNodes, lineOf } from '../server/two-nodes-2008';
import { closeAll, showFile, showUntitled } from './support/designs';
import { diagramTabs } from './support/tabs';
import { activeSession, endSimulations, simulate, type Place, type Simulation } from './support/simulation';
import { until } from './support/until';

const failHostA = { faults: ['0s fail node HostA'] };

/** Steps until a condition is true. Throws if the run ends first. */
async function stepUntil(run: Simulation, holds: (place: Place) => boolean): Promise<Place> {
  let here = await run.place();
  while (!holds(here)) {
    const before = JSON.stringify(here);
    here = await run.move('next');
    if (JSON.stringify(here) === before) throw new Error('The run has ended.');
  }
  return here;
}

describe('simulations', () => {
  let design: vscode.Uri;

  beforeEach(async () => {
    design = (await showFile('simulation.hacluster', twoNodes)).document.uri;
  });
  afterEach(async () => {
    await endSimulations();
    await closeAll();
  });

  it('step forwards and back to the same state, continue, and stop', async () => {
    const run = await simulate(design, failHostA);
    const first = await run.snapshot();
    assert.match(first.event, /HostA loses power/);
    assert.equal(first.line, lineOf(twoNodes, 'node "HostA"'));

    await stepUntil(run, ({ line }) => line === lineOf(twoNodes, 'disk "LUN2"'));
    const moved = await run.snapshot();
    await run.move('next');
    assert.notDeepEqual(await run.snapshot(), moved);
    await run.move('stepBack');
    assert.deepEqual(await run.snapshot(), moved);
    await run.move('reverseContinue');
    await run.move('next');
    assert.deepEqual(await run.snapshot(), first);

    await run.move('continue');
    assert.equal(await run.evaluate('LUN2.owner'), 'HostB');
    assert.equal(await run.evaluate('VM2.owner'), 'HostB');
    assert.notDeepEqual(await run.snapshot(), first);
    await run.finish('continue');
  });

  it('highlight their current line in the editor', async () => {
    const run = await simulate(design, failHostA);
    const frame = await until('the frame', () => vscode.debug.activeStackItem instanceof vscode.DebugStackFrame);
    assert.ok(frame);
    const { line } = await stepUntil(run, (place) => place.line === lineOf(twoNodes, 'physical_disk LUN2'));
    await until(
      'the editor to be at the line',
      () =>
        vscode.window.activeTextEditor?.visibleRanges.some(({ start, end }) => start.line <= line && line <= end.line),
      () => vscode.window.activeTextEditor?.visibleRanges,
    );
    await run.finish('stop');
  });

  it('stop where a group with a breakpoint changes', async () => {
    const line = lineOf(twoNodes, 'group "VM2"');
    vscode.debug.addBreakpoints([
      new vscode.SourceBreakpoint(new vscode.Location(design, new vscode.Position(line, 0))),
    ]);
    const run = await simulate(design, { ...failHostA, stopOnEntry: true });
    const stopped = await run.move('continue');
    assert.equal(run.reason(), 'breakpoint');
    assert.equal(stopped.line, line);
    assert.match(stopped.event, /VM2/);
  });

  it('are the same every time', async () => {
    const consoleOf = async (): Promise<readonly string[]> => {
      const run = await simulate(design, { ...failHostA, stopOnEntry: true });
      await run.move('continue');
      await run.finish('continue');
      return run.console();
    };
    const first = await consoleOf();
    assert.ok(first.some((line) => line.includes('VM2 is online on HostB')));
    assert.deepEqual(await consoleOf(), first);
  });

  it('open the panel when it is closed', async () => {
    await simulate(design, failHostA);
    await until('the diagram', () => diagramTabs().some(({ label }) => label.startsWith('Diagram')));
  });

  it('run a design that has no file', async () => {
    const { document } = await showUntitled(twoNodes);
    const run = await simulate(document.uri, { scenario: 'HostA loses power' });
    assert.equal((await run.place()).line, lineOf(twoNodes, 'at 0s  fail node HostA'));
    await run.move('continue');
    await run.finish('continue');
    assert.ok(run.console().includes('2 of 2 expectations passed.'));
  });

  it('are started by the command with its arguments', async () => {
    await vscode.commands.executeCommand('hacluster.simulateFailover', design, ['fail node HostA']);
    const session = await until('the session', activeSession);
    assert.equal(session.name, 'Fail node HostA');
    assert.equal(session.configuration['stopAt'], 'phase');
    assert.deepEqual(session.configuration['faults'], ['0s fail node HostA']);
  });
});
