/** Finds and corrects a name in a list of virtual switches. */

import type { Fix, Place } from '../../language/declaration';
import { writeString } from '../../language/tokens';
import type { ClusterNode } from '../../model/elements';
import { hasSwitch } from '../../model/virtual-switches';
import { nearest } from '../../util/text';
import { attributeIn, type BlockAt } from './text';

/** Returns the place of a name in the `virtual_switches` of a block; undefined if it is not written there. */
export function virtualSwitchPlace({ block, declaration }: BlockAt, name: string): Place | undefined {
  const list = attributeIn(block, 'virtual_switches')?.value;
  const item = list?.kind === 'list' ? list.items.find((value) => 'text' in value && value.text === name) : undefined;
  return item && { declaration, span: item.span };
}

/** Returns the fix that replaces a name with a virtual switch of all the nodes: a similar one, or their only one. */
export function useExistingSwitch(at: BlockAt, name: string, nodes: readonly ClusterNode[]): readonly Fix[] {
  const common = (nodes[0]?.values.virtual_switches ?? []).filter(
    (other) => nodes.every((node) => hasSwitch(node, other)) && !virtualSwitchPlace(at, other),
  );
  const meant = common.length === 1 ? common[0] : nearest(name, common);
  const place = virtualSwitchPlace(at, name);
  if (meant === undefined || !place) return [];
  return [{ title: `Change to ${meant}`, preferred: false, edits: [{ place, newText: writeString(meant) }] }];
}
