/** Requests for the diagrams of a design, and the notification that they may have changed. */

import type { Diagram, DiagramOptions, ViewName } from '../diagram/diagram';
import type { FindingDetails, Moment, ShapeDetails } from './panel';
import type { WireRange } from './wire';

export type { Diagram, DiagramOptions, ViewName } from '../diagram/diagram';

/** `hacluster/diagram`: the diagram of a view, in the colors of the panel. During a simulation it shows the current step. */
export interface DiagramParams extends DiagramOptions {
  readonly uri: string;
  /** Draw the readable part of a file with syntax errors. For panels that have no earlier diagram to keep. */
  readonly anyway?: true;
}

export type DiagramResult =
  | {
      readonly kind: 'diagram';
      readonly version: number;
      readonly diagram: Diagram;
      readonly moment: Moment | undefined;
    }
  | { readonly kind: 'unreadable'; readonly version: number; readonly line: number; readonly message: string }
  | { readonly kind: 'unknown' };

/** `hacluster/diagramText`: the content of an exported file. SVG has fixed light colors; Mermaid and DOT merge nothing. */
export interface DiagramTextParams extends DiagramOptions {
  readonly uri: string;
  readonly format: 'svg' | 'mermaid' | 'dot';
}
/** null: the design is not open. */
export type DiagramTextResult = string | null;

/** `hacluster/locate`: the current position of an element's declaration. `id` is the `element` of a shape. */
export interface LocateParams {
  readonly uri: string;
  readonly id: string;
}
export type LocateResult = { readonly uri: string; readonly range: WireRange } | null;

/** `hacluster/shapeAt`: the element of a view whose declaration contains the position, to be used as `selected`. */
export interface ShapeAtParams {
  readonly uri: string;
  readonly view: ViewName;
  readonly line: number;
  readonly character: number;
}
export type ShapeAtResult = string | null;

/** `hacluster/shapeDetails`: the content of a hover card. `id` is the `element` of a shape. */
export interface ShapeDetailsParams {
  readonly uri: string;
  readonly view: ViewName;
  readonly id: string;
}
/** A finding on the element of a shape, with its position and the title of the preferred fix. */
export interface ShapeFinding extends FindingDetails {
  readonly uri: string;
  readonly range: WireRange;
}
export interface ShapeDetailsAnswer extends ShapeDetails {
  readonly findings: readonly ShapeFinding[];
}
/** null: the design does not contain this element. */
export type ShapeDetailsResult = ShapeDetailsAnswer | null;

/** `hacluster/designChanged` (server to extension): the diagrams of these files may have changed. */
export interface DesignChangedParams {
  readonly uris: readonly string[];
}
