/** A double click on a shape. Its first click moves the shapes and opens the details, so the second can hit anything. */

import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Shape } from '../../src/diagram/diagram';

/** Returns the function to call for a first click. */
export function useDoubleClick(onDoubleClick: (shape: Shape) => void): (shape: Shape) => void {
  const clicked = useRef<Shape | undefined>(undefined);
  useLayoutEffect(() => {
    const onClick = (event: MouseEvent): void => {
      const shape = clicked.current;
      clicked.current = undefined;
      if (!shape || event.detail !== 2) return;
      event.stopPropagation();
      onDoubleClick(shape);
    };
    window.addEventListener('click', onClick, true);
    return () => window.removeEventListener('click', onClick, true);
  }, [onDoubleClick]);
  return (shape) => {
    clicked.current = shape;
  };
}
