/** The table of planned moves: a row for each group, a column for each node, and the explanation of a cell. */

import { movableGroups, planMoves, tryMove, type MoveFailure, type MovePlan } from '../analysis/moves/moves';
import { verdictForMoves } from '../analysis/moves/verdict';
import { writeName } from '../language/tokens';
import type { Cluster } from '../model/cluster';
import { formatRounded } from '../model/duration';
import type { ClusterNode, Group, Resource } from '../model/elements';
import { formatMemory, runningMb } from '../model/memory';
import { possibleOwners, startingMachines } from '../model/owners';
import type { MoveDetails, MoveProgress, MoveTable, MoveTableRow, MoveVerdict } from '../protocol/moves';
import { verdictLetter, type PageVerdictView } from '../protocol/pages';
import { longestOutage } from '../run/joined-outages';
import { candidatesOf } from '../run/placements';
import { rejectionTexts } from '../run/rejections';
import type { Rejection, Run, TraceEvent } from '../run/trace';
import { groupBy } from '../util/arrays';
import { formatCount, formatList, formatNumber } from '../util/text';
import { linksTo, type LineOf } from './links';
import { verdictView, type VerdictWords } from './stated-verdict';

/** A cell of the table: a group and a node. */
interface MoveCell {
  readonly group: Group;
  readonly node: ClusterNode;
  /** Whether the group is known to start on this node. False while its row has not been calculated. */
  readonly isHere: boolean;
}

/** Returns a resource of the group whose possible owners exclude the node. */
function resourceExcluding({ resources }: Group, node: ClusterNode): Resource | undefined {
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
      return isOwn && (kind === 'placement' ? placement !== undefined : details?.refused === true);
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
  const when = online ? ` after ${formatRounded(online.time_ms)}` : '';
  // Only the virtual machines of this group count: others can be down because they cannot start, or start late.
  const machines = new Set(startingMachines(group).map(({ name }) => name));
  if (machines.size === 0) return `It is online there${when}.`;
  const own = outages.filter(({ subject: { kind, name } }) => kind === 'virtual_machine' && machines.has(name));
  const ended = groupBy(
    own.filter(({ to_ms }) => to_ms !== null),
    ({ subject }) => subject.name,
  );
  const longest = Math.max(0, ...Array.from(ended.values(), longestOutage));
  const out = longest === 0 ? 'without an outage' : `interrupted for ${formatRounded(longest)} at most`;
  return `It is online there${when}, ${out}.`;
}

