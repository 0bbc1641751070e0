/** The rule `vm/processor-generations`, explained in docs/rules/vm/processor-generations.md. */

import { blockHeaderOf, type Fix } from '../../../language/declaration';
import { isAtLeast } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import { isVirtualMachine, type ClusterNode, type Group, type VirtualMachine } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import { processorDifference } from '../../../model/processors';
import { setAttribute } from '../../edits/text';
import { anyKey } from '../../facts/fact';
import { ofResources } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds virtual machines that cannot move live to a possible owner with processors of another generation. */
export const processorGenerations: DeclarationRule = {
  code: 'vm/processor-generations',
  severity: 'warning',
  about: ['virtual_machine'],
  check: (bound, { cluster, facts }) =>
    facts.generation(anyKey).length < 2
      ? []
      : ofResources(bound, isVirtualMachine, (machine, group) => boundTo(cluster, group, machine)),
};

function boundTo(cluster: Cluster, group: Group, machine: VirtualMachine): readonly Found[] {
  if (machine.values.processor_compatibility) return [];
  const owners = possibleOwners(cluster, group);
  const [one, other] = unlike(owners);
  if (!one || !other) return [];
  const hasSetting = isAtLeast(cluster.version, '2008R2');
  const problem = `cannot move live between ${one.name} (${one.values.processor_generation ?? ''}) and ${other.name} (${other.values.processor_generation ?? ''}): their processors are of different generations.`;
  const edits = [setAttribute(machine, 'processor_compatibility', 'true')];
  const fixesFor = (names: string): readonly Fix[] =>
    hasSetting ? [{ title: `Set processor_compatibility for ${names}`, preferred: false, edits }] : [];
  const countLike = ({ values }: ClusterNode): number =>
    owners.filter((node) => node.values.processor_generation === values.processor_generation).length;
  return [
    {
      message: `${machine.name} ${problem}`,
      detail: `Its saved state cannot be restored there either. ${hasSetting ? 'Set processor_compatibility' : 'Limit its possible_owners to one generation'}.`,
      place: blockHeaderOf(machine),
      related: [one, other].map((node) => ({
        place: writtenValueOf(node, 'processor_generation'),
        message: `The processors of ${node.name} are declared here.`,
      })),
      fixes: fixesFor(machine.name),
      cause: {
        message: `Virtual machines ${problem}`,
        place: writtenValueOf(countLike(one) < countLike(other) ? one : other, 'processor_generation'),
        affected: machine.name,
        fixes: fixesFor('these virtual machines'),
      },
    },
  ];
}

/** Returns two nodes whose processors are of different generations; none if there are no such nodes. */
function unlike(nodes: readonly ClusterNode[]): readonly ClusterNode[] {
  // Comparing each node with one of each manufacturer is enough, and quick for many virtual machines.
  const known: ClusterNode[] = [];
  for (const node of nodes) {
    if (node.values.processor_generation === undefined) continue;
    const differences = known.map((one) => processorDifference(one, node));
    const other = known[differences.indexOf('generation')];
    if (other) return [other, node];
    if (differences.every((difference) => difference === 'manufacturer')) known.push(node);
  }
  return [];
}
