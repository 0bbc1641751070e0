/** Which nodes were considered in a placement decision, and why each was not selected. */

import { NumberTable, ObjectList, countWhile } from './columns';
import type { TraceDetails, Candidate, DetailValue, RankReason, Rejection, Subject, TraceEvent } from './trace';

/** The state of a node at a decision. */
interface NodeAtDecision {
  /** Why it could not take any group; undefined if it could. */
  readonly exclusion: Rejection | undefined;
  /** Memory in MB that was not reserved. */
  readonly uncommittedMb: number;
}

/** The columns of an entry. */
const field = { decision: 0, node: 1 } as const;

/**
 * The state of all nodes at each decision of a run. An entry is only added when a node has changed, so the history
 * grows with the changes, not with decisions times nodes. The entries of all nodes are in one table, because they are
 * written with each decision and seldom read.
 */
export class PlacementHistory {
  /** By position. */
  readonly nodes: readonly { readonly name: string; readonly key: string }[];
  #decisions = 0;
  readonly #entries = new NumberTable(Object.keys(field).length);
  readonly #exclusions = new ObjectList<Rejection | undefined>();
  readonly #uncommittedMb = new ObjectList<number>();
  /** Positions of the entries of each node, for the part that was read. */
  readonly #placesOf: readonly number[][];
  #sorted = 0;

  constructor(nodes: readonly { readonly node: { readonly key: string }; readonly subject: Subject }[]) {
    this.nodes = nodes.map(({ node, subject }) => ({ name: subject.name, key: node.key }));
    this.#placesOf = nodes.map(() => []);
  }

  /** Begins a decision; returns its number, from 1. */
  begin(): number {
    this.#decisions += 1;
    return this.#decisions;
  }

  /** Adds the new state of a node, by its position, from this decision on. */
  add(node: number, exclusion: Rejection | undefined, freeMb: number): void {
    this.#entries.add(this.#decisions | node);
    this.#entries.put(field.decision, this.#decisions);
    this.#entries.put(field.node, node);
    this.#exclusions.push(exclusion);
    this.#uncommittedMb.push(freeMb);
  }

