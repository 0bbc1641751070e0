/** Each setting that a design states is either compared with a snapshot or reported as unknown. */
// @module-tag slow

import { describe, expect, it } from 'vitest';
import { isForPlanning } from '../../../src/interchange/attributes/table';
import { compareSettings, designSide, importedSide } from '../../../src/interchange/compare';
import type { ComparisonSide } from '../../../src/interchange/compare/compare';
import { importBlocks } from '../../../src/interchange/import';
import { blocks } from '../../../src/language/schema/schema';
import { clusterOf } from '../../support/design';
import { collected, fileOf, group, machineResources, node, type Json } from '../import/collected';
import { attributes, designWith } from './every-attribute';

/** A design as if it were imported from files that have all its values, or none. */
function asSnapshot(text: string, hasValues: boolean): ComparisonSide {
  const snapshot = { states: () => hasValues, names: () => true, hasFailed: () => false, describes: () => true };
  return { cluster: clusterOf(text), snapshot };
}

function real(tables: Json): ComparisonSide {
  const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
  const files = [fileOf('cluster.json', JSON.stringify(collected(tables)))];
  return importedSide(importBlocks(files, { decode, cluster: undefined, hosts: undefined }));
}

/** `kind setting: verdict` for all that is reported; the verdict is the same in both orders, except for its side. */
function reported(design: string, other: ComparisonSide): readonly string[] {
  const own = designSide(clusterOf(design));
  const [rows = [], reversed = []] = [compareSettings(own, other), compareSettings(other, own)].map(
    ({ differences, state }) =>
      [...differences, ...state].map(
        ({ subject, part, setting = 'block', verdict }) => `${(part ?? subject).kind} ${setting}: ${verdict}`,
      ),
  );
  const unknown = (all: readonly string[]): number => all.filter((row) => row.endsWith('unknown')).length;
  expect([reversed.length, unknown(reversed)]).toEqual([rows.length, unknown(rows)]);
  return rows;
}

/**
 * The current state is not a setting, copies are reported as blocks, and SQL Server sets the owners of an
 * availability group from its replicas.
 */
const settings = attributes.filter(
  ({ kind, name }) =>
    !isForPlanning(kind, name) &&
    !['owner', 'state', 'host', 'protected_by'].includes(name) &&
    `${kind} ${name}` !== 'availability_group possible_owners',
);

describe.each(settings)('$name of $kind', ({ kind, name, values }) => {
  const [one, other] = values.map((value) => designWith({ [kind]: { [name]: value } })) as [string, string];
  const row = `${kind} ${name}: `;

  it('is reported if the snapshot has another value', () => {
    // A configuration is identified by its virtual machine.
    const expected = name === 'configuration' ? 'virtual_machine_configuration block: ' : row;
    expect(reported(one, asSnapshot(other, true)).join('\n')).toContain(expected);
  });

  it('is unknown if the snapshot lacks it, even if the import assumes the same value', () => {
    // An import has the type of every resource.
    const verdict = name === 'scale_out' ? 'different' : 'unknown';
    for (const design of [one, other]) {
      const assumed = name === 'scale_out' ? [one, other].find((text) => text !== design) : design;
      expect(reported(design, asSnapshot(assumed ?? '', false))).toContain(row + verdict);
    }
  });
});

describe('a cluster without roles, disks and virtual machines', () => {
  const design = 'cluster HVCL\ndisk D\ngroup G\nvirtual_machine V { host = HV01 }';
  const core = group('Cluster Group', { GroupType: 'Cluster', IsCoreGroup: true });
  const empty = { Quorum: {}, Groups: [core], Resources: [], SharedVolumes: [], Disks: [], VMs: [] };
  const failed = (What: string): Json => ({ Warnings: [{ Node: 'HV01', What, Text: 'Access is denied.' }] });

  it.each<readonly [string, Json, readonly string[]]>([
    ['all was read', {}, []],
    ['the groups are not listed', { Groups: null }, ['group']],
    ['the resources are not listed', { Resources: null }, ['disk']],
    ['Get-ClusterSharedVolume has failed', failed('Get-ClusterSharedVolume'), ['disk']],
    ['Get-VM has failed', failed('Get-VM'), ['virtual_machine']],
    ['a node did not answer', { Nodes: [{ ...node('HV01', 1), Reached: false }] }, ['virtual_machine']],
  ])('lacks the designed ones, unless they could not be seen: %s', (_, tables, unknown) => {
    const kinds = ['disk', 'group', 'virtual_machine'];
    expect(reported(design, real({ ...empty, ...tables }))).toEqual(
      expect.arrayContaining(kinds.map((kind) => `${kind} block: ${unknown.includes(kind) ? 'unknown' : 'only_a'}`)),
    );
  });
});

