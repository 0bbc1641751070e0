/** The colors and patterns of the bars in a time line. */

import type { VNode } from 'preact';
import { stateLook, type StateLook } from '../../src/diagram/paint/states';
import { panelInk } from '../../src/diagram/paint/theme';

type Pattern = StateLook['glyph'] | 'starting';

/** Appearance of a bar in a state. States never differ only by color. */
interface BarLook {
  readonly pattern: Pattern;
  readonly fill: string;
  readonly stroke: string;
  readonly dashes: string | undefined;
  /** Whether text on it needs an outline to be readable. */
  readonly busy: boolean;
}

const tinted: ReadonlySet<Pattern> = new Set<Pattern>(['online', 'isolated']);
const dashes: Readonly<Partial<Record<Pattern, string>>> = { offline: '3 2', isolated: '5 3' };

/** Returns the pattern of a state. A guest operating system that starts has its own. */
function patternOf(state: string): Pattern {
  return state === 'starting' ? 'starting' : (stateLook(state)?.glyph ?? 'offline');
}

function fillOf(pattern: Pattern, ink: string): string {
  if (pattern === 'offline') return panelInk('canvas');
  if (tinted.has(pattern)) return `color-mix(in srgb, ${ink} var(--run-tint), ${panelInk('canvas')})`;
  return `url(#bar-${pattern})`;
}

export function barLook(state: string): BarLook {
  const pattern = patternOf(state);
  const ink = panelInk(stateLook(state)?.role ?? 'offline');
  const busy = !tinted.has(pattern) && pattern !== 'offline';
  return { pattern, fill: fillOf(pattern, ink), stroke: ink, dashes: dashes[pattern], busy };
}

const pending = panelInk('pending');
const failed = panelInk('failed');
const paused = panelInk('paused');
const background = (ink: string): string => `color-mix(in srgb, ${ink} var(--run-tint), ${panelInk('canvas')})`;

/** Defines the SVG patterns of bars. Each drawing needs them once. */
export function BarPatterns(): VNode {
  const units = 'userSpaceOnUse';
  return (
    <defs>
      <pattern id="bar-pending" width="6" height="6" patternUnits={units} patternTransform="rotate(45)">
        <rect width="6" height="6" fill={background(pending)} />
        <rect width="2" height="6" fill={pending} opacity="0.75" />
      </pattern>
      <pattern id="bar-failed" width="6" height="6" patternUnits={units}>
        <rect width="6" height="6" fill={background(failed)} />
        <path d="M0 0L6 6M6 0L0 6" stroke={failed} stroke-width="1.1" />
      </pattern>
      <pattern id="bar-starting" width="4" height="4" patternUnits={units}>
        <rect width="4" height="4" fill={panelInk('canvas')} />
        <rect width="4" height="1" fill={pending} opacity="0.8" />
      </pattern>
      <pattern id="bar-partial" width="1" height="1" patternContentUnits="objectBoundingBox">
        <rect width="1" height="1" fill={panelInk('canvas')} />
        <rect width="1" height="0.5" y="0.5" fill={pending} opacity="0.6" />
      </pattern>
      <pattern id="bar-paused" width="6" height="6" patternUnits={units}>
        <rect width="6" height="6" fill={background(paused)} />
        <rect width="1.5" height="6" fill={paused} />
      </pattern>
      <pattern id="bar-queued" width="5" height="5" patternUnits={units}>
        <rect width="5" height="5" fill={panelInk('canvas')} />
        <circle cx="2.5" cy="2.5" r="1" fill={panelInk('queued')} />
      </pattern>
    </defs>
  );
}
