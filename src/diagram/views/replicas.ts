/** Cards for what exists in several places: replicas of disks and availability groups, and scale-out file servers. */

import type { ClusterNode, Disk, Replica, Storage } from '../../model/elements';
import { availabilityGroupOf, storagesOf } from '../../model/replicas';
import { formatCount } from '../../util/text';
import { replicaSubject } from '../../run/subjects';
import { merge } from '../filter/merge';
import { ids } from '../ids';
import type { Card } from '../layout/card';
import { elementCard } from './elements';
import type { ViewInput } from './input';
import { isScaleOut, stateDetail, type Role } from './roles';

/** More cards in one place are merged. */
const maxCards = 4;

/** `owner` is the name of the disk or availability group, `place` that of the storage or node with the copy. */
function replicaCard(owner: string, place: string, replica: Replica, isDown: boolean, input: ViewInput): Card {
  const state = isDown ? 'down' : (input.observed('replica', replicaSubject(owner, place).name) ?? 'secondary');
  const mode = replica.isSynchronous ? 'synchronous' : 'asynchronous';
  return {
    ...elementCard(ids.replica(owner, place), 'replica', owner, state),
    detail: `${replica.isSynchronous ? 'sync' : 'async'} replica`,
    description: `${mode}, ${replica.isAutomatic ? 'automatic' : 'manual'} failover, on ${place}`,
    ...stateDetail(state),
  };
}

function mergeCards(cards: readonly Card[], scope: string, input: ViewInput): readonly Card[] {
  const keyOf = ({ kind, state }: Card): string => `${kind}/${state ?? ''}`;
  return merge(cards, input, { scope: `replicas:${scope}`, over: maxCards, keyOf }).map(({ id, members, toggle }) => {
    const [first] = members;
    if (!toggle) return first;
    const name = formatCount(members.length, first.kind === 'replica' ? 'replica' : 'file server');
    return { id, members, toggle, kind: first.kind, name, state: first.state, ...stateDetail(first.state) };
  });
}

/** Returns the cards of the replicas that a storage holds. A disk itself is shown in the storage that is its source. */
export function diskReplicaCards(storage: Storage, input: ViewInput): readonly Card[] {
  const { cluster } = input;
  const isDown = input.observed('storage', storage.name) === 'failed';
  const isHere = (disk: Disk): boolean =>
    storagesOf(cluster, disk).includes(storage) && input.stateView.sourceStorageOf(disk) !== storage;
  const cards = cluster.disks.all.flatMap((disk) =>
    disk.replica && isHere(disk) ? [replicaCard(disk.name, storage.name, disk.replica, isDown, input)] : [],
  );
  return mergeCards(cards, storage.name, input);
}

/** Whether a role is also on nodes other than its owner. */
export function isOnSeveralNodes({ info: { group } }: Role): boolean {
  return group !== undefined && (isScaleOut(group) || availabilityGroupOf(group) !== undefined);
}

/**
 * Returns the cards of what nodes hold of roles that other nodes own: secondary replicas, and the scale-out file servers
 * that they serve. `scope` is the id of the card of the nodes.
 */
export function secondaryCards(
  nodes: readonly ClusterNode[],
  roles: readonly Role[],
  scope: string,
  input: ViewInput,
): readonly Card[] {
  const { stateView } = input;
  const cards = roles.flatMap(({ id, info: { group, kind, name }, node: owner, state }): readonly Card[] => {
    const others = nodes.filter((node) => node.name !== owner);
    const availabilityGroup = group && availabilityGroupOf(group);
    if (availabilityGroup) {
      return others.flatMap((node) => {
        const replica = availabilityGroup.replicas.find(({ key }) => key === node.key);
        const isDown = stateView.nodeState(node) === 'down';
        return replica ? [{ ...replicaCard(availabilityGroup.name, node.name, replica, isDown, input), name }] : [];
      });
    }
    const [node] = others;
    if (!node || others.length < nodes.length) return [];
    const own = ['up', 'paused', 'draining'].includes(stateView.nodeState(node)) ? state : 'offline';
    const card = { ...elementCard(id, kind, name, own), id: `${scope}>${id}` };
    return [{ ...card, detail: 'scale-out', description: owner && `owner ${owner}` }];
  });
  return mergeCards(cards, scope, input);
}
