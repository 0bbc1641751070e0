/** The end of a simulation, around its diagram: where the time goes, changes that would have helped, and the expectations. */

import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { RemedyList } from '../../src/protocol/remedies';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { RemedyRows } from '../shared/Remedies';
import { Button, LinkButton } from '../shared/controls';
import { StateGlyph } from '../shared/drawing';
import { Icon } from '../shared/icons';
import { type ShownRemedy, useShownRemedies } from '../shared/shown-remedies';
import { Downtime } from './Downtime';
import { Assumptions, CandidateList, Disclosure, Expectations } from './parts';
import { SaveRunbook } from './Recovery';

interface RunProps {
  readonly run: RunState;
  readonly remedies: readonly ShownRemedy[];
  readonly send: SendFromPanel;
}

function staysDown({ view }: RunState): boolean {
  return view?.phases.at(-1)?.state === 'failed';
}

function isGreen(run: RunState): boolean {
  return !staysDown(run) && run.view?.phases.at(-1)?.state !== 'warning';
}

function mayHaveRemedies(run: RunState): boolean {
  return !isGreen(run) || run.view?.rows.some(({ hasOutage }) => hasOutage) === true;
}

/** A green run that meets its RTO only gets remedies on request. Only its result says whether it does. */
function wantsRemedies(run: RunState): boolean {
  if (!mayHaveRemedies(run)) return false;
  return !isGreen(run) || run.remedies !== undefined || (run.result !== undefined && !run.result.meetsTarget);
}

const noRemedies: RemedyList = { remedies: [], state: 'done', note: '' };

/** The result of a longer run would delay the first steps. */
const maxEventsForEarlyResult = 2000;

/** Asks for the result and the steps to recover while the user is stepping, so that they do not move the page later. */
export function useResultOfRun(run: RunState, isResult: boolean, send: SendFromPanel): void {
  const { currentStep, view, result, recovery } = run;
  const isWanted = view !== undefined && (isResult || currentStep.steps <= maxEventsForEarlyResult);
  useEffect(() => {
    if (isWanted && !result) send({ type: 'result' });
  }, [currentStep.run, isWanted]);
  const needsRecovery = isWanted && (staysDown(run) || result?.isRecovered === true);
  useEffect(() => {
    if (needsRecovery && recovery === undefined) send({ type: 'recovery' });
  }, [currentStep.run, needsRecovery]);
}

/** Asks for the remedies of a run, and returns their rows. Before the result is shown, they only get idle time. */
export function useRemediesOfRun(run: RunState, isResult: boolean, send: SendFromPanel): readonly ShownRemedy[] {
  const { currentStep, remedies } = run;
  const isOutdated = currentStep.outdated === true;
  const needsRemedies = wantsRemedies(run) && remedies?.state !== 'done' && (isResult || !isOutdated);
  useEffect(() => {
    if (needsRemedies) send({ type: 'remedies', isIdle: !isResult });
  }, [currentStep.run, needsRemedies, isResult]);
  return useShownRemedies(remedies ?? (run.result?.meetsTarget ? noRemedies : undefined), isOutdated, isResult);
}

function Changes({
  remedies,
  send,
  alternative,
}: Omit<RunProps, 'run'> & { readonly alternative?: ComponentChildren }): VNode {
  return <RemedyRows remedies={remedies} alternative={alternative} onAction={(type, title) => send({ type, title })} />;
}

function MissingFacts({ remedies, send }: Omit<RunProps, 'run'>): VNode | null {
  const facts = remedies.filter(({ isFact }) => isFact);
  if (facts.length === 0) return null;
  return (
    <section class="remedies">
      <h2>
        Complete the design <span>add what is true of your cluster</span>
      </h2>
      <Changes remedies={facts} send={send} />
    </section>
  );
}

function goToHarmlessRemedy(): void {
  document.querySelector<HTMLElement>('.remedies.others [data-check=checked] .link-button')?.focus();
}

function BestRemedy({ run, remedies, send }: RunProps): VNode | null {
  const { recovery } = run;
  const isDone = run.remedies?.state === 'done';
  // The place stays if the user has seen the search, because the diagram would move.
  const wasSearching = useRef(false);
  wasSearching.current ||= !isDone;
  const [best, ...others] = remedies.filter(({ isFact }) => !isFact);
  const hasAdvice = recovery !== null && (recovery?.plan !== null || recovery.repairs !== '');
  if (!best && !wasSearching.current && (!staysDown(run) || hasAdvice)) return null;
  // A green run needs no change. One that meets its RTO was only searched because the user has asked.
  const isAnswerNeeded = !isGreen(run) || run.result?.meetsTarget === true;
  if (!best && isDone && !isAnswerNeeded) return null;
  const alternative = others.some(({ state }) => state === 'checked') && (
    <LinkButton onClick={goToHarmlessRemedy}>Go to a Better Change</LinkButton>
  );
  return (
    <section class="remedies best" aria-label="What would help" aria-busy={!isDone}>
      {best ? (
        <Changes remedies={[best]} alternative={alternative} send={send} />
      ) : (
        <p class="quiet">{isDone ? run.remedies.note : 'Trying changes…'}</p>
      )}
    </section>
  );
}

function OtherRemedies({ remedies, send }: Omit<RunProps, 'run'>): VNode | null {
  const others = remedies.filter(({ isFact }) => !isFact).slice(1);
  if (others.length === 0) return null;
  return (
    <section class="remedies others">
      <h2>What else would help</h2>
      <Changes remedies={others} send={send} />
    </section>
  );
}

/** What comes before the diagram: the settings behind the outage, and the best change. */
export function ResultSummary({ run, remedies, send }: RunProps): VNode {
  const { downtime, links = [] } = run.result ?? {};
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // A step that is chosen in the events leaves these on the screen.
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
      {(remedies.some(({ isFact }) => !isFact) || wantsRemedies(run)) && (
        <BestRemedy run={run} remedies={remedies} send={send} />
      )}
      {run.result?.meetsTarget && !wantsRemedies(run) && (
        <p>
          <LinkButton onClick={() => send({ type: 'remedies', isIdle: false })}>What Would Shorten It?</LinkButton>
        </p>
      )}
    </div>
  );
}

interface ResultProps extends RunProps {
  /** A further action. */
  readonly more: ComponentChildren;
}

export function Result({ run, remedies, send, more }: ResultProps): VNode {
  const { result, recovery } = run;
  const { notes = [], expectations = [], assumptions = [], wait } = result ?? {};
  const passed = expectations.filter(({ state }) => state === 'passed').length;
  return (
    <div class="result">
      {notes.length > 0 && (
        <ul class="rows notes">
          {notes.map(({ kind, text }) => (
            <li key={text}>
              {kind === 'outage' ? <StateGlyph state="failed" /> : <Icon name="warning" />}
              <span>{text}</span>
            </li>
          ))}
        </ul>
      )}
      <MissingFacts remedies={remedies} send={send} />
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
      {mayHaveRemedies(run) && <OtherRemedies remedies={remedies} send={send} />}
    </div>
  );
}
