// @module-tag slow

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { stateLook } from '../../../../src/diagram/paint/states';
import { diagramRequest } from '../../../../src/protocol/diagram';
import { lineStatesRequest } from '../../../../src/protocol/simulation';
import { runRequest } from '../../../../src/protocol/timeline';
import { startClient, type TestClient } from '../../client';
import { lineOf } from '../../two-nodes-2008';

const uri = 'file:///designs/design.hacluster';

describe('diagram, editor and time line', () => {
  let client: TestClient;

  it.each([
    ['two-nodes-2008', 'fail node HostA', 'VM2', 'resource:VM2'],
    ['two-nodes-2008', 'fail disk LUN1', 'VM1', 'resource:VM1'],
    ['three-node-lab', 'fail node LAB-02', 'WEB-02', 'resource:WEB-02'],
    ['three-node-lab', 'isolate node LAB-02', 'WEB-02', 'resource:WEB-02'],
    ['three-node-lab', 'fail storage Array', 'SQL-01', 'resource:SQL-01'],
    ['sql-and-file-server', 'fail node SQL-NODE-02', 'Files', 'group:Files'],
  ])('show one state at every step of %s after “%s”', async (design, action, role, id) => {
    const text = readFileSync(`examples/${design}.hacluster`, 'utf8');
    client = await startClient();
    client.open(uri, text);
    let seq = 0;
    const ask = (command: string, given: object = {}): void => {
      client.debug('one', { seq: (seq += 1), type: 'request', command, arguments: given });
    };
    ask('initialize', { adapterID: 'hacluster', pathFormat: 'path' });
    ask('launch', { program: uri, faults: [`0s ${action}`] });
    ask('configurationDone');
    await expect.poll(() => client.stepNotifications.length).toBe(1);
    const view = await client.request(runRequest, { uri, run: 'one' });
    const bars = view?.rows.find(({ name }) => name === role)?.bars ?? [];
    const line = lineOf(text, `group "${role}"`);
    expect(bars.length).toBeGreaterThan(1);
    for (let step = 0; step <= (view?.times.length ?? 0); step += 1) {
      ask('goToStep', { step });
      const ofBar = bars.findLast((bar) => bar.step <= step)?.state ?? '';
      const drawn = await client.request(diagramRequest, { uri, view: 'overview', width: 540 });
      const shape = drawn.kind === 'diagram' ? drawn.diagram.shapes.find((one) => one.id === id) : undefined;
      const [inEditor] = (await client.request(lineStatesRequest, { uri, ranges: [{ start: line, end: line }] })) ?? [];
      // At the end, a bar keeps its reason, and the total beside it says that the role stays down.
      const shown = step === view?.times.length && ofBar !== 'online' ? 'stays_down' : ofBar;
      expect([step, shape?.state, inEditor?.text.split(/ on | · /)[0]]).toEqual([step, shown, stateLook(shown)?.word]);
    }
  });
});
