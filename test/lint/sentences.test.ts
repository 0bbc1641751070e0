import { Linter } from 'eslint';
import ts from 'typescript';
import tseslint from 'typescript-eslint';
import { expect, it } from 'vitest';
import { sentencesPlugin } from '../../scripts/lib/sentences-rule.mjs';

const declarations = `interface TraceEvent { text: string; code: string }
interface TimedAction { text: string }
interface Finding { message: string; code: string }
interface Word { text: string }
declare const event: TraceEvent, action: TimedAction | undefined, finding: Finding, word: Word, error: Error;
declare const result: { headline: string; sentence?: string; lead: 'own' | 'other' }, part: Pick<TraceEvent, 'text'>;`;

const cases: readonly (readonly [string, boolean])[] = [
  ["event.text.startsWith('a')", true],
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

/** Returns the lines, from 1, in which the rule finds something. */
function reportedLines(code: string): readonly number[] {
  const file = `${import.meta.dirname.replaceAll('\\', '/')}/example.ts`;
  const options = { strict: true, lib: ['lib.es2022.d.ts'], types: [] };
  const host = ts.createCompilerHost(options, true);
  host.readFile = (name) => (name === file ? code : ts.sys.readFile(name));
  const config: Linter.Config = {
    files: ['**/*.ts'],
    languageOptions: {
      parser: tseslint.parser,
      parserOptions: { programs: [ts.createProgram([file], options, host)] },
    },
    plugins: { sentences: sentencesPlugin },
    rules: { 'sentences/unread': 'error' },
  };
  return new Linter().verify(code, config, file).map(({ line }) => line);
}

const lines = reportedLines([...cases.map(([code]) => `{ ${code} }`), declarations].join('\n'));

it.each(cases.map(([code, isReported], index) => ({ code, isReported, line: index + 1 })))(
  '$code reads a sentence: $isReported',
  ({ isReported, line }) => {
    expect(lines.includes(line)).toBe(isReported);
  },
);
