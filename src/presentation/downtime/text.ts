/** *Where the time goes* in a terminal. */

import type { Cite } from '../../analysis/failures/settings';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { Run } from '../../run/trace';
import { section, table, type Printout } from '../printout';
import { downtimeRows, downtimeTitle, type NamedSetting } from './rows';

export function downtimeSection(cluster: Cluster, run: Run, cite: Cite): Printout {
  const { lead, rows } = downtimeRows(cluster, run);
  if (rows.length === 0) return [];
  const describe = (setting: NamedSetting): string =>
    setting.label + (setting.source ? ` (${setting.source})` : cite([setting]));
  const cells = rows.map(({ ms, title, settings }) => [formatRounded(ms), title, settings.map(describe).join(', ')]);
  return section(`${downtimeTitle}:`, [...(lead ? [`  ${lead}`] : []), table(cells, { numbers: [0] })]);
}
