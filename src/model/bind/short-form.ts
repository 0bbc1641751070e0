/** Recognizes virtual machines in the short form, whose configuration and disk resources are implied. */

import { blockSchema } from '../../language/schema/schema';
import type { Block } from '../../language/tree';
import { nearest } from '../../util/text';
import type { ShortForm } from '../elements';
import type { ValuesOf } from '../values';
import { readValues, type Defaults, type BlockReadContext } from './read-values';
import { silentReporter } from './report';

/** A clustered virtual machine with one of these attributes does not use the short form. */
const explicit: readonly string[] = ['configuration', 'depends_on'];

const attributes: readonly string[] = Object.keys(blockSchema('virtual_machine')?.attributes ?? {});

/** Cache. The result is the same for all virtual machines with the same `defaults`. */
const known = new WeakMap<Defaults, ShortForm>();

/**
 * Returns the default attributes of the resources that a clustered virtual machine implies. undefined if the virtual
 * machine has `configuration` or `depends_on`, in its block or from `defaults`. Misspelt attributes count too.
 */
export function shortFormOf(
  block: Block,
  values: ValuesOf<'virtual_machine'>,
  reading: BlockReadContext,
): ShortForm | undefined {
  if (values.configuration ?? values.depends_on) return undefined;
  if (block.items.some((item) => item.kind === 'attribute' && isExplicit(item.name.text))) return undefined;
  const form = known.get(reading.defaults) ?? {
    configuration: defaultsOf('virtual_machine_configuration', block, reading),
    disk: defaultsOf('physical_disk', block, reading),
  };
  known.set(reading.defaults, form);
  return form;
}

function isExplicit(name: string): boolean {
  return explicit.includes(attributes.includes(name) ? name : (nearest(name, attributes) ?? ''));
}

/** Returns the attributes of an empty block. */
function defaultsOf<B extends 'virtual_machine_configuration' | 'physical_disk'>(
  kind: B,
  block: Block,
  { defaults, reporter }: BlockReadContext,
): ValuesOf<B> {
  const blank: Block = { ...block, keyword: { ...block.keyword, text: kind }, items: [] };
  const silent = silentReporter(reporter.declaration);
  // The cast is safe, because `readValues` uses the schema from which the type is derived.
  return readValues(blank, { defaults, reporter: silent, uses: [], partial: true }) as ValuesOf<B>;
}
