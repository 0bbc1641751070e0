import { countOf, formatList } from '../../model/words';
import type { EventDetails } from '../../protocol/run';
import { candidatesOf } from '../../run/placements';
import { decisionIn } from '../../run/trace';
import type { Candidate, Rejection, TraceEvent } from '../../run/trace';

type Question = NonNullable<EventDetails['question']>;

/** Texts after the number of nodes that were rejected for a reason. */
const reasons: Readonly<Record<Rejection, readonly [one: string, several: string]>> = {
  down: ['is down', 'are down'],
  paused: ['is paused', 'are paused'],
  isolated: ['is isolated', 'are isolated'],
  quarantined: ['is quarantined', 'are quarantined'],
  not_possible_owner: ['is not a possible owner', 'are not possible owners'],
  no_path: ['has no path to its disks', 'have no path to its disks'],
  no_network: ['lacks a network that it needs', 'lack a network that it needs'],
  too_few_processors: ['has too few logical processors', 'have too few logical processors'],
  memory: ['does not have enough memory', 'do not have enough memory'],
  affinity: ['has a group of the same anti-affinity class', 'have a group of the same anti-affinity class'],
  already_tried: ['was already tried', 'were already tried'],
  threshold: ['was not considered', 'were not considered'],
  ranked_lower: ['ranks lower', 'rank lower'],
};

function whyNotChosen(candidates: readonly Candidate[]): string {
  const nodes = new Map<Rejection, string[]>();
  for (const { node, rejected_by } of candidates) {
    if (rejected_by !== undefined) nodes.set(rejected_by, [...(nodes.get(rejected_by) ?? []), node]);
  }
  const parts = [...nodes].map(([reason, names]) => {
    const who = names.length <= 2 ? formatList(names) : countOf(names.length, 'node');
    return `${who} ${reasons[reason][names.length === 1 ? 0 : 1]}`;
  });
  return formatList(parts);
}

function ofDecision(decision: TraceEvent): Question {
  const { id, time_ms, subject, text } = decision;
  const candidates = candidatesOf(decision);
  const chosen = candidates.find((candidate) => candidate.chosen);
  const others = candidates.filter((candidate) => !candidate.chosen);
  const about = { event: id, time_ms };
  if (!chosen) return { ...about, title: 'No node found', sentence: `${text}. ${whyNotChosen(candidates)}.` };
  const rivals = others.filter(({ rejected_by }) => rejected_by === 'ranked_lower');
  const because = whyNotChosen(others.filter(({ rejected_by }) => rejected_by !== 'ranked_lower'));
  const rest = because === '' ? '' : `: ${because}`;
  const sentence =
    rivals.length === 0
      ? `${chosen.node} is the only node that can host group ${subject.name}${rest}.`
      : `${chosen.node} ranks first of ${rivals.length + 1} nodes that can host group ${subject.name}${because === '' ? '' : `; ${because}`}.`;
  return { ...about, title: `Placement on ${chosen.node}`, sentence };
}

/**
 * Returns the decision that the panel explains: the latest one among the causes of the current event. If there is none,
 * returns the event and its cause. `chain` begins with the event.
 */
export function questionOf(chain: readonly TraceEvent[]): Question | null {
  const [event, cause] = chain;
  if (!event) return null;
  const decision = decisionIn(chain);
  if (decision) return ofDecision(decision);
  const sentence = cause
    ? `Because of event ${cause.id}: ${cause.text}.`
    : event.kind === 'action'
      ? 'This is an action of the scenario or the user. The events after it follow from it.'
      : 'This is the start of the run.';
  return { event: event.id, time_ms: event.time_ms, title: event.text, sentence };
}
