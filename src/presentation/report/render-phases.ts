/** Writes the phases of a run as HTML. All are visible until the script of the page hides the others. */

import { element as h, type Tree } from '../../diagram/paint/tree';
import { axisOf, shrinkAxis, type Axis } from '../../diagram/timeline/axis';
import { placeBars, placeScale } from '../../diagram/timeline/bars';
import type { DecisionView, TimelineRow } from '../../protocol/timeline';
import { present } from '../../util/arrays';
import { formatNumber } from '../../util/text';
import type { DrawnPhase, ReportPhases, RunTimeline } from './phases';

export const phasesTitle = 'What happens';

/** The width of the bars on paper, in px. They grow with the page. */
const axisWidth = 440;
/** Further nodes of a decision are counted. */
const maxCandidates = 8;

interface Placed {
  readonly left: number;
  readonly width?: number;
  readonly text?: string;
  readonly title?: string;
}

function onAxis(className: string, { left, width, text = '', title }: Placed): Tree {
  const share = (px: number): string => `${((100 * px) / axisWidth).toFixed(1)}%`;
  const style = `left:${share(left)}${width === undefined ? '' : `;width:${share(width)}`}`;
  return h('span', { class: className, style, title }, [text]);
}

function timelineRow(name: string, parts: readonly Tree[], state: string): Tree {
  const bars = h('span', { class: 'bars', 'aria-hidden': 'true' }, [...parts, '']);
  return h('div', {}, [h('span', {}, [name]), bars, h('span', {}, [state])]);
}

/** Each row ends with its state in the phase or, in the result, with its outage. */
function timelineTree({ stop, time_ms }: DrawnPhase, { rows, times }: RunTimeline, axis: Axis): Tree {
  const isResult = stop === times.length;
  const { ticks, marker } = placeScale(axis, isResult ? undefined : time_ms);
  const scale = [...ticks.map((tick) => onAxis('tick', tick)), ...present(marker && onAxis('now', marker))];
  const lines = [
    ...axis.parts.filter(({ fold }) => fold).map(({ left, right }) => onAxis('fold', { left: (left + right) / 2 })),
    ...present(marker && onAxis('playhead', { left: axis.xOf(time_ms) })),
  ];
  const rowTree = ({ name, bars, outage, mayLoseData }: TimelineRow): Tree => {
    const placed = placeBars(bars, times, axis).map((bar) => onAxis(`bar ${bar.look}`, bar));
    const state = bars.findLast(({ step }) => step <= stop)?.text ?? '';
    const result = mayLoseData ? `${outage}, may lose data` : outage;
    return timelineRow(name, [...placed, ...lines], isResult ? result : state);
  };
  return h('div', { class: 'timeline' }, [timelineRow('', scale, isResult ? 'Outage' : 'State'), ...rows.map(rowTree)]);
}

function decisionTrees({ question, candidates }: DecisionView): readonly Tree[] {
  const shown = candidates.filter(({ chosen }, index) => chosen || index < maxCandidates);
  const items = shown.map(({ node, chosen, rule, free }) =>
    h('li', {}, [chosen ? h('b', {}, [node]) : node, `: ${rule}`, free === null ? '' : ` (${free} free)`]),
  );
  if (shown.length < candidates.length) items.push(h('li', {}, [`and ${candidates.length - shown.length} more`]));
  return [h('h4', {}, [question]), h('ul', {}, items)];
}

function phaseTree(phase: DrawnPhase, timeline: RunTimeline, axis: Axis): Tree {
  const { number, label, when, headline, sentence, image, narrowImage, decisions } = phase;
  return h('article', { class: 'phase' }, [
    h('p', { class: 'lead' }, [`Phase ${number} of ${timeline.phases.length} · ${label} · ${when}`]),
    h('h3', {}, [headline]),
    h('p', {}, [sentence]),
    h('div', { class: 'image wide' }, [image]),
    h('div', { class: 'image narrow' }, [narrowImage]),
    ...(timeline.rows.length > 0 ? [timelineTree(phase, timeline, axis)] : []),
    ...decisions.flatMap(decisionTrees),
  ]);
}

/** Returns the first chapter of the report of a run. */
export function phasesTree({ timeline, drawn }: ReportPhases): Tree {
  const axis = shrinkAxis(axisOf(timeline, axisWidth), axisWidth);
  const count = timeline.phases.length;
  const omission = `The run has ${formatNumber(count)} phases. This report shows the first ${drawn.length - 1} and the result.`;
  const options = drawn.map(({ number, label, when }) => h('option', {}, [`${number}. ${label} · ${when}`]));
  return h('section', { id: 'phases' }, [
    h('div', { class: 'phases-head' }, [
      h('h2', { id: 's1' }, [`1 ${phasesTitle}`]),
      h('div', { class: 'stepper' }, [
        h('button', { type: 'button' }, ['Back']),
        h('button', { type: 'button' }, ['Next']),
        h('select', { 'aria-label': 'Phase' }, options),
        h('span', { role: 'status' }, ['']),
      ]),
    ]),
    ...(drawn.length < count ? [h('p', { class: 'lead' }, [omission])] : []),
    ...drawn.map((phase) => phaseTree(phase, timeline, axis)),
  ]);
}
