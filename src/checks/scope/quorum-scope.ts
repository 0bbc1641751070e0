import type { BoundDeclaration } from '../../model/bind/declaration';
import type { Cluster } from '../../model/cluster';
import type { ClusterSettings, GuestCluster, Quorum } from '../../model/elements';
import { profileFor } from '../../model/profile';
import type { QuorumModel, VersionProfile } from '../../model/profile';
import { modelOf } from '../../model/quorum';
import { siteOf } from '../../model/sites';
import type { Place } from '../../language/finding';
import { attributeIn } from '../edits/statement';
import { elementsIn } from '../names/elements';
import { memberRefs } from './guests';
import { guestRelease } from './releases';
import { headerOf, isUnreadable, writtenValueOf } from '../names/written';

/** The quorum of a cluster, with the numbers that determine its votes. */
export interface QuorumScope {
  readonly element: ClusterSettings | GuestCluster;
  /** Whether it belongs to the host cluster, whose nodes, networks and disks are declared. */
  readonly isHost: boolean;
  readonly quorum: Quorum | undefined;
  readonly model: QuorumModel;
  readonly profile: VersionProfile;
  readonly nodes: number;
  /** Nodes with a vote. */
  readonly voters: number;
  /** Number of sites with nodes. Nodes without a site are not counted. */
  readonly sites: number;
  /** Whether votes are fixed. Otherwise dynamic quorum adjusts them. */
  readonly isStatic: boolean;
}

/**
 * Returns the quorums in a declaration: that of the host cluster, declared or by default, and the declared ones of
 * guest clusters. Invalid or unsupported quorum models are left out, because they are already reported.
 */
export function quorumsIn(bound: BoundDeclaration, cluster: Cluster): readonly QuorumScope[] {
  const hosts = elementsIn(bound, 'cluster').filter((one) => one === cluster.settings);
  const guests = elementsIn(bound, 'guest_cluster').filter(({ quorum }) => quorum);
  return [...hosts.map((one) => hostScope(cluster, one)), ...guests.map((one) => guestScope(cluster, one))].filter(
    ({ quorum, model, profile }) => !(quorum && isUnreadable(quorum, 'model')) && profile.quorumModels.includes(model),
  );
}

function hostScope(cluster: Cluster, element: ClusterSettings & { readonly quorum: Quorum | undefined }): QuorumScope {
  const nodes = cluster.nodes.all;
  return {
    element,
    isHost: true,
    quorum: element.quorum,
    model: modelOf(cluster, element.quorum),
    profile: cluster.profile,
    nodes: nodes.length,
    voters: nodes.filter(({ values }) => values.node_weight > 0).length,
    sites: new Set(nodes.flatMap((node) => siteOf(cluster, node) ?? [])).size,
    isStatic: !hasDynamicQuorum(cluster.profile, element),
  };
}

/** Returns the quorum of a guest cluster, declared or by default. */
export function guestScope(cluster: Cluster, element: GuestCluster): QuorumScope {
  const profile = profileFor(guestRelease(cluster, element.block));
  const members = memberRefs(element).length;
  return {
    element,
    isHost: false,
    quorum: element.quorum,
    model: modelOf(cluster, element.quorum),
    profile,
    nodes: members,
    voters: members,
    sites: 1,
    isStatic: !hasDynamicQuorum(profile, element, cluster.settings),
  };
}

/**
 * Checks whether dynamic quorum is enabled. `owners`: the cluster and, for a guest cluster, the host cluster, whose
 * setting is the default.
 */
function hasDynamicQuorum(
  { dynamicQuorum }: VersionProfile,
  ...owners: readonly (ClusterSettings | GuestCluster | undefined)[]
): boolean {
  const settings = owners.map((owner) => owner && attributeIn(owner.block, 'dynamic_quorum')?.value);
  const written = settings.find((value) => value !== undefined);
  return dynamicQuorum && !(written?.kind === 'name' && written.text === 'false');
}

/** Returns the place of the quorum model, or where it belongs. */
export function modelPlace({ quorum, element }: QuorumScope): Place {
  return quorum ? writtenValueOf(quorum, 'model') : headerOf(element);
}

/** Returns the number of simultaneous node failures that fixed votes survive while the witness is available. */
export function survivedFailures(voters: number, hasWitness: boolean): number {
  const votes = voters + (hasWitness ? 1 : 0);
  return Math.max(0, votes - (Math.floor(votes / 2) + 1));
}
