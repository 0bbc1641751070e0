/** The controls of a simulation. *Next*, *Back* and *Play* go by phase, or by layer of resources. */

import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { ViewName } from '../../src/protocol/diagram-panel';
import { stepActionsIn } from '../../src/protocol/step-actions';
import type { SessionAction } from '../../src/protocol/timeline';
import type { SendFromPanel } from '../diagram/host';
import type { RunState } from '../diagram/state';
import { WholeWindowButton } from '../diagram/Toolbar';
import { Menu, type MenuItem } from '../shared/Menu';
import { Button, IconButton, ToolButton } from '../shared/controls';
import { Icon } from '../shared/icons';

/** How long *Play* shows a phase, in ms. */
const phase_ms = 2500;

interface RunControlsProps {
  readonly run: RunState;
  readonly viewItems: readonly MenuItem[];
  readonly viewName: ViewName;
  readonly onFind: () => void;
  /** Opens or closes the list of actions. */
  readonly onTitle: () => void;
  readonly send: SendFromPanel;
}

/** The right part of the row of controls during a simulation. */
export function RunControls({ run, viewName, viewItems, onFind, onTitle, send }: RunControlsProps): VNode {
  const { currentStep, view, earlierView, showsActions = false } = run;
  const { step, steps, isWaiting } = currentStep;
  const title = (view ?? earlierView)?.title ?? '';
  const [isPlaying, setPlaying] = useState(false);
  const isOver = step >= steps;
  const { next, stepBack } = stepActionsIn(viewName);
  useEffect(() => {
    if (isOver) setPlaying(false);
    if (!isPlaying || isOver) return undefined;
    const timer = setTimeout(() => send({ type: 'session', action: next }), phase_ms);
    return () => clearTimeout(timer);
  }, [isPlaying, step, isWaiting, isOver, next]);
  const act = (action: SessionAction) => (): void => {
    setPlaying(false);
    send({ type: 'session', action });
  };
  const goTo = (target: number) => (): void => send({ type: 'goToStep', step: Math.max(0, Math.min(steps, target)) });
  return (
    <>
      <button
        type="button"
        class="run-title"
        title={`Change the actions: ${title}`}
        aria-label={`Change the actions: ${title}`}
        aria-expanded={showsActions}
        onClick={onTitle}
      >
        <b>{title}</b>
        <Icon name="down" size={14} />
      </button>
      <ToolButton title="Inject Failure…" icon={<Icon name="inject" />} disabled={!view} onClick={act('injectFault')}>
        Inject Failure…
      </ToolButton>
      {isPlaying && (
        <IconButton title="Pause" onClick={() => setPlaying(false)}>
          <Icon name="pause" />
        </IconButton>
      )}
      <WholeWindowButton send={send} />
      <Menu
        items={[
          ...(isOver || isPlaying ? [] : [['Play', () => setPlaying(true)] as const]),
          ['Next Event', goTo(step + 1)],
          ['Previous Event', goTo(isWaiting ? step : step - 1)],
          ...(isOver ? [] : [['Continue to Breakpoint or End', act('continue')] as const]),
          ['Run Again', act('runAgain')],
          ['Branch Here', act('branchHere')],
          ['Find', onFind],
          ...viewItems,
          ['Export Diagram…', () => send({ type: 'command', command: 'exportPicture' })],
        ]}
      />
      <Button
        title="Previous step (Ctrl+F10)"
        disabled={!isWaiting && step <= (view?.phases[0]?.stop ?? step)}
        onClick={act(stepBack)}
      >
        <span class="with-icon">
          <Icon name="left" size={14} />
          <span class="label">Back</span>
        </span>
      </Button>
      <Button primary title="Next step (F10)" disabled={!view || isOver} onClick={act(next)}>
        <span class="with-icon">
          Next
          <Icon name="right" size={14} />
        </span>
      </Button>
      <IconButton title="End the simulation" disabled={!view && !earlierView} onClick={act('stop')}>
        <Icon name="close" />
      </IconButton>
    </>
  );
}
