/** What a maintenance plan means for the applications of a design. */
import { describeState, formatApplications } from '../../analysis/failures/wording';
import type { Maintenance } from '../../analysis/maintenance/plan';
import { formatSeconds } from './sentences';

/** Puts the applications before a sentence about services: `Shop is interrupted for 40 s. ERP keeps running. …` */
export function afterApplications({ applications }: Maintenance, sentence: string): string {
  const down = applications.filter(({ ms }) => ms === Infinity);
  const back = applications.filter(({ ms }) => ms > 0 && ms < Infinity);
  const running = applications.filter(({ ms }) => ms === 0);
  const longest = formatSeconds(back.reduce((most, { ms }) => Math.max(most, ms), 0));
  const sentences = [
    down.length > 0 && describeState('down', formatApplications(down), down.length),
    back.length > 0 &&
      `${formatApplications(back)} ${back.length === 1 ? 'is interrupted for' : 'are interrupted for up to'} ${longest}`,
    running.length > 0 && describeState('running', formatApplications(running), running.length),
  ];
  return [...sentences.filter(Boolean), sentence].join('. ');
}
