/** The rule `copy/same-storage`, explained in docs/rules/copy/same-storage.md. */

import type { Fix } from '../../../language/declaration';
import { writeName } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { destinationOf, type Copy } from '../../../model/copies';
import { distinct } from '../../../util/arrays';
import { capitalised, formatSome } from '../../../util/text';
import { insertAfter } from '../../edits/new-blocks';
import { lowest } from '../../edits/templates';
import { setAttribute } from '../../edits/text';
import { UnusedValues } from '../../edits/unused-values';
import { copyFactKey } from '../../facts/copies';
import { copiesIn, holderKey, soleHoldersOf } from '../../queries/copies';
import { hasSyntaxErrors, writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds copies that are stored where the data is that they protect. */
export const copyOnSameStorage: DeclarationRule = {
  code: 'copy/same-storage',
  severity: 'warning',
  about: ['replication', 'backup'],
  check: (bound, { cluster, facts }) =>
    copiesIn(bound).flatMap((copy) => {
      const destination = destinationOf(cluster, copy);
      if (!destination) return [];
      const isMachine = destination.kind === 'virtual_machine';
      const shared = (isMachine ? soleHoldersOf(cluster, destination) : [destination]).map((holder) => ({
        holder,
        names: distinct(facts.protectedNames(copyFactKey(copy.key, holderKey(holder)))),
      }));
      const worst = lowest(shared, ({ names }) => -names.length);
      if (!worst || worst.names.length === 0) return [];
      const where = `${isMachine ? `in ${destination.name} ` : ''}on ${worst.holder.name}`;
      return {
        message: `${capitalised(copy.kind)} ${copy.name} is stored ${where}, with the data of ${formatSome(worst.names)} that it protects.`,
        detail: `If ${worst.holder.name} is lost, so are both. Choose a destination with storage of its own.`,
        place: writtenValueOf(copy, 'destination'),
        fixes: hasSyntaxErrors(copy.declaration) ? [] : [moveToNewServer(cluster, copy)],
      };
    }),
};

function moveToNewServer(cluster: Cluster, copy: Copy): Fix {
  const name = writeName(new UnusedValues(cluster).name(copy.kind === 'backup' ? 'BackupServer' : 'Standby'));
  const edits = [setAttribute(copy, 'destination', name), insertAfter(copy, [`server ${name}`], false)];
  return { title: `Store the copy on a new server ${name}`, preferred: false, edits };
}
