// @module-tag slow

import { readFileSync } from 'node:fs';
import * as ts from 'typescript/ast';
import { API } from 'typescript/sync';
import { describe, expect, it, onTestFinished } from 'vitest';
import { projectFiles } from '../support/project-files';

const root = new URL('../../', import.meta.url);

/** Source files with texts that are displayed as Markdown. */
const markdownWriters =
  /assumptions-page|markdown|report\.ts$|asking\/why\.ts$|features\/hover|hatrace\/|reference[/.]|language\/schema\//;

/** Matches Markdown syntax that would be visible in plain text, and references to unpublished documents. */
const marks = /`|\*\*(?!\/)|\\[-_.#()[\]]|\bsemantics \d/;

/** Checks whether a text contains words. Patterns and measurements do not. */
const isWords = (text: string): boolean => /:\d+: .*[a-z]{3}/is.test(text);

/**
 * Returns the texts in a source file with their line numbers, without the `source` of rules, which is not displayed.
 */
function textsOf(compiler: API, file: string): readonly string[] {
  const source = compiler.createSourceFile(file, readFileSync(new URL(file, root), 'utf8')).sourceFile;
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isPropertyAssignment(node) && node.name.getText() === 'source') return;
    if (ts.isCallExpression(node) && /^(?:String\.raw|RegExp)$/.test(node.expression.getText())) return;
    if (ts.isTaggedTemplateExpression(node)) return;
    if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node)) {
      const { line } = source.getLineAndCharacterOfPosition(node.getStart());
      found.push(`${file}:${line + 1}: ${node.text}`);
    }
    node.forEachChild(visit);
  };
  visit(source);
  return found;
}

/** Returns the values in package.json that VS Code displays as plain text, with their paths. */
function shownIn(value: unknown, path: string): readonly string[] {
  if (typeof value === 'string') {
    return /\.(?:title|label|description|altText|patternErrorMessage|\w*[dD]escriptions\.\d+)$/.test(path)
      ? [`${path}: ${value}`]
      : [];
  }
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => shownIn(inner, `${path}.${key}`));
}

describe('texts that are shown as they are', () => {
  // The API of the compiler hangs under Wine, and the texts are the same on every system.
  it.skipIf(process.platform === 'win32')(
    'have no marks of Markdown and name no document that a reader does not have',
    () => {
      const files = ['src', 'webview'].flatMap((folder) => projectFiles(folder));
      const sources = files.filter((name) => /\.tsx?$/.test(name) && !markdownWriters.test(name));
      expect(sources.length).toBeGreaterThan(300);
      const compiler = new API();
      onTestFinished(() => compiler.close());
      const texts = sources.flatMap((file) => textsOf(compiler, file));
      expect(texts.length).toBeGreaterThan(sources.length);
      expect(texts.filter((text) => marks.test(text) && isWords(text))).toEqual([]);
    },
  );

  it('have none in the manifest; the walkthrough marks code by two backticks', () => {
    const manifest: unknown = JSON.parse(readFileSync(new URL('package.json', root), 'utf8'));
    const shown = shownIn(manifest, 'package').map((text) => text.replaceAll(/``[^`]+``/g, ''));
    expect(shown.length).toBeGreaterThan(50);
    expect(shown.filter((text) => marks.test(text))).toEqual([]);
  });
});
