import { expectAvailability } from '../src/analysis/availability/availability';
import { cutSets } from '../src/analysis/availability/cut-sets';
import { verify } from '../src/analysis/tolerance/verify';
import { capacity } from '../src/analysis/capacity';
import { createDocument } from '../src/language/document';
import { sizeUnits } from '../src/language/schema/units';
import type { Cluster } from '../src/model/cluster';
import { readDesign } from '../src/model/design';
import type { Design } from '../src/model/design';
import { finished } from '../src/model/slices';
import { generateDesign } from './generate';
import { figureOf, processorTime } from './measure';
import type { Figure } from './measure';

/** How often each analysis is repeated, and the virtual machines of designs for those that grow fastest. */
const sizes = { runs: 3, fewer: 1000, planned: { nodes: 8, machines: 300 } } as const;

/** The most that each may take, ms of processor time. */
const bars = { pairs: 10_000, triples: 60_000, cutSets: 3000, availability: 3000, capacity: 1000 } as const;

/** Gives nodes and storages the figures that expected downtime is computed from. */
function withRates(text: string): string {
  return text.replace(/^(?:node|storage) .*(?=\}$)/gm, (header) => `${header} mtbf = 8760h  mttr = 8h `);
}

/** Analyses of many failures: each starts with a design that has just been read, because what its runs share is part of the work. */
export async function measureAnalysis(nodes: number, machines: number): Promise<readonly Figure[]> {
  const fewer = Math.min(machines, sizes.fewer);
  const [all, some] = [generateDesign(nodes, machines), generateDesign(nodes, fewer)];
  const measure = (
    name: string,
    text: string,
    bar: number,
    analyze: (cluster: Cluster, design: Design) => unknown,
  ): Figure => {
    const values = Array.from({ length: sizes.runs }, () => {
      const design = readDesign([createDocument('bench.hacluster', text)]);
      return processorTime(() => analyze(design.cluster, design)).ms;
    });
    return figureOf(name, 'ms', values, bar);
  };
  const failures = (count: number) => (cluster: Cluster) =>
    finished(verify(cluster, { failures: count, kinds: ['node'], ordered: false }));
  return Promise.resolve([
    measure('verify all pairs of nodes', all, bars.pairs, failures(2)),
    measure(`verify all triples of nodes, ${fewer} machines`, some, bars.triples, failures(3)),
    measure(`cut sets of a machine, two faults, ${fewer} machines`, some, bars.cutSets, (cluster) => {
      const [machine] = cluster.virtualMachines.all;
      const of = { kind: 'virtual_machine', name: machine?.name ?? '' } as const;
      return finished(cutSets(cluster, { of, order: 2, kinds: ['node', 'storage', 'network', 'witness'] }));
    }),
    measure('expected downtime', withRates(all), bars.availability, (cluster) =>
      finished(expectAvailability(cluster, ['node', 'storage'])),
    ),
    measure(
      'capacity',
      generateDesign(sizes.planned.nodes, sizes.planned.machines),
      bars.capacity,
      (_, { documents }) => finished(capacity(documents, { failures: 1, vmMemory: 16 * sizeUnits.GB })),
    ),
  ]);
}
