/** The rule `resource/failover-disabled`, explained in docs/rules/resource/failover-disabled.md. */

import { isOtherRole, type Group, type Resource } from '../../../model/elements';
import { availabilityResourcesOf } from '../../../model/replicas';
import { ofEach } from '../../../util/arrays';
import { setValueOf } from '../../edits/value-fixes';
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
  check: (bound) =>
    ofEach(allGroupsIn(bound).filter(isOtherRole), (group) =>
      ofEach(group.resources, (resource) => {
        const action = resource.values.restart_action;
        const advised = advisedAction(group, resource);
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

/** A failed agent or listener does not have to interrupt the databases. */
function advisedAction(group: Group, resource: Resource): Resource['values']['restart_action'] {
  const databases = availabilityResourcesOf(group);
  const isAuxiliary = isSqlAgent(resource) || (databases.length > 0 && !databases.includes(resource));
  return isAuxiliary ? 'restart' : 'restart_and_fail_over';
}
