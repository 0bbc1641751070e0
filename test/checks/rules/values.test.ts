import { describe, expect, it } from 'vitest';
import { findingsOf, fixed, offsetsOf, unmark } from '../support';

const base = String.raw`cluster Lab { version = "2025" }
node A { memory = 512GB  devices = ["GPU"] }
node B { memory = 512GB  devices = ["GPU"] }
network LAN { subnet = "10.0.0.0/24" }
storage SAN
disk CSV { storage = SAN  lun = 1  size = 4TB  shared_volume = true  volume "C:\ClusterStorage\V" }
`;

/** `vm X(…)`, `ip X(…)` and `name X(…)` are roles with one resource, and `~` is the Cluster Shared Volume. */
function expand(text: string): string {
  return text
    .replaceAll(/vm (\w+)\((.*?)\)/g, 'group $1 { virtual_machine $1 { $2 } }\n')
    .replaceAll(/ip (\w+)\((.*?)\)/g, 'group $1 { ip_address $1 { address = $2 } }\n')
    .replaceAll(/name (\w+)\((.*?)\)/g, 'group $1 { network_name $1-Name { computer_name = $2 } }\n')
    .replaceAll('~', String.raw`C:\ClusterStorage\V`);
}

/** design, with the finding marked | severity | text after its first fix */
const tables: Readonly<Record<string, string>> = {
  'value/malformed': String.raw`
    ip X(«"10.0.0.511"») | error | "10.0.0.51"
    ip X(«"10.0.0.260"») | error
    ip X(«"10.0,0.5/24"») | error | "10.0.0.5"
    ip X(«"fd00:::1"») | error
    ip X("fd00::1")
    network N { subnet = «"10.1.1/24"» } | warning | "10.1.1.0/24"
    network N { subnet = «"10.1.2.0/255.255.254.0"» } | warning | "10.1.2.0/23"
    network N { subnet = «"fd00::"» } | warning | "fd00::/64"
    name X(«"SQL PROD"») | warning | "SQL-PROD"
    name X(«"SQL\PROD"») | warning | "SQL"
    name X(«"ABCDEFGHIJKLMNOP"») | warning | "ABCDEFGHIJKLMNO"
    name X(«"123"») | warning
    name X("MÜNCHEN_1")
    group X { network_name "SQL Network Name" }
    group X { network_name «ABCDEFGHIJKLMNOP» } | info
    group X { network_name N { computer_name = «"ABCDEFGHIJKLMNOP"» }  availability_group G } | info | NO"
    node "10.0.0.9" { memory = 8GB }
    node "HV-01.corp.contoso.com" { memory = 8GB }
    node C { memory = 8GB  local_volumes = ["C:", «"D"»] } | warning | ["C:", "D:"]
    disk D { storage = SAN  volume «"F"» } | warning | "F:"
    vm X(memory = 1GB  vhd «"~\a?.vhdx"») | error | \a.vhdx
    vm X(memory = 1GB  vhd «"~\a.vmdk"») | error | \a.vhdx
    vm X(memory = 1GB  vhd "\\?\Volume{1}\a.AVHDX")`,
  'value/duplicate': String.raw`
    ip X("10.0.0.5") ip Y(«"10.0.0.5"») ip Z("10.0.0.6") | error | "10.0.0.7"
    ip X("10.0.0.254") ip Y(«"10.0.0.254"») | error
    ip X("fd00::5") ip Y(«"FD00:0::5"») | error | "fd00::6"
    name X("X") name Y(«"x"») | error | "Y"
    name X(«"DC"») server DC | error | "X"
    name X(«"Lab"») | error | "X"
    group "Cluster Group" { network_name N { computer_name = "Lab" } }
    ip X("10.0.0.5") group Y { state = offline  ip_address Y { address = «"10.0.0.5"» } } | warning | "10.0.0.6"
    node A { memory = 8GB }
    disk D { storage = SAN  lun = «1» } | info | lun = 2
    storage S  disk D { storage = S  lun = 1 }
    disk D { storage = SAN  volume "\\N\S"  volume «"\\n\s\"» } | warning
    disk D { storage = SAN  volume { guid = "{a}" }  volume { guid = «"A"» } } | warning`,
  'value/listed-twice': `
    storage S { nodes = [A, «A»] } | warning | [A]
    node C { memory = 8GB  devices = ["GPU", "GPU"] }`,
  'value/implausible': `
    vm X(memory = «96MB») | warning | 96GB
    vm X(memory = «48MB»  minimum_memory = 16GB) | warning | 48GB
    vm X(memory = 512MB)
    vm X(memory = 65.536MB)
    defaults { virtual_machine { memory = «8MB» } } vm X() vm Y() | warning | 8GB
    node C { memory = «384MB» } | warning | 384GB
    node C { memory = «384MB»  memory_reserve = 16GB } | warning | 384GB
    node C { memory = «256TB» } | warning | 256GB
    node C { memory = 8GB  memory_reserve = 0GB }
    network N { speed = «1000Gbps» } | warning | 1000Mbps
    disk D { storage = SAN  size = «500MB» } | info | 500GB
    switch S { mtbf = «36m»  mttr = 8h } | warning | 1080d`,
  'value/exceeds-other': String.raw`
    switch S { mtbf = 8h  mttr = «900d» } | warning | mtbf = 900d  mttr = 8h
    vm X(memory = 8GB  minimum_memory = «16GB»  maximum_memory = 4GB) | error | 4GB  maximum_memory = 16GB
    vm X(memory = 8GB  minimum_memory = «512GB») | error | 512MB
    vm X(memory = 8GB  maximum_memory = 16GB  memory_demand = «28GB») | warning | 28GB  memory_demand = 28GB
    vm X(memory = 8GB  minimum_memory = 8GB  maximum_memory = 8GB)
    defaults { virtual_machine { maximum_memory = «4GB» } } vm X(memory = 8GB) vm Y(memory = 8GB) | error | maximum_memory = 8GB
    vm X(memory = 1GB  vhd "~\a.vhdx" { size = 900MB  used_size = «700GB» }) | warning | 900GB
    vm X(memory = 1GB  vhd "~\a.vhdx" { size = 100GB  used_size = 101GB })`,
  'network/address-unusable': `
    ip X(«"10.0.0.255"») | error | "10.0.0.10"
    ip X(«"10.0.0.0"») | error | "10.0.0.10"
    network N { subnet = "10.1.0.0/23" } ip X("10.1.0.255")
    network N { } ip X(«"127.0.0.1"») | error
    ip X("10.0.0.5"  prefix_length = «16») | warning | = 24
    ip X("10.0.0.5"  prefix_length = 32)`,
  'network/address-outside-subnet': `ip X("10.9.0.5"  network = «LAN») | error | "10.0.0.5"`,
  'network/subnet-unusable': `
    network N { subnet = «"10.0.1.0/16"» } | warning | "10.0.1.0/24"
    network N { subnet = «"169.254.0.0/16"» } | warning | "10.0.1.0/24"
    network N { subnet = "169.254.0.0/16"  role = none }
    network N { subnet = "fe80::/64" }
    network N { subnet = «"10.1.0.0/32"» } | warning | "10.1.0.0/24"
    network N { subnet = "10.1.0.0/30" }
    network N { subnet = «"10.1.0.7/24"» } | info | "10.1.0.0/24"`,
  'network/heartbeat-too-tight': `
    guest_cluster G { members = []  same_subnet_delay = «250ms»  same_subnet_threshold = 3 } | warning | members = []
    guest_cluster G { members = []  same_subnet_threshold = 5 }`,
  'network/slow-migration': `
    network N { speed = «100Mbps» } vm X(memory = 1GB) | info | 100Gbps
    network N { speed = 100Mbps }`,
  'storage/file-attached-twice': String.raw`
    vm X(memory = 1GB  vhd «"~\Y\os.vhdx"») vm Y(memory = 1GB  vhd "~\\Y\\os.vhdx") | error | \X\os.vhdx
    vm X(memory = 1GB  vhd "~\os.vhdx"  vhd «"~\os.vhdx"») | error | os2.vhdx
    vm X(vhd "~\x.vhdx"  vhd "~\d.vhdx") vm Y(vhd "~\y.vhdx"  vhd «"~\d.vhdx"») | info | d2.vhdx
    vm X(vhd "~\x.vhdx"  vhd "~\d.vhdx") vm Y(vhd "~\y.vhdx"  vhd "~\d.vhdx") guest_cluster G { members = [X, Y] }
    vm X(vhd "~\a.vhdx") vm Y(state = off  vhd «"~\a.vhdx"») | warning | a2.vhdx
    vm X(vhd "~\a.vhdx") vm Y(vhd «"~\a.vhdx"») guest_cluster G { members = [X, Y] } | warning | a2.vhdx
    vm X(vhd "~\d.vhds") vm Y(vhd "~\d.vhds")
    virtual_machine X { host = A  vhd "C:\a.vhdx" } virtual_machine Y { host = B  vhd "C:\a.vhdx" }`,
  'storage/volume-overfull': String.raw`
    disk D { storage = SAN  size = «70GB»  volume "F:" } vm X(memory = 16GB  vhd "F:\a.vhdx" { size = 64GB }) | info | 100GB
    disk D { storage = SAN  size = 70GB  volume "F:" } vm X(memory = 16GB  state = off  vhd "F:\a.vhdx" { size = 64GB })
    disk D { storage = SAN  size = 70GB  volume "F:" } vm X(memory = 16GB  vhd "~\a.vhdx"  vhd "F:\a.vhdx" { size = 64GB })`,
  'vm/offline-turns-off': `vm X(memory = 1GB  offline_action = «turn_off») | info | = save`,
  'vm/settings-conflict': String.raw`
    vm X(memory = 1GB  generation = 2  vhd «"~\a.vhd"») | error | a.vhdx
    vm X(memory = 1GB  vhd "~\a.vhd")
    vm X(memory = 1GB  generation = 1  vhd "~\a.vhdx" { size = «3TB» }) | info
    vm X(memory = 2GB  minimum_memory = «1GB»  maximum_memory = 4GB  assigned_devices = ["GPU"]) | error | 2GB  assigned
    vm X(memory = 2GB  maximum_memory = «4GB»  assigned_devices = ["GPU"]) | warning | 2GB  assigned
    vm X(memory = 1GB  offline_action = «save»  assigned_devices = ["GPU"]) | warning | shut_down_forced
    vm X(memory = 1GB  assigned_devices = ["GPU"])
    vm X(memory = 4GB  generation = «1»  guest_os = "Windows 11") | warning | generation = 2
    vm X(memory = 4GB  guest_os = "Windows 11")
    defaults { virtual_machine { generation = 2 } } vm X(memory = 4GB  guest_os = «"Windows Server 2008 R2"») | error | generation = 1
    vm X(memory = 4GB  processors = «8»  guest_os = "Windows 7") | warning | processors = 4
    vm X(memory = «256MB»  guest_os = "Windows Server 2022") | warning | 256GB
    vm X(memory = 256MB  guest_os = "Debian 12")`,
};

describe.each(Object.entries(tables))('%s', (code, table) => {
  it.each(table.trim().split(/\n\s*/))('%s', (row) => {
    const [design = '', severity, expected] = row.split(' | ');
    const { text, spans } = unmark(base + expand(design));
    const { document, findings } = findingsOf(text);
    expect(findings.map((finding) => finding.code)).not.toContain('language/syntax');
    const own = findings.filter((finding) => finding.code in tables);
    expect(own.map((finding) => [finding.code, finding.severity, offsetsOf(document, finding.place)])).toEqual(
      spans.map((span) => [code, severity, span]),
    );
    const fix = own[0]?.fixes[0];
    expect(fix?.preferred).toBe(expected === undefined ? undefined : false);
    if (!fix) return;
    const after = fixed(document, fix);
    expect(after.slice(base.length)).toContain(expected);
    const known = new Set(findings.map((finding) => finding.code));
    const left = findingsOf(after).findings.filter(
      (finding) => finding.code in tables || (finding.severity === 'error' && !known.has(finding.code)),
    );
    expect(left.map(({ message }) => message)).toEqual([]);
  });
});
