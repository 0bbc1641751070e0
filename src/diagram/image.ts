/** Draws a view as an image that stands alone, for *Export Diagram…*, the command line and the report. */

import { generator } from '../util/generator';
import type { Cluster } from '../model/cluster';
import { present } from '../util/arrays';
import { formatCount, paragraph as joinSentences } from '../util/text';
import type { Diagram, DiagramOptions, ImpactDiagram, Picture } from './diagram';
import { drawDiagram } from './draw';
import { defaultImageWidth } from './formats/pixels';
import type { LayoutEngine } from './layout/engine';
import { imageOf } from './paint/paint';
import { wrapText, type TextStyle } from './paint/text';
import { fonts, lightTheme, type ColorRole } from './paint/theme';
import { element, type Tree } from './paint/tree';
import type { FailurePreview, ImpactGraph } from './preview';
import { spansOf, type VerticalSpan } from './spans';
import { drawImpact } from './views/impact/impact';
import { margins, type DiagramSource } from './views/input';

/** What an image says about the run that it shows. */
export interface RunCaption {
  /** Which run, and when. */
  readonly moment: string;
  /** Takes the place of the sentence of the view, as it does in the panel. */
  readonly sentence: string;
}

interface ImageOptions extends Pick<
  DiagramOptions,
  'view' | 'show' | 'unfolded' | 'unmerged' | 'previewed' | 'isSummary'
> {
  /** In px. A diagram that cannot be laid out so narrow is scaled down. */
  readonly width?: number | undefined;
  readonly caption?: RunCaption | undefined;
  readonly preview?: FailurePreview | undefined;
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

/** A part of an image, which is painted below the one before it. */
type Section = (
  top: number,
  width: number,
) => { readonly parts: readonly Tree[]; readonly bottom: number; readonly spans?: readonly VerticalSpan[] };

function textSection(paragraphs: readonly Paragraph[]): Section {
  return (top, width) => {
    const parts: Tree[] = [];
    let y = top + gap;
    for (const [paragraph, style, color] of paragraphs.filter(([text]) => text !== '')) {
      const font = { 'font-size': style.size, 'font-weight': style.bold === true ? 600 : undefined };
      for (const line of wrapText(paragraph, width - 2 * margins.side, style)) {
        y += style.size + 7;
        parts.push(element('text', { x: margins.side, y, ...font, fill: lightTheme[color] }, [line]));
      }
    }
    return { parts, bottom: y + 2 * gap };
  };
}

function headingSection(title: string, sentence: string, moment = ''): Section {
  return textSection([
    [title, { size: 16, bold: true }, 'text'],
    [moment, { size: 12 }, 'muted'],
    [sentence, { size: 12 }, 'text'],
  ]);
}

function pictureSection(picture: Picture, margin = 0): Section {
  return (top, width) => {
    const scale = Math.floor((1000 * (width - 2 * margin)) / picture.width) / 1000;
    const inImage = (y: number): number => top + y * scale;
    return {
      parts: [element('g', { transform: `translate(${margin} ${top}) scale(${scale})` }, imageOf(picture).children)],
      bottom: Math.ceil(inImage(picture.height)),
      spans: spansOf(picture).map(([upper, lower]) => [inImage(upper), inImage(lower)]),
    };
  };
}

function impactSections({ picture, notes }: ImpactDiagram): readonly Section[] {
  return [
    ...present(picture && pictureSection(picture, margins.side)),
    textSection(notes.map(({ text }) => [text, { size: 12 }, 'text'])),
  ];
}

function imageOfSections(title: string, width: number, sections: readonly Section[]): DiagramImage {
  const painted: ReturnType<Section>[] = [];
  for (const section of sections) painted.push(section(painted.at(-1)?.bottom ?? 0, width));
  const height = (painted.at(-1)?.bottom ?? 0) + gap;
  const root = { xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox: `0 0 ${width} ${height}` };
  const image = element('svg', { ...root, 'data-generator': generator, role: 'img', 'font-family': fonts.file }, [
    element('title', {}, [title]),
    element('rect', { width, height, fill: lightTheme.canvas }),
    ...painted.flatMap(({ parts }) => parts),
  ]);
  return { title, image, spans: painted.flatMap(({ spans = [] }) => spans) };
}

/** Draws a view below its title and its sentence, without search or prompts. The impact graph of a preview comes before it. */
export async function drawImage(
  source: DiagramSource,
  { view, show, unfolded, unmerged, previewed, isSummary, preview, width = defaultImageWidth, caption }: ImageOptions,
  engine: LayoutEngine,
): Promise<DiagramImage> {
  const options = { view, width, show, unfolded, unmerged, previewed: preview && previewed, isSummary, isImage: true };
  const diagram = await drawDiagram(source, options, engine, preview);
  const title = titleOf(diagram);
  const errors = source.findings?.filter(({ severity }) => severity === 'error').length ?? 0;
  const { lead, rest } = diagram.sentence;
  const sentence = joinSentences(errors > 0 && `The design has ${formatCount(errors, 'error')}.`, lead + rest);
  return imageOfSections(title, width, [
    headingSection(title, caption?.sentence ?? sentence, caption?.moment),
    ...present(diagram.impact).flatMap(impactSections),
    pictureSection(diagram),
  ]);
}

/** Draws an impact graph alone. */
export async function drawImpactImage(
  cluster: Cluster,
  graph: ImpactGraph,
  { width = defaultImageWidth, unmerged }: Pick<ImageOptions, 'width' | 'unmerged'>,
  engine: LayoutEngine,
): Promise<DiagramImage> {
  const impact = await drawImpact(cluster, graph, { width: width - 2 * margins.side, unmerged, isImage: true }, engine);
  return imageOfSections(graph.title, width, [headingSection(graph.title, graph.headline), ...impactSections(impact)]);
}
