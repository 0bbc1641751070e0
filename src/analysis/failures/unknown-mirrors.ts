/** Finds the faults that can stop a mirror on which files or databases can be that the design does not name. */
import { losesSwitches } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import type { FaultKind } from '../../model/kinds';
import { isPreferredArrayUnknown, mirrorsOf, type Mirror } from '../../model/mirrors';
import { failsWith } from '../../model/needs/failures';
import { siteOfArbiter } from '../../model/needs/storage';
import { possibleFaults, type Fault } from './faults';
import type { UntestedFaults } from './outcome';
import { unknownDatabases } from './unknown-databases';
import { unknownFiles } from './unknown-files';

function isLinkOf({ sites }: Fault, site: string | undefined): boolean {
  return sites?.some((name) => name.toLowerCase() === site) === true;
}

function takesArbiter(cluster: Cluster, mirror: Mirror, fault: Fault): boolean {
  const { arbiter } = mirror;
  if (typeof arbiter === 'string') return false;
  const site = siteOfArbiter(cluster, mirror);
  if (isLinkOf(fault, site) || (fault.kind === 'site' && fault.key === site)) return true;
  if (arbiter.kind === 'site') return false;
  const { devices } = failsWith(cluster, fault);
  return devices.includes(arbiter) || losesSwitches(cluster, arbiter, devices);
}

/** Returns the single faults and the pairs after which some nodes may have no array that serves. */
function setsThatMayStop(cluster: Cluster, mirror: Mirror, faults: readonly Fault[]): readonly (readonly Fault[])[] {
  const [first, second] = mirror.arrays;
  const takingFirst = faults.filter((fault) => failsWith(cluster, fault).arrays.includes(first));
  const takingSecond = faults.filter((fault) => failsWith(cluster, fault).arrays.includes(second));
  const takingArbiter = faults.filter((fault) => takesArbiter(cluster, mirror, fault));
  const separating = faults.filter((fault) => isLinkOf(fault, first.site) && isLinkOf(fault, second.site));
  const needsPreferred = mirror.arbiter === 'none' && !mirror.isOnNodes;
  const takingPreferred = isPreferredArrayUnknown(mirror) ? [...takingFirst, ...takingSecond] : takingFirst;
  const together = (some: readonly Fault[], others: readonly Fault[]): readonly (readonly Fault[])[] =>
    some.flatMap((fault) => others.map((other) => (fault === other ? [fault] : [fault, other])));
  return [
    ...[...separating, ...(needsPreferred ? takingPreferred : [])].map((fault) => [fault]),
    ...together(takingFirst, takingSecond),
    ...together([...takingFirst, ...takingSecond], takingArbiter),
  ];
}

/** Such faults leave open all that the loss of the whole storage does. */
export function unknownOnMirrors(cluster: Cluster, kinds: readonly FaultKind[]): readonly UntestedFaults[] {
  if (mirrorsOf(cluster).length === 0) return [];
  const ofStorages = [...unknownFiles(cluster, ['storage']), ...unknownDatabases(cluster, ['storage'])];
  return mirrorsOf(cluster).flatMap((mirror) => {
    const gaps = ofStorages.filter(
      ({ faults, services }) => faults[0]?.key === mirror.storage.key && services.length > 0,
    );
    const sets = gaps.length > 0 ? setsThatMayStop(cluster, mirror, possibleFaults(cluster, kinds)) : [];
    return sets.flatMap((faults) => gaps.map((gap) => ({ ...gap, faults })));
  });
}
