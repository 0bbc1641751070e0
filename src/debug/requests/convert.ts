/** Converts between the messages of the Debug Adapter Protocol and our own types. */

import type { Handles } from '@vscode/debugadapter';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatTime } from '../../model/duration';
import { isRecord } from '../../protocol/parse';
import type { TraceEvent } from '../../run/trace';
import type { BoundBreakpoint, BreakpointOptions } from '../breakpoints/breakpoints';
import { debugSourceOf } from '../declarations';
import type { Recording } from '../playback';
import type { VariableList, Variable } from '../variables';

/** The lists that the client can request, by reference number. */
export type VariableHandles = Handles<VariableList>;

/** The arguments of a request, not yet validated. */
export type RequestFields = Readonly<Record<string, unknown>>;

/** Returns a number from the arguments; 0 if it is missing, which has the same meaning in the protocol. */
export function numberArgument(fields: RequestFields, name: string): number {
  const value = fields[name];
  return typeof value === 'number' ? value : 0;
}

/** Returns a text from the arguments; undefined if it is missing or empty. */
export function textArgument(fields: RequestFields, name: string): string | undefined {
  const value = fields[name];
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/** Returns the objects in a list from the arguments. */
export function listArgument(fields: RequestFields, name: string): readonly RequestFields[] {
  const value = fields[name];
  return Array.isArray(value) ? value.filter(isRecord) : [];
}

/** Returns the path or URI of the file in a request; empty if there is none. */
export function sourceArgument(fields: RequestFields): string {
  const source = fields['source'];
  return isRecord(source) ? (textArgument(source, 'path') ?? '') : '';
}

/** Returns the settings of a breakpoint, apart from its position. */
export function breakpointOptionsIn(fields: RequestFields): BreakpointOptions {
  return {
    condition: textArgument(fields, 'condition'),
    hitCondition: textArgument(fields, 'hitCondition'),
    logMessage: textArgument(fields, 'logMessage'),
  };
}

/** Converts a breakpoint to the format of the protocol, in which lines count from 1. */
export function breakpointFor({ id, line, verified, message }: BoundBreakpoint): DebugProtocol.Breakpoint {
  return { id, verified, ...(line !== undefined && { line: line + 1 }), ...(message !== undefined && { message }) };
}

/** Creates the stack frame of an event. Without an event, that of the position before the first one. */
export function stackFrameOf({ locate }: Recording, event: TraceEvent | undefined): DebugProtocol.StackFrame {
  const at = locate(event);
  return {
    id: event?.id ?? 0,
    name: event ? `${formatTime(event.time_ms)}  ${event.text}` : 'Before the first event',
    line: at ? at.range.start.line + 1 : 0,
    column: at ? at.range.start.character + 1 : 0,
    ...(at ? { source: debugSourceOf(at.uri) } : { presentationHint: 'subtle' as const }),
  };
}

/** Longer lists are requested in pages. */
const pageSize = 100;

/** Returns the reference with which the client requests a list, and its length if it should be requested in pages. */
export function referenceTo(
  offered: VariableHandles,
  lines: VariableList | undefined,
): Pick<DebugProtocol.Variable, 'variablesReference' | 'indexedVariables' | 'namedVariables'> {
  if (!lines) return { variablesReference: 0 };
  const size = lines.count > pageSize ? { indexedVariables: lines.count } : {};
  return { variablesReference: offered.create(lines), ...size };
}

/** Converts a row of the Variables view to the format of the protocol. */
export function variableFor(
  offered: VariableHandles,
  { name, value, expression, children }: Variable,
): DebugProtocol.Variable {
  return {
    name,
    value,
    ...referenceTo(offered, children),
    ...(expression !== undefined && { evaluateName: expression }),
  };
}

/** Returns the requested part of a list. */
export function page<T>(all: readonly T[], fields: RequestFields, startName: string, countName: string): readonly T[] {
  const start = numberArgument(fields, startName);
  const count = numberArgument(fields, countName);
  return all.slice(start, count > 0 ? start + count : undefined);
}

/** The numbers that a client uses for the first line and the first column: 0 or 1. */
interface ClientNumbering {
  readonly line: number;
  readonly column: number;
  /** The first column in the `start` of a completion. */
  readonly start: number;
}

/** Reads the numbering from the `initialize` request. The default is 1 (Debug Adapter Protocol, Initialize). */
export function numberingOf(client: Readonly<Record<string, unknown>>): ClientNumbering {
  const column = client['columnsStartAt1'] === false ? 0 : 1;
  // VS Code counts columns from 1, but uses `start` as an index.
  const start = client['clientID'] === 'vscode' ? 0 : column;
  return { line: client['linesStartAt1'] === false ? 0 : 1, column, start };
}

type Fields = Readonly<Record<string, keyof ClientNumbering>>;

const received: Fields = { line: 'line', endLine: 'line', column: 'column', endColumn: 'column' };

/** In requests, `start` is an index and not a column. */
const sent: Fields = { ...received, start: 'start' };

/** Converts the lines and columns in a request, so that they count from 1. */
export function fromClient(given: unknown, numbering: ClientNumbering): unknown {
  return shifted(given, received, { line: 1 - numbering.line, column: 1 - numbering.column, start: 0 });
}

/** Converts the lines and columns in an answer or event to the numbering of the client. */
export function forClient(body: unknown, numbering: ClientNumbering): unknown {
  return shifted(body, sent, { line: numbering.line - 1, column: numbering.column - 1, start: numbering.start - 1 });
}

function shifted(value: unknown, fields: Fields, by: ClientNumbering): unknown {
  if (by.line === 0 && by.column === 0 && by.start === 0) return value;
  if (Array.isArray(value)) return value.map((one) => shifted(one, fields, by));
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => {
      const field = Object.hasOwn(fields, name) ? fields[name] : undefined;
      // A stack frame without a source always has line 0.
      if (field && typeof inner === 'number') return [name, Math.max(0, inner + by[field])];
      return [name, shifted(inner, fields, by)];
    }),
  );
}
