/** The end of a simulation, below its headline and outages: the expectations, and changes that would have helped. */

import type { ComponentChildren, VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { RemedyList, RemedyView } from '../../src/protocol/remedies';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { RemedyRows } from '../shared/Remedies';
import { Button, LinkButton } from '../shared/controls';
import { StateGlyph } from '../shared/drawing';
import { Icon } from '../shared/icons';
import { Assumptions, CandidateList, Disclosure, Expectations } from './parts';
import { SaveRunbook } from './Recovery';

interface ChangesProps {
  readonly remedies: readonly RemedyView[];
  /** Whether to list the missing facts, or the other changes. */
  readonly areFacts: boolean;
  readonly send: SendFromPanel;
}

function Changes({ remedies, areFacts, send }: ChangesProps): VNode {
  return (
    <RemedyRows
      remedies={remedies.filter(({ isFact = false }) => isFact === areFacts)}
      onShow={(remedy) => send({ type: 'showRemedy', remedy: remedies.indexOf(remedy), title: remedy.title })}
      onApply={(remedy) => send({ type: 'applyRemedy', remedy: remedies.indexOf(remedy) })}
    />
  );
}

function MissingFacts({ remedies, send }: Omit<ChangesProps, 'areFacts'>): VNode | null {
  if (!remedies.some(({ isFact }) => isFact)) return null;
  return (
    <section class="remedies">
      <h2>
        Complete the design <span>add what is true of your cluster</span>
      </h2>
      <Changes remedies={remedies} areFacts send={send} />
    </section>
  );
}

interface RemediesProps {
  /** undefined while they are simulated. */
  readonly list: RemedyList | undefined;
  readonly isDown: boolean;
  /** The steps of a recovery, or the repairs, are shown or still searched. */
  readonly hasAdvice: boolean;
  readonly send: SendFromPanel;
}

function Remedies({ list, isDown, hasAdvice, send }: RemediesProps): VNode | null {
  const { remedies, note } = list ?? {};
  const isEmpty = remedies?.every(({ isFact }) => isFact) === true;
  if ((!isDown || hasAdvice) && isEmpty) return null;
  return (
    <section class="remedies" aria-busy={remedies === undefined}>
      <h2>
        {isDown ? 'What would help ' : 'What would shorten it '}
        {!remedies && <span>trying changes…</span>}
      </h2>
      {isEmpty && <p class="quiet">{note}</p>}
      <Changes remedies={remedies ?? []} areFacts={false} send={send} />
    </section>
  );
}

interface ResultProps {
  readonly run: RunState;
  readonly send: SendFromPanel;
  /** A further action. */
  readonly more: ComponentChildren;
}

export function Result({ run: { currentStep, view, result, remedies, recovery }, send, more }: ResultProps): VNode {
  const isDown = view?.phases.at(-1)?.state === 'failed';
  const hasOutages = isDown || view?.rows.some(({ outage }) => !['', 'none', 'not tested'].includes(outage)) === true;
  useEffect(() => {
    if (!result) send({ type: 'result' });
    if (hasOutages && !remedies) send({ type: 'remedies' });
  }, [currentStep.run, hasOutages, isDown]);
  const isOnlyUntested = !hasOutages && result?.isTested === false;
  useEffect(() => {
    if (isOnlyUntested && !remedies) send({ type: 'remedies' });
  }, [currentStep.run, isOnlyUntested]);
  const mayHaveSteps = isDown || result?.isRecovered === true;
  useEffect(() => {
    if (mayHaveSteps && recovery === undefined) send({ type: 'recovery' });
  }, [currentStep.run, mayHaveSteps]);
  const hasAdvice = recovery !== null && (recovery?.plan !== null || recovery.repairs !== '');
  const { notes = [], expectations = [], assumptions = [], wait } = result ?? {};
  const passed = expectations.filter(({ state }) => state === 'passed').length;
  return (
    <div class="result">
      {result?.links?.map(({ label, uri, line }) => (
        <p key={label}>
          <LinkButton onClick={() => send({ type: 'place', uri, line })}>{`Go to ${label}`}</LinkButton>
        </p>
      ))}
      {notes.length > 0 && (
        <ul class="rows notes">
          {notes.map(({ mark, text }) => (
            <li key={text}>
              {mark === 'red' ? <StateGlyph state="failed" /> : <Icon name="warning" />}
              <span>{text}</span>
            </li>
          ))}
        </ul>
      )}
      {remedies && <MissingFacts remedies={remedies.remedies} send={send} />}
      {expectations.length > 0 && (
        <section>
          <h2>
            Expectations <span>{`${passed} of ${expectations.length} passed`}</span>
          </h2>
          <Expectations rows={expectations} send={send} />
        </section>
      )}
      {wait && (
        <section>
          <Disclosure title={wait.title} isOpen={false}>
            <CandidateList candidates={wait.candidates} />
          </Disclosure>
        </section>
      )}
      {hasOutages && <Remedies list={remedies} isDown={isDown} hasAdvice={hasAdvice} send={send} />}
      <div class="actions">
        <Button primary={!recovery?.plan} onClick={() => send({ type: 'report' })}>
          Save Report…
        </Button>
        {result?.isRecovered === true &&
          !recovery?.plan &&
          recovery?.isInRunbook !== false &&
          !recovery?.copies.length && <SaveRunbook send={send} />}
        <Button title="Keep this simulation in the design, as a test" onClick={() => send({ type: 'addScenario' })}>
          Add Scenario
        </Button>
        <LinkButton onClick={() => send({ type: 'session', action: 'runAgain' })}>Run Again</LinkButton>
        {more}
      </div>
      {assumptions.length > 0 && (
        <section class="assumptions">
          <Disclosure title="What the simulation assumed" isOpen={false}>
            <Assumptions assumed={assumptions} send={send} />
          </Disclosure>
        </section>
      )}
    </div>
  );
}
