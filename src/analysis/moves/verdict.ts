/** Judges whether every role starts on each of its possible owners. */
import type { Cluster } from '../../model/cluster';
import { gravestResult } from '../verdict/evidence';
import { createVerdict, type Verdict } from '../verdict/verdict';

export function verdictForMoves(cluster: Cluster, tried: number, failed: number): Verdict {
  return createVerdict([cluster], { result: tried === 0 ? 'nothing_judged' : gravestResult(failed > 0, false) });
}
