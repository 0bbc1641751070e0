/** The rule `copy/ambiguous-destination`, explained in docs/rules/copy/ambiguous-destination.md. */
import { destinationOf } from '../../../model/copies';
import { elementKinds } from '../../../model/kinds';
import { formatList } from '../../../util/text';
import { copiesIn } from '../../queries/copies';
import { writtenValueOf, blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds destinations whose name fits several elements, which may be one device. */
export const ambiguousDestination: DeclarationRule = {
  code: 'copy/ambiguous-destination',
  severity: 'warning',
  about: ['replication', 'backup'],
  check: (bound, { cluster }) =>
    copiesIn(bound).flatMap((copy) => {
      const taken = destinationOf(cluster, copy);
      const all = [cluster.servers, cluster.storages, cluster.virtualMachines].flatMap(
        (elements) => elements.get(taken?.key) ?? [],
      );
      if (!taken || all.length < 2) return [];
      return {
        message: `The destination ${taken.name} of ${copy.name} is the name of ${formatList(all.map(({ kind }) => `a ${elementKinds[kind].label}`))}.`,
        detail: `The copy counts as stored on the ${elementKinds[taken.kind].label}. If they are one device, declare it once; otherwise rename one.`,
        place: writtenValueOf(copy, 'destination'),
        related: all.map((element) => ({
          place: blockLabelOf(element),
          message: `The ${elementKinds[element.kind].label} is here.`,
        })),
      };
    }),
};
