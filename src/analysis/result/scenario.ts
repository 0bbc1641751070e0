/** Turns a run into the lines of a scenario, with expectations that a better design meets, too. */

import { addBlocks, inLineBreaksOf } from '../../checks/edits/new-blocks';
import type { Edit } from '../../language/declaration';
import { expectedStates, subjectKinds } from '../../language/schema/actions';
import { writeDuration } from '../../language/schema/units';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { TimedAction } from '../../run/input';
import { isAvailable } from '../../run/outages';
import { endState } from '../../run/state';
import { declaredSubject, locationOfSubject, stateOf } from '../../run/subjects';
import { formOf, subjectKey, type Run, type Subject } from '../../run/trace';
import { simulate } from '../../simulation/simulate';
import { runResult, totalDuration, type Affected } from './result';

/** Maximum number of services with an outage that get an expectation, and of those without. */
const maxExpected = 10;

/** Ends an expectation that the run does not meet: a scenario must not pass because something stays down. */
const notYet = '  # fails until the design prevents this outage';

/** Returns a name as an expectation takes it: with its kind if an element of another kind is found first. */
function writeSubject(cluster: Cluster, { kind, name }: Subject): string {
  const first = subjectKinds.find((one) => declaredSubject(cluster, one, name));
  const isSame = first === kind || (first === 'resource' && kind === 'virtual_machine');
  return isSame ? writeName(name) : `${kind} ${writeName(name)}`;
}

/** Returns the next multiple of 10 s, or of a minute if the outage is longer than that. */
function boundAbove(outage_ms: number): number {
  const step = outage_ms < 60_000 ? 10_000 : 60_000;
  return (Math.floor(outage_ms / step) + 1) * step;
}

/** Checks whether an action has chosen the node of a role. Otherwise, any node will do. */
function isMovedByOrder(run: Run, { service }: Affected): boolean {
  return run.events.some(
    (event) => event.subject.name === service?.group?.name && ['move group', 'force failover'].includes(formOf(event)),
  );
}

function expectationsOf(cluster: Cluster, run: Run, affected: Affected): readonly string[] {
  const { subject, outages, outage_ms } = affected;
  const name = writeSubject(cluster, subject);
  const state = stateOf(cluster, endState(run), subject);
  if (outage_ms === Infinity) {
    const reason = runResult(cluster, run).reasonOf(affected);
    const isOrdered = reason.kind === 'stopped' && reason.isOrdered;
    // The cluster reports a role as online even if clients cannot reach it, so only its outage shows that.
    if (!isOrdered && isAvailable(state)) return [`expect outage of ${name} below 1h${notYet}`];
    if (!isOrdered) return [`expect ${name} ${subject.kind.endsWith('_cluster') ? 'serving' : 'online'}${notYet}`];
    return !isAvailable(state) && expectedStates.includes(String(state)) ? [`expect ${name} ${String(state)}`] : [];
  }
  const node =
    state === 'online' && isMovedByOrder(run, affected) ? locationOfSubject(cluster, endState(run), subject) : null;
  return [
    ...(typeof node === 'string' ? [`expect ${name} online on ${writeName(node)}`] : []),
    `expect outage of ${name} below ${writeDuration(boundAbove(totalDuration(outages)))}`,
  ];
}

/** A scenario carries out the actions of one time together, so one that the user added afterwards is written a second later. */
function asWritten(actions: readonly TimedAction[]): readonly TimedAction[] {
  const written: TimedAction[] = [];
  for (const { apart, ...action } of actions.toSorted((one, other) => one.time_ms - other.time_ms)) {
    const before_ms = written.at(-1)?.time_ms ?? -Infinity;
    const time_ms = Math.max(action.time_ms, apart ? before_ms + 1000 : before_ms);
    written.push({ ...action, time_ms: apart ? Math.ceil(time_ms / 1000) * 1000 : time_ms });
  }
  return written;
}

/** Returns the statements of a scenario that repeats a run. It passes if no failure keeps anything down, and the design does no worse than now. */
export function scenarioStatements(cluster: Cluster, { input }: Run): readonly string[] {
  const actions = asWritten(input.actions);
  const run = simulate(cluster, { scenario: '', seed: 1, actions, expectations: [], until_ms: undefined });
  const { services, affected, isClusterRunning } = runResult(cluster, run);
  const withOutage = new Set(run.outages.map(({ subject }) => subjectKey(subject)));
  const unaffected = services.filter((service) => !withOutage.has(subjectKey(service)));
  const others = Math.max(0, affected.length - maxExpected) + Math.max(0, unaffected.length - maxExpected);
  return [
    ...actions.map(({ time_ms, text }) => `at ${writeDuration(time_ms)} ${text}`),
    `expect cluster running${isClusterRunning ? '' : notYet}`,
    ...affected.slice(0, maxExpected).flatMap((one) => expectationsOf(cluster, run, one)),
    ...unaffected.slice(0, maxExpected).map((one) => `expect no outage of ${writeSubject(cluster, one)}`),
    ...(others > 0 ? [`# ${others} more have no expectation.`] : []),
  ];
}

/** Returns the edits that add a scenario, and its name: the title, with a number if another scenario has that name. */
export function addScenario(
  design: Design,
  title: string,
  statements: readonly string[],
): { readonly name: string; readonly edits: readonly Edit[] } {
  let name = title || 'No failure';
  for (let number = 2; design.cluster.scenarios.get(name.toLowerCase()); number += 1) name = `${title} (${number})`;
  return { name, edits: inLineBreaksOf(design, addBlocks(design, [{ keyword: 'scenario', label: name, statements }])) };
}
