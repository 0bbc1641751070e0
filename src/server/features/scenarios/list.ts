/** Lists the scenarios of all designs in the workspace, for the Testing view. */

import type { Declaration } from '../../../language/declaration';
import { createDocument, type Document } from '../../../language/document';
import { standardText } from '../../../language/spelling/edits';
import type { Block, ExpectStatement } from '../../../language/tree';
import type { ListedExpectation, ListedFile, ListedScenario } from '../../../protocol/scenarios';
import { fileKeyOf } from '../../../util/file-key';
import type { FileReader } from '../../workspace/files';
import type { Workspace } from '../../workspace/workspace';

/** The scenarios of all files in the workspace, open or not. */
interface ScenarioList {
  /**
   * Returns the scenarios of these files, or of all files if `uris` is undefined. Files without scenarios are only
   * included if they are in `uris`.
   */
  list(uris?: readonly string[]): Promise<readonly ListedFile[]>;
}

/** Files without this keyword have no scenarios and need not be parsed. */
const mayHaveScenarios = /\bscenario\b/i;

/** Number of files to read at the same time. */
const atOnce = 8;

/** Creates the list. Files on disk are read once, and again after a change. */
export function createScenarioList(workspace: Workspace, files: FileReader): ScenarioList {
  const closed = new Map<string, ListedFile>();
  workspace.onDidChange(({ uri, cause }) => {
    if (cause === 'disk' || cause === 'close' || cause === 'open') closed.delete(fileKeyOf(uri));
  });

  const read = async (uri: string): Promise<ListedFile> => {
    const found = await files.read(uri);
    if (!('text' in found) || !mayHaveScenarios.test(found.text)) return { uri, scenarios: [] };
    return listScenarios(createDocument(uri, found.text));
  };
  const listOne = async (uri: string): Promise<ListedFile> => {
    const open = workspace.get(uri);
    if (open) return listScenarios(open.document);
    const known = closed.get(fileKeyOf(uri));
    if (known) return known;
    const listed = await read(uri);
    closed.set(fileKeyOf(uri), listed);
    return listed;
  };
  const listAll = async (uris: readonly string[]): Promise<readonly ListedFile[]> => {
    const listed: ListedFile[] = [];
    const waiting = [...uris.entries()];
    const next = async (): Promise<void> => {
      for (let entry = waiting.shift(); entry; entry = waiting.shift()) listed[entry[0]] = await listOne(entry[1]);
    };
    await Promise.all(Array.from({ length: atOnce }, next));
    return listed;
  };

  return {
    list: async (uris) => {
      if (uris) return listAll(uris);
      const found = await files.find(workspace.folders());
      const all = new Map([...found, ...workspace.all().map(({ uri }) => uri)].map((uri) => [fileKeyOf(uri), uri]));
      return (await listAll([...all.values()])).filter(({ scenarios }) => scenarios.length > 0);
    },
  };
}

const keyword = /^expect\s+/;

function expectationOf(document: Document, declaration: Declaration, { span }: ExpectStatement): ListedExpectation[] {
  const range = document.rangeOf({ declaration, span });
  const text = standardText(declaration, span).trim().replace(keyword, '');
  return range ? [{ text, range }] : [];
}

function scenarioOf(document: Document, declaration: Declaration, block: Block): ListedScenario[] {
  const range = document.rangeOf({ declaration, span: block.span });
  const name = block.label?.text ?? '';
  if (!range || name === '' || block.keyword.text !== 'scenario') return [];
  const forms = block.items.flatMap((item) => (item.kind === 'at' && item.action ? [item.action.form] : []));
  const expectations = block.items.flatMap((item) =>
    // Expectations with a syntax error are left out. They have a finding of their own.
    item.kind === 'expect' && item.term ? expectationOf(document, declaration, item) : [],
  );
  return [{ name, range, tags: [...new Set(forms)], expectations }];
}

/**
 * Lists the scenarios of a file. Only the syntax tree is needed. If a name is used twice, the first scenario is listed,
 * because only that one can be run.
 */
export function listScenarios(document: Document): ListedFile {
  const all = document.declarations.flatMap((declaration) =>
    declaration.blocks.flatMap((block) => scenarioOf(document, declaration, block)),
  );
  const first = new Map<string, ListedScenario>();
  for (const one of all) if (!first.has(one.name.toLowerCase())) first.set(one.name.toLowerCase(), one);
  return { uri: document.file, scenarios: [...first.values()] };
}
