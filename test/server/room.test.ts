import { afterEach, describe, expect, it } from 'vitest';
import { methods } from '../../src/protocol/server';
import { fullHosts } from '../diagram/full-hosts';
import { startClient } from './client';
import type { TestClient } from './client';

const uri = 'untitled:Untitled-1';
let client: TestClient;

afterEach(() => {
  client.stop();
});

async function opened(text: string): Promise<TestClient> {
  client = await startClient();
  client.open(uri, text);
  // The server parses the text when it receives the first request for it.
  await client.request(methods.picture, { uri, view: 'placement' });
  return client;
}

describe('capacity after the failure of a node', () => {
  it('says for whom there is none, why, and what is free where', async () => {
    const server = await opened(fullHosts);
    expect(await server.request(methods.room, { uri, node: 'hv-01' })).toEqual({
      failed: 'HV-01',
      title: 'After HV-01 fails',
      subtitle: '1 of 9 VMs lacks memory',
      stranded: [{ name: 'ERP1', memory: '24 GB', why: 'no node has enough free memory' }],
      unlisted: 0,
      free: [
        { node: 'HV-02', memory: '13.8 GB' },
        { node: 'HV-03', memory: '11.8 GB' },
        { node: 'HV-04', memory: '11.9 GB' },
      ],
      freeInAll: '37.5 GB',
      verdict: {
        good: false,
        title: 'Enough free memory in total, but not on one node',
        sentence:
          '37.5 GB are free in total, but no node has the 24.1 GB that ERP1 needs: the most free memory on one node is 13.8 GB.',
        code: 'capacity/not-tolerant',
      },
    });
  });

  it('suggests ways to add capacity, with their text changes', async () => {
    const server = await opened(fullHosts);
    const ways = await server.request(methods.roomWays, { uri, node: 'HV-01' });
    const way = ways?.findIndex(({ title }) => title === 'Move FILE1 to HV-02 before the failure') ?? -1;
    expect(ways?.[way]).toMatchObject({
      sentence: 'All virtual machines then run again.',
      cost: 'no cost',
    });
    const title = 'Move FILE1 to HV-02 before the failure';
    const files = await server.request(methods.roomChange, { uri, node: 'HV-01', way, title });
    expect(files?.map(({ text }) => text)).toEqual([
      fullHosts.replace('group "FILE1" {\n  owner = "HV-03"', 'group "FILE1" {\n  owner = HV-02'),
    ]);
    expect(await server.request(methods.roomChange, { uri, node: 'HV-01', way, title: 'Another one' })).toBeNull();
  });

  it('reports enough memory for all, without suggestions', async () => {
    const server = await opened(fullHosts);
    expect(await server.request(methods.room, { uri, node: 'HV-04' })).toMatchObject({
      subtitle: 'All 9 VMs run',
      verdict: { good: true, title: 'Enough memory for all' },
    });
    expect(await server.request(methods.roomWays, { uri, node: 'HV-04' })).toEqual([]);
  });

  it('knows nothing of a node that is not there', async () => {
    const server = await opened(fullHosts);
    expect(await server.request(methods.room, { uri, node: 'HV-09' })).toBeNull();
    expect(await server.request(methods.roomWays, { uri, node: 'HV-09' })).toBeNull();
  });
});
