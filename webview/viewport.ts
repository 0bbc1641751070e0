import { select } from 'd3-selection';
import { zoom, zoomIdentity, zoomTransform, type D3ZoomEvent, type ZoomTransform } from 'd3-zoom';
import type { ViewName } from '../src/diagram/scene';

const limits = { least: 0.05, most: 4, margin: 24, keyStep: 80, shown: 0.96 } as const;

/**
 * Smallest scale of each view when it first opens to fit the width. Names must be readable; in the storage view, also
 * file paths.
 */
export const readableFrom: Readonly<Record<ViewName, number>> = { dependencies: 0.5, storage: 0.7, placement: 0.8 };

/** Shapes around others. Their empty part says nothing, so it does not count as something in view. */
const frames: ReadonlySet<string | undefined> = new Set(['lane', 'container', 'host', 'bar']);

/** Scale of the diagram, and its offset in px. */
export interface Zoom {
  readonly k: number;
  readonly x: number;
  readonly y: number;
}

/** A part of a diagram that can be brought into view. */
export interface Target {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly form?: string;
}

interface Sized {
  readonly width: number;
  readonly height: number;
}

/**
 * The visible part of a diagram. It only moves when one of these functions is called. A new diagram does not move it.
 */
export interface Viewport {
  zoomBy(factor: number): void;
  fullSize(): void;
  /** Shows the whole diagram, at most at full size. */
  fit(picture: Sized): void;
  /** Shows the diagram from its top left corner. It fits the width, unless it would become unreadable. */
  fitWidth(picture: Sized): void;
  /**
   * Fits the diagram again like the last time. Returns false and does nothing if the view has been moved since then.
   */
  refit(): boolean;
  /**
   * Moves the diagram back if less than half of what fits is in the window, or no card, for example after a new layout.
   */
  keepInView(): void;
  pan(columns: number, rows: number): void;
  /** Moves a shape into view if it is not visible. */
  reveal(shape: Target): void;
  /** Fits the diagram again like the last time, unless the user has moved the view since then. */
  returnToFit(): void;
  /** Moves the first shape into view if none of them is visible. */
  revealOne(shapes: readonly Target[]): void;
  /** Shows a shape as large as possible, between two scales. */
  zoomTo(shape: Target, least: number, most: number): void;
  /** Moves a point of the diagram to the centre. */
  centre(x: number, y: number): void;
  restore(zoom: Zoom): void;
  destroy(): void;
}

/** The element that the diagram is drawn on. */
type Surface = HTMLElement | SVGSVGElement;

export interface ViewportOptions {
  readonly view: ViewName;
  /** Returns the current diagram. */
  readonly picture: () => Sized & { readonly shapes?: readonly Target[] };
  /**
   * Called when the view has moved. `gliding`: whether it should be animated, because a key, a button or a message
   * caused it.
   */
  readonly onMove: (zoom: Zoom, gliding: boolean) => void;
  /** Returns the smallest scale. A large diagram needs a smaller one, depending on the size of the window. */
  readonly least?: () => number;
}

/**
 * Makes a diagram movable: dragging and the wheel move it, Ctrl with the wheel or two fingers zoom. A fitted diagram is
 * fitted again when the size of the window changes.
 */
