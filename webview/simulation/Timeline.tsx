/** The time line: a row of bars for each affected element. In the result, each row ends with its outage. */

import type { VNode } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { ShapeKind } from '../../src/diagram/diagram';
import { parseId } from '../../src/diagram/ids';
import { placeBars, placeScale } from '../../src/diagram/timeline/bars';
import type { RunView, TimelineRow } from '../../src/protocol/timeline';
import { KindIcon } from '../shared/drawing';
import { axisOf, shrinkAxis, type Axis } from '../../src/diagram/timeline/axis';
import { Icon } from '../shared/icons';
import { useViewport } from '../shared/measure';

function iconOf({ kind }: TimelineRow): ShapeKind {
  return kind === 'quorum' ? 'witness' : kind === 'rest' ? 'group' : kind;
}

function barsOf({ bars }: TimelineRow, { times }: RunView, axis: Axis): readonly VNode[] {
  return placeBars(bars, times, axis).map(({ step, left, width, text, look, title }) => (
    <span key={step} class={`bar ${look}`} style={{ left: `${left}px`, width: `${width}px` }} title={title}>
      {text !== '' && <span>{text}</span>}
    </span>
  ));
}

function Scale({ axis, now }: { readonly axis: Axis; readonly now: number | undefined }): VNode {
  const { ticks, marker } = placeScale(axis, now);
  return (
    <>
      {ticks.map(({ left, text }) => (
        <span key={left} style={{ left: `${left}px` }}>
          {text}
        </span>
      ))}
      {marker && (
        <b class="now" style={{ left: `${marker.left}px`, width: `${marker.width}px` }}>
          {marker.text}
        </b>
      )}
    </>
  );
}

/** Puts the row of the selected element first, also if it is a member of a merged row. */
function selectedFirst(rows: readonly TimelineRow[], selected: string | undefined): readonly TimelineRow[] {
  if (selected === undefined) return rows;
  const { kind, key } = parseId(selected);
  const named = rows.flatMap((row) => row.members ?? row).filter((row) => row.name.toLowerCase() === key);
  const own = named.find((row) => row.kind === kind) ?? named.at(-1);
  return own ? [{ ...own }, ...rows.filter((row) => row !== own)] : rows;
}

interface TimelineProps {
  readonly view: RunView;
  readonly step: number;
  readonly time_ms: number;
  readonly goTo: (step: number) => void;
  readonly selected: string | undefined;
  readonly isResult: boolean;
  /** Leaves out the nodes and the roles that the run does not affect. */
  readonly onlyAffected: boolean;
}

/** The bars of a run, with a marker at the current step. */
export function Timeline({ view, step, time_ms, goTo, selected, isResult, onlyAffected }: TimelineProps): VNode {
  const scale = useRef<HTMLDivElement>(null);
  const { width } = useViewport(scale);
  const axis = useMemo(() => shrinkAxis(axisOf(view, width), width), [view, width]);
  const [unfolded, setUnfolded] = useState<readonly TimelineRow[]>([]);
  const withMembers = (row: TimelineRow) => (unfolded.includes(row) ? [row, ...(row.members ?? [])] : [row]);
  const toggle = (row: TimelineRow): void =>
    setUnfolded(unfolded.includes(row) ? unfolded.filter((other) => other !== row) : [...unfolded, row]);
  const all = useMemo(() => selectedFirst(view.rows, selected), [view, selected]);
  const bars = useMemo(
    () => new Map(all.flatMap(withMembers).map((row) => [row, barsOf(row, view, axis)])),
    [all, axis, unfolded],
  );
  const services = all.filter(({ kind }) => kind !== 'node' && (isResult || kind !== 'rest'));
  const rows = (isResult || onlyAffected) && services.length > 0 ? services : all;
  const now = isResult ? undefined : time_ms;
  const onClick = ({ clientX }: MouseEvent): void => {
    const clicked_ms = axis.timeAt(clientX - (scale.current?.getBoundingClientRect().left ?? 0));
    goTo(view.times.findLastIndex((time) => time <= clicked_ms) + 1);
  };
  return (
    <section
      class={isResult ? 'timeline outages' : 'timeline'}
      aria-label={isResult ? 'Outages' : 'Time line'}
      tabIndex={0}
    >
      <div class="timeline-head">
        <h2>
          {isResult && 'Outages'}
          <span class="unseen">{!isResult && 'Time line'}</span>
        </h2>
        <div class="scale" ref={scale} aria-hidden="true">
          {width > 0 && <Scale axis={axis} now={now} />}
        </div>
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
