/** Explains a phase: its decisions with the nodes that were considered, and its events. */

import type { VNode } from 'preact';
import type { PhaseView } from '../../src/protocol/timeline';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { CandidateList, Disclosure } from './parts';
import { EventList } from './Events';

interface ExplanationProps {
  readonly run: RunState;
  readonly phase: PhaseView;
  readonly send: SendFromPanel;
}

/** At the stop of a phase, its first decision is open. Otherwise, and if it has none, its events are. */
export function PhaseExplanation({ run, phase, send }: ExplanationProps): VNode {
  const { decisions, first, last, stop } = phase;
  const opensDecision = decisions.length > 0 && run.currentStep.step === stop;
  const count = last - first + 1;
  return (
    <div class="explanation">
      {decisions.map(({ event, question, candidates }, index) => (
        <Disclosure key={event} title={question} isOpen={index === 0 && opensDecision}>
          <CandidateList candidates={candidates} />
        </Disclosure>
      ))}
      <Disclosure
        title="What happens in this phase"
        note={`${count} ${count === 1 ? 'event' : 'events'}`}
        isOpen={!opensDecision}
      >
        <EventList
          run={run}
          words=""
          first={first - 1}
          count={count}
          follows={run.currentStep.step !== stop}
          send={send}
        />
      </Disclosure>
    </div>
  );
}
