/** The fix for memory that is written in too large a unit, such as `4096GB`. */

import type { Fix } from '../../language/declaration';
import { sizeUnits } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { memoryAttribute } from '../../model/memory';
import { attributeIn, setAttribute } from './text';

/** Memory in MB is usually a multiple of this; `640GB` rather has a digit too many. */
const stepMb = 512;

/** Returns the fix that keeps the number and takes the next smaller unit, if only that fits in a node. */
export function smallerMemoryUnit({ nodes }: Cluster, machine: VirtualMachine): readonly Fix[] {
  const attribute = memoryAttribute(machine);
  const written = attributeIn(machine.block, attribute)?.value;
  const bytes = machine.values[attribute] ?? 0;
  const meant = bytes / 1024;
  const largestNode = Math.max(...nodes.all.map(({ values }) => values.memory ?? 0));
  if (written?.kind !== 'number' || bytes <= largestNode || meant >= largestNode) return [];
  if (meant % (stepMb * sizeUnits.MB) !== 0 || meant < (machine.values.minimum_memory ?? 0)) return [];
  const unit = (['MB', 'GB'] as const).find((name) => written.value * sizeUnits[name] === meant);
  if (!unit) return [];
  const text = `${written.value}${unit}`;
  return [{ title: `Change to ${text}`, preferred: false, edits: [setAttribute(machine, attribute, text)] }];
}
