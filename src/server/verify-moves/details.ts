import { tryMove } from '../../analysis/moves/moves';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import type { ClusterNode, Group, Resource } from '../../model/elements';
import { formatMemory } from '../../model/memory';
import { possibleOwners } from '../../model/owners';
import { startingMachines } from '../../model/start';
import { formatList } from '../../model/words';
import type { MoveDetails } from '../../protocol/moves';
import { candidatesOf } from '../../run/placements';
import type { TraceEvent, Run } from '../../run/trace';
import { linksTo } from '../../presentation/links';
import type { LineOf } from '../../presentation/links';
import { moveVerdict } from './verdicts';

/** A cell of the table: a group and a node. */
export interface MoveCell {
  readonly group: Group;
  readonly node: ClusterNode;
  /** Whether the group is known to be there when a run starts; its row may not have come yet. */
  readonly isHere: boolean;
}

/** What the resources of a group say that keeps it from a node. */
function barringOf({ resources }: Group, node: ClusterNode): Resource | undefined {
  return resources.find(({ values }) => values.possible_owners?.every(({ key }) => key !== node.key));
}

/** Returns the event with the reason why the move fails: the refusal, or the first failure on the node. */
function failureIn({ events }: Run, { group, node }: MoveCell): TraceEvent | undefined {
  const names = new Set(group.resources.map(({ name }) => name));
  return (
    events.find(({ kind, to, subject, node: on }) => {
      return kind === 'resource' && to === 'failed' && on === node.name && names.has(subject.name);
    }) ??
    events.find(({ kind, subject, details, placement }) => {
      const isOwn = subject.kind === 'group' && subject.name === group.name;
      return isOwn && (kind === 'placement' ? placement !== undefined : details?.['refused'] === true);
    })
  );
}

/** Needed and free memory, if that prevents the move. */
function memoryIn(event: TraceEvent, { node }: MoveCell): string {
  const { free_mb, needed_mb } =
    candidatesOf(event).find((one) => one.node === node.name && one.rejected_by === 'memory') ?? {};
  if (free_mb === undefined || needed_mb === undefined) return '';
  return ` It needs ${formatMemory(needed_mb)}; ${node.name} has ${formatMemory(Math.max(0, free_mb))} free.`;
}

function startedText({ events, outages }: Run, { group }: MoveCell): string {
  const online = events.findLast(
    ({ subject, to }) => subject.kind === 'group' && subject.name === group.name && to === 'online',
  );
  const when = online ? ` after ${formatDuration(online.time_ms)}` : '';
  // Others may be out as well, and for other reasons: those that cannot start, those that start late.
  const machines = new Set(startingMachines(group).map(({ name }) => name));
  if (machines.size === 0) return `It is online there${when}.`;
  const own = outages.filter(({ subject: { kind, name } }) => kind === 'virtual_machine' && machines.has(name));
  const longest = Math.max(0, ...own.map(({ from_ms, to_ms }) => (to_ms ?? from_ms) - from_ms));
  const out = longest === 0 ? 'without an outage' : `down for ${formatDuration(longest)} at most`;
  return `It is online there${when}; ${out}.`;
}

/** Returns the details of a cell. The move is simulated, so that the details are about this move and not about a similar one. */
export function moveDetails(cluster: Cluster, cell: MoveCell, lineOf: LineOf): MoveDetails {
  const { group, node, isHere } = cell;
  const own = [
    [`group ${group.name}`, group],
    [`node ${node.name}`, node],
  ] as const;
  const title = `${group.name} is on ${node.name}`;
  const here = { title, sentence: moveVerdict('here').sentence, action: null, links: linksTo(lineOf, own) };
  if (isHere) return here;
  if (!possibleOwners(cluster, group).includes(node)) {
    const resource = barringOf(group, node);
    const owners = resource?.values.possible_owners?.map(({ name }) => name) ?? [];
    const sentence = resource
      ? `${resource.name} can only be owned by ${formatList(owners)}. This move was not simulated.`
      : moveVerdict('barred').sentence;
    const links = linksTo(lineOf, [...(resource ? ([[resource.name, resource]] as const) : []), ...own]);
    return { title: `${group.name} cannot be on ${node.name}`, sentence, action: null, links };
  }
  const { run, why } = tryMove(cluster, group, node);
  if (run.initial.get('group', group.name, 'owner') === node.name) return here;
  const action = `move group ${writeName(group.name)} to ${writeName(node.name)}`;
  if (why === undefined) {
    const sentence = startedText(run, cell);
    return { title: `${group.name} starts on ${node.name}`, sentence, action, links: linksTo(lineOf, own) };
  }
  const event = failureIn(run, cell);
  const failed =
    event?.subject.kind === 'resource' ? group.resources.find(({ name }) => name === event.subject.name) : undefined;
  const sentence = event ? `${event.text}.${memoryIn(event, cell)}` : moveVerdict(why).sentence;
  const links = linksTo(lineOf, [...(failed ? ([[failed.name, failed]] as const) : []), ...own]);
  return { title: `${group.name} does not start on ${node.name}`, sentence, action, links };
}
