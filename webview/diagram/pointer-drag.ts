/** Tells a drag from a click, and scrolls the diagram when its background is dragged. */

/** A shorter movement, in px, is a click. */
const dragThreshold = 5;

interface DragHandlers {
  readonly onMove: (event: PointerEvent) => void;
  /** Without an event, the drag was canceled. */
  readonly onEnd?: (event?: PointerEvent) => void;
}

/** Follows a pressed pointer until it is released. Escape cancels a drag, and a drag ends without a click. */
export function trackDrag(down: PointerEvent, drawing: Element, { onMove, onEnd }: DragHandlers): void {
  const listeners = new AbortController();
  const options = { signal: listeners.signal, capture: true };
  let phase: 'pressed' | 'dragging' | 'ended' = 'pressed';
  const end = (event?: PointerEvent): void => {
    if (phase === 'dragging') onEnd?.(drawing.isConnected ? event : undefined);
    phase = 'ended';
  };
  const move = (event: PointerEvent): void => {
    const distance = Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY);
    if (phase === 'pressed' && distance >= dragThreshold && drawing.isConnected) {
      phase = 'dragging';
      // The capture also reports a release outside the panel.
      drawing.setPointerCapture(event.pointerId);
      window.addEventListener('click', (click) => click.stopPropagation(), { ...options, once: true });
    }
    if (phase === 'dragging') onMove(event);
  };
  const release = (event: PointerEvent): void => {
    end(event.type === 'pointerup' ? event : undefined);
    // The click follows the release.
    setTimeout(() => listeners.abort());
  };
  const cancel = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || phase !== 'dragging') return;
    event.preventDefault();
    end();
  };
  window.addEventListener('pointermove', move, options);
  window.addEventListener('pointerup', release, options);
  window.addEventListener('pointercancel', release, options);
  window.addEventListener('keydown', cancel, { ...options, capture: true });
}

/** A finger scrolls by itself. */
export function scrollByDrag(down: PointerEvent, drawing: Element): void {
  const scroller = drawing.closest('.scroller');
  if (!scroller || down.pointerType === 'touch') return;
  const left = scroller.scrollLeft + down.clientX;
  const top = scroller.scrollTop + down.clientY;
  trackDrag(down, drawing, { onMove: ({ clientX, clientY }) => scroller.scrollTo(left - clientX, top - clientY) });
}
