import { describe, expect, it } from 'vitest';
import { commentsOf, disks, fabric, findingOf, findingsOf, fixed, goodGroup } from '../support';

interface Row {
  readonly code: string;
  readonly what: string;
  readonly before: string;
  readonly after: string;
  /** Start of the fix's title, if it is not the preferred one. */
  readonly title?: string;
}

const vm1 = goodGroup('VM1', 'LUN1', 'F:');
const nodes = (count: number): string =>
  Array.from({ length: count }, (_, index) => `node N${String(index + 1)} { memory = 1GB }\n`).join('');
const cluster = (inner: string): string => `cluster C {\n  version = "2008" # old\n${inner}}\n`;
const witness = 'storage S { }\ndisk Big { storage = S }\ndisk Small { storage = S  size = 1GB }\n';

const rows: readonly Row[] = [
  {
    code: 'node/hyper-v-role-missing',
    what: 'adds the role to the list',
    before: `${fabric.replace('HV-02 { memory = 32GB', 'HV-02 { memory = 32GB  features = [failover_clustering]')}${disks}${vm1}`,
    after: `${fabric.replace('HV-02 { memory = 32GB', 'HV-02 { memory = 32GB  features = [failover_clustering, hyper_v]')}${disks}${vm1}`,
  },
  {
    code: 'node/update-missing',
    what: 'adds the update to an empty list',
    before: cluster('') + nodes(1) + 'node B { memory = 1GB  updates = [] } # B\n',
    after: cluster('') + nodes(1) + 'node B { memory = 1GB  updates = ["KB950050"] } # B\n',
  },
  {
    code: 'node/update-missing',
    what: 'creates a list if the list is in defaults',
    before: `${cluster('')}defaults { node { updates = ["KB1"] } }\nnode B { memory = 1GB }\n`,
    after: `${cluster('')}defaults { node { updates = ["KB1"] } }\nnode B { memory = 1GB  updates = ["KB1", "KB950050"] }\n`,
  },
  {
    code: 'node/updates-differ',
    what: 'adds the updates of the other nodes',
    title: 'Add',
    before: `${cluster('')}node A { memory = 1GB  updates = ["KB950050", "KB1", "KB2"] }\nnode B { memory = 1GB  updates = ["KB950050"] }\n`,
    after: `${cluster('')}node A { memory = 1GB  updates = ["KB950050", "KB1", "KB2"] }\nnode B { memory = 1GB  updates = ["KB950050", "KB1", "KB2"] }\n`,
  },
  {
    code: 'network/no-cluster-network',
    what: 'keeps the network available to clients',
    title: 'Allow cluster communication on L',
    before: `${fabric}network L { role = client }\n`,
    after: `${fabric}network L { role = cluster_and_client }\n`,
  },
  {
    code: 'network/role-unsupported',
    what: 'keeps the network available to clients',
    before: `${fabric}network H { role = cluster }\nnetwork L { role = client }\n`,
    after: `${fabric}network H { role = cluster }\nnetwork L { role = cluster_and_client }\n`,
  },
  {
    code: 'network/address-outside-subnet',
    what: 'selects the network that contains the address',
    title: 'Use network',
    before: `${fabric}network A { subnet = "10.0.0.0/24" }\nnetwork "B 2" { subnet = "10.1.0.0/16" }\ngroup G { ip_address I { address = "10.1.2.3"  network = A } }\n`,
    after: `${fabric}network A { subnet = "10.0.0.0/24" }\nnetwork "B 2" { subnet = "10.1.0.0/16" }\ngroup G { ip_address I { address = "10.1.2.3"  network = "B 2" } }\n`,
  },
  {
    code: 'quorum/model-unsuitable',
    what: 'uses the smallest free disk as the witness',
    title: 'Use disk',
    before: cluster('  quorum { model = node_majority } # votes\n') + nodes(4) + witness,
    after: cluster('  quorum { model = node_and_disk_majority  witness = Small } # votes\n') + nodes(4) + witness,
  },
  {
    code: 'quorum/model-unsuitable',
    what: 'adds a quorum block',
    title: 'Use disk',
    before: cluster('') + nodes(4) + witness,
    after: cluster('  quorum {\n    model   = node_and_disk_majority\n    witness = Small\n  }\n') + nodes(4) + witness,
  },
  {
    code: 'quorum/model-unsuitable',
    what: 'keeps the existing witness',
    title: 'Change the model',
    before: cluster('  quorum {\n    model   = node_majority\n    witness = "\\\\DC\\W"\n  }\n') + nodes(4) + witness,
    after:
      cluster('  quorum {\n    model   = node_and_file_share_majority\n    witness = "\\\\DC\\W"\n  }\n') +
      nodes(4) +
      witness,
  },
  {
    code: 'quorum/model-unsuitable',
    what: 'removes the witness for an odd number of nodes',
    title: 'Remove the witness',
    before:
      cluster('  quorum {\n    model   = node_and_disk_majority\n    witness = Small\n  }\n') + nodes(3) + witness,
    after: cluster('  quorum {\n    model   = node_majority\n  }\n') + nodes(3) + witness,
  },
  {
    code: 'quorum/witness-missing',
    what: 'offers a free disk',
    title: 'Use disk Small',
    before: cluster('  quorum {\n    model = node_and_disk_majority\n  }\n') + nodes(2) + witness,
    after: cluster('  quorum {\n    model = node_and_disk_majority\n    witness = Small\n  }\n') + nodes(2) + witness,
  },
  {
    code: 'quorum/witness-unsuitable',
    what: 'enlarges the disk',
    title: 'Enlarge',
    before: cluster('  quorum { witness = W }\n') + nodes(2) + 'storage S { }\ndisk W { storage = S  size = 1MB }\n',
    after: cluster('  quorum { witness = W }\n') + nodes(2) + 'storage S { }\ndisk W { storage = S  size = 512MB }\n',
  },
  {
    code: 'quorum/witness-unsuitable',
    what: 'changes the model to fit the witness',
    title: 'Change the model',
    before: cluster('  quorum { model = node_and_disk_majority  witness = "\\\\DC\\W" }\n') + nodes(2),
    after: cluster('  quorum { model = node_and_file_share_majority  witness = "\\\\DC\\W" }\n') + nodes(2),
  },
];

describe('fixes of nodes, networks and quorum', () => {
  it.each(rows.map((row) => [`${row.code}: ${row.what}`, row] as const))('%s', (_, { code, before, after, title }) => {
    const { document, finding } = findingOf(before, code);
    const fix = finding.fixes.find((one) => (title === undefined ? one.preferred : one.title.startsWith(title)));
    expect(fix, finding.fixes.map((one) => one.title).join('; ')).toBeDefined();
    const text = fix ? fixed(document, fix) : '';
    expect(text).toBe(after);
    expect(commentsOf(text)).toEqual(commentsOf(before));
    const errors = (design: string): readonly string[] =>
      findingsOf(design)
        .findings.filter(({ severity }) => severity === 'error')
        .map((one) => one.code);
    expect(findingsOf(text).findings.map((one) => one.code)).not.toContain(code);
    expect(errors(text).filter((one) => !errors(before).includes(one))).toEqual([]);
  });
});
