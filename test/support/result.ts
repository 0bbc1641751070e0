import { runResult } from '../../src/analysis/result/result';
import type { Cluster } from '../../src/model/cluster';
import { describeOutageReason } from '../../src/presentation/result/reasons';
import type { Run } from '../../src/run/trace';

/** Returns the reason of each outage of a run in words, by the name of what was down. */
export function reasonsIn(cluster: Cluster, run: Run): Readonly<Record<string, string>> {
  const { affected, reasonOf } = runResult(cluster, run);
  return Object.fromEntries(
    affected.map((one) => [one.subject.name, describeOutageReason(cluster, run, one, reasonOf(one))]),
  );
}
