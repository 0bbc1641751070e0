/** The preview of a run: its effect on each card, and its impact graph. */

import { impactOf } from '../../analysis/impact/impact';
import { findRecoveryInSlices } from '../../analysis/recovery/recovery';
import { markOfRow } from '../../analysis/verdict/verdict';
import type { FailurePreview } from '../../diagram/preview';
import type { Cluster } from '../../model/cluster';
import type { Run } from '../../run/trace';
import { formatSome } from '../../util/text';
import { fitsHeadline } from '../headline-length';
import { describeResult } from '../result/headline';
import { firstLines } from '../stated-verdict';
import { describeActionInSentence } from '../timeline/actions';
import { clusterAfterFailure } from './after-failure';
import { failureEffects } from './effects';
import { impactNodes } from './nodes';
import { impactNotes, whyNothingStops } from './notes';
import { previewReason } from './reason';

export function* previewOfRun(cluster: Cluster, run: Run): Generator<unknown, FailurePreview, undefined> {
  const actions = run.events.filter(({ kind }) => kind === 'action');
  const stated = describeResult(cluster, run, yield* findRecoveryInSlices(cluster, run));
  const { mark, result, sentence } = stated;
  const { headline, ofDoubt } = firstLines(stated, fitsHeadline);
  const effects = yield* failureEffects(
    cluster,
    run,
    actions.map(({ subject }) => subject),
  );
  const elements = yield* impactOf(cluster, run);
  yield;
  const nodes = impactNodes(cluster, run, elements, effects);
  const hasOutage = elements.some((element) => element.hasOutage);
  const faults = elements.flatMap(({ action }) => action?.subject ?? []);
  const withoutOutage = (): string =>
    result === 'holds' && faults.length > 0 ? whyNothingStops(cluster, run, faults) : sentence;
  const notes = hasOutage ? impactNotes(cluster, run) : [{ mark, text: withoutOutage() }];
  const doubtNotes = ofDoubt === '' ? [] : [{ mark: markOfRow(cluster, 'reservation'), text: ofDoubt }];
  const title = `If ${formatSome(actions.map(describeActionInSentence))}`;
  return {
    actions: run.input.actions.map(({ text }) => text),
    sentence: { lead: `${title}: ${headline}`, rest: '.' },
    ...previewReason(cluster, run, notes),
    effects,
    after: clusterAfterFailure(cluster, run, effects),
    impact: { title, headline: `${headline}.`, nodes, notes: [...doubtNotes, ...notes] },
  };
}
