/** The recommended quorum configuration for a number of nodes and sites, shared by the rules about quorum. */

import type { QuorumModel } from '../../../model/profile';
import { witnessKinds } from '../../../model/quorum';
import { countOf } from '../../../util/text';
import { survivedFailures, type QuorumScope } from '../../queries/quorum';

/** The recommended quorum configuration, and the reason. */
export interface Advice {
  /** The recommended kind of witness; undefined: no witness. */
  readonly witness: 'disk' | 'share' | undefined;
  readonly message: string;
  /** After which failures it keeps quorum. Whether the roles then run is for a simulation to say. */
  readonly detail: string;
}

type Wording = Pick<Advice, 'message' | 'detail'>;

/** For dynamic quorum: the numbers of nodes for which a witness is recommended, and its benefit. */
const withoutWitness: ReadonlyMap<number, readonly [risk: string, gain: string]> = new Map([
  [2, ['it stops if the node with the vote fails', 'the failure of either node']],
  [3, ['a second node failure may stop it', 'any two node failures, one after the other']],
  [4, ['two node failures at once may stop it', 'any two node failures at once']],
]);

/**
 * Returns the recommended configuration if it differs from the current one. Undefined if some nodes have no vote,
 * because the number of nodes is then not decisive, and for `disk_only`, which another rule reports.
 */
export function quorumAdviceOf(scope: QuorumScope): Advice | undefined {
  const { model, profile, nodes, voters, sites, isStatic } = scope;
  const witness = witnessKinds[model];
  if (model === 'disk_only' || nodes < 2 || (isStatic && voters !== nodes)) return undefined;
  const isCounted = !isStatic && profile.dynamicWitness;
  const isEven = voters % 2 === 0;
  if (witness === undefined) {
    if (isCounted)
      return isWitnessAdvised(voters, sites) ? { witness: kindFor(sites), ...countedWording(scope) } : undefined;
    if (!isEven) return undefined;
    const wording = !isStatic && withoutWitness.has(voters) ? countedWording(scope) : evenWording(scope);
    return { witness: kindFor(sites), ...wording };
  }
  if (!isCounted && !isEven) return { witness: undefined, ...oddWording(scope) };
  const failsWithSite = witness === 'disk' && sites > 1 && !scope.hasMirroredWitness;
  return failsWithSite ? { witness: 'share', ...siteWording(scope) } : undefined;
}

function isWitnessAdvised(voters: number, sites: number): boolean {
  return withoutWitness.has(voters) || (sites > 1 && voters % 2 === 0);
}

/** With several sites, a disk witness would fail together with its site. */
function kindFor(sites: number): 'disk' | 'share' {
  return sites > 1 ? 'share' : 'disk';
}

const modelWith: Readonly<Record<'disk' | 'share', QuorumModel>> = {
  disk: 'node_and_disk_majority',
  share: 'node_and_file_share_majority',
};

/** Returns the quorum model for a kind of witness. */
export function modelFor(witness: 'disk' | 'share' | undefined): QuorumModel {
  return witness === undefined ? 'node_majority' : modelWith[witness];
}

/** Returns `The cluster has 4 nodes in 2 sites and no witness`. A guest cluster is named. */
function describeCluster({ element, voters, sites }: QuorumScope): string {
  const size = `${countOf(voters, 'node')}${sites > 1 ? ` in ${countOf(sites, 'site')}` : ''}`;
  return `${element.kind === 'guest_cluster' ? `Guest cluster ${element.name}` : 'The cluster'} has ${size} and no witness`;
}

function countedWording(scope: QuorumScope): Wording {
  const { voters, sites } = scope;
  const bySite = [
    'the loss of one site may stop it',
    'the loss of either site, if the witness is in a third place',
  ] as const;
  const isSplit = sites > 1 && voters % 2 === 0;
  const [risk, gain] = (isSplit ? undefined : withoutWitness.get(voters)) ?? bySite;
  return { message: `${describeCluster(scope)}: ${risk}.`, detail: `With a witness it keeps quorum after ${gain}.` };
}

function failures(count: number): string {
  if (count === 0) return 'no node failure';
  return count === 1 ? countOf(count, 'node failure') : `${countOf(count, 'node failure')} at once`;
}

function evenWording(scope: QuorumScope): Wording {
  const { voters } = scope;
  return {
    message: `${describeCluster(scope)}: it survives ${voters > 2 ? 'only ' : ''}${failures(survivedFailures(voters, false))}.`,
    detail: `A partition into two halves stops both. With a witness it keeps quorum after ${failures(survivedFailures(voters, true))}.`,
  };
}

function oddWording({ element, model, voters }: QuorumScope): Wording {
  const survived = failures(survivedFailures(voters, true));
  const nodes = element.kind === 'guest_cluster' ? `the ${voters} nodes of ${element.name}` : countOf(voters, 'node');
  return {
    message: `${model} is not recommended for ${nodes}: node_majority survives as much without a witness.`,
    detail: `Both keep quorum after ${survived}.`,
  };
}

function siteWording({ model, sites }: QuorumScope): Wording {
  return {
    message: `${model} is not recommended for ${countOf(sites, 'site')}: if the site with the disk witness fails, the cluster stops.`,
    detail: 'With a file share witness in a third place it keeps quorum after the loss of either site.',
  };
}
