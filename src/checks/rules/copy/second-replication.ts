/** The rule `copy/second-replication`, explained in docs/rules/copy/second-replication.md. */
import { blockHeaderOf } from '../../../language/declaration';
import { formatSome } from '../../../util/text';
import type { DeclarationRule } from '../../rule';

/** Finds virtual machines that should be replicated twice. */
export const secondReplication: DeclarationRule = {
  code: 'copy/second-replication',
  severity: 'warning',
  about: ['replication'],
  check: ({ parts }, { facts }) =>
    parts.replications.flatMap((replication) => {
      const names = facts.replicatedTwice(replication.key);
      if (names.length === 0) return [];
      return {
        message: `${replication.name} is a second replication of ${formatSome(names)}, but Hyper-V sends a virtual machine to one server only.`,
        detail: 'Keep one replication in protected_by, and use a backup for the other copy.',
        place: blockHeaderOf(replication),
      };
    }),
};
