/** The choices that are worth a run, for each fault that a trial can show. */
import type { Group } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { distinct } from '../../util/arrays';
import type { Choice } from './choice';
import { quorumChanges } from './choose-quorum';
import { guestMeasuresFor, guestsOf } from './guest-steps';
import { subjectsDownLonger } from './longer-outages';
import { nodesToTry } from './lost-connections';
import { isDownFor } from './measures';
import { targetsNeededBy } from './stop-order';
import { outcomeOf, resultOf, type Trial } from './trial';

export interface Search {
  /** The cheapest trial so far. */
  readonly best: Trial;
  /** All trials in their order. */
  readonly tried: readonly Trial[];
  /** Simulates a choice, and keeps it as the best if it is cheaper. */
  attempt(choice: Choice): Trial;
}

export type Improvement = (search: Search) => void;

/** Each trial repeats the plan so far. Beyond this many events, the memory of a step is not planned again. */
const maxRepeatedEvents = 20_000;

export function mayRepeat({ run, update }: Trial): boolean {
  return (run.events[maxRepeatedEvents]?.time_ms ?? Infinity) >= update.from_ms;
}

/** A drain selects its targets one by one, and can waste the memory or the processors that a later role needs. */
export const withNamedMoves: Improvement = (search) => {
  const first = search.best;
  const { work, choice, misplaced } = first;
  if (!work.kinds.has('memory_moves') || misplaced.length === 0) return;
  if (!work.kinds.has('manual_moves') && !mayRepeat(first)) return;
  const named = search.attempt({ ...choice, namedMoves: new Set<Group>(misplaced) });
  if (named.misplaced.some((group) => !misplaced.includes(group)) || search.best === first)
    search.attempt({ ...choice, namedMoves: new Set(work.simulator.cluster.groups.all) });
};

function isHarmless(trial: Trial): boolean {
  const { losesData, stayingDown, stopsCluster, off, lostNodes, interruptions } = outcomeOf(trial);
  return !losesData && !stopsCluster && stayingDown + off.length + lostNodes.length + interruptions.length === 0;
}

export const withMoreNodes: Improvement = (search) => {
  const { work, choice } = search.best;
  if (!work.kinds.has('prevention')) return;
  const sets = nodesToTry(work.simulator.cluster, work.element, outcomeOf(search.best).lostNodes);
  for (const nodes of sets) if (!isHarmless(search.best)) search.attempt({ ...choice, nodes });
};

/** Of the nodes that lose the same, some may be able to stay. */
export const withFewerNodes: Improvement = (search) => {
  for (const spared of search.best.choice.nodes) {
    const { choice } = search.best;
    if (choice.nodes.length > 1) search.attempt({ ...choice, nodes: choice.nodes.filter((other) => other !== spared) });
  }
};

/** Members that are only cut off from clients can keep running, and their votes can save their guest cluster. */
export const withVotingMembers: Improvement = (search) => {
  const { work, choice, update } = search.best;
  const { stops } = update.measures;
  const needed = stops
    .filter((stop) => isDownFor(stop, 'guest_quorum'))
    .flatMap(({ target }) => targetsNeededBy(work.simulator.cluster, target));
  const members = stops.filter((stop) => isDownFor(stop, 'cut_off') && needed.includes(stop.target));
  if (members.length > 0) search.attempt({ ...choice, leftRunning: members.map(({ target }) => target) });
};

/** A stopped cluster cannot form with a witness that needs one of its roles. */
export const withQuorumToStart: Improvement = (search) => {
  const { work, choice, update } = search.best;
  if (!update.measures.stopsCluster) return;
  for (const quorum of quorumChanges(work.simulator.cluster, update.measures))
    if (outcomeOf(search.best).stayingDown > 0) search.attempt({ ...choice, quorum });
};

/** Tries the steps for all clusters whose members are interrupted, and then without those that they harm. */
export const withGuestSteps: Improvement = (search) => {
  const plain = search.best;
  const { work, choice, update } = plain;
  const { cluster } = work.simulator;
  const measures = guestMeasuresFor(cluster, update, work.laterNodes);
  const clusters = guestsOf(cluster).filter((guest) =>
    membersOf(cluster, guest).some((member) => measures.interrupted.includes(member)),
  );
  if (clusters.length === 0) return;
  const prepared = search.attempt({ ...choice, guests: { ...measures, clusters } });
  const harmed = distinct(
    subjectsDownLonger(resultOf(prepared), resultOf(plain)).map((subject) => subject.cluster ?? subject.name),
  );
  const others = clusters.filter(({ name }) => !harmed.includes(name));
  if (others.length > 0 && others.length < clusters.length)
    search.attempt({ ...choice, guests: { ...measures, clusters: others } });
};

/** The cluster can refuse a failback, or leave a service down with it. */
export const withReturnByHand: Improvement = (search) => {
  const { work, choice } = search.best;
  if (!work.kinds.has('manual_moves')) return;
  const { refusals, stayingDown } = outcomeOf(search.best);
  if (refusals + stayingDown > 0) search.attempt({ ...choice, usesFailback: false });
};
