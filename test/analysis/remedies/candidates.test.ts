import { expect, it } from 'vitest';
import { faultKinds } from '../../../src/model/kinds';
import { checkInTurn } from '../../../src/presentation/remedies/checks';
import type { OfferSearch } from '../../../src/presentation/remedies/offers';
import { pageRemedies } from '../../../src/presentation/remedies/pages';
import { designOf } from '../../support/design';
import { type FoundRemedy, keptApart, remediesIn, remediesOfScenario } from '../../support/remedies';
import { sampleOf } from '../../support/sample';

interface Parts {
  readonly cluster?: string;
  readonly a?: string;
  readonly b?: string;
  readonly machine?: string;
  readonly more?: string;
}

const witness = 'quorum { witness = "account" }';

function twoNodes({ cluster = witness, a = '', b = '', machine = 'memory = 8GB', more = '' }: Parts): string {
  return `cluster C { version = "2025"  ${cluster} }
node A { memory = 64GB  ${a} }
node B { memory = 64GB  ${b} }
group V { owner = A  virtual_machine V { ${machine} } }
${more}`;
}

/** Ends the search at its first result. */
function firstRemedyIn(search: OfferSearch): FoundRemedy | undefined {
  for (const { found } of checkInTurn(search)) {
    if (found) return { ...found.view, text: found.files[0]?.text ?? '' };
  }
  return undefined;
}

const onDisk = 'memory = 8GB  vhd "F:/v.vhdx"';
const tolerance = { page: 'tolerance', failures: 1, kinds: faultKinds } as const;

it.each(
  sampleOf<readonly [title: string, parts: Parts]>([
    ['Use a file share witness on another server', { cluster: '' }],
    [
      'Move the witness to the cloud',
      {
        cluster: 'must_survive = [site]  witness_site = East  quorum { witness = "//FS/W" }',
        a: 'site = East',
        b: 'site = West',
        machine: onDisk,
        more: 'site East  site West  site Third  storage S { site = Third  mttr = 1h }\nstorage T { site = West }\ndisk D { storage = S  volume "F:"  replica T }',
      },
    ],
    ['Set virtual_tpm of V to shared', { machine: 'memory = 8GB  generation = 2  virtual_tpm = local' }],
    [
      'Add node C with 64 GB and 16 cores',
      { a: 'processors = 32', b: 'processors = 8', machine: 'memory = 8GB  processors = 16' },
    ],
    [
      'Set processors of V to 8',
      { a: 'processors = 8', b: 'processors = 8', machine: 'memory = 8GB  processors = 16' },
    ],
    ['Install a spare GPU in B', { a: 'devices = ["GPU"]', machine: 'memory = 8GB  assigned_devices = ["GPU"]' }],
    ['Connect B to S', { machine: onDisk, more: 'storage S { nodes = [A] }  disk D { storage = S  volume "F:" }' }],
    [
      'Add an IP address in West to Web',
      {
        a: 'networks = [East, Link]',
        b: 'networks = [West, Link]',
        more: `network East  network West  network Link { role = cluster }
group Web { owner = A  ip_address IP { network = East }  network_name Name { depends_on = IP } }`,
      },
    ],
    [
      'Allow B to own V, and allow A to own W, and give all nodes 96 GB',
      {
        machine: 'memory = 40GB  possible_owners = [A]',
        more: 'group W { owner = B  virtual_machine W { memory = 40GB  possible_owners = [B] } }',
      },
    ],
  ]),
)('the first remedy for a design that does not survive is "%s"', (title, parts) => {
  expect(firstRemedyIn(pageRemedies(designOf(twoNodes(parts)), tolerance))).toMatchObject({ title, passes: true });
});

it('offers processor compatibility for a plan whose virtual machine cannot move', () => {
  const text = twoNodes({ a: 'processor_generation = "Ice Lake"', b: 'processor_generation = "Skylake"' });
  const first = firstRemedyIn(pageRemedies(designOf(text), { page: 'maintenance', order: undefined }));
  expect(first).toMatchObject({ title: 'Set processor_compatibility for V', passes: true });
});

it.each([
  ['iscsi', ['Give A and B a second path to S, through S2']],
  ['fibre_channel', []],
])('for the only path to a storage of the kind %s, it offers %j', (kind, titles) => {
  const more = `switch S1  switch S2  network LAN  network SAN { role = none }
defaults { node {
  adapter N1 { switch = S1  networks = [SAN] }
  adapter N2 { switch = S1  networks = [LAN] }
  adapter N3 { switch = S2  networks = [LAN] }
} }
storage S { kind = ${kind}  networks = [SAN] }  disk D { storage = S  volume "F:" }`;
  const text = twoNodes({ cluster: `${witness}  must_survive = [switch]`, machine: onDisk, more });
  const remedies = remediesIn(pageRemedies(designOf(text), tolerance));
  expect(remedies).toMatchObject(titles.map((title) => ({ title, passes: true })));
});

it.each([
  ['a green design', twoNodes({})],
  [
    'a requirement that only its removal would meet',
    twoNodes({
      cluster: `${witness}  must_survive = [storage]`,
      machine: onDisk,
      more: 'storage S  disk D { storage = S  volume "F:" }',
    }),
  ],
  [
    'more than 1,000 virtual machines',
    keptApart +
      Array.from({ length: 999 }, (_, at) => `virtual_machine M${at} { memory = 1GB  state = off }`).join('\n'),
  ],
])('offers nothing for %s', (_, text) => {
  expect(remediesIn(pageRemedies(designOf(text), tolerance))).toEqual([]);
});

it('states the third site of a witness before Windows Server 2016', () => {
  const text = twoNodes({
    cluster: 'must_survive = [site]  witness_site = East  quorum { witness = "//FS/W" }',
    a: 'site = East',
    b: 'site = West',
    more: 'site East\nsite West\nstorage S { mirrored = true }',
  });
  const first = firstRemedyIn(pageRemedies(designOf(text.replace('2025', '2012R2')), tolerance));
  expect(first?.text).toContain('witness_site = Elsewhere');
});

it('offers a role for a virtual machine that a drain leaves behind', () => {
  const more = `storage S\ndisk D { storage = S  shared_volume = true  volume "C:/ClusterStorage/D" }
virtual_machine Till { host = A  memory = 1GB  vhd "C:/ClusterStorage/D/t.vhdx" }`;
  const first = firstRemedyIn(pageRemedies(designOf(twoNodes({ more })), { page: 'maintenance', order: undefined }));
  expect(first).toMatchObject({ title: 'Make Till highly available', passes: true });
});

it('breaks no expectation that holds', { tags: 'slow' }, () => {
  const withLine = (line: string) => remediesOfScenario(`${keptApart}scenario S {\n at 0s fail node A\n ${line}\n}`);
  expect(withLine('')).not.toEqual([]);
  expect(withLine('expect WEB1 owned by A')).toEqual([]);
});

it('names the price of a third node for a pool without volumes', () => {
  const more =
    'storage S { kind = storage_spaces_direct }\nscenario S { at 0s fail node A  at 1m fail drive on node B }';
  expect(remediesOfScenario(twoNodes({ more }))[0]?.remark).toContain('must be created again');
});
