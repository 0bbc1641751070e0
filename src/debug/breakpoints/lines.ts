import type { Place } from '../../language/finding';
import { touches } from '../../language/span';
import type { SimulatedDesign } from '../host';
import type { Recording } from '../recording';
import { headOf } from '../things';
import type { Watched } from './watched';

/** What a breakpoint in a line watches, and the place to which it moves. */
export interface WatchedPlace {
  readonly watched: Watched;
  readonly place: Place;
}

function inScenario(design: SimulatedDesign, source: string, line: number): WatchedPlace | undefined {
  const spot = design.spotAt(source, line);
  if (!spot) return undefined;
  const { declaration, offset } = spot;
  for (const { declaration: own, statements, block, name } of design.cluster.scenarios.all) {
    if (own !== declaration) continue;
    for (const { span, kind } of statements) {
      const place = { declaration, span };
      const at = design.locate(place);
      if (at?.range.start.line !== line && !touches(span, offset)) continue;
      return { watched: { kind: kind === 'at' ? 'action' : 'expectation', at: place }, place };
    }
    const head = { declaration, span: block.header };
    if (design.locate(head)?.range.start.line === line) return { watched: { kind: 'scenario', name }, place: head };
  }
  return undefined;
}

/**
 * Returns what a breakpoint in a line would watch: a statement of a scenario, the scenario itself, or the element that
 * is declared around the line.
 */
export function watchedAt({ design, declarations }: Recording, source: string, line: number): WatchedPlace | undefined {
  const statement = inScenario(design, source, line);
  if (statement) return statement;
  const spot = design.spotAt(source, line);
  const found = spot && declarations.at(spot.declaration, spot.offset);
  if (!found) return undefined;
  return { watched: { kind: 'thing', subject: found.subject, property: undefined }, place: headOf(found) };
}

/** Returns the lines from `first` to `last` that can have a breakpoint. Lines count from 0. */
export function breakpointLines(recording: Recording, source: string, first: number, last: number): readonly number[] {
  const lines: number[] = [];
  for (let line = first; line <= last; line += 1) {
    const place = watchedAt(recording, source, line)?.place;
    if (place && recording.design.locate(place)?.range.start.line === line) lines.push(line);
  }
  return lines;
}
