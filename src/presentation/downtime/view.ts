/** *Where the time goes* as bars, for the panel and the saved page. */

import { placeOfSetting } from '../../analysis/failures/settings';
import { rtoOfSubject } from '../../analysis/result/rto';
import { runSubject } from '../../analysis/result/subject';
import type { Cluster } from '../../model/cluster';
import { formatDuration, formatRounded } from '../../model/duration';
import type { DowntimeSetting, DowntimeView } from '../../protocol/result';
import type { Run } from '../../run/trace';
import { sumBy } from '../../util/arrays';
import type { LineOf } from '../links';
import { downtimeRows, type NamedSetting } from './rows';

/** An RTO of more than this many times the downtime gets no line, because the bars would be too short. */
const maxRtoFactor = 3;

/** Returns undefined if the headline has no downtime. */
export function downtimeView(cluster: Cluster, run: Run, lineOf: LineOf): DowntimeView | undefined {
  const { lead, rows } = downtimeRows(cluster, run);
  const affected = runSubject(cluster, run);
  if (!affected || rows.length === 0) return undefined;
  const rto_ms = rtoOfSubject(cluster, run, affected.subject) ?? Infinity;
  const hasRto = rto_ms <= maxRtoFactor * affected.outage_ms;
  const scale_ms = Math.max(affected.outage_ms, hasRto ? rto_ms : 0);
  const longest_ms = Math.max(...rows.map(({ ms }) => ms));
  const viewOf = (setting: NamedSetting): DowntimeSetting => {
    const written = placeOfSetting(cluster, setting);
    const place = (written && lineOf(written)) ?? null;
    const source = setting.source ?? (place && `line ${place.line + 1}`);
    return { text: source ? `${setting.label} (${source})` : setting.label, place };
  };
  return {
    lead,
    rto: hasRto ? { text: `RTO ${formatDuration(rto_ms)}`, at: rto_ms / scale_ms } : undefined,
    parts: rows.map(({ title, ms, settings }, index) => ({
      title,
      time: formatRounded(ms),
      start: sumBy(rows.slice(0, index), (before) => before.ms) / scale_ms,
      share: ms / scale_ms,
      isLongest: ms === longest_ms,
      settings: settings.map(viewOf),
    })),
  };
}