/** Returns the details of a cell. The move is simulated, so that the details are about this move and not about a similar one. */
export function moveDetails(cluster: Cluster, cell: MoveCell, lineOf: LineOf): MoveDetails {
  const { group, node, isHere } = cell;
  const own = [
    [`role ${group.name}`, group],
    [`node ${node.name}`, node],
  ] as const;
  const title = `${group.name} is on ${node.name}`;
  const here = { title, sentence: moveVerdict('here').sentence, action: null, links: linksTo(lineOf, own) };
  if (isHere) return here;
  if (!possibleOwners(cluster, group).includes(node)) {
    const resource = resourceExcluding(group, node);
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

/** Finished rows of the table, from the index `first` on. A row has one letter for each node. */
export interface FinishedMoveRows {
  readonly first: number;
  readonly rows: readonly string[];
  readonly progress: MoveProgress;
}

/**
 * Number of cells to fill before other requests can run. Equivalent moves need no run, but there can be half a million.
 */
const cellsInSlice = 256;

/** The letters of a row before its moves are tried: where the group is, and which nodes may not own it. */
function blankRow(cluster: Cluster, { homes }: MovePlan, group: Group): string[] {
  return cluster.nodes.all.map(({ key }) => moveResultLetter(homes.get(group.key) === key ? 'here' : 'barred'));
}

/**
 * Tries all moves of a design. Yields regularly, each time with the rows that were finished since; there may be none.
 */
export function* moveRowsInSlices(cluster: Cluster): Generator<FinishedMoveRows, void, undefined> {
  const plan = planMoves(cluster);
  const columns = new Map(cluster.nodes.all.map(({ key }, column) => [key, column]));
  const groups = movableGroups(cluster);
  let [done, run, failed, failedRows] = [0, 0, 0, 0];
  let row = 0;
  let first = 0;
  let complete: string[] = [];
  let current = groups[0] ? blankRow(cluster, plan, groups[0]) : [];
  let isFailed = false;

  const endRow = (): void => {
    complete.push(current.join(''));
    row += 1;
    isFailed = false;
    const next = groups[row];
    if (next) current = blankRow(cluster, plan, next);
  };
  const takeRows = (): FinishedMoveRows => {
    const rows = complete;
    const from = first;
    complete = [];
    first = row;
    return { first: from, rows, progress: { done, total: plan.total, run, failed, failedRows } };
  };

  for (const { group, to, why, isRun } of plan.each()) {
    while (groups[row] !== group) endRow();
    current[columns.get(to.key) ?? -1] = moveResultLetter(why ?? 'starts');
    done += 1;
    if (isRun) run += 1;
    if (why !== undefined) {
      failed += 1;
      if (!isFailed) failedRows += 1;
      isFailed = true;
    }
    if (isRun || done % cellsInSlice === 0) yield takeRows();
  }
  while (row < groups.length) endRow();
  yield takeRows();
}

/** Maximum number of virtual machines of a group that are named; of the others, only the number is shown. */
const maxNames = 3;

function rowOf(group: Group): MoveTableRow {
  const machines = startingMachines(group);
  if (machines.length === 0) return { group: group.name, size: 'no VMs', detail: 'no VMs' };
  const memory = formatMemory(runningMb(machines));
  const names = machines.map(({ name }) => name).filter((name) => name.toLowerCase() !== group.key);
  const machineText = names.length > maxNames ? `${machines.length} VMs` : names.join(', ');
  return { group: group.name, size: memory, detail: machineText === '' ? memory : `${machineText}, ${memory}` };
}

/** The table of a design before any move was tried. */
export function emptyMoveTable(cluster: Cluster, id: number): MoveTable {
  const groups = movableGroups(cluster);
  return {
    id,
    nodes: cluster.nodes.all.map(({ name }) => name),
    rows: groups.map(rowOf),
    idle: cluster.groups.all.length - groups.length,
    verdicts: moveVerdicts,
  };
}

function describeMoves(cluster: Cluster, { total, failed, failedRows }: MoveProgress): VerdictWords {
  if (total === 0) return { headline: 'No move to verify', sentence: 'No role has another possible owner.' };
  const moves = formatCount(total, 'move');
  if (failed === 0)
    return {
      headline: 'Every role starts on each of its possible owners',
      sentence: `${formatNumber(total)} of ${moves} verified.`,
    };
  const roles = formatCount(movableGroups(cluster).length, 'role');
  return {
    headline: `${formatNumber(failedRows)} of ${roles} ${failedRows === 1 ? 'does' : 'do'} not start on every possible owner`,
    sentence: `${formatNumber(failed)} of ${moves} ${failed === 1 ? 'fails' : 'fail'}.`,
  };
}

/** Returns the verdict once all moves have a result. */
export function verdictOnMoves(cluster: Cluster, progress: MoveProgress): PageVerdictView {
  return verdictView({
    ...verdictForMoves(cluster, progress.total, progress.failed),
    ...describeMoves(cluster, progress),
  });
}

/** The result of the move in a cell. */
type MoveResult = 'starts' | 'here' | 'barred' | MoveFailure;

function ofNode(reason: Rejection): string {
  return `the node ${rejectionTexts[reason][0]}`;
}

/** Why a role does not start on the node that it is moved to. */
export const moveFailureTexts: Readonly<Record<MoveFailure, readonly [word: string, reason: string]>> = {
  memory: ['no memory', ofNode('memory')],
  affinity: ['anti-affinity', ofNode('affinity')],
  no_path: ['no path', ofNode('no_path')],
  no_network: ['no network', ofNode('no_network')],
  too_few_processors: ['processors', ofNode('too_few_processors')],
  local_tpm: ['TPM', ofNode('local_tpm')],
  tied_by_device: ['device', 'an assigned device ties it to its node before Windows Server 2025'],
  no_device: ['no device', ofNode('no_device')],
  not_possible_owner: ['not allowed', ofNode('not_possible_owner')],
  down: ['node down', ofNode('down')],
  paused: ['paused', ofNode('paused')],
  isolated: ['isolated', ofNode('isolated')],
  quarantined: ['quarantine', ofNode('quarantined')],
  threshold: ['threshold', 'the role has reached its failover threshold'],
  already_tried: ['failed', 'it failed on every node that could own it'],
  ranked_lower: ['not placed', 'the cluster chose another node'],
  quorum: ['no quorum', 'the cluster has no quorum'],
  disk: ['no disk', 'a disk or file it needs is unavailable'],
  dependency: ['cannot start', 'a resource it depends on does not come online'],
  no_auto_start: ['not started', 'its priority is no_auto_start'],
  cut_off: ['cut off', 'clients cannot reach it there'],
  no_replica: ['replica', 'a planned failover needs two synchronous replicas that are up to date'],
  no_domain: ['no domain', 'no domain controller is available'],
  other_processors: ['processors', 'the node has processors of another manufacturer or generation'],
  refused: ['refused', 'the cluster refuses the live migration'],
  disk_outside_role: ['no disk', 'its role has no disk, and the unused disk that can hold its data stays behind'],
};

const failures = Object.entries(moveFailureTexts).map(([why, [word, reason]]) => [
  why,
  { tone: 'fails', word, sentence: `It does not start there: ${reason}.` },
]);

/** The texts for each result of a move, in the order of their letters. */
const table: Readonly<Record<MoveResult, MoveVerdict>> = {
  starts: { tone: 'starts', word: 'starts', sentence: 'It starts there.' },
  here: { tone: 'here', word: 'is here', sentence: 'This is its owner node at the start.' },
  barred: {
    tone: 'barred',
    word: 'not allowed',
    sentence: 'Its possible owners or an affinity rule exclude this node. This move was not simulated.',
  },
  ...(Object.fromEntries(failures) as Record<MoveFailure, MoveVerdict>),
};

const kinds: readonly string[] = Object.keys(table);

/** All verdicts, by their letters. */
const moveVerdicts: readonly MoveVerdict[] = Object.values(table);

/** The verdict on a cell. */
function moveVerdict(kind: MoveResult): MoveVerdict {
  return table[kind];
}

/** The letter of a verdict. */
export function moveResultLetter(kind: MoveResult): string {
  return verdictLetter(kinds.indexOf(kind));
}
