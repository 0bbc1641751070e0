/** What a maintenance plan means for the applications and targets of a design. */
import { describeState, formatApplications } from '../../analysis/failures/wording';
import type { Maintenance } from '../../analysis/maintenance/plan';
import { describeStatus } from '../../analysis/targets/wording';
import { formatDuration } from '../../model/duration';
import { distinct } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { describeInterrupted } from './sentences';

/** Puts the applications before a sentence about services: `Shop is interrupted for 40 s. ERP keeps running. …` */
export function afterApplications({ applications }: Maintenance, sentence: string): string {
  const down = applications.filter(({ ms }) => ms === Infinity);
  const back = applications.filter(({ ms }) => ms > 0 && ms < Infinity);
  const running = applications.filter(({ ms }) => ms === 0);
  const sentences = [
    down.length > 0 && describeState('down', formatApplications(down), down.length),
    back.length > 0 && `${formatApplications(back)} ${describeInterrupted(back.map(({ lengths_ms }) => lengths_ms))}`,
    running.length > 0 && describeState('running', formatApplications(running), running.length),
  ];
  return [...sentences.filter(Boolean), sentence].join('. ');
}

/** Returns `, but Shop misses its RTO of 5 min` to end a headline; empty if no outage is longer than its RTO. */
export function formatMissedRtos({ missedRtos }: Maintenance): string {
  const names = distinct(missedRtos.map(({ name }) => name));
  const [rto_ms, other_ms] = distinct(missedRtos.map((missed) => missed.rto_ms));
  if (rto_ms === undefined) return '';
  const target = `${names.length === 1 ? 'its' : 'their'} RTO${other_ms === undefined ? ` of ${formatDuration(rto_ms)}` : ''}`;
  return `, but ${formatSome(names, 2)} ${describeStatus('missed', names.length, target)}`;
}

/** Returns the headline of a possible plan. `describeEnd` says when it ends. */
export function describeUpdated(plan: Maintenance, describeEnd: (end_ms: number) => string): string {
  const { steps } = plan;
  const last = steps.at(-1);
  if (!last) return 'No node is up, so there is nothing to plan';
  const nodes = ['The node is', 'Both nodes are'][steps.length - 1] ?? `All ${steps.length} nodes are`;
  return `${nodes} updated ${describeEnd(last.to_ms)}${formatMissedRtos(plan)}`;
}
