/** Small designs with SQL Server, affinity and replicas, in all releases, of which most do not survive a node. */
import fc from 'fast-check';

const modes = fc.constantFrom(
  '',
  'failover_mode = manual',
  'mode = asynchronous',
  'mode = asynchronous  failover_mode = manual',
);
const owners = fc.constantFrom('', 'possible_owners = [A]', 'possible_owners = [A, B]');

const database = fc.oneof(
  owners.map((list) => `resource Sales { type = "SQL Server Availability Group"  depends_on = Listener  ${list} }`),
  fc
    .tuple(modes, modes)
    .map(
      ([first, second]) =>
        `availability_group Sales { depends_on = Listener  replica A { ${first} }  replica B { ${second} } }`,
    ),
);

const availabilityGroup = fc.tuple(database, owners).map(
  ([resource, list]) => `group Sales {
  owner = A
  ip_address IP { network = East  ${list} }
  network_name Listener { depends_on = IP }
  ${resource}
}`,
);

const instance = owners.map(
  (list) => `storage SAN
disk Data { storage = SAN  volume "E:" }
group FCI { owner = A  physical_disk Data  resource Engine { type = "SQL Server"  depends_on = Data  ${list} } }`,
);

const replicatedDisk = modes.map(
  (mode) => `storage Left { nodes = [A] }
storage Right { nodes = [B] }
disk Copied { storage = Left  volume "F:"  replica Right { ${mode} } }
group ERP { owner = A  virtual_machine ERP { memory = 8GB  vhd "F:/erp.vhdx" } }`,
);

const keptApart = fc.constant(`group WEB1 { owner = A  virtual_machine WEB1 { memory = 8GB } }
group WEB2 { owner = B  virtual_machine WEB2 { memory = 8GB } }
affinity_rule Apart { kind = different_node  groups = [WEB1, WEB2] }`);

export const anyDesignWithDatabases = fc
  .record({
    version: fc.constantFrom('2012R2', '2016', '2019', '2022', '2025'),
    domain: fc.constantFrom('', '', 'domain_controllers = []'),
    quorum: fc.constantFrom('', 'quorum { witness = "//FS/W" }', 'quorum { witness = "//FS/W" }'),
    network: fc.constantFrom('East', 'East', 'West'),
    first: fc.oneof(availabilityGroup, availabilityGroup, replicatedDisk, keptApart),
    second: fc.oneof(fc.constant(''), instance),
  })
  .map(
    ({
      version,
      domain,
      quorum,
      network,
      first,
      second,
    }) => `cluster SQL { version = "${version}"  ${domain}  ${quorum} }
network East
network West
network Link { role = cluster }
node A { memory = 64GB  networks = [East, Link] }
node B { memory = 64GB  networks = [${network}, Link] }
${first}
${second}
`,
  );
