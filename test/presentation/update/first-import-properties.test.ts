import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { InputFile } from '../../../src/interchange/import';
import type { Design } from '../../../src/model/design';
import { runningMemory } from '../../../src/model/memory';
import { shouldRun } from '../../../src/model/owners';
import { tierOf } from '../../../src/model/tiers';
import { storageOf } from '../../../src/presentation/update/disks';
import { presentUpdate } from '../../../src/presentation/update/preview';
import { collected, fileOf, group, imported, machine, machineResources } from '../../interchange/import/collected';
import { workbook, type Rows } from '../../interchange/import/workbooks';
import { designOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { differencesOf, listInFiles, updated } from '../../support/update';

const gigabyte = 1024 ** 3;

/** Sizes are in GB. A disk of 0 is an optical drive or a tiny image, in the formats that list these. */
const anyMachine = fc.record({
  name: fc.constantFrom('ERP', 'Mail', 'web-2', 'Büro 7', 'SQL01'),
  isOn: fc.boolean(),
  memory: fc.constantFrom(2, 8, 48),
  assigned: fc.constantFrom(undefined, 1, 20, 60),
  processors: fc.constantFrom(1, 2, 8),
  disks: fc.array(fc.constantFrom(0, 40, 80, 160, 900), { maxLength: 3 }).map((others) => [50, ...others]),
  growth: fc.constantFrom(1, 2),
  tier: fc.constantFrom('Gold', 'Tier 2', 'Tier 3'),
});

type Machine = typeof anyMachine extends fc.Arbitrary<infer T> ? T : never;

const anyMachines = fc.uniqueArray(anyMachine, { minLength: 2, selector: ({ name }) => name });

const drivesOf = ({ disks, growth }: Machine): readonly number[] => disks.map((size) => size * growth);
const sizesOf = (vm: Machine): readonly number[] => drivesOf(vm).filter((size) => size > 0);
const totalOf = (vm: Machine): number => sizesOf(vm).reduce((sum, size) => sum + size);
const csv = (name: string, rows: Rows): InputFile => fileOf(name, rows.map((row) => row.join()).join('\r\n'));

function rvtoolsSheets(machines: readonly Machine[]): Readonly<Record<'vInfo' | 'vDisk', Rows>> {
  const stateOf = ({ isOn }: Machine): string => (isOn ? 'poweredOn' : 'poweredOff');
  const disksOf = (vm: Machine): Rows =>
    drivesOf(vm).map((size, at) => [vm.name, `Hard disk ${at + 1}`, size * 1024 || 0.36, `[DS${at}] a/${at}.vmdk`]);
  return {
    vInfo: [
      ['VM', 'Powerstate', 'CPUs', 'Memory', 'Criticality'],
      ...machines.map((vm) => [vm.name, stateOf(vm), vm.processors, vm.memory * 1024, vm.tier]),
    ],
    vDisk: [['VM', 'Disk', 'Capacity MiB', 'Path'], ...machines.flatMap(disksOf)],
  };
}

function getVm(vm: Machine) {
  return {
    Name: vm.name,
    State: vm.isOn ? 'Running' : 'Off',
    ProcessorCount: vm.processors,
    DynamicMemoryEnabled: vm.assigned !== undefined,
    MemoryStartup: vm.memory * gigabyte,
    MemoryMinimum: gigabyte,
    MemoryMaximum: 64 * vm.growth * gigabyte,
    MemoryAssigned: vm.isOn ? (vm.assigned ?? vm.memory) * gigabyte : 0,
  };
}

function collectedFile(machines: readonly Machine[]): InputFile {
  const withDisks = (vm: Machine) =>
    machine(vm.name, {
      ...getVm(vm),
      HardDrives: sizesOf(vm).map((size, at) => ({
        Path: `C:\\ClusterStorage\\Volume1\\${vm.name}\\part${at}.vhdx`,
        Vhd: { VhdType: 'Fixed', Size: size * gigabyte },
      })),
    });
  const tables = {
    Groups: machines.map(({ name, isOn }) => group(name, { State: isOn ? 'Online' : 'Offline' })),
    Resources: machines.flatMap(({ name }) => machineResources(name)),
    VMs: machines.map(withDisks),
  };
  return fileOf('cluster.json', JSON.stringify(collected(tables)));
}

interface Format {
  readonly write: (machines: readonly Machine[]) => readonly InputFile[];
  /** The figures that it states, beside the state, the startup memory and the processors. */
  readonly states: readonly ('storage' | 'tier' | 'demand')[];
}

const listTitles = ['Name', 'State', 'vCPU', 'RAM (GB)', 'Criticality'];
const listCells = (vm: Machine): Rows[number] => [vm.name, vm.isOn ? 'On' : 'Off', vm.processors, vm.memory, vm.tier];

const formats: Readonly<Record<string, Format>> = {
  'a list without disks': { states: ['tier'], write: (all) => [csv('vms.csv', [listTitles, ...all.map(listCells)])] },
  'a list with totals': {
    states: ['storage', 'tier'],
    write: (all) => [
      csv('vms.csv', [[...listTitles, 'Disk (GB)'], ...all.map((vm) => [...listCells(vm), totalOf(vm)])]),
    ],
  },
  'a workbook with a column for each disk': {
    states: ['storage', 'tier'],
    write: (all) => {
      const titles = [...listTitles, ...[1, 2, 3, 4].map((disk) => `Disk ${disk} (GB)`)];
      return [fileOf('vms.xlsx', workbook({ List: [titles, ...all.map((vm) => [...listCells(vm), ...sizesOf(vm)])] }))];
    },
  },
  'a list with a sheet of disks and optical drives': {
    states: ['storage', 'tier'],
    write: (all) => [
      csv('VM INFO.csv', [listTitles, ...all.map(listCells)]),
      csv('VM DISK INFO.csv', [
        ['VM NAME', 'VDISK SIZE IN GB', 'CDROM'],
        ...all.flatMap((vm) => drivesOf(vm).map((size) => [vm.name, size || '-', Number(size === 0)])),
      ]),
    ],
  },
  'a workbook of RVTools': {
    states: ['storage', 'tier'],
    write: (all) => [fileOf('export.xlsx', workbook(rvtoolsSheets(all)))],
  },
  'the CSV files of RVTools': {
    states: ['storage', 'tier'],
    write: (all) => Object.entries(rvtoolsSheets(all)).map(([name, rows]) => csv(`RVTools_tab${name}.csv`, rows)),
  },
  'Get-VM as CSV': {
    states: ['demand'],
    write: (all) => {
      const records = all.map(getVm);
      return [csv('vms.csv', [Object.keys(records[0] ?? {}), ...records.map((vm) => Object.values(vm).map(String))])];
    },
  },
  'Get-VM as JSON': { states: ['demand'], write: (all) => [fileOf('vms.json', JSON.stringify(all.map(getVm)))] },
  'the file of the collector': { states: ['storage', 'demand'], write: (all) => [collectedFile(all)] },
};

const hosts = { count: 3, memory: 512 * gigabyte, processors: undefined };

function firstImport({ write, states }: Format, machines: readonly Machine[]): Design {
  const columns = states.includes('tier') ? { tier: 'Criticality' } : {};
  return designOf(imported(write(machines), { hosts, columns }).text);
}

function figuresOf({ cluster }: Design, { states }: Format) {
  return Object.fromEntries(
    cluster.virtualMachines.all.map((vm) => [
      vm.name,
      {
        state: vm.values.state,
        runs:
          vm.values.state === 'running' && cluster.groups.all.some((role) => role.key === vm.group && shouldRun(role)),
        memory: vm.values.memory,
        processors: vm.values.processors,
        demand: states.includes('demand') && runningMemory(vm),
        storage: states.includes('storage') && storageOf(cluster, vm),
        tier: states.includes('tier') && tierOf(cluster, vm)?.name,
      },
    ]),
  );
}

describe('an update with all changes equals a first import', () => {
  const anyFormat = fc.constantFrom(...Object.values(formats));

  it.each(Object.entries(formats))('of %s', (_, format) => {
    const anyOldFormat = fc.oneof(fc.constant(format), anyFormat);
    fc.assert(
      fc.property(anyOldFormat, anyMachines, anyMachines, (oldFormat, before, now) => {
        const design = firstImport(oldFormat, before);
        const list = listInFiles(format.write(now), design);
        const { notCompared, changes } = presentUpdate(design, list, differencesOf(design, list), '');
        const after = designOf(updated(design, list, true).join());
        // A column without the tiers of the design has to be chosen.
        const hasTiers = list.columns?.tierColumn !== '';
        const read = { ...format, states: format.states.filter((figure) => figure !== 'tier' || hasTiers) };
        const known = now.filter(({ tier }) => design.cluster.tiers.get(tier.toLowerCase()));
        expect(hasTiers).toBe(format.states.includes('tier') && known.length > 0);
        const refused = changes.filter(({ problem }) => problem !== undefined).map(({ name }) => name);
        const others = (figures: object): object =>
          Object.fromEntries(Object.entries(figures).filter(([name]) => !refused.includes(name)));
        expect(others(figuresOf(after, read))).toEqual(others(figuresOf(firstImport(format, now), read)));
        expect(notCompared).toEqual([]);
        expect(differencesOf(after, list).filter(({ name }) => !refused.includes(name))).toEqual([]);
      }),
      { numRuns: propertyRuns(10) },
    );
  });
});
