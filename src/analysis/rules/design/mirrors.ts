/** Mirrors that stop serving although an array is left: the finding about their arbiters, and the advice for each cause. */
import { analysisFinding } from '../../../checks/codes';
import { writtenValueOf } from '../../../checks/queries/syntax';
import type { Finding } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Design } from '../../../model/design';
import { mirrorsOf } from '../../../model/mirrors';
import type { MirrorCauseCode } from '../../../run/causes';
import type { Fault } from '../../failures/faults';
import type { Loss } from '../../failures/losses';
import { arbiterInThirdPlace, locationSharedWithArbiter, witnessAssumption } from '../../fixes/mirrors';
import { blockWithAttribute } from '../causes/cause';
import { stoppedMirrorsOf } from '../causes/mirrors';

/** Reports each arbiter that fails together with one array. Only the user knows a third place, so the fix is not preferred. */
export function arbitersBesideArrays(design: Design): readonly Finding[] {
  return mirrorsOf(design.cluster).flatMap((mirror) => {
    const location = locationSharedWithArbiter(design.cluster, mirror);
    if (!location) return [];
    const { storage } = mirror;
    return analysisFinding('storage/arbiter-beside-array', {
      message: `The arbiter of ${storage.name} is in ${location.kind} ${location.name} with one of its arrays: if that ${location.kind} fails, the storage stops.`,
      detail:
        'The other array may not serve alone until an administrator forces a failover. Put the arbiter in a third place.',
      place: writtenValueOf(blockWithAttribute(design, storage, 'arbiter'), 'arbiter'),
      fixes: [{ ...arbiterInThirdPlace(design, mirror), preferred: false }],
    });
  });
}

/** Checks whether `storage/arbiter-beside-array` explains why a service stays down after the loss of a site or rack. */
export function isLostWithArbiter(cluster: Cluster, { kind, key }: Fault, loss: Loss): boolean {
  return stoppedMirrorsOf(cluster, [loss]).some(({ mirror, cause }) => {
    const location = locationSharedWithArbiter(cluster, mirror);
    return cause.code === 'arbiter_lost' && location?.kind === kind && location.key === key;
  });
}

const adviceByCause: Readonly<Record<MirrorCauseCode, (storage: string) => string>> = {
  no_arbiter: (storage) => `Give ${storage} an arbiter in a third place.`,
  no_preferred_array: (storage) =>
    `Give ${storage} an arbiter in a third place. Or name the place of its preferred array first, as in mirrored = [A, B].`,
  arbiter_lost: (storage) => `Put the arbiter of ${storage} where this failure does not affect it.`,
  array_outdated: (storage) => `${storage} only survives this once both arrays are up to date.`,
  array_cut_off: (storage) =>
    `Use a witness disk on ${storage}, and the same number of votes on each side. ${witnessAssumption}`,
};

/** Says what keeps a mirror serving; undefined unless the first of some losses is due to one. */
export function mirrorAdvice(cluster: Cluster, lost: readonly Loss[]): string | undefined {
  const [first] = stoppedMirrorsOf(cluster, lost.slice(0, 1));
  return first && adviceByCause[first.cause.code](first.mirror.storage.name);
}
