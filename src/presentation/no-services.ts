/** What an answer says about a design in which no service can be simulated. */
import type { Cluster } from '../model/cluster';
import { machinesWithoutHost } from '../model/unclustered';
import { formatSome } from '../util/text';
import type { VerdictWords } from './stated-verdict';

/** Returns the rest of a sentence that begins with the design. */
export function describeNoServices(cluster: Cluster): string {
  const names = machinesWithoutHost(cluster).map(({ name }) => name);
  return names.length > 0
    ? `has neither a role nor a host for ${formatSome(names, 2)}`
    : 'runs no virtual machine or role';
}

export function describeNothingToLose(cluster: Cluster): VerdictWords {
  const headline = machinesWithoutHost(cluster).length > 0 ? 'Nothing is protected' : 'Nothing to lose';
  return { headline, sentence: `The design ${describeNoServices(cluster)}.` };
}
