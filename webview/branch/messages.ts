import type { ComparedOutage, ComparedRun, Difference, DifferenceRow, ToBranchPage } from '../../src/protocol/branch';
import type { Step } from '../../src/protocol/diagram';
import {
  isEither,
  isList,
  isMessage,
  isNameIn,
  isNull,
  isNumber,
  isObject,
  isText,
  isTrue,
  isUndefined,
  type Guard,
} from '../guards';

const isMoment: Guard<Step> = isObject({
  ...{ run: isText, scenario: isText, text: isText },
  ...{ step: isNumber, steps: isNumber, time_ms: isNumber },
  outdated: isEither(isTrue, isUndefined),
});

const isRun: Guard<ComparedRun> = isObject({ session: isText, moment: isMoment, stands: isNumber });
const isState = isObject({ state: isEither(isText, isNull), text: isText });
const isKind = isNameIn<DifferenceRow['kind']>({ node: true, group: true });
const isRow: Guard<DifferenceRow> = isObject({ kind: isKind, name: isText, own: isState, other: isState });
const isBars = isObject({
  total: isText,
  bars: isList(isObject({ from_ms: isNumber, to_ms: isEither(isNumber, isNull) })),
});
const isOutage: Guard<ComparedOutage> = isObject({ name: isText, own: isBars, other: isBars });

const isDifference: Guard<Difference> = isObject({
  ...{ cluster: isText, time_ms: isNumber, end_ms: isNumber },
  ...{ own: isRun, other: isRun },
  fork: isEither(isObject({ step: isNumber, time_ms: isNumber }), isNull),
  ...{ rows: isList(isRow), unlisted: isNumber, same: isNumber },
  figures: isList(isObject({ label: isText, own: isText, other: isText })),
  ...{ outages: isList(isOutage), unlistedOutages: isNumber },
});

/** The fields of each message apart from its type. */
const messages: { readonly [T in ToBranchPage['type']]: Guard<Extract<ToBranchPage, { readonly type: T }>> } = {
  difference: isMessage('difference', { names: isObject({ own: isText, other: isText }), difference: isDifference }),
  ended: isMessage('ended', { name: isText }),
  failed: isMessage('failed', { message: isText }),
};

/** Checks a message of the extension; returns undefined for anything else, which the page ignores. */
export function parseToBranch(data: unknown): ToBranchPage | undefined {
  const known = Object.values(messages).find((guard: Guard<ToBranchPage>) => guard(data));
  return known?.(data) ? data : undefined;
}
