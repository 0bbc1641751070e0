import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { verifyTolerance } from '../../../src/analysis/tolerance/verify';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

const machine = 'virtual_machine App { memory = 4GB }';
const service = 'resource App { type = "SQL Server" }';

function design(adapterOfB: string, resource: string): string {
  return `cluster HV { version = "2022"  quorum { witness = Witness } }
switch ToR
network LAN
network Heartbeat { role = cluster }
node A { memory = 64GB  adapter NIC1 { switch = ToR  networks = [LAN, Heartbeat] } }
node B { memory = 64GB  adapter NIC1 { switch = ToR  networks = [${adapterOfB}] } }
storage SAN
disk Witness { storage = SAN }
group App { owner = A  ${resource} }
`;
}

describe('a node without a client network', () => {
  it.each([
    ['LAN, Heartbeat', machine, []],
    ['Heartbeat', machine, ['A']],
    ['LAN, Heartbeat', service, []],
    ['Heartbeat', service, ['A']],
  ])('with B on %s, %s does not survive the loss of %j', (networks, resource, expected) => {
    const simulator = new FailureSimulator(clusterOf(design(networks, resource)));
    const { counterexamples } = runToEnd(verifyTolerance(simulator, { failures: 1, kinds: ['node'], ordered: false }));
    expect(counterexamples.flatMap(({ faults }) => faults.map(({ name }) => name))).toEqual(expected);
  });
});
