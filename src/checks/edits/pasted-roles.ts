/** Offers the fix *Rename the copy* for a role that has the name of an earlier one. */

import type { Finding, Fix, Place } from '../../language/declaration';
import type { Design } from '../../model/design';
import type { Group } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import { groupBy, present } from '../../util/arrays';
import { lazy } from '../../util/memoize';
import { duplicateName } from '../rules/language/duplicate-name';
import { renameCopy } from './duplicate-element';

/** The editor reads all fixes in a selection, so only the first copies get one. The others follow when these are renamed. */
const maxCopies = 20;

/** The edits read the whole design, so they are only created when they are read. */
function renameFix(design: Design, copy: Group, original: Group): Fix {
  const edits = lazy(() => renameCopy(design, copy, original));
  return {
    title: 'Rename the copy',
    preferred: false,
    get edits() {
      return edits();
    },
  };
}

/**
 * Adds the fix to the findings about the names in pasted roles. The rule cannot do this: it would then have to run again
 * after every edit of any declaration.
 */
export function withCopyFixes(design: Design, findings: readonly Finding[]): readonly Finding[] {
  if (!findings.some(({ code }) => code === duplicateName.code)) return findings;
  const rolesByDeclaration = groupBy(allGroups(design.cluster), ({ declaration }) => declaration);
  const roleAt = ({ declaration, span }: Place): Group | undefined =>
    rolesByDeclaration
      .get(declaration)
      ?.find(({ block }) => block.span.start <= span.start && span.end <= block.span.end);
  const fixes = new Map<Group, Fix>();
  return findings.map((finding) => {
    const [first] = finding.related;
    if (finding.code !== duplicateName.code || !first) return finding;
    const copy = roleAt(finding.place);
    const original = roleAt(first.place);
    if (!copy || copy === original || copy.key !== original?.key) return finding;
    if (!fixes.has(copy) && fixes.size < maxCopies) fixes.set(copy, renameFix(design, copy, original));
    return { ...finding, fixes: [...finding.fixes, ...present(fixes.get(copy))] };
  });
}
