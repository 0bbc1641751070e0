/** The input of every view: the design, its state, its findings and the choices of the reader. */

import type { Finding } from '../../language/declaration';
import { Connectivity } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import {
  isDiskResource,
  type ClusterNode,
  type Disk,
  type Group,
  type Network,
  type Site,
  type Storage,
} from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import { pathNetworksOf } from '../../model/networks';
import { siteOf } from '../../model/sites';
import type { RunInput } from '../../run/input';
import { observedState } from '../../run/observed';
import { shownNodeState, type NodeStop } from '../../run/node-stops';
import type { ClusterState } from '../../run/state';
import type { Subject, SubjectKind } from '../../run/trace';
import { anchorsOf, findingCounts, isOneCard } from '../anchors';
import type { Diagram, DiagramOptions, FindingCount } from '../diagram';
import { ids, parseId, resourceId, roleId } from '../ids';
import type { LayoutBlock } from '../layout/blocks';
import { stateFor, stateViewOf, type Deviations, type StateView } from '../state-view';
import { missingDependencies } from './missing-dependencies';

/** The run that a diagram shows a step of. */
export interface DiagramRun {
  readonly initial: ClusterState;
  /** Views use the end to choose one layout for all steps. */
  readonly final: ClusterState;
  /** The actions that have been carried out. */
  readonly actions: RunInput['actions'];
  /** Keys of the elements whose state or owner changes at any time in the run. The same object for every step. */
  readonly changing: ReadonlySet<string>;
  /** The last stop of each node, by its name. */
  readonly stops: ReadonlyMap<string, NodeStop>;
  /** Whether this is the last step. */
  readonly hasEnded: boolean;
  /** Whether a virtual machine or another role is in an outage that never ends. */
  staysDown(subject: Subject): boolean;
  /** Whether such a role still runs in part at the end. */
  endsPartial(subject: Subject): boolean;
  /** Whether a service or application is in an outage at this step. */
  isDown(subject: Subject): boolean;
  /** Whether it has an outage at any time in the run. */
  hasOutage(subject: Subject): boolean;
  /** Whether a role is down because no other node can confirm that this network works on this node. Takes names. */
  countsAsFailed(network: string, node: string): boolean;
  /** Whether quorum was forced, and the availability group of a role has not been forced to fail over since. */
  awaitsForcedFailover(role: string): boolean;
}

/** What the simulation says about the failure of the selected element. */
export interface SelectedFailure {
  readonly sentence: Diagram['sentence'];
  /** Ids of the elements that stay down, are interrupted, or are not tested. */
  readonly lost: ReadonlySet<string>;
  readonly dependents: Diagram['dependents'];
}

/** The design and the state that a diagram shows. */
export interface DiagramSource {
  readonly cluster: Cluster;
  /** Left out: everything is as the design declares it. */
  readonly state?: ClusterState | undefined;
  /** Without `state`: a state that has the owners of the disks in no group. */
  readonly sharedDisks?: ClusterState | undefined;
  /** Without `state`: the exceptions to what is declared. */
  readonly deviations?: Deviations | undefined;
  readonly run?: DiagramRun | undefined;
  readonly findings?: readonly Finding[] | undefined;
  readonly failure?: SelectedFailure | undefined;
}

/** A source and the options, with what all views derive from them. */
export interface ViewInput {
  readonly source: DiagramSource;
  readonly cluster: Cluster;
  /** The sites that have nodes, in the order of their first nodes. */
  readonly sites: readonly Site[];
  readonly options: DiagramOptions;
  /** The width without the margins, in px. */
  readonly width: number;
  readonly stateView: StateView;
  /** Owners and states at the start and at the end of the run; undefined without a run. */
  readonly initialView: StateView | undefined;
  readonly finalView: StateView | undefined;
  readonly findings: ReadonlyMap<string, FindingCount>;
  /** The id under which this view shows the selected element. */
  readonly selected: string | undefined;
  readonly matches: ReadonlySet<string>;
  /** Ids that leave their merged cards. */
  readonly pinned: ReadonlySet<string>;
  readonly unfolded: ReadonlySet<string>;
  /** The connections through the switches and adapters that work. */
  readonly connectivity: Connectivity;
  /** Keys of the storages that work, but to which no running host has a path any more. */
  readonly unreachableStorages: ReadonlySet<string>;
  /** Keys of the disks that have failed in the run, or whose source storage has failed or is unreachable. */
  readonly failedDisks: ReadonlySet<string>;
  readonly missingIn: ReturnType<typeof missingDependencies>;
  /** Returns the state that is shown for a node: `no_quorum` instead of `down` if its host runs. */
  readonly nodeState: (node: ClusterNode) => string;
  /** Returns the observed state of an element; undefined if there is no state. */
  observed(kind: SubjectKind, name: string): string | undefined;
  /** Whether an action has disconnected a node from a network or storage. All are given by key. */
  readonly isDisconnected: (node: string, kind: 'network' | 'storage', key: string) => boolean;
}

