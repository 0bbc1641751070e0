/** The rule `copy/incomplete`, explained in docs/rules/copy/incomplete.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { DataOwner, NotCopied } from '../../../model/copies';
import { findGroup } from '../../../model/guest-clusters';
import { present } from '../../../util/arrays';
import { capitalised, formatSome } from '../../../util/text';
import { removeProtection } from '../../edits/new-copies';
import { copyFactKey } from '../../facts/copies';
import { ruleThresholds } from '../../phrases';
import { copiesIn } from '../../queries/copies';
import { blockLabelOf, hasSyntaxErrors } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

const causes: Readonly<Record<NotCopied, readonly [what: string, advice: string]>> = {
  passthrough_disk: ['a pass-through disk', 'Move the data to a virtual hard disk.'],
  shared_disk: ['a shared virtual hard disk', 'Back up the roles of the guest cluster too.'],
  guest_cluster: ['a member of a guest cluster', 'Use a backup instead.'],
  no_machine: ['a role without a virtual machine', 'Use a backup instead.'],
};

/** Finds what a copy should protect but cannot hold, once for each copy and cause. */
export const incompleteCopy: DeclarationRule = {
  code: 'copy/incomplete',
  severity: 'warning',
  about: ['replication', 'backup'],
  check: (bound, { cluster, facts }) =>
    copiesIn(bound).flatMap((copy) =>
      Object.entries(causes).flatMap(([cause, [what, advice]]) => {
        const names = facts.protectedNames(copyFactKey(copy.key, cause));
        if (names.length === 0) return [];
        const owners = names.slice(0, ruleThresholds.machinesOfferedEach).flatMap((name) => {
          const key = name.toLowerCase();
          return present<DataOwner>(
            cause === 'no_machine' ? findGroup(cluster, key) : cluster.virtualMachines.get(key),
          );
        });
        const hasFix =
          owners.length === names.length && !owners.some(({ declaration }) => hasSyntaxErrors(declaration));
        const title = `Take ${formatSome(names)} out of ${copy.name}`;
        return {
          message: `${capitalised(copy.kind)} ${copy.name} does not protect ${formatSome(names)}: it cannot copy ${what}.`,
          detail: advice,
          place: blockHeaderOf(copy),
          related: owners.map((owner) => ({ place: blockLabelOf(owner), message: `${owner.name} is here.` })),
          fixes: hasFix ? [{ title, preferred: false, edits: removeProtection(cluster, copy, owners) }] : [],
        };
      }),
    ),
};
