import type { Handles } from '@vscode/debugadapter';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatTime } from '../model/duration';
import { isRecord } from '../protocol/parse';
import type { TraceEvent } from '../run/trace';
import type { Bound, Refinement } from './breakpoints/bound';
import type { Recording } from './recording';
import { sourceOf } from './sources';
import type { Lines, Variable } from './variables/variable';

/** The lists that the client can request, by reference number. */
export type Offered = Handles<Lines>;

/** The arguments of a request, not yet validated. */
export type RequestFields = Readonly<Record<string, unknown>>;

/** Returns a number from the arguments; 0 if it is missing, which has the same meaning in the protocol. */
export function numberIn(fields: RequestFields, name: string): number {
  const value = fields[name];
  return typeof value === 'number' ? value : 0;
}

/** Returns a text from the arguments; undefined if it is missing or empty. */
export function textIn(fields: RequestFields, name: string): string | undefined {
  const value = fields[name];
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/** Returns the objects in a list from the arguments. */
export function listIn(fields: RequestFields, name: string): readonly RequestFields[] {
  const value = fields[name];
  return Array.isArray(value) ? value.filter(isRecord) : [];
}

/** Returns the path or URI of the file in a request; empty if there is none. */
export function sourceIn(fields: RequestFields): string {
  const source = fields['source'];
  return isRecord(source) ? (textIn(source, 'path') ?? '') : '';
}

/** Returns the settings of a breakpoint, apart from its position. */
export function refinementIn(fields: RequestFields): Refinement {
  return {
    condition: textIn(fields, 'condition'),
    hitCondition: textIn(fields, 'hitCondition'),
    logMessage: textIn(fields, 'logMessage'),
  };
}

/** Converts a breakpoint to the format of the protocol, in which lines count from 1. */
export function breakpointFor({ id, line, verified, message }: Bound): DebugProtocol.Breakpoint {
  return { id, verified, ...(line !== undefined && { line: line + 1 }), ...(message !== undefined && { message }) };
}

/** Creates the stack frame of an event. Without an event, that of the position before the first one. */
export function frameOf({ locate }: Recording, event: TraceEvent | undefined): DebugProtocol.StackFrame {
  const at = locate(event);
  return {
    id: event?.id ?? 0,
    name: event ? `${formatTime(event.time_ms)}  ${event.text}` : 'Before the first event',
    line: at ? at.range.start.line + 1 : 0,
    column: at ? at.range.start.character + 1 : 0,
    ...(at ? { source: sourceOf(at.uri) } : { presentationHint: 'subtle' as const }),
  };
}

/** Longer lists are requested in pages. */
const longestPage = 100;

/** Returns the reference with which the client requests a list, and its length if it should be requested in pages. */
export function offer(
  offered: Offered,
  lines: Lines | undefined,
): Pick<DebugProtocol.Variable, 'variablesReference' | 'indexedVariables' | 'namedVariables'> {
  if (!lines) return { variablesReference: 0 };
  const size = lines.count > longestPage ? { indexedVariables: lines.count } : {};
  return { variablesReference: offered.create(lines), ...size };
}

/** Converts a row of the Variables view to the format of the protocol. */
export function variableFor(offered: Offered, { name, value, expression, children }: Variable): DebugProtocol.Variable {
  return { name, value, ...offer(offered, children), ...(expression !== undefined && { evaluateName: expression }) };
}

/** Returns the requested part of a list. */
export function page<T>(all: readonly T[], fields: RequestFields, startName: string, countName: string): readonly T[] {
  const start = numberIn(fields, startName);
  const count = numberIn(fields, countName);
  return all.slice(start, count > 0 ? start + count : undefined);
}
