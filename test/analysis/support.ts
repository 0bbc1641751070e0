import { verify } from '../../src/analysis/tolerance/verify';
import type { Verification, VerifyRequest } from '../../src/analysis/tolerance/verify';
import type { Cluster } from '../../src/model/cluster';
import { finished as endOf } from '../../src/model/slices';

/** Completes a verification. */
export function finished(cluster: Cluster, request: VerifyRequest, isAlike = true): Verification {
  return endOf(verify(cluster, request, isAlike));
}
