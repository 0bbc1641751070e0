/** From which start a maintenance plan is shown, and what is worse from the other one. */
import { describeStart, describeState } from '../../analysis/failures/wording';
import type { OtherStart } from '../../analysis/maintenance/other-start';
import type { Maintenance } from '../../analysis/maintenance/plan';
import { describeStatus } from '../../analysis/targets/wording';
import { describePlanStart } from '../../interchange/export/maintenance';
import { distinct } from '../../util/arrays';
import { capitalised, formatSome, paragraph } from '../../util/text';
import { formatSecondsUp } from './sentences';

function namesOf(outages: OtherStart['downLonger']): readonly string[] {
  return distinct(outages.map(({ member }) => member.name));
}

function describeDifferences(other: OtherStart): readonly string[] {
  const { downLonger, missedRtos, needsOtherMoves } = other;
  const down = namesOf(downLonger.filter(({ ms }) => ms === Infinity));
  const ending = downLonger.filter(({ ms }) => ms < Infinity);
  const back = namesOf(ending);
  const longest = formatSecondsUp(ending.reduce((most, { ms }) => Math.max(most, ms), 0));
  const late = distinct(missedRtos.map(({ name }) => name));
  const target = late.length === 1 ? 'its RTO' : 'their RTO';
  return [
    down.length > 0 && describeState('down', formatSome(down), down.length),
    back.length > 0 &&
      `${formatSome(back)} ${back.length === 1 ? 'is' : 'are'} down for longer (up to ${longest} at a time)`,
    late.length > 0 && `${formatSome(late)} ${describeStatus('missed', late.length, target)}`,
    needsOtherMoves && 'the drains need other live moves before them',
  ].filter((difference) => difference !== false);
}

/** Undefined if the design has only one start. */
export function describePlanStarts(plan: Maintenance): string | undefined {
  const { otherStart, isAfterSettling } = plan;
  if (!otherStart) return undefined;
  const differences = describeDifferences(otherStart);
  return paragraph(
    describePlanStart(plan),
    differences.length > 0 && `${capitalised(describeStart(!isAfterSettling))}, ${differences.join('; ')}.`,
  );
}
