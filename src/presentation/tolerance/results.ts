/** Collects the steps of the background job in the results that the page of failure tolerance shows. */
import { isAcceptedPoint } from '../../analysis/rules/design/single-point-of-failure';
import { planEffects, receiveOutcome, type EffectsRequest } from '../../analysis/tolerance/effects';
import { maxFaultsOfKind } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { faultKinds } from '../../model/kinds';
import type { ToleranceChoice, ToleranceTable } from '../../protocol/tolerance';
import type { TolerancePageStep } from './steps';
import type { ToleranceResults } from './verdict';

/** The kinds of elements in a design, and whether they are to fail. */
export function kindsOf(cluster: Cluster, { kinds }: ToleranceChoice): ToleranceTable['kinds'] {
  const { faults } = planEffects(cluster, { failures: 1, kinds: faultKinds });
  return faultKinds
    .map((kind) => ({ kind, count: faults.filter((fault) => fault.kind === kind).length }))
    .filter(({ count }) => count > 0)
    .map(({ kind, count }) => ({ kind, count, isChosen: kinds?.includes(kind) ?? count <= maxFaultsOfKind }));
}

/** Disks fail last, because there are the most of them. */
export function requestOf(failures: number, kinds: ToleranceTable['kinds']): EffectsRequest {
  const chosen = kinds.filter(({ isChosen }) => isChosen).map(({ kind }) => kind);
  return {
    failures,
    kinds: [...chosen.filter((kind) => kind !== 'disk'), ...chosen.filter((kind) => kind === 'disk')],
  };
}

export function emptyResults(design: Design, choice: ToleranceChoice): ToleranceResults {
  const { cluster } = design;
  const { failures } = choice;
  const kinds = kindsOf(cluster, choice);
  return {
    cluster,
    isAccepted: (fault) => isAcceptedPoint(design, fault),
    failures,
    kinds,
    plan: planEffects(cluster, requestOf(failures, kinds)),
    found: [],
    done: 0,
    downtimes: undefined,
    state: 'working',
    words: '',
  };
}

export function withSteps(results: ToleranceResults, parts: readonly TolerancePageStep[]): ToleranceResults {
  const found = parts.flatMap((part) =>
    'found' in part && part.found ? [receiveOutcome(results.cluster, part.found)] : [],
  );
  const done = parts.reduce((last, part) => ('done' in part ? part.done : last), results.done);
  const downtimes = parts.reduce((last, part) => ('downtimes' in part ? part.downtimes : last), results.downtimes);
  const questions = parts.findLast((part) => 'questions' in part);
  return {
    ...results,
    ...questions,
    found: found.length > 0 ? [...results.found, ...found] : results.found,
    done,
    downtimes,
  };
}
