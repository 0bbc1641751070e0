/** The rule `language/duplicate-name`, explained in docs/rules/language/duplicate-name.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Design } from '../../../model/design';
import { elementKinds, namespaces, type Namespace } from '../../../model/kinds';
import { ofEach, concatenated } from '../../../util/arrays';
import { elementsIn } from '../../queries/elements';
import { firstNamed, namedIn, declaredNameOf, type DeclaredName, type LabeledElement } from '../../queries/names';
import type { DeclarationRule, Found } from '../../rule';

/** Nodes share the names of their adapters. */
const ofAnyBlock = namespaces.filter((namespace) => namespace !== 'adapter');

/** The namespaces of disks and groups are selected in advance, because a large design has thousands of these blocks. */
const ofDisk: readonly Namespace[] = ['disk'];
const ofGroup: readonly Namespace[] = ['group', 'resource', 'virtual_machine', 'workload'];

function namespacesIn({ declared }: BoundDeclaration): readonly Namespace[] {
  const only = declared.length === 1 ? declared[0]?.kind : undefined;
  return only === 'disk' ? ofDisk : only === 'group' ? ofGroup : ofAnyBlock;
}

const diskResources: ReadonlySet<string> = new Set(['physical_disk', 'storage_class']);

/**
 * Finds elements of one kind with the same name. References always mean the first one, so the second can never be used.
 */
export const duplicateName: DeclarationRule = {
  code: 'language/duplicate-name',
  severity: 'error',
  runsOnPartialDesign: true,
  check: (bound, design) =>
    concatenated(
      secondClusters(bound, design),
      ofEach(namespacesIn(bound), (namespace) =>
        ofEach(namedIn(bound, namespace), (one) => secondOf(one, design, namespace)),
      ),
    ),
};

function secondOf(element: LabeledElement, { cluster }: Design, namespace: Namespace): readonly Found[] {
  // `protected_by` names both kinds of copies.
  const replication = namespace === 'backup' ? cluster.replications.get(element.key) : undefined;
  const earlier = replication ?? firstNamed(cluster, namespace, element.key);
  // Duplicate implied names follow from duplicate virtual machines or groups, which are reported themselves.
  if (!earlier || earlier.block === element.block || element.isImplied === true) return [];
  const [first, one] = [declaredNameOf(cluster, earlier), declaredNameOf(cluster, element)];
  if (isReportedElsewhere(namespace, first, one)) return [];
  const spelling = first.name === one.name ? '' : ' (names ignore case)';
  const problem =
    first.kind === 'file_share' && one.kind === 'file_share'
      ? `Two shares of one role are named ${element.block.label?.text ?? ''}`
      : `Two ${elementKinds[namespace].plural} are named ${one.name}`;
  return [
    {
      message: `${problem}${spelling}: rename this one.`,
      place: one.place,
      related: [{ place: first.place, message: `The first ${first.name} is here.` }],
    },
  ];
}

/**
 * Other rules report several resources for one disk. Virtual machines in groups are also resources, and are only
 * reported as such.
 */
function isReportedElsewhere(namespace: Namespace, first: DeclaredName, one: DeclaredName): boolean {
  if (namespace === 'resource') return diskResources.has(first.kind) && diskResources.has(one.kind);
  return namespace === 'virtual_machine' && first.inGroup && one.inGroup;
}

/** Finds additional `cluster` blocks. Each design has only one. */
function secondClusters(bound: BoundDeclaration, { cluster }: Design): readonly Found[] {
  return ofEach(elementsIn(bound, 'cluster'), (element) => {
    const first = cluster.settings;
    if (!first || first === element) return [];
    return [
      {
        message: `This block is ignored: a design has only one cluster${first.name ? `, ${first.name}` : ''}.`,
        place: blockHeaderOf(element),
        related: [{ place: blockHeaderOf(first), message: 'The first cluster is here.' }],
      },
    ];
  });
}
