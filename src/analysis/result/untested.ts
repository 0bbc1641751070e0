/** Finds out why the expectations of a scenario prove nothing, although they all hold. */
import type { Cluster } from '../../model/cluster';
import { durationOf } from '../../model/duration';
import { memberOfSubject } from '../../run/applications';
import { endsBeforeAnAction, type TimedExpectation } from '../../run/input';
import { isAvailable } from '../../run/outages';
import { findSubject } from '../../run/subjects';
import type { ExpectationVerdict, Run, Subject, TraceEvent } from '../../run/trace';
import type { UntestedFaults } from '../failures/outcome';
import { blockingDoubtOf } from '../verdict/doubted-services';
import type { Doubt } from '../verdict/doubts';
import { runsWithOtherVotes } from './other-votes';
import { runResult } from './result';

export type UntestedScenario =
  | { readonly kind: 'cut_off' }
  | { readonly kind: 'faults'; readonly untested: UntestedFaults }
  | { readonly kind: 'refused' | 'too_early'; readonly verdict: ExpectationVerdict; readonly action: TraceEvent }
  | { readonly kind: 'doubt'; readonly verdict: ExpectationVerdict; readonly doubt: Doubt }
  | { readonly kind: 'lucky_vote'; readonly verdict: ExpectationVerdict; readonly node: Subject }
  | { readonly kind: 'never_serves' | 'no_services'; readonly verdict: ExpectationVerdict };

/** An expectation that names a node or another state can be meant to show that nothing happens. */
function isAboutServing({ statement: { term } }: TimedExpectation): boolean {
  if (term?.kind === 'state') return term.on === undefined && isAvailable(term.state.text);
  return term?.kind === 'outage' || term?.kind === 'no_outage' || term?.kind === 'all_services';
}

function isSettledAfter({ statement: { time }, since_ms }: TimedExpectation, settled_ms: number, action: TraceEvent) {
  if (!time || time.kind === 'always') return true;
  return settled_ms > action.time_ms || (time.kind !== 'at' && since_ms >= action.time_ms);
}

/** An expectation whose limit is after the action is meant for it, and not as a check of the start. */
function waitsPast({ statement: { time }, since_ms }: TimedExpectation, action: TraceEvent): boolean {
  return time?.kind === 'within' && since_ms + (durationOf(time.duration) ?? 0) > action.time_ms;
}

/** Returns a doubt about what an expectation wants to run. An expectation of an outage stays tested. */
function doubtAbout(cluster: Cluster, expectation: TimedExpectation): Doubt | undefined {
  const { term } = expectation.statement;
  if (!term || !(term.kind === 'state' ? isAvailable(term.state.text) : isAboutServing(expectation))) return undefined;
  if (!('subject' in term)) return blockingDoubtOf(cluster);
  const subject = findSubject(cluster, term.subject);
  const member = subject && memberOfSubject(cluster, subject);
  return member && blockingDoubtOf(cluster, member);
}

function failureWithOtherVote(cluster: Cluster, run: Run): UntestedScenario | undefined {
  for (const other of runsWithOtherVotes(run, cluster)) {
    const verdict = other.run.verdicts.find(({ passed }) => !passed);
    if (verdict) return { kind: 'lucky_vote', verdict, node: other.node };
  }
  return undefined;
}

/** Returns why a scenario is not tested; undefined if it is, or if an expectation fails. */
export function untestedScenario(cluster: Cluster, run: Run): UntestedScenario | undefined {
  const { outcome, refused, services, failedExpectations, isCutShort } = runResult(cluster, run);
  if (failedExpectations > 0) return undefined;
  // After the last action, a limit of time leaves no expectation undecided: an open one fails.
  if (isCutShort && (run.bounded || (run.verdicts.length > 0 && endsBeforeAnAction(run.input))))
    return { kind: 'cut_off' };
  if (outcome.untested) return { kind: 'faults', untested: outcome.untested };
  for (const [index, verdict] of run.verdicts.entries()) {
    const expectation = run.input.expectations[index];
    const doubt = expectation && doubtAbout(cluster, expectation);
    if (doubt) return { kind: 'doubt', verdict, doubt };
    if (!expectation || !isAboutServing(expectation)) continue;
    if (verdict.neverServes) return { kind: 'never_serves', verdict };
    if (expectation.statement.term?.kind === 'all_services' && services.length === 0)
      return { kind: 'no_services', verdict };
    const earlier = refused.find(({ action }) => isSettledAfter(expectation, verdict.settled_ms, action));
    if (earlier) return { kind: 'refused', verdict, action: earlier.action };
  }
  const action = run.events.find(({ kind }) => kind === 'action');
  if (!action) return undefined;
  const early = run.verdicts.flatMap((verdict, index) => {
    const expectation = run.input.expectations[index];
    return expectation && !isSettledAfter(expectation, verdict.settled_ms, action) ? { verdict, expectation } : [];
  });
  const tooEarly =
    early.length === run.verdicts.length ? early[0] : early.find(({ expectation }) => waitsPast(expectation, action));
  return tooEarly ? { kind: 'too_early', verdict: tooEarly.verdict, action } : failureWithOtherVote(cluster, run);
}
