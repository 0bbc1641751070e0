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

const bareScaleOut = 'group SOFS { file_server SOFS { scale_out = true } }';

const filer = 'group Filer { owner = B  virtual_machine Filer { memory = 4GB } }';

const named = `storage = [Array]  group Orders { owner = SQL1  ip_address Address  network_name Name { depends_on = Address } }`;

const withoutDomain = `${guests(named, 'domain_controllers = [DC]')}server DC\nnode C { memory = 8GB }`;

const local = (contents: string): string => `${twoArrays}virtual_machine Tool { host = A  memory = 2GB  ${contents} }`;

const scriptBeside = (owner: string): string =>
  `${twoArrays}${fileServer}group Job { owner = ${owner}  generic_script Run { script_file_path = "F:\\run.vbs" } }`;

const job = (resources: string): string => `${twoArrays}group Job { owner = A  ${resources} }`;

const share = 'storage NAS { kind = smb }\ndisk Share { storage = NAS  volume "\\\\NAS\\VMs" }';

/** What is down at the end of a run, and what was only interrupted. */
function outcomeOf(design: string, actions: readonly string[]): string {
  const { outages, bounded, events } = runOf(clusterOf(design), actions);
  expect(events.filter((event) => !event.cause && !hasNoCause(event)).map(({ text }) => text)).toEqual([]);
  const down = new Set(outages.filter(({ to_ms }) => to_ms === null).map(({ subject }) => subject.name));
  const names = [...new Set(outages.map(({ subject }) => subject.name))].toSorted();
  return bounded ? 'no end' : names.map((name) => `${name} ${down.has(name) ? 'down' : 'back'}`).join(', ');
}

