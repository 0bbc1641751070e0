import type {
  MoveDetails,
  MoveProgress,
  MovesTriedParams,
  MoveTable,
  MoveTone,
  ToMovesPage,
} from '../../src/protocol/moves';
import { isLinks, isRefusal } from '../grid/messages';
import { isEither, isList, isMessage, isNameIn, isNull, isNumber, isObject, isText, type Guard } from '../guards';

const isTone = isNameIn<MoveTone>({ starts: true, here: true, barred: true, fails: true });

const isTable: Guard<MoveTable> = isObject({
  ...{ id: isNumber, cluster: isText, idle: isNumber },
  nodes: isList(isText),
  rows: isList(isObject({ group: isText, detail: isText })),
  verdicts: isList(isObject({ tone: isTone, word: isText, sentence: isText })),
});

const isProgress: Guard<MoveProgress> = isObject({
  ...{ done: isNumber, total: isNumber, run: isNumber },
  ...{ failed: isNumber, failedRows: isNumber },
});

const isState: Guard<MovesTriedParams['state']> = isEither(
  isNameIn<Extract<MovesTriedParams['state'], string>>({ working: true, done: true, stopped: true }),
  isObject({ problem: isText }),
);

const isDetails: Guard<MoveDetails> = isObject({
  ...{ title: isText, sentence: isText },
  action: isEither(isText, isNull),
  links: isLinks,
});

/** What each message carries besides its type. */
const messages: { readonly [T in ToMovesPage['type']]: Guard<Extract<ToMovesPage, { readonly type: T }>> } = {
  table: isMessage('table', { table: isTable }),
  tried: isMessage('tried', {
    ...{ id: isNumber, first: isNumber, rows: isList(isText) },
    ...{ progress: isProgress, state: isState },
  }),
  refused: isMessage('refused', { problems: isList(isRefusal) }),
  failed: isMessage('failed', { message: isText }),
  details: isMessage('details', { row: isNumber, column: isNumber, details: isDetails }),
  outdated: isMessage('outdated', {}),
};

/** A message of the extension; undefined for anything else, which the page passes over. */
export function parseToMoves(data: unknown): ToMovesPage | undefined {
  const known = Object.values(messages).find((guard: Guard<ToMovesPage>) => guard(data));
  return known?.(data) ? data : undefined;
}
