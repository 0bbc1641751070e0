import { describe, expect, it } from 'vitest';
import type { Run } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { targetsVerdictOf } from '../support/targets';
import { judged, runOf } from './support';

/** Node A owns the volume and the witness. */
function design(rto: string, services: string, settings = ''): string {
  return `cluster C { version = "2022"  ${settings}  quorum { witness = "cloud" } }
network LAN
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/One" }
tier Gold { rto = ${rto}  disaster_rto = 1d }
${services}`;
}

function machine(name: string, role: string, folder = 'C:/ClusterStorage/One'): string {
  return `group ${name} { ${role}  virtual_machine ${name} { memory = 4GB  vhd "${folder}/${name}.vhdx" } }`;
}

const third = 'node D { memory = 64GB }';
const gold = machine('V', 'owner = B  tier = Gold');
const plain = machine('W', 'owner = B');
const shares = (role: string): string => `group Files { ${role}  file_server Files { scale_out = true }
  file_share Data { path = "C:/ClusterStorage/One/Data" } }`;
const goldShares = shares('owner = A  tier = Gold');
const behindShare = `${shares('owner = A')}\n${machine('V', 'owner = B  tier = Gold', '\\\\Files\\Data')}`;
const guests = `${third}\n${machine('G1', 'owner = B')}\n${machine('G2', 'owner = D')}
guest_cluster G { members = [G1, G2]  group SQL { owner = G1  tier = Gold  generic_service Engine } }`;
const pool = 'storage Pool { kind = storage_spaces_direct }';
const volume = (name: string): string => `disk ${name} { storage = SAN  shared_volume = true }`;
const withoutFiles = 'group V { owner = B  tier = Gold  virtual_machine V { memory = 4GB } }';
const withStorage = (storage: string, role = withoutFiles): string =>
  design('5s', `${third}\n${role}`).replace(/storage SAN\n.*/, storage);
const bareShares = 'group Files { owner = B  tier = Gold  file_server Files { scale_out = true } }';
const database = `group SQL { owner = G1  tier = Gold
  resource Engine { type = "SQL Server"  path = "C:/ClusterStorage/Data" } }`;
const inGuests = (role: string): string =>
  design(
    '5s',
    `${['G1', 'G2', 'G3'].map((name) => machine(name, 'owner = B')).join('\n')}
storage Array { kind = iscsi }
disk Data { storage = Array  shared_volume = true  clustered = false  volume "C:/ClusterStorage/Data" }
guest_cluster G { members = [G1, G2, G3]  storage = [Array]  ${role} }`,
  );
const service = 'group SQL { owner = G1  tier = Gold  generic_service Engine }';
const crashG3 = '0s crash virtual_machine G3';
const fastGuests = (rto: string): string =>
  design(
    rto,
    `${machine('G1', 'owner = A')}\n${machine('G2', 'owner = B')}
guest_cluster G { members = [G1, G2]  version = "2016"  quorum { witness = "cloud" }  ${service} }`,
  );
const slow = (threshold: number): string => `same_subnet_threshold = ${threshold}`;
const zoned = design('5s', `${third}\n${gold}`).replace('storage SAN', 'storage SAN { nodes = [A, B] }');
const fourth = 'node E { memory = 64GB }';
const failTwo = '0s fail node D; 30s fail node E';
const failA = '0s fail node A';

function outagesIn({ outages, unlistedOutages }: Run): string {
  return [...outages, ...unlistedOutages]
    .map(({ subject, from_ms, to_ms }) => `${subject.name} ${from_ms / 1000}-${to_ms === null ? '' : to_ms / 1000}`)
    .sort()
    .join(', ');
}

