import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { Facts } from '../facts/facts';
import type { Checked } from '../rule';
import type { Notes } from './cells';
import { WatchedCluster } from './watched-cluster';
import { once } from './watched-names';
import type { NodeWatch } from './watched-nodes';

/** Returns a design that records everything that is read from it. */
export function watchedDesign(design: Design, facts: Facts, cells: Notes, nodes: NodeWatch): Checked {
  return new WatchedDesign(design, facts, cells, nodes);
}

/**
 * A class instead of an object with getters, so that the JavaScript engine can reuse compiled code for every version of
 * a design.
 */
class WatchedDesign implements Checked {
  readonly cluster: Cluster;
  readonly #readDocuments: () => void;

  constructor(
    private readonly design: Design,
    readonly facts: Facts,
    cells: Notes,
    nodes: NodeWatch,
  ) {
    this.cluster = new WatchedCluster(design.cluster, cells, nodes);
    this.#readDocuments = cells.noteOf(once, 'documents');
  }

  get documents(): Design['documents'] {
    this.#readDocuments();
    return this.design.documents;
  }

  get bound(): Design['bound'] {
    this.#readDocuments();
    return this.design.bound;
  }
}

/** The collections of a cluster. Each is a table of cells. */
export const collectionNames = [
  'networks',
  'nodes',
  'sites',
  'racks',
  'switches',
  'servers',
  'adapters',
  'storages',
  'disks',
  'groups',
  'affinityRules',
  'resources',
  'diskResources',
  'virtualMachines',
  'workloads',
  'guestClusters',
  'nlbClusters',
  'scenarios',
] as const satisfies readonly (keyof Cluster)[];
