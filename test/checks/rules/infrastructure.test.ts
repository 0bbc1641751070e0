import { describe, expect, it } from 'vitest';
import { cabledDesign, edited, replicatedDesign, switchlessDesign } from '../../support/infrastructure';
import { errorsOf, findingOf, findingsOf, fixed, unmark } from '../support';
import { testPlaces, type Row } from './places';

type Change = readonly [string, string];

const cabled = (...changes: readonly Change[]): string => edited(cabledDesign(), ...changes);
const switchless = (...changes: readonly Change[]): string => edited(switchlessDesign, ...changes);
const replicated = (...changes: readonly Change[]): string => edited(replicatedDesign, ...changes);
const mark = (text: string): Change => [text, `«${text}»`];
const scenario = (action: string): string => `scenario S { at 0s ${action} }\n`;

const withoutNic2: Change = ['    adapter NIC2 { switch = LAN2  networks = [LAN, Heartbeat] }\n', ''];
const withoutNic4: Change = ['    adapter NIC4 { switch = SAN2  networks = [iSCSI-B] }\n', ''];
const onlyDomainControllerInside: Change = ['[DC1]', '«[APP]»'];
const onlyHeartbeats = 'adapter NIC1 { networks = [Heartbeat] }  adapter NIC2 { networks = [Heartbeat] }';
const asynchronousAndAutomatic = 'mode = asynchronous  failover_mode = «automatic»';

/** Adds a SQL Server instance that these nodes can own. */
const withInstance = (owners: string): Change => [
  'group Sales {',
  `group FCI { owner = S2  resource SQL { type = "SQL Server"  possible_owners = [${owners}] } }\ngroup Sales {`,
];

/** A guest cluster with an availability group on G1 and G2, and an instance that these members can own. */
const guestInstance = (owners: string, second: string): string => `${replicatedDesign}
${['G1', 'G2', 'G3'].map((name) => `group ${name} { virtual_machine ${name} { memory = 1GB } }`).join('\n')}
guest_cluster G {
  members = [G1, G2, G3]
  group FCI { resource SQL { type = "SQL Server"  possible_owners = [${owners}] } }
  group Orders { availability_group Orders-AG { replica G1  replica ${second} } }
}
`;

