/** Handles the debug requests that look at a run: evaluation, call stack, variables and breakpoints. */

import type { DebugProtocol } from '@vscode/debugprotocol';
import { isStringList } from '../../protocol/parse';
import { eventOf, type TraceEvent } from '../../run/trace';
import { fileKeyOf } from '../../util/file-key';
import type { BoundBreakpoint, BreakpointRequest } from '../breakpoints/breakpoints';
import {
  breakpointLines,
  dataIdOf,
  describeDataBreakpoint,
  ownerTarget,
  type DataTarget,
} from '../breakpoints/targets';
import { isStateProperty } from '../expression/evaluate';
import { parseExpression } from '../expression/parse';
import { DebugUserError } from '../launch';
import { callStackOf, type Recording } from '../playback';
import { completionsOf, evaluateInConsole, hoveredElement, isAction, explainState, type ReplCompletion } from '../repl';
import { noVariables, scopesOf } from '../variables';
import {
  breakpointFor,
  stackFrameOf,
  listArgument,
  numberArgument,
  referenceTo,
  page,
  breakpointOptionsIn,
  sourceArgument,
  textArgument,
  variableFor,
  type RequestFields,
} from './convert';
import type { DebugAnswer, DebugReply, Handlers, RequestContext } from './handler';

const sorts: Readonly<Record<ReplCompletion['sort'], DebugProtocol.CompletionItemType>> = {
  word: 'keyword',
  thing: 'reference',
  property: 'property',
};

function inject(
  { player }: RequestContext,
  actions: readonly string[],
  reply: DebugReply,
  bodyOf: (text: string) => object,
): void {
  player.inject(actions, (answer) => {
    reply(() => ({ body: bodyOf(answer()) }));
  });
}

function evaluate(context: RequestContext, fields: RequestFields, reply: DebugReply): void {
  const { player, offered } = context;
  const written = textArgument(fields, 'expression') ?? '';
  if (fields['context'] === 'repl' && isAction(written)) {
    inject(context, [written], reply, (result) => ({ result, variablesReference: 0 }));
    return;
  }
  if (fields['context'] === 'hover') {
    reply(() => {
      const { result, lines } = hoveredElement(player.playing(), written);
      return { body: { result, ...referenceTo(offered, lines) } };
    });
    return;
  }
  reply(() => {
    const playback = player.playing();
    // In the stack frame of an event, names without an element refer to properties of the event's subject.
    const event = eventOf(playback.recording.run.events, numberArgument(fields, 'frameId'));
    const { result, lines } = evaluateInConsole(playback, written, event?.subject);
    return { body: { result, ...referenceTo(offered, lines) } };
  });
}

/** Returns the line in the debug console up to the cursor. Columns count from 1. */
function lineIn(fields: RequestFields): string {
  const text = textArgument(fields, 'text') ?? '';
  const line = text.split('\n')[Math.max(0, numberArgument(fields, 'line') - 1)] ?? text;
  return line.slice(0, Math.max(0, numberArgument(fields, 'column') - 1));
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
        const source = textArgument(fields, 'source');
        const pointed = source !== undefined && typeof line === 'number' ? { source, line } : undefined;
        return { body: explainState(player.playing(), textArgument(fields, 'subject'), pointed) };
      },
    },
    deferred: {
      evaluate: (fields, reply) => {
        evaluate(context, fields, reply);
      },
      inject: ({ action, actions = [action] }, reply) => {
        inject(context, isStringList(actions) ? actions : [], reply, (text) => ({ text }));
      },
      replaceLater: ({ actions }, reply) => {
        player.replaceLater(isStringList(actions) ? actions : [], (answer) => {
          reply(() => {
            answer();
            return {};
          });
        });
      },
      changeAction: ({ id, time }, reply) => {
        if (typeof id !== 'string' || (time !== null && typeof time !== 'string'))
          throw new DebugUserError('“id” must be an action, and “time” a time or null.');
        player.change({ id, time }, (answer) => {
          reply(() => {
            answer();
            return {};
          });
        });
      },
      append: ({ actions }, reply) => {
        player.append(isStringList(actions) ? actions : [], (answer) => {
          reply(() => {
            answer();
            return {};
          });
        });
      },
    },
  };
}

/** Handles the requests for the views of the debugger: call stack and variables. */
export function variableHandlers({ player, offered }: RequestContext): Handlers {
  return {
    atOnce: {
      stackTrace: (fields) => {
        const playback = player.playing();
        const { recording } = playback;
        const chain = callStackOf(playback, textArgument(fields, 'selected'));
        const events: readonly (TraceEvent | undefined)[] = chain.length > 0 ? chain : [undefined];
        const stackFrames = page(events, fields, 'startFrame', 'levels').map((event) => stackFrameOf(recording, event));
        return { body: { stackFrames, totalFrames: events.length } };
      },
      scopes: (fields) => {
        const { recording, step } = player.playing();
        const event = eventOf(recording.run.events, numberArgument(fields, 'frameId'));
        const scopes = scopesOf(recording, step, event).map(({ name, lines, isLazy }): DebugProtocol.Scope => {
          // Do not even count the rows: a lazy section is only computed when the user expands it.
          const own = isLazy ? { variablesReference: offered.create(lines) } : referenceTo(offered, lines);
          return { name, ...own, expensive: isLazy === true };
        });
        return { body: { scopes } };
      },
      variables: (fields) => {
        const lines = offered.get(numberArgument(fields, 'variablesReference'), noVariables);
        const count = numberArgument(fields, 'count');
        const shown = lines.list(numberArgument(fields, 'start'), count > 0 ? count : undefined);
        return { body: { variables: shown.map((variable) => variableFor(offered, variable)) } };
      },
    },
  };
}

