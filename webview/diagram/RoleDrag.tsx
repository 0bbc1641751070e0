/** Dragging a role to another node or, in Storage, a virtual machine to another disk or cell: the state of the drag, and its feedback. */

import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Box, Diagram, Shape } from '../../src/diagram/diagram';
import { ids } from '../../src/diagram/ids';
import { textWidth } from '../../src/diagram/paint/text';
import type { SendFromPanel } from './host';
import { trackDrag } from './pointer-drag';
import { isInHeader } from './scroll-targets';
import type { DiagramScrolling } from './scrolling';
import './drag.css';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Points are in px from the top left corner of the diagram. */
export interface RoleDrag {
  readonly role: Shape;
  readonly pointer: Point;
  /** Where the header is, which stays on the screen while the diagram scrolls. */
  readonly headerTop: number;
}

function contains({ x, y, width, height }: Box, point: Point): boolean {
  return point.x >= x && point.x <= x + width && point.y >= y && point.y <= y + height;
}

/** A node, a disk, or the cell of both. */
interface DropTarget extends Box {
  readonly node?: Shape | undefined;
  /** undefined if the files stay where they are. */
  readonly disk?: Shape | undefined;
}

function isOtherDisk(shape: Shape, role: Shape): boolean {
  const { id, kind, roleId = role.element } = shape;
  if (!id.startsWith(ids.disk('')) || id.includes('>') || roleId !== role.element) return false;
  return kind !== 'witness' && kind !== 'passthrough' && !contains(shape, role) && !contains(role, shape);
}

function accepts({ node, disk }: DropTarget, { owner, moveTargets }: Shape): boolean {
  if (!node || node.name === owner) return disk !== undefined;
  // A virtual machine in no role can have any host.
  return node.element !== undefined && (moveTargets?.includes(node.element) ?? true);
}

/** A simulation cannot move files. */
function canMoveFiles({ kind, locations, element }: Shape, isSimulating: boolean): boolean {
  return kind === 'virtual_machine' && element !== undefined && locations !== undefined && !isSimulating;
}

export function canDrag(shape: Shape, isSimulating: boolean): boolean {
  return shape.moveTargets !== undefined || canMoveFiles(shape, isSimulating);
}

/** Returns the cells of a row in Storage. Its columns have the same width. */
function cellsOf(row: Shape, nodes: readonly Shape[], disk: Shape | undefined): readonly DropTarget[] {
  const { cells } = row;
  const width = row.width / nodes.length;
  if (!cells) return [];
  return nodes.map((node, at) => ({
    x: row.x + at * width,
    y: row.y + cells.y,
    width,
    height: cells.height,
    node,
    disk,
  }));
}

/** Returns the nodes, and the cells and disks that can take the files. Those that cover others come first. */
function targetsOf(diagram: Diagram, { role, headerTop }: RoleDrag, isSimulating: boolean): readonly DropTarget[] {
  const { shapes, headerHeight = 0 } = diagram;
  const allNodes = shapes.filter(({ kind }) => kind === 'node');
  const nodes = role.moveTargets ? allNodes : [];
  const disks = canMoveFiles(role, isSimulating) ? shapes.filter((shape) => isOtherDisk(shape, role)) : [];
  const cells = [
    ...shapes.filter((shape) => contains(shape, role)).flatMap((row) => cellsOf(row, allNodes, undefined)),
    ...disks.flatMap((disk) => cellsOf(disk, allNodes, disk)),
  ];
  const inHeader = nodes
    .filter((node) => isInHeader(diagram, node))
    .map((node) => ({ ...node, y: node.y + headerTop, node }));
  const titles = disks.map((disk) => ({ ...disk, height: disk.cells?.y ?? disk.height, disk }));
  const belowHeader = [...cells, ...titles, ...nodes.map((node) => ({ ...node, node }))].map((target) => {
    const y = Math.max(target.y, headerTop + headerHeight);
    return { ...target, y, height: target.y + target.height - y };
  });
  return [...inHeader, ...belowHeader.filter(({ height }) => height > 0)];
}

