/** The rule `vm/workload-unmonitored`, explained in docs/rules/vm/workload-unmonitored.md. */

import { blockHeaderOf, type Fix } from '../../../language/declaration';
import { isVirtualMachine, type VirtualMachine, type Workload } from '../../../model/elements';
import { attributeIn, attributeText, insertStatements } from '../../edits/text';
import { groupsIn } from '../../queries/elements';
import { hasSyntaxErrors, writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds workloads that nothing monitors. Guest clusters and NLB clusters monitor their own. */
export const workloadUnmonitored: DeclarationRule = {
  code: 'vm/workload-unmonitored',
  severity: 'warning',
  about: ['workload'],
  check: (bound, { facts }) =>
    groupsIn(bound).flatMap((group) =>
      group.resources
        .filter(isVirtualMachine)
        .filter(({ workloads, key }) => workloads.length > 0 && facts.memberships(key).length === 0)
        .flatMap((machine) => machine.workloads.flatMap((workload) => unwatched(machine, workload))),
    ),
};

function unwatched(machine: VirtualMachine, workload: Workload): readonly Found[] {
  const written = attributeIn(workload.block, 'monitored');
  const isRead = !written || (written.value?.kind === 'name' && written.value.text.toLowerCase() === 'false');
  if (workload.values.monitored || !isRead || hasSyntaxErrors(workload.declaration)) return [];
  return [
    {
      message: `Nothing monitors ${workload.name}: if it fails while ${machine.name} keeps running, the cluster does not react.`,
      detail: 'Monitor it, or run it in a guest cluster or NLB cluster.',
      place: written ? writtenValueOf(workload, 'monitored') : blockHeaderOf(workload),
      fixes: [monitor(workload)],
    },
  ];
}

/** Not preferred, because the user must set up the monitoring. */
function monitor(workload: Workload): Fix {
  const { block, declaration } = workload;
  const value = attributeIn(block, 'monitored')?.value;
  const last = block.items.at(-1);
  const edit = value
    ? { place: { declaration, span: value.span }, newText: 'true' }
    : insertStatements(workload, [attributeText(workload, 'monitored', 'true', last)], last);
  return { title: `Set ${workload.name} to monitored`, preferred: false, edits: [edit] };
}
