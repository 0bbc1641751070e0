/** Nothing runs without what it needs. Each row says: with this design, after these actions, this is the outcome. */

import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import {
  cabledArray,
  configurationOnSlow,
  controllerOn,
  erp,
  fileServer,
  guests,
  onShareOf,
  orders,
  replicated,
  scaleOut,
  twoArrays,
  witnessOnStorage,
} from '../support/needs';
import { hasNoCause, runOf } from './support';

/** Lists the services with an outage: `down` at the end of the run, or `back` by then. */
function outcomeOf(design: string, actions: readonly string[]): string {
  const { outages, bounded, events } = runOf(clusterOf(design), actions);
  expect(events.filter((event) => !event.cause && !hasNoCause(event)).map(({ text }) => text)).toEqual([]);
  const down = new Set(outages.filter(({ to_ms }) => to_ms === null).map(({ subject }) => subject.name));
  const names = [...new Set(outages.map(({ subject }) => subject.name))].toSorted();
  if (bounded) return 'no end';
  return names.map((name) => `${name} ${down.has(name) ? 'down' : 'back'}`).join(', ') || 'no outage';
}

/** Tests the rows of a table `design | actions | outcome`. The first column is a key of `designs`. */
function examples(designs: Readonly<Record<string, string>>, table: string): void {
  const rows = table
    .trim()
    .split('\n')
    .map((row) => row.trim().split(/ +\| /));
  it.each(rows)('%s, after %s: %s', (name, actions, outcome) => {
    expect(outcomeOf(designs[name] ?? expect.unreachable(`No design "${name}".`), actions.split('; '))).toBe(outcome);
  });
}

/** The volumes of the disks CSV1 and CSV2 of `twoArrays`. They are on the storages Fast and Slow. */
const [csv1, csv2] = ['C:\\ClusterStorage\\Volume1', 'C:\\ClusterStorage\\Volume2'];

describe('a resource needs its volumes and networks', () => {
  const job = (resources: string): string => `${twoArrays}group Job { owner = A  ${resources} }`;
  /** F: is the disk of the role Files, which runs on B. */
  const scriptOnF = (owner: string): string =>
    `${twoArrays}${fileServer}group Job { owner = ${owner}  generic_script Run { script_file_path = "F:\\run.vbs" } }`;
  const designs = {
    'data on CSV2': job(`resource R { path = "${csv2}\\R" }`),
    'depends on CSV2': job('resource R { depends_on = CSV2 }'),
    'depends on a service and CSV2': job('generic_service S  resource R { depends_on = S and CSV2 }'),
    'VM that depends on CSV2': job('virtual_machine Job { memory = 1GB  depends_on = CSV2 }'),
    'script on CSV1': job(`generic_script Run { script_file_path = "${csv1}\\run.vbs" }`),
    'program on CSV1': job(`generic_application Run { command_line = "${csv1}\\run.exe /a" }`),
    'script on the disk of Files': scriptOnF('B'),
    'that script, declared on A': scriptOnF('A'),
    'address in LAN': job('ip_address Other { network = LAN }'),
  };
  examples(
    designs,
    `
    data on CSV2                  | 0s fail disk CSV2                           | Job down
    depends on CSV2               | 0s fail disk CSV2                           | Job down
    depends on CSV2               | 0s fail disk CSV1                           | no outage
    depends on a service and CSV2 | 0s fail node A                              | Job back
    VM that depends on CSV2       | 0s fail node A                              | Job back
    VM that depends on CSV2       | 0s fail disk CSV2                           | Job down
    script on CSV1                | 0s fail disk CSV1                           | Job down
    program on CSV1               | 0s fail disk CSV1                           | Job down
    script on the disk of Files   | 0s offline group Files                      | Files down, Job down
    that script, declared on A    | 0s fail disk CSV1                           | Job back
    address in LAN                | 0s move group Job to B; 1s fail network LAN | Job down`,
  );
});

