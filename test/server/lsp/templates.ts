import { CompletionItemKind, type CompletionItem } from 'vscode-languageserver';
import { completionAt } from '../../../src/server/lsp/completion/completion';
import { subjectOf, type MarkedSubject } from './subject';

export function templatesAt(subject: MarkedSubject, snippets = false): readonly CompletionItem[] {
  const { items } = completionAt(subject, subject.cursor, { snippets, commands: snippets });
  return items.filter(({ kind }) => kind === CompletionItemKind.Snippet);
}

function accept({ document, text }: MarkedSubject, { textEdit, additionalTextEdits = [] }: CompletionItem): string {
  return [...(textEdit && 'range' in textEdit ? [textEdit] : []), ...additionalTextEdits]
    .map(({ range, newText }) => ({
      start: document.offsetAt(range.start),
      end: document.offsetAt(range.end),
      newText,
    }))
    .sort((first, second) => second.start - first.start)
    .reduce((before, { start, end, newText }) => before.slice(0, start) + newText + before.slice(end), text);
}

export function afterChoosing(source: string, label: string, snippets = false): string {
  const subject = subjectOf(source);
  const item = templatesAt(subject, snippets).find((template) => template.label === label);
  if (!item) throw new Error(`${label} is not offered.`);
  return accept(subject, item);
}
