import type { LayoutEngine, LayoutGraph, Position } from '../../diagram/layout/engine';

/** Runs the layout engine, in this thread or in another one. */
export interface LayoutService extends LayoutEngine {
  dispose(): void;
}

/** Message to the layout worker. Its answer has the same `id`. */
export interface LayoutRequest {
  readonly id: number;
  readonly graph: LayoutGraph;
}
export type LayoutResponse =
  { readonly id: number; readonly positions: readonly Position[] } | { readonly id: number; readonly problem: string };
