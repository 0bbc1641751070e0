/** The rule `replica/address-missing`, explained in docs/rules/replica/address-missing.md. */

import type { Cluster } from '../../../model/cluster';
import type { Group } from '../../../model/elements';
import { availabilityGroupOf } from '../../../model/replicas';
import { ofEach } from '../../../util/arrays';
import { capitalised } from '../../../util/text';
import { missingAddressOf } from '../../queries/addresses';
import { allGroupsIn } from '../../queries/elements';
import { connectedOwners } from '../../queries/owners';
import { blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds replicas on nodes for whose network the listener has no IP address. */
export const replicaAddressMissing: DeclarationRule = {
  code: 'replica/address-missing',
  severity: 'warning',
  about: ['availability_group'],
  check: (bound, { cluster }) => ofEach(allGroupsIn(bound), (group) => withoutAddress(cluster, group)),
};

function withoutAddress(cluster: Cluster, group: Group): readonly Found[] {
  const database = availabilityGroupOf(group);
  if (!database) return [];
  const { possible, nodes } = connectedOwners(cluster, group);
  // With fewer, `group/single-possible-owner` or `group/no-possible-owner` reports it.
  if (nodes.length < 2) return [];
  const missing = missingAddressOf(
    cluster,
    group,
    possible.filter((one) => !nodes.includes(one)),
  );
  if (!missing) return [];
  return [
    { message: `Role ${missing.problem}.`, detail: `${capitalised(missing.remedy)}.`, place: blockLabelOf(database) },
  ];
}
