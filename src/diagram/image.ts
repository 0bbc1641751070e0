/** Draws a view as an image that stands alone, for *Export Diagram…*, the command line and the report. */

import type { Diagram, DiagramOptions } from './diagram';
import { drawDiagram } from './draw';
import { defaultImageWidth } from './formats/pixels';
import type { LayoutEngine } from './layout/engine';
import { imageOf } from './paint/paint';
import { wrapText, type TextStyle } from './paint/text';
import { lightTheme, type ColorRole } from './paint/theme';
import { element, type Tree } from './paint/tree';
import { spansOf, type VerticalSpan } from './spans';
import { margins, type DiagramSource } from './views/input';

/** What an image says about the run that it shows. */
export interface RunCaption {
  /** Which run, and when. */
  readonly moment: string;
  /** Takes the place of the sentence of the view, as it does in the panel. */
  readonly sentence: string;
}

interface ImageOptions extends Pick<DiagramOptions, 'view' | 'show' | 'unfolded' | 'unmerged'> {
  /** In px. A diagram that cannot be laid out so narrow is scaled down. */
  readonly width?: number | undefined;
  readonly caption?: RunCaption | undefined;
}

export interface DiagramImage {
  readonly title: string;
  readonly image: Tree;
  /** The shapes and lines, which a page break should not cut. */
  readonly spans: readonly VerticalSpan[];
}

type Paragraph = readonly [text: string, style: TextStyle, color: ColorRole];

/** Space above the title, and above and below the diagram, in px. */
const gap = 8;

function titleOf({ title, show }: Diagram): string {
  const alone = show && [...show.applications, ...show.roles].find(({ id }) => id === show.shown);
  return alone ? `${title}: ${alone.name}` : title;
}

function paintHeading(paragraphs: readonly Paragraph[], width: number): { texts: readonly Tree[]; height: number } {
  const texts: Tree[] = [];
  let y = gap;
  for (const [paragraph, style, color] of paragraphs.filter(([text]) => text !== '')) {
    const font = { 'font-size': style.size, 'font-weight': style.bold === true ? 600 : undefined };
    for (const line of wrapText(paragraph, width - 2 * margins.side, style)) {
      y += style.size + 7;
      texts.push(element('text', { x: margins.side, y, ...font, fill: lightTheme[color] }, [line]));
    }
  }
  return { texts, height: y + 2 * gap };
}

/** Draws a view below its title and its sentence, without selection, search or prompts. */
export async function drawImage(
  source: DiagramSource,
  { view, show, unfolded, unmerged, width = defaultImageWidth, caption }: ImageOptions,
  engine: LayoutEngine,
): Promise<DiagramImage> {
  const diagram = await drawDiagram(source, { view, width, show, unfolded, unmerged, isImage: true }, engine);
  const title = titleOf(diagram);
  const heading = paintHeading(
    [
      [title, { size: 16, bold: true }, 'text'],
      [caption?.moment ?? '', { size: 12 }, 'muted'],
      [caption?.sentence ?? diagram.sentence.lead + diagram.sentence.rest, { size: 12 }, 'text'],
    ],
    width,
  );
  const scale = Math.floor((1000 * width) / diagram.width) / 1000;
  const inImage = (y: number): number => heading.height + y * scale;
  const height = Math.ceil(inImage(diagram.height)) + gap;
  const { attributes, children } = imageOf(diagram);
  const image = element('svg', { ...attributes, width, height, viewBox: `0 0 ${width} ${height}` }, [
    element('title', {}, [title]),
    element('rect', { width, height, fill: lightTheme.canvas }),
    ...heading.texts,
    element('g', { transform: `translate(0 ${heading.height}) scale(${scale})` }, children),
  ]);
  return { title, image, spans: spansOf(diagram).map(([top, bottom]) => [inImage(top), inImage(bottom)]) };
}
