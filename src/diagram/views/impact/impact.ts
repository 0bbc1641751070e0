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

/** With more boxes, the graph is reduced. */
const maxFullBoxes = 12;
/** With more boxes or crossings, the graph only has a box for each kind of element. */
const maxBoxes = 26;
const maxCrossings = 6;
/** A graph that is too wide is scaled down this far before it loses detail. */
const minScale = 0.8;

/** Space for the ring around what has failed, in px. */
const border = 3;

/** In px. */
const narrowBoxWidth = 116;

interface Choice {
  readonly boxes: readonly ImpactBox[];
  readonly boxWidth?: number;
}

function boxGraphOf({ boxes, boxWidth = Infinity }: Choice, options: RowOptions): BoxGraph {
  return {
    nodes: boxes.map(
      (box) => (maxWidth: number) => impactBoxBlock(box, rowsOf(box, options), Math.min(maxWidth, boxWidth)),
    ),
    arrows: boxes.flatMap(({ causes }, from) =>
      Array.from(causes, (cause) => ({ from, to: boxes.indexOf(cause), style: 'enforced' as const })),
    ),
  };
}

function isConnected(boxes: readonly ImpactBox[]): boolean {
  const reached = new Set(boxes.slice(0, 1));
  // The loop also visits what it adds.
  for (const box of reached)
    for (const other of boxes) if (box.causes.has(other) || other.causes.has(box)) reached.add(other);
  return reached.size === boxes.length;
}

/** Unfolding a box never changes the choice. */
async function chooseBoxes(
  { nodes }: ImpactGraph,
  options: RowOptions,
  width: number,
  engine: LayoutEngine,
): Promise<Choice> {
  const folded = { ...options, unfolded: new Set<string>() };
  const full = impactBoxes(nodes, 'full');
  const isSmall = full.length <= maxFullBoxes && isConnected(full);
  if (isSmall && (await simpleGraphBlock(boxGraphOf({ boxes: full }, folded), width, engine))) return { boxes: full };
  const boxes = impactBoxes(nodes, 'reduced');
  for (const choice of boxes.length <= maxBoxes ? [{ boxes }, { boxes, boxWidth: narrowBoxWidth }] : []) {
    const layout = await graphBlock(boxGraphOf(choice, folded), width, engine);
    if (minScale * layout.width <= width && countCrossings(layout.routes) <= maxCrossings) return choice;
  }
  return { boxes: impactBoxes(nodes, 'coarse') };
}

/** There is no picture if nothing stops but what has failed. */
export async function drawImpact(
  cluster: Cluster,
  graph: ImpactGraph,
  options: ImpactOptions,
  engine: LayoutEngine,
): Promise<ImpactDiagram> {
  const { title, notes, nodes } = graph;
  if (nodes.every(({ part }) => part === 'failed')) return { notes, picture: undefined };
  const rowOptions = {
    hasApplications: nodes.some(({ part }) => part === 'application'),
    unfolded: new Set(options.unfolded),
    unmerged: options.unmerged === true,
  };
  const available = Math.floor(options.width) - 2 * border;
  const choice = await chooseBoxes(graph, rowOptions, available, engine);
  const block = await graphBlock(boxGraphOf(choice, rowOptions), available, engine);
  const size = { title, width: Math.max(available, block.width) + 2 * border, height: block.height + 2 * border };
  const canvas: Canvas = { cards: [], lines: [], marks: [] };
  centered(block, size.width).place(canvas, 0, border);
  const input = viewInputOf({ cluster }, { view: 'dependencies', width: size.width, isImage: options.isImage });
  const items = choice.boxes.map((box) => ({
    id: frameIdOf(box),
    text: describeBox(box),
    shapeIds: [...rowsOf(box, rowOptions), ...tagsOf(box)].map(({ id }) => id),
  }));
  return { notes, picture: { ...size, ...paint(canvas, input, size), items } };
}
