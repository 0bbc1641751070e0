/** The rule `vm/generation`, explained in docs/rules/vm/generation.md. */

import { formatSize } from '../../../language/schema/units';
import { ofEach } from '../../../util/arrays';
import type { Cluster } from '../../../model/cluster';
import type { VirtualMachine } from '../../../model/elements';
import type { MachineLimits } from '../../../model/profile';
import { setValue } from '../../edits/value-fixes';
import { machinesIn } from '../../queries/elements';
import { blockHeaderOf, type Place } from '../../../language/declaration';
import type { DeclarationRule, Found } from '../../rule';
import { blockLabelOf, writtenValueOf } from '../../queries/syntax';

const generations = [1, 2] as const;

/** A limit that depends on the generation: the current value, its place and how to describe it. */
interface Limited {
  readonly limit: keyof MachineLimits;
  readonly measure: (machine: VirtualMachine) => number | undefined;
  readonly placeOf: (machine: VirtualMachine, max: number) => Place;
  readonly describe: (value: number) => string;
}

const limited: readonly Limited[] = [
  {
    limit: 'memory',
    measure: ({ values }) => values.memory,
    placeOf: (machine) => writtenValueOf(machine, 'memory'),
    describe: (bytes) => `${formatSize(bytes)} of memory`,
  },
  {
    limit: 'memory',
    measure: ({ values }) => values.maximum_memory,
    placeOf: (machine) => writtenValueOf(machine, 'maximum_memory'),
    describe: (bytes) => `${formatSize(bytes)} of memory`,
  },
  {
    limit: 'processors',
    measure: ({ values }) => values.processors,
    placeOf: (machine) => writtenValueOf(machine, 'processors'),
    describe: (count) => `${count} virtual processors`,
  },
  {
    limit: 'disks',
    measure: ({ vhds, passthroughDisks }) => vhds.length + passthroughDisks.length,
    placeOf: (machine, max) => {
      const disks = [...machine.vhds, ...machine.passthroughDisks];
      const surplus = disks.sort((one, other) => one.block.span.start - other.block.span.start)[max];
      return surplus ? blockLabelOf(surplus) : blockHeaderOf(machine);
    },
    describe: (count) => `${count} disks`,
  },
];

/** Finds virtual machines that exceed a limit of their generation but not that of another one. */
export const generation: DeclarationRule = {
  code: 'vm/generation',
  severity: 'error',
  about: ['virtual_machine'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofEach(machinesIn(bound), (machine) => ofEach(limited, (one) => excess(cluster, machine, one))),
};

/** Limits of all generations, and generations that the release does not support, are checked by another rule. */
function excess({ profile, version }: Cluster, machine: VirtualMachine, one: Limited): readonly Found[] {
  const own = generations.find((number) => number === machine.values.generation);
  const max = own && profile.machineLimits[own]?.[one.limit];
  const value = one.measure(machine);
  if (own === undefined || max === undefined || value === undefined || value <= max) return [];
  const other = generations.find((number) => value <= (profile.machineLimits[number]?.[one.limit] ?? 0));
  if (other === undefined) return [];
  return [
    {
      message: `${machine.name} cannot start: generation ${own} supports at most ${one.describe(max)} on Windows Server ${version}.`,
      detail: `It has ${one.describe(value)}, which generation ${other} supports.`,
      place: one.placeOf(machine, max),
      fixes: other === 2 ? [setValue(machine, 'generation', '2')] : [],
    },
  ];
}
