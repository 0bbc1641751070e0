/** The rule `vm/too-many-processors`, explained in docs/rules/vm/too-many-processors.md. */

import { findingSubject, type Fix, type Place } from '../../../language/declaration';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import { isVirtualMachine, type ClusterNode, type VirtualMachine } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import { hasFewerProcessorsThanCores, lacksProcessors, logicalProcessorsOf } from '../../../model/processors';
import { ofEach, concatenated } from '../../../util/arrays';
import { shortListOf } from '../../../util/text';
import { setAttribute, type BlockAt } from '../../edits/text';
import { anyKey } from '../../facts/fact';
import { machineBlockWith, standaloneMachinesIn, ofResources } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds virtual machines with more virtual processors than a node that may run them has logical ones. */
export const tooManyProcessors: DeclarationRule = {
  code: 'vm/too-many-processors',
  severity: 'warning',
  mayReportErrors: true,
  about: ['processors='],
  check: (bound, { cluster, facts }) => {
    // Most virtual machines fit on every node, and need not be checked again when a node changes.
    const fewest = Math.min(...facts.logicalProcessors(anyKey));
    return concatenated(
      ofResources(bound, isVirtualMachine, (machine, group) =>
        machine.values.processors > fewest ? onNodes(bound, machine, possibleOwners(cluster, group)) : [],
      ),
      ofEach(standaloneMachinesIn(bound), (machine) => {
        const host = machine.values.processors > fewest ? cluster.nodes.get(machine.values.host?.key) : undefined;
        return host ? onNodes(bound, machine, [host]) : [];
      }),
    );
  },
};

/** Maximum number of nodes to name in a finding. */
const maxShown = 4;

function onNodes(bound: BoundDeclaration, machine: VirtualMachine, nodes: readonly ClusterNode[]): readonly Found[] {
  const tooSmall = nodes.filter((node) => lacksProcessors(node, machine));
  if (tooSmall.length === 0) return [];
  const names = tooSmall.map(({ name }) => name);
  const fewest = Math.min(...tooSmall.map(({ values }) => logicalProcessorsOf(values) ?? 0));
  const doubtful = tooSmall.find(({ values }) => hasFewerProcessorsThanCores(values));
  const advice = doubtful ? `Correct the processors of ${doubtful.name} first.` : `Give it at most ${fewest}.`;
  const reduce = (title: string, at: BlockAt): readonly Fix[] =>
    doubtful ? [] : [{ title, preferred: false, edits: [setAttribute(at, 'processors', String(fewest))] }];
  const source = machineBlockWith(bound, machine, 'processors');
  const differing = doubtful ?? (tooSmall.length < nodes.length ? tooSmall[0] : undefined);
  const cause = {
    message: `Virtual machines cannot start on ${shortListOf(names, maxShown)}: they have more than ${fewest} virtual processors.`,
    place: differing ? processorsPlace(differing) : writtenValueOf(source, 'processors'),
    affected: machine.name,
    fixes: reduce(`Set processors to ${fewest} for these virtual machines`, source),
  };
  return [
    {
      message: `${machine.name} cannot start on ${shortListOf(names, maxShown)}: its ${machine.values.processors} virtual processors exceed the logical processors there.`,
      detail: advice,
      ...(tooSmall.length === nodes.length && machine.values.state === 'running' && { severity: 'error' }),
      place: writtenValueOf(machine, 'processors'),
      subjects: [findingSubject(machine)],
      related: tooSmall.slice(0, maxShown).map((node) => ({
        place: processorsPlace(node),
        message: `The processors of ${node.name} are declared here.`,
      })),
      fixes: reduce(`Set processors to ${fewest}`, machine),
      cause: differing || source !== machine ? cause : undefined,
    },
  ];
}

function processorsPlace(node: ClusterNode): Place {
  return writtenValueOf(node, node.values.processors === undefined ? 'cores' : 'processors');
}
