/** The input of every view: the design, its state, its findings and the choices of the reader. */

import type { Finding } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { isDiskResource, type ClusterNode, type Group, type Site } from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import { siteOf } from '../../model/sites';
import type { RunInput } from '../../run/input';
import type { ClusterState } from '../../run/state';
import type { Moment } from '../../run/status/moment';
import type { ShownState } from '../../run/status/states';
import { Statuses } from '../../run/status/statuses';
import type { Subject } from '../../run/trace';
import { anchorsOf, findingCounts, isAboutCapacity, isOneCard } from '../anchors';
import type { Diagram, DiagramOptions, FindingCount } from '../diagram';
import { ids, parseId, resourceId, roleId } from '../ids';
import type { LayoutBlock } from '../layout/blocks';
import { isHealthy } from '../paint/states';
import type { AfterFailure } from '../preview';
import { stateViewOf, type Owners } from '../state-view';
import type { Losses } from './losses';
import { missingDependencies } from './missing-dependencies';

/** The run that a diagram shows a step of. */
export interface DiagramRun {
  readonly initial: ClusterState;
  /** Views use the end to choose one layout for all steps. */
  readonly final: ClusterState;
  readonly finalStatuses: Statuses;
  /** The actions that have been carried out. */
  readonly actions: RunInput['actions'];
  /** Keys of the elements whose state or owner changes at any time in the run. The same object for every step. */
  readonly changing: ReadonlySet<string>;
  /** Whether a service or application has an outage at any time in the run. */
  hasOutage(subject: Subject): boolean;
  /** Whether quorum was forced, and the availability group of a role has not been forced to fail over since. */
  awaitsForcedFailover(role: string): boolean;
}

/** The design and the state that a diagram shows. */
export interface DiagramSource extends Moment {
  /** Without `state`: a state that has the owners of the disks in no group. */
  readonly sharedDisks?: ClusterState | undefined;
  readonly run?: DiagramRun | undefined;
  readonly findings?: readonly Finding[] | undefined;
  /** undefined in a run, and until the single failures of this version of the design have been simulated. */
  readonly losses?: Losses | undefined;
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
  readonly stateView: Owners;
  /** Owners at the start of the run; undefined without a run. */
  readonly initialView: Owners | undefined;
  readonly findings: ReadonlyMap<string, FindingCount>;
  /** The id under which this view shows the selected element. */
  readonly selected: string | undefined;
  /** The same for the elements whose failure is previewed. */
  readonly previewed: ReadonlySet<string>;
  readonly afterFailure?: AfterFailure | undefined;
  /** The start of the names of nodes and roles, if the view leaves it out. */
  readonly omittedPrefix?: string | undefined;
  readonly matches: ReadonlySet<string>;
  /** Ids that leave their merged cards. */
  readonly pinned: ReadonlySet<string>;
  readonly unfolded: ReadonlySet<string>;
  readonly statuses: Statuses;
  /** Keys of the disks that have failed in the run, or whose source storage has failed or is unreachable. */
  readonly failedDisks: ReadonlySet<string>;
  readonly missingIn: ReturnType<typeof missingDependencies>;
  readonly nodeState: (node: ClusterNode) => ShownState;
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

/** Returns the state if it gets a mark. A design is not a running cluster, so only a run marks what is fine. */
export function markedState<State extends string>(state: State | undefined, { source }: ViewInput): State | undefined {
  return !source.run && isHealthy(state) ? undefined : state;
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
export function shownId(cluster: Cluster, { view, show }: DiagramOptions, id: string): string {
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

/** Prepares a source for a view. */
export function viewInputOf(source: DiagramSource, options: DiagramOptions): ViewInput {
  const { cluster, state, deviations, run, findings = [] } = source;
  const { view } = options;
  const selected = options.selected === undefined ? undefined : shownId(cluster, options, options.selected);
  const previewed = new Set(options.previewed?.map((id) => shownId(cluster, options, id)));
  const matches = matchesOf(cluster, options);
  const pinned = new Set([
    ...(selected === undefined ? [] : [selected]),
    ...previewed,
    ...[...matches].slice(0, maxPinned),
  ]);
  const stateView = stateViewOf(cluster, state, deviations);
  const statuses = new Statuses(source);
  const { infrastructure } = statuses;
  const failedDisks = run ? cluster.disks.all.filter((disk) => infrastructure.isDiskLost(disk)) : [];
  const ownFindings = view === 'overview' ? findings : findings.filter((finding) => !isAboutCapacity(finding));
  return {
    statuses,
    nodeState: (node) => infrastructure.nodeState(node),
    source,
    cluster,
    sites: [...new Set(cluster.nodes.all.flatMap((node) => cluster.sites.get(siteOf(cluster, node)) ?? []))],
    options,
    width: options.width - 2 * margins.side,
    stateView,
    initialView: run && stateViewOf(cluster, run.initial),
    findings: findingCounts(cluster, view, ownFindings),
    selected,
    previewed,
    matches,
    pinned,
    unfolded: new Set(options.unfolded),
    failedDisks: new Set(failedDisks.map(({ key }) => key)),
    missingIn: missingDependencies(cluster, findings),
  };
}
