import type {
  FailingKind,
  ToleranceDetails,
  ToleranceFact,
  ToleranceTable,
  ToleranceTone,
  ToTolerancePage,
} from '../../src/protocol/tolerance';
import { isLinks, isRefusal } from '../grid/messages';
import {
  isBoolean,
  isEither,
  isList,
  isMessage,
  isNameIn,
  isNull,
  isNumber,
  isObject,
  isText,
  type Guard,
} from '../guards';

const isKind = isNameIn<FailingKind>({
  ...{ node: true, disk: true, storage: true, network: true },
  ...{ witness: true, site: true, rack: true },
});
const isTone = isNameIn<ToleranceTone>({ restarts: true, unprotected: true, waits: true, down: true });

const isFact: Guard<ToleranceFact> = isObject({
  ...{ name: isText, text: isText, share: isEither(isNumber, isNull), causes: isList(isText) },
});

const isTable: Guard<ToleranceTable> = isObject({
  ...{ id: isNumber, cluster: isText, failures: isNumber, done: isNumber, total: isNumber, isWorking: isBoolean },
  kinds: isList(isObject({ kind: isKind, count: isNumber, isChosen: isBoolean })),
  verdict: isObject({ state: isText, title: isText, text: isText }),
  columns: isList(isObject({ id: isText, services: isNumber, name: isText, detail: isText })),
  rows: isList(
    isObject({
      ...{ id: isText, section: isText, name: isText, detail: isText, down: isEither(isNumber, isNull) },
      cells: isList(isObject({ column: isNumber, tone: isTone, word: isText, sentence: isText })),
    }),
  ),
  singlePoints: isList(isFact),
  downtimes: isObject({ facts: isList(isFact), note: isText }),
  notes: isList(isText),
});

const isDetails: Guard<ToleranceDetails> = isObject({
  ...{ title: isText, sentences: isList(isText), actions: isList(isText), name: isText, scenario: isText },
  steps: isList(isObject({ time: isText, text: isText })),
  links: isLinks,
  ...{ service: isText, sets: isList(isText) },
});

/** What each message carries besides its type. */
const messages: { readonly [T in ToTolerancePage['type']]: Guard<Extract<ToTolerancePage, { readonly type: T }>> } = {
  table: isMessage('table', { table: isTable }),
  refused: isMessage('refused', { problems: isList(isRefusal) }),
  failed: isMessage('failed', { message: isText }),
  details: isMessage('details', { row: isText, column: isText, details: isDetails }),
  outdated: isMessage('outdated', {}),
};

/** A message of the extension; undefined for anything else. */
export function parseToTolerance(data: unknown): ToTolerancePage | undefined {
  const known = Object.values(messages).find((guard: Guard<ToTolerancePage>) => guard(data));
  return known?.(data) ? data : undefined;
}
