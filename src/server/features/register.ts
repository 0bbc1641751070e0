import type { ServerCapabilities } from 'vscode-languageserver';
import type { NamedSubject } from './lookup';
import { registerCallHierarchy, registerNavigation, registerRename, registerWriting } from './register-design';
import { registerStructure, registerTokens } from './register-text';
import { semanticTokenLegend } from './semantic-tokens';
import type { FeatureServices } from './services';
import { layoutTriggers } from './typing';

/** The server capabilities for the language features. */
export const featureCapabilities: ServerCapabilities = {
  completionProvider: { triggerCharacters: ['=', '"', '[', ',', '\\', ' '] },
  hoverProvider: true,
  definitionProvider: true,
  referencesProvider: true,
  documentHighlightProvider: true,
  renameProvider: { prepareProvider: true },
  workspaceSymbolProvider: true,
  foldingRangeProvider: true,
  selectionRangeProvider: true,
  semanticTokensProvider: { legend: semanticTokenLegend, full: { delta: true }, range: true },
  callHierarchyProvider: true,
  documentLinkProvider: {},
  codeLensProvider: { resolveProvider: true },
  documentOnTypeFormattingProvider: {
    firstTriggerCharacter: layoutTriggers.first,
    moreTriggerCharacter: layoutTriggers.more,
  },
  inlayHintProvider: true,
};

/** Registers the language features. All of them use the current version of the document. */
export function registerFeatures(services: FeatureServices): void {
  const { workspace } = services;
  const subjectOf = async (uri: string): Promise<NamedSubject | undefined> => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    return open && { document: open.document, design: workspace.analyse(open).design };
  };
  const subjectsOf = async (uri: string): Promise<readonly NamedSubject[]> => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    return open ? workspace.analyses(open).map(({ design }) => ({ document: open.document, design })) : [];
  };
  registerWriting(services, subjectOf);
  registerNavigation(services, subjectsOf);
  registerRename(services, subjectOf, subjectsOf);
  registerCallHierarchy(services, subjectOf);
  registerStructure(services);
  registerTokens(services);
}
