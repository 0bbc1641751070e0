/** The phases of a run: a stepper below the diagram or a list beside it, and the explanation of the current phase. */

import type { ComponentChildren, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { formatDuration } from '../../src/diagram/labels';
import { withUnbrokenFigures } from '../../src/diagram/paint/text';
import type { PhaseView, RunView } from '../../src/protocol/timeline';
import { formatCount } from '../../src/util/text';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { EventList } from './Events';
import { CandidateList, Disclosure } from './parts';

interface PhasesProps {
  readonly view: RunView;
  /** The current phase. */
  readonly phase: PhaseView;
  readonly step: number;
  readonly time_ms: number;
  readonly goTo: (step: number, isWaiting: boolean) => void;
}

/** Least width of a phase in the stepper, in px. */
const phaseWidth = 72;

/** Phases in the list of a wide panel. */
const maxListed = 8;

function classesOf(one: PhaseView, { view: { phases }, phase }: PhasesProps): string {
  return [
    one.last < phase.last ? 'passed' : one === phase ? 'current' : 'later',
    one === phases[0] ? 'first' : '',
    one === phases.at(-1) ? `last ${one.state}` : '',
  ].join(' ');
}

/** Away from its stop, the current phase shows the time of the step. */
function timeOf(listed: PhaseView, { phase, step, time_ms }: PhasesProps): string {
  return withUnbrokenFigures(listed === phase && step !== phase.stop ? formatDuration(time_ms) : listed.when);
}

interface HiddenPhasesProps extends Pick<PhasesProps, 'goTo'> {
  /** From the nearest to the farthest. */
  readonly phases: readonly PhaseView[];
  readonly side: 'earlier' | 'later';
}

/** Counts the phases that have no space on one side, and leads to the nearest. */
function HiddenPhases({ phases, side, goTo }: HiddenPhasesProps): VNode | null {
  const [nearest] = phases;
  if (!nearest) return null;
  const name = formatCount(phases.length, `${side} phase`);
  return (
    <li class="more-phases">
      <button type="button" title={name} aria-label={name} onClick={() => goTo(nearest.stop, nearest.isWaiting)}>
        {`+${phases.length}`}
      </button>
    </li>
  );
}

/** At most `count` phases around the current one, which `children` explain. */
function PhaseItems(props: PhasesProps & { readonly count: number; readonly children?: ComponentChildren }): VNode {
  const { view, phase, goTo, count, children } = props;
  const { phases } = view;
  const first = Math.max(0, Math.min(phases.indexOf(phase) - Math.floor(count / 2), phases.length - count));
  return (
    <>
      <HiddenPhases phases={phases.slice(0, first).toReversed()} side="earlier" goTo={goTo} />
      {phases.slice(first, first + count).map((one) => (
        <li key={one.first} class={classesOf(one, props)}>
          <button
            type="button"
            aria-current={one === phase ? 'step' : undefined}
            onClick={() => goTo(one.stop, one.isWaiting)}
          >
            <span class="phase-label">{one.label}</span>
            <span class="when">{timeOf(one, props)}</span>
          </button>
          {one === phase && children}
        </li>
      ))}
      <HiddenPhases phases={phases.slice(first + count)} side="later" goTo={goTo} />
    </>
  );
}

/** The phases in a row at the bottom of the panel. */
export function Stepper(props: PhasesProps & { readonly width: number }): VNode | null {
  if (props.view.phases.length < 2) return null;
  return (
    <ol class="phases stepper" aria-label="Phases">
      <PhaseItems {...props} count={Math.max(3, Math.floor((props.width - 32) / phaseWidth))} />
    </ol>
  );
}

/** `children` explain the current phase. */
export function PhaseList(props: PhasesProps & { readonly children: ComponentChildren }): VNode {
  return (
    <ol class="phases listed">
      <PhaseItems {...props} count={maxListed} />
    </ol>
  );
}

interface ExplanationProps {
  readonly run: RunState;
  readonly phase: PhaseView;
  readonly send: SendFromPanel;
}

/**
 * Explains a phase: its decisions with the nodes that were considered, and its events. At a stop, its first
 * decision is open. At any other step, its events are.
 */
export function PhaseExplanation({ run, phase, send }: ExplanationProps): VNode {
  const { decisions, first, last } = phase;
  const isAtStop = [phase, ...(run.view?.layers ?? [])].some(({ stop }) => stop === run.currentStep.step);
  // The list stays open when the user reaches the stop event by event.
  const showsEvents = useRef(false);
  showsEvents.current ||= !isAtStop;
  const count = last - first + 1;
  return (
    <div class="explanation">
      {decisions.map(({ event, question, candidates }, index) => (
        <Disclosure key={event} title={question} isOpen={index === 0 && isAtStop}>
          <CandidateList candidates={candidates} />
        </Disclosure>
      ))}
      <Disclosure title={`${count} ${count === 1 ? 'event' : 'events'} in this phase`} isOpen={showsEvents.current}>
        <EventList run={run} words="" first={first - 1} count={count} follows={!isAtStop} send={send} />
      </Disclosure>
    </div>
  );
}
