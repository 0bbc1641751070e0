/** The event that the text cursor shows at a phase. The last event of a phase can be about any element. */

import { runResult } from '../../analysis/result/result';
import { decidingRole, roleOrServiceOf } from '../../analysis/result/subject';
import { subjectOfElement } from '../../diagram/subjects';
import type { Cluster } from '../../model/cluster';
import { subjectKey, type Run, type TraceEvent } from '../../run/trace';
import { present } from '../../util/arrays';
import { phasesOf } from './phases';

/**
 * Returns the latest event about the element with the id `selected`, or else about the subject of the run. If the last
 * action has not affected them, the next one of the result takes their place. Undefined if no phase stops at the step.
 */
export function followedEvent(cluster: Cluster, run: Run, step: number, selected?: string): TraceEvent | undefined {
  const phase = phasesOf(run, cluster).find(({ stop }) => stop === step);
  if (!phase) return undefined;
  const events = run.events.slice(phase.episode.first - 1, step);
  const latest = new Map(
    events.map((event) => [roleOrServiceOf(cluster, event.subject) ?? subjectKey(event.subject), event]),
  );
  const { applications, affected } = runResult(cluster, run);
  const chosen = selected === undefined ? undefined : subjectOfElement(cluster, selected);
  for (const element of [...present(chosen), ...[...applications, ...affected].map(({ subject }) => subject)]) {
    const event = latest.get(decidingRole(cluster, run, element) ?? subjectKey(element));
    if (event) return event;
  }
  return undefined;
}
