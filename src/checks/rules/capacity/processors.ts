/** Finds nodes with more virtual processors for each logical processor than the ratio allows, at the start or after failures. */
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Cluster } from '../../../model/cluster';
import type { ClusterNode } from '../../../model/elements';
import { logicalProcessorsOf, processorRatio } from '../../../model/processors';
import { sum } from '../../../util/arrays';
import { countOf } from '../../../util/text';
import { anyKey } from '../../facts/fact';
import type { Checked } from '../../facts/types';
import { elementsIn } from '../../queries/elements';
import { isUpAtStart, declaredNodeOf } from '../../queries/load';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

export const tooManyVirtualProcessors: DeclarationRule = {
  code: 'capacity/processors',
  severity: 'info',
  about: ['cluster', 'node'],
  check: (declaration, design) => [...onNodes(declaration, design), ...afterFailures(declaration, design)],
};

function onNodes(declaration: BoundDeclaration, design: Checked): readonly Found[] {
  return elementsIn(declaration, 'node').flatMap((declared) => {
    const node = declaredNodeOf(design.cluster, declared);
    if (!node || !exceedsRatio(design, node)) return [];
    return [
      {
        message: `The virtual machines that start on ${node.name} have ${countOf(virtualOn(design, node), 'processor')} for its ${logicalOf(node) ?? 0}, more than ${formatRatio(design.cluster)} for each: busy virtual machines have to wait for each other.`,
        place: writtenValueOf(node, node.values.processors === undefined ? 'cores' : 'processors'),
      },
    ];
  });
}

/** Nodes that exceed the ratio at the start are already reported separately. */
function afterFailures(declaration: BoundDeclaration, design: Checked): readonly Found[] {
  const { cluster } = design;
  const settings = elementsIn(declaration, 'cluster').find((one) => one === cluster.settings);
  if (!settings || cluster.tolerates === 0) return [];
  const nodes = cluster.nodes.all.filter((node) => isUpAtStart(node));
  const sizes = nodes.map(logicalOf).filter((size) => size !== undefined);
  if (sizes.length < nodes.length || sizes.length <= cluster.tolerates) return [];
  if (nodes.some((node) => exceedsRatio(design, node))) return [];
  const lost = sizes.toSorted((one, other) => other - one).slice(0, cluster.tolerates);
  const logical = sum(sizes) - sum(lost);
  const virtual = sum(nodes.map((node) => virtualOn(design, node))) + sum(design.facts.unownedProcessors(anyKey));
  if (virtual <= logical * processorRatio(cluster)) return [];
  return [
    {
      message: `After ${countOf(cluster.tolerates, 'node failure')} the virtual machines have ${countOf(virtual, 'processor')} for the ${logical} of the remaining nodes, more than ${formatRatio(cluster)} for each: everything runs, but slowly.`,
      place: writtenValueOf(settings, 'tolerates'),
    },
  ];
}

function formatRatio(cluster: Cluster): string {
  const isSet = cluster.settings?.values.processor_ratio !== undefined;
  return `the ${isSet ? 'processor_ratio of' : 'recommended'} ${processorRatio(cluster)}`;
}

function exceedsRatio(design: Checked, node: ClusterNode): boolean {
  const logical = logicalOf(node);
  return logical !== undefined && virtualOn(design, node) > logical * processorRatio(design.cluster);
}

function virtualOn({ facts }: Checked, { key }: ClusterNode): number {
  return facts.virtualProcessors(key)[0] ?? 0;
}

function logicalOf({ values }: ClusterNode): number | undefined {
  return logicalProcessorsOf(values);
}
