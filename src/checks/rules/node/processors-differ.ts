/** The rule `node/processors-differ`, explained in docs/rules/node/processors-differ.md. */

import type { ClusterNode } from '../../../model/elements';
import { setAttribute } from '../../edits/text';
import { formatSomeNames } from '../../phrases';
import type { DesignRule, Found } from '../../rule';
import { writtenValueOf } from '../../queries/syntax';

/** Names of processor manufacturers in messages. */
const makers: Readonly<Record<'intel' | 'amd', string>> = { intel: 'Intel', amd: 'AMD' };

/** Finds nodes with processors from different manufacturers: live migration between them is not possible. */
export const processorsDiffer: DesignRule = {
  code: 'node/processors-differ',
  severity: 'warning',
  checkAll: ({ cluster }) => minorityFindings(cluster.nodes.all),
};

/** Reports one finding, at the first node with the less common manufacturer. */
function minorityFindings(nodes: readonly ClusterNode[]): readonly Found[] {
  const intel = nodes.filter(({ values }) => values.processor_vendor === 'intel');
  const amd = nodes.filter(({ values }) => values.processor_vendor === 'amd');
  const isFirstIntel = nodes.find(({ values }) => values.processor_vendor !== undefined) === intel[0];
  const isIntelUsual = intel.length === amd.length ? isFirstIntel : intel.length > amd.length;
  const [usual, few] = isIntelUsual ? [intel, amd] : [amd, intel];
  const [maker, other] = isIntelUsual ? [makers.intel, makers.amd] : [makers.amd, makers.intel];
  const [first, ...more] = few;
  const [partner] = usual;
  if (!first || !partner) return [];
  const names = formatSomeNames(few);
  return [
    {
      message: `Live migration between ${names} (${other}) and ${partner.name} (${maker}) is not possible: their processors differ.`,
      detail: 'A saved state cannot be restored either. Shut virtual machines down before you move them.',
      place: writtenValueOf(first, 'processor_vendor'),
      related: [partner, ...more].map((node) => ({
        place: writtenValueOf(node, 'processor_vendor'),
        message: `The processors of ${node.name} are declared here.`,
      })),
      fixes: [
        {
          title: `Give ${names} ${maker} processors`,
          preferred: false,
          edits: few.map((node) => setAttribute(node, 'processor_vendor', isIntelUsual ? 'intel' : 'amd')),
        },
      ],
    },
  ];
}
