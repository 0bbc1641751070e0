/** Finds nodes with more virtual processors than the design allows, at the start or after failures. */
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Cluster } from '../../../model/cluster';
import type { ClusterNode } from '../../../model/elements';
import { allowedProcessors, coresOf, logicalProcessorsOf, processorLimitOf } from '../../../model/processors';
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
        message: `${node.name} runs ${countOf(virtualOn(design, node), 'virtual processor')} on ${formatShared(design.cluster, [node])}, more than ${formatRatio(design.cluster)} for each.`,
        detail: 'Busy virtual machines have to wait for each other.',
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
  const allowed = (node: ClusterNode): number => allowedOn(cluster, node) ?? 0;
  if (nodes.some((node) => allowed(node) === 0) || nodes.length <= cluster.tolerates) return [];
  if (nodes.some((node) => exceedsRatio(design, node))) return [];
  const left = nodes.toSorted((one, other) => allowed(other) - allowed(one)).slice(cluster.tolerates);
  const virtual = sum(nodes.map((node) => virtualOn(design, node))) + sum(design.facts.unownedProcessors(anyKey));
  if (virtual <= sum(left.map(allowed))) return [];
  return [
    {
      message: `After ${countOf(cluster.tolerates, 'node failure')}, ${countOf(virtual, 'virtual processor')} share ${formatShared(cluster, left)}, more than ${formatRatio(cluster)} for each.`,
      detail: 'Everything runs, but slowly.',
      place: writtenValueOf(settings, 'tolerates'),
    },
  ];
}

/** Returns the cores or logical processors that the limit refers to. */
function formatShared(cluster: Cluster, nodes: readonly ClusterNode[]): string {
  return processorLimitOf(cluster).perCore === undefined
    ? countOf(sum(nodes.map(({ values }) => logicalProcessorsOf(values) ?? 0)), 'logical processor')
    : countOf(sum(nodes.map(({ values }) => coresOf(values) ?? 0)), 'core');
}

function formatRatio(cluster: Cluster): string {
  const { perCore, ratio } = processorLimitOf(cluster);
  if (perCore !== undefined) return `the processors_per_core of ${perCore}`;
  return `the ${cluster.settings?.values.processor_ratio === undefined ? 'recommended' : 'processor_ratio of'} ${ratio}`;
}

function exceedsRatio(design: Checked, node: ClusterNode): boolean {
  const allowed = allowedOn(design.cluster, node);
  return allowed !== undefined && virtualOn(design, node) > allowed;
}

function virtualOn({ facts }: Checked, { key }: ClusterNode): number {
  return facts.virtualProcessors(key)[0] ?? 0;
}

function allowedOn(cluster: Cluster, { values }: ClusterNode): number | undefined {
  return allowedProcessors(values, processorLimitOf(cluster));
}
