import { describe, expect, it } from 'vitest';
import { shownStatusesAt } from '../../src/analysis/result/statuses';
import { sourceInRun } from '../../src/presentation/diagram-source';
import { historyOf } from '../../src/run/history';
import { subjectOf } from '../../src/run/trace';
import { draw } from '../diagram/draw';
import { runOf } from '../simulation/support';
import { clusterOf } from '../support/design';

const cluster = clusterOf(String.raw`
cluster C { version = "2022"  quorum { witness = "Quorum" } }
network LAN { virtual_switches = ["vLAN"] }
network Backend { role = none }
defaults { node { memory = 64GB  virtual_switches = ["vLAN"] } }
node A
node B
storage SAN { kind = iscsi }
disk Quorum { storage = SAN }
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group VM { owner = A  virtual_machine VM { memory = 8GB  virtual_switches = ["vLAN"]  vhd "C:\ClusterStorage\Volume1\vm.vhdx" } }
application Shop { needs = VM }`);

describe('the failure of a network that a storage may need', () => {
  const run = runOf(cluster, ['0s move group VM to B live', '1h fail network Backend', '2h repair network Backend']);
  const failure = run.events.find(({ kind, subject }) => kind === 'action' && subject.name === 'Backend')?.id ?? 0;
  const steps = [failure - 1, failure, run.events.length];
  const expected = ['online', 'not_tested', 'not_tested'];

  it.each([
    ['application', 'Shop'],
    ['group', 'VM'],
    ['virtual_machine', 'VM'],
    ['storage', 'SAN'],
    ['disk', 'CSV'],
    ['witness', 'Quorum'],
  ] as const)('leaves %s %s not tested from then on', (kind, name) => {
    expect(steps.map((step) => shownStatusesAt(cluster, run, step).of(subjectOf(kind, name))?.state)).toEqual(expected);
  });

  it.each(['VM', 'CSV'])('changes the card of %s while stepping', async (name) => {
    const states: (string | undefined)[] = [];
    for (const step of steps) {
      const source = sourceInRun(cluster, [], run, { step, state: historyOf(run).at(step) });
      const { shapes } = await draw(source, { view: 'overview' });
      states.push(shapes.find(({ element, state }) => element?.endsWith(`:${name}`) && state)?.state);
    }
    expect(states).toEqual(expected);
  });
});
