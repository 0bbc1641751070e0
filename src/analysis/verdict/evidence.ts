/** What an analysis was asked and what it has found, as `createVerdict` takes it. */
import type { FaultKind } from '../../model/kinds';

/** With a `reservation`, all that is required holds, but something else needs attention. */
export type Result = 'broken' | 'reservation' | 'holds' | 'nothing_judged';

export function gravestResult(isBroken: boolean, hasReservation: boolean): Result {
  if (isBroken) return 'broken';
  return hasReservation ? 'reservation' : 'holds';
}

export interface AskedQuestion {
  readonly question: string;
}

/** Something that the file of a real cluster does not say. */
export interface UnreadFact {
  /** In the singular: `the health of the pool`. */
  readonly what: string;
  /** Without it, no failure counts as survived. */
  readonly isEssential: boolean;
  /** The collector script can read it in a healthy cluster. */
  readonly isReadable: boolean;
}

export interface Evidence {
  readonly result: Result;
  /** The kinds of failure that were asked for, beside those that the design requires. */
  readonly kinds?: readonly FaultKind[] | undefined;
  /** What a comparison calls its designs. */
  readonly names?: readonly string[];
  readonly isStrict?: boolean | undefined;
  /** What else fails a strict answer, as a clause. */
  readonly strictFailure?: string | undefined;
  /** What is required and was not tested, each in the singular: `the loss of CSV1`. */
  readonly untested?: readonly string[];
  /** More would have happened after the end of a run. */
  readonly isCutShort?: boolean;
  readonly unknown?: readonly UnreadFact[];
  readonly questions?: readonly AskedQuestion[];
  /** The messages of the errors that prevent a simulation. */
  readonly errors?: readonly string[];
}
