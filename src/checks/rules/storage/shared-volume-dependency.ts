/** The rule `storage/shared-volume-dependency`, explained in docs/rules/storage/shared-volume-dependency.md. */

import type { Fix } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import type { Disk, Group, Resource } from '../../../model/elements';
import { sharedVolumeNamed, sharedVolumesIn } from '../../../model/needs/shared-volumes';
import { filePathsOf } from '../../../model/needs/storage';
import { resolvePath } from '../../../model/paths';
import type { Dependency, Ref } from '../../../model/values';
import { ofEach } from '../../../util/arrays';
import { removeTerm } from '../../edits/dependency';
import { attributeIn, attributeText, insertStatements } from '../../edits/text';
import { diskHomeOf } from '../../queries/disks';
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
        ofEach(terms(resource.values.depends_on, true), (term) => onSharedVolume(cluster, group, resource, term)),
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

function onSharedVolume(cluster: Cluster, group: Group, resource: Resource, { ref, isFree }: Term): readonly Found[] {
  const disk = sharedVolumeNamed(cluster, ref);
  if (!disk || diskHomeOf(cluster, disk).kind !== 'shared') return [];
  // A resource has only one path, so `depends_on` is the way to name its further volumes.
  const folder = resource.kind === 'resource' ? resource.values.path : undefined;
  const target = folder && resolvePath(cluster, folder.text);
  if (target && isFree && (target.kind !== 'volume' || target.disk.key !== disk.key)) return [];
  return [
    {
      message: `${resource.name} needs no dependency on ${disk.name}: a Cluster Shared Volume is open on every node.`,
      detail: 'A path says which files are on it.',
      place: ref.place,
      fixes: isFree ? fixesOf(cluster, group, resource, ref, disk) : [],
    },
  ];
}

/** Removing the name is only preferred if a path still says that the role needs the volume. */
function fixesOf(cluster: Cluster, group: Group, resource: Resource, ref: Ref, disk: Disk): readonly Fix[] {
  const removal = removeTerm(resource, ref.place);
  if (!removal) return [];
  const folder = disk.volumes.find(({ path }) => path)?.path?.text;
  const { block, values } = resource;
  const lacksPath = resource.kind === 'resource' && !resource.values.path && !attributeIn(block, 'path');
  if (lacksPath && folder !== undefined && sharedVolumesIn(cluster, values.depends_on)[0] === disk) {
    const written = attributeIn(block, 'depends_on');
    const path = attributeText(resource, 'path', writeString(folder), written);
    const edits =
      written && values.depends_on?.kind === 'resource'
        ? [{ place: { declaration: resource.declaration, span: written.span }, newText: path }]
        : [removal, insertStatements(resource, [path], written)];
    return [{ title: `Replace the dependency with path = ${writeString(folder)}`, preferred: true, edits }];
  }
  const hasPath = ofEach(group.resources, (one) => filePathsOf(cluster, one)).some(({ text }) => {
    const found = resolvePath(cluster, text);
    return found.kind === 'volume' && found.disk.key === disk.key;
  });
  return [
    { title: `Remove ${disk.name} from the dependencies of ${resource.name}`, preferred: hasPath, edits: [removal] },
  ];
}
