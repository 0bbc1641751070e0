/** Random designs whose answers are green, and for each doubt of a design a change that causes it. */
import fc from 'fast-check';
import type { DoubtCode } from '../../../src/analysis/verdict/doubts';

interface Shape {
  readonly nodes: number;
  readonly machines: number;
  readonly hasTier: boolean;
  readonly hasSpareArray: boolean;
}

/** `V1` and `V2` make up the application Shop. */
export function soundDesign({ nodes, machines, hasTier, hasSpareArray }: Shape): string {
  const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1);
  const role = (number: number): string =>
    `group V${number} { owner = N${(number % nodes) + 1}  virtual_machine V${number} { vhd "C:\\ClusterStorage\\Volume1\\V${number}\\os.vhdx" { size = 40GB } } }`;
  return `cluster Plant {
  version = "2022"
  domain_controllers = [DC]
  quorum { witness = "plantwitness" }
}
network LAN { subnet = "10.1.0.0/24"  speed = 10Gbps  virtual_switches = ["LAN"] }
network Private { subnet = "10.2.0.0/24"  role = cluster }
defaults {
  group { protected_by = [Nightly] }
  node { memory = 256GB  memory_reserve = 24GB  processors = 32  cores = 16  boot_time = 4m  mtbf = 700d  mttr = 4h }
  virtual_machine { virtual_switches = ["LAN"]  memory = 8GB  processors = 2  boot_time = 40s }
}
${numbers(nodes)
  .map((number) => `node N${number}`)
  .join('\n')}
server DC
server Store
storage Array { kind = fibre_channel  mttr = 6h }
${hasSpareArray ? 'storage Spare { kind = fibre_channel }' : ''}
disk CSV { storage = Array  size = 4TB  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
backup Nightly { destination = Store  interval = 1d  restore_speed = 1Gbps }
tier Normal { rto = 4h  disaster_rto = 5d  disaster_rpo = 2d }
${numbers(machines).map(role).join('\n')}
application Shop { needs = V1 and V2  ${hasTier ? 'tier = Normal' : ''} }
scenario "N1 fails" {
  at 0s fail node N1
  expect Shop serving within 15m
}
`;
}

export const plainShape: Shape = { nodes: 3, machines: 3, hasTier: true, hasSpareArray: false };

export const anySoundDesign = fc
  .record({
    nodes: fc.integer({ min: 3, max: 5 }),
    machines: fc.integer({ min: 2, max: 6 }),
    hasTier: fc.boolean(),
    hasSpareArray: fc.boolean(),
  })
  .map(soundDesign);

export interface Spoiler {
  readonly spoil: (design: string) => string;
  /** It occurs in the text of the doubt. */
  readonly names: string;
  readonly blocks: boolean;
}

const adding = (blocks: string) => (design: string) => `${design}\n${blocks}\n`;
const inCluster = (line: string) => (design: string) => design.replace(/^cluster \w+ \{/, `$&\n${line}\n`);

const unbootable = `group Odd { virtual_machine Odd { memory = 1GB  generation = 2  vhd "C:\\ClusterStorage\\Volume1\\Odd\\os.vhd" } }`;

/** These arise in what one answer tries, and not in the design. */
export type DoubtOfAnswer = 'not_verifiable' | 'not_tested' | 'cut_short' | 'open_question';

/** A new row in the table of doubts does not compile without a row here. */
export const spoilers: Readonly<Record<Exclude<DoubtCode, DoubtOfAnswer>, Spoiler>> = {
  error: { spoil: adding(unbootable), names: 'Odd', blocks: true },
  may_not_start: {
    spoil: adding('group Odd { virtual_machine Odd { memory = 256MB  guest_os = "Windows Server 2022" } }'),
    names: 'Odd',
    blocks: true,
  },
  does_not_fit: {
    spoil: adding(String.raw`storage Further { kind = fibre_channel }
disk Small { storage = Further  size = 100GB  shared_volume = true  volume "C:\ClusterStorage\Small" }
group Odd { virtual_machine Odd { memory = 1GB  vhd "C:\ClusterStorage\Small\Odd\os.vhdx" { kind = fixed  size = 200GB } } }`),
    names: 'Small',
    blocks: true,
  },
  not_simulated: {
    spoil: adding(`storage Inner { kind = storage_spaces_direct }
guest_cluster Guests { members = [V1, V2]  storage = [Inner] }`),
    names: 'Inner',
    blocks: true,
  },
  restriction_left_out: {
    spoil: inCluster('# left out: restriction: Only one node may own the volume.'),
    names: 'Only one node',
    blocks: true,
  },
  without_host: {
    spoil: adding('virtual_machine Loose { memory = 1GB }\napplication Intranet { needs = Loose }'),
    names: 'Loose',
    blocks: true,
  },
  switch_without_network: {
    spoil: adding(`network Lab { role = none  virtual_switches = ["Lab"] }
group Odd { virtual_machine Odd { memory = 1GB  virtual_switches = ["Nowhere"] } }`),
    names: 'Nowhere',
    blocks: false,
  },
  hidden_error: {
    spoil: adding(`# hacluster-disable-next-line vm/settings-conflict\n${unbootable}`),
    names: 'Odd',
    blocks: false,
  },
  turned_off: {
    spoil: adding(
      'group Odd { virtual_machine Odd { memory = 1GB  state = off } }\napplication Intranet { needs = Odd }',
    ),
    names: 'Intranet',
    blocks: false,
  },
  other_subnet: {
    spoil: (design) =>
      design
        .replace('network Private', 'network Annex { subnet = "10.3.0.0/24"  virtual_switches = ["LAN"] }\n$&')
        .replace(/^node N\d$/gm, (node) => `${node} { networks = [${node.endsWith('1') ? 'Annex' : 'LAN'}, Private] }`),
    names: 'V1',
    blocks: false,
  },
  may_differ: {
    spoil: adding('group Odd { virtual_machine Odd { memory = 131.072MB } }'),
    names: 'Odd',
    blocks: false,
  },
  unknown: { spoil: inCluster('# left out: unknown: the quorum configuration'), names: 'quorum', blocks: false },
  ignored_value: {
    spoil: adding(
      'group Odd { failback_window_start = 22  failback_window_end = 4  virtual_machine Odd { memory = 1GB } }',
    ),
    names: 'failback_window',
    blocks: false,
  },
};