export function createViewport(target: Surface, options: ViewportOptions): Viewport {
  const { view, onMove, picture: present, least = () => limits.least } = options;
  const selection = select<Surface, unknown>(target);
  const size = (): Sized => ({ width: target.clientWidth, height: target.clientHeight });
  let wheeling = false;
  /** How the diagram was last fitted; undefined if the view has been moved since then. */
  let fitted: keyof typeof scaleFor | undefined;
  /** The same, if only `follow` has moved the view since then. */
  let fittedBefore: typeof fitted;
  const behaviour = zoom<Surface, unknown>()
    .extent(() => [
      [0, 0],
      [target.clientWidth, target.clientHeight],
    ])
    .scaleExtent([least(), limits.most])
    .clickDistance(4)
    .filter((event: Event) => !(event instanceof WheelEvent) && !(event instanceof MouseEvent && event.button !== 0))
    .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<Surface, unknown>) => {
      fitted = undefined;
      fittedBefore = undefined;
      onMove({ k: transform.k, x: transform.x, y: transform.y }, sourceEvent === null && !wheeling);
    });
  selection.call(behaviour).on('dblclick.zoom', null);

  const now = (): ZoomTransform => zoomTransform(target);
  const go = (transform: ZoomTransform): void => void selection.call((one) => behaviour.transform(one, transform));
  /** Moves the view without an order of the user. */
  const follow = (transform: ZoomTransform): void => {
    const how = fitted ?? fittedBefore;
    go(transform);
    fittedBefore = how;
  };
  const atOnce = (move: () => void): void => {
    wheeling = true;
    move();
    wheeling = false;
  };

  // Virtual machines are at the lower end of their hosts, so a placement must also fit the height.
  const isUpright = view === 'placement';
  const scaleFor = {
    width: (picture: Sized) => {
      const { width, height } = size();
      const all = Math.min(1, width / picture.width, isUpright ? height / picture.height : 1);
      return Math.max(readableFrom[view], all);
    },
    whole: (picture: Sized) =>
      Math.max(least(), Math.min(1, size().width / picture.width, size().height / picture.height)),
  } as const;
  const fit = (how: keyof typeof scaleFor, picture: Sized): void => {
    behaviour.scaleExtent([least(), limits.most]);
    go(zoomIdentity.scale(scaleFor[how](picture)));
    fitted = how;
  };

  const refit = (): boolean => {
    const how = fitted;
    if (how) atOnce(() => fit(how, present()));
    return how !== undefined;
  };
  /** Distance of a shape from the window, in px; 0 if part of the shape is visible. */
  const distanceTo = (shape: Target): number => {
    const { width, height } = size();
    const { k, x, y } = now();
    const beyond = (start: number, length: number, space: number): number =>
      Math.max(0, start - space, -start - length);
    return beyond(shape.x * k + x, shape.width * k, width) + beyond(shape.y * k + y, shape.height * k, height);
  };
  const keepInView = (): void => {
    const [available, all, { k, x, y }] = [size(), present(), now()];
    const nearest = (at: number, length: number, space: number): number => {
      const shown = Math.min(at + length, space) - Math.max(at, 0);
      if (shown >= Math.min(length, space) / 2) return at;
      return length <= space ? 0 : Math.min(0, Math.max(space - length, at));
    };
    const [left, top] = [nearest(x, all.width * k, available.width), nearest(y, all.height * k, available.height)];
    if (left !== x || top !== y) atOnce(() => follow(zoomIdentity.translate(left, top).scale(k)));
    const cards = (all.shapes ?? []).filter(({ form }) => !frames.has(form));
    const [first] = cards.sort((one, other) => distanceTo(one) - distanceTo(other));
    if (first && distanceTo(first) > 0) atOnce(() => reveal(first));
  };
  let { clientWidth: wide, clientHeight: high } = target;
  const resized = new ResizeObserver(() => {
    const { clientWidth, clientHeight } = target;
    const isSame = clientWidth === wide && (!isUpright || clientHeight === high);
    if (isSame || clientWidth === 0) return;
    [wide, high] = [clientWidth, clientHeight];
    if (!refit()) keepInView();
  });
  resized.observe(target);

  const wheel = (event: WheelEvent): void => {
    event.preventDefault();
    atOnce(() => {
      if (event.ctrlKey || event.metaKey) {
        const { left, top } = target.getBoundingClientRect();
        const factor = 2 ** (-event.deltaY * (event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 0.01 : 0.2));
        behaviour.scaleBy(selection, factor, [event.clientX - left, event.clientY - top]);
      } else {
        const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : limits.keyStep / 4;
        const [across, down] = event.shiftKey ? [event.deltaY, event.deltaX] : [event.deltaX, event.deltaY];
        behaviour.translateBy(selection, (-across * unit) / now().k, (-down * unit) / now().k);
      }
    });
  };
  const onWheel = (event: Event): void => {
    if (event instanceof WheelEvent) wheel(event);
  };
  target.addEventListener('wheel', onWheel, { passive: false });

  const isInView = (shape: Target): boolean => {
    const { width, height } = size();
    const { k, x, y } = now();
    const [left, top] = [shape.x * k + x, shape.y * k + y];
    return left >= 0 && top >= 0 && left + shape.width * k <= width && top + shape.height * k <= height;
  };
  const reveal = (shape: Target): void => {
    if (isInView(shape)) return;
    const { width, height } = size();
    const { k, x, y } = now();
    const left = shape.x * k + x;
    const top = shape.y * k + y;
    const right = left + shape.width * k;
    const bottom = top + shape.height * k;
    if (right > 0 && bottom > 0 && left < width && top < height && shape.form === 'container') return;
    const across =
      left < 0 || shape.width * k > width ? limits.margin - left : Math.min(0, width - limits.margin - right);
    const down =
      top < 0 || shape.height * k > height ? limits.margin - top : Math.min(0, height - limits.margin - bottom);
    follow(zoomIdentity.translate(x + across, y + down).scale(k));
  };

  return {
    zoomBy: (factor) => behaviour.scaleBy(selection, factor),
    fullSize: () => behaviour.scaleTo(selection, 1),
    fit: (picture) => fit('whole', picture),
    fitWidth: (picture) => fit('width', picture),
    refit,
    keepInView,
    returnToFit: () => {
      const how = fitted ?? fittedBefore;
      if (how) atOnce(() => fit(how, present()));
    },
    pan: (columns, rows) => {
      const { k } = now();
      behaviour.translateBy(selection, (-columns * limits.keyStep) / k, (-rows * limits.keyStep) / k);
    },
    reveal,
    revealOne: (shapes) => {
      const [first] = shapes;
      if (first && !shapes.some(isInView)) reveal(first);
    },
    zoomTo: (shape, smallest, largest) => {
      const { width, height } = size();
      const fits = Math.min(width / shape.width, height / shape.height) * limits.shown;
      const k = Math.min(largest, Math.max(smallest, fits));
      const placed = (available: number, length: number, start: number): number =>
        length * k <= available ? (available - length * k) / 2 - start * k : limits.margin / 2 - start * k;
      const x = placed(width, shape.width, shape.x);
      const y = placed(height, shape.height, shape.y);
      go(zoomIdentity.translate(x, y).scale(k));
    },
    centre: (x, y) => {
      const { width, height } = size();
      const { k } = now();
      go(zoomIdentity.translate(width / 2 - x * k, height / 2 - y * k).scale(k));
    },
    restore: ({ k, x, y }) => {
      atOnce(() => {
        go(zoomIdentity.translate(x, y).scale(k));
      });
      const ways = ['width', 'whole'] as const;
      if (x === 0 && y === 0) fitted = ways.find((how) => scaleFor[how](present()) === k);
    },
    destroy: () => {
      target.removeEventListener('wheel', onWheel);
      resized.disconnect();
      selection.on('.zoom', null);
    },
  };
}
