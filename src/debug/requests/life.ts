import type { DebugProtocol } from '@vscode/debugprotocol';
import { clusterThread } from '../../protocol/sessions';
import { filters } from '../breakpoints/filters';
import { textIn } from '../wire';
import type { RequestContext, Handlers } from './answer';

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
export function lifeHandlers(context: RequestContext): Handlers {
  const { player, end } = context;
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
        if (textIn(fields, 'progressId') !== undefined) player.giveUp();
        return {};
      },
      terminate: () => ({ then: end }),
      disconnect: () => ({ then: end }),
    },
    inTime: {
      launch: (fields, reply) => {
        player.launch(fields, (ready) => {
          reply(() => {
            ready();
            return {};
          });
        });
      },
      restart: (fields, reply) => {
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
      },
    },
  };
}
