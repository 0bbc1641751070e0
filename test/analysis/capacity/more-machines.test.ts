// @module-tag slow

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createExtender } from '../../../src/analysis/capacity/extra-machines';
import {
  findCapacity,
  usualMemory,
  withNodeMemory,
  type Capacity,
  type CapacityRequest,
} from '../../../src/analysis/capacity/more-machines';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { findCounterexample } from '../../../src/analysis/tolerance/verify';
import { createDocument, type Document } from '../../../src/language/document';
import { createDesignReader, readDesign } from '../../../src/model/design';
import type { ClusterNode } from '../../../src/model/elements';
import { bytesPerMb, mbPerGb } from '../../../src/model/memory';
import { runToEnd } from '../../../src/util/slices';
import { headOf, machineGroup, nodeName } from '../../simulation/support';
import { documentOf } from '../../support/design';
import { smallDesign } from '../small-design';

const gb = mbPerGb * bytesPerMb;

/**
 * Returns a design with hosts of 32 GB without a reserve. The first ones have a virtual machine with the given memory.
 */
function designOf(hosts: number, memory: readonly number[], more = ''): readonly Document[] {
  const head = headOf({
    nodes: hosts,
    version: '2022',
    node: 'memory_reserve = 0GB',
    cluster: 'auto_balancer_mode = off',
  });
  const groups = memory.map((size, index) =>
    machineGroup({
      name: `VM${String(index + 1)}`,
      group: `owner = ${nodeName(index + 1)}`,
      memory: `${String(size)}GB`,
    }),
  );
  return [createDocument('test.hacluster', [head, ...groups, more].join('\n'))];
}

function found(documents: readonly Document[], request: Partial<CapacityRequest>): Capacity {
  return runToEnd(findCapacity(readDesign(documents), { failures: 1, vmMemory: 4 * gb, ...request }));
}

const local = 'virtual_machine "PRINT" { memory = 10GB  host = HV-02 }';

/** Checks by simulation whether a virtual machine fits on a host. */
function fitsOn(documents: readonly Document[], host: ClusterNode, vmMemory: number): boolean {
  const cluster = createExtender(readDesign(documents), { vmMemory: vmMemory }, createDesignReader())([host]);
  return runToEnd(findCounterexample(new FailureSimulator(cluster), 1)) === undefined;
}

describe('capacity', () => {
  // A virtual machine needs 64 MB in addition to its memory, so seven with 4 GB fit on 32 GB.
  it.each<readonly [string, readonly Document[], Partial<CapacityRequest>, number | undefined, string | undefined]>([
    ['every host may be filled if none may fail', designOf(2, []), { failures: 0 }, 14, ': NEW memory'],
    ['one host is enough for all if one of two may fail', designOf(2, []), {}, 7, 'HV-01: NEW memory'],
    ['the reserve of others stays free', designOf(3, [20, 20, 10]), { vmMemory: 2 * gb }, 5, 'HV-01: VM1 memory'],
    [
      'also if only one host has some beside it',
      designOf(3, [20, 20, 10]),
      { vmMemory: 11 * gb },
      1,
      'HV-01: VM1 memory',
    ],
    [
      'one outside the cluster needs its room too',
      designOf(2, [8], local),
      { vmMemory: 8 * gb },
      1,
      'HV-01: NEW memory',
    ],
    ['what is there needs its room too', designOf(2, [12]), {}, 4, 'HV-01: NEW memory'],
    ['two of four hosts', designOf(4, []), { failures: 2 }, 14, 'HV-01 HV-02: NEW memory'],
    ['the only host cannot fail', designOf(1, []), {}, 0, 'HV-01: NEW quorum'],
    ['the only host is full', designOf(1, []), { failures: 0 }, 7, ': NEW memory'],
    ['larger than any host', designOf(2, []), { vmMemory: 33 * gb }, 0, ': NEW memory'],
    ['a design that fails already', designOf(2, [20, 20]), {}, undefined, 'HV-01: VM1 memory'],
    ['without quorum nothing runs', designOf(3, []), { failures: 2 }, 0, 'HV-01 HV-02: NEW quorum'],
  ])('%s', (_, documents, request, more, limit) => {
    const answer = found(documents, request);
    const reason =
      answer.limit &&
      `${answer.limit.after.map(({ name }) => name).join(' ')}: ${answer.limit.service.name.replace(/-\d+$/, '')} ${answer.limit.why}`;
    expect([answer.survives ? answer.more : undefined, reason]).toEqual([more, limit]);
  });

  it('counts on the load balancer, and says what fits without a placement', () => {
    const { more, withoutPlacement } = found([documentOf(smallDesign(3, ['48@H1']))], { vmMemory: 8 * gb });
    expect([more, withoutPlacement]).toEqual([7, 3]);
  });

  it('applies the defaults of the file to the extra virtual machines', () => {
    const defaults = 'defaults { virtual_machine { possible_owners = [H1, H2] } }';
    const counts = ['', defaults].map(
      (more) => found([documentOf(smallDesign(3, [], more))], { vmMemory: 30 * gb }).more,
    );
    expect(counts).toEqual([4, 2]);
  });

  it('is none only if no host can take one more', () => {
    const sizes = fc.array(fc.integer({ min: 4, max: 22 }), { minLength: 2, maxLength: 4 });
    fc.assert(
      fc.property(sizes, fc.integer({ min: 2, max: 14 }), (memory, size) => {
        const documents = designOf(memory.length, memory);
        const { survives, more, tooMany } = found(documents, { vmMemory: size * gb });
        if (!survives) return;
        const able = readDesign(documents).cluster.nodes.all.filter((host) => fitsOn(documents, host, size * gb));
        expect(able.length > 0).toBe(more > 0);
        expect(tooMany).toHaveLength(more + 1);
      }),
      { seed: 27, numRuns: 30 },
    );
  });

  it('answers for a host with other memory', () => {
    const documents = designOf(3, []);
    const host = readDesign(documents).cluster.nodes.get('hv-02');
    if (!host) throw new Error('The design has no HV-02.');
    const now = found(documents, {}).more;
    const larger = found(withNodeMemory(documents, host, 64 * gb), {}).more;
    const smaller = found(withNodeMemory(documents, host, 8 * gb), {}).more;
    expect([now, larger, smaller]).toEqual([14, 14, 8]);
  });
});

describe('usualMemory', () => {
  it('is that of the virtual machines that run', () => {
    const off = 'group "OFF" { virtual_machine "OFF" { memory = 60GB  state = off } }';
    expect(usualMemory(readDesign(designOf(3, [4], `${off}\n${off.replaceAll('OFF', 'OFF2')}`)).cluster)).toBe(4 * gb);
  });

  it.each<readonly [readonly number[], number]>([
    [[], 8],
    [[4, 8, 4], 4],
    [[4, 8, 2], 8],
  ])('%j GB: %s', (memory, usual) => {
    expect(usualMemory(readDesign(designOf(3, memory)).cluster)).toBe(usual * gb);
  });
});
