/** The steps for switches, servers, arrays, racks and sites. No command is the same for all vendors, so the administrator does them. */
import type { WorkElement } from '../../../analysis/maintenance/work-element';
import { arrayOfAction } from '../../../model/array-actions';
import { arraysOf, describeArray, mirrorsOf } from '../../../model/mirrors';
import { failsWith } from '../../../model/needs/failures';
import { isPool } from '../../../model/pools';
import { distinct, groupBy, present } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import { describeWorkElement } from '../reasons';
import { formatNames, hostsOf, namesOf, offWithEquipment, type Part, type WorkContext } from './context';
import { multipathCommands } from './storage-steps';
import { byHand, byScript, stepOf, type Step, type Task } from './step';

/** Returns the names of the mirrors of which an array or the arbiter is off during the work. */
export function mirrorsOff(context: WorkContext): readonly string[] {
  const onNodes = arraysOf(context.cluster).filter(
    ({ place }) => place?.kind === 'node' && hostsOf(context).includes(place.name),
  );
  const withEquipment = offWithEquipment(context).flatMap(({ arrays }) => arrays);
  const devices: readonly unknown[] = offWithEquipment(context).flatMap((off) => off.devices);
  const withoutArbiter = mirrorsOf(context.cluster).filter(({ arbiter }) => devices.includes(arbiter));
  return distinct([...withEquipment, ...onNodes, ...withoutArbiter].map(({ storage }) => storage.name));
}

export function mirrorChecks(mirrors: readonly string[]): readonly Task[] {
  return mirrors.map((name) =>
    byHand(`Check in the management tool of ${name} that both arrays are synchronized. If they are not, wait`),
  );
}

function pathCommands({ cluster }: WorkContext): readonly string[] {
  return ['Get-NetAdapter', ...multipathCommands(cluster)];
}

/** Returns the switches and arrays without which the nodes that stay on need their other paths. */
function pathsOff(context: WorkContext): readonly string[] {
  if (context.step.measures.stopsCluster) return [];
  return offWithEquipment(context).flatMap(({ devices, arrays, storages }) => [
    ...namesOf(devices.filter(({ kind }) => kind === 'switch')),
    ...arrays.filter(({ storage, place }) => !storages.includes(storage) && place?.kind !== 'node').map(describeArray),
  ]);
}

/** Returns the waits for what has had no redundancy during the work. */
export function redundancyWaits(context: WorkContext): readonly Task[] {
  const paths = byHand('Wait until all adapters and storage paths of each node are up again', pathCommands(context));
  return [
    ...(pathsOff(context).length > 0 ? [paths] : []),
    ...mirrorsOff(context).map((name) =>
      byHand(`Wait until the management tool of ${name} shows both arrays as synchronized`),
    ),
  ];
}

/** The checks before the first equipment goes off. */
export function equipmentChecks(context: WorkContext): readonly Task[] {
  const hosts = hostsOf(context);
  const off = pathsOff(context);
  const paths = `Check on each running node that the adapters and storage paths that do not use ${formatList(off, 'or')} are up`;
  return [
    ...(hosts.length > 0 ? [byHand(`Wait until the power of ${formatNames(hosts)} is off`, [], 'off')] : []),
    ...(off.length > 0 ? [byHand(paths, pathCommands(context))] : []),
  ];
}

export function handOverSteps({ cluster, step, actions }: Part): readonly Step[] {
  const arrays = actions.flatMap(({ phrase }) => present(arrayOfAction(cluster, phrase)));
  return [
    stepOf(byHand(`Shut down ${formatList(arrays.map(describeArray))} in its management tool`, [], 'off'), {
      reason: 'It then hands over to the other array. Without the handover, the storage can stop.',
      checks: mirrorChecks(distinct(arrays.map(({ storage }) => storage.name))),
      role: step.measures.element.kind === 'array' ? 'work' : 'measure',
    }),
  ];
}

export function forcedArraySteps({ cluster, actions }: Part): readonly Step[] {
  const arrays = actions.flatMap(({ phrase }) => present(arrayOfAction(cluster, phrase))).map(describeArray);
  return [
    stepOf(byHand(`Let ${formatList(arrays)} serve alone, in its management tool`), {
      reason: 'It has the newest data, but waits for the other array.',
    }),
  ];
}

/** Lists what a site or rack contains, in the order of starting: each needs those before it. */
function contentsOf({ cluster, isAfterWork }: Part, { kind, fault }: WorkElement): readonly (readonly string[])[] {
  if (!fault || (kind !== 'site' && kind !== 'rack')) return [];
  const { devices, storages, arrays, nodes } = failsWith(cluster, fault);
  const handedOver = arrays.filter(({ storage, place }) => !storages.includes(storage) && place?.kind !== 'node');
  return [
    namesOf(devices.filter((device) => device.kind === 'switch')),
    [...namesOf(storages), ...(isAfterWork ? handedOver.map(describeArray) : [])],
    namesOf(devices.filter((device) => device.kind === 'server')),
    isAfterWork ? namesOf(nodes.filter(({ values }) => values.state !== 'down')) : [],
  ].filter(({ length }) => length > 0);
}

function formatOrder(sets: readonly (readonly string[])[]): string {
  return sets.map(formatNames).join(', then ');
}

/** A pool has no power of its own. */
function poolSteps({ name }: WorkElement, isAfterWork: boolean): readonly Step[] {
  const verb = isAfterWork ? 'Start' : 'Stop';
  const commands = {
    commands: [`Get-ClusterResource | Where-Object ResourceType -eq 'Storage Pool' | ${verb}-ClusterResource`],
    script: [`Get-Resource 'Storage Pool' | ${verb}-ClusterResource | Out-Host`],
  };
  const text = isAfterWork ? `Bring the pool ${name} online` : `Take the pool ${name} offline`;
  return [stepOf(byScript(text, commands), { role: 'work' })];
}

export function equipmentSteps(part: Part): readonly Step[] {
  const { cluster, step, isAfterWork } = part;
  const { equipment, element } = step.measures;
  const storage = element.kind === 'storage' ? cluster.storages.get(element.fault?.key) : undefined;
  if (storage && isPool(storage)) return poolSteps(element, isAfterWork);
  const byKind = groupBy(equipment, ({ kind }) => kind);
  const elements = Array.from(byKind.values(), (alike) => alike.map((own) => describeWorkElement(cluster, own)));
  const contents = contentsOf(part, element);
  if (!isAfterWork) {
    const first = contents.length > 0 ? `Shut down ${formatOrder(contents.toReversed())}, and turn` : 'Turn';
    return [stepOf(byHand(`${first} off ${formatOrder(elements)}`, [], 'off'), { role: 'work' })];
  }
  const text = `Turn on ${formatOrder(elements.toReversed())}${contents.length > 0 ? `: ${formatOrder(contents)}` : ''}`;
  const reason =
    Math.max(contents.length, elements.length) > 1
      ? 'Wait until each has started before you turn on the next.'
      : 'Wait until it has started.';
  return [stepOf(byHand(text, [], 'on'), { reason, role: 'work' })];
}
