/** The table of the outages that differ between two runs. */

import type { VNode } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { panelInk } from '../../src/diagram/paint/theme';
import type { ComparedBar, ComparedOutage, RunDifference } from '../../src/protocol/branch';
import { formatDuration } from '../../src/diagram/labels';
import { axisOf, shrinkAxis, type Axis } from '../../src/diagram/timeline/axis';
import { useViewport } from '../shared/measure';
import { ticksOf } from '../../src/diagram/timeline/ticks';

const sizes = { head: 32, row: 24, bar: 12, least: 3 } as const;

const pending = panelInk('pending');
const failed = panelInk('failed');
const background = (ink: string): string => `color-mix(in srgb, ${ink} var(--run-tint), ${panelInk('canvas')})`;

/** Defines the SVG patterns of bars. Each drawing needs them once. */
function BarPatterns(): VNode {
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
    </defs>
  );
}

function Bar({ bar: { from_ms, to_ms }, axis }: { readonly bar: ComparedBar; readonly axis: Axis }): VNode {
  const left = axis.xOf(from_ms);
  const right = to_ms === null ? axis.width : axis.xOf(to_ms);
  const look = to_ms === null ? 'failed' : 'pending';
  return (
    <rect
      x={left + 0.5}
      y={(sizes.row - sizes.bar) / 2 + 0.5}
      width={Math.max(sizes.least, right - left - 1)}
      height={sizes.bar - 1}
      rx="2"
      fill={`url(#bar-${look})`}
      stroke={panelInk(look)}
    >
      <title>{`${formatDuration(from_ms)} to ${to_ms === null ? 'the end' : formatDuration(to_ms)}`}</title>
    </rect>
  );
}

interface BarsProps {
  readonly bars: readonly ComparedBar[];
  readonly axis: Axis;
  /** The compared time, in ms. */
  readonly now: number;
}

function Bars({ bars, axis, now }: BarsProps): VNode {
  return (
    <svg width={axis.width} height={sizes.row} aria-hidden="true">
      {ticksOf(axis).map(({ x }) => (
        <path key={x} d={`M${Math.round(x) + 0.5} 0V${sizes.row}`} stroke={panelInk('rule')} />
      ))}
      {bars.map((bar) => (
        <Bar key={bar.from_ms} bar={bar} axis={axis} />
      ))}
      <path d={`M${Math.round(axis.xOf(now)) + 0.5} 0V${sizes.row}`} stroke={panelInk('accent')} stroke-width="2" />
    </svg>
  );
}

interface AxisHeadProps {
  readonly axis: Axis;
  readonly width: number;
  /** Whether it defines the SVG patterns that all bars use. */
  readonly patterns: boolean;
}

function AxisHead({ axis, width, patterns }: AxisHeadProps): VNode {
  const ticks = ticksOf(axis).filter(({ x }) => x < width - 16);
  return (
    <svg class="axis" width={axis.width} height={sizes.head} aria-hidden="true">
      {patterns && <BarPatterns />}
      {ticks.map(({ x, word, opens }) => (
        <text key={x} x={opens ? x + 5 : x} y="20" text-anchor={opens || x < 16 ? 'start' : 'middle'}>
          {word}
        </text>
      ))}
    </svg>
  );
}

function times(outages: readonly ComparedOutage[], end_ms: number): readonly number[] {
  const all = outages.flatMap(({ own, other }) =>
    [...own.bars, ...other.bars].flatMap(({ from_ms, to_ms }) => [from_ms, to_ms ?? end_ms]),
  );
  return [0, ...all, end_ms].toSorted((left, right) => left - right);
}

interface OutagesProps {
  readonly difference: RunDifference;
  readonly time_ms: number;
  readonly names: { readonly own: string; readonly other: string };
}

/** The outages that differ between the runs, on the same time axis. */
export function BranchOutages({ difference, time_ms, names }: OutagesProps): VNode {
  const { outages, unlistedOutages, end_ms } = difference;
  const box = useRef<HTMLDivElement>(null);
  const { width } = useViewport(box);
  const axis = useMemo(
    () => shrinkAxis(axisOf({ times: times(outages, end_ms), folds: [], end_ms }, Math.max(0, width)), width),
    [outages, end_ms, width],
  );
  const side = (of: ComparedOutage['own']): VNode => (
    <>
      <td class="periods">
        <Bars bars={of.bars} axis={axis} now={time_ms} />
      </td>
      <td class="total">{of.total}</td>
    </>
  );
  return (
    <>
      <table class="different-outages">
        <colgroup>
          <col class="what" />
          <col class="periods" />
          <col class="total" />
          <col class="periods" />
          <col class="total" />
        </colgroup>
        <thead>
          <tr>
            <th scope="col">VM or service</th>
            <th scope="col" class="periods">
              <span class="unseen">{`When, ${names.own}`}</span>
              <div ref={box}>
                <AxisHead axis={axis} width={width} patterns />
              </div>
            </th>
            <th scope="col" class="total">
              {names.own}
            </th>
            <th scope="col" class="periods">
              <span class="unseen">{`When, ${names.other}`}</span>
              <AxisHead axis={axis} width={width} patterns={false} />
            </th>
            <th scope="col" class="total">
              {names.other}
            </th>
          </tr>
        </thead>
        <tbody>
          {outages.map((outage, index) => (
            // The index is the key, because a virtual machine and a service in it can have the same name.
            <tr key={index}>
              <th scope="row" title={outage.name}>
                {outage.name}
              </th>
              {side(outage.own)}
              {side(outage.other)}
            </tr>
          ))}
        </tbody>
      </table>
      {unlistedOutages > 0 && <p class="quiet">{`${unlistedOutages.toLocaleString('en')} more differ.`}</p>}
    </>
  );
}
