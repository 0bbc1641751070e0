/** Shows the SVG that the server has drawn, and makes its shapes buttons for mouse, keyboard and screen reader. */

import { h, type VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Diagram, Shape } from '../../src/diagram/diagram';
import type { Tree } from '../../src/diagram/paint/tree';
import { draw } from '../shared/drawing';
import type { Send } from './host';
import { shapeAfterKey } from './navigation';
import type { Action } from './state';

function elementOf(id: string): SVGElement | null {
  return document.querySelector<SVGElement>(`.drawing [data-id="${CSS.escape(id)}"]`);
}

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
function asButton(tree: Tree, shape: Shape, isTabStop: boolean, selected: string | undefined): Tree {
  const { accessibleName, toggle, element, state } = shape;
  const attributes = {
    ...tree.attributes,
    role: 'button',
    tabindex: isTabStop ? 0 : -1,
    'aria-label': accessibleName,
    'aria-expanded': toggle && String(toggle.unfolded),
    'aria-current': element !== undefined && element === selected ? 'true' : undefined,
    'data-state': state,
  };
  return { ...tree, attributes };
}

interface DrawingProps {
  readonly diagram: Diagram;
  readonly selected: string | undefined;
  /** The step of the simulation that the diagram shows. */
  readonly step: number | undefined;
  readonly act: (action: Action) => void;
  readonly send: Send;
}

export function Drawing({ diagram, selected, step, act, send }: DrawingProps): VNode {
  const { drawing, shapes, title } = diagram;
  useMotion(diagram, step);
  const [focused, setFocused] = useState<string>();
  const byId = useMemo(() => new Map(shapes.map((shape) => [shape.id, shape])), [shapes]);
  const tabStop = byId.get(focused ?? '') ?? shapes[0];
  const children = useMemo(
    () =>
      drawing.children.map((child) => {
        if (typeof child === 'string') return child;
        const shape = byId.get(String(child.attributes['data-id']));
        if (shape) return draw(asButton(child, shape, shape === tabStop, selected));
        return draw({ ...child, attributes: { ...child.attributes, 'aria-hidden': 'true' } });
      }),
    [drawing, tabStop, selected],
  );
  const shapeOf = ({ target }: Event): Shape | undefined =>
    target instanceof Element ? byId.get(target.closest('[data-id]')?.getAttribute('data-id') ?? '') : undefined;

  const activate = (shape: Shape | undefined): void => {
    if (shape?.toggle) act({ type: 'toggle', id: shape.toggle.id });
    if (shape?.toggle && shape.element === undefined) return;
    act({ type: 'select', id: shape?.element });
    if (shape?.element !== undefined) send({ type: 'reveal', id: shape.element, focus: false });
  };
  const goToText = (shape: Shape | undefined): void => {
    if (shape?.element !== undefined) send({ type: 'reveal', id: shape.element, focus: true });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const shape = shapeOf(event);
    if (!shape || event.altKey) return;
    const next = shapeAfterKey(shapes, shape, event.key);
    if (next) elementOf(next.id)?.focus();
    else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) goToText(shape);
    else if (event.key === 'Enter' || event.key === ' ') activate(shape);
    else if (event.key === 'Escape') activate(undefined);
    else return;
    event.preventDefault();
  };
  return h(
    'svg',
    {
      ...drawing.attributes,
      class: 'drawing',
      role: 'group',
      'aria-label': title,
      onClick: (event: MouseEvent) => activate(shapeOf(event)),
      onDblClick: (event: MouseEvent) => goToText(shapeOf(event)),
      onKeyDown,
      onKeyUp: (event: KeyboardEvent) => setFocused(shapeOf(event)?.id),
    },
    children,
  );
}
