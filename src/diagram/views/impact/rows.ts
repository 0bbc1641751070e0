/** The text of a box of the impact graph: which elements it names, which it counts, and how they end. */

import { distinct } from '../../../util/arrays';
import { formatCount, formatNumber, formatSome } from '../../../util/text';
import type { ShapeKind } from '../../diagram';
import { kindNames } from '../../labels';
import type { Card } from '../../layout/card';
import { describeEffect, mergeEffects, type ImpactNode } from '../../preview';
import type { ImpactBox } from './boxes';

export interface RowOptions {
  readonly hasApplications: boolean;
  readonly unfolded: ReadonlySet<string>;
  readonly unmerged: boolean;
}

/** How many elements a box names. */
const maxNamed = { ofCause: 4, withoutApplications: 8, unfolded: 100 } as const;

const nouns: Readonly<Partial<Record<ShapeKind, string>>> = { virtual_machine: 'VM', nlb_cluster: 'NLB cluster' };

function nounOf({ nodes }: ImpactBox): string {
  const [{ kind }] = nodes;
  return nodes.every((node) => node.kind === kind) ? (nouns[kind] ?? kindNames[kind].toLowerCase()) : 'service';
}

function namedCount({ nodes, isCause }: ImpactBox, { hasApplications }: RowOptions): number {
  if (isCause || nodes[0].part !== 'service')
    return nodes.length > maxNamed.ofCause ? maxNamed.ofCause - 1 : nodes.length;
  if (!hasApplications) return Math.min(nodes.length, maxNamed.withoutApplications);
  return nodes.length === 1 ? 1 : 0;
}

function rowOf({ id, kind, name }: ImpactNode): Card {
  return { id, element: id, kind, name, style: 'plain', bold: true };
}

/** Returns a row for each named element, and one that counts the others and unfolds them. */
export function rowsOf(box: ImpactBox, options: RowOptions): readonly Card[] {
  const { id, nodes } = box;
  const folded = options.unmerged ? nodes.length : namedCount(box, options);
  if (folded === nodes.length) return nodes.map(rowOf);
  const unfolded = options.unfolded.has(id);
  const shown = unfolded ? maxNamed.unfolded : folded;
  const { kind } = nodes[0];
  const name =
    folded === 0 ? formatCount(nodes.length, `more ${nounOf(box)}`) : `and ${formatNumber(nodes.length - folded)} more`;
  const hidden = nodes.slice(shown);
  const toggle: Card = { id, kind, name, style: 'plain', bold: true, toggle: { id, unfolded }, members: hidden };
  const rest: Card = { id: `${id}/rest`, kind, name: `and ${formatNumber(hidden.length)} more`, style: 'note' };
  return [
    ...nodes.slice(0, folded).map(rowOf),
    toggle,
    ...nodes.slice(folded, shown).map(rowOf),
    ...(unfolded && hidden.length > 0 ? [rest] : []),
  ];
}

/** Returns a text such as "stay down", "back after 12 s" or "fails". */
export function resultOf(nodes: ImpactBox['nodes']): string {
  const [{ result, effect, part }] = nodes;
  if (part === 'failed' && nodes.length > 1) return 'fail';
  const effects = nodes.map((node) => node.effect);
  const isSameTime = effect.outage_ms !== undefined && distinct(effects.map(describeEffect)).length === 1;
  return result ?? describeEffect(isSameTime ? effect : (mergeEffects(effects) ?? effect));
}

/** Elements that fail together can have different remarks. */
export function remarkOf(nodes: ImpactBox['nodes']): string {
  const [{ remark }] = nodes;
  return nodes.every((node) => node.remark === remark) ? remark : '';
}

/** Returns a box and its lines in words, for screen readers. */
export function describeBox({ nodes, causes, tags }: ImpactBox): string {
  const namesOf = (some: readonly ImpactNode[]): string =>
    formatSome(
      some.map(({ name }) => name),
      maxNamed.ofCause,
    );
  const all = [...[...causes].flatMap((cause) => cause.nodes), ...tags];
  const parts = [resultOf(nodes), remarkOf(nodes), all.length > 0 ? `because of ${namesOf(all)}` : ''];
  return `${namesOf(nodes)}: ${parts.filter((part) => part !== '').join(', ')}.`;
}
