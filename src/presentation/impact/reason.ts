/** The second line in the bar of a preview: the main reason for its answer. */

import { describeState } from '../../analysis/failures/wording';
import { runResult, type RunResult } from '../../analysis/result/result';
import type { ImpactNote } from '../../diagram/diagram';
import type { FailurePreview } from '../../diagram/preview';
import type { Cluster } from '../../model/cluster';
import type { Run } from '../../run/trace';
import { capitalised, formatNumber } from '../../util/text';
import { cautionTexts } from '../result/cautions';
import { formatAffected } from '../result/subjects';
import { describeOutageReason, describeResiliencyWait, reasonsOfDown } from '../result/reasons';
import { impactNotes, isDownBefore } from './notes';

type PreviewReason = Pick<FailurePreview, 'reason' | 'otherNotes'>;

/** Gives the reason that keeps the most services down. It counts them, unless the answer is about just these. */
function whyMostStayDown(cluster: Cluster, run: Run, result: RunResult): PreviewReason | undefined {
  const caused = result.down.filter((affected) => !isDownBefore(affected));
  const whole = caused.filter(({ isPartial }) => !isPartial);
  const down = whole.length > 0 ? whole : caused;
  const [main] = reasonsOfDown(run, { ...result, down }).toSorted(
    ([, first], [, second]) => second.length - first.length,
  );
  if (!main) return undefined;
  const [why, services] = main;
  const isApplicationDown = result.applications.some(({ outage_ms }) => outage_ms === Infinity);
  const areInAnswer = services.length === result.down.length && !isApplicationDown && result.isClusterRunning;
  const otherNotes = impactNotes(cluster, run, services);
  if (areInAnswer) return { reason: `${capitalised(why)}.`, otherNotes };
  const all = describeState(whole.length > 0 ? 'down' : 'partial', formatAffected(down), down.length);
  const some = services.length === 1 ? formatAffected(services) : `${formatNumber(services.length)} of them`;
  return { reason: services.length < down.length ? `${all}, ${some} because ${why}.` : `${all}: ${why}.`, otherNotes };
}

/** `notes` are those of the impact graph. */
export function previewReason(cluster: Cluster, run: Run, notes: readonly ImpactNote[]): PreviewReason {
  const result = runResult(cluster, run);
  const ofDown = whyMostStayDown(cluster, run, result);
  if (ofDown) return ofDown;
  const longest = [...result.applications, ...result.affected].find((affected) => !isDownBefore(affected));
  const [note, ...otherNotes] = notes;
  const keepsRunning = note?.mark === 'green' || note?.mark === 'none';
  const isNoteTheReason =
    result.outcome.untested !== undefined ||
    (keepsRunning && result.applications.length === 0 && cluster.applications.all.length > 0);
  if (!longest || (note && isNoteTheReason)) return { reason: note?.text ?? '', otherNotes };
  const [caution] = result.staysDown ? [] : cautionTexts(cluster, run, ['lucky_vote', 'exceeded_rto']);
  if (caution) return { reason: caution, otherNotes: notes.filter(({ text }) => text !== caution) };
  const [outage, second] = longest.outages;
  const wait = outage && !second && result.down.length === 0 ? describeResiliencyWait(run, outage) : undefined;
  const reason = wait ?? `${longest.subject.name} ${describeOutageReason(run, longest, result.reasonOf(longest))}.`;
  return { reason, otherNotes: notes };
}
