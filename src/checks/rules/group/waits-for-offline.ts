/** The rule `group/waits-for-offline`, explained in docs/rules/group/waits-for-offline.md. */

import type { Group } from '../../../model/elements';
import { ofEach } from '../../../util/arrays';
import { setValueOf } from '../../edits/value-fixes';
import { groupsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Settings that keep the cluster from starting a role, each with the value that lets it start. */
const obstacles = [
  { attribute: 'priority', value: 'no_auto_start', remedy: 'medium' },
  { attribute: 'state', value: 'offline', remedy: 'online' },
] as const;

function obstaclesOf({ values }: Group): readonly (typeof obstacles)[number][] {
  return obstacles.filter(({ attribute, value }) => values[attribute] === value);
}

/** Finds roles that start by themselves, but wait for a role that does not. */
export const waitsForOffline: DeclarationRule = {
  code: 'group/waits-for-offline',
  severity: 'warning',
  about: ['starts_after='],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofEach(groupsIn(bound), (group) =>
      ofEach(group.values.starts_after ?? [], (ref) => {
        const provider = cluster.groups.get(ref.key);
        const [obstacle, second] = provider ? obstaclesOf(provider) : [];
        if (!provider || !obstacle || obstaclesOf(group).length > 0) return [];
        const { attribute, value, remedy } = obstacle;
        return [
          {
            message: `${group.name} starts after ${provider.name}, which does not start by itself: its ${attribute} is ${value}.`,
            detail: `${group.name} is delayed, or runs without it.`,
            place: writtenValueOf(provider, attribute),
            related: [{ place: ref.place, message: `${group.name} waits for it here.` }],
            fixes: second ? [] : [setValueOf(provider, attribute, remedy)],
          },
        ];
      }),
    ),
};
