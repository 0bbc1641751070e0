import js from '@eslint/js';
import prettier from 'eslint-config-prettier';
import globals from 'globals';
import tseslint from 'typescript-eslint';
import { clarityPlugin } from './scripts/lib/clarity-rules.mjs';
import { pureFiles, pureRules, layersPlugin } from './scripts/lib/layers-rule.mjs';
import { sentencesPlugin } from './scripts/lib/sentences-rule.mjs';
import { statusPlugin } from './scripts/lib/status-rule.mjs';

export default tseslint.config(
  { ignores: ['dist/', 'out/', '**/node_modules/', '.vscode-test/', 'coverage/'] },
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  js.configs.recommended,
  {
    plugins: { clarity: clarityPlugin },
    rules: {
      'clarity/descriptive-names': 'error',
      'clarity/separate-declarations': 'error',
      'no-nested-ternary': 'error',
      'no-console': 'error',
      eqeqeq: 'error',
    },
  },
  {
    files: ['**/*.ts', '**/*.tsx', '**/*.mts'],
    extends: [tseslint.configs.strictTypeChecked, tseslint.configs.stylisticTypeChecked],
    languageOptions: {
      parserOptions: {
        projectService: { allowDefaultProject: ['vitest.config.mts'] },
        tsconfigRootDir: import.meta.dirname,
      },
    },
    plugins: { layers: layersPlugin },
    rules: {
      'layers/imports': 'error',
      'layers/cycles': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-import-type-side-effects': 'error',
      '@typescript-eslint/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
      // `return report(…)` says both at once: it is reported, and there is no value.
      '@typescript-eslint/no-confusing-void-expression': 'off',
      // A figure in a message needs no ceremony.
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
    },
  },
  {
    files: ['src/**/*.ts', 'webview/**/*.{ts,tsx}'],
    ignores: ['src/interchange/hatrace/earlier-releases.ts'],
    plugins: { sentences: sentencesPlugin },
    rules: { 'sentences/unread': 'error' },
  },
  {
    files: [
      'src/diagram/views/**',
      'src/presentation/{side-bar,timeline}/**',
      'src/presentation/{diagram-source,inline-state}.ts',
      'src/server/features/inline-state.ts',
      'src/server/features/diagram/**',
    ],
    plugins: { status: statusPlugin },
    rules: { 'status/no-raw-state': 'error' },
  },
  { files: pureFiles, rules: pureRules },
  {
    files: ['src/server/jobs/**'],
    rules: {
      'no-restricted-syntax': [
        'error',
        { selector: '[source.value=/features/]', message: 'Features import jobs; a job may not import a feature.' },
      ],
    },
  },
  {
    // What runs in a terminal speaks through it.
    files: ['**/*.mjs'],
    languageOptions: { globals: globals.node },
    rules: { 'no-console': 'off' },
  },
  { files: ['test/browser/**/*.mjs'], languageOptions: { globals: { ...globals.mocha, ...globals.browser } } },
  { files: ['scripts/workbench/browser.mjs'], languageOptions: { globals: globals.browser } },
  prettier,
);
