/** The events that a session sends to the debug client. */

import {
  BreakpointEvent,
  Event,
  OutputEvent,
  ProgressEndEvent,
  ProgressStartEvent,
  ProgressUpdateEvent,
  StoppedEvent,
} from '@vscode/debugadapter';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatDuration } from '../model/duration';
import { actionsChangedEvent, clusterThread, textChangedEvent, type LaunchActions } from '../protocol/simulation';
import type { TraceEvent } from '../run/trace';
import type { RunProgress } from '../simulation/simulate';
import type { BoundBreakpoint } from './breakpoints/breakpoints';
import { debugSourceOf } from './declarations';
import type { SourceLocation } from './playback';
import { breakpointFor } from './requests/convert';

/** One line of the debug console. */
export interface ConsoleLine {
  readonly text: string;
  /** VS Code shows `stdout` as plain text, `console` as a warning, `stderr` as an error, and `important` also as a notification. */
  readonly category: 'stdout' | 'console' | 'stderr' | 'important';
  readonly event?: TraceEvent;
}

/** Where and why a session has stopped, for the debug client. */
export interface StopInfo {
  readonly reason: DebugProtocol.StoppedEvent['body']['reason'];
  readonly description: string;
  /** Text of the current event. */
  readonly text: string | undefined;
  /** Set at an exception breakpoint. */
  readonly problem?: { readonly label: string; readonly text: string } | undefined;
  readonly breakpoints: readonly number[];
}

/** Reports that the session has stopped. */
export function stoppedEvent({ reason, description, text, breakpoints }: StopInfo): DebugProtocol.StoppedEvent {
  const event: DebugProtocol.StoppedEvent = new StoppedEvent(reason, clusterThread);
  event.body = {
    reason,
    description,
    threadId: clusterThread,
    allThreadsStopped: true,
    ...(text !== undefined && { text }),
    ...(breakpoints.length > 0 && { hitBreakpointIds: [...breakpoints] }),
  };
  return event;
}

/** Writes a line to the debug console, with a link to the declaration of the event's subject. */
export function outputEvent(
  { text, category }: ConsoleLine,
  at: SourceLocation | undefined,
): DebugProtocol.OutputEvent {
  const event: DebugProtocol.OutputEvent = new OutputEvent(`${text}\n`, category);
  if (at) {
    event.body.source = debugSourceOf(at.uri);
    event.body.line = at.range.start.line + 1;
  }
  return event;
}

/** Reports that a breakpoint has changed. */
export function breakpointEvent(bound: BoundBreakpoint): Event {
  return new BreakpointEvent('changed', breakpointFor(bound));
}

/** Reports that the design has changed since the run started. */
export function textChanged(uri: string): Event {
  return new Event(textChangedEvent, { uri });
}

/** Reports the actions of the run after the user has changed them. */
export function actionsChanged(actions: LaunchActions): Event {
  return new Event(actionsChangedEvent, actions);
}

/** Reports the progress of a long simulation. */
export function progressEvents(id: string): {
  readonly start: Event;
  readonly update: (progress: RunProgress) => Event;
  readonly end: Event;
} {
  const start = new ProgressStartEvent(id, 'Simulating');
  Object.assign(start.body, { cancellable: true });
  return {
    start,
    update: ({ time_ms, events }) =>
      new ProgressUpdateEvent(id, `${events} events, ${formatDuration(time_ms)} of the run`),
    end: new ProgressEndEvent(id),
  };
}
