/** The settings behind a mirror that does not serve. The engine has recorded which of them it is. */
import type { Cluster } from '../../../model/cluster';
import type { Design } from '../../../model/design';
import { describeArray, mirrorsOf, type Mirror } from '../../../model/mirrors';
import { isMirrorCause, type Cause, type MirrorCauseCode } from '../../../run/causes';
import { present } from '../../../util/arrays';
import { capitalised } from '../../../util/text';
import { describeCauses } from '../../failures/causes';
import type { Loss } from '../../failures/losses';
import { withoutLines } from '../../failures/settings';
import { arbiterInThirdPlace, witnessOnMirror, type MirrorChange } from '../../fixes/mirrors';
import type { CauseSource, PossibleCause } from './possible-cause';

export interface StoppedMirror {
  readonly mirror: Mirror;
  readonly cause: Cause & { readonly code: MirrorCauseCode };
}

/** Returns the mirrors that some services stay down with, although an array runs. */
export function stoppedMirrorsOf(cluster: Cluster, lost: readonly Loss[]): readonly StoppedMirror[] {
  return mirrorsOf(cluster).flatMap((mirror) => {
    const names = mirror.arrays.map(describeArray);
    const ofMirrors = lost.flatMap(({ causes = [] }) => causes.filter(isMirrorCause));
    return present(ofMirrors.find(({ name = '' }) => names.includes(name))).map((cause) => ({ mirror, cause }));
  });
}

/** The setting that the reason names follows its correction, in case that is not enough. */
function withCorrection(named: PossibleCause, correction: MirrorChange | undefined): readonly PossibleCause[] {
  if (!correction) return [named];
  return [{ ...named, change: { title: correction.title, edits: () => correction.edits } }, named];
}

function possibleCausesAt(design: Design, { mirror, cause }: StoppedMirror): readonly PossibleCause[] {
  const { quorum, settings } = design.cluster;
  const message = `${capitalised(describeCauses([cause], 1, withoutLines))}.`;
  switch (cause.code) {
    case 'no_arbiter':
    case 'arbiter_lost':
      return withCorrection(
        { element: mirror.storage, attribute: 'arbiter', message },
        arbiterInThirdPlace(design, mirror),
      );
    case 'no_preferred_array':
      return withCorrection(
        { element: mirror.storage, attribute: 'mirrored', message },
        arbiterInThirdPlace(design, mirror),
      );
    case 'array_outdated':
      return [{ element: mirror.storage, attribute: 'repair_time', message }];
    case 'array_cut_off':
      return present(quorum ?? settings).flatMap((element) =>
        withCorrection({ element, attribute: 'witness', message }, witnessOnMirror(design, mirror)),
      );
  }
}

export const mirrorSettings: CauseSource = ({ design, lost }) =>
  stoppedMirrorsOf(design.cluster, lost).flatMap((stopped) => possibleCausesAt(design, stopped));
