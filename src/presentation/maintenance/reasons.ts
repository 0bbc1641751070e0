/** Why a plan takes each of its measures. All are sentences with a period; empty if a measure needs no reason. */
import { describeByReason } from '../../analysis/failures/wording';
import type { LeavingNode, Measures, Stop } from '../../analysis/maintenance/measures';
import type { WorkElement } from '../../analysis/maintenance/work-element';
import type { Cluster } from '../../model/cluster';
import { formatMemory } from '../../model/memory';
import { describeArray, findArray } from '../../model/mirrors';
import { quorumSetup } from '../../model/quorum';
import { distinct, groupBy } from '../../util/arrays';
import { formatList, formatSome, paragraph } from '../../util/text';

/** Returns `site North`, `the cluster`, `the array of SAN in RoomA`. */
export function describeWorkElement(cluster: Cluster, { kind, name, fault }: WorkElement): string {
  const array = fault?.array && findArray(cluster, fault.key);
  if (array) return describeArray(array);
  return kind === 'cluster' ? 'the cluster' : `${kind} ${name}`;
}

/** Returns `switch SW1 and switch SW2`. */
export function formatWorkElements(cluster: Cluster, steps: readonly { readonly measures: Measures }[]): string {
  return formatSome(steps.map(({ measures }) => describeWorkElement(cluster, measures.element)));
}

function namesOf(stops: readonly Stop[]): string {
  return formatSome(stops.map(({ target }) => target.name));
}

function describeShortage(stops: readonly Stop[]): string | undefined {
  const [first, second] = stops.filter((stop) => stop.why === 'memory');
  if (!first) return undefined;
  if (!second && first.missingMb > 0)
    return `${first.node} lacks ${formatMemory(first.missingMb)} for ${first.target.name}.`;
  return `No remaining node can take ${namesOf(stops.filter(({ why }) => why === 'memory'))} beside the other roles.`;
}

export function describeStopReasons(stops: readonly Stop[]): string {
  const preempted = stops.filter(({ why }) => why === 'preempted');
  const losses = distinct(stops.flatMap((stop) => (stop.why === 'cannot_run' ? stop.loss : [])));
  return paragraph(
    ...describeByReason(
      losses,
      (services, why) => `${formatSome(services.map(({ name }) => name))} would be down: ${why}.`,
    ),
    describeShortage(stops),
    ...stops.map(
      (stop) => stop.why === 'rival' && `${stop.rival} needs the node of ${stop.target.name}, and they must run apart.`,
    ),
    preempted.length > 0 && `Other roles need the memory of ${namesOf(preempted)}.`,
  );
}

/** Says why nodes outside the element are shut down. */
export function describeLostConnections(cluster: Cluster, { nodes, element }: Measures): string {
  const formatLosses = ({ loses }: LeavingNode): string => formatList(loses.map(({ kind, name }) => `${kind} ${name}`));
  const alike = groupBy(
    nodes.filter(({ loses }) => loses.length > 0),
    formatLosses,
  );
  return paragraph(
    ...Array.from(alike, ([losses, losing]) => {
      const names = formatSome(losing.map(({ node }) => node.name));
      return `Without ${describeWorkElement(cluster, element)}, ${names} ${losing.length === 1 ? 'loses' : 'lose'} ${losses}.`;
    }),
  );
}

export function describeWitnessRemoval(cluster: Cluster, { stopsCluster }: Measures): string {
  const harm = stopsCluster ? 'The cluster would not start again' : 'The remaining nodes would lose quorum';
  return `${harm} while ${quorumSetup(cluster).witness ?? 'the witness'} has a vote.`;
}

export function describeClusterStop({ element, stops }: Measures): string {
  if (element.kind === 'cluster') return '';
  return stops.some(({ why }) => why === 'cluster_stops')
    ? 'No node is left.'
    : 'The remaining nodes cannot keep quorum.';
}
