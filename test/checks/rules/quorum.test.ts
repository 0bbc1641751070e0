import { testPlaces, type Row } from './places';
import { goodGroup } from '../support';

const nodes = (count: number, lines: readonly string[] = []): string =>
  Array.from(
    { length: count },
    (_, index) => `node N${String(index + 1)} { memory = 32GB${lines[index] ?? ''} }\n`,
  ).join('');
const design = (version: string, quorum: string, count: number, rest = ''): string =>
  `cluster C { version = "${version}"  tolerates = 0\n  ${quorum}\n}\n${nodes(count)}${rest}`;
const san = 'storage SAN1 { }\n';
const witness = `${san}disk W { storage = SAN1  size = 1GB }\n`;
const share = 'witness = "\\\\DC\\W"';
const unsuitable = 'quorum/model-unsuitable';
const missing = 'quorum/witness-missing';
const wrong = 'quorum/witness-unsuitable';
const only = 'quorum/disk-only';
const even = 'quorum/even-votes';
const inSites = (version: string, quorum: string, rest: string): string =>
  `cluster C { version = "${version}"  tolerates = 0\n  ${quorum}\n}\nsite E { }\nsite W { }\n${nodes(4, ['  site = E', '  site = E', '  site = W', '  site = W'])}${rest}`;
const vm1 = goodGroup('VM1', 'LUN1', 'F:').replace('HV-01', 'N1');