/** Returns the current drag, and the function that starts one when a pointer is pressed on a role. */
export function useRoleDrag(
  diagram: Diagram,
  isSimulating: boolean,
  scrolling: DiagramScrolling,
  send: SendFromPanel,
): readonly [drag: RoleDrag | undefined, press: (event: PointerEvent, drawing: Element, role: Shape) => void] {
  const [drag, setDrag] = useState<RoleDrag>();
  const latest = useRef(diagram);
  latest.current = diagram;

  const drop = (dropped: RoleDrag): void => {
    const { role, pointer } = dropped;
    const target = targetsOf(latest.current, dropped, isSimulating).find((shape) => contains(shape, pointer));
    const id = role.element;
    if (!target || !accepts(target, role) || id === undefined) return;
    scrolling.stayFor(id);
    const node = target.node?.name === role.owner ? undefined : target.node?.name;
    if (target.disk) send({ type: 'dropOnDisk', id, disk: target.disk.name, from: role.locations ?? [], node });
    else if (node !== undefined) send({ type: 'drop', id, node });
  };
  const press = (down: PointerEvent, drawing: Element, role: Shape): void => {
    const dragAt = ({ clientX, clientY }: PointerEvent): RoleDrag => {
      const { left, top, width } = drawing.getBoundingClientRect();
      const header = drawing.querySelector('.header')?.getBoundingClientRect().top ?? top;
      const zoom = width / latest.current.width;
      return {
        role,
        pointer: { x: (clientX - left) / zoom, y: (clientY - top) / zoom },
        headerTop: (header - top) / zoom,
      };
    };
    trackDrag(down, drawing, {
      onMove: (event) => setDrag(dragAt(event)),
      onEnd: (event) => {
        setDrag(undefined);
        if (event) drop(dragAt(event));
      },
    });
  };
  return [drag, press];
}

function describeTargets(role: Shape, isSimulating: boolean): string {
  const hasNodes = (role.moveTargets ?? []).length > 0;
  if (!canMoveFiles(role, isSimulating)) return hasNodes ? 'Drop it on another node' : 'No other node can take it';
  return hasNodes ? 'Drop it on another node, or a shared or free disk' : 'Drop it on a shared or free disk';
}

/** Says what a release of the pointer would do. */
function describeDrop(role: Shape, target: DropTarget | undefined, isSimulating: boolean): string {
  if (!target?.node || target.node.name === role.owner)
    return target?.disk ? `Move its files to ${target.disk.name}` : describeTargets(role, isSimulating);
  const { name, element, state = 'up' } = target.node;
  if (element === undefined) return 'Unfold these nodes first';
  if (!accepts(target, role)) return state === 'up' ? `${name} is not a possible owner` : `${name} is ${state}`;
  if (target.disk) return `Move it to ${name}, and its files to ${target.disk.name}`;
  return isSimulating ? `Move to ${name}` : `Make ${name} the owner`;
}

interface DragFeedbackProps {
  readonly diagram: Diagram;
  readonly drag: RoleDrag;
  readonly isSimulating: boolean;
}

/** Outlines the nodes, disks and cells that can take the role, and draws a card at the pointer. */
export function DragFeedback({ diagram, drag, isSimulating }: DragFeedbackProps): VNode {
  const { role, pointer } = drag;
  const targets = targetsOf(diagram, drag, isSimulating);
  const hovered = targets.find((shape) => contains(shape, pointer));
  const hint = describeDrop(role, hovered, isSimulating);
  const width = 20 + Math.max(textWidth(role.name, { size: 12, bold: true }), textWidth(hint, { size: 11 }));
  const height = 40;
  const x = Math.max(2, Math.min(diagram.width - width - 2, pointer.x + 8));
  const y = Math.max(2, Math.min(diagram.height - height - 2, pointer.y + 12));
  const boxOf = (box: Box) => ({ x: box.x, y: box.y, width: box.width, height: box.height, rx: 7 });
  return (
    <g class="drag" aria-hidden="true">
      <rect class="origin" {...boxOf(role)} />
      {targets
        .filter((shape) => accepts(shape, role))
        .map((target, index) => (
          <rect key={index} class={target === hovered ? 'target hovered' : 'target'} {...boxOf(target)} />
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
