import type { ESLint } from 'eslint';

export const sentencesPlugin: ESLint.Plugin;
