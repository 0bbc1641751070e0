import type { DebugProtocol } from '@vscode/debugprotocol';
import type { Bound, Wanted } from '../breakpoints/bound';
import { dataIdOf, ownerPoint, describeDataBreakpoint } from '../breakpoints/data';
import type { DataPoint } from '../breakpoints/data';
import { breakpointLines } from '../breakpoints/lines';
import { parseExpression } from '../expression/parse';
import { isStateProperty } from '../expression/properties';
import { UserProblem } from '../launch';
import type { Recording } from '../recording';
import { breakpointFor, listIn, numberIn, refinementIn, sourceIn, textIn } from '../wire';
import { noLines } from '../variables/variable';
import type { RequestFields } from '../wire';
import type { DebugAnswer, RequestContext, Handlers } from './answer';

function bodyOf(bound: readonly Bound[]): DebugAnswer {
  return { body: { breakpoints: bound.map(breakpointFor) } };
}

/** Returns the target of a data breakpoint for a watched expression such as `VM2.owner`. */
function pointNamed({ declarations, design }: Recording, text: string): DataPoint | undefined {
  const parsed = parseExpression(text);
  if ('problem' in parsed) return undefined;
  const { expression } = parsed;
  const { of, property } = expression.kind === 'property' ? expression : { of: expression, property: undefined };
  if (of.kind !== 'name') return undefined;
  for (const { subject } of declarations.allNamed(of.name, of.of)) {
    if (property === undefined || isStateProperty(subject.kind, property)) return { subject, property };
    if (property === 'owner' && subject.kind === 'resource') return ownerPoint(design.cluster, subject.name);
  }
  return undefined;
}

function pointIn({ player, offered }: RequestContext, fields: RequestFields): DataPoint | undefined {
  const name = textIn(fields, 'name') ?? '';
  const lines = offered.get(numberIn(fields, 'variablesReference'), noLines);
  const listed = lines.list(0, undefined).find((variable) => variable.name === name);
  return listed?.point ?? (listed ? undefined : pointNamed(player.playing().recording, name));
}

function filtersIn(fields: RequestFields): readonly Wanted[] {
  const given = fields['filters'];
  const plain = (Array.isArray(given) ? given : []).filter((one): one is string => typeof one === 'string');
  const none = refinementIn({});
  return [
    ...plain.map((filter): Wanted => ({ kind: 'filter', filter, ...none })),
    ...listIn(fields, 'filterOptions').map((one): Wanted => {
      return { kind: 'filter', filter: textIn(one, 'filterId') ?? '', ...refinementIn(one) };
    }),
  ];
}

/** Handles the requests that set breakpoints. */
export function breakingHandlers(context: RequestContext): Handlers {
  const { player } = context;
  const set = (group: string, wanted: readonly Wanted[]): DebugAnswer =>
    bodyOf(player.breakpoints().set(group, wanted));
  return {
    atOnce: {
      setBreakpoints: (fields) => {
        const source = sourceIn(fields);
        const wanted = listIn(fields, 'breakpoints').map((one): Wanted => {
          return { kind: 'line', source, line: numberIn(one, 'line') - 1, ...refinementIn(one) };
        });
        return set(`lines of ${source}`, wanted);
      },
      setFunctionBreakpoints: (fields) => {
        const wanted = listIn(fields, 'breakpoints').map((one): Wanted => {
          return { kind: 'function', name: textIn(one, 'name') ?? '', ...refinementIn(one) };
        });
        return set('functions', wanted);
      },
      setDataBreakpoints: (fields) => {
        const wanted = listIn(fields, 'breakpoints').map((one): Wanted => {
          return { kind: 'data', dataId: textIn(one, 'dataId') ?? '', ...refinementIn(one) };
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
        const { standstill: stopInfo } = player;
        if (stopInfo?.reason !== 'exception') throw new UserProblem('The simulation is not paused at a problem.');
        const text = stopInfo.text ?? '';
        const [exceptionId = ''] = text.split(': ');
        const body: DebugProtocol.ExceptionInfoResponse['body'] = {
          exceptionId,
          description: text.slice(exceptionId.length + 2),
          breakMode: 'always',
        };
        return { body };
      },
      breakpointLocations: (fields) => {
        const first = numberIn(fields, 'line') - 1;
        const last = Math.max(first, numberIn(fields, 'endLine') - 1);
        const lines = breakpointLines(player.playing().recording, sourceIn(fields), first, last);
        return { body: { breakpoints: lines.map((line) => ({ line: line + 1 })) } };
      },
    },
  };
}
