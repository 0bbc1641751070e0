/** The zoom of the diagram, in percent, and the two ways to change it. */

import { useRef } from 'preact/hooks';
import type { MenuItem } from '../shared/Menu';

export const zoomLevels: readonly number[] = [50, 67, 80, 90, 100, 110, 125, 150, 175, 200];

export type ZoomChange = 'in' | 'out' | 'reset';

export function zoomAfter(zoom: number, change: ZoomChange): number {
  return change === 'reset' ? 100 : (zoomLevels[zoomLevels.indexOf(zoom) + (change === 'in' ? 1 : -1)] ?? zoom);
}

/** The entries of the "…" menu that would change the zoom. */
export function zoomItems(zoom: number, onZoom: (change: ZoomChange) => void): readonly MenuItem[] {
  const labels = [
    ['in', 'Zoom In'],
    ['out', 'Zoom Out'],
    ['reset', `Reset Zoom (now ${zoom} %)`],
  ] as const;
  return labels
    .filter(([change]) => zoomAfter(zoom, change) !== zoom)
    .map(([change, label]) => [label, () => onZoom(change)]);
}

/** In px. One notch of a wheel is more; a touchpad sends many smaller distances. */
const wheelPerLevel = 30;

/** Returns the handler that zooms for Ctrl+wheel, which is also how browsers report a pinch. */
export function useWheelZoom(onZoom: (change: ZoomChange) => void): (event: WheelEvent) => void {
  const distance = useRef(0);
  return (event) => {
    if (!event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    distance.current += event.deltaY;
    if (Math.abs(distance.current) < wheelPerLevel) return;
    onZoom(distance.current < 0 ? 'in' : 'out');
    distance.current = 0;
  };
}
