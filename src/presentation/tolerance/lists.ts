/** The single points of failure and the availability: both follow from the results of failure tolerance. */
import { type Fault, isCabledNetwork } from '../../analysis/failures/faults';
import { describeReason } from '../../analysis/failures/losses';
import { worstFirst } from '../../analysis/failures/outcome';
import { describeDown, outcomeRow } from '../../analysis/failures/wording';
import { singlePointAdvice } from '../../analysis/rules/design/single-point-of-failure';
import { allEffectsOf, servicesDown, type TableOutcome } from '../../analysis/tolerance/effects';
import { partsOfPoints, singlePointsAmong } from '../../analysis/tolerance/single-faults';
import { hasAdapters } from '../../model/cabling';
import type { AvailabilityView } from '../../protocol/availability';
import type { AssumptionFix } from '../../protocol/pages';
import type { ToleranceFact, ToleranceList, ToleranceVerdict } from '../../protocol/tolerance';
import { present } from '../../util/arrays';
import { formatCount, formatNumber } from '../../util/text';
import { availabilityView } from '../availability';
import { faultLabel, formatFault } from '../verdict';
import type { TableGrouping } from './grouping';
import { describeParts, unselectedKinds, untestedIn, type ToleranceResults } from './verdict';

const maxPoints = 50;

type SinglePoint = TableOutcome & {
  readonly fault: Fault;
  /** `with its 5 disks`, or empty. */
  readonly parts: string;
};

/** Returns the single points of failure found so far, the worst first. */
function singlePointsIn({ cluster, found }: ToleranceResults): readonly SinglePoint[] {
  const parts = partsOfPoints(cluster, found);
  return singlePointsAmong(cluster, found)
    .map((point) => ({ ...point, parts: describeParts(cluster, point.fault, parts) }))
    .sort(worstFirst);
}

const cablingAdvice = 'Describe its cabling, so that each switch and adapter fails alone.';

function pointFact(results: ToleranceResults, { columns }: TableGrouping, point: SinglePoint): ToleranceFact {
  const { cluster, plan } = results;
  const { id, fault, lost, parts } = point;
  const [first] = lost;
  const column = first && columns.find((one) => one.includes(first.service.position));
  const advice = singlePointAdvice(cluster, fault, lost);
  const isAccepted = results.isAccepted(fault);
  const isUncabled = fault.kind === 'network' && !isCabledNetwork(cluster, fault);
  const actions: AssumptionFix['action'][] = [];
  if (isUncabled && !hasAdapters(cluster) && cluster.switches.all.length === 0) actions.push('addSwitches');
  if (advice !== undefined && !isAccepted) actions.push('acceptPoint');
  return {
    name: fault.kind === 'link' ? faultLabel(cluster, fault) : fault.name,
    text: `${outcomeRow(point, plan.services.length)}${isAccepted ? ' · accepted' : ''}`,
    causes: first
      ? [
          `After the loss of ${formatFault(fault)}${parts && ` ${parts}`}, ${describeDown([first.service], lost)}: ${describeReason([first])}.`,
          ...present(isUncabled ? cablingAdvice : advice),
        ]
      : present(advice),
    cell: column ? { row: id, column: `${column[0] ?? ''}` } : null,
    fixes: actions.map((action) => ({ action, kind: fault.kind, name: fault.name })),
  };
}

/** `overall` is the verdict of failure tolerance. Roles can stay down without a single point, for example if they never start. */
function pointsTitle(results: ToleranceResults, count: number, overall: ToleranceVerdict): string {
  const { found, state } = results;
  const isComplete = typeof state !== 'object' && ['online', 'pending', 'failed'].includes(overall.state);
  if (count > 0)
    return `${formatCount(count, 'single point of failure', 'single points of failure')}${isComplete ? '' : ' so far'}`;
  if (
    !isComplete ||
    found.some((failure) => failure.faults.length <= 1 && servicesDown({ effects: allEffectsOf(failure) }).length > 0)
  )
    return '';
  const gaps = [unselectedKinds(results), untestedIn({ ...results, failures: 1 })];
  return `No single point of failure${gaps.some(({ length }) => length > 0) ? ' among those tested' : ''}`;
}

/** Returns the rows of the single points of failure. */
export function singlePointList(
  results: ToleranceResults,
  grouping: TableGrouping,
  overall: ToleranceVerdict,
): ToleranceList {
  const points = singlePointsIn(results);
  const more = points.length - maxPoints;
  return {
    title: pointsTitle(results, points.length, overall),
    facts: points.slice(0, maxPoints).map((point) => pointFact(results, grouping, point)),
    note: more > 0 ? `and ${formatNumber(more)} in the table` : '',
  };
}

const noEstimate = {
  'too many combinations': {
    state: 'information',
    title: 'Too many elements for an estimate here',
    detail: 'Their combinations take minutes to simulate. Run hacluster availability on the command line.',
  },
  working: { state: 'queued', title: 'Estimating the availability…', detail: 'The failures are simulated first.' },
  stopped: { state: 'paused', title: 'Stopped before the estimate', detail: 'Repeat the verification to get it.' },
} as const;

/** Returns the view of the expected downtime in a year, or of the reason why there is none yet. */
export function downtimeView(
  { cluster, downtimes, state, questions }: ToleranceResults,
  overall: ToleranceVerdict,
): AvailabilityView {
  if (typeof downtimes === 'object') return availabilityView(cluster, downtimes, questions);
  const verdict =
    typeof state === 'object' ? overall : noEstimate[downtimes ?? (state === 'working' ? state : 'stopped')];
  return { verdict, missing: [], rows: [], note: '', assumptions: [] };
}
