/** Judges a real cluster: what has failed in it already, and whether it would survive a further failure. */
import type { Cluster } from '../../model/cluster';
import { gravestResult, type Evidence, type UnreadFact } from '../verdict/evidence';
import { createVerdict, type Verdict } from '../verdict/verdict';
import { evidenceOfVerification, type VerifiedFailures } from './verdict';

/** What the file of a real cluster shows without a simulation. */
export interface RealState {
  /** It has an outage, a part of it has failed, or a role of its design is missing. */
  readonly isDamaged: boolean;
  /** Something is not as usual, such as a paused node, or the file is old. */
  readonly needsAttention: boolean;
  /** The problems that only fail `--strict`, as a clause. */
  readonly strictFailure: string | undefined;
  readonly unknown: readonly UnreadFact[];
}

/** `verified` is undefined if too little is known to simulate a failure. */
export function verdictForRealCluster(
  cluster: Cluster,
  state: RealState,
  verified: VerifiedFailures | undefined,
): Verdict {
  const { isDamaged, needsAttention, unknown } = state;
  const simulated: Evidence = verified ? evidenceOfVerification(cluster, verified) : { result: 'nothing_judged' };
  const isBroken = isDamaged || simulated.result === 'broken';
  return createVerdict([cluster], {
    ...simulated,
    result: isBroken || needsAttention ? gravestResult(isBroken, true) : simulated.result,
    strictFailure: state.strictFailure ?? simulated.strictFailure,
    unknown,
  });
}
