/** The diagrams of a report. They are drawn to the width of an A4 page, and a tall one continues on the next page. */
import type { Diagram, ViewName } from '../../diagram/diagram';
import { drawDiagram } from '../../diagram/draw';
import type { LayoutEngine } from '../../diagram/layout/engine';
import { imageOf } from '../../diagram/paint/paint';
import { element, type Tree } from '../../diagram/paint/tree';
import type { Cluster } from '../../model/cluster';
import { sourceAtStart } from '../diagram-source';
import type { ReportDocument } from './document';

/** The parts of each diagram, from the top. */
export type ReportDiagrams = Partial<Record<ViewName, readonly Tree[]>>;

/** What fits on a page below two headings, in px. */
const page = { width: 688, height: 920 } as const;

/** Returns where the part that begins at `top` ends: as low as possible, across the fewest shapes. */
function endOfPart({ shapes, height }: Diagram, top: number): number {
  const bottom = top + page.height;
  if (height <= bottom) return height;
  const crossed = (at: number): number => shapes.filter((shape) => shape.y < at && at < shape.y + shape.height).length;
  const ends = shapes
    .map((shape) => shape.y + shape.height + 2)
    .filter((at) => at > top + page.height / 2 && at <= bottom);
  return ends.sort((left, right) => crossed(left) - crossed(right) || right - left)[0] ?? bottom;
}

function partsOf(diagram: Diagram): readonly Tree[] {
  const { attributes, children } = imageOf(diagram);
  const parts: Tree[] = [];
  for (let top = 0; top < diagram.height;) {
    const height = endOfPart(diagram, top) - top;
    const content =
      top === 0 ? element('g', { id: diagram.view }, children) : element('use', { href: `#${diagram.view}` });
    const viewBox = `0 ${top} ${diagram.width} ${height}`;
    parts.push(element('svg', { ...attributes, height, viewBox, 'aria-label': diagram.title }, [content]));
    top += height;
  }
  return parts;
}

export async function drawDiagrams(
  cluster: Cluster,
  report: ReportDocument,
  layout: LayoutEngine,
): Promise<ReportDiagrams> {
  const source = sourceAtStart(cluster);
  const diagrams: ReportDiagrams = {};
  for (const { diagram: view } of report.sections.flatMap(({ sections = [] }) => sections))
    if (view) diagrams[view] = partsOf(await drawDiagram(source, { view, width: page.width }, layout));
  return diagrams;
}
