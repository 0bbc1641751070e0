import type { DebugProtocol } from '@vscode/debugprotocol';
import { eventOf } from '../../run/trace';
import { isAction } from '../asking/actions';
import { completionsOf } from '../asking/complete';
import type { ReplCompletion } from '../asking/complete';
import { evaluation, hoveredElement } from '../asking/evaluate';
import { whyOf } from '../asking/why';
import { UserProblem } from '../launch';
import { numberIn, offer, textIn } from '../wire';
import type { RequestFields } from '../wire';
import type { RequestContext, Handlers, DebugReply } from './answer';

const sorts: Readonly<Record<ReplCompletion['sort'], DebugProtocol.CompletionItemType>> = {
  word: 'keyword',
  thing: 'reference',
  property: 'property',
};

function inject({ player }: RequestContext, action: string, reply: DebugReply, bodyOf: (text: string) => object): void {
  player.inject(action, (answer) => {
    reply(() => ({ body: bodyOf(answer()) }));
  });
}

function evaluate(context: RequestContext, fields: RequestFields, reply: DebugReply): void {
  const { player, offered } = context;
  const written = textIn(fields, 'expression') ?? '';
  if (fields['context'] === 'repl' && isAction(written)) {
    inject(context, written, reply, (result) => ({ result, variablesReference: 0 }));
    return;
  }
  if (fields['context'] === 'hover') {
    reply(() => {
      const { result, lines } = hoveredElement(player.playing(), written);
      return { body: { result, ...offer(offered, lines) } };
    });
    return;
  }
  reply(() => {
    const playback = player.playing();
    // In the stack frame of an event, names without an element refer to properties of the event's subject.
    const event = eventOf(playback.recording.run.events, numberIn(fields, 'frameId'));
    const { result, lines } = evaluation(playback, written, event?.subject);
    return { body: { result, ...offer(offered, lines) } };
  });
}

/** Returns the line in the debug console up to the cursor. Columns count from 1. */
function lineIn(fields: RequestFields): string {
  const text = textIn(fields, 'text') ?? '';
  const line = text.split('\n')[Math.max(0, numberIn(fields, 'line') - 1)] ?? text;
  return line.slice(0, Math.max(0, numberIn(fields, 'column') - 1));
}

/** Handles requests about a run: evaluate expressions, explain states, and add actions. */
export function replHandlers(context: RequestContext): Handlers {
  const { player } = context;
  return {
    atOnce: {
      completions: (fields) => {
        const { design, declarations } = player.playing().recording;
        const line = lineIn(fields);
        const { start, items } = completionsOf(design.cluster, declarations, line);
        const targets = items.map(({ text, sort }): DebugProtocol.CompletionItem => {
          return { label: text, text, type: sorts[sort], start: start + 1, length: line.length - start };
        });
        return { body: { targets } };
      },
      why: (fields) => {
        const line = fields['line'];
        const source = textIn(fields, 'source');
        const pointed = source !== undefined && typeof line === 'number' ? { source, line } : undefined;
        return { body: whyOf(player.playing(), textIn(fields, 'subject'), pointed) };
      },
    },
    inTime: {
      evaluate: (fields, reply) => {
        evaluate(context, fields, reply);
      },
      inject: (fields, reply) => {
        const action = textIn(fields, 'action');
        if (action === undefined) throw new UserProblem('Enter an action, such as “fail node HostB”.');
        inject(context, action, reply, (text) => ({ text }));
      },
    },
  };
}
