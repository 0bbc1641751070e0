import type { ESLint } from 'eslint';

export const statusPlugin: ESLint.Plugin;
