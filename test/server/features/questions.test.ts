import { afterEach, beforeEach, expect, it } from 'vitest';
import type { QuestionAnswer } from '../../../src/protocol/pages';
import { answerQuestionRequest } from '../../../src/protocol/questions';
import { tieredDesign } from '../../support/tiered-design';
import { startClient, type TestClient } from '../client';

const uri = 'file:///designs/shop.hacluster';
let client: TestClient;
beforeEach(async () => {
  client = await startClient();
  client.open(uri, `${tieredDesign({ domain: '' })}server Print\nserver DC01\n`);
});
afterEach(() => client.stop());

it.each<[QuestionAnswer['action'], readonly string[], object]>([
  ['selectComputers', [], { computers: { 0: { label: 'DC01', description: 'server' } } }],
  [
    'selectComputers',
    ['DC01'],
    { files: [{ uri, edits: [{ newText: expect.stringContaining('[DC01]') as string }] }] },
  ],
  ['setSites', [], { refused: expect.any(String) as string }],
])('answers the question about the domain with %s %j', async (action, texts, expected) => {
  const answer = { action, attribute: 'domain_controllers', kind: 'cluster', names: ['C'], texts };
  expect(await client.request(answerQuestionRequest, { uri, answer })).toMatchObject(expected);
});
