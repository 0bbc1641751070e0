/** Code lenses: the commands above groups and scenarios, the last result of a scenario, and a start for an empty file. */

import type { CodeLens, Command } from 'vscode-languageserver';
import type { Document } from '../../language/document';
import type { Block } from '../../language/tree';
import { isRecord } from '../../protocol/parse';
import { smallCluster } from './completion/small-cluster';

/** Commands of the extension that are offered above a block, by keyword. */
const commandsOf: Readonly<Record<string, (uri: string, name: string) => readonly Command[]>> = {
  group: (uri, name) => [
    { title: 'Simulate failover', command: 'hacluster.simulateFailover', arguments: [uri, { group: name }] },
    { title: 'Move', command: 'hacluster.moveGroup', arguments: [uri, name] },
    { title: 'Show dependencies', command: 'hacluster.showDependencies', arguments: [uri] },
  ],
  scenario: (uri, name) => [
    { title: 'Run', command: 'hacluster.testScenario', arguments: [uri, name] },
    { title: 'Step through', command: 'hacluster.runScenario', arguments: [uri, name] },
  ],
};

/** Identifies a lens until its command is requested. */
interface LensData {
  readonly uri: string;
  readonly keyword: string;
  readonly name: string;
  /** Index in the commands of the block. */
  readonly index: number;
}

function isLensData(value: unknown): value is LensData {
  return (
    isRecord(value) &&
    typeof value['uri'] === 'string' &&
    typeof value['keyword'] === 'string' &&
    typeof value['name'] === 'string' &&
    typeof value['index'] === 'number'
  );
}

function commandsFor(uri: string, keyword: string, name: string): readonly Command[] {
  return Object.hasOwn(commandsOf, keyword) ? (commandsOf[keyword]?.(uri, name) ?? []) : [];
}

function dataOf(uri: string, { keyword, label }: Block): readonly LensData[] {
  if (!label) return [];
  const name = label.text;
  return commandsFor(uri, keyword.text, name).map((_, index) => ({ uri, keyword: keyword.text, name, index }));
}

/** Returns the last result of a scenario as text; undefined if it was not run. */
export type ScenarioResultText = (document: Document, name: string) => string | undefined;

/**
 * The editor reserves space for every line with a lens, even outside the visible part. With more groups than this, it
 * would freeze for seconds.
 */
const maxGroups = 1000;

const isGroup = ({ keyword }: Block): boolean => keyword.text === 'group';

/**
 * Returns the lenses for groups and scenarios: commands, and the last result of a scenario. Commands are added when a
 * lens becomes visible. In very large documents, groups have no lenses.
 */
export function lensesOf(document: Document, verdictOf: ScenarioResultText): CodeLens[] {
  if (document.length === 0) {
    const start = document.positionAt(0);
    const command = {
      title: 'Start with a small cluster',
      command: 'hacluster.startDesign',
      arguments: [document.file, smallCluster],
    };
    return [{ range: { start, end: start }, command }];
  }
  const groups = document.declarations.filter(({ blocks }) => blocks.some(isGroup)).length;
  return document.declarations.flatMap((declaration) =>
    declaration.blocks.flatMap((block) => {
      if (groups > maxGroups && isGroup(block)) return [];
      const data = dataOf(document.file, block);
      const range = data.length > 0 ? document.rangeOf({ declaration, span: block.header }) : undefined;
      if (!range) return [];
      const verdict = block.keyword.text === 'scenario' ? verdictOf(document, block.label?.text ?? '') : undefined;
      const lenses: CodeLens[] = data.map((one) => ({ range, data: one }));
      // A lens without a command is shown as text.
      return verdict === undefined ? lenses : [...lenses, { range, command: { title: verdict, command: '' } }];
    }),
  );
}

/** Adds the command to a lens. */
export function resolveLens(lens: CodeLens): CodeLens {
  const data: unknown = lens.data;
  if (!isLensData(data)) return lens;
  const command = commandsFor(data.uri, data.keyword, data.name)[data.index];
  return command ? { ...lens, command } : lens;
}
