// Finds the test files that are slow as a whole. Vitest would load them before it skips their tests.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { inProject } from './project.mjs';

/** @returns {string[]} paths inside the project */
export function slowFiles() {
  return readdirSync(inProject('test'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.test.ts'))
    .map((name) => `test/${name.replaceAll(path.sep, '/')}`)
    .filter((file) => /^\/\/ @module-tag slow$/m.test(readFileSync(inProject(file), 'utf8')));
}
