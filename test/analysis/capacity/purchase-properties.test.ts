import fc from 'fast-check';
import { expect, it } from 'vitest';
import { hostsNeeded } from '../../../src/analysis/capacity/hosts-needed';
import { withUpgrade } from '../../../src/analysis/capacity/more-memory';
import { buysHardware, buysNodeHardware, type PurchaseOption } from '../../../src/analysis/capacity/options';
import { keepsAll } from '../../../src/analysis/capacity/purchase';
import { sizeCluster } from '../../../src/analysis/capacity/sizing';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { findRemedies } from '../../../src/analysis/remedies/search';
import { verificationTrial } from '../../../src/analysis/remedies/trials/verification';
import { applyOption } from '../../../src/analysis/rules/capacity/use-nodes';
import { simulationFindings } from '../../../src/analysis/rules/rules';
import { verifyRequired } from '../../../src/analysis/tolerance/required';
import type { Cluster } from '../../../src/model/cluster';
import type { Design } from '../../../src/model/design';
import { bytesPerMb, mbPerGb, memorySizesGb } from '../../../src/model/memory';
import { present } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { expectCompared } from '../../support/compared';
import { designOf, editedDesign } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';

const anyNodeGb = fc.constantFrom(32, 48, 64, 96);

const anyText = fc
  .record({
    version: fc.constantFrom('2008', '2008R2', '2012', '2012R2', '2016', '2019', '2022', '2025'),
    layout: fc.constantFrom('san', 'pool', 'sites'),
    nodesGb: fc.oneof(
      fc.array(anyNodeGb, { minLength: 2, maxLength: 4 }),
      anyNodeGb.map((gb) => [gb, gb, gb]),
    ),
    machinesGb: fc.array(fc.constantFrom(4, 8, 16, 24), { minLength: 4, maxLength: 9 }),
    growth: fc.constantFrom(0, 30),
    tier: fc.constantFrom('', 'rto = 15m', 'rto = 15m  disaster_rto = 4h'),
    hasOwners: fc.boolean(),
  })
  .map(({ version, layout, nodesGb, machinesGb, growth, tier, hasOwners }) => {
    const hasSites = layout === 'sites';
    const isPool = layout === 'pool' && version >= '2016';
    return [
      `cluster C { version = "${version}"  growth = ${growth}  quorum { model = node_and_file_share_majority  witness = "//FS/W" } }`,
      tier && `tier Gold { ${tier} }\ndefaults { group { tier = Gold } }`,
      hasSites ? 'site S0\nsite S1' : '',
      ...nodesGb.map(
        (gb, at) => `node N${at} { memory = ${gb}GB  memory_reserve = 4GB  ${hasSites ? `site = S${at % 2}` : ''} }`,
      ),
      isPool ? 'storage Pool { kind = storage_spaces_direct  drives = 4  drive_size = 1TB }' : '',
      isPool ? 'disk D { storage = Pool  size = 2TB  shared_volume = true  volume "C:/ClusterStorage/D" }' : '',
      ...machinesGb.map((gb, at) => {
        const owner = hasOwners ? `owner = N${at % nodesGb.length}` : '';
        const vhd = isPool ? `vhd "C:/ClusterStorage/D/${at}.vhdx" { size = 200GB }` : '';
        return `group V${at} { ${owner}  virtual_machine V${at} { memory = ${gb}GB  ${vhd} } }`;
      }),
    ].join('\n');
  });

function optionsOf(cluster: Cluster): readonly PurchaseOption[] {
  return runToEnd(sizeCluster(cluster)).options;
}

function hardwareOf({ nodes, storages, disks }: Cluster): string {
  return JSON.stringify([
    nodes.all.map(({ values }) => values.memory),
    storages.all.map(({ values }) => values.drives),
    disks.all.map(({ values }) => values.size),
  ]);
}

function expectEnough({ cluster }: Design, title: string): void {
  const required = { failures: undefined, kinds: undefined, ordered: false };
  expect(runToEnd(verifyRequired(new FailureSimulator(cluster), required)).counterexamples.length, title).toBe(0);
  expect(optionsOf(cluster).map(buysHardware), title).toEqual([false]);
}

function remediesOf(design: Design) {
  const trial = verificationTrial();
  const answer = runToEnd(trial.calculate(design.cluster));
  const steps = answer && !trial.passes(answer) ? [...findRemedies({ design, answer }, trial)] : [];
  return steps.flatMap(({ found }) => present(found)).map((found) => ({ ...found.remedy, changed: found.design }));
}

