/** The impact graph as a scene. Each edge leads from what suffers to its cause. */

import { joinDetails } from '../../labels';
import type { ImpactGraph } from '../../preview';
import { resultOf } from '../../views/impact/rows';
import type { Scene } from './scene';

export function impactScene({ title, headline, nodes, notes }: ImpactGraph): Scene {
  return {
    view: 'impact',
    title,
    notes: [headline, ...notes.map(({ text }) => text)],
    nodes: nodes.map((node) => ({
      id: node.id,
      kind: node.kind,
      label: node.name,
      detail: joinDetails(resultOf([node]), node.remark),
      hasResult: true,
      parent: undefined,
      state: undefined,
    })),
    edges: nodes.flatMap(({ id: from, causes }) =>
      causes.map(({ id: to }) => ({ id: `caused_by:${from}>${to}`, from, to, kind: 'caused_by' as const })),
    ),
  };
}
