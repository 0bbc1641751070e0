/** The preview of a selection: what the simulated failure of the selected element does to each of the others. */

import { formatRounded } from '../model/duration';
import { formatCount, formatNumber } from '../util/text';
import type { Diagram, EffectLevel, ImpactNote, ShapeKind } from './diagram';

/** What a failure does to one element, or to the elements of a merged card. */
export interface Effect {
  readonly level: EffectLevel;
  /** The downtime of a service or application that is interrupted. A resource has none of its own. */
  readonly outage_ms?: number | undefined;
  /** For a merged card: how many of its elements have this level. */
  readonly share?: { readonly count: number; readonly total: number } | undefined;
}

export interface ImpactNode {
  /** Its id in the other views. */
  readonly id: string;
  readonly kind: ShapeKind;
  readonly name: string;
  /** A `step` and a `disk` are between an outage and what has failed. */
  readonly part: 'application' | 'service' | 'step' | 'disk' | 'failed';
  readonly effect: Effect;
  /** Takes the place of the words for the effect, such as "fails". */
  readonly result: string | undefined;
  /** Such as "may lose data". It can be empty. */
  readonly remark: string;
  readonly causes: readonly ImpactNode[];
}

/** The impact graph before it has boxes and positions. */
export interface ImpactGraph {
  /** Such as "If CSV1 fails". */
  readonly title: string;
  readonly headline: string;
  /** Each comes after its causes. */
  readonly nodes: readonly ImpactNode[];
  readonly notes: readonly ImpactNote[];
}

export interface ShownVotes {
  readonly present: number;
  readonly total: number;
  readonly needed: number;
  /** A dynamic witness has no vote while the nodes have an odd number. */
  readonly hasWitnessVote: boolean;
  readonly hasQuorum: boolean;
  /** Whether it only runs because an administrator has forced quorum. */
  readonly isForced: boolean;
  /** Such as "3 of 3 votes", with a word on why the figures differ from those of the design. */
  readonly text: string;
}

/** The cluster at the end of the run of a preview. */
export interface AfterFailure {
  readonly votes: ShownVotes;
  /** The disks whose owner has changed, by their keys. A disk that is lost with its owner has none. */
  readonly diskOwners: ReadonlyMap<string, string | undefined>;
}

export interface FailurePreview extends Pick<Diagram, 'sentence'> {
  /** Why the failure has this result, in one sentence. */
  readonly reason: string;
  /** The notes of the impact graph that do not repeat the reason. */
  readonly otherNotes: readonly ImpactNote[];
  readonly after: AfterFailure;
  readonly impact: ImpactGraph;
  /** The actions of its run. */
  readonly actions: readonly string[];
  /** By the id of the element. An element that keeps running has none. */
  readonly effects: ReadonlyMap<string, Effect>;
}

/** The worst first. */
export const effectLevels: readonly EffectLevel[] = ['down', 'partial', 'untested', 'interrupted'];

export const effectWords: Readonly<Record<EffectLevel, string>> = {
  down: 'stays down',
  partial: 'partially online',
  untested: 'not tested',
  interrupted: 'interrupted',
};

/** Returns the worst effect on several elements. `effects` has undefined for each element that is not affected. */
export function mergeEffects(effects: readonly (Effect | undefined)[]): Effect | undefined {
  const level = effectLevels.find((candidate) => effects.some((effect) => effect?.level === candidate));
  if (level === undefined) return undefined;
  const worst = effects.filter((effect) => effect?.level === level);
  const longest_ms = worst.reduce((longest, effect) => Math.max(longest, effect?.outage_ms ?? 0), 0);
  return {
    level,
    outage_ms: longest_ms > 0 ? longest_ms : undefined,
    share: { count: worst.length, total: effects.length },
  };
}

/** Whether an effect only applies to some elements of a merged card. */
export function affectsOnlySome({ share }: Effect): boolean {
  return share !== undefined && share.count < share.total;
}

function predicateOf({ level, outage_ms, share }: Effect): string {
  const areSeveral = (share?.count ?? 1) > 1;
  if (outage_ms !== undefined) return `back after ${areSeveral ? 'up to ' : ''}${formatRounded(outage_ms)}`;
  return level === 'down' && areSeveral ? 'stay down' : effectWords[level];
}

/** Returns a text for a card, such as "stays down", "back after 12 s" or "3 stay down". */
export function describeEffect(effect: Effect): string {
  const predicate = predicateOf(effect);
  return effect.share && affectsOnlySome(effect) ? `${formatNumber(effect.share.count)} ${predicate}` : predicate;
}

/** Returns a text such as "11 VMs stay down" or "1 role is back after 12 s". */
export function describeAffectedCount(effect: Effect, noun: string): string {
  const count = effect.share?.count ?? 1;
  const subject = formatCount(count, noun);
  if (effect.level === 'down') return `${subject} ${predicateOf(effect)}`;
  return `${subject} ${count === 1 ? 'is' : 'are'} ${predicateOf(effect)}`;
}
