/** The recommended quorum configuration for a number of nodes and sites, shared by the rules about quorum. */

import type { QuorumModel } from '../../../model/profile';
import { witnessKinds } from '../../../model/quorum';
import { countOf } from '../../../util/text';
import { survivedFailures, type QuorumScope } from '../../queries/quorum';

/** The recommended quorum configuration, and the reason. */
export interface Advice {
  /** The recommended kind of witness; undefined: no witness. */
  readonly witness: 'disk' | 'share' | undefined;
  /** Compares which failures the current and the recommended configuration survive. */
  readonly message: string;
}

/** For dynamic quorum: the numbers of nodes for which a witness is recommended, and its benefit. */
const withoutWitness: ReadonlyMap<number, string> = new Map([
  [
    2,
    'it survives the failure of the node without a vote, but not of the other one; with a witness it survives either',
  ],
  [
    3,
    'after the failure of one node, it survives the failure of only one of the other two; with a witness it survives either',
  ],
  [4, 'it survives only some failures of two nodes at once; with a witness it survives all of them'],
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
      return isWitnessAdvised(voters, sites) ? { witness: kindFor(sites), message: countedMessage(scope) } : undefined;
    if (!isEven) return undefined;
    const message = !isStatic && withoutWitness.has(voters) ? countedMessage(scope) : evenMessage(scope);
    return { witness: kindFor(sites), message };
  }
  if (!isCounted && !isEven) return { witness: undefined, message: oddMessage(scope) };
  return witness === 'disk' && sites > 1 ? { witness: 'share', message: siteMessage(scope) } : undefined;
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

/** Returns the subject of the advice, such as `A cluster of 4 nodes in 2 sites`. A guest cluster is named. */
function describeCluster({ element, voters, sites }: QuorumScope): string {
  const size = `${countOf(voters, 'node')}${sites > 1 ? ` in ${countOf(sites, 'site')}` : ''}`;
  return element.kind === 'guest_cluster' ? `Guest cluster ${element.name} has ${size} and` : `A cluster of ${size}`;
}

function countedMessage(scope: QuorumScope): string {
  const { voters, sites } = scope;
  const bySite =
    'the loss of one site may stop the cluster; with a witness in a third place it survives the loss of either site';
  const effect = withoutWitness.get(voters);
  const isSplit = sites > 1 && voters % 2 === 0;
  return `${describeCluster(scope)} should have a witness: without one, ${isSplit || effect === undefined ? bySite : effect}.`;
}

function failures(count: number): string {
  if (count === 0) return 'no node failure';
  return count === 1 ? countOf(count, 'node failure') : `${countOf(count, 'node failure')} at once`;
}

function evenMessage(scope: QuorumScope): string {
  const { voters } = scope;
  return `${describeCluster(scope)} should have a witness: without one, it survives ${failures(survivedFailures(voters, false))}, and a partition into two halves stops both; with a witness it survives ${failures(survivedFailures(voters, true))}.`;
}

function oddMessage({ element, model, voters }: QuorumScope): string {
  const survived = failures(survivedFailures(voters, true));
  const nodes = element.kind === 'guest_cluster' ? `the ${voters} nodes of ${element.name}` : countOf(voters, 'node');
  return `${model} is not recommended for ${nodes}: it survives ${survived}, no more than node_majority does without a witness that can fail.`;
}

function siteMessage({ model, sites }: QuorumScope): string {
  return `${model} is not recommended for nodes in ${countOf(sites, 'site')}: the disk witness is in one of them, and if that site fails, the other one stops, too. With a file share witness in a third place the cluster survives the loss of either site.`;
}
