/** Dragging a role to another node: the state of the drag, and the feedback that is drawn over the diagram. */

import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Box, Diagram, Shape } from '../../src/diagram/diagram';
import { textWidth } from '../../src/diagram/paint/text';
import './drag.css';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Points are in px from the top left corner of the diagram. */
export interface RoleDrag {
  readonly role: Shape;
  readonly start: Point;
  readonly pointer: Point;
}

/** A shorter movement, in px, is a click. */
const dragThreshold = 5;

function contains({ x, y, width, height }: Box, point: Point): boolean {
  return point.x >= x && point.x <= x + width && point.y >= y && point.y <= y + height;
}

function nodeAt({ shapes }: Diagram, point: Point): Shape | undefined {
  return shapes.find((shape) => shape.kind === 'node' && contains(shape, point));
}

function accepts(node: Shape, role: Shape): boolean {
  return node.element !== undefined && role.moveTargets?.includes(node.element) === true;
}

/**
 * Returns the current drag, and the function that starts one when a pointer is pressed on a shape. Escape cancels a drag.
 * `onDrop` is only called for a node that can take the role.
 */
export function useRoleDrag(
  diagram: Diagram,
  onDrop: (role: Shape, node: Shape) => void,
): readonly [drag: RoleDrag | undefined, press: (event: PointerEvent, shape: Shape | undefined) => void] {
  const [drag, setDrag] = useState<RoleDrag>();
  const latest = useRef({ diagram, onDrop });
  latest.current = { diagram, onDrop };
  const listeners = useRef<AbortController>(null);
  useEffect(() => () => listeners.current?.abort(), []);

  const press = (down: PointerEvent, role: Shape | undefined): void => {
    const svg = down.currentTarget;
    if (!role?.moveTargets || down.button !== 0 || !(svg instanceof Element)) return;
    const pointOf = ({ clientX, clientY }: PointerEvent): Point => {
      const { left, top } = svg.getBoundingClientRect();
      return { x: clientX - left, y: clientY - top };
    };
    const start = pointOf(down);
    let isDragging = false;
    listeners.current?.abort();
    const controller = (listeners.current = new AbortController());
    const { signal } = controller;
    const end = (): void => {
      controller.abort();
      setDrag(undefined);
    };
    const onMove = (event: PointerEvent): void => {
      const pointer = pointOf(event);
      isDragging ||= Math.hypot(pointer.x - start.x, pointer.y - start.y) >= dragThreshold;
      if (!isDragging) return;
      // The capture also reports a release outside the panel.
      svg.setPointerCapture(event.pointerId);
      setDrag({ role, start, pointer });
    };
    const onUp = (event: PointerEvent): void => {
      end();
      const node = isDragging ? nodeAt(latest.current.diagram, pointOf(event)) : undefined;
      if (node && accepts(node, role)) latest.current.onDrop(role, node);
    };
    window.addEventListener('pointermove', onMove, { signal });
    window.addEventListener('pointerup', onUp, { signal });
    window.addEventListener('pointercancel', end, { signal });
    window.addEventListener('keydown', ({ key }) => key === 'Escape' && end(), { signal });
  };
  return [drag, press];
}

/** Says what a release of the pointer would do. */
function describeDrop({ role, start }: RoleDrag, node: Shape | undefined, isSimulating: boolean): string {
  if (role.moveTargets?.length === 0) return 'No other node can take it';
  if (!node || contains(node, start)) return 'Drop it on another node';
  if (node.element === undefined) return 'Unfold these nodes first';
  if (accepts(node, role)) return isSimulating ? `Move to ${node.name}` : `Make ${node.name} the owner`;
  return node.state === 'up' ? `${node.name} is not a possible owner` : `${node.name} is ${node.state ?? 'down'}`;
}

interface DragFeedbackProps {
  readonly diagram: Diagram;
  readonly drag: RoleDrag;
  readonly isSimulating: boolean;
}

/** Outlines the nodes that can take the role, and draws a card at the pointer. */
export function DragFeedback({ diagram, drag, isSimulating }: DragFeedbackProps): VNode {
  const { role, pointer } = drag;
  const hovered = nodeAt(diagram, pointer);
  const hint = describeDrop(drag, hovered, isSimulating);
  const width = 20 + Math.max(textWidth(role.name, { size: 12, bold: true }), textWidth(hint, { size: 11 }));
  const height = 40;
  const x = Math.max(2, Math.min(diagram.width - width - 2, pointer.x + 8));
  const y = Math.max(2, Math.min(diagram.height - height - 2, pointer.y + 12));
  const boxOf = (box: Box) => ({ x: box.x, y: box.y, width: box.width, height: box.height, rx: 7 });
  return (
    <g class="drag" aria-hidden="true">
      <rect class="origin" {...boxOf(role)} />
      {diagram.shapes
        .filter((shape) => shape.kind === 'node' && accepts(shape, role))
        .map((node) => (
          <rect key={node.id} class={node === hovered ? 'target hovered' : 'target'} {...boxOf(node)} />
        ))}
      <g class={hovered && accepts(hovered, role) ? 'card accepted' : 'card'} transform={`translate(${x} ${y})`}>
        <rect width={width} height={height} rx={6} />
        <text x={10} y={17}>
          {role.name}
        </text>
        <text class="hint" x={10} y={32}>
          {hint}
        </text>
      </g>
    </g>
  );
}
