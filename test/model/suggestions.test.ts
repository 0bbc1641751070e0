import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../src/checks/check';
import { fixAll } from '../../src/checks/fix';
import { readDesign } from '../../src/model/design';
import { documentOf } from '../support/design';

const design = String.raw`cluster C { version = "2022"  same_subnet_threshold = 10  quorum { witness = "\\FS\W" } }
node A { memory = 64GB  processors = 16 }
node B { memory = 64GB  node_weight = 1 }
storage SAN { kind = iscsi }
disk D { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group G {
  owner = A
  preferred_owners = [A, B]
  failover_threshold = 2
  failover_period = 6h
  auto_failback = true
  virtual_machine V {
    memory = 4GB
    maximum_memory = 8GB
    processors = 2
    possible_owners = [A, B]
    vhd "C:\ClusterStorage\Volume1\v.vhdx"
  }
}
`;

const errorsIn = (text: string) =>
  checkDesign(readDesign([documentOf(text)])).filter(({ severity }) => severity === 'error');

describe("an administrator's word gets one error, whose fix writes the word of the language", () => {
  it.each([
    ['node A', 'host A'],
    ['storage SAN {', 'san SAN {'],
    ['disk D', 'lun D'],
    ['vhd "', 'disk "'],
    ['processors = 2', 'cores = 2'],
    ['owner = A', 'host = A'],
    ['node_weight', 'weight'],
  ])('%s, written as %s', (right, written) => {
    const text = design.replace(right, written);
    expect(errorsIn(text).map(({ message }) => message)).toEqual([expect.stringContaining('Did you mean')]);
    expect(fixAll([documentOf(text)], (code) => code.startsWith('language/unknown')).documents[0]?.text()).toBe(design);
  });

  it.each([
    ['owner = A', 'memory = 4GB', "A group has no attribute 'memory'. Put it in a virtual_machine block.", []],
    ['version = "2022"', 'witness = D', "A cluster has no attribute 'witness'. Put it in a quorum block.", []],
    [
      'processors = 2',
      'colour = 2',
      "A virtual_machine has no attribute 'colour'. 'hacluster explain virtual_machine' lists all attributes.",
      [{ title: 'Keep it as a comment', preferred: false }],
    ],
  ])('%s, replaced by %s, can only become a comment if it is not modelled', (right, written, message, fixes) => {
    expect(errorsIn(design.replace(right, written))).toMatchObject([{ message, fixes }]);
  });
});

describe('a word with a second meaning has fixes, but none is preferred', () => {
  it.each([
    'host STANDBY { memory = 64GB }',
    'pool P',
    'nas N',
    'vm W { memory = 1GB }',
    'node N { memory = 64GB  cpu = 32 }',
    'disk E { storage = SAN  shared = true }',
    'virtual_machine W { memory = 1GB  stop_action = save }',
    'server S\nbackup K { destination = S  interval = 1d  speed = 1Gbps }',
    'application P { needs = [G, V] }',
    'application P { needs = G, V }',
    'node N { memory = 64GB  features = none }',
  ])('%s', (text) => {
    const errors = errorsIn(design + text).filter(({ code }) => code.startsWith('language/'));
    expect(errors).toHaveLength(1);
    expect(new Set(errors[0]?.fixes.map(({ preferred }) => preferred))).toEqual(new Set([false]));
  });
});

describe('a number without a unit gets the likely unit first', () => {
  it.each([
    ['memory = 4GB', 'memory = 4096', 'Write 4GB'],
    ['memory = 4GB', 'memory = 1536', 'Write 1536MB'],
    ['memory = 4GB', 'memory = 16', 'Write 16GB'],
    ['memory = 64GB', 'memory = 512', 'Write 512GB'],
    ['memory = 4GB', 'memory = 4294967296', 'Write 4GB'],
    ['storage = SAN ', 'storage = SAN  size = 4096 ', 'Write 4096GB'],
    ['failover_period = 6h', 'failover_period = 6', 'Write 6h'],
  ])('%s, written as %s', (right, written, title) => {
    expect(errorsIn(design.replace(right, written)).map(({ fixes }) => fixes[0]?.title)).toEqual([title]);
  });
});

describe('the first error says what to write', () => {
  const role = (text: string): string => `group H { ${text}  virtual_machine W { memory = 1GB } }`;
  it.each([
    ['network N { role = storage }', 'none for iSCSI', 'Write none', false],
    ['network N { role = management }', 'for management', 'Write cluster_and_client', false],
    ['node N { memory = 64GB  node_weight = false }', '0 or 1', 'Write 0', true],
    ['node N { memory = 64GB  sockets = 2 }', 'cores of all sockets', 'Keep it as a comment', false],
    ['disk E { storage = SAN  letter = Q }', 'Write volume', 'Change to volume', true],
    ['disk E { storage = SAN  path = "Q:" }', 'Write volume', 'Change to volume', true],
    ['virtual_machine W { memory = 1GB  tpm = shared }', 'virtual_tpm', 'Change to virtual_tpm', true],
    [role('depends_on = G'), 'starts_after', 'Change to starts_after = [G]', false],
    [role('requires = [V]'), 'starts_after', 'Change to starts_after = [G]', false],
    [role('depends_on = V or W'), 'starts_after', undefined, undefined],
    ['scenario S { expect outage of V < 5m }', "'below'", 'Change to expect outage of V below 5m', true],
  ])('%s', (text, words, title, preferred) => {
    const [first] = errorsIn(design + text).filter(({ code }) => code.startsWith('language/'));
    expect(first?.message).toContain(words);
    expect([first?.fixes[0]?.title, first?.fixes[0]?.preferred]).toEqual([title, preferred]);
  });

  it('offers the disk with the name of an undeclared volume first', () => {
    const disks = ['Vol1', 'Vol2'].map((name) => `disk ${name} { storage = SAN  shared_volume = true }\n`);
    const [error] = errorsIn(design.replace('Volume1\\v.vhdx', 'Vol2\\v.vhdx') + disks.join(''));
    expect(error?.fixes.find(({ title }) => title.startsWith('Declare'))?.title).toMatch(/on disk Vol2$/);
  });
});
