/** Puts the elements of an impact graph that end alike into boxes. */

import { append, distinct } from '../../../util/arrays';
import type { ImpactNode } from '../../preview';

export interface ImpactBox {
  /** It stays the same during edits, so that the box stays unfolded. */
  readonly id: string;
  readonly nodes: [ImpactNode, ...ImpactNode[]];
  /** Whether a line leads to it. */
  readonly isCause: boolean;
  readonly causes: Set<ImpactBox>;
  /** Applications that are causes too, but get no line. */
  readonly tags: readonly ImpactNode[];
}

/**
 * `reduced` leaves out the disks of a lost storage, and has one box for all that fails. `coarse` also has one box for each
 * kind of element and result. A line between such boxes holds for some of their elements.
 */
export type Detail = 'full' | 'reduced' | 'coarse';

/** More applications share a box for each result. */
const maxApplications = 8;

function isApplication({ part }: ImpactNode): boolean {
  return part === 'application';
}

function tagsOf(node: ImpactNode): readonly ImpactNode[] {
  return node.causes.every(isApplication) ? [] : node.causes.filter(isApplication);
}

/** Returns the boxes, each after those that it causes. */
export function impactBoxes(nodes: readonly ImpactNode[], detail: Detail): readonly ImpactBox[] {
  const isShown = ({ part }: ImpactNode): boolean => detail === 'full' || part !== 'disk';
  const linesOf = (node: ImpactNode): readonly ImpactNode[] => {
    const tags = tagsOf(node);
    const causes = node.causes.filter((cause) => !tags.includes(cause));
    return distinct(causes.flatMap((cause) => (isShown(cause) ? cause : linesOf(cause))));
  };
  const mergesApplications = detail === 'coarse' || nodes.filter(isApplication).length > maxApplications;
  const idsOf = (items: readonly { readonly id: string }[]): readonly string[] => items.map(({ id }) => id).sort();
  const targetOf = ({ id, part }: ImpactNode): string => (part === 'failed' && detail !== 'full' ? part : id);
  const keyOf = (node: ImpactNode, users: readonly ImpactBox[]): unknown => {
    const { id, part, kind, effect, result, remark } = node;
    const ending = [part, effect.level, result, remark];
    if (part === 'failed') return targetOf(node);
    if (part === 'application') return mergesApplications ? ending : id;
    return detail === 'coarse'
      ? [ending, kind, users.length > 0]
      : [ending, idsOf(users), distinct(linesOf(node).map(targetOf)).toSorted()];
  };

  const boxes = new Map<string, ImpactBox>();
  const usersOf = new Map<ImpactNode, ImpactBox[]>();
  for (const node of nodes.filter(isShown).toReversed()) {
    const users = distinct(usersOf.get(node) ?? []);
    const key = JSON.stringify(keyOf(node, users));
    const known = boxes.get(key);
    known?.nodes.push(node);
    const box: ImpactBox = known ?? {
      id: `impact:${node.id}`,
      nodes: [node],
      isCause: users.length > 0,
      causes: new Set(),
      tags: mergesApplications ? [] : tagsOf(node),
    };
    boxes.set(key, box);
    for (const user of users) if (user !== box) user.causes.add(box);
    for (const cause of linesOf(node)) append(usersOf, cause, box);
  }
  for (const box of boxes.values()) box.nodes.reverse();
  return [...boxes.values()];
}
