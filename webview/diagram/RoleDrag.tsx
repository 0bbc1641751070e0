/** Dragging a role to another node or, in Storage, a virtual machine to another disk: the state of the drag, and its feedback. */

import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Box, Diagram, Shape } from '../../src/diagram/diagram';
import { ids } from '../../src/diagram/ids';
import { textWidth } from '../../src/diagram/paint/text';
import type { SendFromPanel } from './host';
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

function isTarget({ view }: Diagram, { kind, id }: Shape): boolean {
  return view === 'storage' ? id.startsWith(ids.disk('')) && !id.includes('>') : kind === 'node';
}

function targetAt(diagram: Diagram, point: Point): Shape | undefined {
  return diagram.shapes.find((shape) => isTarget(diagram, shape) && contains(shape, point));
}

function accepts(target: Shape, role: Shape): boolean {
  if (target.element === undefined) return false;
  if (target.kind === 'node') return role.moveTargets?.includes(target.element) === true;
  if (target.roleId !== undefined && target.roleId !== role.element) return false;
  return (
    target.kind !== 'witness' && target.kind !== 'passthrough' && !contains(target, role) && !contains(role, target)
  );
}

/** A simulation cannot move files. */
function canDrag({ view }: Diagram, { kind, locations, element, moveTargets }: Shape, isSimulating: boolean): boolean {
  return view === 'storage'
    ? kind === 'virtual_machine' && element !== undefined && locations !== undefined && !isSimulating
    : moveTargets !== undefined;
}

/** Returns the current drag, and the function that starts one when a pointer is pressed on a shape. Escape cancels a drag. */
export function useRoleDrag(
  diagram: Diagram,
  isSimulating: boolean,
  send: SendFromPanel,
): readonly [drag: RoleDrag | undefined, press: (event: PointerEvent, shape: Shape | undefined) => void] {
  const [drag, setDrag] = useState<RoleDrag>();
  const latest = useRef({ diagram, send });
  latest.current = { diagram, send };
  const listeners = useRef<AbortController>(null);
  useEffect(() => () => listeners.current?.abort(), []);

  const press = (down: PointerEvent, role: Shape | undefined): void => {
    const svg = down.currentTarget;
    if (!role || !canDrag(diagram, role, isSimulating) || down.button !== 0 || !(svg instanceof Element)) return;
    const pointOf = ({ clientX, clientY }: PointerEvent): Point => {
      const { left, top, width } = svg.getBoundingClientRect();
      const zoom = width / latest.current.diagram.width;
      return { x: (clientX - left) / zoom, y: (clientY - top) / zoom };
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
      const target = isDragging ? targetAt(latest.current.diagram, pointOf(event)) : undefined;
      if (!target || !accepts(target, role) || role.element === undefined) return;
      const [id, { kind, name }] = [role.element, target];
      latest.current.send(
        kind === 'node'
          ? { type: 'drop', id, node: name }
          : { type: 'dropOnDisk', id, disk: name, from: role.locations ?? [] },
      );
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

/** Outlines the nodes or disks that can take the role, and draws a card at the pointer. */
export function DragFeedback({ diagram, drag, isSimulating }: DragFeedbackProps): VNode {
  const { role, pointer } = drag;
  const hovered = targetAt(diagram, pointer);
  const onDisk =
    hovered && accepts(hovered, role) ? `Move its files to ${hovered.name}` : 'Drop it on a shared or free disk';
  const hint = diagram.view === 'storage' ? onDisk : describeDrop(drag, hovered, isSimulating);
  const width = 20 + Math.max(textWidth(role.name, { size: 12, bold: true }), textWidth(hint, { size: 11 }));
  const height = 40;
  const x = Math.max(2, Math.min(diagram.width - width - 2, pointer.x + 8));
  const y = Math.max(2, Math.min(diagram.height - height - 2, pointer.y + 12));
  const boxOf = (box: Box) => ({ x: box.x, y: box.y, width: box.width, height: box.height, rx: 7 });
  return (
    <g class="drag" aria-hidden="true">
      <rect class="origin" {...boxOf(role)} />
      {diagram.shapes
        .filter((shape) => isTarget(diagram, shape) && accepts(shape, role))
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
