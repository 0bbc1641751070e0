/** Renaming a share, a role or a resource can change which shares need the name of their role in front. */

import type { DeclaredName } from '../../checks/queries/names';
import type { Cluster } from '../../model/cluster';
import type { Group, Resource } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import { ambiguousShareKeys, qualifiedShareName } from '../../model/share-names';
import { placesOfName, type ElementUses } from './lookup';

/** Returns the share that has a declared name; undefined for other elements. */
export function findShare({ resources }: Cluster, { kind, place }: DeclaredName): Resource | undefined {
  return kind === 'file_share' ? resources.all.find(({ block }) => block.label?.span === place.span) : undefined;
}

/** A share, and how references name it after a rename. */
interface RenamedShare {
  readonly share: Resource;
  readonly name: string;
  /** For `depends_on`, where the role can be left out unless it has another resource of that name. */
  readonly nameInRole: string;
}

/** Returns all shares with the names that they have after an element is renamed. */
export function sharesAfterRename(cluster: Cluster, element: ElementUses, newName: string): readonly RenamedShare[] {
  const renamed = new Set(placesOfName(element).map(({ span }) => span));
  const labelOf = ({ block: { label } }: Group | Resource): string =>
    label && renamed.has(label.span) ? newName : (label?.text ?? '');
  const ambiguousAmong = (resources: readonly Resource[]): ReadonlySet<string> =>
    ambiguousShareKeys(
      resources
        .filter(({ isImplied }) => !isImplied)
        .map((one) => ({ kind: one.kind, key: labelOf(one).toLowerCase() })),
    );
  const inDesign = ambiguousAmong(cluster.resources.all);
  return allGroups(cluster).flatMap((group) => {
    const shares = group.resources.filter(({ kind }) => kind === 'file_share');
    if (shares.length === 0) return [];
    const inRole = ambiguousAmong(group.resources);
    return shares.map((share) => {
      const label = labelOf(share);
      const nameAmong = (ambiguous: ReadonlySet<string>): string =>
        ambiguous.has(label.toLowerCase()) ? qualifiedShareName(labelOf(group), label) : label;
      return { share, name: nameAmong(inDesign), nameInRole: nameAmong(inRole) };
    });
  });
}
