// @module-tag slow

import { describe, expect, it } from 'vitest';
import { nodesByLocation } from '../../../src/analysis/capacity/equal-nodes';
import { capacityRequest, findCapacity } from '../../../src/analysis/capacity/more-machines';
import { newNodesNeeded } from '../../../src/analysis/capacity/new-nodes';
import {
  explainSizing,
  sizingRequest,
  type SizingChoices,
  withChosenAnswer,
} from '../../../src/analysis/capacity/sizing';
import { useNodes } from '../../../src/analysis/rules/capacity/use-nodes';
import { sizeUnits } from '../../../src/language/schema/units';
import { remarksOf } from '../../../src/presentation/capacity/remarks';
import { describeNeed, formatNeed, sizingVerdict } from '../../../src/presentation/capacity/verdict';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf, designOf } from '../../support/design';
import { smallDesign } from '../small-design';

const head = 'cluster C { version = "2025"  quorum { witness = "account" } }\nnetwork LAN\n';

/** Nodes N1, N2, … of 64 GB with these attributes, and virtual machines of these sizes in GB. */
function design(nodes: readonly string[], sizes: readonly number[], more = '', inMachine = ''): string {
  return [
    head + more,
    ...nodes.map((own, at) => `node N${at + 1} { memory = 64GB  ${own} }`),
    ...sizes.map((gb, at) => `group V${at + 1} { virtual_machine V${at + 1} { memory = ${gb}GB  ${inMachine} } }`),
  ].join('\n');
}

const twoAndTwo = (kind: string, more = ''): readonly string[] =>
  ['A', 'A', 'B', 'B'].map((name) => `${kind} = ${name}  ${more}`);
const stretched = (sizes: readonly number[]): string => design(twoAndTwo('site'), sizes, 'site A\nsite B');
const unlocated = (kind: string): string =>
  design(twoAndTwo(kind).with(3, ''), [24, 24, 24, 24], `${kind} A\n${kind} B`);
const onVolume = 'vhd "C:\\ClusterStorage\\V\\vm.vhdx" { size = 1TB }';
const volume = (more = ''): string =>
  `disk V { storage = P  shared_volume = true  volume "C:\\ClusterStorage\\V"  ${more} }`;
const drives = 'kind = storage_spaces_direct  drives = 4  drive_size = 2TB';
const pooled = (nodes: readonly string[], inVolume = '', more = ''): string =>
  design(nodes, [8], `${more}\nstorage P { ${drives} }\n${volume(inVolume)}`, onVolume);
const replicated = design(
  twoAndTwo('site'),
  [8],
  `site A\nsite B\nstorage P { ${drives}  site = A  nodes = [N1, N2] }
storage Q { ${drives}  site = B  nodes = [N3, N4] }\n${volume('replica Q')}`,
  onVolume,
);
const replicas = ['N1', 'N2', 'N3', 'N4'].map((name) => `replica ${name} { mode = synchronous  failover = automatic }`);
const withoutWitness = (text: string): string => text.replace(/quorum \{.*?\}/, '');

