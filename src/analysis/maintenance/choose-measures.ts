/** Completes a choice of the search with the measures that follow from it, and takes the element out of service. */
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { guestOf, membersOf } from '../../model/guest-clusters';
import { machinesOf } from '../../model/owners';
import { canContinueOn } from '../../model/processors';
import { hasDevices } from '../../model/ties';
import { servicesOf } from '../failures/services';
import type { Choice, ElementWork } from './choice';
import { withQuorum } from './choose-quorum';
import { basicMeasures, isDownFor, type Measures, type Stop } from './measures';
import { planMemory, type MemoryPlan } from './memory-plan';
import type { PlanRun } from './plan-run';
import type { DrainedHost } from './step';
import { controllerTargets, stopTargetOf, targetsNeededBy } from './stop-order';
import { switchoversFor } from './switchovers';
import { takeDown } from './take-down';
import { proberOf, targetsOf, tryMeasures, type Prober } from './try-measures';
import { arraysThatHandOver, equipmentOf, nodesIn } from './work-element';

/** A run in which the element is off. */
export interface ChosenDeparture {
  readonly run: PlanRun;
  readonly drained: DrainedHost;
  /** The roles that had a planned target, but were left behind or restarted needlessly. */
  readonly misplaced: readonly Group[];
}

/** A guest cluster that loses several members at once can keep quorum if they are shut down. Its roles wait for the next attempt. */
function stopsToTryFirst(cluster: Cluster, down: readonly Stop[]): readonly Stop[] {
  const targets = new Set(down.map(({ target }) => target));
  return down.filter(({ target }) => {
    const guest = target.kind === 'group' ? guestOf(cluster, target) : undefined;
    const members = guest ? membersOf(cluster, guest) : [];
    const lost = members.filter((member) => targets.has(stopTargetOf(cluster, member)));
    return lost.length === 0 || lost.length === members.length;
  });
}

/** Adds the quorum, the switchovers and the stops that the work needs whatever memory the nodes have. */
function withPrevention(work: ElementWork, basic: Measures): Measures {
  const { cluster } = work.simulator;
  const isAnyNodeLeft = cluster.nodes.all.some(
    (node) => node.values.state !== 'down' && !basic.nodes.some((leaving) => leaving.node === node),
  );
  if (!isAnyNodeLeft) {
    const targets = new Set(servicesOf(cluster).flatMap((service) => targetsOf(cluster, service)));
    return { ...basic, stopsCluster: true, stops: [...targets].map((target) => ({ target, why: 'cluster_stops' })) };
  }
  const { state } = work.before();
  const switchovers = switchoversFor(cluster, state, basic);
  const { measures, down } = withQuorum(cluster, proberOf(cluster, state, work.work_ms), {
    ...basic,
    switchovers,
  });
  return { ...measures, stops: stopsToTryFirst(cluster, down) };
}

/** Returns the stops for whose lack others are down. They stay, although the memory of these others would let them run. */
function providersAmong(cluster: Cluster, stops: readonly Stop[], down: readonly Stop[]): readonly Stop[] {
  const lacksDomain = down.some((stop) => isDownFor(stop, 'no_domain'));
  const needed = down.flatMap(({ target }) => targetsNeededBy(cluster, target));
  const providers = new Set([...needed, ...(lacksDomain ? controllerTargets(cluster) : [])]);
  return stops.filter(({ target }) => providers.has(target));
}

function misplacedIn({ moves: made, stuck }: DrainedHost, { moves }: MemoryPlan): readonly Group[] {
  const restarted = made.filter(({ mode }) => mode === 'restarted').map(({ machine }) => machine);
  return moves
    .filter(({ group, from, to }) => {
      const machines = machinesOf(group);
      const couldContinue = !machines.some(hasDevices) && canContinueOn(machines, from, to);
      return machines.some(({ name }) => stuck.includes(name) || (couldContinue && restarted.includes(name)));
    })
    .map(({ group }) => group);
}

const noMemoryPlan: MemoryPlan = { stops: [], moves: [] };

/** Adds the stops and the moves for memory that a choice asks for. A role of a remaining node only moves for a named one. */
function withMemory({ namedMoves, claims }: Choice, needed: Measures, memory: MemoryPlan): Measures {
  const isLeaving = ({ from }: MemoryPlan['moves'][number]): boolean => needed.nodes.some(({ node }) => node === from);
  return {
    ...needed,
    stops: [...needed.stops, ...(claims ? memory.stops : [])],
    moves: namedMoves ? memory.moves.filter((move) => namedMoves.has(move.group) || !isLeaving(move)) : [],
  };
}

/** How often the measures are tried. Each attempt also stops what the last one left down. */
const maxAttempts = 6;

function takeDownWithStops(work: ElementWork, choice: Choice, first: Measures): ChosenDeparture {
  const { cluster } = work.simulator;
  const probe: Prober = (measures) => tryMeasures(cluster, work.newRun(), measures, work.work_ms);
  const mayStop = ({ target }: Stop): boolean => !choice.leftRunning.includes(target);
  const misplaced = new Set<Group>();
  let needed = { ...first, stops: first.stops.filter(mayStop) };
  for (let attempt = 1; ; attempt += 1) {
    const memory = needed.stopsCluster ? noMemoryPlan : planMemory(work.before().snapshot, needed, choice.claims);
    // What is stopped for its memory can have the witness.
    const { run, drained, down: all } = withQuorum(cluster, probe, withMemory(choice, needed, memory));
    for (const group of misplacedIn(drained, memory)) misplaced.add(group);
    const down = all.filter(mayStop);
    if (down.length === 0 || attempt === maxAttempts) return { run, drained, misplaced: [...misplaced] };
    const stops = [...providersAmong(cluster, memory.stops, down), ...stopsToTryFirst(cluster, down)];
    needed = { ...needed, stops: [...needed.stops, ...stops] };
  }
}

/** What cannot move stops with its node. The memory is only planned if the choice needs that, or if the drain lacks some. */
function takeDownWithoutStops(work: ElementWork, choice: Choice, needed: Measures): ChosenDeparture {
  const plan = (): MemoryPlan => planMemory(work.before().snapshot, needed, choice.claims);
  const memory = (choice.claims ?? choice.namedMoves) ? plan() : undefined;
  const run = work.newRun();
  const drained = takeDown(work.simulator.cluster, run, withMemory(choice, needed, memory ?? noMemoryPlan));
  const isShort = drained.lackingMemory.length > 0;
  return { run, drained, misplaced: isShort ? misplacedIn(drained, memory ?? plan()) : [] };
}

/** Choices that only differ in other measures share their list of nodes. */
const preventionByNodes = new WeakMap<Choice['nodes'], Measures>();

export function takeDownFor(work: ElementWork, choice: Choice): ChosenDeparture {
  const { element, kinds } = work;
  const { cluster } = work.simulator;
  const own = basicMeasures(element, kinds, nodesIn(cluster, element));
  const basic = {
    ...own,
    nodes: [...own.nodes, ...choice.nodes],
    handOvers: arraysThatHandOver(cluster, element),
    equipment: equipmentOf(cluster, element),
  };
  const chosen = { ...choice.quorum, guests: choice.guests, usesFailback: choice.usesFailback };
  if (!kinds.has('prevention')) return takeDownWithoutStops(work, choice, { ...basic, ...chosen, stops: choice.stops });
  const prevented = preventionByNodes.get(choice.nodes) ?? withPrevention(work, basic);
  preventionByNodes.set(choice.nodes, prevented);
  return takeDownWithStops(work, choice, { ...prevented, ...chosen });
}
