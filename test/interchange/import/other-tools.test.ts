import { describe, expect, it } from 'vitest';
import type { ImportedDesign } from '../../../src/interchange/import';
import { fileOf, imported, reportOf } from './collected';

const csv = (text: string, name = 'list.csv') => fileOf(name, text.replaceAll(' / ', '\n'));
const importRows = (text: string): ImportedDesign => imported([csv(text)]);
const importObjects = (...objects: readonly object[]): ImportedDesign =>
  imported([fileOf('list.json', JSON.stringify(objects))]);

const nodesIn = ({ text }: ImportedDesign): number => text.match(/^node /gm)?.length ?? 0;

describe('a list whose memory has a title for hosts', () => {
  // prettier-ignore
  it.each<readonly [text: string, runningGb: number]>([
    ['Name,State,Status,Provisioned Space,Host CPU,Host Mem / A,Powered On,Normal,90 GB,80 MHz,6 GB / B,Powered Off,Normal,50 GB,0 Hz,0 B', 6],
    ['VM,State,Host CPU,Host Mem / A,Powered On,80 MHz,30 GB / B,Powered On,1 GHz,60 GB', 90],
    ['Name,State,Host,Host Mem / A,Powered On,esx1,30 GB / B,Powered Off,esx1,0 B', 30],
    ['Name,Host CPU - MHz,Host Mem - MB,Guest Mem - % / A,80,2048,7 / B,90,4096,12', 6],
    ['Name,Host Mem,Guest Mem / A,2 GB,200 MB / B,4 GB,300 MB', 6],
    ['Name;Zustand;Status;Host-CPU;Hostarbeitsspeicher / A;Eingeschaltet;Normal;80 MHz;7,5 GB / B;Ausgeschaltet;Normal;0 Hz;0 B', 7.5],
    ['Nom;État;Espace provisionné;Mémoire hôte / A;Sous tension;90 Go;6 Go / B;Hors tension;50 Go;0 o', 6],
    ['Nombre,Estado,Memoria de host / A,Encendido,6 GB / B,Apagado,0 B', 6],
  ])('has virtual machines with their memory in use: %s', (text, runningGb) => {
    const result = importRows(text);
    expect(result.totals).toMatchObject({ vms: 2, memory_running: runningGb * 1024 });
    expect(nodesIn(result)).toBe(0);
    expect(reportOf(result)).not.toContain('without a usable number');
    expect(result.text).toContain('# assumed: memory as large as the memory in use');
  });

  it.each<readonly [text: string, vms: number, nodes: number]>([
    ['Name,Cores,Host Memory (GB) / X,16,256 / Y,16,512', 0, 2],
    ['Host,Host Memory (GB) / X,8 / Y,8', 0, 2],
    ['Name,Cores,Installed RAM (GB),Provisioned Storage / X,16,256,2 TB / Y,16,256,2 TB', 0, 2],
    ['Name,State,Memory Size (MB) / X,Connected,262144 / Y,Maintenance Mode,262144', 0, 2],
    ['Name,State,RAM (GB) / A,Connected,8 / B,Disconnected,16', 2, 0],
    ['Name,Memory Total (GB),Guest OS / A,8,Linux / B,32,Linux', 2, 0],
  ])('%s has %i virtual machines and %i nodes', (text, vms, nodes) => {
    const result = importRows(text);
    expect([result.totals.vms, nodesIn(result)]).toEqual([vms, nodes]);
  });
});

it.each<readonly [second: string, vms: number, nodes: number]>([
  ['Host,Model,Sockets,Cores,RAM (GB) / X,R740,2,32,256 / Y,R740,2,32,256', 2, 2],
  ['Name,Zustand,Arbeitsspeichergröße (MB) / X,Verbunden,262144 / Y,Verbunden,262144', 2, 2],
  ['Host,Cores,RAM (GB) / X,2,8 / Y,4,32', 4, 0],
  ['Name,CPUs,Memory (GB) / X,32,192 / Y,32,192', 4, 0],
  ['Name,CPUs,Memory (GB) / X,32,192 / Y,4,32', 4, 0],
  ['Name,vCPU,Memory (GB) / X,32,192 / Y,32,192', 4, 0],
])('beside a list of guests, %s gives %i virtual machines and %i nodes', (second, vms, nodes) => {
  const guests = csv('Name,Guest OS,Memory Size / A,Linux,8 GB / B,Linux,4 GB');
  const result = imported([guests, csv(second, 'second.csv')]);
  expect([result.totals.vms, nodesIn(result)]).toEqual([vms, nodes]);
});

describe('an import without a virtual machine', () => {
  const hosts = csv('Name,Cores,Installed RAM (GB) / X,16,256', 'hosts.csv');
  it.each<readonly [text: string, message: string]>([
    ['Name,vCPU,RAM GB', 'The import found no virtual machines in list.csv. Check'],
    ['Name,RAM GB,Template / A,4,true', 'The import found no virtual machines in list.csv, only templates.'],
    ['Name,Provisioned Space / A,90 GB', 'list.csv has no column for the memory'],
    ['Name,Guest OS,Host Memory (GB) / A,Linux,256 / B,Linux,256', 'list.csv has no column for the memory'],
    ['Name,a,b,c,d,e,f,g,h,vCPU,Memory Used / A,,,,,,,,,2,4', 'Its columns are vCPU, Memory Used, Name,'],
  ])('is refused, also beside hosts: %s', (text, message) => {
    expect(() => imported([csv(text)])).toThrow(message);
    expect(() => imported([csv(text), hosts])).toThrow(message);
  });
});