describe('the wait for a new owner of a Cluster Shared Volume', () => {
  // prettier-ignore
  it.each<readonly [string, string, string, string]>([
    ['includes the wait for the witness', design('25s', gold), failA, 'V 0-26'],
    ['is tolerated within the RTO', design('26s', gold), failA, ''],
    ['ends with the detection', design('5s', `${third}\n${gold}`), failA, 'V 0-20'],
    ['is no outage without the RTO', design('5s', `${gold}\n${plain}`), failA, 'V 0-26'],
    ['follows the loss of any node that may own it', design('5s', `${third}\n${gold}`), '0s fail node D', 'V 0-20'],
    ['does not follow that of a node without a path', zoned, '0s fail node D', ''],
    ['does not follow a clean stop', design('5s', `${third}\n${gold}`), '0s stop node D', ''],
    ['does not follow a drain', design('5s', gold), '0s drain node A; 1m fail node A', ''],
    ['follows the isolation of the owner', design('5s', `${third}\n${gold}`), '0s isolate node A', 'V 0-20'],
    ['follows that of any other node', design('5s', machine('V', 'owner = A  tier = Gold')), '0s isolate node B', 'V 0-20'],
    ['holds a node that is cut off', design('5s', `${third}\n${gold}`), '0s isolate node B; 10s rejoin node B', 'V 0-10'],
    ['holds what is in a pool without volumes', withStorage(pool), failA, 'V 0-20'],
    ['holds what is on one of several volumes', withStorage(`storage SAN\n${volume('One')}\n${volume('Two')}`), failA, 'V 0-20'],
    ['holds what is on one of several storages', withStorage(`${pool}\nstorage SAN\n${volume('One')}`), failA, 'V 0-20'],
    ['holds a virtual machine in a design without storage', withStorage(''), failA, 'V 0-20'],
    ['does not hold one on the disk of its role', withStorage('storage SAN\ndisk Lun { storage = SAN }', withoutFiles.replace('Gold', 'Gold  physical_disk Lun')), failA, ''],
    ['does not hold what can only be on a file share', withStorage('storage Filer { kind = smb }'), failA, ''],
    ['holds a scale-out file server without volumes', withStorage('storage SAN', bareShares), failA, 'Files 0-20'],
    ['also without storage', withStorage('', bareShares), failA, 'Files 0-20'],
    ['holds a role on a volume of its guest cluster', inGuests(database), crashG3, 'G 0-20, G3 0-80.5, SQL 0-20'],
    ['holds a scale-out file server in guests', inGuests(bareShares.replace('owner = B', 'owner = G1')), crashG3, 'Files 0-20, G 0-20, G3 0-80.5'],
    ['does not hold other roles in guests', inGuests(service).replace('storage = [Array]', ''), crashG3, 'G3 0-80.5'],
    ['holds those on shared disks without a disk of their own', inGuests(service), crashG3, 'G 0-20, G3 0-80.5, SQL 0-20'],
    ['holds a guest cluster without roles', `${inGuests('')}\napplication Shop { needs = G  tier = Gold }`, crashG3, 'G 0-20, G3 0-80.5, Shop 0-20'],
    ['delays a role that has failed over sooner', fastGuests('20s'), failA, 'G 0-26, G1 0-340.5, SQL 0-26'],
    ['unless that is within its RTO', fastGuests('26s'), failA, 'G 0-18, G1 0-340.5, SQL 0-18'],
    ['follows a pause without a drain', withStorage(pool), '0s pause node A; 1m fail node A', 'V 60-80'],
    ['does not follow a node that has left before', design('5s', `${third}\n${gold}`).replace('storage SAN', 'storage SAN { nodes = [B, D] }'), '0s stop node D; 10m fail node A', ''],
    ['holds a scale-out file server', design('10s', goldShares), failA, 'Files 0-26'],
    ['also if its owner is isolated', design('10s', `${third}\n${goldShares}`), '0s isolate node A', 'Files 0-20'],
    ['holds what is on its shares', design('10s', behindShare), failA, 'V 0-26'],
    ['holds the roles of a guest cluster', design('10s', guests), failA, 'G 0-20, SQL 0-20'],
    ['is tolerated for 60 s', design('1h', plain, slow(54)), failA, ''],
    ['continues if a second node is lost', design('1h', `${third}\n${fourth}\n${plain}`, slow(60)), failTwo, 'W 0-90'],
    ['is an outage after that', design('1h', plain, slow(55)), failA, 'W 0-61'],
  ])('%s', (_, text, actions, expected) => {
    expect(outagesIn(runOf(clusterOf(text), actions.split('; ')))).toBe(expected);
  });

  it.each([
    [gold, 'disk CSV'],
    [behindShare, 'the volume behind the file share of Files'],
    [`${third}\n${gold}`, 'disk CSV, which D may have owned', '0s fail node D'],
  ])('names what lacks its owner: %#', (services, volume, action = failA) => {
    const { outages } = runOf(clusterOf(design('5s', services)), [action]);
    expect(outages.flatMap(({ waits }) => waits)).toEqual([{ why: 'detection', names: [volume], from_ms: 0 }]);
  });

  it('lengthens no outage of a service that tolerates it', () => {
    const outagesWith = (rto: string): string =>
      outagesIn(runOf(clusterOf(design(rto, `${gold}\n${plain}`)), ['0s fail witness', failA]));
    expect([outagesWith('5s'), outagesWith('1h')]).toEqual(['V 0-, W 20-', 'V 20-, W 20-']);
  });

  it.each([
    ['25s', 'missed', false],
    ['26s', 'met', true],
  ])('gives the same answer for an RTO of %s in targets and scenarios: %s', (rto, status, passed) => {
    const text = design(rto, goldShares);
    const result = targetsVerdictOf(text).results.find(({ scope }) => scope === 'component');
    expect(result?.downtime.status).toBe(status);
    expect(judged(text, [`at ${failA}`, 'expect no outage of Files'])[0]?.[1]).toBe(passed);
  });
});
