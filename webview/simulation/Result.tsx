/** The end of a simulation, around its diagram: where the time goes, changes that would have helped, and the expectations. */

import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { RemedyView } from '../../src/protocol/remedies';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { RemedyRows } from '../shared/Remedies';
import { Button, LinkButton } from '../shared/controls';
import { StateGlyph } from '../shared/drawing';
import { Icon } from '../shared/icons';
import { Downtime } from './Downtime';
import { Assumptions, CandidateList, Disclosure, Expectations } from './parts';
import { SaveRunbook } from './Recovery';

interface ChangesProps {
  readonly remedies: readonly RemedyView[];
  /** Those of them to list. */
  readonly shown: readonly RemedyView[];
  readonly send: SendFromPanel;
}

function Changes({ remedies, shown, send }: ChangesProps): VNode {
  return (
    <RemedyRows
      remedies={shown}
      onShow={(remedy) => send({ type: 'showRemedy', remedy: remedies.indexOf(remedy), title: remedy.title })}
      onApply={(remedy) => send({ type: 'applyRemedy', remedy: remedies.indexOf(remedy) })}
    />
  );
}

function MissingFacts({ remedies, send }: Omit<ChangesProps, 'shown'>): VNode | null {
  const facts = remedies.filter(({ isFact }) => isFact);
  if (facts.length === 0) return null;
  return (
    <section class="remedies">
      <h2>
        Complete the design <span>add what is true of your cluster</span>
      </h2>
      <Changes remedies={remedies} shown={facts} send={send} />
    </section>
  );
}

interface RunProps {
  readonly run: RunState;
  readonly send: SendFromPanel;
}

function staysDown({ view }: RunState): boolean {
  return view?.phases.at(-1)?.state === 'failed';
}

function mayHaveRemedies(run: RunState): boolean {
  if (staysDown(run) || run.view?.phases.at(-1)?.state === 'warning') return true;
  return run.view?.rows.some(({ hasOutage }) => hasOutage) === true;
}

function BestRemedy({ run, send }: RunProps): VNode | null {
  const { remedies, note } = run.remedies ?? {};
  const { recovery } = run;
  const best = remedies?.find(({ isFact }) => !isFact);
  const hasAdvice = recovery !== null && (recovery?.plan !== null || recovery.repairs !== '');
  if (remedies && !best && (!staysDown(run) || hasAdvice)) return null;
  return (
    <section class="remedies best" aria-label="What would help" aria-busy={!remedies}>
      {remedies && best ? (
        <Changes remedies={remedies} shown={[best]} send={send} />
      ) : (
        <p class="quiet">{remedies ? note : 'Trying changes…'}</p>
      )}
    </section>
  );
}

function OtherRemedies({ run, send }: RunProps): VNode | null {
  const { remedies = [] } = run.remedies ?? {};
  const others = remedies.filter(({ isFact }) => !isFact).slice(1);
  if (others.length === 0) return null;
  return (
    <section class="remedies">
      <h2>What else would help</h2>
      <Changes remedies={remedies} shown={others} send={send} />
    </section>
  );
}

/** What comes before the diagram: the settings behind the outage, and the best change. */
export function ResultSummary({ run, send }: RunProps): VNode {
  const { downtime, links = [] } = run.result ?? {};
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // A step that is chosen in the events or the time line leaves these on the screen.
    if (!document.activeElement?.closest('.below-diagram')) root.current?.closest('.scroller')?.scrollTo({ top: 0 });
  }, [run.currentStep.run]);
  return (
    <div class="result-summary" ref={root}>
      {downtime && <Downtime {...downtime} send={send} />}
      {links.map(({ label, uri, line }) => (
        <p key={label}>
          <LinkButton onClick={() => send({ type: 'place', uri, line })}>{`Go to ${label}`}</LinkButton>
        </p>
      ))}
      {mayHaveRemedies(run) && <BestRemedy run={run} send={send} />}
    </div>
  );
}

interface ResultProps extends RunProps {
  /** A further action. */
  readonly more: ComponentChildren;
}

export function Result({ run, send, more }: ResultProps): VNode {
  const { currentStep, result, remedies, recovery } = run;
  const isDown = staysDown(run);
  const needsRemedies = mayHaveRemedies(run);
  useEffect(() => {
    if (!result) send({ type: 'result' });
    if (needsRemedies && !remedies) send({ type: 'remedies' });
  }, [currentStep.run, needsRemedies, isDown]);
  const mayHaveSteps = isDown || result?.isRecovered === true;
  useEffect(() => {
    if (mayHaveSteps && recovery === undefined) send({ type: 'recovery' });
  }, [currentStep.run, mayHaveSteps]);
  const { notes = [], expectations = [], assumptions = [], wait } = result ?? {};
  const passed = expectations.filter(({ state }) => state === 'passed').length;
  return (
    <div class="result">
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
      {needsRemedies && <OtherRemedies run={run} send={send} />}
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
