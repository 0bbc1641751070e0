import type { TestedRemedy } from '../../analysis/remedies/remedies';
import { formatDuration } from '../../model/duration';
import type { RemedyRow } from '../../protocol/result';

const costs: Readonly<Record<TestedRemedy['remedy']['cost'], string>> = {
  none: 'no cost',
  setting: 'a setting',
  hardware: 'new hardware',
  smaller_guest: 'smaller guest',
};

/** Describes the cost of a change. */
export function costWords({ cost }: Pick<TestedRemedy['remedy'], 'cost'>): string {
  return costs[cost];
}

/** Converts a suggested change to a row of the result page. */
export function remedyRow({ remedy, longest_ms, passed, expectations }: TestedRemedy): RemedyRow {
  const out = longest_ms === 0 ? 'no outage' : `down for ${formatDuration(longest_ms)}`;
  const met = expectations === 0 ? '' : `, ${passed} of ${expectations} pass`;
  return { title: remedy.title, line: remedy.line ?? null, cost: costWords(remedy), outcome: out + met };
}