describe('what an answer keeps', () => {
  it.each<readonly [string, string, SizingChoices, kinds: string, headline: string]>([
    ['the sites', stretched([24, 24, 24, 24]), {}, 'node site', '4 nodes of 64 GB, 2 in each site'],
    ['the sites, with growth', stretched([24, 24, 24, 24]), { growth: 30 }, 'node site', '8 nodes of 64 GB, 4 in each site'],
    ['the sites, if a node names none', unlocated('site'), {}, 'node site', '4 nodes of 64 GB, 2 in each site'],
    ['the sites, if a node names none, with growth', unlocated('site'), { growth: 30 }, 'node site', '8 nodes of 64 GB, 4 in each site'],
    ['the racks, if a node names none', unlocated('rack'), { kinds: ['node', 'rack'] }, 'node rack', '4 nodes of 64 GB, 2 in each rack'],
    ['only what is asked for', stretched([24, 24, 24, 24]), { kinds: ['node'] }, 'node', '3 nodes of 64 GB, 2 in A and 1 in B'],
    ['no site that is not survived today', stretched([28, 28, 28, 28, 28]), {}, 'node', '4 nodes of 64 GB, 2 in each site'],
    ['a site that is asked for', stretched([28, 28, 28, 28, 28]), { kinds: ['node', 'site'] }, 'node site', '6 nodes of 64 GB, 3 in each site'],
    ['no kind that the design lacks', design(['', ''], [8]), { kinds: ['node', 'rack'] }, 'node', '2 nodes of 64 GB'],
    ['the processors after the loss of a site', design(twoAndTwo('site', 'cores = 2'), [2, 2, 2, 2], 'site A\nsite B', 'processors = 4'), { perCore: 3 }, 'node site', '6 nodes of 64 GB and 2 cores, 3 in each site'],
    ['the racks, and four copies', pooled(twoAndTwo('rack'), '', 'rack A\nrack B'), {}, 'node rack', '4 nodes of 64 GB and 4 drives, 2 in each rack, and 1.3 TB of storage'],
    ['a three-way mirror that is the default', pooled(['', '', '']), {}, 'node', '3 nodes of 64 GB and 4 drives, and 1.3 TB of storage'],
    ['two servers in each replicated pool', replicated, { kinds: ['node'] }, 'node', '2 nodes and 1.3 TB in each site, with 64 GB and 4 drives in each node'],
    ['every replica', design(['', '', '', ''], [], `group AG { availability_group AG { ${replicas.join('  ')} } }`), {}, 'node', '4 nodes'],
    ['a witness in place of a node', withoutWitness(design(['', ''], [8])), {}, 'node', '2 nodes and a witness, with 64 GB in each node'],
    ['no witness that saves nothing', withoutWitness(design(['', '', ''], [40, 40])), {}, 'node', '3 nodes of 64 GB'],
    ['a witness for the loss of a site', withoutWitness(stretched([8])), { kinds: ['node', 'site'] }, 'node site', '2 nodes and a witness, with 64 GB in each node, 1 in each site'],
    ['a size that can be ordered', design(['', ''], [8]).replaceAll('64GB', '65400MB'), {}, 'node', '2 nodes of 64 GB'],
  ])('%s', (_, text, choices, kinds, headline) => {
    const { needed } = runToEnd(explainSizing(clusterOf(text), choices));
    expect([needed.kinds.join(' '), formatNeed(needed).replace(/^.*ou need /, '')]).toEqual([kinds, headline]);
  }); // prettier-ignore

  it('gives a node that names no site the networks of the site where it is put', () => {
    const cluster = clusterOf(`${unlocated('site')}\nnetwork InA { site = A }\nnetwork InB { site = B }`);
    const { built } = runToEnd(explainSizing(cluster)).needed;
    expect(built.nodes.get('n4')).toMatchObject({ values: { site: { name: 'B' } }, remoteNetworks: ['ina'] });
  });

  it('adds nodes to both sites alike, also if one has more racks', () => {
    const racks = 'site A\nsite B\nrack A1 { site = A }\nrack A2 { site = A }\nrack B1 { site = B }';
    const cluster = clusterOf(design(['rack = A1', 'rack = A2', 'rack = B1', 'rack = B1'], [28, 28, 28, 28], racks));
    const { built } = runToEnd(explainSizing(cluster, { growth: 20 })).needed;
    expect(nodesByLocation(built, 'site').map(({ count }) => count)).toEqual([4, 4]);
  });

  it.each([
    [undefined, 0],
    [['node'], 2],
  ] as const)('counts more virtual machines for the kinds %s', (kinds, more) => {
    const design = designOf(stretched([24, 24, 24, 24]));
    expect(runToEnd(findCapacity(design, capacityRequest(design.cluster, { kinds }))).more).toBe(more);
  });
});

describe('a failure that is not tested', () => {
  const disks = ['P', 'Q'].map(
    (name) =>
      `storage ${name}\ndisk D${name} { storage = ${name}  shared_volume = true  volume "C:\\ClusterStorage\\${name}" }`,
  );
  const withoutFiles = design(['', ''], [8], disks.join('\n'));

  it.each<readonly [string, SizingChoices, string]>([
    [unlocated('site'), {}, 'With them, the design survives any one node.'],
    [withoutFiles, { kinds: ['node', 'storage'] }, 'With them, the design survives any one node.'],
    [withoutFiles, { kinds: ['storage'] }, 'With them, the design is not tested for the loss of any one storage.'],
  ])('is not called survived (%#)', (text, choices, sentence) => {
    const cluster = clusterOf(text);
    expect(sizingVerdict(cluster, runToEnd(explainSizing(cluster, choices)))).toMatchObject({ mark: 'amber', sentence });
  }); // prettier-ignore

  it('keeps nodes from being written while one names no site', () => {
    const read = designOf(unlocated('site'));
    const { needed } = runToEnd(explainSizing(read.cluster));
    expect(runToEnd(useNodes(read, needed))).toEqual({ refused: 'N4 names no site. Set site.' });
  });
});

describe('the headline', () => {
  it('names the devices without which no number of nodes is enough', () => {
    const text = design(['devices = ["GPU"]', '', ''], [8], '', 'assigned_devices = ["GPU"]');
    expect(describeNeed(clusterOf(text), runToEnd(explainSizing(clusterOf(text))))).toMatch(
      /enough without more devices \(GPU\)$/,
    );
  });
});

