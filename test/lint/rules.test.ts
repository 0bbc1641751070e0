import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { lint } from './lint';

type Case = readonly [folder: string, code: string, reports: number];

const cases: Readonly<Record<string, readonly Case[]>> = {
  'layers(imports)': [
    ['src/language', `import { a } from '../model/a';`, 1],
    ['src/language', `import type { A } from '../model/a';`, 1],
    ['src/language', `export { a } from '../model/a';`, 1],
    ['src/language', `export * from '../model/a';`, 1],
    ['src/language', `export const a = () => import('../model/a');`, 1],
    ['src/language', `export type A = import('../model/a').A;`, 1],
    ['src/language', `import { a } from 'elkjs';`, 1],
    ['src/protocol', `import { a } from '../diagram/a';`, 1],
    ['src/simulation/groups', `import { a } from '../cluster/a';`, 1],
    ['src/analysis/placement', `import type { A } from '../changes/a';`, 1],
    ['src/extension/features/a', `import { b } from '../b';`, 1],
    ['src/language', `import { a } from './a'; export { a };`, 0],
    ['src/language', `export const a = 'import ../model/a';`, 0],
  ],
  'eslint(no-restricted-imports)': [
    ['src/server/jobs', `import { a } from '../features/a';`, 1],
    ['src/server/jobs', `export * from '../features/a';`, 1],
    ['src/server/jobs', `export const a = () => import('../features/a');`, 1],
    ['src/server/lsp', `import { a } from '../features/a';`, 0],
  ],
  'layers(purity)': [
    ['src/language', 'export const a = Date.now();', 1],
    ['src/language', 'export const a = new Date();', 1],
    ['src/language', 'export const a = Date();', 1],
    ['src/language', 'export const a = new Date(0);', 0],
    ['src/language', 'export const a = Math.random();', 1],
    ['src/language', 'export const a = Math.max(1, 2);', 0],
    ['src/language', 'setTimeout(() => undefined, 1);', 1],
    ['src/language', 'export const a = process.env;', 1],
    ['src/language', 'console.log(1);', 1],
    ['src/language', 'export const a = globalThis;', 1],
    ['src/language', `export const a = 'a'.localeCompare('b');`, 1],
    ['src/language', 'export const a = (1).toLocaleString();', 1],
    ['src/language', 'export const a = { window: 1 }.window;', 0],
    ['src/language', 'export const a = (window: number) => window;', 0],
    ['src/simulation', 'const { random } = Math;', 1],
    ['src/presentation', 'new Intl.Collator();', 1],
    ['src/cli', 'export const a = Date.now();', 0],
  ],
  'status(no-raw-state)': [
    ['src/diagram/views', "state.get('group', name, 'state')", 1],
    ['src/presentation/timeline', "source.state?.get(kind, name, 'status')", 1],
    ['src/presentation/side-bar', "import { observedState as read } from './observed'", 1],
    ['src/diagram/views', "state.get('group', name, 'owner')", 0],
    ['src/diagram/views', 'statuses.of(role).state', 0],
    ['src/run', "state.get('group', name, 'state')", 0],
  ],
  'marks(not-chosen)': [
    ['src/presentation', "const mark = isGood ? 'green' : other;", 1],
    ['src/cli/commands', "answer('red', text);", 1],
    ['webview', 'const icon = icons.green;', 1],
    ['src/server', 'const verdict = found as Verdict;', 1],
    ['src/presentation', "const isRed = mark === 'red';", 0],
    ['src/presentation', "const icons = { green: 'pass' }[mark];", 0],
  ],
  'marks(judged-in-analysis)': [
    ['src/presentation', "import { createVerdict } from '../analysis/verdict/verdict';", 1],
    ['src/analysis/targets', "import { createVerdict } from '../verdict/verdict';", 0],
  ],
  'clarity(separate-declarations)': [
    ['src', 'const [a, b] = [1, 2];', 1],
    ['src', 'let [a, b] = [1, 2] as const;', 1],
    ['src', 'const [a, b] = pair;', 0],
    ['src', 'const [first] = [...names];', 0],
    ['src', '[a, b] = [b, a];', 0],
    ['src', 'for (const [a, b] of [[1, 2]]) {}', 0],
  ],
  'typescript(no-floating-promises)': [
    ['webview', 'Promise.resolve();', 1],
    ['webview', 'void Promise.resolve();', 0],
  ],
};

/** Each file contains the statement, with the path of the other one. */
const cycles = (
  [
    // file, other file, statement, reports in each
    ['src/util/a', 'src/util/b', 'import { value } from', 1],
    ['src/util/c', 'src/util/d', 'import type { Type } from', 1],
    ['webview/a', 'webview/b', 'export * from', 1],
    ['src/run/a', 'src/run/b', 'import { value } from', 1],
    ['src/run/c', 'src/run/d', 'import type { Type } from', 0],
    ['src/model/cluster', 'src/model/paths', 'import type { Type } from', 0],
    ['src/simulation/state/a', 'src/simulation/structure/a', 'import type { Type } from', 0],
  ] as const
).flatMap(([first, second, statement, count]) => [
  { file: `${first}.ts`, code: `${statement} './${posix.relative(posix.dirname(first), second)}';`, count },
  { file: `${second}.ts`, code: `${statement} './${posix.relative(posix.dirname(second), first)}';`, count },
]);

const planted = [
  ...Object.entries(cases)
    .flatMap(([rule, rows]) => rows.map(([folder, code, count]) => ({ rule, folder, code, count })))
    .map((row, index) => ({ ...row, file: `${row.folder}/case-${index}.ts` })),
  ...cycles.map((row) => ({ ...row, rule: 'import(no-cycle)' })),
];

const reports = lint(Object.fromEntries(planted.map(({ file, code }) => [file, code])));

describe('lint', () => {
  it.each(planted)('$rule reports $code in $file $count times', ({ rule, file, count }) => {
    expect(reports.filter((report) => report.rule === rule && report.file === file)).toHaveLength(count);
  });
});
