import type { ESLint } from 'eslint';

export const clarityPlugin: ESLint.Plugin;