/** A view that is ready to be placed. */
export interface View extends Pick<Diagram, 'sentence'>, Partial<Pick<Diagram, 'show' | 'needs' | 'headerHeight'>> {
  readonly block: LayoutBlock;
}

/** Space around every view in px. Badges and the ring of the selection reach into it. */
export const margins = { side: 16, top: 8, bottom: 4 } as const;

/** Further matches of a search stay in their merged cards, which are marked. */
const maxPinned = 40;

/**
 * Returns a function that maps the items of a design. A run changes few of thousands, so items for which `isSteady` is
 * true are only mapped at the first step.
 */
export function steadyCache<T>() {
  const runs = new WeakMap<object, (T | undefined)[]>();
  return <I>(
    { source: { run } }: ViewInput,
    items: readonly I[],
    compute: (item: I) => T,
    isSteady: (value: T, changing: ReadonlySet<string>) => boolean,
  ): readonly T[] => {
    if (!run) return items.map(compute);
    const steady = runs.get(run.changing);
    const values = items.map((item, index) => steady?.[index] ?? compute(item));
    if (!steady)
      runs.set(
        run.changing,
        values.map((value) => (isSteady(value, run.changing) ? value : undefined)),
      );
    return values;
  };
}

/** Returns the group that is or contains the element. */
export function groupOfElement(cluster: Cluster, id: string): Group | undefined {
  const { kind, key } = parseId(id);
  if (kind === 'group') return findGroup(cluster, key);
  if (kind === 'resource') return findGroup(cluster, cluster.resources.get(key)?.group);
  if (kind !== 'workload') return undefined;
  return findGroup(cluster, cluster.virtualMachines.get(cluster.workloads.get(key)?.machine)?.group);
}

/** Returns the id under which a view shows an element that may have been selected in another view. */
function shownId(cluster: Cluster, { view, show }: DiagramOptions, id: string): string {
  const { kind, key } = parseId(id);
  const group = groupOfElement(cluster, id);
  const resource = view === 'storage' && kind === 'resource' ? cluster.resources.get(key) : undefined;
  const disk = resource && isDiskResource(resource) ? cluster.disks.get(resource.disk.key) : undefined;
  if (disk) return ids.disk(disk.name);
  if (view !== 'dependencies') return group ? roleId(group) : id;
  const diskResource = kind === 'disk' ? cluster.diskResources.get(key) : undefined;
  if (diskResource) return resourceId(diskResource);
  const hasOwnCard = kind === 'workload' || (kind === 'resource' && groupOfElement(cluster, show ?? '') === group);
  return group && !hasOwnCard && isOneCard(group) ? roleId(group) : id;
}

function matchesOf(cluster: Cluster, { view, search = '' }: DiagramOptions): ReadonlySet<string> {
  const wanted = search.trim().toLowerCase();
  if (wanted === '') return new Set();
  const found = anchorsOf(cluster, view).filter(({ element }) => element.name.toLowerCase().includes(wanted));
  return new Set(found.map(({ id }) => id));
}

function disconnections(actions: DiagramRun['actions']): ReadonlySet<string> {
  const cut = new Set<string>();
  for (const { phrase } of actions) {
    const [verb, kind = ''] = phrase.form.split(' ');
    const key = [kind, ...phrase.arguments.map(({ words }) => words[0]?.text.toLowerCase())].join('\n');
    if (verb === 'disconnect') cut.add(key);
    if (verb === 'connect') cut.delete(key);
  }
  return cut;
}