describe('a guest cluster needs its storage and the domain', () => {
  const shares = `group Shares { file_server F { scale_out = true }
    file_share S { path = "C:\\ClusterStorage\\Volume9\\S"  depends_on = F } }`;
  const diskNine = 'disk Nine { storage = Array  shared_volume = true  volume "C:\\ClusterStorage\\Volume9" }';
  const roleWithName = 'group Orders { owner = SQL1  ip_address Address  network_name Name { depends_on = Address } }';
  const inDomain = guests(`storage = [Array]  ${roleWithName}`, 'domain_controllers = [DC]');
  const designs = {
    'lists Array': guests(`storage = [Array]  ${orders}`),
    'lists Array, no roles': guests('storage = [Array]'),
    'lists no storage': guests(orders),
    'share on Nine': `${guests(shares)}${diskNine}`,
    'needs DC': `${inDomain}server DC\nnode C { memory = 8GB }`,
  };
  examples(
    designs,
    `
    lists Array           | 0s fail storage Array                                  | FCI down
    lists Array           | 0s fail storage Array; 5m repair storage Array         | FCI back
    lists Array           | 0s disconnect node A from storage Array                | FCI back
    lists Array, no roles | 0s fail storage Array                                  | FCI down
    lists no storage      | 0s fail storage Array                                  | no outage
    share on Nine         | 0s fail disk Nine                                      | FCI down, SQL1 down, SQL2 down
    needs DC              | 0s fail server DC; 1m fail node A                      | FCI down, SQL1 back
    needs DC              | 0s fail server DC; 1m fail node A; 1h repair server DC | FCI back, SQL1 back`,
  );
});

describe('a virtual machine needs its files', () => {
  const outsideCluster = (contents: string): string =>
    `${twoArrays}virtual_machine Tool { host = A  memory = 2GB  ${contents} }\n`;
  const nas = 'storage NAS { kind = smb }\ndisk Share { storage = NAS  volume "\\\\NAS\\VMs" }';
  const configurationWithoutReference = `${twoArrays}group ERP {
    virtual_machine_configuration Settings { path = "${csv2}\\ERP" }  virtual_machine ERP { memory = 1GB } }`;
  const mountPoint = `disk Sub { storage = Slow  volume "${csv1}\\Sub" }\n`;
  const designs = {
    'configuration on Slow': configurationOnSlow,
    'configuration on Slow, only in the same role': configurationWithoutReference,
    'not clustered, configuration on Slow': outsideCluster(`configuration_path = "${csv2}\\Tool"`),
    'not clustered, disk on NAS': `${outsideCluster('vhd "\\\\NAS\\VMs\\t.vhdx"')}${nas}`,
    'disk on a mount point in CSV1': `${twoArrays}${mountPoint}${erp(`vhd "${csv1}\\Sub\\erp.vhdx"`)}`,
  };
  examples(
    designs,
    `
    configuration on Slow                        | 0s fail storage Slow | ERP down
    configuration on Slow, only in the same role | 0s fail storage Slow | ERP down
    not clustered, configuration on Slow         | 0s fail storage Slow | Tool down
    not clustered, disk on NAS                   | 0s fail storage NAS  | Tool down
    disk on a mount point in CSV1                | 0s fail disk CSV1    | ERP down`,
  );
});

describe('the virtual machine ERP needs the computer that shares its disk', () => {
  const filer = 'group Filer { owner = B  virtual_machine Filer { memory = 4GB } }';
  const designs = {
    'SOFS on B': onShareOf('SOFS', scaleOut),
    'Files by DNS name': onShareOf('fs01.example.com', fileServer),
    'Files by address': onShareOf('10.0.0.5', fileServer.replace('network = LAN', 'address = "10.0.0.5"')),
    'VM Filer': onShareOf('Filer', filer),
    'ERP itself': onShareOf('ERP', ''),
    'server NAS': onShareOf('NAS', 'server NAS'),
    'storage NAS': onShareOf('NAS', 'storage NAS { kind = smb }'),
    'node B': onShareOf('B', ''),
    'node B of three': `${onShareOf('B', '')}node C { memory = 8GB }`,
  };
  examples(
    designs,
    `
    SOFS on B         | 0s fail storage Slow                         | ERP down, SOFS down
    SOFS on B         | 0s fail storage Slow; 1h repair storage Slow | ERP back, SOFS back
    SOFS on B         | 0s fail node B                               | no outage
    Files by DNS name | 0s fail node B                               | ERP back, Files back
    Files by address  | 0s fail disk Data                            | ERP down, Files down
    VM Filer          | 0s offline group Filer                       | ERP down, Filer down
    ERP itself        | 0s fail node A                               | ERP down
    server NAS        | 0s fail server NAS                           | ERP down
    storage NAS       | 0s fail storage NAS                          | ERP down
    node B            | 0s fail node B                               | ERP down
    node B of three   | 0s isolate node B                            | ERP down
    node B of three   | 0s isolate node B; 5m rejoin node B          | ERP back`,
  );

  it('both start again after a loss of power', () => {
    const actions = ['0s fail node A', '0s fail node B', '1h repair node A', '1h repair node B'];
    expect(outcomeOf(onShareOf('FS01', fileServer), actions)).toBe('ERP back, Files back');
  });
});

