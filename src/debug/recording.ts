import type { Place } from '../language/finding';
import type { Subject, TraceEvent, Run } from '../run/trace';
import { actionPlaces } from './action-places';
import type { ObservedStep } from './expression/moment';
import { historyOf } from '../run/history';
import type { History } from '../run/history';
import type { SourceLocation, SimulatedDesign } from './host';
import { headOf, declarationIndexOf } from './things';
import type { DeclarationIndex } from './things';

/** A finished run with its indexes. It never changes. */
export interface Recording {
  readonly design: SimulatedDesign;
  readonly run: Run;
  readonly declarations: DeclarationIndex;
  readonly history: History;
  /** Returns the place of an action in the scenario; undefined for an action that was typed. */
  readonly actionPlace: (event: TraceEvent) => Place | undefined;
  /**
   * Returns the declaration of an event's subject, or the line of an action. Without an event, returns the line of the
   * first action.
   */
  readonly locate: (event: TraceEvent | undefined) => SourceLocation | undefined;
  /** Returns the data that expressions can access after `step` events. */
  observe(step: number, subject?: Subject): ObservedStep;
}

/** Creates the indexes of a run. Takes time proportional to the number of events. */
export function recordingOf(design: SimulatedDesign, run: Run): Recording {
  const declarations = declarationIndexOf(design.cluster);
  const history = historyOf(run);
  const places = actionPlaces(run);
  const placeOf = (event: TraceEvent | undefined): Place | undefined => {
    if (!event) return run.input.actions[0]?.place;
    const written = places.get(event);
    if (written) return written;
    const found = declarations.find(event.subject);
    return found && headOf(found);
  };
  let last = { step: 0, state: history.at(0) };
  return {
    design,
    run,
    declarations,
    history,
    actionPlace: (event) => places.get(event),
    locate: (event) => {
      const place = placeOf(event);
      return place && design.locate(place);
    },
    observe: (step, subject) => {
      // Reuse the state object of a step, because computed values are cached by it.
      if (last.step !== step) last = { step, state: history.at(step) };
      const time_ms = run.events[step - 1]?.time_ms ?? 0;
      return { cluster: design.cluster, declarations, state: last.state, time_ms, subject };
    },
  };
}
