/** Says why a node that could take a role was not chosen. */

import type { RankReason } from '../../run/trace';

export const rankTexts: Readonly<Record<RankReason, string>> = {
  target: 'possible, but not the target of this move',
  no_failover: 'possible, but the role may not fail over',
  migration: 'possible, but its virtual machines could not resume there',
  affinity_rules: 'possible, but worse for its affinity rules',
  site: 'possible, but in another site',
  preferred_site: 'possible, but not in the preferred site',
  preferred_owners: 'possible, but less preferred as an owner',
  node_list: 'possible, but not next in the node list of the role',
  memory: 'possible, but has less free memory',
  roles: 'possible, but has more roles',
  node_number: 'equally suitable; the node number decides',
};
