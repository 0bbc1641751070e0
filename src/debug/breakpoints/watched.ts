import type { Place } from '../../language/finding';
import { countWhile } from '../../run/columns';
import type { StateProperty, Subject, TraceEvent } from '../../run/trace';
import type { Recording } from '../recording';

/** What a breakpoint watches. */
export type Watched =
  /** Any change of an element, or of one of its properties. */
  | { readonly kind: 'thing'; readonly subject: Subject; readonly property: StateProperty | undefined }
  /** An action of a scenario. */
  | { readonly kind: 'action'; readonly at: Place }
  /** The result of an expectation. */
  | { readonly kind: 'expectation'; readonly at: Place }
  /** The start of a scenario. */
  | { readonly kind: 'scenario'; readonly name: string };

function samePlace(one: Place | undefined, other: Place): boolean {
  return one?.declaration === other.declaration && one.span.start === other.span.start;
}

/** Returns the number of events up to a simulated time, in ms. */
export function stepAtTime(events: readonly TraceEvent[], time_ms: number): number {
  return countWhile(events.length, (place) => (events[place]?.time_ms ?? 0) <= time_ms);
}

function steps({ run, history, actionPlace }: Recording, watched: Watched): readonly number[] {
  switch (watched.kind) {
    case 'thing':
      return history.changesOf(watched.subject, watched.property);
    case 'action':
      return run.events
        .filter((event) => event.kind === 'action' && samePlace(actionPlace(event), watched.at))
        .map(({ id }) => id);
    case 'expectation':
      return run.verdicts
        .filter(({ place }) => samePlace(place, watched.at))
        .map(({ settled_ms }) => stepAtTime(run.events, settled_ms));
    case 'scenario':
      return run.input.scenario === watched.name ? [1] : [];
  }
}

/** Returns the steps at which the watched event happens, in ascending order. */
export function stepsOf(recording: Recording, watched: Watched): readonly number[] {
  const last = recording.run.events.length;
  return steps(recording, watched).filter((step) => step > 0 && step <= last);
}

/** Describes what is watched, for messages. */
export function describeWatched(watched: Watched): string {
  switch (watched.kind) {
    case 'thing': {
      const { kind, name } = watched.subject;
      const element = `${kind.replaceAll('_', ' ')} ${name}`;
      return watched.property === undefined ? element : `the ${watched.property} of ${element}`;
    }
    case 'action':
      return 'this action';
    case 'expectation':
      return 'this expectation';
    case 'scenario':
      return `scenario ${watched.name}`;
  }
}
