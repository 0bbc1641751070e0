// @module-tag slow

import { describe, expect, it } from 'vitest';
import { ownDesign } from '../../bench/generate';
import { createDocument } from '../../src/language/document';
import type { Cluster } from '../../src/model/cluster';
import { readDesign } from '../../src/model/design';
import { startInSlices, startRun } from '../../src/simulation/start/run';

const large = ownDesign(4, 2000);

function clusterOf(text: string): Cluster {
  return readDesign([createDocument('start.hacluster', text)]).cluster;
}

/** Number of slices until the run has started. */
function slicesOf(cluster: Cluster): number {
  const work = startInSlices(cluster);
  for (let count = 1; ; count += 1) if (work.next().done) return count;
}

describe('the start of a run in slices', () => {
  const undivided = clusterOf(large);
  const whole = slicesOf(undivided);
  const fresh = startRun(undivided);

  it('has more slices for a larger design, and is computed once', () => {
    expect(whole).toBeGreaterThan(10);
    expect(slicesOf(undivided)).toBe(1);
    expect(slicesOf(clusterOf(ownDesign(4, 2)))).toBeLessThan(8);
  });

  it.each([1, 4, 9])('continues the work of another after %i of its slices', (begun) => {
    const cluster = clusterOf(large);
    const other = startInSlices(cluster);
    for (let count = 0; count < begun; count += 1) other.next();
    expect(slicesOf(cluster)).toBe(whole - begun);
    const { engine, initial } = startRun(cluster);
    expect(initial.get('group', 'VM7', 'owner')).toBe(fresh.initial.get('group', 'VM7', 'owner'));
    expect(engine.recorder.log.length).toBe(fresh.engine.recorder.log.length);
    expect(other.next().done).toBe(true);
  });
});
