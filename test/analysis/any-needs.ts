/** Random services that need storage in less usual ways, for the designs of any-infrastructure.ts. */
import fc from 'fast-check';

const onFar = 'C:\\ClusterStorage\\Volume3';
const guid = '{9c0d7a52-7f7e-4a34-8f2e-5a1b0c2d3e4f}';

function machineOn(path: string): string {
  return `group User { owner = H2  virtual_machine User { memory = 1GB  vhd "${path}\\user.vhdx" } }`;
}

function guestWith(contents: string): string {
  return `group G1 { owner = H1  virtual_machine G1 { memory = 1GB } }
group G2 { owner = H2  virtual_machine G2 { memory = 1GB } }
guest_cluster Inner { members = [G1, G2]  quorum { witness = "\\\\FILES\\Inner" }  ${contents} }`;
}

const named = 'ip_address InnerAddress  network_name InnerName { depends_on = InnerAddress }';

const fileServer = `disk Home { storage = Far  volume "U:" }
group Homes { owner = H1  physical_disk Home  ip_address HomeAddress { network = LAN }
  network_name HOMES1 { depends_on = HomeAddress }  file_server HomeServer { depends_on = HOMES1 and Home } }`;

/** Each with the first release that has its words. All can use the storage Far and its volume. */
const users: readonly (readonly [since: string, text: string])[] = [
  [
    '2008',
    `group User { owner = H2  virtual_machine_configuration Settings { path = "${onFar}\\User" }
  virtual_machine User { memory = 1GB  configuration = Settings  depends_on = Settings  vhd "C:\\ClusterStorage\\Volume1\\user.vhdx" } }`,
  ],
  ['2008', `virtual_machine User { host = H2  memory = 1GB  configuration_path = "${onFar}\\User" }`],
  ['2008', `group Job { owner = H2  generic_script Run { script_file_path = "${onFar}\\run.vbs" } }`],
  ['2008', `group Job { owner = H2  resource Run { type = "SQL Server"  path = "${onFar}\\Data" } }`],
  ['2008', 'group Job { owner = H2  generic_service First  resource Run { depends_on = First and CSV3 } }'],
  ['2008', `${fileServer}\ngroup Job { owner = H1  generic_application Run { command_line = "U:\\run.exe" } }`],
  ['2008', guestWith('storage = [Far]')],
  [
    '2008',
    guestWith(`storage = [Far]  group InnerRole { ${named}  generic_service InnerService { depends_on = InnerName } }`),
  ],
  ['2008', 'storage NAS { kind = smb }\ndisk Votes { storage = NAS  volume "\\\\FILES\\Witness" }'],
  [
    '2008',
    `group User { owner = H2  virtual_machine User { memory = 1GB
  vhd "C:\\ClusterStorage\\Volume1\\user.vhd" { kind = differencing  parent = "${onFar}\\base.vhd" } } }`,
  ],
  [
    '2008',
    'disk Raw { storage = Far }\ngroup User { owner = H2  physical_disk Raw  virtual_machine User { memory = 1GB  passthrough_disk Raw } }',
  ],
  ['2008', `disk Unlisted { storage = Far  clustered = false  volume "V:" }\n${machineOn('V:')}`],
  [
    '2008',
    `storage Vendor { kind = third_party }\ndisk Managed { storage = Vendor  volume "V:" }
group Job { owner = H2  storage_class Managed  generic_service Run { depends_on = Managed } }`,
  ],
  ...['guid', 'guid_on H2'].map((attribute): [string, string] => [
    '2008',
    `disk Unnamed { storage = Far  volume { ${attribute} = "${guid}" } }\n${machineOn(`\\\\?\\Volume${guid}`)}`,
  ]),
  ['2012', `${fileServer.replace('HOMES1 {', '$& computer_name = "PEOPLE"')}\n${machineOn('\\\\PEOPLE\\VMs')}`],
  ['2012', `storage NAS { kind = smb }\n${machineOn('\\\\NAS\\VMs')}`],
  ['2012', machineOn('\\\\FILES\\VMs')],
  ['2012', machineOn('\\\\H1\\VMs')],
  ['2008', `disk Sub { storage = SAN  volume "${onFar}\\Sub" }\n${machineOn(`${onFar}\\Sub`)}`],
  ['2012', machineOn('\\\\V1\\VMs')],
  ['2012', `${fileServer}\n${machineOn('\\\\HOMES1\\VMs')}`],
  ['2012', `${guestWith(`storage = [Far]  group InnerRole { ${named} }`)}\n${machineOn('\\\\InnerName\\VMs')}`],
  ['2012', `group Bare { owner = H1  file_server BareServer { scale_out = true } }\n${machineOn('\\\\Bare\\VMs')}`],
  ...['', 'mode = asynchronous', 'failover_mode = manual'].map((replica): [string, string] => [
    '2016',
    `storage Source { nodes = [H2] }\nstorage Copy { nodes = [H1] }
disk Copied { storage = Source  volume "V:"  replica Copy { ${replica} } }\n${machineOn('V:')}`,
  ]),
];

/** The choices for one design; half of the designs get nothing. */
export const anyNeeds = fc.option(
  fc.record({
    user: fc.constantFrom(...users),
    cabling: fc.constantFrom('', 'networks = [ISCSI]', 'switches = [A]', 'networks = [ISCSI]  switches = [A, B]'),
    isLocated: fc.boolean(),
  }),
  { freq: 2 },
);

type NeedsChoices = typeof anyNeeds extends fc.Arbitrary<infer T> ? T : never;

/** Writes the choices as far as the release allows them. `location` is a site or rack, as an attribute. */
export function needsText(choices: NeedsChoices, version: string, location: string): string {
  if (!choices || version < choices.user[0]) return '';
  return `storage Far { ${choices.cabling}  ${choices.isLocated ? location : ''} }
disk CSV3 { storage = Far  shared_volume = true  volume "${onFar}" }
${choices.user[1]}`;
}
