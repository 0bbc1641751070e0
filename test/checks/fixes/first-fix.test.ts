import { describe, expect, it } from 'vitest';
import { errorsOf, findingOf, fixed, fixText } from '../support';

const sound = String.raw`cluster C { version = "2022"  quorum { witness = "account" } }
defaults { virtual_machine { generation = 2 } }
site East
site West
network LAN { subnet = "10.0.0.0/24"  virtual_switches = ["Guests"] }
node A { memory = 64GB  site = East  cores = 8  virtual_switches = ["Guests"] }
node B { memory = 64GB  site = West  cores = 8  virtual_switches = ["Guests"] }
storage SanA { site = East  nodes = [A] }
storage SanB { site = West  nodes = [B] }
disk CSV { shared_volume = true  storage = SanA  volume "C:\ClusterStorage\Volume1"  replica SanB }
group Database { virtual_machine SQL { memory = 8GB  processors = 16  vhd "C:\ClusterStorage\Volume1\sql.vhdx" } }
group Web { owner = A  starts_after = [Database]  virtual_machine Web { memory = 4096MB  virtual_switches = ["Guests"] } }
group One { failover_threshold = 3  ip_address IP1 { address = "10.0.0.51" }  network_name N1 { depends_on = IP1 } }
group Two { ip_address IP2 { address = "10.0.0.52" }  network_name N2 { depends_on = IP2 } }
scenario S {
  at 0s stop virtual_machine SQL
  at 1m fail node A
}
`;
const startOrder = 'starts_after = [Database]  virtual_machine Web { memory = 4096MB';
const dependsOn = (name: string): string => `virtual_machine Web { memory = 4096MB  depends_on = ${name}`;

describe('the first fix', () => {
  it.each([
    ['capacity/node-overcommitted', '4096MB', '4096GB'],
    ['dependency/cross-group', 'depends_on = IP2', 'depends_on = IP1'],
    ['dependency/cross-group', startOrder, dependsOn('SQL')],
    ['dependency/unknown', startOrder, dependsOn('Database')],
    ['storage/not-shared', '  replica SanB', ''],
    ['vm/switch-missing', '["Guests"] } }', '["Gests"] } }'],
    ['vm/switch-missing', '["Guests"] }\nstorage', '["Guests2"] }\nstorage'],
    ['network/switch-missing', '"Guests"', '"Gests"'],
    ['vm/too-many-processors', 'processors = 16', 'processors = 61'],
    ['node/too-few-processors', 'cores = 8', 'cores = 8  processors = 2'],
    ['language/unknown-attribute', 'failover_threshold', 'max_failures'],
    ['language/unknown-attribute', 'subnet', 'ip'],
    ['language/syntax', 'stop virtual_machine SQL', 'turn off SQL'],
    ['language/syntax', 'fail node A', 'turn off A'],
  ])('of %s restores %j from %j', (code, right, wrong) => {
    const text = sound.replace(right, wrong);
    const { document, finding } = findingOf(text, code);
    expect(errorsOf(text).length).toBeLessThan(2);
    expect(finding.fixes[0] && fixed(document, finding.fixes[0])).toBe(sound);
  });

  it.each([
    ['capacity/node-overcommitted', sound.replace('4096MB', '640GB')],
    ['dependency/cross-group', sound.replace('processors = 16', 'depends_on = Web')],
    ['dependency/cross-group', sound.replace(startOrder, dependsOn('SQL')).replace('2022', '2012')],
  ])('of %s is no other unit or start order if that cannot be meant', (code, text) => {
    expect(findingOf(text, code).finding.fixes.filter(({ title }) => title.startsWith('Change'))).toEqual([]);
  });

  it.each([
    ['disk_witness = "quorum"', 'Change to witness, and declare disk quorum', false],
    ['file_share_witness = "files"', 'Change to witness, as a cloud witness', false],
    ['cloud_witness = "account"', 'Change to witness', true],
  ])('of %s keeps the kind of witness or says so', (line, title, preferred) => {
    const text = sound.replace('witness = "account"', line);
    expect(findingOf(text, 'language/unknown-attribute').finding.fixes[0]).toMatchObject({ title, preferred });
    expect(fixText(text).text.includes(line)).toBe(!preferred);
  });
});