describe('a design and what the collector has found', () => {
  const design = String.raw`cluster HVCL { version = "2022"  quorum { witness = "Cluster Disk 1" } }
site North
rack R1
switch ToR
server DC
network LAN
node HV01 { memory = 64GB  adapter NIC1 { switch = ToR  networks = [LAN] } }
storage North
storage South
disk "Cluster Disk 1" { storage = North }
disk "Cluster Disk 2" { storage = North  shared_volume = true  volume "C:\ClusterStorage\Volume1"  replica South }
group SQL {
  virtual_machine SQL { memory = 4GB  vhd "C:\ClusterStorage\Volume1\SQL\os.vhdx"  passthrough_disk P  workload App }
  physical_disk P; storage_class T; ip_address I; network_name N; file_server F; file_share S
  generic_service G1; generic_application G2; generic_script G3; resource R
  availability_group AG { replica HV01 }
}
affinity_rule Rule { kind = same_node  groups = [SQL] }
guest_cluster Guest { members = [SQL] }
nlb_cluster Web { members = [SQL] }
application Shop { needs = SQL }
tier Gold { rto = 1h }
replication Copy { destination = DC }
backup Nightly { destination = DC }
`;

  it('have every kind of block in common, or it is reported', () => {
    const common = [
      'cluster',
      'quorum',
      'disk',
      'volume',
      'group',
      'virtual_machine',
      'virtual_machine_configuration',
      'vhd',
    ];
    const withoutSettings = ['application', 'tier', 'rules', 'scenario', 'defaults', 'include'];
    const rows = reported(design, real({})).join('\n');
    const silent = Object.keys(blocks).filter((kind) => !new RegExp(`^${kind} block: `, 'm').test(rows));
    expect(silent.toSorted()).toEqual([...common, ...withoutSettings].toSorted());
  });

  const replication = { Name: 'R', ResourceType: 'Storage Replica', OwnerGroup: 'SQL', OwnerGroupId: 'group-SQL' };
  it.each<readonly [string, Json, string]>([
    ['an older file', {}, 'unknown'],
    ['a failed cmdlet', { Cluster: { Name: 'HVCL', SRPartnerships: null } }, 'unknown'],
    ['a partnership', { Cluster: { Name: 'HVCL', SRPartnerships: 1 } }, 'unknown'],
    ['no partnership', { Cluster: { Name: 'HVCL', SRPartnerships: 0 } }, 'only_a'],
    [
      'no partnership on this node',
      { Cluster: { Name: 'HVCL', SRPartnerships: 0 }, Resources: [replication] },
      'unknown',
    ],
  ])('report the replica of a disk for %s', (_, tables, verdict) => {
    expect(reported(design, real(tables)).filter((row) => row.startsWith('replica '))).toEqual([
      `replica block: ${verdict}`,
    ]);
  });

  it.each([
    ['', []],
    ['check_heartbeat = true', []],
    ['check_heartbeat = false', ['virtual_machine check_heartbeat: different']],
  ])('differ in the heartbeat check only if the design states it: %j', (setting, expected) => {
    const tables = { Resources: machineResources('SQL', { Parameters: { VmId: 'id-SQL', CheckHeartbeat: 1 } }) };
    const rows = reported(design.replace('memory = 4GB', `memory = 4GB  ${setting}`), real(tables));
    expect(rows.filter((row) => row.includes('check_heartbeat'))).toEqual(expected);
  });

  it.each([
    ['true', 'Scale Out File Server', 0],
    ['true', 'File Server', 1],
    ['false', 'Scale Out File Server', 1],
  ])('compare scale_out = %s with the type %s', (value, type, count) => {
    const resource = { Name: 'F', ResourceType: type, OwnerGroup: 'Files', OwnerGroupId: 'group-Files' };
    const tables = { Groups: [group('Files', { GroupType: 'Unknown' })], Resources: [resource], VMs: [] };
    const rows = reported(`cluster HVCL\ngroup Files { file_server F { scale_out = ${value} } }`, real(tables));
    expect(rows.filter((row) => row.endsWith('scale_out: different'))).toHaveLength(count);
  });
});
