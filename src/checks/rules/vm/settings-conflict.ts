/** The rule `vm/settings-conflict`, explained in docs/rules/vm/settings-conflict.md. */

import type { Fix, Related } from '../../../language/declaration';
import { formatSize, sizeUnits, writeSize } from '../../../language/schema/units';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { VirtualMachine } from '../../../model/elements';
import { hasDevices } from '../../../model/ties';
import { ofEach } from '../../../util/arrays';
import { attributeIn } from '../../edits/text';
import { changeExtension, changeUnit, removeValues, setValue } from '../../edits/value-fixes';
import { blockStating, machineBlockWith, machinesIn } from '../../queries/elements';
import { isPlausible } from '../../queries/quantities';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

const { MB, TB } = sizeUnits;

const conflicts = [diskFormats, bootDisk, dynamicMemoryWithDevice, savingWithDevice, guestRequirements];

/** Finds settings of one virtual machine that exclude each other. */
export const settingsConflict: DeclarationRule = {
  code: 'vm/settings-conflict',
  severity: 'error',
  about: ['generation=', 'assigned_devices=', 'guest_os='],
  oncePerPlace: true,
  check: (bound) => ofEach(machinesIn(bound), (machine) => ofEach(conflicts, (find) => find(machine, bound))),
};

function relatedSetting(machine: VirtualMachine, bound: BoundDeclaration, attribute: string): readonly Related[] {
  return [
    {
      place: writtenValueOf(machineBlockWith(bound, machine, attribute), attribute),
      message: `${attribute} is set here.`,
    },
  ];
}

function diskFormats(machine: VirtualMachine, bound: BoundDeclaration): readonly Found[] {
  if (machine.values.generation !== 2) return [];
  return machine.vhds
    .filter(({ key }) => key.endsWith('.vhd'))
    .map(({ path }) => ({
      message: `${machine.name} is of generation 2, which cannot use the VHD file ${path.text}.`,
      detail: 'Convert the file to VHDX, or use generation 1.',
      place: path.place,
      related: relatedSetting(machine, bound, 'generation'),
      fixes: [changeExtension(path, '.vhdx')],
    }));
}

/** A design that leaves the generation out may not know it. */
function statedGeneration(machine: VirtualMachine, bound: BoundDeclaration): number | undefined {
  return blockStating(bound, machine, 'generation') && machine.values.generation;
}

function bootDisk(machine: VirtualMachine, bound: BoundDeclaration): readonly Found[] {
  const [first] = machine.vhds;
  if (!first?.key.endsWith('.vhdx') || (first.values.size ?? 0) <= 2 * TB || statedGeneration(machine, bound) !== 1)
    return [];
  return [
    {
      severity: 'info',
      message: `${machine.name} is of generation 1, which uses at most 2 TB of the disk that it boots from.`,
      place: writtenValueOf(first, 'size'),
      related: relatedSetting(machine, bound, 'generation'),
    },
  ];
}

function dynamicMemoryWithDevice(machine: VirtualMachine, bound: BoundDeclaration): readonly Found[] {
  if (!hasDevices(machine)) return [];
  const limits = (['minimum_memory', 'maximum_memory'] as const).filter((name) => machine.values[name] !== undefined);
  if (limits[0] === undefined) return [];
  const { memory = 0, minimum_memory: minimum = memory } = machine.values;
  return [
    {
      severity: minimum < memory ? 'error' : 'warning',
      message: `${machine.name} cannot have both dynamic memory and an assigned device.`,
      place: writtenValueOf(machineBlockWith(bound, machine, limits[0]), limits[0]),
      related: relatedSetting(machine, bound, 'assigned_devices'),
      fixes: removeValues(machine, limits),
    },
  ];
}

const savingSettings = [
  { attribute: 'offline_action', value: 'save', instead: 'shut_down_forced' },
  { attribute: 'state', value: 'saved', instead: 'off' },
] as const;

/** An inherited `save` is not reported: simulations and scripts replace it. */
function savingWithDevice(machine: VirtualMachine, bound: BoundDeclaration): readonly Found[] {
  if (!hasDevices(machine)) return [];
  return savingSettings
    .filter(({ attribute, value }) => machine.values[attribute] === value && attributeIn(machine.block, attribute))
    .map(({ attribute, instead }) => ({
      severity: 'warning',
      message: `${machine.name} cannot be saved, because it has an assigned device.`,
      place: writtenValueOf(machine, attribute),
      related: relatedSetting(machine, bound, 'assigned_devices'),
      fixes: [setValue(machine, attribute, instead)],
    }));
}

/** The first matching row applies. The sources are on the page of the rule. */
const windowsGuests: readonly {
  readonly name: RegExp;
  readonly generation?: number;
  readonly maxProcessors?: number;
}[] = [
  { name: /windows 7\b/i, generation: 1, maxProcessors: 4 },
  { name: /windows server 2008/i, generation: 1 },
  { name: /windows (?:8|10)\b.*32-bit/i, generation: 1 },
  { name: /windows 11\b/i, generation: 2 },
  { name: /windows (?:8|10|server 20[12]\d)\b/i },
];

const minWindowsMemory = 512 * MB;

function guestRequirements(machine: VirtualMachine, bound: BoundDeclaration): readonly Found[] {
  const { guest_os: system, memory = Infinity, processors, generation: own } = machine.values;
  const guest = system === undefined ? undefined : windowsGuests.find(({ name }) => name.test(system));
  if (!guest) return [];
  const { generation = own, maxProcessors = Infinity } = guest;
  const found: Found[] = [];
  const report = (attribute: string, requirement: string, value: string, first: readonly Fix[] = []): void => {
    const isOwn = attributeIn(machine.block, attribute) !== undefined;
    // A system that needs generation 1 cannot boot from UEFI. The other requirements are limits of support.
    const cannotBoot = attribute === 'generation' && generation === 1;
    found.push({
      severity: cannotBoot ? 'error' : 'warning',
      message: `${machine.name} runs ${system}, which ${requirement}.`,
      place: isOwn
        ? writtenValueOf(machine, attribute)
        : writtenValueOf(machineBlockWith(bound, machine, 'guest_os'), 'guest_os'),
      related: relatedSetting(machine, bound, isOwn ? 'guest_os' : attribute),
      fixes: [
        ...first,
        setValue(
          attributeIn(machine.block, 'guest_os') ? machine : machineBlockWith(bound, machine, attribute),
          attribute,
          value,
        ),
      ],
    });
  };
  // A virtual TPM in generation 1 has its own finding, with the same fix.
  const isReported = own === 1 && machine.values.virtual_tpm !== 'off';
  if (generation !== own && !isReported && statedGeneration(machine, bound))
    report('generation', `requires generation ${generation}`, `${generation}`);
  if (processors > maxProcessors)
    report('processors', `supports at most ${maxProcessors} virtual processors`, `${maxProcessors}`);
  if (memory < minWindowsMemory && isPlausible(machine, 'memory')) {
    const units = changeUnit(machine, 'memory', (bytes) => bytes >= minWindowsMemory);
    report('memory', `needs at least ${formatSize(minWindowsMemory)} to start`, writeSize(minWindowsMemory), units);
  }
  return found;
}
