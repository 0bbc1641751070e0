import type { DebugProtocol } from '@vscode/debugprotocol';
import { watchedAt } from '../breakpoints/lines';
import { stepsOf } from '../breakpoints/watched';
import { countUpTo } from '../../run/history';
import { UserProblem } from '../launch';
import type { Playback } from '../playback';
import { movements } from '../stepping';
import type { Movement } from '../stepping';
import { frameOf, numberIn, sourceIn } from '../wire';
import type { RequestFields } from '../wire';
import type { DebugAnswer, RequestContext, Handlers } from './answer';

/** Maximum number of events that *Jump to Cursor* offers for a line. */
const maxTargets = 20;

/** Returns the events at a line: first those after the current step, then those before it, the nearest first. */
function targetsAt({ recording, step }: Playback, fields: RequestFields): readonly DebugProtocol.GotoTarget[] {
  const line = numberIn(fields, 'line');
  const found = watchedAt(recording, sourceIn(fields), line - 1);
  if (!found) return [];
  const steps = stepsOf(recording, found.watched);
  const here = countUpTo(steps, step);
  return [...steps.slice(here), ...steps.slice(0, here).toReversed()].slice(0, maxTargets).map((id) => {
    const event = recording.run.events[id - 1];
    return { id, label: frameOf(recording, event).name, line };
  });
}

function stepIn(fields: RequestFields): number {
  const { step } = fields;
  if (typeof step === 'number' && Number.isInteger(step) && step >= 0) return step;
  throw new UserProblem('“step” must be a number of events.');
}

/** Handles the requests that move a session to another step. */
export function movingHandlers({ player }: RequestContext): Handlers {
  const moving =
    (movement: Movement): (() => DebugAnswer) =>
    () => {
      player.playing();
      const isRun = movement === 'continue' || movement === 'reverseContinue';
      return {
        ...(isRun && { body: { allThreadsContinued: true } }),
        then: () => {
          player.move(movement);
        },
      };
    };
  const going = (step: number, reason: 'goto' | 'pause' = 'goto'): DebugAnswer => {
    player.playing();
    return {
      then: () => {
        player.goTo(step, reason);
      },
    };
  };
  return {
    atOnce: {
      ...Object.fromEntries(movements.map((movement) => [movement, moving(movement)])),
      // A run never moves on its own, so there is nothing to pause.
      pause: () => going(player.playing().step, 'pause'),
      gotoTargets: (fields) => ({ body: { targets: targetsAt(player.playing(), fields) } }),
      goto: (fields) => going(numberIn(fields, 'targetId')),
      goToStep: (fields) => going(stepIn(fields)),
      show: () => ({
        then: () => {
          player.show();
        },
      }),
    },
  };
}
