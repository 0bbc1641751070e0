/** The quorum in the base of the Dependencies view, and the piece that it unfolds: what the cluster itself needs. */

import { carriesHeartbeats } from '../../../model/networks';
import { quorumSetup } from '../../../model/quorum';
import type { ShownState } from '../../../run/status/states';
import { formatCount } from '../../../util/text';
import { ids } from '../../ids';
import type { TaggedCard } from '../../layout/tagged-card';
import { leavesOf, needForSome, type Undeclared } from './needs';
import type { Piece } from './pieces';
import { elementCard, shownVotesOf, votesOf } from '../elements';
import type { ViewInput } from '../input';

const quorumId = 'quorum';

function quorumState(input: ViewInput): ShownState {
  const { hasQuorum, isForced } = votesOf(input);
  return isForced ? 'forced' : hasQuorum ? 'online' : 'failed';
}

function elementOf(card: TaggedCard): Undeclared {
  return { kind: 'cluster', name: card.name, card, needs: [] };
}

/** The cluster above its votes and the networks for its heartbeats. */
function clusterPiece(witnessId: string, input: ViewInput): Piece {
  const { cluster } = input;
  const { needed, hasQuorum } = shownVotesOf(input);
  const subject = elementOf({
    ...elementCard(ids.cluster(cluster.name), 'cluster', cluster.name || 'Cluster', hasQuorum ? 'running' : 'down'),
    detail: formatCount(cluster.nodes.all.length, 'node'),
  });
  const votes = elementOf({
    ...elementCard(witnessId, 'witness', 'Votes', quorumState(input)),
    element: cluster.quorum && witnessId,
    detail: `at least ${needed}`,
  });
  const needs = [votes, ...needForSome(cluster.networks.all.filter(carriesHeartbeats).map((network) => [network]))];
  return { subject, needs: new Map([subject, ...leavesOf(needs)].map((one) => [one, one === subject ? needs : []])) };
}

/** Returns the card of the quorum, and its piece if that is unfolded. */
export function quorumOf(input: ViewInput): { readonly card: TaggedCard; readonly piece: Piece | undefined } {
  const { cluster, options, pinned } = input;
  const witnessId = ids.witness(quorumSetup(cluster).witness ?? '');
  const members = [{ id: ids.cluster(cluster.name) }, { id: witnessId }];
  const unfolded =
    input.unfolded.has(quorumId) || options.unmerged === true || members.some(({ id }) => pinned.has(id));
  const card: TaggedCard = {
    id: quorumId,
    kind: 'witness',
    name: 'Quorum',
    state: quorumState(input),
    members,
    toggle: options.isImage === true ? undefined : { id: quorumId, unfolded },
  };
  return { card, piece: unfolded ? clusterPiece(witnessId, input) : undefined };
}
