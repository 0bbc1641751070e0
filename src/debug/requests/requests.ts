/** Dispatches debug requests, and handles those that start, end or move a session. */

import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatRounded } from '../../model/duration';
import { actionRows } from '../../presentation/timeline/actions';
import { isRecord } from '../../protocol/parse';
import { clusterThread } from '../../protocol/simulation';
import { countUpTo } from '../../run/history';
import { filters, watchedSteps, watchedAt } from '../breakpoints/targets';
import { DebugUserError } from '../launch';
import type { Playback, WantedPosition } from '../playback';
import { movements, type Movement } from '../stepping';
import { stackFrameOf, numberArgument, sourceArgument, textArgument, type RequestFields } from './convert';
import type { DebugAnswer, DebugReply, Handlers, RequestContext } from './handler';
import { breakpointHandlers, replHandlers, variableHandlers } from './inspect';

const families = [lifecycleHandlers, steppingHandlers, breakpointHandlers, variableHandlers, replHandlers] as const;

/** Creates the function that answers all requests. Errors contain the message for the user. */
export function createRequestHandler(
  context: RequestContext,
): (command: string, given: unknown, reply: DebugReply) => void {
  const all = families.map((family) => family(context));
  const atOnce = new Map(all.flatMap((handlers) => Object.entries(handlers.atOnce ?? {})));
  const inTime = new Map(all.flatMap((handlers) => Object.entries(handlers.deferred ?? {})));
  return (command, given, reply) => {
    const fields = isRecord(given) ? given : {};
    const quick = atOnce.get(command);
    const slow = inTime.get(command);
    if (quick) reply(() => quick(fields));
    else if (slow) slow(fields, reply);
    else throw new DebugUserError(`A simulation does not support the request “${command}”.`);
  };
}

const capabilities: DebugProtocol.Capabilities = {
  supportsConfigurationDoneRequest: true,
  supportsStepBack: true,
  supportsRestartRequest: true,
  supportsTerminateRequest: true,
  supportsCancelRequest: true,
  supportsGotoTargetsRequest: true,
  supportsEvaluateForHovers: true,
  supportsCompletionsRequest: true,
  completionTriggerCharacters: ['.', ' '],
  supportsBreakpointLocationsRequest: true,
  supportsConditionalBreakpoints: true,
  supportsHitConditionalBreakpoints: true,
  supportsLogPoints: true,
  supportsFunctionBreakpoints: true,
  supportsDataBreakpoints: true,
  supportsExceptionFilterOptions: true,
  supportsExceptionInfoRequest: true,
  exceptionBreakpointFilters: filters.map(({ id, label, description }) => ({
    filter: id,
    label,
    description,
    default: false,
    supportsCondition: true,
    conditionDescription: 'Pauses only if this is true, for example HostB.state == up',
  })),
};

/** Handles the requests that start, restart and end a session. */
function lifecycleHandlers(context: RequestContext): Handlers {
  const { player, end } = context;
  const restart = (fields: RequestFields, reply: DebugReply): void => {
    player.restart(fields['arguments'], (ready) => {
      reply(() => {
        ready();
        return {
          then: () => {
            player.begin();
          },
        };
      });
    });
  };
  return {
    atOnce: {
      initialize: (fields) => {
        context.initialize(fields);
        return { body: capabilities };
      },
      configurationDone: () => ({
        then: () => {
          player.begin();
        },
      }),
      threads: () => ({
        body: { threads: [{ id: clusterThread, name: player.current?.recording.run.input.scenario ?? 'Simulation' }] },
      }),
      cancel: (fields) => {
        // Only requests with a progress notification can be canceled; the others have been answered already.
        if (textArgument(fields, 'progressId') !== undefined) player.cancel();
        return {};
      },
      terminate: () => ({ then: end }),
      disconnect: () => ({ then: end }),
    },
    deferred: {
      launch: (fields, reply) => {
        player.launch(fields, (ready) => {
          reply(() => {
            ready();
            return {};
          });
        });
      },
      repeat: (fields, reply) => {
        player.repeat((ready) => {
          reply(() => {
            ready();
            return {};
          });
        }, fields['isInBackground'] === true);
      },
      restart,
      runAgain: restart,
    },
  };
}

/** Maximum number of events that *Jump to Cursor* offers for a line. */
const maxTargets = 20;

/** Returns the events at a line: first those after the current step, then those before it, the nearest first. */
function targetsAt({ recording, step }: Playback, fields: RequestFields): readonly DebugProtocol.GotoTarget[] {
  const line = numberArgument(fields, 'line');
  const found = watchedAt(recording, sourceArgument(fields), line - 1);
  if (!found) return [];
  const steps = watchedSteps(recording, found.watched);
  const here = countUpTo(steps, step);
  return [...steps.slice(here), ...steps.slice(0, here).toReversed()].slice(0, maxTargets).map((id) => {
    const event = recording.run.events[id - 1];
    return { id, label: stackFrameOf(recording, event).name, line };
  });
}

function stepIn(fields: RequestFields): number {
  const { step } = fields;
  if (typeof step === 'number' && Number.isInteger(step) && step >= 0) return step;
  throw new DebugUserError('“step” must be a number of events.');
}

/** Handles the requests that move a session to another step. */
function steppingHandlers({ player }: RequestContext): Handlers {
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
  const going = (position: WantedPosition, reason: 'goto' | 'pause' = 'goto'): DebugAnswer => {
    player.playing();
    return {
      then: () => {
        player.goTo(position, reason);
      },
    };
  };
  return {
    atOnce: {
      ...Object.fromEntries(movements.map((movement) => [movement, moving(movement)])),
      // A run never moves on its own, so there is nothing to pause.
      pause: () => going(player.playing(), 'pause'),
      gotoTargets: (fields) => ({ body: { targets: targetsAt(player.playing(), fields) } }),
      goto: (fields) => going({ step: numberArgument(fields, 'targetId'), isAtEvent: true }),
      goToStep: (fields) =>
        going({
          step: stepIn(fields),
          isWaiting: fields['isWaiting'] === true,
          isAtEvent: fields['isAtEvent'] === true,
        }),
      laterActions: () => {
        const { recording, step, time_ms } = player.playing();
        const actions = actionRows(recording.run, step).map(({ text, time }) => `“${text}” at ${time}`);
        return {
          body: { actions, now: formatRounded(time_ms), areAll: actions.length === recording.run.input.actions.length },
        };
      },
      show: () => ({
        then: () => {
          player.show();
        },
      }),
    },
  };
}
