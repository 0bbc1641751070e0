/** Cards for what exists in several places: replicas of disks and availability groups, and scale-out file servers. */

import type { ClusterNode, Disk, Replica, Storage, VirtualMachine } from '../../model/elements';
import { carriesClients } from '../../model/networks';
import { availabilityGroupOf, storagesOf } from '../../model/replicas';
import type { ShownState } from '../../run/status/states';
import { formatCount } from '../../util/text';
import { mergeAlike } from '../filter/merge';
import { ids } from '../ids';
import type { Card } from '../layout/card';
import { worstState } from '../paint/states';
import { elementCard } from './elements';
import type { ViewInput } from './input';
import { replicaState, type ReplicaHolder } from './replication';
import { isScaleOut, stateDetail, type Role } from './roles';

/** More cards in one place are merged. */
const maxCards = 4;

/** `owner` is the name of the disk or availability group. */
function replicaCard(owner: string, place: ReplicaHolder | VirtualMachine, replica: Replica, input: ViewInput): Card {
  const state = replicaState(owner, place, input);
  const problem = state === 'offline' ? undefined : stateDetail(state);
  const mode = replica.isSynchronous ? 'synchronous' : 'asynchronous';
  const kind = problem ? `replica ${problem.detail}` : `${replica.isSynchronous ? 'sync' : 'async'} replica`;
  const card: Card = {
    ...elementCard(ids.replica(owner, place.name), 'replica', owner, state),
    detail: place.kind === 'virtual_machine' ? `${kind} on ${place.name}` : kind,
    detailColor: problem?.detailColor,
    description: `${mode}, ${replica.isAutomatic ? 'automatic' : 'manual'} failover, on ${place.name}`,
  };
  return place.kind === 'node' && hasReplicaLines(input)
    ? { ...card, style: 'line', detail: problem?.detail ?? mode }
    : card;
}

/** Sites leave their nodes little width, so the Overview writes the replicas of availability groups as lines of text. */
export function hasReplicaLines({ options, sites }: ViewInput): boolean {
  return options.view === 'overview' && sites.length > 1;
}

function mergeCards(cards: readonly Card[], scope: string, input: ViewInput): readonly Card[] {
  const keyOf = ({ kind, state }: Card): string => `${kind}/${state ?? ''}`;
  return mergeAlike(cards, input, { scope: `replicas:${scope}`, over: maxCards, keyOf }).map(
    ({ id, members, toggle }) => {
      const [first] = members;
      if (!toggle) return first;
      const name = formatCount(members.length, first.kind === 'replica' ? 'replica' : 'file server');
      return { id, members, toggle, kind: first.kind, name, state: first.state, ...stateDetail(first.state) };
    },
  );
}

/** Returns the cards of the replicas that a storage holds. A disk itself is shown in the storage that is its source. */
export function diskReplicaCards(storage: Storage, input: ViewInput): readonly Card[] {
  const { cluster } = input;
  const isHere = (disk: Disk): boolean =>
    storagesOf(cluster, disk).includes(storage) && input.stateView.sourceStorageOf(disk) !== storage;
  const cards = cluster.disks.all
    .filter(({ replica }) => replica)
    .flatMap((disk) => (disk.replica && isHere(disk) ? [replicaCard(disk.name, storage, disk.replica, input)] : []));
  return mergeCards(cards, storage.name, input);
}

/** Whether a role is a scale-out file server. It is drawn alike on every node, because its owner does not matter to clients. */
export function isOnEveryNode({ info: { group } }: Role): boolean {
  return group !== undefined && isScaleOut(group);
}

/** Whether a role is an availability group, which has replicas on nodes other than its owner. */
export function isAvailabilityGroupRole({ info: { kind } }: Role): boolean {
  return kind === 'availability_group';
}

/** Returns the state of a scale-out file server on one node. */
function stateOnNode({ state }: Role, node: ClusterNode, input: ViewInput): ShownState | undefined {
  if (input.statuses.of(node)?.service !== 'available') return 'offline';
  const networks = input.cluster.networks.all.filter(carriesClients);
  const leadsToClients = (network: (typeof networks)[number]): boolean =>
    input.statuses.infrastructure.hasLink(node, network) &&
    input.statuses.infrastructure.connectivity.reachesOutside(node, network);
  return state === 'online' && networks.length > 0 && !networks.some(leadsToClients) ? 'cut_off' : state;
}

/**
 * Returns the cards of the secondary replicas and the scale-out file servers on nodes that share a card, or on the members
 * of a guest cluster. `scope` is the id of that card.
 */
export function secondaryCards(
  nodes: readonly (ClusterNode | VirtualMachine)[],
  roles: readonly Role[],
  scope: string,
  input: ViewInput,
): readonly Card[] {
  const cards = roles.flatMap((role): readonly Card[] => {
    const { group, kind, name } = role.info;
    const availabilityGroup = group && availabilityGroupOf(group);
    if (!availabilityGroup) {
      const state = worstState(
        nodes.filter((node) => node.kind === 'node').map((node) => stateOnNode(role, node, input)),
      );
      const card = { ...elementCard(role.id, kind, name, state), id: `${scope}>${role.id}` };
      return [{ ...card, detail: 'scale-out', ...stateDetail(state) }];
    }
    return nodes.flatMap((node) => {
      const replica = availabilityGroup.replicas.find(({ key }) => key === node.key);
      if (!replica || node.name === role.node) return [];
      if (node.kind === 'node' && hasReplicaLines(input) && input.nodeState(node) === 'down') return [];
      // An asynchronous primary waits for no secondary, whatever the mode of that is.
      const primary = availabilityGroup.replicas.find(({ key }) => key === role.node?.toLowerCase());
      const inEffect =
        primary?.isSynchronous === false ? { ...replica, isSynchronous: false, isAutomatic: false } : replica;
      return [{ ...replicaCard(availabilityGroup.name, node, inEffect, input), name }];
    });
  });
  return mergeCards(cards, scope, input);
}
