/** The rule `vm/dynamic-mac-address`, explained in docs/rules/vm/dynamic-mac-address.md. */

import { distinct } from '../../../util/arrays';
import { setAttribute } from '../../edits/text';
import { anyKey } from '../../facts/fact';
import { formatSomeNames } from '../../phrases';
import { hasSyntaxErrors, writtenValueOf } from '../../queries/syntax';
import type { DesignRule } from '../../rule';

/** Finds clustered Linux guests with dynamic MAC addresses, and reports them together. */
export const dynamicMacAddress: DesignRule = {
  code: 'vm/dynamic-mac-address',
  severity: 'hint',
  checkAll: ({ cluster, facts }) => {
    const all = facts.linuxWithDynamicAddress(anyKey);
    const [first] = all;
    if (!first || cluster.nodes.all.length < 2) return [];
    const names = formatSomeNames(all.map(({ machine }) => machine));
    const blocks = distinct(all.map(({ source }) => source));
    const fix = {
      title: 'Set static_mac_address to true for all Linux guests',
      // The addresses have to be set in Hyper-V, too.
      preferred: false,
      edits: blocks.map((block) => setAttribute(block, 'static_mac_address', 'true')),
    };
    return [
      {
        message: `${names} ${all.length === 1 ? 'runs Linux with a dynamic MAC address' : 'run Linux with dynamic MAC addresses'}, and can lose the network in a failover.`,
        detail: 'A failover can change such an address. Use static addresses.',
        place: writtenValueOf(first.source, 'guest_os'),
        fixes: blocks.some(({ declaration }) => hasSyntaxErrors(declaration)) ? [] : [fix],
      },
    ];
  },
};
