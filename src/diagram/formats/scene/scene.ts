/**
 * A view as a graph without positions, for JSON, Mermaid and DOT. Nothing in it is merged. Scripts read these formats, so
 * ids, nodes and edges may be added but never changed.
 */

import type { Finding } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Status } from '../../../run/status/states';
import type { ShapeKind, ViewName } from '../../diagram';
import type { StateView } from '../../state-view';

export interface SceneInput {
  readonly cluster: Cluster;
  readonly stateView: StateView;
  readonly findings: readonly Finding[];
}

export interface SceneNode {
  /** Kind and name, such as `disk:LUN2`. */
  readonly id: string;
  readonly kind: ShapeKind;
  readonly label: string;
  readonly detail: string;
  /** The detail says how the element ends, so no state is put before it. */
  readonly hasResult?: true;
  readonly parent: string | undefined;
  /** The state of the cluster, which only JSON has. */
  readonly state: string | undefined;
  readonly status?: Status | undefined;
}

export interface SceneEdge {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly kind: 'depends_on' | 'owns' | 'holds' | 'stores' | 'parent_of' | 'reaches' | 'joins' | 'cable' | 'caused_by';
  /** The path or dependency should exist, but does not. */
  readonly missing?: true;
}

/** Nodes and edges in the order of the file. */
export interface SceneGraph {
  readonly nodes: readonly SceneNode[];
  readonly edges: readonly SceneEdge[];
}

export interface Scene extends SceneGraph {
  readonly view: ViewName | 'impact';
  readonly title: string;
  /** Sentences that belong to the graph, such as what is not tested. */
  readonly notes?: readonly string[];
}

/** Ids of the containers for everything that no node owns. */
export const unownedContainers = {
  sharedVolumes: 'gathering:shared volumes', // words-ok: ids are part of the JSON
  witness: 'gathering:witness',
  available: 'gathering:available storage',
  noFiles: 'gathering:no files',
  noOwner: 'gathering:no owner',
  notClustered: 'gathering:not clustered',
  noRoom: 'gathering:no room', // words-ok: ids are part of the JSON
  noNode: 'gathering:no node',
} as const;