describe('the remarks on an answer', () => {
  const small = Array.from({ length: 16 }, () => 6);
  const apart = 'affinity_rule Apart { kind = different_node  groups = [V1, V2, V3] }';
  const enforced = (text: string): string => text.replace('quorum', 'cluster_enforced_anti_affinity = true  quorum');
  const busy = design(['cores = 4', 'cores = 4'], [2, 2, 2, 2], '', 'processors = 8');

  it.each<readonly [string, string, SizingChoices, readonly RegExp[]]>([
    ['nothing if all are alike', smallDesign(3, ['24', '24', '24']), {}, []],
    ['a priority', design(['', '', ''], [44, ...small]), {}, [/^With priority = high for V1, 4 nodes would do, but a failover could then stop VMs of lower priority to free memory\.$/]],
    ['one virtual machine', design(['', '', ''], [44, ...small]).replace('V1 {', 'V1 { priority = high '), {}, [/^With these nodes, a failover stops VMs of lower priority/, /^Without V1 \(44 GB\), 3 nodes would do\.$/]],
    ['one that no node holds', design(['', ''], [70, 8]), {}, [/^Without V1 \(70 GB\), 2 nodes/]],
    ['an affinity rule', enforced(design(['', '', '', ''], [4, 4, 4], apart)), {}, [/^Without the affinity rule Apart, 2 nodes/]],
    ['a class', enforced(design(['', '', '', ''], [4, 4, 4])).replaceAll('{ virtual', '{ anti_affinity_class_names = ["DC"]  virtual'), {}, [/^Without the anti-affinity class DC, 2 nodes/]],
    ['the sites', stretched([24, 24, 24, 24]), {}, [/^If no site could fail, 3 nodes/]],
    ['the default resiliency', pooled(['', '', '']), {}, [/two_way_mirror, 2 nodes would do, but/]],
    ['a resiliency that allows no more nodes', pooled(['', ''], 'size = 40TB  resiliency = nested_two_way_mirror'), {}, [/^With volumes no larger than they need to be, 2 nodes/]],
    ['empty space in volumes', pooled(['', '', ''], 'size = 50TB'), {}, [/^With volumes no larger than they need to be, 3 nodes/]],
    ['the nodes that more drives avoid', pooled(['', '', ''], 'size = 10TB'), {}, [/^Without more drives in each node, you need 5 nodes\.$/]],
    ['no smaller reserve', design(['', ''], [28, 28]), { reserve: 10 * sizeUnits.GB }, []],
    ['a small reserve', design(['', ''], [30, 30]), {}, [/^With the recommended memory_reserve of 6 GB, you need 3 nodes/]],
    ['no reserve that is chosen', design(['', ''], [30, 30]), { reserve: 2 * sizeUnits.GB }, []],
  ])('name %s', (_, text, choices, expected) => {
    const cluster = clusterOf(text);
    const sizing = runToEnd(explainSizing(cluster, choices));
    expect(remarksOf(withChosenAnswer(cluster, sizing, sizing.needed))).toEqual(expected.map((one): unknown => expect.stringMatching(one)));
  }); // prettier-ignore

  it.each([
    ['', 3],
    ['processors_per_core = 8', undefined],
    ['processor_ratio = 8', undefined],
  ])('count the nodes with the usual ratio for "%s": %s', (setting, count) => {
    const cluster = clusterOf(busy.replace('quorum', `${setting}  quorum`));
    expect(runToEnd(explainSizing(cluster)).remarks.usualRatio?.count).toBe(count);
  });
});

describe('new nodes', () => {
  it.each([
    [32, 16],
    [33, 20],
  ])('with growth run a virtual machine of %i processors on %i cores', (processors, cores) => {
    const cluster = clusterOf(design(['', ''], [8], '', `processors = ${processors}`));
    expect(runToEnd(newNodesNeeded(cluster, { growth: 30 }, 64 * sizeUnits.GB)).node.cores).toBe(cores);
  });

  it.each<readonly [string, SizingChoices, ratio: number]>([
    ['', { cores: 16 }, 2],
    ['', { cores: 16, processors: 16 }, 4],
    ['', { cores: 16, perCore: 3 }, 1.5],
    ['processor_ratio = 5', { cores: 16 }, 5],
    ['processor_ratio = 5  processors_per_core = 3', { cores: 16 }, 1.5],
    ['processors_per_core = 3', { cores: 16, perCore: 6 }, 3],
  ])('keep the recommended reserve, and in a design with "%s" and %o have the ratio %d', (setting, choices, ratio) => {
    const cluster = clusterOf(design(['', ''], [8]).replace('quorum', `${setting}  quorum`));
    expect(sizingRequest(cluster, { ...choices, isNew: true })).toMatchObject({
      ratio,
      node: { reserve: 6 * sizeUnits.GB },
    });
  });
});

it.each([
  [
    design(['', ''], [24, 24], '', 'possible_owners = [N1, N2]'),
    ['node'],
    'Without possible_owners in V1 and V2, 3 nodes would do.',
  ],
  [
    design(
      ['site = A', 'site = B'],
      [24, 24],
      'site A\nsite B\naffinity_rule Apart { kind = different_fault_domain  groups = [V1, V2] }',
    ),
    ['node', 'site'],
    'Without the affinity rule Apart, 4 nodes in all would do.',
  ],
] as const)('if no number of nodes is enough, the setting is named: %#', (text, kinds, remark) => {
  const sizing = runToEnd(
    explainSizing(clusterOf(text), { growth: 50, kinds, memory: 64 * sizeUnits.GB, isNew: true }),
  );
  expect(sizing.needed.count).toBeUndefined();
  expect(remarksOf(sizing)).toContain(remark);
});
