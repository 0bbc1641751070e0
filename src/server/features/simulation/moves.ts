/** Lists the groups of a design and the nodes to which they can move, for *Move or Migrate Role…*. */

import { stateViewOf } from '../../../diagram/state-view';
import { writeName } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { possibleOwners } from '../../../model/owners';
import type { MoveTargetsParams, MoveTargetsResult, MovesParams, MovesResult } from '../../../protocol/simulation';
import type { ClusterState } from '../../../run/state';
import type { Workspace } from '../../workspace/workspace';
import type { Simulations } from './sessions';

/** Answers requests about the owners of groups and the nodes they can move to. */
interface MoveService {
  groups(params: MovesParams): Promise<MovesResult>;
  targets(params: MoveTargetsParams): Promise<MoveTargetsResult>;
}

/** A design and, during a simulation, its current state. */
interface CurrentCluster {
  readonly cluster: Cluster;
  readonly state: ClusterState | undefined;
}

/** Creates the service. It uses the current design or, during a simulation, its current step. */
export function createMoveService(workspace: Workspace, simulations: Simulations): MoveService {
  const currentCluster = async (uri: string): Promise<CurrentCluster | undefined> => {
    await workspace.ready(uri);
    const running = simulations.presentationOf(uri)?.presentation;
    if (running) return { cluster: running.design.cluster, state: running.state };
    const open = workspace.get(uri);
    return open && { cluster: workspace.analyse(open).design.cluster, state: undefined };
  };
  return {
    groups: async ({ uri }) => {
      const current = await currentCluster(uri);
      if (!current) return [];
      const stateView = stateViewOf(current.cluster, current.state);
      return current.cluster.groups.all.map((group) => {
        return { group: group.name, written: writeName(group.name), owner: stateView.ownerOf(group) ?? null };
      });
    },
    targets: async ({ uri, group: name }) => {
      const current = await currentCluster(uri);
      const group = current?.cluster.groups.get(name.toLowerCase());
      if (!current || !group) return [];
      const { cluster } = current;
      const stateView = stateViewOf(cluster, current.state);
      const owners = new Set(possibleOwners(cluster, group));
      const others = cluster.nodes.all.filter((node) => node.name !== stateView.ownerOf(group));
      const targets = others.map((node) => ({
        node: node.name,
        written: writeName(node.name),
        state: stateView.nodeState(node),
        possible: owners.has(node),
      }));
      return [...targets.filter(({ possible }) => possible), ...targets.filter(({ possible }) => !possible)];
    },
  };
}
