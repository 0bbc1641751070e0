import { formatTime } from '../../model/duration';
import { capitalised, formatState } from '../../model/words';
import type { WhyAnswer } from '../../protocol/sessions';
import { candidatesOf } from '../../run/placements';
import { causesOf, decisionIn, eventOf } from '../../run/trace';
import type { Subject, TraceEvent } from '../../run/trace';
import { countUpTo } from '../../run/history';
import { UserProblem } from '../launch';
import type { Playback } from '../playback';
import { describeCandidate } from '../variables/step';
import { elementSummary } from '../variables/things';

/** The line that the question is about, from 0. */
export interface Pointed {
  readonly source: string;
  readonly line: number;
}

function subjectNamed({ recording }: Playback, name: string): Subject {
  const match = /^\s*(?:([a-z_]+)\s+)?(?:"([^"]+)"|(.+?))\s*$/.exec(name);
  const plain = recording.declarations.named(name.trim());
  const found = plain ?? recording.declarations.named(match?.[2] ?? match?.[3] ?? '', match?.[1]);
  if (!found) throw new UserProblem(`The design has no element “${name}”.`);
  return found.subject;
}

function subjectAt({ recording }: Playback, { source, line }: Pointed): Subject | undefined {
  const spot = recording.design.spotAt(source, line);
  return spot && recording.declarations.at(spot.declaration, spot.offset)?.subject;
}

/** Returns the last event up to the current step that changed the subject. */
function lastOf({ recording, step }: Playback, subject: Subject): TraceEvent | undefined {
  const changes = recording.history.changesOf(subject);
  return eventOf(recording.run.events, changes[countUpTo(changes, step) - 1] ?? 0);
}

function markdown(
  head: string,
  chain: readonly TraceEvent[],
  answer: Pick<WhyAnswer, 'decision' | 'candidates'>,
): string {
  const causes = chain.map(({ time_ms, text }) => `- ${formatTime(time_ms)}: ${text}`);
  const nodes = answer.candidates.map(({ node, words }) => `- ${node}: ${words}`);
  const decided = answer.decision === null ? [] : ['', `**${answer.decision}**`, '', ...nodes];
  return [`**${head}**`, '', ...causes, ...decided].join('\n');
}

/**
 * Explains the current state: returns the chain of causes of the last event that changed the subject, or of the current
 * event if there is no subject, and the nodes that were considered in the last placement decision of that chain.
 */
export function whyOf(playback: Playback, named: string | undefined, pointed: Pointed | undefined): WhyAnswer {
  const { recording, step, event: present } = playback;
  const subject = named === undefined ? pointed && subjectAt(playback, pointed) : subjectNamed(playback, named);
  const event = subject ? lastOf(playback, subject) : present;
  const moment = recording.observe(step);
  if (!event) {
    const text = subject
      ? `${subject.name} has not changed since the start: it is ${elementSummary(moment, subject)}.`
      : 'Nothing has happened yet.';
    return { text, event: null, chain: [], decision: null, candidates: [] };
  }
  const chain = causesOf(recording.run.events, event);
  const decided = decisionIn(chain);
  const candidates = (decided ? candidatesOf(decided) : []).map((candidate) => ({
    node: candidate.node,
    chosen: candidate.chosen,
    words: describeCandidate(candidate),
  }));
  const decision = decided?.text ?? null;
  const head = subject
    ? `${capitalised(formatState(subject.kind))} ${subject.name} is ${elementSummary(moment, subject)}`
    : event.text;
  return {
    text: markdown(head, chain, { decision, candidates }),
    event: event.id,
    chain: chain.map(({ id, time_ms, text }) => ({ id, when: formatTime(time_ms), text })),
    decision,
    candidates,
  };
}
