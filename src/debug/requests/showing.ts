import type { DebugProtocol } from '@vscode/debugprotocol';
import { eventOf } from '../../run/trace';
import type { TraceEvent } from '../../run/trace';
import { scopesOf } from '../variables/scopes';
import { noLines } from '../variables/variable';
import { frameOf, numberIn, offer, page, variableFor } from '../wire';
import type { RequestContext, Handlers } from './answer';

/** Handles the requests for the views of the debugger: call stack and variables. */
export function showingHandlers({ player, offered }: RequestContext): Handlers {
  return {
    atOnce: {
      stackTrace: (fields) => {
        const { chain, recording } = player.playing();
        const events: readonly (TraceEvent | undefined)[] = chain.length > 0 ? chain : [undefined];
        const stackFrames = page(events, fields, 'startFrame', 'levels').map((event) => frameOf(recording, event));
        return { body: { stackFrames, totalFrames: events.length } };
      },
      scopes: (fields) => {
        const { recording, step } = player.playing();
        const event = eventOf(recording.run.events, numberIn(fields, 'frameId'));
        const scopes = scopesOf(recording, step, event).map(({ name, lines, late }): DebugProtocol.Scope => {
          // Do not even count the rows: a late section is only computed when the user expands it.
          const own = late ? { variablesReference: offered.create(lines) } : offer(offered, lines);
          return { name, ...own, expensive: late === true };
        });
        return { body: { scopes } };
      },
      variables: (fields) => {
        const lines = offered.get(numberIn(fields, 'variablesReference'), noLines);
        const count = numberIn(fields, 'count');
        const shown = lines.list(numberIn(fields, 'start'), count > 0 ? count : undefined);
        return { body: { variables: shown.map((variable) => variableFor(offered, variable)) } };
      },
    },
  };
}
