/** Chooses what diagrams and the side bar show of a design: the current step of its simulation, or its start. */

import type { DiagramSource } from '../../../diagram/views/input';
import type { Finding } from '../../../language/declaration';
import { hasSameMeaning } from '../../../language/meaning';
import type { Cluster } from '../../../model/cluster';
import { sourceAtStart, sourceInRun } from '../../../presentation/diagram-source';
import type { Analysis } from '../../workspace/workspace';
import { knownOutcomesOf } from '../overview';
import type { RunningSimulation } from '../simulation/sessions';

/**
 * The state comes from the version that was simulated. The elements come from the current one if it has the same
 * meaning, because findings are shown by their places.
 */
export function shownSource(
  analysis: Analysis,
  findings: readonly Finding[],
  running: RunningSimulation | undefined,
  startOf: (cluster: Cluster, findings: readonly Finding[]) => DiagramSource = sourceAtStart,
): DiagramSource {
  const { design, original } = analysis;
  if (!running)
    return {
      ...startOf(original.cluster, findings),
      cluster: design.cluster,
      losses: knownOutcomesOf(analysis)?.losses,
    };
  const step = running.presentation;
  const source = sourceInRun(step.design.cluster, findings, step.run, step);
  const isCurrent = !step.design.written && hasSameMeaning(step.design.documents, design.documents);
  return isCurrent ? { ...source, cluster: design.cluster } : source;
}
