/** `hacluster simulate --format html`: the page that *Save Report…* writes in the editor. */

import { meetsItsTarget } from '../../analysis/remedies/trials/run';
import { inlineLayout } from '../../diagram/layout/engine';
import type { Design } from '../../model/design';
import { allOffers } from '../../presentation/remedies/checks';
import { runRemedies } from '../../presentation/remedies/run';
import { drawPhases } from '../../presentation/report/phases';
import { recoveryView } from '../../presentation/result/recovery';
import { resultReport } from '../../presentation/result/result';
import { timelineInSlices } from '../../presentation/timeline/view';
import type { Run } from '../../run/trace';
import { runToEnd } from '../../util/slices';
import { originOn } from './origin';

export async function runHtml(design: Design, run: Run, asksForRemedies: boolean): Promise<string> {
  const { cluster } = design;
  const hasRemedies = asksForRemedies || !meetsItsTarget({ cluster, run });
  const remedies = hasRemedies ? runToEnd(allOffers(runRemedies(design, run))).map(({ view }) => view) : [];
  const recovery = runToEnd(recoveryView(cluster, run));
  const phases = await drawPhases(cluster, run, runToEnd(timelineInSlices(cluster, run)), inlineLayout());
  const origin = originOn(new Date().toISOString().slice(0, 10));
  return resultReport(cluster, run, remedies, { format: 'html', origin }, recovery, phases);
}
