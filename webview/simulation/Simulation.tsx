/** A simulation in the panel: a headline, the diagram, the phases with their explanation, and the time line. */

import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { formatDuration } from '../../src/diagram/labels';
import { withUnbrokenFigures } from '../../src/diagram/paint/text';
import type { PhaseView } from '../../src/protocol/timeline';
import { DiagramColumn, type ColumnParts } from '../diagram/DiagramColumn';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { LinkButton } from '../shared/controls';
import { StateGlyph } from '../shared/drawing';
import { Icon } from '../shared/icons';
import { Comparison, RunSwitch } from './Branch';
import { AllEvents } from './Events';
import { PhaseExplanation, PhaseList, Stepper } from './Phases';
import { Recovery } from './Recovery';
import { Result, ResultSummary, useRemediesOfRun, useResultOfRun } from './Result';
import { Timeline } from './Timeline';

/** How a simulation uses the size of the panel. */
interface SimulationLayout {
  /** The phases are a list at the right. */
  readonly isWide: boolean;
  /** The panel is so low that details are left out. */
  readonly isCompact: boolean;
  /** In px. The diagram leaves the rest of the height to the controls, the explanation and the time line. */
  readonly diagramWidth: number;
  readonly diagramHeight: number;
}

/** Chooses the layout of a simulation for the size of the panel in px. */
export function layoutOf({ width, height }: { readonly width: number; readonly height: number }): SimulationLayout {
  const [isWide, isCompact] = [width >= 900, height < 700];
  const others = isWide ? 260 : isCompact ? 410 : 490;
  return {
    isWide,
    isCompact,
    diagramWidth: isWide ? Math.round(width * 0.565) : width,
    diagramHeight: Math.max(190, height - others),
  };
}

/** Returns the phase that contains the current event, or the wait after it. Before the first event, that is the first phase. */
function phaseOf({ view, currentStep }: RunState): PhaseView | undefined {
  return view?.phases.find(({ last }) => currentStep.step + (currentStep.isWaiting ? 1 : 0) <= last);
}

/** Between two stops, the headline is the current event, because that is what the diagram shows. */
export function Headline({ run, send }: { readonly run: RunState; readonly send: SendFromPanel }): VNode {
  const { step, steps, time_ms, text, outdated } = run.currentStep;
  const phase = phaseOf(run);
  const layer = run.view?.layers.find(({ stop }) => stop === step);
  const reached = phase?.stop === step ? phase : layer && { ...layer, state: 'pending' };
  const words = (step === steps ? run.recovery?.plan : undefined) ?? reached;
  const position = `Event ${step} of ${steps}, at ${formatDuration(time_ms)}`;
  const branch = (run.view ?? run.earlierView)?.branch;
  return (
    <>
      {branch && <RunSwitch branch={branch} send={send} />}
      {outdated && (
        <p class="notice" role="status">
          <Icon name="warning" />
          <span>
            {'The design has changed since this run started. '}
            <LinkButton onClick={() => send({ type: 'session', action: 'runAgain' })}>Run Again</LinkButton>
          </span>
        </p>
      )}
      <div
        class={['headline', reached ? '' : 'event', step === steps ? 'last' : '', outdated ? 'outdated' : ''].join(' ')}
        role="status"
        data-step={step}
        data-time={time_ms}
      >
        {reached?.state === 'warning' ? (
          <Icon name="warning" size={20} />
        ) : (
          <StateGlyph state={reached?.state} size={20} />
        )}
        {run.view && (
          <div>
            <h1>{withUnbrokenFigures(words?.headline ?? text)}</h1>
            <p>{withUnbrokenFigures(words?.sentence ?? position)}</p>
          </div>
        )}
      </div>
    </>
  );
}

interface SimulationProps {
  readonly run: RunState;
  readonly layout: SimulationLayout;
  readonly send: SendFromPanel;
  readonly column: ColumnParts;
  /** Id of the selected element. */
  readonly selected: string | undefined;
}

/** Arranges the diagram and the parts of a simulation in one column or, if the panel is wide, in two. */
export function Simulation({ run, layout, send, column, selected }: SimulationProps): VNode {
  const { view, currentStep } = run;
  const { isWide, isCompact, diagramWidth } = layout;
  const [showsAll, setShowsAll] = useState(false);
  const phase = phaseOf(run);
  const isResult = currentStep.step === currentStep.steps;
  const remedies = useRemediesOfRun(run, isResult, send);
  useResultOfRun(run, isResult, send);
  const goTo = (step: number, isWaiting = false): void => send({ type: 'goToStep', step, isWaiting });
  const toggleAll = (
    <LinkButton onClick={() => setShowsAll(!showsAll)}>
      {currentStep.steps === 1
        ? `${showsAll ? 'Hide' : 'Show'} the Event`
        : showsAll
          ? 'Hide the Events'
          : `Show All ${currentStep.steps} Events`}
    </LinkButton>
  );
  const position = view && phase && { view, phase, step: currentStep.step, time_ms: currentStep.time_ms, goTo };
  const events = showsAll && <AllEvents run={run} send={send} />;
  const explanation = position && !showsAll && !isResult && (
    <PhaseExplanation key={position.phase.first} run={run} phase={position.phase} send={send} />
  );
  const footer = isResult ? (
    <Result run={run} remedies={remedies} send={send} more={toggleAll} />
  ) : (
    <div class="actions">{toggleAll}</div>
  );
  const recovery = isResult && run.recovery && <Recovery recovery={run.recovery} send={send} />;
  const timeline = position && view.rows.length > 0 && (
    <Timeline {...position} selected={selected} isResult={isResult} onlyAffected={isCompact && !isWide && !isResult} />
  );
  const branch = (view ?? run.earlierView)?.branch;
  const hasDetailsBeside = isWide && column.hasDrawer;
  return (
    <div class="simulation">
      <DiagramColumn
        {...column}
        summary={isResult && <ResultSummary run={run} remedies={remedies} send={send} />}
        details={!hasDetailsBeside && column.details}
        foot={
          <>
            {timeline}
            {position && !isWide && <Stepper {...position} width={diagramWidth} />}
          </>
        }
      >
        {branch && <Comparison branch={branch} time_ms={currentStep.time_ms} />}
        {position && !isWide && (
          <>
            {explanation}
            {events}
            {recovery}
            {footer}
          </>
        )}
      </DiagramColumn>
      {position && isWide && (
        <aside aria-label="Phases">
          <PhaseList {...position}>{explanation}</PhaseList>
          <div class="scroller">
            {events}
            {recovery}
            {footer}
          </div>
          {hasDetailsBeside && column.details}
        </aside>
      )}
    </div>
  );
}