/** `law` returns the number of cases that it has compared. */
function checkLaw(law: (design: Design, options: readonly PurchaseOption[]) => number, atLeast: number): void {
  let compared = 0;
  const property = fc.property(anyText, (text) => {
    const design = designOf(text);
    compared += law(design, optionsOf(design.cluster));
  });
  fc.assert(property, { numRuns: propertyRuns(12) });
  expectCompared(compared, atLeast);
}

it('after an option, the design survives and capacity orders nothing more', () => {
  checkLaw((design, options) => {
    for (const option of options) {
      const used = runToEnd(applyOption(design, option));
      expect(Object.keys(used), option.title).toContain('design');
      if ('design' in used) expectEnough(used.design, option.title);
    }
    return options.filter(buysHardware).length;
  }, 4);
});

it('an option meets the targets of a role that has no memory even without a failure', () => {
  const design =
    designOf(`cluster C { version = "2008"  quorum { model = node_and_file_share_majority  witness = "//FS/W" } }
    tier Gold { rto = 15m  disaster_rto = 4h }
    defaults { group { tier = Gold }  node { memory = 32GB  memory_reserve = 4GB }  virtual_machine { memory = 4GB } }
    site S0  site S1
    node N0 { site = S0 }  node N1 { site = S1 }  node N2 { site = S0 }
    group V0 { virtual_machine V0 }  group V1 { virtual_machine V1 }  group V2 { virtual_machine V2 }
    group V3 { virtual_machine V3 { memory = 24GB } }`);
  const applied = optionsOf(design.cluster).map((option) => runToEnd(applyOption(design, option)));
  const ordersMore = applied.map((used) => 'design' in used && optionsOf(used.design.cluster).map(buysHardware));
  expect(ordersMore).toEqual([[false], [false]]);
});

it('quick fixes and remedies buy what capacity orders', () => {
  checkLaw((design, options) => {
    if (options.length === 0) return 0;
    const fixes = runToEnd(simulationFindings(design))
      .flatMap((finding) => (finding.code.startsWith('capacity/') ? finding.fixes : []))
      .map(({ title, edits }) => ({ title, changed: editedDesign(design, edits) }));
    const purchases = [...remediesOf(design), ...fixes].filter(
      ({ changed }) => hardwareOf(changed.cluster) !== hardwareOf(design.cluster),
    );
    const ordered = options.map(({ title, target }) => `${title}: ${hardwareOf(target)}`);
    for (const { title, changed } of purchases) {
      expect(ordered).toContain(`${title}: ${hardwareOf(changed.cluster)}`);
      expectEnough(changed, title);
    }
    return purchases.length;
  }, 4);
});

it('a remedy that adds nodes leaves no node overcommitted', () => {
  const design = designOf(`cluster C { version = "2019"  quorum { witness = "//FS/W" } }
defaults { node { memory = 32GB  memory_reserve = 4GB } }
site S0
site S1
node N0 { site = S0 }
node N1 { site = S1 }
${[24, 4, 24, 4].map((gb, at) => `group V${at} { owner = N${at % 2}  virtual_machine V${at} { memory = ${gb}GB } }`).join('\n')}`);
  const remedies = remediesOf(design).filter(({ series }) => series === 'node');
  expect(remedies.map(({ title }) => title)).toEqual(['Add 4 nodes']);
  for (const { title, changed } of remedies) expectEnough(changed, title);
});

it('the next smaller size is not enough', () => {
  checkLaw(({ cluster }, [option]) => {
    if (option?.kind !== 'more_memory') return 0;
    const { nodes, answer } = option;
    const smallerSizes = nodes.map(({ name, has, needs }): [string, number] => {
      const hasMb = (has?.memory ?? 0) / bytesPerMb;
      const smallerMb = memorySizesGb.map((gb) => gb * mbPerGb).filter((mb) => mb * bytesPerMb < (needs?.memory ?? 0));
      return [name.toLowerCase(), Math.max(hasMb, ...smallerMb)];
    });
    const upgrade = Object.fromEntries(smallerSizes);
    const smaller = runToEnd(hostsNeeded(cluster, { ...answer, node: { ...answer.node, own: { upgrade } } }));
    const ordersMore = optionsOf(withUpgrade(cluster, upgrade)).some(buysNodeHardware);
    expect(ordersMore || !keepsAll(smaller), option.title).toBe(true);
    return 1;
  }, 2);
});
