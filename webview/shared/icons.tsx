/** The icons of the pages. */

import type { VNode } from 'preact';

const paths = {
  left: 'M10 4L6 8l4 4',
  right: 'M6 4l4 4-4 4',
  more: 'M3.5 8h.01M8 8h.01M12.5 8h.01',
  maximize: 'M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10',
  minus: 'M4 8h8',
  up: 'M4 10l4-4 4 4',
  down: 'M4 6l4 4 4-4',
  find: 'M11.5 7a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0zM10.5 10.5L14 14',
  zoomIn: 'M8 3v10M3 8h10',
  export: 'M8 10V2M5 4.5l3-2.7 3 2.7M2.5 9.5v4h11v-4',
  warning: 'M8 2l6.5 11.5h-13zM8 6.5v3.2M8 11.6h.01',
  error: 'M14.2 8A6.2 6.2 0 1 1 1.8 8a6.2 6.2 0 0 1 12.4 0zM5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4',
  present: 'M14.2 8A6.2 6.2 0 1 1 1.8 8a6.2 6.2 0 0 1 12.4 0zM5.2 8.2l2 2 3.6-4.2',
  administrator:
    'M14.2 8A6.2 6.2 0 1 1 1.8 8a6.2 6.2 0 0 1 12.4 0zM9.9 6.5a1.9 1.9 0 1 1-3.8 0 1.9 1.9 0 0 1 3.8 0zM4.3 12.8c.4-1.7 1.8-2.6 3.7-2.6s3.3.9 3.7 2.6',
  group:
    'M5.5 5.5h5v5h-5zM2 4V3a1 1 0 0 1 1-1h1M6.5 2h3M12 2h1a1 1 0 0 1 1 1v1M14 6.5v3M14 12v1a1 1 0 0 1-1 1h-1M9.5 14h-3M4 14H3a1 1 0 0 1-1-1v-1M2 9.5v-3',
  play: 'M4.5 2.5v11l9-5.5z',
  pause: 'M5 3v10M11 3v10',
  stop: 'M3.5 3.5h9v9h-9z',
  inject: 'M9 1.5L3.5 9H8l-1 5.5L12.5 7H8z',
  branch:
    'M5.7 3.5a1.7 1.7 0 1 1-3.4 0 1.7 1.7 0 0 1 3.4 0M5.7 12.5a1.7 1.7 0 1 1-3.4 0 1.7 1.7 0 0 1 3.4 0M13.7 5.5a1.7 1.7 0 1 1-3.4 0 1.7 1.7 0 0 1 3.4 0M4 5.2v5.6M12 7.2c0 2.5-4 2.3-7.3 3.7',
  again: 'M3 8a5 5 0 1 0 1.7-3.7M3 2v3h3',
  information: 'M14.2 8A6.2 6.2 0 1 1 1.8 8a6.2 6.2 0 0 1 12.4 0zM8 7.5v3.5M8 5.1h.01',
  check: 'M3 8.5l3.5 3.5L13 4.5',
  idea: 'M8 1.8a4.4 4.4 0 0 1 2.2 8.2V11.5H5.8V10A4.4 4.4 0 0 1 8 1.8zM6.3 13.8h3.4',
  close: 'M4 4l8 8M12 4l-8 8',
} as const;

export type IconName = keyof typeof paths;

interface IconProps {
  readonly name: IconName;
  readonly size?: number;
}

/** An icon. The text beside it or the name of its button explains it. */
export function Icon({ name, size = 16 }: IconProps): VNode {
  return (
    <svg class={`icon ${name}`} width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
