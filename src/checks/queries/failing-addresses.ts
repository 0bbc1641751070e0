/** Identifies the findings about addresses whose failure the simulation shows. */

import type { Finding } from '../../language/declaration';
import { addressProblemOf } from '../../model/address-problems';
import type { Cluster } from '../../model/cluster';
import type { Resource } from '../../model/elements';

/** Checks whether a finding is about one of these resources that is an address which the simulation does not start. */
export function isAtFailingAddress(cluster: Cluster, resources: readonly Resource[], { place }: Finding): boolean {
  const containsIt = ({ declaration, block: { span } }: Resource): boolean =>
    declaration === place.declaration && span.start <= place.span.start && place.span.end <= span.end;
  return resources.some((resource) => containsIt(resource) && addressProblemOf(cluster, resource) !== undefined);
}
