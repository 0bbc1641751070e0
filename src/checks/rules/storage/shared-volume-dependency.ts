/** The rule `storage/shared-volume-dependency`, explained in docs/rules/storage/shared-volume-dependency.md. */

import { ofEach } from '../../../util/arrays';
import type { Dependency, Ref } from '../../../model/values';
import type { Resource } from '../../../model/elements';
import type { Cluster } from '../../../model/cluster';
import { diskHomeOf } from '../../queries/disks';
import { removeTerm } from '../../edits/dependency';
import { groupsIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';

/** Finds dependencies on Cluster Shared Volumes, which are always online on every node. */
export const sharedVolumeDependency: DeclarationRule = {
  code: 'storage/shared-volume-dependency',
  severity: 'info',
  about: ['group'],
  oncePerPlace: true,
  check: (declaration, { cluster }) =>
    ofEach(groupsIn(declaration), (group) =>
      ofEach(group.resources, (resource) =>
        ofEach(terms(resource.values.depends_on, true), (term) => needless(cluster, resource, term)),
      ),
    ),
};

/** A name in an expression. `isFree`: it can be removed without changing the meaning of the rest. */
interface Term {
  readonly ref: Ref;
  readonly isFree: boolean;
}

function terms(expression: Dependency | undefined, isFree: boolean): readonly Term[] {
  if (!expression) return [];
  if (expression.kind === 'resource') return [{ ref: expression.ref, isFree }];
  return ofEach(expression.operands, (operand) => terms(operand, isFree && expression.kind === 'and'));
}

function needless(cluster: Cluster, resource: Resource, { ref, isFree }: Term): readonly Found[] {
  const disk = cluster.disks.get(ref.key);
  if (disk?.values.shared_volume !== true || diskHomeOf(cluster, disk).kind !== 'shared') return [];
  const edit = isFree ? removeTerm(resource, ref.place) : undefined;
  const title = `Remove ${disk.name} from the dependencies of ${resource.name}`;
  return [
    {
      message: `${resource.name} depends on ${disk.name}, a Cluster Shared Volume. It is open on every node and moves with no role, so the dependency has no effect.`,
      place: ref.place,
      fixes: edit ? [{ title, preferred: true, edits: [edit] }] : [],
    },
  ];
}
