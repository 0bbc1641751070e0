/** Finds the Cluster Shared Volumes of a real cluster that are almost full. */

import { sizeUnits } from '../../../language/schema/units';
import { numberProperty, type Fields } from '../read/record';
import { problem, recordName, stateOf, type Problem } from './problems';
import type { ClusterRecords } from './records';

/** Hyper-V warns below this, and pauses virtual machines below 200 MB (Microsoft, Why is my virtual machine "Paused-Critical"?). */
const minFreeBytes = 2 * sizeUnits.GB;

function isAlmostFull(volume: Fields): boolean {
  const isMeasured = stateOf(volume, 'resource') === 'online' && numberProperty(volume, 'Size') !== 0;
  return isMeasured && (numberProperty(volume, 'FreeSpace') ?? Infinity) < minFreeBytes;
}

export function findFullVolumes(records: ClusterRecords): readonly Problem[] {
  return records
    .all('SharedVolumes')
    .filter(isAlmostFull)
    .map((volume) => problem('disk', recordName(volume), 'full'));
}
