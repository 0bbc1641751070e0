/** Phrases that every verdict shares: how faults are named, and what a verdict leaves out or assumes. */
import type { Fault } from '../analysis/failures/faults';
import { stoppedMachines, type Service } from '../analysis/failures/services';
import { formatServiceCount, formatServiceNames } from '../analysis/failures/wording';
import { writeDuration } from '../language/schema/units';
import type { Cluster } from '../model/cluster';
import { formatMemory, machineMb } from '../model/memory';
import type { TimedAction } from '../run/input';
import { formatCount } from '../util/text';

/** Returns `node HV-01`, or `the witness`. */
export function formatFault({ kind, name }: Pick<Fault, 'kind' | 'name'>): string {
  if (kind === 'witness') return 'the witness';
  // An import calls its storage "Storage" or "Storage Spaces Direct".
  return kind === 'storage' && /^storage(?: |$)/i.test(name) ? name : `${kind} ${name}`;
}

/** Returns the name of a failed element. That of a link alone would read like two sites. */
export function faultName({ kind, name }: Pick<Fault, 'kind' | 'name'>): string {
  return kind === 'link' ? `link ${name}` : name;
}

/** Returns the name of a failed element at the head of a row: `HV-01`, `Witness` or `Link of the sites`. */
export function faultLabel({ sites }: Cluster, { kind, name }: Pick<Fault, 'kind' | 'name'>): string {
  if (kind === 'link') return sites.all.length === 2 ? 'Link of the sites' : `Link ${name}`;
  return kind === 'witness' ? 'Witness' : name;
}

/** Returns an action as `--at` and a scenario take it: `1h fail node HV-01`. */
export function formatAction({ time_ms, text }: TimedAction): string {
  return `${writeDuration(time_ms)} ${text}`;
}

/** Returns `, except 2 virtual machines that are not protected: A and B`, to end a verdict; empty if there are none. */
export function describeUnprotected(services: readonly Service[], machineNoun?: string): string {
  if (services.length === 0) return '';
  const verb = services.length === 1 ? 'is' : 'are';
  return `, except ${formatServiceCount(services, machineNoun)} that ${verb} not protected: ${formatServiceNames(services)}`;
}

/** Says which memory a verdict does not count: that of virtual machines that do not run. */
export function describeUncountedMemory(cluster: Cluster): readonly string[] {
  const stopped = stoppedMachines(cluster);
  const memory = formatMemory(stopped.reduce((sum, machine) => sum + machineMb(machine), 0));
  const [does, needs] = stopped.length === 1 ? ['does', 'it needs'] : ['do', 'they need'];
  const sentence = `${formatCount(stopped.length, 'virtual machine')} ${does} not run: started, ${needs} another ${memory}.`;
  return stopped.length > 0 ? [sentence] : [];
}
