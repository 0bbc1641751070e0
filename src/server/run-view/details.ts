import type { Place } from '../../language/finding';
import type { Cluster } from '../../model/cluster';
import { runToEnd } from '../../model/slices';
import { formatState } from '../../model/words';
import type { EventDetails, EventLink } from '../../protocol/run';
import { causesOf, decisionIn } from '../../run/trace';
import type { TraceEvent, Run } from '../../run/trace';
import { assumptionsIn } from '../../simulation/rules';
import { candidateRows } from './candidates';
import { changesOf } from './changes';
import { checksOf } from './checks';
import { expectationsAt } from './expectations';
import { linksInSlices } from './links';
import { questionOf } from './question';

/** Maximum number of consequences to list. The rest is only counted. */
const maxConsequences = 5;

/** Details that the panel shows elsewhere. */
const shownElsewhere: ReadonlySet<string> = new Set(['rule', 'candidates']);

type Line = EventLink['place'];

/** Finds the declaration of an event's subject, or the line of a place. */
export interface EventLocator {
  readonly event: (event: TraceEvent) => Line;
  readonly place: (place: Place) => Line;
}

function assumedIn(chain: readonly TraceEvent[]): EventDetails['assumed'] {
  const decision = decisionIn(chain);
  return assumptionsIn([chain[0], decision].filter((event) => event !== undefined));
}

function factsOf(event: TraceEvent | undefined): EventDetails['facts'] {
  const trigger = event?.placement ? [['trigger', event.placement.trigger] as const] : [];
  const others = Object.entries(event?.details ?? {}).flatMap(([name, value]): EventDetails['facts'] => {
    if (shownElsewhere.has(name) || value === null) return [];
    const shown = typeof value === 'object' ? value.filter((one) => typeof one === 'string').join(', ') : String(value);
    return shown === '' ? [] : [[formatState(name), formatState(shown)]];
  });
  return [...trigger, ...others];
}

/**
 * Returns the details of the event that leads to `step`. The time depends only on the length of its chain of causes,
 * once the links of the run have been computed.
 */
export function eventDetails(
  cluster: Cluster,
  run: Run,
  step: number,
  locator: EventLocator,
): Omit<EventDetails, 'run'> {
  const { events } = run;
  const event = events[step - 1];
  const chain = event ? causesOf(events, event) : [];
  const decision = decisionIn(chain);
  const link = (one: TraceEvent): EventLink => {
    const { id, time_ms, text } = one;
    return { id, time_ms, text, place: locator.event(one) };
  };
  const links = runToEnd(linksInSlices(run));
  const following = links.consequencesOf(step, maxConsequences);
  return {
    step,
    question: questionOf(chain),
    candidates: decision ? candidateRows(cluster, decision) : [],
    checks: decision ? checksOf(cluster, decision, links) : [],
    assumed: assumedIn(chain),
    facts: factsOf(event),
    chain: chain.map(link),
    consequences: following.first.map(link),
    consequenceCount: following.count,
    expectations: expectationsAt(run, step, locator.place),
    ...changesOf(event?.changes ?? []),
  };
}
