/** Measures the visible part of a scrolling element. */

import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';

/** The visible part of a scrolling element, in px. */
interface Viewport {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly top: number;
}

/** Returns the visible part of an element, updated at most once for each frame. */
export function useViewport(element: RefObject<HTMLElement | null>): Viewport {
  const [seen, setSeen] = useState<Viewport>({ width: 0, height: 0, left: 0, top: 0 });
  useEffect(() => {
    const here = element.current;
    if (!here) return undefined;
    let frame = 0;
    const look = (): void => {
      frame = 0;
      const { clientWidth: width, clientHeight: height, scrollLeft: left, scrollTop: top } = here;
      setSeen((last) =>
        last.width === width && last.height === height && last.left === left && last.top === top
          ? last
          : { width, height, left, top },
      );
    };
    const soon = (): void => {
      frame ||= requestAnimationFrame(look);
    };
    const observer = new ResizeObserver(soon);
    observer.observe(here);
    here.addEventListener('scroll', soon, { passive: true });
    look();
    return () => {
      observer.disconnect();
      here.removeEventListener('scroll', soon);
      cancelAnimationFrame(frame);
    };
  }, [element]);
  return seen;
}
