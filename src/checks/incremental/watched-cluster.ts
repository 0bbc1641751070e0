import type { Cluster, Collection } from '../../model/cluster';
import type { PathIndex } from '../../model/paths';
import type { Notes } from './cells';
import { deepest, once, spelling, spellingsOf, whole } from './watched-names';
import type { NodeWatch } from './watched-nodes';

/** Records that a key was read. */
type Note = (key: string) => void;

/** A cluster that records everything that is read from it. */
export class WatchedCluster implements Cluster {
  readonly #cluster: Cluster;
  readonly #readSettings: () => void;
  readonly #readVersion: () => void;
  readonly #readVolumes: () => void;
  readonly #readDocuments: () => void;
  readonly #readNodeNames: () => void;
  readonly networks: Cluster['networks'];
  readonly nodes: Cluster['nodes'];
  readonly sites: Cluster['sites'];
  readonly racks: Cluster['racks'];
  readonly switches: Cluster['switches'];
  readonly servers: Cluster['servers'];
  readonly adapters: Cluster['adapters'];
  readonly storages: Cluster['storages'];
  readonly disks: Cluster['disks'];
  readonly groups: Cluster['groups'];
  readonly affinityRules: Cluster['affinityRules'];
  readonly resources: Cluster['resources'];
  readonly diskResources: Cluster['diskResources'];
  readonly virtualMachines: Cluster['virtualMachines'];
  readonly workloads: Cluster['workloads'];
  readonly guestClusters: Cluster['guestClusters'];
  readonly nlbClusters: Cluster['nlbClusters'];
  readonly scenarios: Cluster['scenarios'];
  readonly paths: PathIndex;

  constructor(cluster: Cluster, cells: Notes, nodes: NodeWatch) {
    const watched = <T>(table: string, collection: Collection<T>): Collection<T> =>
      new WatchedCollection(collection, table, cells);
    this.#cluster = cluster;
    this.#readSettings = cells.noteOf(once, 'settings');
    this.#readVersion = cells.noteOf(once, 'version');
    this.#readVolumes = cells.noteOf('volumes', whole);
    this.#readDocuments = cells.noteOf(once, 'documents');
    this.#readNodeNames = cells.noteOf('nodes', spelling);
    this.networks = watched('networks', cluster.networks);
    this.nodes = nodes(cluster.nodes);
    this.sites = watched('sites', cluster.sites);
    this.racks = watched('racks', cluster.racks);
    this.switches = watched('switches', cluster.switches);
    this.servers = watched('servers', cluster.servers);
    this.adapters = watched('adapters', cluster.adapters);
    this.storages = watched('storages', cluster.storages);
    this.disks = watched('disks', cluster.disks);
    this.groups = watched('groups', cluster.groups);
    this.affinityRules = watched('affinityRules', cluster.affinityRules);
    this.resources = watched('resources', cluster.resources);
    this.diskResources = watched('diskResources', cluster.diskResources);
    this.virtualMachines = watched('virtualMachines', cluster.virtualMachines);
    this.workloads = watched('workloads', cluster.workloads);
    this.guestClusters = watched('guestClusters', cluster.guestClusters);
    this.nlbClusters = watched('nlbClusters', cluster.nlbClusters);
    this.scenarios = watched('scenarios', cluster.scenarios);
    this.paths = new WatchedPaths(cluster.paths, cells);
  }

  get name(): Cluster['name'] {
    return this.#settings().name;
  }

  get settings(): Cluster['settings'] {
    return this.#settings().settings;
  }

  get quorum(): Cluster['quorum'] {
    return this.#settings().quorum;
  }

  get rules(): Cluster['rules'] {
    return this.#settings().rules;
  }

  get tolerates(): Cluster['tolerates'] {
    this.#readNodeNames();
    return this.#settings().tolerates;
  }

  get version(): Cluster['version'] {
    this.#readVersion();
    return this.#cluster.version;
  }

  get profile(): Cluster['profile'] {
    this.#readVersion();
    return this.#cluster.profile;
  }

  get volumes(): Cluster['volumes'] {
    this.#readVolumes();
    return this.#cluster.volumes;
  }

  get bound(): Cluster['bound'] {
    this.#readDocuments();
    return this.#cluster.bound;
  }

  #settings(): Cluster {
    this.#readSettings();
    return this.#cluster;
  }
}

class WatchedCollection<T> implements Collection<T> {
  readonly #read: Note;
  readonly #readSpelling: Note;
  readonly #readWhole: () => void;
  readonly #readNames: () => void;

  constructor(
    private readonly collection: Collection<T>,
    table: string,
    cells: Notes,
  ) {
    this.#read = cells.readerOf(table);
    this.#readSpelling = cells.readerOf(spellingsOf(table));
    this.#readWhole = cells.noteOf(table, whole);
    this.#readNames = cells.noteOf(table, spelling);
  }

  get all(): readonly T[] {
    this.#readWhole();
    return this.collection.all;
  }

  get names(): object {
    this.#readNames();
    return this.collection.names;
  }

  get(key: string | undefined): T | undefined {
    if (key !== undefined) this.#read(key);
    return this.collection.get(key);
  }

  spelling(key: string): string | undefined {
    this.#readSpelling(key);
    return this.collection.spelling(key);
  }
}

class WatchedPaths implements PathIndex {
  readonly byPath: PathIndex['byPath'];
  readonly allByPath: PathIndex['allByPath'];
  readonly byGuid: PathIndex['byGuid'];
  readonly drives: PathIndex['drives'];
  readonly #paths: PathIndex;
  readonly #readDeepest: () => void;
  readonly #readVolumes: () => void;

  constructor(paths: PathIndex, cells: Notes) {
    this.#paths = paths;
    this.#readDeepest = cells.noteOf('volumes', deepest);
    this.#readVolumes = cells.noteOf('volumes', whole);
    this.byPath = new WatchedLookUp(paths.byPath, cells.readerOf('byPath'));
    this.allByPath = new WatchedLookUp(paths.allByPath, cells.readerOf('byPath'));
    this.byGuid = new WatchedLookUp(paths.byGuid, cells.readerOf('byGuid'));
    this.drives = new WatchedLookUp(paths.drives, cells.readerOf('drives'));
  }

  get deepest(): number {
    this.#readDeepest();
    return this.#paths.deepest;
  }

  get volumes(): PathIndex['volumes'] {
    this.#readVolumes();
    return this.#paths.volumes;
  }
}

interface LookUp<T> {
  get(key: string): T | undefined;
}

class WatchedLookUp<T> implements LookUp<T> {
  constructor(
    private readonly from: LookUp<T>,
    private readonly read: Note,
  ) {}

  get(key: string): T | undefined {
    this.read(key);
    return this.from.get(key);
  }
}
