import { describe, expect, it } from 'vitest';
import { explainSizing } from '../../src/analysis/capacity/sizing';
import { nodeAssumptions } from '../../src/presentation/capacity/assumptions';
import { remarksOf } from '../../src/presentation/capacity/remarks';
import { capacitySummary, sizingVerdict } from '../../src/presentation/capacity/verdict';
import { runToEnd } from '../../src/util/slices';
import { clusterOf } from '../support/design';

function answerFor(blocks: string) {
  const cluster = clusterOf(String.raw`cluster C { version = "2022"  growth = 30  quorum { witness = "\\FS\W" } }
node A { memory = 64GB  cores = 8 }
node B { memory = 64GB  cores = 8 }
${blocks}`);
  const sizing = runToEnd(explainSizing(cluster));
  const { needed } = sizing;
  const notes = [...remarksOf(sizing), ...nodeAssumptions(cluster, needed).map(({ text }) => text)];
  return { ...sizingVerdict(cluster, sizing), notes, brief: runToEnd(capacitySummary(cluster)).title };
}

const machine = (name: string, inner: string): string =>
  `group ${name} { virtual_machine ${name} { memory = 1GB  processors = 1  ${inner} } }\n`;

describe('the storage that is needed with 30% growth', () => {
  const volume = (size: string): string =>
    `storage SAN\ndisk D { storage = SAN  size = ${size}  shared_volume = true  volume "C:\\ClusterStorage\\D" }\n`;
  const sized = machine('V', String.raw`vhd "C:\ClusterStorage\D\v.vhdx" { size = 99GB }`);
  const unsized = machine('W', String.raw`vhd "C:\ClusterStorage\D\w.vhdx"`);
  const passthrough = (size: string): string =>
    `storage SAN\ndisk P { storage = SAN  ${size} }\n${machine('X', 'passthrough_disk P')}`;
  const second = String.raw`disk E { storage = SAN  size = 163GB  shared_volume = true  volume "C:\ClusterStorage\E" }
${machine('Y', String.raw`vhd "C:\ClusterStorage\E\y.vhdx" { size = 99GB }`)}`;
  const partly = ['Storage is not fully counted for W.'];

  it.each<readonly [what: string, blocks: string, title: RegExp, state: string, notes: readonly string[]]>([
    [
      'a full volume',
      volume('100GB') + sized,
      /needs 163 GB of storage$/,
      'pending',
      ['To have space for the growth, D needs 163 GB.'],
    ],
    ['that advice, followed', volume('163GB') + sized, /needs 163 GB of storage$/, 'online', []],
    [
      'a larger volume',
      volume('1TB') + sized,
      /needs 163 GB/,
      'online',
      ['As the volumes are declared, they take 1 TB.'],
    ],
    ['two volumes, each of whole GB', volume('163GB') + sized + second, /needs 326 GB of storage$/, 'online', []],
    ['files without sizes', volume('100GB') + unsized, /are enough$/, 'online', partly],
    ['some files without sizes', volume('165GB') + sized + unsized, /needs at least 165 GB/, 'online', partly],
    ['a VM without disks', volume('163GB') + sized + machine('W', ''), /needs at least 163 GB/, 'online', partly],
    [
      'a pass-through disk',
      passthrough('size = 500GB'),
      /needs 650 GB of storage$/,
      'pending',
      ['To have space for the growth, P needs 650 GB.'],
    ],
    ['one without a size', passthrough(''), /are enough$/, 'online', ['No storage is counted for disk P.']],
  ])('for %s', (_, blocks, title, state, notes) => {
    expect(answerFor(blocks)).toMatchObject({ title: expect.stringMatching(title) as string, state, notes });
  });
});

describe('a role beside the virtual machines', () => {
  const unknown = (name: string): string =>
    `Their size is not calculated: the design does not know the load of ${name}.`;
  const [unsized, enough] = ['Needs 2 nodes, size not calculated', '2 nodes are enough with growth'];
  const survives = 'With them, the design survives any one node.';

  it.each([
    ['resource R { type = "SQL Server" }', unknown('SQL Server'), unsized],
    ['generic_service R', unknown('Role'), unsized],
    ['file_server R', unknown('Role'), unsized],
    ['state = offline  generic_service R', survives, enough],
    ['resource R { type = "Virtual Machine Replication Broker" }', survives, enough],
  ])('with %s', (inner, detail, brief) => {
    expect(answerFor(`${machine('V', '')}group Role { ${inner} }`)).toMatchObject({ detail, brief });
  });
});
