/** The rule `replica/role-name`, explained in docs/rules/replica/role-name.md. */

import type { Fix } from '../../../language/declaration';
import { writeName } from '../../../language/tokens';
import type { Group } from '../../../model/elements';
import { availabilityGroupOf } from '../../../model/replicas';
import type { Checked } from '../../facts/types';
import { allGroupsIn } from '../../queries/elements';
import { nameIndexOf, referencesIn, resolveReference } from '../../queries/names';
import { blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds roles that do not have the name of their availability group, which SQL Server gives them. */
export const replicaRoleName: DeclarationRule = {
  code: 'replica/role-name',
  severity: 'warning',
  about: ['availability_group'],
  check: (bound, design) =>
    allGroupsIn(bound).flatMap((group) => {
      const database = availabilityGroupOf(group);
      if (!database || database.key === group.key) return [];
      const { name } = database;
      return [
        {
          message: `Role ${group.name} will be named ${name}: SQL Server names it after its availability group.`,
          detail: 'Give both the same name.',
          place: blockLabelOf(group),
          related: [{ place: blockLabelOf(database), message: `${name} is declared here.` }],
          fixes: renameGroup(design, group, name),
        },
      ];
    }),
};

/** Renames a group and the references to it. No fix if another group has the name. */
function renameGroup(design: Checked, group: Group, name: string): readonly Fix[] {
  const names = nameIndexOf(design);
  if (names.find('group', name.toLowerCase())) return [];
  const label = blockLabelOf(group);
  const references = design.bound
    .flatMap((bound) => referencesIn(bound, design))
    .filter((one) => one.ref.key === group.key && resolveReference(names, one)?.place.span === label.span);
  const newText = writeName(name);
  // An expectation without a kind would now mean the resource.
  const edits = [
    { place: label, newText },
    ...references.map(({ ref, namespaces }) => ({
      place: ref.place,
      newText: namespaces.length > 1 ? `group ${newText}` : newText,
    })),
  ];
  return [{ title: `Rename role ${group.name} to ${name}`, preferred: false, edits }];
}
