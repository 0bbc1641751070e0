/** The phases of a run: a stepper below the diagram or, in a wide panel, a list beside it. */

import type { ComponentChildren, VNode } from 'preact';
import type { PhaseView, RunView } from '../../src/protocol/timeline';

interface PhasesProps {
  readonly view: RunView;
  /** The current phase. */
  readonly phase: PhaseView;
  readonly goTo: (step: number) => void;
}

/** Least width of a phase in the stepper, in px. */
const phaseWidth = 76;

/** Phases in the list of a wide panel. */
const maxListed = 12;

/** Returns at most `count` phases around the current one. */
function around({ view: { phases }, phase }: PhasesProps, count: number): readonly PhaseView[] {
  const first = Math.max(0, Math.min(phases.indexOf(phase) - Math.floor(count / 2), phases.length - count));
  return phases.slice(first, first + count);
}

function classesOf(one: PhaseView, { view: { phases }, phase }: PhasesProps): string {
  return [
    one.last < phase.last ? 'passed' : one === phase ? 'current' : 'later',
    one === phases[0] ? 'first' : '',
    one === phases.at(-1) ? `last ${one.state}` : '',
  ].join(' ');
}

/** The phases in a row below the diagram. */
export function Stepper(props: PhasesProps & { readonly width: number }): VNode | null {
  const { view, phase, goTo, width } = props;
  if (view.phases.length < 2) return null;
  return (
    <ol class="phases stepper" aria-label="Phases">
      {around(props, Math.max(3, Math.floor((width - 32) / phaseWidth))).map((one) => (
        <li key={one.first} class={classesOf(one, props)}>
          <button type="button" aria-current={one === phase ? 'step' : undefined} onClick={() => goTo(one.stop)}>
            <span class="phase-label">{one.label}</span>
            <span class="when">{one.when}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

/** `children` explain the current phase. */
export function PhaseList(props: PhasesProps & { readonly children: ComponentChildren }): VNode {
  const { phase, goTo, children } = props;
  return (
    <ol class="phases listed">
      {around(props, maxListed).map((one) => {
        const count = one.last - one.first + 1;
        return (
          <li key={one.first} class={classesOf(one, props)}>
            <button type="button" aria-current={one === phase ? 'step' : undefined} onClick={() => goTo(one.stop)}>
              <span class="phase-label">{one.label}</span>
              <span class="when">{`${one.when} · ${count} ${count === 1 ? 'event' : 'events'}`}</span>
              <span class="quiet">{one.sentence}</span>
            </button>
            {one === phase && children}
          </li>
        );
      })}
    </ol>
  );
}