const rows: readonly Row[] = [
  ...['Q:\\Quorum', 'none', 'Quorum', '\\\\NAS'].map((text) => ({
    code: wrong,
    what: `${text} as a witness`,
    text: design('2022', `quorum { witness = «"${text}"» }`, 2),
  })),
  {
    code: wrong,
    what: 'a cloud witness before 2016',
    text: design('2012R2', 'quorum { witness = «"account"» }', 2),
    says: [['has no vote', '2016']],
  },
  {
    code: wrong,
    what: 'an account that is written like a share with slashes',
    text: design('2022', 'quorum { model = node_and_cloud_majority  witness = «"//account.example"» }', 2),
  },
  { code: unsuitable, what: 'an odd number of nodes', text: design('2008', 'quorum { model = node_majority }', 5) },
  {
    code: unsuitable,
    what: 'an even number and no witness',
    text: design('2008', 'quorum { model = «node_majority» }', 6),
    says: [
      'The cluster has 6 nodes and no witness: it survives only 2 node failures at once. A partition into two halves stops both. With a witness it keeps quorum after 3 node failures at once.',
    ],
  },
  {
    code: unsuitable,
    what: 'the default model',
    text: `«cluster C» { version = "2008" }\n${nodes(2)}`,
    says: ['survives no node failure'],
  },
  {
    code: unsuitable,
    what: 'an odd number and a witness',
    text: design('2008', `quorum { model = «node_and_disk_majority»  witness = W }`, 3, witness),
    says: ['Both keep quorum after 1 node failure.'],
  },
  {
    code: unsuitable,
    what: 'an even number and a witness',
    text: design('2008', `quorum { witness = W }`, 4, witness),
  },
  { code: unsuitable, what: 'one node', text: design('2008', 'quorum { model = node_majority }', 1) },
  {
    code: unsuitable,
    what: 'two and four nodes with dynamic quorum',
    text: design('2022', 'quorum { model = «node_majority» }', 4),
    says: ['With a witness'],
  },
  {
    code: unsuitable,
    what: 'three nodes with dynamic quorum',
    text: design('2022', 'quorum { model = «node_majority» }', 3),
    says: ['With a witness it keeps quorum after any two node failures, one after the other.'],
  },
  {
    code: unsuitable,
    what: 'three nodes of a release in which the witness always votes',
    text: design('2012', 'quorum { model = node_majority }', 3),
  },
  {
    code: unsuitable,
    what: 'three nodes in two sites, of which a witness saves only one',
    text: inSites('2022', 'quorum { model = «node_majority» }', '').replace(/node N4.*\n/, ''),
    says: ['a second node failure'],
  },
  {
    code: unsuitable,
    what: 'six nodes with dynamic quorum',
    text: design('2022', 'quorum { model = node_majority }', 6),
  },
  {
    code: unsuitable,
    what: 'three nodes with a witness',
    text: design('2022', `quorum { model = node_and_file_share_majority  ${share} }`, 3),
  },
  {
    code: unsuitable,
    what: 'six nodes with fixed votes',
    text: design('2022', 'dynamic_quorum = false  quorum { model = «node_majority» }', 6),
  },
  {
    code: unsuitable,
    what: 'a disk witness in one of two sites',
    text: inSites(
      '2008',
      'quorum { model = «node_and_disk_majority»  witness = W2 }',
      `${san}disk W2 { storage = SAN1 }\n`,
    ),
    says: ['2 sites'],
  },
  {
    code: unsuitable,
    what: 'one declared site, and nodes without a site',
    text: inSites(
      '2008',
      'quorum { model = node_and_disk_majority  witness = W2 }',
      `${san}disk W2 { storage = SAN1 }\n`,
    ).replaceAll('site = W', ''),
  },
  {
    code: unsuitable,
    what: 'a file share witness for two sites',
    text: inSites('2022', `quorum { model = node_and_file_share_majority  ${share} }`, ''),
  },
  {
    code: unsuitable,
    what: 'not for removed votes, which have a rule of their own',
    text: `cluster C { version = "2008R2"  quorum { model = node_majority } }\n${nodes(4, ['  node_weight = 0'])}`,
  },
  {
    code: unsuitable,
    what: 'not if the release does not have the model, or a node has a syntax error',
    text: design('2008', 'quorum { model = node_and_cloud_majority  witness = "w" }', 3),
    besides: 'version/not-available',
  },
  {
    code: 'guest/witness-missing',
    what: 'for guest clusters, guest/witness-missing is reported instead',
    text: `${design('2008', 'quorum { model = node_majority }', 3, `${san}disk LUN1 { storage = SAN1  volume "F:" }\ndisk LUN2 { storage = SAN1  volume "G:" }\n`)}${vm1}${goodGroup('VM2', 'LUN2', 'G:').replace('HV-01', 'N2')}guest_cluster G { members = [VM1, VM2]  quorum { model = «node_majority» } }\n`,
  },
  {
    code: 'quorum/model-unsuitable',
    what: 'a guest cluster is named',
    text: `${design('2025', 'quorum { model = node_and_cloud_majority  witness = "account" }', 3)}${[1, 2, 3]
      .map((number) => `group V${number} { owner = N${number}  virtual_machine V${number} { memory = 1GB } }\n`)
      .join('')}guest_cluster G { members = [V1, V2, V3]  quorum { model = «node_majority» } }\n`,
    says: ['Guest cluster G has 3 nodes and no witness: a second node failure may stop it.'],
  },

  { code: missing, what: 'a model without a witness', text: design('2008', 'quorum { model = node_majority }', 3) },
  {
    code: missing,
    what: 'a model with a disk witness',
    text: design('2008', '«quorum» { model = node_and_disk_majority }', 2),
    says: ['a disk'],
  },
  {
    code: missing,
    what: 'a model with a file share witness',
    text: design('2008', '«quorum» { model = node_and_file_share_majority }', 2),
    says: ['a file share'],
  },
  {
    code: missing,
    what: 'a misspelled witness',
    text: design('2008', 'quorum { model = node_and_disk_majority  witnes = W }', 2, witness),
    besides: 'language/unknown-attribute',
  },

  {
    code: wrong,
    what: 'a suitable disk',
    text: design('2008', 'quorum { model = node_and_disk_majority  witness = W }', 2, witness),
  },
  {
    code: wrong,
    what: 'the minimum size',
    text: design('2008', 'quorum { witness = W }', 2, `${san}disk W { storage = SAN1  size = 512MB }\n`),
  },
  {
    code: wrong,
    what: 'too small',
    text: design('2008', 'quorum { witness = «W» }', 2, `${san}disk W { storage = SAN1  size = 511MB }\n`),
    says: ['512 MB'],
  },
  {
    code: wrong,
    what: 'a Cluster Shared Volume',
    text: design('2022', 'quorum { witness = «W» }', 2, `${san}disk W { storage = SAN1  shared_volume = true }\n`),
    says: ['is a Cluster Shared Volume'],
  },
  {
    code: wrong,
    what: 'a resource of a group',
    text: design('2008', 'quorum { witness = «W» }', 2, `${witness}group G { physical_disk W }\n`),
    says: ['is a resource of role G'],
  },
  {
    code: wrong,
    what: 'an unclustered disk that some nodes cannot access',
    text: design(
      '2008',
      'quorum { witness = «W» }',
      2,
      'storage SAN1 { nodes = [N1] }\ndisk W { storage = SAN1  clustered = false }\n',
    ),
    says: ['is not in the cluster and is not accessible from N2'],
  },
  {
    code: wrong,
    what: 'a disk with a mount point',
    text: design(
      '2008',
      'quorum { witness = «W» }',
      2,
      `${san}disk W { storage = SAN1  volume "Q:" }\ndisk D { storage = SAN1  volume "Q:\\Data" }\n`,
    ),
    says: ['has a mount point'],
  },
  {
    code: wrong,
    what: 'a file share on a virtual machine of the cluster, with its short name',
    text: `${design('2008', 'quorum { model = node_and_file_share_majority  witness = «"\\\\vm1.contoso.com\\W"» }', 2, `${san}disk LUN1 { storage = SAN1  volume "F:" }\n`)}${vm1}`,
    says: ['The witness \\\\vm1.contoso.com\\W of C depends on the cluster itself: it is on VM1.'],
  },
  {
    code: wrong,
    what: 'a file share on a virtual machine of the cluster, with slashes',
    text: `${design('2008', 'quorum { witness = «"//vm1/W"» }', 2, `${san}disk LUN1 { storage = SAN1  volume "F:" }\n`)}${vm1}`,
  },
  {
    code: wrong,
    what: 'a file share outside the cluster',
    text: design('2008', `quorum { model = node_and_file_share_majority  ${share} }`, 2),
  },
  {
    code: wrong,
    what: 'a file share if the model requires a disk',
    text: design('2008', 'quorum { model = node_and_disk_majority  witness = «"\\\\DC\\W"» }', 2),
    says: ['requires a disk as its witness'],
  },
  {
    code: wrong,
    what: 'a disk if the model requires a file share',
    text: design('2008', 'quorum { model = node_and_file_share_majority  witness = «W» }', 2, witness),
    says: ['requires a file share'],
  },
  {
    code: wrong,
    what: 'a word that names no disk if the model requires a file share',
    text: design('2008', 'quorum { model = node_and_file_share_majority  witness = «true» }', 2),
    says: ['requires a file share as its witness, in quotation marks.'],
  },

  {
    code: only,
    what: 'the disk_only model',
    text: design('2008', 'quorum { model = «disk_only»  witness = W }', 2, witness),
    says: ['W is a single point of failure'],
  },
  { code: only, what: 'another model', text: design('2008', 'quorum { witness = W }', 2, witness) },

  {
    code: even,
    what: 'removed votes',
    text: `cluster C { version = "2008R2"  quorum { model = «node_majority» } }\n${nodes(3, ['', '', '  node_weight = 0'])}`,
    says: ['2 votes'],
  },
  {
    code: even,
    what: 'not if the model is already reported',
    text: design('2008', 'quorum { model = node_majority }', 4),
  },
  {
    code: even,
    what: 'not with dynamic quorum',
    text: `cluster C { version = "2022"  quorum { model = node_majority } }\n${nodes(6, ['', '', '  node_weight = 0', '  node_weight = 0'])}`,
  },
];

testPlaces(rows);
