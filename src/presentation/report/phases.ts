/** The phases of a run for its HTML report. Each has the moment at which the panel shows it. */

import { drawDiagram } from '../../diagram/draw';
import type { LayoutEngine } from '../../diagram/layout/engine';
import { imageOf } from '../../diagram/paint/paint';
import type { Tree } from '../../diagram/paint/tree';
import type { Cluster } from '../../model/cluster';
import type { PhaseView, RunView } from '../../protocol/timeline';
import { historyOf } from '../../run/history';
import { eventOf, type Run } from '../../run/trace';
import { reportLimits } from '../../util/limits';
import { sourceInRun } from '../diagram-source';
import { waitingTimeAfter } from '../timeline/phases';

export type RunTimeline = Omit<RunView, 'run' | 'session'>;

export interface DrawnPhase extends PhaseView {
  /** Its position among all phases, from 1. */
  readonly number: number;
  readonly time_ms: number;
  readonly image: Tree;
  /** For a phone. */
  readonly narrowImage: Tree;
}

export interface ReportPhases {
  readonly timeline: RunTimeline;
  /** Of too many phases, the first ones and the result. */
  readonly drawn: readonly DrawnPhase[];
}

/** The width of a report's text, in px. */
const widths = { wide: 766, narrow: 366 } as const;

/** What a window of 720 px leaves for a diagram. It is folded to this height, as in the panel. */
const height = 440;

/** Draws the Overview of each phase. `pause` lets other work run between two diagrams. */
export async function drawPhases(
  cluster: Cluster,
  run: Run,
  timeline: RunTimeline,
  layout: LayoutEngine,
  pause?: () => Promise<void>,
): Promise<ReportPhases> {
  const drawn: DrawnPhase[] = [];
  for (const [index, phase] of timeline.phases.entries()) {
    const number = index + 1;
    if (number >= reportLimits.phases && number < timeline.phases.length) continue;
    const { stop: step, isWaiting } = phase;
    const source = sourceInRun(cluster, [], run, { step, state: historyOf(run).at(step) });
    const draw = async (width: number): Promise<Tree> =>
      imageOf(await drawDiagram(source, { view: 'overview', width, height }, layout));
    const time_ms = isWaiting ? waitingTimeAfter(cluster, run, step) : eventOf(run.events, step)?.time_ms;
    drawn.push({
      ...phase,
      number,
      time_ms: time_ms ?? 0,
      image: await draw(widths.wide),
      narrowImage: await draw(widths.narrow),
    });
    await pause?.();
  }
  return { timeline, drawn };
}