describe('a file server needs the volumes of its shares', () => {
  const localShare = 'file_share Docs { path = "C:\\Docs"  depends_on = Name }';
  const designs = {
    'scale-out, names no share': `${twoArrays}group SOFS { file_server SOFS { scale_out = true } }`,
    'share on a local drive of B': `${twoArrays}${fileServer.replace('file_server', `${localShare}  file_server`)}`,
  };
  examples(
    designs,
    `
    scale-out, names no share   | 0s fail storage Slow | SOFS down
    share on a local drive of B | 0s fail node B       | Files down`,
  );
});

describe('a witness share needs its computer, its storage and the domain', () => {
  const designs = {
    'share on the storage Filer': witnessOnStorage,
    'share on node A': witnessOnStorage.replace('\\\\NAS', '\\\\A'),
    'only domain controller on A': controllerOn('A'),
    'only domain controller on B': controllerOn('B'),
    'controller on B, local account': controllerOn('B', 'local_account = true'),
  };
  examples(
    designs,
    `
    share on the storage Filer     | 0s fail storage Filer; 0s fail node A | ERP down
    share on node A                | 0s fail node A                        | ERP down
    only domain controller on A    | 0s fail node A                        | DC down
    only domain controller on B    | 0s fail node B                        | DC down
    controller on B, local account | 0s fail node B                        | DC back`,
  );
});

describe('a replicated disk only fails over by itself if it is synchronous and automatic', () => {
  const designs = {
    synchronous: replicated(''),
    asynchronous: replicated('mode = asynchronous'),
    manual: replicated('failover_mode = manual'),
  };
  examples(
    designs,
    `
    synchronous  | 0s fail node N1                                     | ERP back
    asynchronous | 0s fail node N1                                     | ERP down
    asynchronous | 0s fail node N1; 1h force failover of Data to South | ERP back
    manual       | 0s fail node N1                                     | ERP down`,
  );

  it('it does not fail over to an outdated replica', () => {
    const actions = ['0s fail storage South', '5m repair storage South', '6m fail node N1', '20m fail storage South'];
    expect(outcomeOf(designs.synchronous, actions)).toBe('ERP down');
  });
});

describe('a storage needs its rack, and the switches that it names, or else those of its site, or else any', () => {
  const designs = {
    'names both switches': cabledArray('networks = [iSCSI]  site = North  switches = [SanNorth, SanSouth]'),
    'names SanSouth, no network': cabledArray('switches = [SanSouth]'),
    'in North': cabledArray('networks = [iSCSI]  site = North'),
    'in a rack in North': cabledArray('networks = [iSCSI]  rack = R1'),
    'in no site': cabledArray('networks = [iSCSI]'),
    'in R1, no network': cabledArray('rack = R1'),
  };
  examples(
    designs,
    `
    names both switches        | 0s fail switch SanNorth | no outage
    names SanSouth, no network | 0s fail switch SanSouth | ERP down
    in North                   | 0s fail switch SanNorth | ERP down
    in a rack in North         | 0s fail switch SanNorth | ERP down
    in no site                 | 0s fail switch SanNorth | no outage
    in R1, no network          | 0s fail rack R1         | ERP down`,
  );
});
