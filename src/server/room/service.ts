import { findRemedies } from '../../analysis/remedies/remedies';
import type { CheckedDesign, TestedRemedy } from '../../analysis/remedies/remedies';
import { roomAfter } from '../../analysis/room-after';
import type { RoomAfter } from '../../analysis/room-after';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import type { RoomChangeParams, RoomChangeResult, RoomParams, RoomResult, RoomWaysResult } from '../../protocol/room';
import { changedFiles } from '../editing/changed-files';
import { beforeAndAfter } from '../pictures/compare';
import type { BeforeAndAfter } from '../pictures/compare';
import { inSlices } from '../work/in-slices';
import type { Workspace } from '../workspace';
import { roomView, roomWay } from './words';

/** Answers the requests of a panel that compares the placement with the failure of a node. */
export interface Rooms {
  room(params: RoomParams): RoomResult;
  ways(params: RoomParams): Promise<RoomWaysResult>;
  change(params: RoomChangeParams): Promise<RoomChangeResult>;
}

interface Failure extends BeforeAndAfter {
  readonly design: CheckedDesign;
  readonly node: ClusterNode;
  readonly room: RoomAfter;
}

/** Maximum number of suggestions that a panel shows. */
const mostWays = 4;

/** Uses the current design. The suggestions are computed once for each design and node. */
export function createRooms(workspace: Workspace): Rooms {
  const known = new WeakMap<Cluster, Map<string, Promise<readonly TestedRemedy[] | undefined>>>();
  const clusterAt = (uri: string): Cluster | undefined => {
    const open = workspace.get(uri);
    return open && workspace.analyse(open).design.cluster;
  };
  const failureOf = ({ uri, node: name }: RoomParams): Failure | undefined => {
    const open = workspace.get(uri);
    if (!open) return undefined;
    const { design, findings } = workspace.analyse(open);
    const { cluster, documents } = design;
    const node = cluster.nodes.get(name.toLowerCase());
    const found = node && beforeAndAfter(cluster, node.name);
    if (!found) return undefined;
    const room = roomAfter(cluster, [{ kind: 'node', name: node.name, key: node.key }], found.run);
    return { ...found, design: { documents, cluster, findings }, node, room };
  };
  const waysOf = async (params: RoomParams): Promise<readonly TestedRemedy[] | undefined> => {
    const failure = failureOf(params);
    if (!failure) return undefined;
    const { design, node, room, run } = failure;
    if (room.stranded.length === 0) return [];
    const byNode = known.get(design.cluster) ?? new Map<string, Promise<readonly TestedRemedy[] | undefined>>();
    known.set(design.cluster, byNode);
    const isWanted = (): boolean => clusterAt(params.uri) === design.cluster;
    const work = byNode.get(node.key) ?? inSlices(() => findRemedies(design, run), isWanted);
    byNode.set(node.key, work);
    const ways = await work;
    // The work was canceled. The next request starts it again.
    if (!ways) byNode.delete(node.key);
    return ways?.slice(0, mostWays);
  };
  return {
    room: (params) => {
      const failure = failureOf(params);
      return failure ? roomView(failure.design.cluster, failure.node, failure.room) : null;
    },
    ways: async (params) => {
      return (await waysOf(params))?.map(roomWay) ?? null;
    },
    change: async (params) => {
      const saving = (await waysOf(params))?.[params.way];
      const design = failureOf(params)?.design;
      // If the design has changed since the suggestions were listed, another suggestion can be at this index.
      if (!design || saving?.remedy.title !== params.title) return null;
      return changedFiles(design.documents, saving.remedy.edits);
    },
  };
}
