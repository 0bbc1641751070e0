/** The outline of a document, and the search for symbols in the workspace. */

import { SymbolKind, type DocumentSymbol, type SymbolInformation } from 'vscode-languageserver';
import type { Declaration } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Block } from '../../language/tree';
import { matchesTypedLetters } from './completion/item';

/** Symbol kinds for the outline, by keyword. All other blocks are objects. */
const symbolKinds: Readonly<Record<string, SymbolKind>> = {
  cluster: SymbolKind.Namespace,
  guest_cluster: SymbolKind.Namespace,
  nlb_cluster: SymbolKind.Namespace,
  application: SymbolKind.Namespace,
  tier: SymbolKind.Constant,
  replication: SymbolKind.Package,
  backup: SymbolKind.Package,
  node: SymbolKind.Class,
  network: SymbolKind.Interface,
  switch: SymbolKind.Interface,
  adapter: SymbolKind.Field,
  server: SymbolKind.Class,
  storage: SymbolKind.Package,
  disk: SymbolKind.Struct,
  volume: SymbolKind.Field,
  group: SymbolKind.Module,
  virtual_machine: SymbolKind.Class,
  vhd: SymbolKind.File,
  workload: SymbolKind.Method,
  scenario: SymbolKind.Event,
  include: SymbolKind.File,
};

/** Returns the symbol kind for a keyword. */
export function symbolKindOf(keyword: string): SymbolKind {
  return symbolKinds[keyword] ?? SymbolKind.Object;
}

function symbolOf(document: Document, declaration: Declaration, block: Block, isLarge: boolean): DocumentSymbol[] {
  const range = document.rangeOf({ declaration, span: block.span });
  const selectionRange = document.rangeOf({ declaration, span: block.header });
  if (!range || !selectionRange) return [];
  const keyword = block.keyword.text;
  const label = block.label?.text ?? '';
  return [
    {
      name: label === '' ? keyword : label,
      ...(label !== '' && { detail: keyword }),
      kind: symbolKindOf(keyword),
      range,
      selectionRange,
      children: isLarge
        ? []
        : block.items.flatMap((item) => (item.kind === 'block' ? symbolOf(document, declaration, item, false) : [])),
    },
  ];
}

/**
 * The editor requests the whole outline after each edit. With more declarations than this, inner blocks are left out.
 */
const maxWithInnerBlocks = 3000;

/** Returns the outline of a document: its blocks and their inner blocks. */
export function symbolsOf(document: Document): DocumentSymbol[] {
  const isLarge = document.declarations.length > maxWithInnerBlocks;
  return document.declarations.flatMap((declaration) =>
    declaration.blocks.flatMap((block) => symbolOf(document, declaration, block, isLarge)),
  );
}

/** Maximum number of symbols in an answer. Typing more characters narrows them down. */
const maxSymbols = 500;

interface Found {
  readonly block: Block;
  readonly container: string | undefined;
}

/** Returns the label of a block or, if it has none, its keyword, as in the outline. */
function nameOf({ label, keyword }: Block): string {
  return label && label.text !== '' ? label.text : keyword.text;
}

function* blocksIn(blocks: readonly Block[], query: string, container?: string): Generator<Found> {
  for (const block of blocks) {
    const name = nameOf(block);
    if (matchesTypedLetters(name, query)) yield { block, container };
    yield* blocksIn(
      block.items.filter((item) => item.kind === 'block'),
      query,
      name,
    );
  }
}

/** Returns the blocks of all open designs that match the query, in file order. */
export function workspaceSymbols(documents: readonly Document[], query: string): SymbolInformation[] {
  const found: SymbolInformation[] = [];
  for (const document of documents) {
    for (const declaration of document.declarations) {
      for (const { block, container } of blocksIn(declaration.blocks, query)) {
        const range = document.rangeOf({ declaration, span: block.header });
        if (!range) continue;
        const containerName = container === undefined ? {} : { containerName: container };
        const location = { uri: document.file, range };
        found.push({ name: nameOf(block), kind: symbolKindOf(block.keyword.text), location, ...containerName });
        if (found.length >= maxSymbols) return found;
      }
    }
  }
  return found;
}
