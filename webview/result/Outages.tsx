import type { VNode } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { panelInk } from '../../src/diagram/paint/theme';
import type { ResultBar, ResultOutage, ResultView } from '../../src/protocol/result';
import { sayDuration } from '../../src/diagram/words';
import { axisOf, within, type Axis } from '../simulation/axis';
import { BarPatterns, BarSample, barLook } from '../simulation/looks';
import { useSeen } from '../simulation/measure';
import { endsOnAxis, foldWord, ticksOf } from '../simulation/ticks';

const sizes = { head: 32, row: 32, bar: 16, least: 3 } as const;

/** The two kinds of outage, with the state whose look they have. */
const kinds = {
  waiting: { state: 'failed', text: 'waiting for memory' },
  moving: { state: 'pending', text: 'failing over' },
} as const;

function kindOf({ waiting }: ResultBar): (typeof kinds)[keyof typeof kinds] {
  return waiting ? kinds.waiting : kinds.moving;
}

/** Explains the kinds of bars that the table has. */
export function OutageLegend({ outages }: Pick<ResultView, 'outages'>): VNode | null {
  const drawn = new Set(outages.flatMap(({ bars }) => bars.map(kindOf)));
  const shown = Object.values(kinds).filter((kind) => drawn.has(kind));
  if (shown.length === 0) return null;
  return (
    <ul class="key" aria-label="Legend">
      {shown.map(({ state, text }) => (
        <li key={state}>
          <BarSample state={state} />
          {text}
        </li>
      ))}
    </ul>
  );
}

function OutageBar({
  bar,
  axis,
  name,
}: {
  readonly bar: ResultBar;
  readonly axis: Axis;
  readonly name: string;
}): VNode {
  const { from_ms, to_ms, waiting } = bar;
  const left = axis.xOf(from_ms);
  const right = to_ms === null ? axis.width : axis.xOf(to_ms);
  const { fill, stroke } = barLook(kindOf(bar).state);
  const until = to_ms === null ? 'the end' : sayDuration(to_ms);
  return (
    <rect
      x={left + 0.5}
      y={(sizes.row - sizes.bar) / 2 + 0.5}
      width={Math.max(sizes.least, right - left - 1)}
      height={sizes.bar - 1}
      rx="2"
      fill={fill}
      stroke={stroke}
    >
      <title>{`${name}: ${waiting ? 'waits for memory' : 'down'}, ${sayDuration(from_ms)} to ${until}`}</title>
    </rect>
  );
}

function AxisHead({ axis }: { readonly axis: Axis }): VNode {
  return (
    <svg class="axis" width={axis.width} height={sizes.head} aria-hidden="true">
      <BarPatterns />
      {ticksOf(axis)
        .filter((tick) => endsOnAxis(tick, axis))
        .map(({ x, word, opens }) => (
          <text key={x} x={opens ? x + 5 : x} y="20" text-anchor={opens ? 'start' : 'middle'}>
            {word}
          </text>
        ))}
    </svg>
  );
}

/** Lines of the axis through a row, and where it leaves time out. */
function RowGround({ axis }: { readonly axis: Axis }): VNode {
  return (
    <g>
      {ticksOf(axis).map(({ x }) => (
        <path key={x} d={`M${Math.round(x) + 0.5} 0V${sizes.row}`} stroke={panelInk('rule')} />
      ))}
      {axis.parts
        .filter(({ fold }) => fold)
        .map(({ left, right, from_ms, to_ms }) => {
          const middle = (left + right) / 2;
          return (
            <g key={left} fill="none" stroke={panelInk('faint')}>
              <title>{`${foldWord(to_ms - from_ms)} omitted`}</title>
              <rect x={left} width={right - left} height={sizes.row} fill={panelInk('canvas')} stroke="none" />
              <path d={`M${middle - 7} 0l4 8-8 8 8 8-4 8`} />
              <path d={`M${middle + 5} 0l4 8-8 8 8 8-4 8`} />
            </g>
          );
        })}
    </g>
  );
}

function times({ outages, end_ms }: ResultView): readonly number[] {
  const all = outages.flatMap(({ bars }) => bars.flatMap(({ from_ms, to_ms }) => [from_ms, to_ms ?? end_ms]));
  return [0, ...all].toSorted((one, other) => one - other);
}

function Row({ outage, axis }: { readonly outage: ResultOutage; readonly axis: Axis }): VNode {
  const { name, memory, bars, total, why } = outage;
  return (
    <tr>
      <th scope="row" title={name}>
        {name}
      </th>
      <td class="quiet">{memory}</td>
      <td class="bars">
        <svg width={axis.width} height={sizes.row} aria-hidden="true">
          <RowGround axis={axis} />
          {bars.map((bar) => (
            <OutageBar key={bar.from_ms} bar={bar} axis={axis} name={name} />
          ))}
        </svg>
      </td>
      <td class="total">{total}</td>
      <td class="why">{why}</td>
    </tr>
  );
}

/** The table of outages: the element, when it was down, for how long, and the result. */
export function Outages({ result }: { readonly result: ResultView }): VNode {
  const box = useRef<HTMLDivElement>(null);
  const { width } = useSeen(box);
  const axis = useMemo(() => {
    const { folds, end_ms } = result;
    const room = Math.max(0, width);
    return within(axisOf({ times: times(result), folds, end_ms }, room), room);
  }, [result, width]);
  const { outages, unharmed, unlisted } = result;
  if (outages.length === 0) return <p class="quiet">There were no outages.</p>;
  return (
    <>
      <table class="outages">
        <thead>
          <tr>
            <th scope="col" colSpan={2}>
              <span class="unseen">Name and memory</span>
            </th>
            <th scope="col" class="bars">
              <span class="unseen">When</span>
              <div ref={box}>
                <AxisHead axis={axis} />
              </div>
            </th>
            <th scope="col">Outage</th>
            <th scope="col">Result</th>
          </tr>
        </thead>
        <tbody>
          {outages.map((outage) => (
            <Row key={`${outage.kind} ${outage.name}`} outage={outage} axis={axis} />
          ))}
        </tbody>
      </table>
      {unlisted > 0 && <p class="quiet">{`${unlisted.toLocaleString('en')} more had a shorter outage.`}</p>}
      {unharmed > 0 && (
        <p class="quiet">{`${unharmed.toLocaleString('en')} virtual machine${unharmed === 1 ? '' : 's'} had no outage.`}</p>
      )}
    </>
  );
}