  /** The state of a node at a decision. */
  at(node: number, decision: number): NodeAtDecision {
    for (; this.#sorted < this.#entries.length; this.#sorted += 1)
      this.#placesOf[this.#entries.at(this.#sorted, field.node) ?? 0]?.push(this.#sorted);
    const places = this.#placesOf[node] ?? [];
    const isMadeBy = (one: number): boolean => (this.#entries.at(places[one] ?? 0, field.decision) ?? 0) <= decision;
    const place = places[countWhile(places.length, isMadeBy) - 1] ?? 0;
    return { exclusion: this.#exclusions.at(place), uncommittedMb: this.#uncommittedMb.at(place) ?? 0 };
  }
}

/** A value for a node in one decision; `node` is its position. */
export interface ForNode<T> {
  readonly node: number;
  readonly value: T;
}

/** The part of a decision that depends on the group. With the state of the nodes, it explains every candidate. */
export interface Decision {
  readonly trigger: PlacementTrigger;
  /** Position of the selected node; -1 if there is none. */
  readonly chosen: number;
  /** Keys of the possible owners, and of nodes without a network, a virtual switch or enough processors for it. */
  readonly owners: Readonly<Record<'keys' | 'unplugged' | 'lackingProcessors', ReadonlySet<string>>>;
  /** Nodes rejected for this group in particular: no path, no network, a TPM or device, or tried already. */
  readonly rejected: readonly ForNode<Rejection>[];
  /** Positions of the nodes with a group of the same anti-affinity class, if that counts. */
  readonly withRival: readonly number[];
  /** Memory in MB that the group needs; undefined if memory does not count. */
  readonly neededMb: number | undefined;
  /** Why nodes that could have taken the group were rejected. */
  readonly others: 'ranked_lower' | 'threshold';
  /** Why they rank lower: for all of them, or by position. */
  readonly rankedBy: RankReason | readonly RankReason[];
}

/** A decision in an event, and where to find the state of the nodes at that time. */
export interface PlacementRecord extends Decision {
  readonly history: PlacementHistory;
  /** Number of the decision in the history. */
  readonly number: number;
  /** Memory in MB that the group itself had reserved, by node. */
  readonly reserved: readonly ForNode<number>[];
  /** For a failover that counts for the threshold: how many the period has with this one. Otherwise 0. */
  readonly failovers: number;
}

interface Verdict {
  readonly rejection: Rejection | undefined;
  readonly needed_mb?: number;
  readonly free_mb?: number;
}

/** Returns why a node that takes groups cannot take this one. `free_mb` is the memory that the group can use there. */
export function rejectionInDecision(decision: Decision, key: string, position: number, free_mb: number): Verdict {
  if (!decision.owners.keys.has(key)) return { rejection: 'not_possible_owner' };
  if (decision.owners.unplugged.has(key)) return { rejection: 'no_network' };
  if (decision.owners.lackingProcessors.has(key)) return { rejection: 'too_few_processors' };
  const rejected = decision.rejected.find(({ node }) => node === position);
  if (rejected) return { rejection: rejected.value };
  const affinity = decision.withRival.includes(position) ? 'affinity' : undefined;
  const { neededMb: needed_mb } = decision;
  if (needed_mb === undefined) return { rejection: affinity };
  return { rejection: needed_mb > free_mb ? 'memory' : affinity, needed_mb, free_mb };
}

function recordedVerdict(record: PlacementRecord, key: string, position: number): Verdict {
  const { exclusion, uncommittedMb } = record.history.at(position, record.number);
  if (exclusion !== undefined) return { rejection: exclusion };
  const reservedMb = record.reserved.find(({ node }) => node === position)?.value ?? 0;
  return rejectionInDecision(record, key, position, uncommittedMb + reservedMb);
}

function candidateOf(
  record: PlacementRecord,
  { name, key }: PlacementHistory['nodes'][number],
  node: number,
): Candidate {
  const { rejection, ...memory } = recordedVerdict(record, key, node);
  const chosen = node === record.chosen;
  const rejected_by = rejection ?? record.others;
  const figures = record.others === 'threshold' ? {} : memory;
  const ranked_by = typeof record.rankedBy === 'string' ? record.rankedBy : record.rankedBy[node];
  const rank = rejected_by === 'ranked_lower' && ranked_by ? { ranked_by } : {};
  return { node: name, chosen, ...(chosen ? {} : { rejected_by, ...rank }), ...figures };
}

/** Returns the candidates that a decision of a saved run was written with. */
function savedCandidates(value: DetailValue | undefined): readonly Candidate[] {
  return Array.isArray(value) ? value.filter((one: string | Candidate) => typeof one !== 'string') : [];
}

/**
 * Returns every node that was considered in a decision, and why it was not selected; computed on demand. Empty if the
 * event is not a decision.
 */
export function candidatesOf({ placement, details }: Pick<TraceEvent, 'placement' | 'details'>): readonly Candidate[] {
  if (!placement) return savedCandidates(details?.candidates);
  return placement.history.nodes.map((one, node) => candidateOf(placement, one, node));
}

/** Returns the details of an event as they are written, including the candidates of a decision. */
export function placementDetailsOf(event: TraceEvent): TraceDetails | undefined {
  const { placement, details } = event;
  if (!placement) return details;
  return { trigger: placement.trigger, candidates: candidatesOf(event), ...details };
}

/** The reason for a placement decision. */
export type PlacementTrigger = 'resource failure' | 'node failure' | 'best possible' | 'start';

/** Returns why the cluster has looked for a node. A saved simulation has that in its details. */
export function triggerOf({ placement, details }: TraceEvent): string | undefined {
  return placement?.trigger ?? details?.trigger;
}

/** Whether a decision is about a move that no failure has forced. */
export function isPlanned(decision: TraceEvent): boolean {
  return triggerOf(decision) === 'best possible';
}
