/** The rule `language/duplicate-name`, explained in docs/rules/language/duplicate-name.md. */

import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Design } from '../../../model/design';
import { ofEach, concatenated } from '../../../util/arrays';
import { elementsIn } from '../../queries/elements';
import {
  firstNamed,
  namedIn,
  declaredNameOf,
  type DeclaredName,
  type LabeledElement,
  type Namespace,
} from '../../queries/names';
import { blockHeaderOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Names of the namespaces in messages. */
const namespaces: readonly { readonly namespace: Namespace; readonly kind: string }[] = [
  { namespace: 'node', kind: 'nodes' },
  { namespace: 'network', kind: 'networks' },
  { namespace: 'storage', kind: 'storages' },
  { namespace: 'disk', kind: 'disks' },
  { namespace: 'site', kind: 'sites' },
  { namespace: 'rack', kind: 'racks' },
  { namespace: 'switch', kind: 'switches' },
  { namespace: 'server', kind: 'servers' },
  { namespace: 'group', kind: 'groups' },
  { namespace: 'affinity_rule', kind: 'affinity rules' },
  { namespace: 'resource', kind: 'resources' },
  { namespace: 'virtual_machine', kind: 'virtual machines' },
  { namespace: 'workload', kind: 'workloads' },
  { namespace: 'guest_cluster', kind: 'guest clusters' },
  { namespace: 'nlb_cluster', kind: 'NLB clusters' },
  { namespace: 'scenario', kind: 'scenarios' },
];

/** The namespaces of disks and groups are selected in advance, because a large design has thousands of these blocks. */
const ofDisk = namespaces.filter(({ namespace }) => namespace === 'disk');
const ofGroup = namespaces.filter(({ namespace }) =>
  ['group', 'resource', 'virtual_machine', 'workload'].includes(namespace),
);

function namespacesIn({ declared }: BoundDeclaration): typeof namespaces {
  const only = declared.length === 1 ? declared[0]?.kind : undefined;
  return only === 'disk' ? ofDisk : only === 'group' ? ofGroup : namespaces;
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
      ofEach(namespacesIn(bound), ({ namespace, kind }) =>
        ofEach(namedIn(bound, namespace), (one) => secondOf(one, design, namespace, kind)),
      ),
    ),
};

function secondOf(element: LabeledElement, { cluster }: Design, namespace: Namespace, kind: string): readonly Found[] {
  const earlier = firstNamed(cluster, namespace, element.key);
  // Duplicate implied names follow from duplicate virtual machines or groups, which are reported themselves.
  if (!earlier || earlier.block === element.block || element.isImplied === true) return [];
  const [first, one] = [declaredNameOf(cluster, earlier), declaredNameOf(cluster, element)];
  if (isReportedElsewhere(namespace, first, one)) return [];
  const spelling = first.name === one.name ? '' : ' (names ignore case)';
  return [
    {
      message: `Two ${kind} are named ${one.name}${spelling}. References mean the first one; rename this one.`,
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
        message: `A design has only one cluster. ${first.name || 'The first one'} is used, and this block is ignored.`,
        place: blockHeaderOf(element),
        related: [{ place: blockHeaderOf(first), message: 'The first cluster is here.' }],
      },
    ];
  });
}
