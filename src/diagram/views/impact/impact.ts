/** Draws the impact graph, with as much detail as can be read at a width. */

import type { Cluster } from '../../../model/cluster';
import type { DiagramOptions, ImpactDiagram } from '../../diagram';
import { centered, type Canvas } from '../../layout/blocks';
import { countCrossings } from '../../layout/crossings';
import type { LayoutEngine } from '../../layout/engine';
import { graphBlock, simpleGraphBlock, type BoxGraph } from '../../layout/graph';
import { paint } from '../../paint/paint';
import { viewInputOf } from '../input';
import { frameIdOf, impactBoxBlock, tagsOf } from './box-block';
import { impactBoxes, type ImpactBox } from './boxes';
import type { ImpactGraph } from '../../preview';
import { describeBox, rowsOf, type RowOptions } from './rows';

/** `width` has no margins. */
export type ImpactOptions = Pick<DiagramOptions, 'width' | 'unfolded' | 'unmerged' | 'isImage'>;

/** With more boxes, the disks of a failed storage are left out. */
const maxBoxesWithStorage = 12;
/** With more boxes or crossings, the graph only has a box for each kind of element. */
const maxBoxes = 26;
const maxCrossings = 6;
/** A graph that is too wide is scaled down this far before it loses detail. */
const minScale = 0.8;

/** Space for the ring around what has failed, in px. */
const border = 3;

function boxGraphOf(boxes: readonly ImpactBox[], options: RowOptions): BoxGraph {
  return {
    nodes: boxes.map((box) => (maxWidth: number) => impactBoxBlock(box, rowsOf(box, options), maxWidth)),
    arrows: boxes.flatMap(({ causes }, from) =>
      Array.from(causes, (cause) => ({ from, to: boxes.indexOf(cause), style: 'enforced' as const })),
    ),
    hasSourcesFirst: false,
  };
}

/** Unfolding a box never changes the choice. */
async function chooseBoxes(
  { nodes }: ImpactGraph,
  options: RowOptions,
  width: number,
  engine: LayoutEngine,
): Promise<readonly ImpactBox[]> {
  const folded = { ...options, unfolded: new Set<string>() };
  if (nodes.some(({ part }) => part === 'storage')) {
    const full = impactBoxes(nodes, 'full');
    if (full.length <= maxBoxesWithStorage && (await simpleGraphBlock(boxGraphOf(full, folded), width, engine)))
      return full;
  }
  const boxes = impactBoxes(nodes, 'withoutStorage');
  const layout = boxes.length <= maxBoxes && (await graphBlock(boxGraphOf(boxes, folded), width, engine));
  return layout && minScale * layout.width <= width && countCrossings(layout.routes) <= maxCrossings
    ? boxes
    : impactBoxes(nodes, 'coarse');
}

/** There is no picture if nothing stops but what has failed. */
export async function drawImpact(
  cluster: Cluster,
  graph: ImpactGraph,
  options: ImpactOptions,
  engine: LayoutEngine,
): Promise<ImpactDiagram> {
  const { title, headline, notes, nodes } = graph;
  if (nodes.every(({ part }) => part === 'failed')) return { headline, notes, picture: undefined };
  const rowOptions = {
    hasApplications: nodes.some(({ part }) => part === 'application'),
    unfolded: new Set(options.unfolded),
    unmerged: options.unmerged === true,
  };
  const available = Math.floor(options.width) - 2 * border;
  const boxes = await chooseBoxes(graph, rowOptions, available, engine);
  const block = await graphBlock(boxGraphOf(boxes, rowOptions), available, engine);
  const size = { title, width: Math.max(available, block.width) + 2 * border, height: block.height + 2 * border };
  const canvas: Canvas = { cards: [], lines: [], marks: [] };
  centered(block, size.width).place(canvas, 0, border);
  const input = viewInputOf({ cluster }, { view: 'dependencies', width: size.width, isImage: options.isImage });
  const items = boxes.map((box) => ({
    id: frameIdOf(box),
    text: describeBox(box),
    shapeIds: [...rowsOf(box, rowOptions), ...tagsOf(box)].map(({ id }) => id),
  }));
  return { headline, notes, picture: { ...size, ...paint(canvas, input, size), items } };
}
