import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { checkReserve, type ReserveChecks } from '../../../src/analysis/tolerance/reserve';
import { clusterOf } from '../../support/design';

/** Memory in GB of the virtual machines on a host, in groups and outside groups. */
interface Load {
  readonly clustered: readonly number[];
  readonly others?: readonly number[];
}

/** Returns the reserve of hosts with 32 GB, 9 GB of them reserved for the host. */
function reserve(loads: readonly Load[], failures: number): ReserveChecks {
  const hosts = loads.map(({ clustered, others = [] }, host) => {
    const name = `H${String(host)}`;
    const groups = clustered.map(
      (size, index) =>
        `group ${name}G${String(index)} { owner = ${name}  virtual_machine ${name}V${String(index)} { memory = ${String(size)}GB } }`,
    );
    const local = others.map(
      (size, index) => `virtual_machine ${name}L${String(index)} { host = ${name}  memory = ${String(size)}GB }`,
    );
    return [`node ${name} { memory = 32GB  memory_reserve = 9GB }`, ...groups, ...local].join('\n');
  });
  const cluster = clusterOf(`cluster C { }\n${hosts.join('\n')}\n`);
  return checkReserve(cluster, new FailureSimulator(cluster).atRest.run.initial, failures);
}

const published: readonly Load[] = [
  { clustered: [4, 4] },
  { clustered: [4, 4] },
  { clustered: [8], others: [8] },
  { clustered: [2, 2], others: [6] },
];

describe('the reserve of a cluster, by the checks of Virtual Machine Manager', () => {
  it.each<readonly [string, readonly Load[], number, readonly (boolean | null)[]]>([
    ['the published example', published, 2, [false, false, false, true]],
    ['the same with one host in reserve', published, 1, [true, true, true, true]],
    ['as many hosts as there are', published, 4, [false, false, false, false]],
    ['nothing to run', [{ clustered: [] }, { clustered: [] }], 1, [true, true, true, true]],
    ['hosts that are full', [{ clustered: [20] }, { clustered: [20] }], 1, [false, false, false, false]],
  ])('%s', (_, loads, failures, expected) => {
    const { slot_simple, slot_full, proof_simple, proof_full } = reserve(loads, failures);
    expect([slot_simple, slot_full, proof_simple, proof_full]).toEqual(expected);
  });
});
