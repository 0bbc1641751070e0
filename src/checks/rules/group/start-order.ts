/** The rule `group/start-order`, explained in docs/rules/group/start-order.md. */

import type { Fix } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Group } from '../../../model/elements';
import type { Ref } from '../../../model/values';
import { attributeIn, keepInList, removeKeepingComments } from '../../edits/text';
import { elementsIn } from '../../queries/elements';
import type { DeclarationRule } from '../../rule';

/** Finds groups that are configured to start after each other, so that each waits for the other. */
export const startOrder: DeclarationRule = {
  code: 'group/start-order',
  severity: 'error',
  about: ['starts_after='],
  check: (declaration, { cluster }) =>
    elementsIn(declaration, 'group').flatMap((group) => {
      const { key, name, values } = group;
      return (values.starts_after ?? [])
        .filter((ref) => leadsTo(cluster, ref, key))
        .map((ref) => ({
          message:
            ref.key === key
              ? `${name} starts after itself.`
              : `${name} starts after ${ref.name}, which starts after ${name}: each waits for the other.`,
          detail: 'Remove the wrong entry from starts_after.',
          place: ref.place,
          fixes: stopWaiting(group, ref),
        }));
    }),
};

/** Checks whether a group starts after another, directly or not. */
function leadsTo(cluster: Cluster, first: Ref, key: string): boolean {
  const found = new Set([first.key]);
  // The loop also visits the items that it adds.
  for (const one of found) for (const ref of cluster.groups.get(one)?.values.starts_after ?? []) found.add(ref.key);
  return found.has(key);
}

/** Returns the fix that removes a role from `starts_after`. */
export function stopWaiting({ name, block, declaration }: Group, provider: Ref): readonly Fix[] {
  const written = attributeIn(block, 'starts_after');
  if (written?.value?.kind !== 'list') return [];
  const kept = written.value.items.filter(({ span }) => span.start !== provider.place.span.start);
  const edits =
    kept.length > 0 ? keepInList(declaration, written.value, kept) : [removeKeepingComments(declaration, written.span)];
  return [{ title: `Do not start ${name} after ${provider.name}`, preferred: false, edits }];
}
