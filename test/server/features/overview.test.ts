// @module-tag slow

import { beforeEach, describe, expect, it } from 'vitest';
import { twoSiteDesign } from '../../../bench/generate';
import { diagramRequest } from '../../../src/protocol/diagram';
import {
  partialFaultsNotification,
  singleFaultsRequest,
  findingsRequest,
  type SingleFaultRow,
} from '../../../src/protocol/overview';
import { faultsRequest } from '../../../src/protocol/simulation';
import { exampleText } from '../../diagram/examples';
import { startClient, type TestClient } from '../client';
import { twoNodes, lineOf } from '../two-nodes-2008';

const uri = 'file:///designs/two-nodes-2008.hacluster';
let client: TestClient;

beforeEach(async () => {
  client = await startClient();
  client.open(uri, twoNodes);
});

describe('the single faults of a design', () => {
  it('have a verdict, and an action that shows each outcome', async () => {
    const answer = await client.request(singleFaultsRequest, { uri });
    expect(answer).toMatchObject({
      revision: 1,
      faults: { verdict: { state: 'pending', title: 'Survives any one node, but not the loss of SAN1' } },
    });
    expect(answer?.faults.rows.map(({ action, outcome }) => `${action}: ${outcome}`)).toEqual(
      expect.arrayContaining(['0s fail node HostA: interrupted', '0s fail storage SAN1: staysDown']),
    );
  });

  it('are in the list of failures once they are known, but only for their own version of the design', async () => {
    const marks = async () =>
      (await client.request(faultsRequest, { uri })).flatMap(({ action, outcome }) =>
        outcome ? `${action}: ${outcome.mark}` : [],
      );
    expect(await marks()).toEqual([]);
    await client.request(singleFaultsRequest, { uri });
    expect(await marks()).toEqual(
      expect.arrayContaining(['fail node HostA: green', 'fail witness: green', 'fail storage SAN1: red']),
    );
    client.change(uri, 2, [{ text: twoNodes.replace(/(node "HostB" \{ memory = )\w+/, '$17GB') }]);
    expect(await marks()).toEqual([]);
  });

  it('follow an edit', async () => {
    await client.request(singleFaultsRequest, { uri });
    client.change(uri, 2, [{ text: twoNodes.replace(/(node "HostB" \{ memory = )\w+/, '$17GB') }]);
    const answer = await client.request(singleFaultsRequest, { uri });
    expect(answer).toMatchObject({
      revision: 2,
      faults: { verdict: { state: 'failed', title: 'Does not survive the loss of HostA, nor of SAN1' } },
    });
  });

  it.each([
    [30, undefined],
    [240, 'HV0'],
  ])('of %d virtual machines begin with the early row %s', async (machines, label) => {
    const early: (readonly SingleFaultRow[])[] = [];
    client.connection.onNotification(partialFaultsNotification, ({ rows, verdict }) => {
      if (!verdict) early.push(rows);
    });
    client.change(uri, 2, [{ text: twoSiteDesign(4, machines) }]);
    const answer = await client.request(singleFaultsRequest, { uri });
    expect(early[0]?.[0]?.label).toBe(label);
    expect(answer?.faults.rows).toEqual(expect.arrayContaining([...(early[0] ?? [])]));
  });

  it('are on the cards of a diagram, but only for their own version of the design', async () => {
    const describeStorage = async (): Promise<string | undefined> => {
      const result = await client.request(diagramRequest, { uri, view: 'dependencies', width: 540 });
      const shapes = result.kind === 'diagram' ? result.diagram.shapes : [];
      return shapes.find(({ id }) => id === 'storage:SAN1')?.accessibleName;
    };
    await client.request(singleFaultsRequest, { uri });
    expect(await describeStorage()).toContain('if lost: 2 VMs');
    client.change(uri, 2, [{ text: twoNodes.replace(/(node "HostB" \{ memory = )\w+/, '$164GB') }]);
    expect(await describeStorage()).not.toContain('if lost');
  });

  it('have no verdict while the design has errors', async () => {
    client.change(uri, 2, [{ text: twoNodes.replace('[HostB, HostA]', '[HostB, Nobody]') }]);
    const answer = await client.request(singleFaultsRequest, { uri });
    expect(answer?.faults).toMatchObject({ verdict: null, rows: [], notes: [expect.stringContaining('Nobody')] });
  });
});

describe('the findings below a diagram', () => {
  it('are listed in the views that they concern', async () => {
    client.change(uri, 2, [{ text: `${exampleText('two-switches')}\ndisk Spare { storage = Nowhere }` }]);
    const answer = await client.request(findingsRequest, { uri });
    expect(answer?.listed.slice(0, 2).map(({ code, views }) => [code, views])).toEqual([
      ['language/unresolved-reference', ['overview', 'storage']],
      ['network/single-path', ['overview', 'network']],
    ]);
  });

  it('begin with the most severe, with its place and its fix', async () => {
    client.change(uri, 2, [{ text: twoNodes.replace('[HostB, HostA]', '[HostB, HostAA]') }]);
    const answer = await client.request(findingsRequest, { uri });
    expect(answer?.listed[0]).toMatchObject({
      severity: 'error',
      fixes: expect.arrayContaining(['Change to HostA']) as unknown,
      range: { start: { line: lineOf(twoNodes, '[HostB, HostA]') } },
    });
  });
});
