/** Adds measures until an element can be switched off without harm. Only runs say whether they are enough. */
import type { Cluster } from '../../model/cluster';
import { guestOf, membersOf } from '../../model/guest-clusters';
import { machinesOf } from '../../model/owners';
import { canContinueOn } from '../../model/processors';
import { hasDevices } from '../../model/ties';
import { largestFirstBy } from '../../util/arrays';
import { servicesOf } from '../failures/services';
import { placementSnapshot, type PlacementSnapshot } from '../placement/snapshot';
import { withQuorum, withQuorumToStart } from './choose-quorum';
import { nodesToTry } from './lost-connections';
import { basicMeasures, isDownFor, type Measures, type Stop } from './measures';
import { withBestClaims } from './memory-claims';
import { planMemory, type Claims, type MemoryPlan } from './memory-plan';
import { repeaterOf, type PlanRun } from './plan-run';
import type { DrainedHost } from './step';
import { controllerTargets, stopTargetOf, targetsNeededBy } from './stop-order';
import { switchoversFor } from './switchovers';
import { proberOf, targetsOf, tryMeasures, type Prober, type MeasuresResult } from './try-measures';
import { arraysThatHandOver, equipmentOf, nodesIn, type WorkElement } from './work-element';

/** What a run leaves unsolved, the gravest first. */
function harmOf({ measures, losesData, down, lostNodes, interruptions }: MeasuresResult): readonly number[] {
  return [Number(losesData), Number(measures.stopsCluster), down.length, lostNodes.length, interruptions];
}

/** Without any node, everything stops. */
function measuresWithoutNodes(cluster: Cluster, basic: Measures): Measures {
  const targets = new Set(servicesOf(cluster).flatMap((service) => targetsOf(cluster, service)));
  return { ...basic, stopsCluster: true, stops: [...targets].map((target) => ({ target, why: 'cluster_stops' })) };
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

/** Returns the nodes, the quorum, the switchovers and the stops that the work needs whatever memory the nodes have. */
function measuresBesideMemory(cluster: Cluster, run: PlanRun, element: WorkElement, work_ms: number): Measures {
  const own = nodesIn(cluster, element);
  const basic = {
    ...basicMeasures(element, own, equipmentOf(cluster, element)),
    handOvers: arraysThatHandOver(cluster, element),
  };
  const others = cluster.nodes.all.filter((node) => node.values.state !== 'down' && !own.includes(node));
  const probe = proberOf(cluster, run, work_ms);
  if (others.length === 0) return withQuorumToStart(cluster, probe, measuresWithoutNodes(cluster, basic));
  const tryWith = (more: Measures['nodes']): MeasuresResult => {
    const measures = { ...basic, nodes: [...basic.nodes, ...more] };
    return withQuorum(cluster, probe, { ...measures, switchovers: switchoversFor(cluster, run.state, measures) });
  };
  let best = tryWith([]);
  for (const more of nodesToTry(cluster, element, others, best.lostNodes)) {
    if (harmOf(best).every((figure) => figure === 0)) break;
    const tried = tryWith(more);
    if (largestFirstBy(harmOf)(best, tried) < 0) best = tried;
  }
  return withQuorumToStart(cluster, probe, { ...best.measures, stops: stopsToTryFirst(cluster, best.down) });
}

/** Returns the stops for whose lack others are down. They stay, although the memory of these others would let them run. */
function providersAmong(cluster: Cluster, stops: readonly Stop[], down: readonly Stop[]): readonly Stop[] {
  const lacksDomain = down.some((stop) => isDownFor(stop, 'no_domain'));
  const needed = down.flatMap(({ target }) => targetsNeededBy(cluster, target));
  const providers = new Set([...needed, ...(lacksDomain ? controllerTargets(cluster) : [])]);
  return stops.filter(({ target }) => providers.has(target));
}

/** Returns a run in which members that are only cut off from clients keep running, if their votes save their guest cluster. */
function withVotingMembers(
  cluster: Cluster,
  probe: Prober,
  { measures, down }: MeasuresResult,
): MeasuresResult | undefined {
  const needed = down
    .filter((stop) => isDownFor(stop, 'guest_quorum'))
    .flatMap(({ target }) => targetsNeededBy(cluster, target));
  const members = measures.stops.filter((stop) => isDownFor(stop, 'cut_off') && needed.includes(stop.target));
  if (members.length === 0) return undefined;
  const tried = probe({ ...measures, stops: measures.stops.filter((stop) => !members.includes(stop)) });
  const isMember = ({ target }: Stop): boolean => members.some((member) => member.target === target);
  return tried.down.every(isMember) ? tried : undefined;
}

/** Checks whether a virtual machine was restarted on other processors, although it could keep running on its planned target. */
function hasRestartedNeedlessly(drained: DrainedHost, { moves }: MemoryPlan): boolean {
  const restarted = drained.moves.filter(({ mode }) => mode === 'restarted');
  return moves.some(({ group, from, to }) => {
    const machines = machinesOf(group);
    const isRestarted = restarted.some(({ machine }) => machines.some(({ name }) => name === machine));
    return isRestarted && !machines.some(hasDevices) && canContinueOn(machines, from, to);
  });
}

/** How often the measures are tried. Each attempt takes care of what the last one left down. */
const maxAttempts = 6;

/** Adds the stops and moves that the memory of the remaining nodes requires, and stops what is down as a result. */
function withMemory(snapshot: PlacementSnapshot, probe: Prober, beside: Measures, claims: Claims): MeasuresResult {
  const { cluster } = snapshot;
  let needed = beside;
  let namesTargets = false;
  for (let attempt = 1; ; attempt += 1) {
    const memory = needed.stopsCluster ? { stops: [], moves: [] } : planMemory(snapshot, needed, claims);
    const measures = { ...needed, stops: [...needed.stops, ...memory.stops], moves: namesTargets ? memory.moves : [] };
    // What is stopped for its memory can have the witness.
    const tried = withQuorum(cluster, probe, measures);
    const { drained, down } = tried;
    // A drain selects its targets one by one, and can waste the memory that a later role needs.
    const triesTargets: boolean =
      !namesTargets && (drained.stuck.length > 0 || hasRestartedNeedlessly(drained, memory));
    if (attempt === maxAttempts || (down.length === 0 && !triesTargets)) return tried;
    const voting = triesTargets ? undefined : withVotingMembers(cluster, probe, tried);
    if (voting) return voting;
    if (triesTargets) namesTargets = true;
    else {
      const stops = [...providersAmong(cluster, memory.stops, down), ...stopsToTryFirst(cluster, down)];
      needed = { ...needed, stops: [...needed.stops, ...stops] };
    }
  }
}

/** Takes an element out of service with the measures that it needs. Returns the run that is continued. */
export function takeDownWithMeasures(
  cluster: Cluster,
  first: PlanRun,
  element: WorkElement,
  work_ms: number,
): { readonly run: PlanRun; readonly drained: DrainedHost } {
  const repeat = repeaterOf(cluster, first);
  const snapshot = placementSnapshot(cluster, first.state);
  const beside = measuresBesideMemory(cluster, first, element, work_ms);
  const unused = [first];
  const tryOnRun: Prober = (measures) => tryMeasures(cluster, unused.pop() ?? repeat(), measures, work_ms);
  return withBestClaims(cluster, beside, (claims) => withMemory(snapshot, tryOnRun, beside, claims));
}
