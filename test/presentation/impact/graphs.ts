/** The impact graph of a run, as data and as a picture. */
import { inputOfActions } from '../../../src/cli/commands/common';
import type { Picture } from '../../../src/diagram/diagram';
import { countCrossings } from '../../../src/diagram/layout/crossings';
import { inlineLayout } from '../../../src/diagram/layout/engine';
import type { ImpactGraph } from '../../../src/diagram/preview';
import { drawImpact } from '../../../src/diagram/views/impact/impact';
import type { Cluster } from '../../../src/model/cluster';
import { previewOfRun } from '../../../src/presentation/impact/preview';
import { simulate } from '../../../src/simulation/simulate';
import { runToEnd } from '../../../src/util/slices';
import { stretchesIn } from '../../diagram/fit';

/** In a panel of 540 px. */
export const detailsWidth = 508;

const engine = inlineLayout();

export function impactAfter(cluster: Cluster, actions: readonly string[]) {
  const run = simulate(cluster, inputOfActions(actions, '--after'));
  return { run, graph: runToEnd(previewOfRun(cluster, run)).impact };
}

export async function pictureOf(cluster: Cluster, graph: ImpactGraph, unfolded: readonly string[] = []) {
  return (await drawImpact(cluster, graph, { width: detailsWidth, unfolded }, engine)).picture;
}

export function crossingsIn({ drawing }: Picture): number {
  const straight = stretchesIn(drawing).filter(({ width, height }) => width * height === 0);
  return countCrossings(
    straight.map(({ x, y, width, height }) => [
      { x, y },
      { x: x + width, y: y + height },
    ]),
  );
}
