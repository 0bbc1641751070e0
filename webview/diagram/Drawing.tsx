/** Shows the SVG that the server has drawn, and makes its shapes buttons for mouse, keyboard and screen reader. Each has the context menu of its element. */

import { h, type VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Diagram, Shape } from '../../src/diagram/diagram';
import type { Tree } from '../../src/diagram/paint/tree';
import { menuContext } from '../../src/protocol/element-menu';
import { renderDrawing } from '../shared/drawing';
import type { SendFromPanel } from './host';
import { shapeAfterKey } from './navigation';
import { DragFeedback, useRoleDrag } from './RoleDrag';
import type { PanelAction, PanelSelection } from './state';

function elementOf(id: string): SVGElement | null {
  return document.querySelector<SVGElement>(`.drawing [data-id="${CSS.escape(id)}"]`);
}

/** Scrolls a shape into view. */
export function scrollToShape(id: string): void {
  elementOf(id)?.scrollIntoView({ block: 'nearest' });
}

const move_ms = 400;

/** Lets the shapes that a step has moved glide to their new places. */
function useMotion(diagram: Diagram, step: number | undefined): void {
  const last = useRef({ diagram, step });
  useLayoutEffect(() => {
    const before = last.current;
    last.current = { diagram, step };
    const isStep = step !== undefined && before.step !== undefined && before.step !== step;
    if (!isStep || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    const places = new Map(before.diagram.shapes.map((shape) => [shape.id, shape]));
    for (const { id, x, y } of diagram.shapes) {
      const old = places.get(id);
      if (!old || (old.x === x && old.y === y)) continue;
      const translate = [`${old.x - x}px ${old.y - y}px`, '0 0'];
      elementOf(id)?.animate({ translate }, { duration: move_ms, easing: 'ease-in-out' });
    }
  }, [diagram]);
}

/** Only one shape is a tab stop; the arrow keys lead to the others. */
function asButton(
  tree: Tree,
  shape: Shape,
  isTabStop: boolean,
  selected: string | undefined,
  menu: string | undefined,
): Tree {
  const { accessibleName, toggle, element, state } = shape;
  const attributes = {
    ...tree.attributes,
    role: 'button',
    tabindex: isTabStop ? 0 : -1,
    'aria-label': accessibleName,
    'aria-expanded': toggle && String(toggle.unfolded),
    'aria-current': element !== undefined && element === selected ? 'true' : undefined,
    'data-state': state,
    'data-vscode-context': menu,
    class: shape.moveTargets && 'movable',
  };
  return { ...tree, attributes };
}

/** Opens the context menu at the title of a shape. Not every system does that for Shift+F10. */
function openMenu({ id }: Shape): void {
  const element = elementOf(id);
  if (!element) return;
  const { left, top } = element.getBoundingClientRect();
  const options = { bubbles: true, cancelable: true, clientX: left + 24, clientY: top + 20 };
  element.dispatchEvent(new MouseEvent('contextmenu', options));
}

/** Whether a shape is an application or role, which the Dependencies view can draw alone. */
export function canShowAlone({ element = '', kind }: Shape): boolean {
  return element !== '' && (kind === 'virtual_machine' || /^(application|group):/.test(element));
}

interface DrawingProps {
  readonly uri: string;
  readonly diagram: Diagram;
  readonly selection: PanelSelection | undefined;
  /** The step of the simulation that the diagram shows. */
  readonly step: number | undefined;
  readonly act: (action: PanelAction) => void;
  readonly send: SendFromPanel;
}

/** The diagram, with its selection, context menus and dragging. */
export function Drawing({ uri, diagram, selection, step, act, send }: DrawingProps): VNode {
  const { drawing, shapes, title, selected } = diagram;
  const isSimulating = step !== undefined;
  useMotion(diagram, step);
  useLayoutEffect(() => {
    const shape = shapes.find(({ element }) => element !== undefined && element === selected);
    // A selected application moves from its list into the graph.
    if (shape && (selection?.isPicked === false || shape.kind === 'application')) scrollToShape(shape.id);
  }, [selected]);
  const [drag, press] = useRoleDrag(diagram, isSimulating, send);
  const menuOf = ({ element, kind, state, findings, canForce }: Shape): string | undefined =>
    element === undefined ? undefined : menuContext(uri, { element, kind, state, findings, canForce }, isSimulating);
  const [focused, setFocused] = useState<string>();
  const byId = useMemo(() => new Map(shapes.map((shape) => [shape.id, shape])), [shapes]);
  const tabStop = byId.get(focused ?? '') ?? shapes[0];
  const children = useMemo(
    () =>
      drawing.children.map((child) => {
        if (typeof child === 'string') return child;
        const shape = byId.get(String(child.attributes['data-id']));
        if (shape) return renderDrawing(asButton(child, shape, shape === tabStop, selected, menuOf(shape)));
        return renderDrawing({ ...child, attributes: { ...child.attributes, 'aria-hidden': 'true' } });
      }),
    [drawing, tabStop],
  );
  const shapeOf = ({ target }: Event): Shape | undefined =>
    target instanceof Element ? byId.get(target.closest('[data-id]')?.getAttribute('data-id') ?? '') : undefined;

  const activate = (shape: Shape | undefined): void => {
    if (shape?.toggle) act({ type: 'toggle', id: shape.toggle.id });
    if (shape?.toggle && shape.element === undefined) return;
    act({ type: 'select', id: shape?.element });
  };
  const goToText = (shape: Shape | undefined): void => {
    if (shape?.element !== undefined) send({ type: 'reveal', id: shape.element });
  };
  // The first click of a double click can move the shapes, so the second one may hit another.
  const clicked = useRef<Shape | undefined>(undefined);
  const onClick = (event: MouseEvent): void => {
    const first = event.detail === 2 ? clicked.current : undefined;
    clicked.current = shapeOf(event);
    if (first?.element === undefined) activate(clicked.current);
    else if (diagram.view === 'dependencies' && canShowAlone(first)) act({ type: 'show', id: first.element });
    else goToText(first);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const shape = shapeOf(event);
    if (!shape || event.altKey) return;
    const next = shapeAfterKey(shapes, shape, event.key);
    if (next) elementOf(next.id)?.focus();
    else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) goToText(shape);
    else if (event.key === 'Enter' || event.key === ' ') activate(shape);
    else if (event.key === 'Escape') activate(undefined);
    else if (event.key === 'F10' && event.shiftKey) openMenu(shape);
    else return;
    event.preventDefault();
  };
  return h(
    'svg',
    {
      ...drawing.attributes,
      class: drag ? 'drawing dragging' : 'drawing',
      role: 'group',
      'aria-label': title,
      onClick,
      onPointerDown: (event: PointerEvent) => press(event, shapeOf(event)),
      onContextMenu: (event: MouseEvent) => act({ type: 'select', id: shapeOf(event)?.element }),
      onKeyDown,
      onKeyUp: (event: KeyboardEvent) => setFocused(shapeOf(event)?.id),
    },
    children,
    drag && <DragFeedback diagram={diagram} drag={drag} isSimulating={isSimulating} />,
  );
}
