import type { ResultBar, ResultOutage, ResultView, SavingRow } from '../../src/protocol/result';
import { isBoolean, isEither, isList, isNameIn, isNull, isNumber, isObject, isText } from '../guards';
import type { Guard } from '../guards';
import { isAssumption, isCandidate, isExpectation } from '../simulation/messages';

/** What comes into the panel for its result page. */

const isKind = isNameIn<ResultOutage['kind']>({
  ...{ virtual_machine: true, group: true, workload: true },
  ...{ guest_cluster: true, nlb_cluster: true },
});
const isBar: Guard<ResultBar> = isObject({
  from_ms: isNumber,
  to_ms: isEither(isNumber, isNull),
  waiting: isBoolean,
});
const isOutage: Guard<ResultOutage> = isObject({
  ...{ kind: isKind, name: isText, memory: isText, total: isText, why: isText },
  bars: isList(isBar),
});

/** The result of a run. */
export const isResultView: Guard<ResultView> = isObject({
  ...{ run: isText, session: isText, scenario: isText, subtitle: isText },
  verdict: isObject({ good: isBoolean, title: isText, sentence: isText }),
  figures: isList(isObject({ value: isText, label: isText, why: isText })),
  ...{ end_ms: isNumber, folds: isList(isNumber) },
  outages: isList(isOutage),
  ...{ unharmed: isNumber, unlisted: isNumber },
  expectations: isList(isExpectation),
  wait: isEither(isObject({ title: isText, candidates: isList(isCandidate) }), isNull),
  assumptions: isList(isAssumption),
});

/** What would have saved a run. */
export const isSavings: Guard<readonly SavingRow[]> = isList(
  isObject({ title: isText, line: isEither(isText, isNull), cost: isText, outcome: isText }),
);