function bodyOf(bound: readonly BoundBreakpoint[]): DebugAnswer {
  return { body: { breakpoints: bound.map(breakpointFor) } };
}

/** Returns the target of a data breakpoint for a watched expression such as `VM2.owner`. */
function dataTargetNamed({ declarations, design }: Recording, text: string): DataTarget | undefined {
  const parsed = parseExpression(text);
  if ('problem' in parsed) return undefined;
  const { expression } = parsed;
  const { of, property } = expression.kind === 'property' ? expression : { of: expression, property: undefined };
  if (of.kind !== 'name') return undefined;
  for (const { subject } of declarations.allNamed(of.name, of.of)) {
    if (property === undefined || isStateProperty(subject.kind, property)) return { subject, property };
    if (property === 'owner' && subject.kind === 'resource') return ownerTarget(design.cluster, subject.name);
  }
  return undefined;
}

function pointIn({ player, offered }: RequestContext, fields: RequestFields): DataTarget | undefined {
  const name = textArgument(fields, 'name') ?? '';
  const lines = offered.get(numberArgument(fields, 'variablesReference'), noVariables);
  const listed = lines.list(0, undefined).find((variable) => variable.name === name);
  return listed?.point ?? (listed ? undefined : dataTargetNamed(player.playing().recording, name));
}

function filtersIn(fields: RequestFields): readonly BreakpointRequest[] {
  const given = fields['filters'];
  const plain = (Array.isArray(given) ? given : []).filter((one): one is string => typeof one === 'string');
  const none = breakpointOptionsIn({});
  return [
    ...plain.map((filter): BreakpointRequest => ({ kind: 'filter', filter, ...none })),
    ...listArgument(fields, 'filterOptions').map((one): BreakpointRequest => {
      return { kind: 'filter', filter: textArgument(one, 'filterId') ?? '', ...breakpointOptionsIn(one) };
    }),
  ];
}

/** Handles the requests that set breakpoints. */
export function breakpointHandlers(context: RequestContext): Handlers {
  const { player } = context;
  const set = (group: string, wanted: readonly BreakpointRequest[]): DebugAnswer =>
    bodyOf(player.breakpoints().set(group, wanted));
  return {
    atOnce: {
      setBreakpoints: (fields) => {
        const source = sourceArgument(fields);
        const wanted = listArgument(fields, 'breakpoints').map((one): BreakpointRequest => {
          return { kind: 'line', source, line: numberArgument(one, 'line') - 1, ...breakpointOptionsIn(one) };
        });
        return set(`lines of ${fileKeyOf(source)}`, wanted);
      },
      setFunctionBreakpoints: (fields) => {
        const wanted = listArgument(fields, 'breakpoints').map((one): BreakpointRequest => {
          return { kind: 'function', name: textArgument(one, 'name') ?? '', ...breakpointOptionsIn(one) };
        });
        return set('functions', wanted);
      },
      setDataBreakpoints: (fields) => {
        const wanted = listArgument(fields, 'breakpoints').map((one): BreakpointRequest => {
          return { kind: 'data', dataId: textArgument(one, 'dataId') ?? '', ...breakpointOptionsIn(one) };
        });
        return set('data', wanted);
      },
      setExceptionBreakpoints: (fields) => set('filters', filtersIn(fields)),
      dataBreakpointInfo: (fields) => {
        const point = pointIn(context, fields);
        if (!point) return { body: { dataId: null, description: 'This value does not change in a simulation.' } };
        const body = {
          dataId: dataIdOf(point),
          description: describeDataBreakpoint(point),
          accessTypes: ['write'],
          canPersist: true,
        };
        return { body };
      },
      exceptionInfo: () => {
        const problem = player.stopInfo?.problem;
        if (!problem) throw new DebugUserError('The simulation is not paused at a problem.');
        const body: DebugProtocol.ExceptionInfoResponse['body'] = {
          exceptionId: problem.label,
          description: problem.text,
          breakMode: 'always',
        };
        return { body };
      },
      breakpointLocations: (fields) => {
        const first = numberArgument(fields, 'line') - 1;
        const last = Math.max(first, numberArgument(fields, 'endLine') - 1);
        const lines = breakpointLines(player.playing().recording, sourceArgument(fields), first, last);
        return { body: { breakpoints: lines.map((line) => ({ line: line + 1 })) } };
      },
    },
  };
}