/** `fixes`: the title of the first fix, which must remove the finding and cause no error. */
const rows: readonly (Row & { readonly fixes?: string })[] = [
  {
    code: 'network/single-path',
    what: 'not for a team on two switches',
    text: cabled(['[LAN, Heartbeat]', '[LAN]'], ['network Heartbeat { role = cluster }\n', '']),
  },
  { code: 'network/single-path', what: 'not for one switch and direct cables', text: switchlessDesign },
  {
    code: 'network/single-path',
    what: 'one node that is cabled differently',
    text: cabledDesign('«adapter NIC2» { switch = LAN1 }'),
    says: [
      'Both LAN adapters of H3 are on switch LAN1: if it fails, H3 is isolated. H1 and H2 have their NIC2 on LAN2.',
    ],
    fixes: 'Connect NIC2 to LAN2',
  },
  {
    code: 'network/single-path',
    what: 'the first adapter on the wrong switch',
    text: cabledDesign('«adapter NIC1» { switch = LAN2 }'),
    fixes: 'Connect NIC1 to LAN1',
  },
  {
    code: 'network/single-path',
    what: 'all nodes on one of two switches',
    text: cabled(['adapter NIC2 { switch = LAN2', '«adapter NIC2» { switch = LAN1']),
    says: ['of H1, H2 and H3 are on switch LAN1'],
    fixes: 'Connect NIC2 to LAN2',
  },
  {
    code: 'network/single-path',
    what: 'the only switch',
    text: cabled(['switch = LAN2', 'switch = LAN1'], ['switch LAN2\n', ''], mark('switch LAN1')),
    says: ['Switch LAN1 is the only path for heartbeats between H1, H2 and H3.'],
  },
  {
    code: 'network/single-path',
    what: 'two networks behind one adapter',
    text: cabled(withoutNic2, mark('adapter NIC1')),
    says: ['NIC1 is the only adapter for heartbeats from H1, H2 and H3.'],
  },
  {
    code: 'network/single-path',
    what: 'not if a network without adapters carries heartbeats too',
    text: `${cabled(withoutNic2)}network Spare { role = cluster }\n`,
  },
  {
    code: 'storage/single-path',
    what: 'one adapter',
    text: cabled(withoutNic4, ['[iSCSI-A, iSCSI-B]', '[iSCSI-A]'], mark('adapter NIC3')),
    says: ['NIC3 is the only path from H1, H2 and H3 to storage Array'],
  },
  {
    code: 'storage/single-path',
    what: 'both paths of one node on one switch',
    text: cabledDesign('«adapter NIC4» { switch = SAN1 }'),
    says: ['Both storage adapters of H3 are on switch SAN1: if it fails, H3 loses storage Array.'],
    fixes: 'Connect NIC4 to SAN2',
  },
  {
    code: 'storage/single-path',
    what: 'the only storage switch',
    text: cabled(['switch = SAN2', 'switch = SAN1'], ['switch SAN2\n', ''], mark('switch SAN1')),
  },
  { code: 'storage/single-path', what: 'not for two paths on two switches', text: cabledDesign() },
  {
    code: 'storage/not-shared',
    what: 'a node without an adapter for the storage',
    text: edited(
      cabledDesign('adapter NIC3 { networks = [LAN] }  adapter NIC4 { networks = [LAN] }'),
      mark('[iSCSI-A, iSCSI-B]'),
    ),
    says: ['H3 has no path to storage Array'],
  },
  { code: 'storage/not-shared', what: 'not for nodes that reach the replica', text: replicatedDesign },
  {
    code: 'storage/not-shared',
    what: 'a node that reaches neither copy',
    text: replicated(['[S1, S2]', '[S1]'], ['nodes = [N1]', 'nodes = «[N1]»']),
    says: ['S2 has no path'],
  },
  { code: 'language/unused', what: 'not for the storage of a replica', text: replicatedDesign },
  { code: 'language/unused', what: 'a switch without cables', text: `${switchlessDesign}«switch Spare»\n` },
  {
    code: 'network/direct-link',
    what: 'three ends, once for each cable',
    text: `${switchless(mark('adapter NIC2'), mark('adapter NIC3'))}node C\n`,
    says: ['it has 3 ends: A, B and C are on Link1'],
  },
  {
    code: 'network/direct-link',
    what: 'a forgotten switch',
    text: cabledDesign('«adapter NIC5» { networks = [LAN] }'),
    fixes: 'Connect NIC5 to LAN1',
  },
  {
    code: 'network/direct-link',
    what: 'one end',
    text: `${switchless(['node B', 'node B { «adapter NIC4» { networks = [Link3] } }'])}network Link3\n`,
    says: ['no other node or storage is on Link3'],
  },
  { code: 'network/direct-link', what: 'not for two cables on one network', text: switchless(['[Link2]', '[Link1]']) },
  {
    code: 'network/direct-link',
    what: 'not for cables to the storage',
    text: cabled(['switch = SAN1  ', ''], ['switch = SAN2  ', '']),
  },
  {
    code: 'network/uplink-loop',
    what: 'two switches, with a third behind them',
    text: cabled(
      ['switch LAN1\n', 'switch LAN1 { uplinks = [LAN2] }\n'],
      ['switch LAN2\n', 'switch LAN2 { uplinks = «[LAN1]» }\n'],
      ['switch SAN1\n', 'switch SAN1 { uplinks = [LAN2] }\n'],
    ),
    fixes: 'Connect LAN2 to the outside',
  },
  {
    code: 'network/uplink-loop',
    what: 'its own uplink',
    text: switchless(['switch Office', 'switch Office { uplinks = «[Office]» }']),
  },
  {
    code: 'network/uplink-loop',
    what: 'not for peers with a way out',
    text: cabled(
      ['switch LAN1\n', 'switch Core\nswitch LAN1 { uplinks = [LAN2, Core] }\n'],
      ['switch LAN2\n', 'switch LAN2 { uplinks = [LAN1] }\n'],
    ),
  },
  {
    code: 'network/no-clients',
    what: 'a node without an adapter for the client network',
    text: edited(cabledDesign(onlyHeartbeats), mark('node H3')),
    says: ['Clients cannot reach H3'],
  },
  {
    code: 'network/no-clients',
    what: 'not for a design without any client network',
    text: cabled(['network LAN\n', 'network LAN { role = cluster }\n']),
  },
  {
    code: 'network/adapters-differ',
    what: 'a list that leaves out networks of the adapters',
    text: cabledDesign('networks = «[LAN]»'),
    says: ['has an adapter for Heartbeat, iSCSI-A and iSCSI-B'],
    fixes: 'Take the networks of H3 from its adapters',
  },
  {
    code: 'network/adapters-differ',
    what: 'a list in defaults, once',
    text: switchless(['128GB', '128GB  networks = «[LAN, Link1]»']),
  },
  {
    code: 'language/unresolved-reference',
    what: 'an unknown switch in defaults, once',
    text: cabled(['switch = LAN2', 'switch = «LNA2»']),
    fixes: 'Change to LAN2',
  },
  {
    code: 'language/unresolved-reference',
    what: 'an unknown network of a direct cable',
    text: switchless(['node B', 'node B { adapter NIC2 { networks = [«Lnk1»] } }']),
  },
  {
    code: 'language/unresolved-reference',
    what: 'an unknown domain controller',
    text: cabled(['[DC1]', '[«Nobody»]']),
    says: ['No server or virtual machine is named'],
  },
  {
    code: 'language/unresolved-reference',
    what: 'an unknown storage of a replica',
    text: replicated(['replica SouthSAN', 'replica «SouthSAM»']),
    fixes: 'Change to SouthSAN',
  },
  {
    code: 'language/unresolved-reference',
    what: 'an adapter of another node',
    text: cabledDesign('adapter NIC5 { switch = LAN1  networks = [LAN] }') + scenario('fail adapter «NIC5» on node H1'),
    says: ['H1 has no adapter NIC5'],
    fixes: 'Change to NIC1',
  },
  {
    code: 'language/unresolved-reference',
    what: 'a drive of a node without a pool',
    text: cabledDesign('') + scenario('fail drive on node «H1»'),
    says: ['H1 has no drives in a Storage Spaces Direct pool'],
  },
  {
    code: 'replica/role-name',
    what: 'a role of another name, to which others refer',
    text:
      replicated(['group Sales {', 'group «Sales» {'], ['group ERP {', 'group ERP { starts_after = [Sales] ']) +
      'scenario S { at 0s move group Sales; expect Sales online }',
    says: ['Role Sales will be named Sales-AG: SQL Server names it after its availability group.'],
    fixes: 'Rename role Sales to Sales-AG',
  },
  { code: 'replica/role-name', what: 'not for another case', text: replicated(['Sales-AG', 'SALES']) },
  {
    code: 'language/unresolved-reference',
    what: 'a failover to a node without a replica',
    text: replicatedDesign + scenario('force failover of Sales-AG to «S2»'),
    says: ['Use N1 or S1'],
  },
  {
    code: 'language/unresolved-reference',
    what: 'a failover of a virtual machine',
    text: replicatedDesign + scenario('force failover of «ERP» to S1'),
  },
  {
    code: 'language/unresolved-reference',
    what: 'not for a failover of a disk back to its own storage',
    text: replicatedDesign + scenario('force failover of CSV1 to NorthSAN'),
  },
  {
    code: 'language/unresolved-reference',
    what: 'unknown networks in all heartbeat adapters of a node',
    text: cabledDesign('adapter NIC1 { networks = [«LNA»] }  adapter NIC2 { networks = [«LNA»] }'),
  },
  {
    code: 'language/duplicate-name',
    what: 'two adapters of one name',
    text: cabledDesign('adapter NIC1  «adapter nic1»'),
  },
  {
    code: 'language/duplicate-name',
    what: 'a second replica of a disk',
    text: replicated(['replica SouthSAN', 'replica SouthSAN  «replica NorthSAN»']),
  },
  {
    code: 'language/missing-attribute',
    what: 'an adapter in defaults without networks, once',
    text: switchless(['adapter NIC3 { networks = [Link2] }', '«adapter NIC3» { }']),
  },
  {
    code: 'language/not-inherited',
    what: 'a replica in defaults',
    text: `${replicatedDesign}defaults { disk { «replica SouthSAN» } }\n`,
    fixes: 'Remove the replica block',
  },
  {
    code: 'language/not-inherited',
    what: 'the path of a volume in defaults',
    text: `${replicatedDesign}defaults { volume «"N:"» { } }\n`,
    fixes: 'Remove the path',
  },
  {
    code: 'language/not-inherited',
    what: 'a second block of a kind in defaults',
    text: `${replicatedDesign}defaults { rack { }  «rack» { } }\n`,
    fixes: 'Move its contents into the first rack block',
  },
  {
    code: 'language/not-inherited',
    what: 'a node block in further defaults',
    text: `${cabledDesign()}defaults { «node» { processors = 32 } }\n`,
    fixes: 'Move its contents into the first node block',
  },
  {
    code: 'domain/inside-cluster',
    what: 'the only one',
    text: cabled(onlyDomainControllerInside),
    fixes: 'Add server DC2 as a domain controller outside the cluster',
  },
  { code: 'domain/inside-cluster', what: 'not with a server beside it', text: cabled(['[DC1]', '[DC1, APP]']) },
  {
    code: 'replica/cluster-instance',
    what: 'on a possible owner of an instance',
    text: replicated(withInstance('S1, S2'), ['replica S1', 'replica «S1»']),
    says: ['Verdicts on Sales-AG are wrong if its replica on S1 is in the SQL Server instance FCI.'],
  },
  {
    code: 'replica/cluster-instance',
    what: 'once for an availability group',
    text: replicated(withInstance('N1, S1, S2'), ['replica N1', 'replica «N1»']),
  },
  { code: 'replica/cluster-instance', what: 'not on other nodes', text: replicated(withInstance('S2')) },
  {
    code: 'replica/cluster-instance',
    what: 'not beside another role',
    text: replicated(withInstance('S1, S2'), ['"SQL Server"', '"Custom"']),
  },
  { code: 'replica/cluster-instance', what: 'in a guest cluster', text: guestInstance('G2, G3', '«G2»') },
  { code: 'replica/cluster-instance', what: 'not on other members', text: guestInstance('G3', 'G2') },
  ...['FCI', 'SQL', '"FCI\\PROD"'].map((name) => ({
    code: 'language/unresolved-reference',
    what: `a replica on the instance ${name}`,
    text: replicated(withInstance('S2'), ['replica S1', `replica «${name}»`]),
    says: ['is not a node: name the node that owns FCI'],
    fixes: 'Change to S2',
  })),
  {
    code: 'language/unresolved-reference',
    what: 'a replica on a virtual machine',
    text: replicated(['replica S1', 'replica «ERP»']),
    says: ['No node is named ERP.'],
  },
  {
    code: 'replica/unsupported',
    what: 'on its own storage',
    text: replicated(['replica SouthSAN', 'replica «NorthSAN»']),
    fixes: 'Change to SouthSAN',
  },
  {
    code: 'replica/unsupported',
    what: 'asynchronous and automatic in an availability group',
    text: replicated(['mode = synchronous', asynchronousAndAutomatic]),
    fixes: 'Set failover_mode to manual',
  },
  {
    code: 'replica/unsupported',
    what: 'the same for a disk on 2016',
    text: replicated(['2022', '2016'], ['replica SouthSAN', `replica SouthSAN { ${asynchronousAndAutomatic} }`]),
  },
  {
    code: 'replica/unsupported',
    what: 'not for a disk from 2019 on',
    text: replicated(['replica SouthSAN', 'replica SouthSAN { mode = asynchronous  failover_mode = automatic }']),
  },
  {
    code: 'replica/unsupported',
    what: 'written possible owners',
    text: replicated(['replica N1', '«possible_owners = [S2]»\n    replica N1']),
    fixes: 'Remove possible_owners',
  },
  {
    code: 'replica/unsupported',
    what: 'written preferred owners',
    text: replicated(['group Sales {', 'group Sales {\n  «preferred_owners = [S1]»']),
    fixes: 'Remove preferred_owners',
  },
  {
    code: 'replica/unsupported',
    what: 'no replicas',
    text: `${replicatedDesign}group HR { «availability_group HR-AG» }\n`,
  },
  {
    code: 'group/owner-not-possible',
    what: 'a primary without a replica',
    text: replicated(['  owner = N1\n', '  owner = «S2»\n']),
  },
  {
    code: 'version/not-available',
    what: 'Storage Replica before 2016',
    text: replicated(['2022', '2012R2'], mark('replica SouthSAN')),
  },
  {
    code: 'scenario/unreachable',
    what: 'a repair of a working switch',
    text: cabledDesign() + scenario('«repair switch LAN1»'),
  },
];

testPlaces(rows);

describe('the first fix removes the finding and leaves no error', () => {
  it.each(rows.filter(({ fixes }) => fixes !== undefined))('$code: $what', ({ code, text, fixes }) => {
    const { document, finding } = findingOf(unmark(text).text, code);
    const [fix] = finding.fixes;
    expect(fix?.title).toBe(fixes);
    const after = fix ? fixed(document, fix) : '';
    expect(errorsOf(after)).toEqual([]);
    expect(findingsOf(after).findings.filter((one) => one.code === code)).toEqual([]);
  });
});
