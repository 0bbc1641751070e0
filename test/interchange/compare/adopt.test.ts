import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { blocksSimulation } from '../../../src/checks/codes';
import { applyEdits } from '../../../src/checks/fix';
import { compareSettings, designSide, importedSide, type ComparedSide } from '../../../src/interchange/compare';
import { importBlocks } from '../../../src/interchange/import';
import { designOf } from '../../support/design';
import { collected, fileOf, group, machine, machineResources } from '../import/collected';

const design = `cluster "C" { version = "2022"  quorum { witness = "\\\\FS\\Witness" } }
network "LAN" { subnet = "10.0.0.0/24" }
node "HV01" { memory = 64GB }
node "HV02" { memory = 64GB }
storage "SAN" { }
disk "CSV1" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" { } }
# The database
group "SQL" {
  owner            = HV01 # for now
  preferred_owners = [HV01, HV02]
  virtual_machine "SQL" { memory = 4GB  vhd "C:\\ClusterStorage\\Volume1\\os.vhdx" { size = 40GB } }
}
`;

/** The design after the edits that a comparison offers, one after another. */
function adopted(text: string, other: ComparedSide, most = 20): string {
  const { cluster, documents } = designOf(text);
  const { differences, state } = compareSettings(designSide(cluster), other);
  const edit = [...differences, ...state].find(({ adoption }) => adoption)?.adoption;
  const [document] = documents;
  return edit && document && most > 0 ? adopted(applyEdits(document, [edit]), other, most - 1) : text;
}

describe('adopting a value of the other cluster', () => {
  it.each<readonly [what: string, from: string, to: string]>([
    ['a number', 'memory = 64GB', 'memory = 32GB'],
    ['a new attribute', 'owner            = HV01', 'owner            = HV01\n  priority         = high'],
    ['a list', '[HV01, HV02]', '[HV02, HV01]'],
    ['an attribute that is gone', '  preferred_owners = [HV01, HV02]\n', ''],
    ['the owner at the moment', '= HV01 #', '= HV02 #'],
    ['the witness', 'FS\\Witness', 'FS2\\Witness'],
    ['a new node', 'storage "SAN"', 'node "HV03" { memory = 64GB }\nstorage "SAN"'],
    ['a new disk on other storage', 'disk "CSV1"', 'disk "CSV2" { storage = SAN  size = 1TB }\ndisk "CSV1"'],
    ['a disk file', '40GB } }', '40GB }  vhd "C:\\ClusterStorage\\Volume1\\data.vhdx" { size = 1GB } }'],
    ['a new group', '# The database', 'group "WEB" {\n  owner = HV02\n  virtual_machine "WEB" { memory = 1GB }\n}\n# The database'],
  ])('changes only the text for %s', (_, from, to) => {
    const changed = design.replace(from, to);
    expect(changed).not.toBe(design);
    const other = designSide(designOf(changed).cluster);
    const result = adopted(design, other);
    const { differences, state } = compareSettings(designSide(designOf(result).cluster), other);
    expect([differences, state]).toEqual([[], []]);
    expect(result).toContain('# The database');
    expect(result).toContain('# for now');
  }); // prettier-ignore

  const machines = 'defaults {\n  virtual_machine { offline_action = shut_down }\n}\n';
  it.each<readonly [where: string, own: string, others: string, from: string, to: string]>([
    ['the design, for a setting', machines, '', '', ''],
    ['the design, for a new group', machines, '', '# The database', 'group "WEB" {\n  virtual_machine "WEB" { memory = 1GB  vhd "C:\\w.vhdx" }\n}\n# The database'],
    ['the other one, for a new group', '', machines, '# The database', 'group "WEB" { virtual_machine "WEB" { memory = 1GB } }\n# The database'],
    ['both, for a new group', machines, machines.replace('shut_down', 'turn_off'), '# The database', 'group "WEB" { virtual_machine "WEB" { memory = 1GB } }\n# The database'],
    ['the design, for a list', 'defaults { group { anti_affinity_class_names = ["X"] } }\n', '', '', ''],
    ['the design, for possible owners', 'defaults { virtual_machine { possible_owners = [HV01] } }\n', '', '', ''],
  ])('respects defaults in %s', (_, own, others, from, to) => {
    const other = designSide(designOf(others + design.replace(from, to)).cluster);
    const result = adopted(own + design, other);
    const { differences } = compareSettings(designSide(designOf(result).cluster), other);
    expect(differences).toEqual([]);
    expect(checkDesign(designOf(result)).filter(({ code }) => code.startsWith('language/'))).toEqual([]);
  }); // prettier-ignore

  it('uses the names of the design for renamed elements', () => {
    const real = design
      .replace('"LAN"', '"Cluster Network 1"')
      .replace('# The', 'group "FS" { ip_address "IP" { network = "Cluster Network 1" } }\n# The');
    const result = adopted(design, designSide(designOf(real).cluster));
    expect(result).toContain('ip_address "IP" { network = LAN }');
  });

  it('uses the paths of the design for files on a volume in another folder', () => {
    const real = design
      .replaceAll('Volume1', 'Volume9')
      .replace('40GB } }', '40GB }  vhd "C:\\ClusterStorage\\Volume9\\data.vhdx" { size = 1GB } }');
    const { cluster } = designOf(real);
    const { differences } = compareSettings(designSide(designOf(design).cluster), designSide(cluster));
    const added = differences.find(({ adoption, setting }) => adoption && setting === undefined);
    expect(added?.adoption?.newText).toContain('C:\\ClusterStorage\\Volume1\\data.vhdx');
  });

  it('makes a design that has no difference from an import', () => {
    const tables = collected({
      Groups: [group('SQL', { Priority: 3000 }), group('WEB')],
      Resources: [...machineResources('SQL'), ...machineResources('WEB')],
      VMs: [machine('SQL'), machine('WEB')],
    });
    const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
    const files = [fileOf('cluster.json', JSON.stringify(tables))];
    const real = importedSide(importBlocks(files, { decode, cluster: undefined, hosts: undefined }));
    const result = designOf(adopted(design, real));
    expect(checkDesign(result).filter(({ code }) => blocksSimulation(code))).toEqual([]);
    const { differences } = compareSettings(designSide(result.cluster), real);
    expect(
      differences
        .filter(({ verdict }) => verdict === 'different' || verdict === 'only_b')
        .map(({ subject, setting }) => `${setting ?? ''} of ${subject.name}`),
    ).toEqual(['name of C', 'name of CSV1']);
  });
});