describe('nothing runs without what it needs', () => {
  // prettier-ignore
  it.each<[says: string, design: string, actions: string, outcome: string]>([
    ['a resource needs the volume of its data', job('resource R { path = "C:\\ClusterStorage\\Volume2\\R" }'), '0s fail disk CSV2', 'Job down'],
    ['a dependency on a shared volume keeps nothing from starting', job('generic_service S  resource R { depends_on = S and CSV2 }'), '0s fail node A', 'Job back'],
    ['but the resource needs that volume', job('resource R { depends_on = CSV2 }'), '0s fail disk CSV2', 'Job down'],
    ['and no other', job('resource R { depends_on = CSV2 }'), '0s fail disk CSV1', ''],
    ['a virtual machine starts with such a dependency', job('virtual_machine Job { memory = 1GB  depends_on = CSV2 }'), '0s fail node A', 'Job back'],
    ['and needs the volume, too', job('virtual_machine Job { memory = 1GB  depends_on = CSV2 }'), '0s fail disk CSV2', 'Job down'],
    ['a guest cluster needs a storage on which it names no disk', guests(`storage = [Array]  ${orders}`), '0s fail storage Array', 'FCI down'],
    ['also without roles', guests('storage = [Array]'), '0s fail storage Array', 'FCI down'],
    ['it returns with the storage', guests(`storage = [Array]  ${orders}`), '0s fail storage Array; 5m repair storage Array', 'FCI back'],
    ['its role leaves a host without a path', guests(`storage = [Array]  ${orders}`), '0s disconnect node A from storage Array', 'FCI back'],
    ['it does not need a storage that it does not list', guests(orders), '0s fail storage Array', ''],
    ['a share in a guest needs its disk', `${guests('group Shares { file_server F { scale_out = true }  file_share S { path = "C:\\ClusterStorage\\Volume9\\S"  depends_on = F } }')}disk Nine { storage = Array  shared_volume = true  volume "C:\\ClusterStorage\\Volume9" }`, '0s fail disk Nine', 'FCI down, SQL1 down, SQL2 down'],
    ['a guest does not take over a witness or a name without the domain', withoutDomain, '0s fail server DC; 1m fail node A', 'FCI down, SQL1 back'],
    ['it does when the domain returns', withoutDomain, '0s fail server DC; 1m fail node A; 1h repair server DC', 'FCI back, SQL1 back'],
    ['a virtual machine needs its configuration', configurationOnSlow, '0s fail storage Slow', 'ERP down'],
    ['also one that is written beside its short form', `${twoArrays}group ERP { virtual_machine_configuration Settings { path = "C:\\ClusterStorage\\Volume2\\ERP" }  virtual_machine ERP { memory = 1GB } }`, '0s fail storage Slow', 'ERP down'],
    ['also outside the cluster', local('configuration_path = "C:\\ClusterStorage\\Volume2\\Tool"'), '0s fail storage Slow', 'Tool down'],
    ['one outside the cluster needs its share', `${local('vhd "\\\\NAS\\VMs\\t.vhdx"')}\n${share}`, '0s fail storage NAS', 'Tool down'],
    ['a share of a scale-out file server needs its volume', onShareOf('SOFS', scaleOut), '0s fail storage Slow', 'ERP down, SOFS down'],
    ['it returns with the volume', onShareOf('SOFS', scaleOut), '0s fail storage Slow; 1h repair storage Slow', 'ERP back, SOFS back'],
    ['it does not need the owner of that role', onShareOf('SOFS', scaleOut), '0s fail node B', ''],
    ['a share of a file server waits for its failover', onShareOf('fs01.example.com', fileServer), '0s fail node B', 'ERP back, Files back'],
    ['both start again after a loss of power', onShareOf('FS01', fileServer), '0s fail node A; 0s fail node B; 1h repair node A; 1h repair node B', 'ERP back, Files back'],
    ['a share needs its virtual machine', onShareOf('Filer', filer), '0s offline group Filer', 'ERP down, Filer down'],
    ['a share needs its server', onShareOf('NAS', 'server NAS'), '0s fail server NAS', 'ERP down'],
    ['a share needs the storage of its name', onShareOf('NAS', 'storage NAS { kind = smb }'), '0s fail storage NAS', 'ERP down'],
    ['a virtual machine on its own share never starts again', `${twoArrays}${erp('vhd "\\\\ERP\\VMs\\erp.vhdx"')}`, '0s fail node A', 'ERP down'],
    ['a scale-out file server without shares needs every volume', `${twoArrays}${bareScaleOut}`, '0s fail storage Slow', 'SOFS down'],
    ['a script needs its volume', `${twoArrays}group Job { generic_script Run { script_file_path = "C:\\ClusterStorage\\Volume1\\run.vbs" } }`, '0s fail disk CSV1', 'Job down'],
    ['an address that is coming online needs its network', `${twoArrays}group App { owner = A  ip_address Other { network = LAN } }`, '0s move group App to B; 1s fail network LAN', 'App down'],
    ['a share needs its node', onShareOf('B', ''), '0s fail node B', 'ERP down'],
    ['and a way to it', `${onShareOf('B', '')}node C { memory = 8GB }`, '0s isolate node B', 'ERP down'],
    ['which can return', `${onShareOf('B', '')}node C { memory = 8GB }`, '0s isolate node B; 5m rejoin node B', 'ERP back'],
    ['so does a witness share', witnessOnStorage.replace('\\\\NAS', '\\\\A'), '0s fail node A', 'ERP down'],
    ['a role answers to its address', onShareOf('10.0.0.5', fileServer.replace('network = LAN', 'address = "10.0.0.5"')), '0s fail disk Data', 'ERP down, Files down'],
    ['a share on a local drive stays on its node', `${twoArrays}${fileServer.replace('file_server', 'file_share Docs { path = "C:\\Docs"  depends_on = Name }  file_server')}`, '0s fail node B', 'Files down'],
    ['a mount point needs the volume above it', `${twoArrays}disk Sub { storage = Slow  volume "C:\\ClusterStorage\\Volume1\\Sub" }\n${erp('vhd "C:\\ClusterStorage\\Volume1\\Sub\\erp.vhdx"')}`, '0s fail disk CSV1', 'ERP down'],
    ['so does a program', `${twoArrays}group Job { generic_application Run { command_line = "C:\\ClusterStorage\\Volume1\\run.exe /a" } }`, '0s fail disk CSV1', 'Job down'],
    ['a script does not run apart from the role with its disk', scriptBeside('B'), '0s offline group Files', 'Files down, Job down'],
    ['also at the start', scriptBeside('A'), '0s fail disk CSV1', 'Job back'],
    ['a witness share fails with its storage', witnessOnStorage, '0s fail storage Filer; 0s fail node A', 'ERP down'],
    ['an asynchronous disk stays with its source', replicated('mode = asynchronous'), '0s fail node N1', 'ERP down'],
    ['until an administrator forces it', replicated('mode = asynchronous'), '0s fail node N1; 1h force failover of Data to South', 'ERP back'],
    ['a manual replica is not reversed by a failover', replicated('failover_mode = manual'), '0s fail node N1', 'ERP down'],
    ['a synchronous disk is', replicated(''), '0s fail node N1', 'ERP back'],
    ['an outdated one is not', replicated(''), '0s fail storage South; 5m repair storage South; 6m fail node N1; 20m fail storage South', 'ERP down'],
    ['a storage is connected to the switches of its site', cabledArray('networks = [iSCSI]  site = North'), '0s fail switch SanNorth', 'ERP down'],
    ['or of the site of its rack', cabledArray('networks = [iSCSI]  rack = R1'), '0s fail switch SanNorth', 'ERP down'],
    ['or to those it names', cabledArray('networks = [iSCSI]  site = North  switches = [SanNorth, SanSouth]'), '0s fail switch SanNorth', ''],
    ['also without networks', cabledArray('switches = [SanSouth]'), '0s fail switch SanSouth', 'ERP down'],
    ['otherwise to every switch', cabledArray('networks = [iSCSI]'), '0s fail switch SanNorth', ''],
    ['a storage fails with its rack', cabledArray('rack = R1'), '0s fail rack R1', 'ERP down'],
    ['the witness is lost with the only domain controller on the first node', controllerOn('A'), '0s fail node A', 'DC down'],
    ['and on the second', controllerOn('B'), '0s fail node B', 'DC down'],
    ['but not with a local account', controllerOn('B', 'local_account = true'), '0s fail node B', 'DC back'],
  ])('%s', (_, design, actions, outcome) => {
    expect(outcomeOf(design, actions.split('; '))).toBe(outcome);
  });
});
