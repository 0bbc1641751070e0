/** The end of a simulation, below its headline and outages: the expectations, and changes that would have helped. */

import type { ComponentChildren, VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { RemedyRow } from '../../src/protocol/result';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { Button, LinkButton } from '../shared/controls';
import { StateGlyph } from '../shared/drawing';
import { Icon } from '../shared/icons';
import { Assumptions, CandidateList, Disclosure, Expectations } from './parts';
import { SaveRunbook } from './Recovery';

interface ChangesProps {
  readonly remedies: readonly RemedyRow[];
  /** Whether to list the missing facts, or the other changes. */
  readonly areFacts: boolean;
  readonly send: SendFromPanel;
}

function Changes({ remedies, areFacts, send }: ChangesProps): VNode {
  const verb = areFacts ? 'Add' : 'Apply';
  return (
    <ul class="rows">
      {remedies.map(
        ({ title, line, cost, price, outcome, isFact = false }, remedy) =>
          isFact === areFacts && (
            <li key={title}>
              <Icon name="idea" />
              <div>
                <b>{title}</b>
                {price !== undefined && <p>{price}</p>}
                <p class="quiet">
                  {`Then: ${outcome} · `}
                  {!isFact && <>{line === null ? cost : <code>{line}</code>} · </>}
                  <LinkButton onClick={() => send({ type: 'showRemedy', remedy, title })}>Show Change</LinkButton>
                </p>
              </div>
              <Button title={`${verb} and run again: ${title}`} onClick={() => send({ type: 'applyRemedy', remedy })}>
                {verb}
              </Button>
            </li>
          ),
      )}
    </ul>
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
  readonly remedies: readonly RemedyRow[] | undefined;
  readonly isDown: boolean;
  /** The steps of a recovery, or the repairs, are shown or still searched. */
  readonly hasAdvice: boolean;
  readonly send: SendFromPanel;
}

function Remedies({ remedies, isDown, hasAdvice, send }: RemediesProps): VNode | null {
  const isEmpty = remedies?.every(({ isFact }) => isFact) === true;
  if ((!isDown || hasAdvice) && isEmpty) return null;
  return (
    <section class="remedies" aria-busy={remedies === undefined}>
      <h2>
        {isDown ? 'What would have helped ' : 'What would have shortened it '}
        <span>{remedies ? 'each was simulated again' : 'simulating changes…'}</span>
      </h2>
      {isEmpty && <p class="quiet">No change of owners, settings, witness or nodes was found that helps.</p>}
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
      {remedies && <MissingFacts remedies={remedies} send={send} />}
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
      {hasOutages && <Remedies remedies={remedies} isDown={isDown} hasAdvice={hasAdvice} send={send} />}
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
