import { describe, expect, it } from 'vitest';
import { createDocument } from '../../../src/language/document';
import { addRatesRequest, type TypedRate } from '../../../src/protocol/availability';
import { startClient } from '../client';

const uri = 'file:///designs/rates.hacluster';
const head = 'cluster C { version = "2022" }\n';

/** Returns the text after the edits, or the fields that are refused. */
async function withRates(body: string, rates: readonly TypedRate[]): Promise<unknown> {
  const client = await startClient();
  const text = head + body;
  client.open(uri, text);
  const result = await client.request(addRatesRequest, { uri, rates });
  if (!result || 'refusals' in result) return result?.refusals.map(({ kind, field }) => `${kind} ${field}`) ?? null;
  const document = createDocument(uri, text);
  return result.files
    .flatMap(({ edits }) => edits)
    .map(({ range, newText }) => ({
      start: document.offsetAt(range.start),
      end: document.offsetAt(range.end),
      newText,
    }))
    .sort((one, other) => other.start - one.start)
    .reduce((rest, { start, end, newText }) => rest.slice(0, start) + newText + rest.slice(end), text)
    .slice(head.length);
}

const san = (mtbf: string, mttr: string): TypedRate => ({ kind: 'storage', keys: ['san'], mtbf, mttr });
const nodes = (...keys: readonly string[]): TypedRate => ({ kind: 'node', keys, mtbf: '2 years', mttr: '' });

describe('failure rates that are typed on the page', () => {
  it.each<readonly [string, readonly TypedRate[], unknown]>([
    ['storage SAN', [san('10 years', '1 day')], 'storage SAN {\n  mtbf = 3650d\n  mttr = 1d\n}'],
    ['storage SAN { mttr = 1h }', [san('1,5 y', '8 hours')], 'storage SAN { mttr = 8h  mtbf = 13140h }'],
    ['storage SAN { mtbf = 0d }', [san('900 d', ' ')], 'storage SAN { mtbf = 900d }'],
    [
      'node A\nnode B\nstorage SAN',
      [nodes('a', 'b'), san('', '')],
      'node A { mtbf = 730d }\nnode B { mtbf = 730d }\nstorage SAN',
    ],
    [
      'defaults { node { cores = 8 } }\nnode A\nnode B',
      [nodes('a', 'b')],
      'defaults { node { cores = 8  mtbf = 730d } }\nnode A\nnode B',
    ],
    [
      'defaults { node { cores = 8 } }\nnode A\nnode B',
      [nodes('b')],
      'defaults { node { cores = 8 } }\nnode A\nnode B { mtbf = 730d }',
    ],
    [
      'defaults { node { adapter NIC } }\nnode A\nnode B',
      [{ kind: 'adapter', keys: ['nic on a', 'nic on b'], mtbf: '9d', mttr: '' }],
      'defaults { node { adapter NIC { mtbf = 9d } } }\nnode A\nnode B',
    ],
    ['storage SAN', [san('often', '1 day')], ['storage mtbf']],
    ['storage SAN', [san('0 years', '4')], ['storage mtbf', 'storage mttr']],
    ['storage SAN', [san('1d } node X {', '')], ['storage mtbf']],
    ['node A\nstorage SAN', [nodes('a'), san('', '1 day')], ['storage mtbf']],
    ['storage SAN', [san('', '')], ['storage mtbf']],
    ['storage Other', [san('10 years', '')], null],
  ])('%j with %j', async (body, rates, expected) => {
    expect(await withRates(body, rates)).toEqual(expected);
  });
});
