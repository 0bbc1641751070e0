/** What to do about a run in which services stay down: the steps of an administrator, and what has to be repaired. */

import { describeFutileFailover } from '../../analysis/failures/losses';
import { describeFutileQuorum, lossesDespiteQuorum } from '../../analysis/recovery/obstacles';
import { copyUsesIn } from '../../analysis/recovery/copy-uses';
import {
  findRecoveryInSlices,
  lossesDespiteFailover,
  lossesIn,
  rejectedFailovers,
  targetsWithoutPartner,
  type Recovery,
} from '../../analysis/recovery/recovery';
import {
  failuresInEffect,
  findRepairs,
  findRepairsInstead,
  type Repairs,
  takenSteps,
} from '../../analysis/recovery/repairs';
import { recoveryAfterReaction } from '../../analysis/recovery/timed-runs';
import { runResult, simulatorOf } from '../../analysis/result/result';
import { writeDuration } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import type { RecoveryView } from '../../protocol/result';
import { endState } from '../../run/state';
import type { Run } from '../../run/trace';
import { distinct } from '../../util/arrays';
import { formatSome, paragraph } from '../../util/text';
import { copyEstimates, describeNoCopy, membersWithoutCopy } from '../recovery/copies';
import { describeGuestQuorumIn, describeLeftDown, describeMissingAddressesIn } from '../recovery/left-down';
import { describeFollowUps } from '../recovery/follow-ups';
import { describeRecovery } from '../recovery/recovery';
import { describeRepairs, describeRepairsInstead } from '../recovery/repairs';
import { situationAfter } from '../recovery/situation';
import { statedResult } from './headline';

/** Names the assumption by which a forced failover does not help; empty if it plays no part. */
function describeNoPartner(cluster: Cluster, run: Run): string {
  const targets = targetsWithoutPartner(cluster, run);
  if (targets.length === 0) return '';
  return `A forced failover to ${formatSome(targets)} is assumed not to help: the IP address fails there too, because no other node can confirm its connection. Two nodes in each site prevent this.`;
}

function describeRejectedFailovers(cluster: Cluster, run: Run): string {
  const targets = distinct(rejectedFailovers(cluster, run).map(({ name, to }) => `${name} to ${to}`));
  if (targets.length === 0) return '';
  return `Do not force ${formatSome(targets)}: that can lose data which a running replica still has.`;
}

/** Names the way out that the search leaves out: giving up the side that has quorum. Empty if no replica waits on another. */
function describeOtherSide(cluster: Cluster, run: Run): string {
  const state = endState(run);
  const isCutOff = failuresInEffect(run).some(({ phrase }) => phrase.form === 'disconnect site');
  const isRunning = state.get('cluster', cluster.name, 'state') !== 'stopped';
  if (!isCutOff || !isRunning || !lossesIn(cluster, run).some(({ why }) => why === 'no_replica')) return '';
  return 'To recover in the other site instead, simulate the failure of the site that has quorum.';
}

function describeWhatIsLeft(cluster: Cluster, run: Run, recovery?: Recovery, repairs?: Repairs): string {
  const what = repairs && describeRepairs(repairs);
  const futile = describeFutileFailover(lossesDespiteFailover(cluster, run));
  const rejected = describeRejectedFailovers(cluster, run);
  if (recovery) return paragraph(describeLeftDown(cluster, recovery.run), futile, rejected, what);
  const notTried = what && futile === '' && describeOtherSide(cluster, run);
  const addresses = describeMissingAddressesIn(cluster, run);
  const guestQuorum = describeGuestQuorumIn(cluster, run);
  const simulator = simulatorOf(cluster);
  return paragraph(
    futile || describeFutileQuorum(lossesDespiteQuorum(simulator, simulator.evaluate(run))),
    addresses,
    describeNoPartner(cluster, run),
    guestQuorum,
    rejected,
    what,
    !guestQuorum && notTried,
  );
}

/** Finds and describes the way out of a run, in slices. Returns null if there is nothing to say. */
export function* recoveryView(cluster: Cluster, run: Run): Generator<undefined, RecoveryView | null, undefined> {
  const found = yield* findRecoveryInSlices(cluster, run);
  // The steps have the times that Targets counts, unless the administrator has begun already.
  const hasBegun = runResult(cluster, run).recoverySteps.length > 0;
  const recovery = found && !hasBegun ? ((yield* recoveryAfterReaction(cluster, run)) ?? found) : found;
  const recovered = recovery?.run ?? run;
  const needed = yield* findRepairs(cluster, recovered);
  const uses = needed ? copyUsesIn(cluster, run, recovery) : [];
  const copies = copyEstimates(cluster, uses);
  const hasReplicas = uses.some(({ option }) => option.method === 'replication' && option.downtime.ms < Infinity);
  const repairs = paragraph(
    hasReplicas && 'Fail over to the replicas if the repair would take too long.',
    describeWhatIsLeft(cluster, run, recovery, needed),
    describeNoCopy(membersWithoutCopy(uses)),
  );
  const situation = situationAfter(cluster, recovered, recovery?.restores ?? []);
  const followUps = describeFollowUps(situation, [...(yield* takenSteps(cluster, run)), ...(recovery?.steps ?? [])]);
  const causes = run.input.actions.length - runResult(cluster, run).recoverySteps.length;
  const failures = failuresInEffect(run);
  const isInRunbook = causes === 1 && failures.length === 1 && failures[0]?.phrase.form !== 'fail workload';
  if (!recovery)
    return repairs === '' && followUps.length === 0 ? null : { plan: null, repairs, copies, isInRunbook, followUps };
  const { headline, sentence } = statedResult(cluster, run, recovery);
  const plan = {
    headline,
    sentence,
    instead: describeRepairsInstead(yield* findRepairsInstead(cluster, run, recovery)),
    steps: describeRecovery(situation, recovery.steps),
    actions: recovery.steps.map(({ action }) => `${writeDuration(action.time_ms)} ${action.text}`),
  };
  return { plan, repairs, copies, isInRunbook, followUps };
}
