/** The time line: a row of bars for each affected element. In the result, each row ends with its outage. */

import type { VNode } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { ShapeKind } from '../../src/diagram/diagram';
import { formatDuration } from '../../src/diagram/labels';
import { stateLook } from '../../src/diagram/paint/states';
import { textWidth } from '../../src/diagram/paint/text';
import type { RunView, TimelineRow } from '../../src/protocol/timeline';
import { KindIcon } from '../shared/drawing';
import { axisOf, shrinkAxis, type Axis } from '../shared/axis';
import { Icon } from '../shared/icons';
import { useViewport } from '../shared/measure';
import { ticksOf } from '../shared/ticks';

const font = { size: 11 } as const;

/** In px: the narrowest bar, so that a short outage is seen, and the space around a text. */
const sizes = { bar: 3, padding: 14 } as const;

function iconOf({ kind }: TimelineRow): ShapeKind {
  return kind === 'quorum' ? 'witness' : kind === 'rest' ? 'group' : kind;
}

/** Bars without duration are left out, and so are those that begin where a narrow one is drawn already. */
function barsOf({ bars }: TimelineRow, { times }: RunView, axis: Axis): readonly VNode[] {
  const timeOf = (step: number): number => times[step - 1] ?? 0;
  let drawn = 0;
  return bars.flatMap(({ step, state, text }, index) => {
    const next = bars[index + 1];
    if (next && timeOf(next.step) === timeOf(step)) return [];
    const start = axis.xOf(timeOf(step));
    const end = next ? axis.xOf(timeOf(next.step)) : axis.width;
    if (next && end <= drawn && (state === 'online' || start < drawn - sizes.bar)) return [];
    const left = Math.min(drawn, axis.width - sizes.bar);
    const width = Math.max(sizes.bar, end - left);
    drawn = left + width;
    const look = state === 'starting' ? state : (stateLook(state)?.glyph ?? 'offline');
    return (
      <span
        key={step}
        class={`bar ${look}`}
        style={{ left: `${left}px`, width: `${width - 1}px` }}
        title={`${text} from ${formatDuration(timeOf(step))}`}
      >
        {textWidth(text, font) + sizes.padding <= width && <span>{text}</span>}
      </span>
    );
  });
}

function Scale({ axis, now }: { readonly axis: Axis; readonly now: number | undefined }): VNode {
  const label = now === undefined ? '' : formatDuration(now);
  const width = textWidth(label, { ...font, bold: true }) + sizes.padding;
  const left = Math.max(0, Math.min(axis.width - width, axis.xOf(now ?? 0) - width / 2));
  const ticks = ticksOf(axis).flatMap(({ x, word, opens }) => {
    const own = textWidth(word, font);
    const start = opens ? x : x - own / 2;
    const isCovered = now !== undefined && start < left + width + 4 && start + own > left - 4;
    return isCovered || start + own > axis.width ? [] : [{ start, word }];
  });
  return (
    <>
      {ticks.map(({ start, word }) => (
        <span key={start} style={{ left: `${start}px` }}>
          {word}
        </span>
      ))}
      {now !== undefined && (
        <b class="now" style={{ left: `${left}px`, width: `${width}px` }}>
          {label}
        </b>
      )}
    </>
  );
}

interface TimelineProps {
  readonly view: RunView;
  readonly step: number;
  readonly time_ms: number;
  readonly goTo: (step: number) => void;
  readonly isResult: boolean;
  /** Leaves out the nodes and the roles that the run does not affect. */
  readonly onlyAffected: boolean;
}

/** The bars of a run, with a marker at the current step. */
export function Timeline({ view, step, time_ms, goTo, isResult, onlyAffected }: TimelineProps): VNode {
  const scale = useRef<HTMLDivElement>(null);
  const { width } = useViewport(scale);
  const axis = useMemo(() => shrinkAxis(axisOf(view, width), width), [view, width]);
  const [unfolded, setUnfolded] = useState<readonly TimelineRow[]>([]);
  const withMembers = (row: TimelineRow) => (unfolded.includes(row) ? [row, ...(row.members ?? [])] : [row]);
  const toggle = (row: TimelineRow): void =>
    setUnfolded(unfolded.includes(row) ? unfolded.filter((other) => other !== row) : [...unfolded, row]);
  const bars = useMemo(
    () => new Map(view.rows.flatMap(withMembers).map((row) => [row, barsOf(row, view, axis)])),
    [view, axis, unfolded],
  );
  const services = view.rows.filter(({ kind }) => kind !== 'node' && (isResult || kind !== 'rest'));
  const rows = (isResult || onlyAffected) && services.length > 0 ? services : view.rows;
  const now = isResult ? undefined : time_ms;
  const onClick = ({ clientX }: MouseEvent): void => {
    const clicked_ms = axis.timeAt(clientX - (scale.current?.getBoundingClientRect().left ?? 0));
    goTo(view.times.findLastIndex((time) => time <= clicked_ms) + 1);
  };
  return (
    <section class={isResult ? 'timeline outages' : 'timeline'} aria-label={isResult ? 'Outages' : 'Time line'}>
      <h2>
        {isResult && 'Outages'}
        <span class="unseen">{!isResult && 'Time line'}</span>
      </h2>
      <div class="scale" ref={scale} aria-hidden="true">
        {width > 0 && <Scale axis={axis} now={now} />}
      </div>
      <ul>
        {rows.flatMap(withMembers).map((row, index) => {
          const current = row.bars.findLast((bar) => bar.step <= step);
          return (
            <li key={index} data-state={current?.state}>
              {row.members ? (
                <button
                  type="button"
                  class="with-icon name"
                  aria-expanded={unfolded.includes(row)}
                  onClick={() => toggle(row)}
                >
                  <Icon name={unfolded.includes(row) ? 'down' : 'right'} />
                  {row.name}
                </button>
              ) : (
                <span class={rows.includes(row) ? 'with-icon name' : 'with-icon name member'}>
                  <KindIcon kind={iconOf(row)} />
                  {row.name}
                </span>
              )}
              <span class="unseen">{current?.text}</span>
              <span class="bars" aria-hidden="true" onClick={onClick}>
                {width > 0 && bars.get(row)}
                {axis.parts.map(
                  ({ fold, left, right }) =>
                    fold && <span key={left} class="fold" style={{ left: `${(left + right) / 2}px` }} />,
                )}
                {now !== undefined && <span class="playhead" style={{ left: `${axis.xOf(now)}px` }} />}
              </span>
              {isResult && (
                <span
                  class={`outage ${['online', 'not_tested'].includes(current?.state ?? '') ? '' : 'lasting'} ${row.outage === 'none' ? 'quiet' : ''}`}
                >
                  {row.mayLoseData && (
                    <span role="img" aria-label="may lose data" title="May lose data">
                      <Icon name="warning" size={12} />
                    </span>
                  )}
                  {row.outage}
                </span>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
