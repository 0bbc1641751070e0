import { describe, expect, it } from 'vitest';
import { diskFailbackInstructions } from '../../../src/presentation/recovery/disks';
import { clusterOf } from '../../support/design';
import { replicaDesign } from './designs';

describe('the failback of a disk', () => {
  it.each([
    ['synchronous', 'ContinuouslyReplicating'],
    ['asynchronous', 'ContinuouslyReplicating_InRPO'],
  ])('with a replica that is %s waits for %s', (mode, status) => {
    const cluster = clusterOf(replicaDesign({ replica: `mode = ${mode}` }));
    const [wait] = cluster.disks.all.flatMap((disk) => diskFailbackInstructions(cluster, [disk]));
    expect(wait?.expect).toBe(`Expect: ${status}, and NumOfBytesRemaining is 0.`);
  });
});
