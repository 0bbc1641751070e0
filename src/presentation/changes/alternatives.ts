/** Sets of alternatives in words. */
import type { AlternativeSet, CommonDisk, NewSet, StoppedSet } from '../../analysis/changes/alternatives';
import { formatAny } from '../../analysis/failures/wording';
import { formatHolders } from '../../analysis/targets/wording';
import type { Cluster } from '../../model/cluster';
import type { EffectLine } from '../../protocol/effect-lines';
import { capitalised } from '../../util/text';
import { describeIf, effectLine, formatAnyFailure } from './line';

const maxNames = 3;

function formatUser({ user }: AlternativeSet): string {
  return user?.name ?? 'the domain';
}

function describeStop({ fault, stopped }: StoppedSet): string {
  const stops = stopped.length > 1 ? 'stop together' : 'stops';
  return `${describeIf(fault)}, ${formatHolders(stopped, maxNames)} ${stops}`;
}

/** `isWorse`: whether the set is stopped in the new design. */
export function stoppedSetLine(cluster: Cluster, stop: StoppedSet, isWorse: boolean): EffectLine {
  const { set, kind, actions } = stop;
  if (!isWorse)
    return effectLine(`if ${formatAnyFailure(cluster, kind)} fails, ${formatUser(set)} now has an alternative left.`);
  return effectLine(
    `${describeStop(stop)}, and ${formatUser(set)} has no alternative left.`,
    `Before, it had one after the loss of ${formatAnyFailure(cluster, kind)}.`,
    actions,
  );
}

export function newSetLine({ set, stop }: NewSet): EffectLine {
  return effectLine(
    `new alternatives for ${formatUser(set)}: ${formatHolders(set.members, maxNames)}.`,
    stop && `${capitalised(describeStop(stop))}.`,
    stop?.actions,
  );
}

export function commonDiskLine({ set, disk }: CommonDisk): EffectLine {
  return effectLine(
    `${formatUser(set)} has no alternative left without the disk ${disk.name}.`,
    `Before, it had one after the loss of ${formatAny(['disk'])}.`,
  );
}
