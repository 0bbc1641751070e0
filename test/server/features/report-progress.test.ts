import { expect, it } from 'vitest';
import { designReportRequest, reportProgressNotification } from '../../../src/protocol/result';
import { distinct } from '../../../src/util/arrays';
import { soundDesign } from '../../cli/run';
import { startClient } from '../client';

it('the progress of a report names each of its parts once', async () => {
  const uri = 'file:///sound.hacluster';
  const client = await startClient();
  const parts: string[] = [];
  client.connection.onNotification(reportProgressNotification, ({ part }) => void parts.push(part));
  client.open(uri, soundDesign);
  await client.request(designReportRequest, { uri, format: 'markdown', origin: '', date: '' });
  expect(parts).toEqual(
    expect.arrayContaining(['Failures', 'Plan for updates', 'Nodes needed', 'Other sizes of nodes']),
  );
  expect(parts).toEqual(distinct(parts));
});
