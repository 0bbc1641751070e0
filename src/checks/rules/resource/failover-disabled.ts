/** The rule `resource/failover-disabled`, explained in docs/rules/resource/failover-disabled.md. */

import type { Cluster } from '../../../model/cluster';
import { isOtherRole, isSqlServer, type Group, type Resource } from '../../../model/elements';
import { availabilityResourcesOf } from '../../../model/replicas';
import { ofEach } from '../../../util/arrays';
import { setValueOf } from '../../edits/value-fixes';
import { waitsFor } from '../../queries/dependencies';
import { blockStating, allGroupsIn } from '../../queries/elements';
import { isSqlAgent } from '../../queries/expected-providers';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds restart actions that prevent the failover of a role without virtual machines. */
export const resourceFailoverDisabled: DeclarationRule = {
  code: 'resource/failover-disabled',
  severity: 'info',
  about: ['restart_action='],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofEach(allGroupsIn(bound).filter(isOtherRole), (group) =>
      ofEach(group.resources, (resource) => {
        const action = resource.values.restart_action;
        const advised = advisedAction(cluster, group, resource);
        if (action === 'restart_and_fail_over' || action === advised) return [];
        const source = blockStating(bound, resource, 'restart_action') ?? resource;
        const effect = action === 'none' ? 'neither restarted nor failed over' : 'only restarted on the same node';
        return [
          {
            message: `If ${resource.name} fails, it is ${effect}: restart_action is ${action}.`,
            detail: `Role ${group.name} still fails over if its node fails.`,
            place: writtenValueOf(source, 'restart_action'),
            fixes: [setValueOf(source, 'restart_action', advised)],
          },
        ];
      }),
    ),
};

/** A failed listener, or something that SQL Server does not depend on, does not have to interrupt the databases. */
function advisedAction(cluster: Cluster, group: Group, resource: Resource): Resource['values']['restart_action'] {
  const databases = availabilityResourcesOf(group);
  const instances = group.resources.filter(isSqlServer);
  const isAuxiliary =
    isSqlAgent(resource) ||
    (databases.length > 0 && !databases.includes(resource)) ||
    (instances.length > 0 && !instances.some((instance) => waitsFor(cluster, instance, resource.key)));
  return isAuxiliary ? 'restart' : 'restart_and_fail_over';
}
