import { isPosition, isRecord, isTexts } from '../../../protocol/parse';
import type { FailingKind, FromTolerancePage, ToleranceChoice } from '../../../protocol/tolerance';

const kinds: Readonly<Record<FailingKind, true>> = {
  ...{ node: true, disk: true, storage: true, network: true },
  ...{ witness: true, site: true, rack: true },
};

function isKind(word: string): word is FailingKind {
  return Object.hasOwn(kinds, word);
}

const maxFailures = 3;

/** What is to be simulated, from a message or from what a page has kept; single failures for anything else. */
export function parseChoice({ failures, kinds: chosen }: Readonly<Record<string, unknown>>): ToleranceChoice {
  const count = isPosition(failures) ? Math.min(maxFailures, Math.max(1, failures)) : 1;
  return { failures: count, kinds: isTexts(chosen) ? chosen.filter(isKind) : undefined };
}

/** The message that a page sent; undefined for anything else. */
export function parseFromTolerance(value: unknown): FromTolerancePage | undefined {
  if (!isRecord(value)) return undefined;
  const { type, row, column, words, uri, line, message } = value;
  switch (type) {
    case 'ready':
    case 'stop':
      return { type };
    case 'verify':
      return { type, ...parseChoice(value) };
    case 'find':
      return typeof words === 'string' ? { type, words } : undefined;
    case 'details':
    case 'simulate':
    case 'save':
      return typeof row === 'string' && typeof column === 'string' ? { type, row, column } : undefined;
    case 'place':
      return typeof uri === 'string' && isPosition(line) ? { type, uri, line } : undefined;
    case 'problem':
      return typeof message === 'string' ? { type, message } : undefined;
    default:
      return undefined;
  }
}
