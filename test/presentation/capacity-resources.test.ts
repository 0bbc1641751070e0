import { describe, expect, it } from 'vitest';
import { hostsNeeded } from '../../src/analysis/capacity/hosts-needed';
import { sizingRequest } from '../../src/analysis/capacity/sizing';
import { resourceRows } from '../../src/presentation/capacity/resources';
import { describeNeed } from '../../src/presentation/capacity/verdict';
import { runToEnd } from '../../src/util/slices';
import { clusterOf } from '../support/design';

function answerFor(blocks: string, node = '') {
  const cluster =
    clusterOf(String.raw`cluster C { version = "2022"  processor_ratio = 2  quorum { witness = "\\FS\W" } }
node A { memory = 64GB  ${node} }
node B { memory = 64GB  ${node} }
${blocks}`);
  const needed = runToEnd(hostsNeeded(cluster, sizingRequest(cluster, { growth: 30 })));
  const [, processors, storage] = resourceRows(needed);
  return { title: describeNeed(needed), processors: processors?.why, storage: storage?.why };
}

const machine = (name: string, inner: string): string =>
  `group ${name} { virtual_machine ${name} { memory = 1GB  ${inner} } }\n`;

describe('the storage that is needed with 30% growth', () => {
  const volume = (size: string): string =>
    `storage SAN\ndisk D { storage = SAN  size = ${size}  shared_volume = true  volume "C:\\ClusterStorage\\D" }\n`;
  const sized = machine('V', String.raw`vhd "C:\ClusterStorage\D\v.vhdx" { size = 100GB }`);
  const unsized = machine('W', String.raw`vhd "C:\ClusterStorage\D\w.vhdx"`);
  const passthrough = `storage SAN\ndisk P { storage = SAN  size = 500GB }\n${machine('X', 'passthrough_disk P')}`;

  it.each<readonly [what: string, blocks: string, title: RegExp, why: RegExp]>([
    ['a full volume', volume('100GB') + sized, /and 130 GB of storage$/, /increase the size of D to 130GB\.$/],
    ['that advice, followed', volume('130GB') + sized, /and 130 GB of storage$/, /size of the disks\.$/],
    ['files without sizes', volume('100GB') + unsized, /nodes of 64 GB$/, /^The design does not say how much storage/],
    ['some files without sizes', volume('1TB') + sized + unsized, /and at least 130 GB/, /1 virtual hard disk without/],
    [
      'a VM without disks',
      volume('1TB') + sized + machine('W', ''),
      /and at least 130 GB/,
      /Not counted: 1 VM without/,
    ],
    ['a pass-through disk', passthrough, /and 500 GB of storage$/, /Counted without growth, .*: P\.$/],
  ])('for %s', (_, blocks, title, why) => {
    const answer = answerFor(blocks);
    expect(answer.title).toMatch(title);
    expect(answer.storage).toMatch(why);
  });
});

describe('what decides the cores of each node', () => {
  const large = machine('SAP', 'processors = 48') + machine('V', 'processors = 2');
  const many = ['U', 'V', 'W', 'X', 'Y'].map((name) => machine(name, 'processors = 8')).join('');

  it.each<readonly [blocks: string, node: string, why: RegExp]>([
    [large, '', /at least 24, because SAP has 48 virtual processors, .* Otherwise 17 would do, at 4 /],
    ['', '', /no cores\. Only running VMs count here, and the design has none\.$/],
    [many, '', /at least 13, so that 1 node can run all VMs at 4 virtual processors for each core\.$/],
    [
      large,
      'cores = 24',
      /SAP has 48 virtual processors, so each node needs as many logical ones\. Growth does not add/,
    ],
    [large, 'cores = 64', /that are allowed\.$/],
    [many, 'cores = 16', /that are allowed\.$/],
  ])('case %#', (blocks, node, why) => {
    expect(answerFor(blocks, node).processors).toMatch(why);
  });
});