describe('an object', () => {
  const machine = { name: 'A', memory: 8192 };
  it.each<readonly [settings: object, processors: number]>([
    [{ sockets: 2, cores: 4 }, 8],
    [{ cpu: 'host', sockets: 2, cores: 4 }, 8],
    [{ cpu: 0.03, sockets: 2, cores: 4 }, 8],
    [{ cpu: 'host', cores: 4 }, 4],
    [{ sockets: 2, cores: 4, vcpus: 'all' }, 8],
    [{ vcpus: 3, sockets: 2, cores: 4 }, 3],
    [{ sockets: 2, total_cores: 8 }, 8],
    [{ sockets: 2, virtual_cores: 8 }, 8],
    [{ Sockel: 2, 'Kerne gesamt': 6 }, 6],
    [{ sockets: 2, cores: 4, threads: 8 }, 8],
    [{ cpu: { topology: { sockets: '2', cores: '3', threads: '2' } } }, 12],
    [{ cpu: { count: 8, cores_per_socket: 4 } }, 8],
    [{ config: { cpu: 'host', sockets: 2, cores: 4 } }, 8],
    [{ spec: { resources: { num_sockets: 2, num_vcpus_per_socket: 3 } } }, 6],
  ])('with %j has %i processors', (settings, processors) => {
    expect(importObjects({ ...machine, ...settings }).totals.processors).toBe(processors);
  });

  it('can leave out the sockets or the total that others have', () => {
    const settings = [{ cores: 4 }, { sockets: 2, cores: 4 }, { vcpus: 2, sockets: 1, cores: 4 }];
    const machines = settings.map((own, index) => ({ ...machine, name: `A${index}`, ...own }));
    expect(importObjects(...machines).totals.processors).toBe(14);
  });

  it.each<readonly [settings: object, gb: number | null, said: string]>([
    [
      { scsi0: 'zfs:vm-1-disk-0,size=40G', virtio1: 'zfs:vm-1-disk-1,size=1T,ssd=1' },
      1064,
      'disk from "scsi0, virtio1"',
    ],
    [{ sata0: 'a:b,size=40G', ide2: 'a:iso/b.iso,media=cdrom,size=5G' }, 40, 'Not read: ide2'],
    [{ rootfs: 'a:b,size=8G', efidisk0: 'a:c,size=4M' }, 8, 'Not read: efidisk0'],
    [{ maxdisk: '40 GB', scsi0: 'a:b,size=40G', scsi1: 'a:c,size=60G' }, 100, 'disk from'],
    [{ disk: 'a:b,size=40G; a:c,size=60G' }, 100, 'disk from "disk"'],
    [{ disk: 'a:b,size=40G; a:c,size=536870912000' }, 40, 'its settings have no size with a unit'],
    [{ scsi0: 'zfs:a,size=40G', scsi1: 'zfs:b,iothread=1' }, 40, 'its settings have no size with a unit'],
    [{ scsi0: 'zfs:a,size=40G', virtio1: '/dev/sdb' }, 40, 'its settings have no size with a unit'],
    [{ 'Storage GB (100%)': 100 }, 100, 'storage from'],
    [{ vm_disk_info: [{ size: 40 * 2 ** 30 }, { size: 60 * 2 ** 30 }] }, 100, 'size from "size"'],
    [{ storage: '20.5 GiB / 100 GiB' }, 100, 'is read as the storage in use and the total'],
    [{ storage: '80 GB / 100 GB' }, 180, 'is read as lists of disks'],
    [{ scsi0: 'zfs:40' }, null, 'They might be in "scsi0"'],
    [{ devices: 'Hard disk 1 (40 GB)' }, null, 'They might be in "devices"'],
    [{ disk_attachments: { link: 'x' } }, null, 'They might be in "disk_attachments"'],
    [{ notes: 'size=40G' }, null, 'The virtual disks are not in the input'],
  ])('with %j has %j GB', (settings, gb, said) => {
    const result = importObjects({ ...machine, ...settings });
    expect(result.totals.storage).toBe(gb && gb * 1024);
    expect(reportOf(result)).toContain(said);
  });

  it('is named if one of its disks has no size', () => {
    const result = importObjects({ ...machine, scsi0: 'a:b,size=40G' }, { ...machine, name: 'B', scsi0: '/dev/sdb' });
    expect(reportOf(result)).toContain('A disk of B is not read');
  });

  it('without a name is not a virtual machine because of its settings', () => {
    const file = fileOf('list.json', JSON.stringify({ config: { memory: 'MB' }, data: [machine] }));
    expect(imported([file]).totals.memory).toBe(8192);
  });

  it('says that no number of processors was found', () => {
    expect(reportOf(importObjects({ ...machine, cpu: 'host' }))).toContain('No number of processors was found for A');
  });

  it('is refused with the units that its memory can have', () => {
    expect(() => importObjects({ name: 'A', memory: 2 ** 30 })).toThrow('"memory (bytes)" or "memory (KB)".');
  });
});

it.each(['Inactive', 'Retired', 'Decommissioned'])('a virtual machine that is %s is off', (state) => {
  expect(importRows(`Name,RAM GB,State / A,8,${state}`).totals.running).toBe(0);
});
