/** Arranges a diagram with the texts around it. The head, the drawer and the foot are always on the screen. */

import type { ComponentChildren, VNode } from 'preact';
import './diagram-column.css';

export interface ColumnParts {
  /** In px. A wider drawing scrolls sideways. */
  readonly width: number;
  readonly drawingWidth: number;
  readonly head: ComponentChildren;
  readonly drawing: ComponentChildren;
  /** The details of the selection. In the drawer, they take their space from what scrolls; otherwise they follow the drawing. */
  readonly details: ComponentChildren;
  readonly hasDrawer: boolean;
}

interface DiagramColumnProps extends ColumnParts {
  /** The time line and the phases of a run. */
  readonly foot?: ComponentChildren;
  /** What comes before the diagram, and scrolls with it. */
  readonly summary?: ComponentChildren;
  /** What follows the diagram. */
  readonly children: ComponentChildren;
}

export function DiagramColumn(props: DiagramColumnProps): VNode {
  const { width, drawingWidth, head, drawing, details, hasDrawer, foot, summary, children } = props;
  return (
    <main class="diagram-column" style={{ '--column-width': `${width}px` }}>
      <div>{head}</div>
      <div class={drawingWidth > width ? 'scroller sideways' : 'scroller'}>
        <div class="content" style={{ width: `${Math.max(width, drawingWidth)}px` }}>
          {summary}
          {drawing}
          <div class="below-diagram" tabIndex={-1}>
            {!hasDrawer && details}
            {children}
          </div>
        </div>
      </div>
      {hasDrawer && details}
      {foot}
    </main>
  );
}