function unreachableStoragesOf(
  { cluster, state, run }: DiagramSource,
  { connectivity, nodeState, isDisconnected }: Pick<ViewInput, 'connectivity' | 'nodeState' | 'isDisconnected'>,
): ReadonlySet<string> {
  if (!run) return new Set();
  const hasNetwork = (node: ClusterNode, storage: Storage): boolean => {
    const networks = pathNetworksOf(storage).flatMap(({ key }) => cluster.networks.get(key) ?? []);
    const works = ({ key, name }: Network): boolean =>
      state?.get('network', name, 'state') !== 'down' && !isDisconnected(node.key, 'network', key);
    return networks.length === 0 || networks.some(works);
  };
  const isUsable = (node: ClusterNode, storage: Storage): boolean =>
    nodeState(node) !== 'down' &&
    hasNetwork(node, storage) &&
    connectivity.reachesStorage(node, storage) &&
    !isDisconnected(node.key, 'storage', storage.key);
  const unused = cluster.storages.all.filter((storage) => !cluster.nodes.all.some((node) => isUsable(node, storage)));
  const designed = unused.length > 0 ? new Connectivity(cluster) : undefined;
  const lost = unused.filter((storage) => cluster.nodes.all.some((node) => designed?.reachesStorage(node, storage)));
  return new Set(lost.map(({ key }) => key));
}

function failedDisksOf(
  { cluster, state, run }: DiagramSource,
  stateView: StateView,
  unreachable: ReadonlySet<string>,
): ReadonlySet<string> {
  if (!state || !run) return new Set();
  const hasFailed = (element: Disk | Storage | undefined): boolean =>
    element !== undefined &&
    run.changing.has(element.key) &&
    state.get(element.kind, element.name, 'state') === 'failed';
  const failed = cluster.disks.all.filter((disk) => {
    const storage = stateView.sourceStorageOf(disk);
    return hasFailed(disk) || hasFailed(storage) || unreachable.has(storage?.key ?? '');
  });
  return new Set(failed.map(({ key }) => key));
}

/** Prepares a source for a view. */
export function viewInputOf(source: DiagramSource, options: DiagramOptions): ViewInput {
  const { cluster, state, deviations, run, findings = [] } = source;
  const { view } = options;
  const selected = options.selected === undefined ? undefined : shownId(cluster, options, options.selected);
  const matches = matchesOf(cluster, options);
  const pinned = new Set([...(selected === undefined ? [] : [selected]), ...[...matches].slice(0, maxPinned)]);
  const cut = disconnections(run?.actions ?? []);
  const stateView = stateViewOf(cluster, state, deviations);
  const paths: Pick<ViewInput, 'connectivity' | 'nodeState' | 'isDisconnected'> = {
    connectivity: new Connectivity(cluster, (part) => stateView.isDeviceDown(part)),
    nodeState: (node) => shownNodeState(node, stateView.nodeState(node), run?.stops),
    isDisconnected: (node, kind, key) => cut.size > 0 && cut.has(`${kind}\n${node}\n${key}`),
  };
  const unreachableStorages = unreachableStoragesOf(source, paths);
  return {
    ...paths,
    source,
    cluster,
    sites: [...new Set(cluster.nodes.all.flatMap((node) => cluster.sites.get(siteOf(cluster, node)) ?? []))],
    options,
    width: options.width - 2 * margins.side,
    stateView,
    initialView: run && stateViewOf(cluster, run.initial),
    finalView: run && stateViewOf(cluster, run.final),
    findings: findingCounts(cluster, view, findings),
    selected,
    matches,
    pinned,
    unfolded: new Set(options.unfolded),
    unreachableStorages,
    failedDisks: failedDisksOf(source, stateView, unreachableStorages),
    missingIn: missingDependencies(cluster, findings),
    observed: (kind, name) => {
      const recorded = stateFor(name, state, deviations);
      return recorded && observedState(cluster, recorded, { kind, name });
    },
  };
}
