import { expect, it } from 'vitest';
import { lint } from './lint';

const declarations = `interface TraceEvent { text: string; code: string }
interface TimedAction { text: string }
interface Finding { message: string; code: string }
interface Word { text: string }
declare const event: TraceEvent, action: TimedAction | undefined, finding: Finding, word: Word, error: Error;
declare const result: { headline: string; sentence?: string; lead: 'own' | 'other' }, part: Pick<TraceEvent, 'text'>;`;

const cases: readonly (readonly [string, boolean])[] = [
  ["event.text.startsWith('a')", true],
  ["'“größer” 🙂…' === event.text", true],
  ["action?.text.endsWith('a')", true],
  ["part.text.split(' ')", true],
  ['finding.message.includes(word.text)', true],
  ['word.text.includes(finding.message)', true],
  ["finding['message'].toLowerCase().indexOf('a')", true],
  ["result.headline.replace('a', 'b')", true],
  ["(result.sentence ?? '').slice(1)", true],
  ['/a/.test(event.text)', true],
  ['/a/.exec(result.headline)', true],
  ["event.text === 'a'", true],
  ['word.text !== finding.message', true],
  ['switch (event.text) {}', true],
  ['[event].filter(({ text }) => text.match(/a/))', true],
  ["const { sentence: said = '' } = result; said.slice(1)", true],
  ['const said = event.text; [1].map(() => said.slice(1))', true],
  ["word.text.startsWith('a')", false],
  ["[word].filter(({ text }) => text === 'a')", false],
  ["error.message.includes('a')", false],
  ["event.code === 'a' && finding.code.startsWith('a')", false],
  ["result.lead === 'own'", false],
  ["result.sentence === undefined || result.headline !== ''", false],
  ["word.text.replace('a', event.text)", false],
];

const example = [...cases.map(([code]) => `{ ${code} }`), declarations].join('\n');
const lines = lint({ 'src/presentation/example.ts': example })
  .filter(({ rule }) => rule === 'sentences(unread)')
  .map(({ line }) => line);

it.each(cases.map(([code, isReported], index) => ({ code, isReported, line: index + 1 })))(
  '$code reads a sentence: $isReported',
  ({ isReported, line }) => {
    expect(lines.includes(line)).toBe(isReported);
  },
);
