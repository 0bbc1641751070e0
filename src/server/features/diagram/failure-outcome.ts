/** What Dependencies and Storage say about their selection: the result of the run that *Fail* would start. */

import { findRecoveryInSlices } from '../../../analysis/recovery/recovery';
import { runResult } from '../../../analysis/result/result';
import { inputOfFaults } from '../../../debug/actions';
import type { DiagramOptions, ViewName } from '../../../diagram/diagram';
import { parseId } from '../../../diagram/ids';
import type { FailurePreview } from '../../../diagram/preview';
import { viewInputOf } from '../../../diagram/views/input';
import type { Cluster } from '../../../model/cluster';
import { describeResult } from '../../../presentation/result/headline';
import { describeAction } from '../../../presentation/timeline/actions';
import { elementMenu } from '../../../protocol/element-menu';
import { historyInSlices } from '../../../run/history';
import { problemsOfInput } from '../../../run/input';
import { simulateInSlices } from '../../../simulation/simulate';
import { actionText } from '../side-bar/actions';
import { consequenceGroups } from './consequences';
import { failureEffects } from './failure-effects';

export type DiagramSelection = Pick<DiagramOptions, 'view' | 'selected' | 'show'>;

/** For each view with a preview: the kinds that can fail, but that it does not draw. */
const notDrawn: Readonly<Partial<Record<ViewName, readonly string[]>>> = {
  dependencies: ['node', 'site', 'rack', 'link', 'switch', 'adapter'],
  storage: ['network', 'server', 'site', 'rack', 'link', 'switch', 'adapter'],
};

/** Returns the element that the button *Fail* of a selection fails; undefined if there is none, or the view has no preview. */
export function elementToFail(cluster: Cluster, { view, selected, show }: DiagramSelection): string | undefined {
  const hidden = notDrawn[view];
  if (selected === undefined || !hidden) return undefined;
  const element = viewInputOf({ cluster }, { view, width: 0, selected, show }).selected ?? selected;
  const { kind } = parseId(element);
  const canFail = !hidden.includes(kind) && elementMenu({ element, kind }, false).split(' ').includes('fail');
  return canFail ? element : undefined;
}

/** Simulates *Fail* in slices. Returns null if the element is not declared, or does not run. */
export function* failureOutcome(
  cluster: Cluster,
  element: string,
): Generator<unknown, FailurePreview | null, undefined> {
  const action = actionText(cluster, { element, action: 'fail' }, []);
  if (action === undefined) return null;
  const input = inputOfFaults([action]);
  if (problemsOfInput(cluster, input).length > 0) return null;
  const run = yield* simulateInSlices(cluster, input);
  yield* historyInSlices(run);
  const event = run.events.find(({ kind }) => kind === 'action');
  if (!event || runResult(cluster, run).refused.length > 0) return null;
  yield;
  const { mark, headline, sentence } = describeResult(cluster, run, yield* findRecoveryInSlices(cluster, run));
  const effects = yield* failureEffects(cluster, run, event.subject);
  const condition = `If ${describeAction(event)}`;
  return {
    sentence: { lead: `${condition}: ${headline}`, rest: '.' },
    effects,
    dependents: {
      condition,
      groups: consequenceGroups(cluster, run, effects),
      reason: mark === 'green' ? undefined : sentence,
    },
  };
}
