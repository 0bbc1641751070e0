import { expect, it } from 'vitest';
import { phasesOf } from '../../src/presentation/timeline/phases';
import { totalDuration } from '../../src/run/outages';
import { causesOf, originOf, type Run } from '../../src/run/trace';
import { StepwiseRun } from '../../src/simulation/simulate';
import { clusterOf } from '../support/design';
import { planAfter } from '../support/plan';
import { inputOf, judged, runOf } from './support';

const hour_ms = 3_600_000;

/** Without its storage network, High preempts the domain controller at each retry, and then fails. */
function designWith(retryPeriod: string, controller = ''): string {
  return String.raw`cluster C { version = "2012R2"  domain_controllers = [DC]  quorum { witness = Witness } }
network LAN { role = cluster_and_client }  network ISCSI { role = none }
node A { memory = 8GB }  node B { memory = 8GB }
storage SAN  storage Far { networks = [ISCSI] }  disk Witness { storage = SAN }
disk Near { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Near" }
disk Data { storage = Far  shared_volume = true  volume "C:\ClusterStorage\Data" }
group DC { owner = A  priority = low  virtual_machine DC { memory = 4GB  vhd "C:\ClusterStorage\Near\dc.vhd"  ${controller} } }
group High { owner = B  priority = high
  virtual_machine_configuration Files { path = "C:\ClusterStorage\Data\high.xml"  retry_period_on_failure = ${retryPeriod} }
  virtual_machine High { memory = 4GB  configuration = Files  depends_on = Files  vhd "C:\ClusterStorage\Data\high.vhd" } }
group Other { owner = A  generic_service Agent { retry_period_on_failure = 7m } }`;
}

const clusterWith = (retryPeriod: string, controller = '') => clusterOf(designWith(retryPeriod, controller));

const faults = ['0s fail node B', '0s fail network ISCSI'];

function stayingDown({ outages }: Run): readonly string[] {
  return outages.filter(({ to_ms }) => to_ms === null).map(({ subject }) => subject.name);
}

it.each([
  ['1h', [], ['High']],
  ['10m', [], ['High']],
  ['1h', ['1m fail resource Agent permanently'], ['High', 'Other']],
  ['1h', ['100h repair network ISCSI', '100h repair node B'], []],
])('retries every %s that preempt another role end, but not before %j', (period, later, down) => {
  const run = runOf(clusterWith(period), [...faults, ...later]);
  expect(run.events.filter(({ code }) => code === 'preempted').length).toBeGreaterThan(2);
  expect(run.events.length).toBeLessThan(5000);
  expect(stayingDown(run)).toEqual(down);
  expect(run.waiting.includes('DC is interrupted by these retries')).toBe(down.length > 0);
});

it('retries end even if something always starts or stops', () => {
  const run = runOf(clusterWith('10m', 'boot_time = 15m  offline_action = turn_off'), [
    ...faults,
    '0s fail resource Agent permanently',
  ]);
  expect(run.events.length).toBeLessThan(20_000);
  expect(stayingDown(run)).toEqual(expect.arrayContaining(['High', 'DC']));
});

it.each(['[DC]', '[]'])(
  'the outages of a role that every retry preempts have no limit, with the controllers %s',
  (controllers) => {
    const text = designWith('1h').replace('[DC]', controllers);
    const verdicts = judged(text, [
      ...faults.map((fault) => `at ${fault}`),
      'expect outage of DC below 5h',
      'expect no outage of Other',
    ]);
    expect(verdicts.map(([, passed]) => passed)).toEqual([false, true]);
    const cluster = clusterOf(text);
    const plan = planAfter(cluster, ['node B', 'network ISCSI']);
    expect(cluster.virtualMachines.all.map((machine) => plan.of(machine).downtime.ms)).toEqual([Infinity, Infinity]);
  },
);

it('a run in steps ends with the same event', () => {
  const cluster = clusterWith('1h');
  const stepwise = new StepwiseRun(cluster, inputOf(faults));
  stepwise.wait();
  stepwise.waitForRetries(() => false);
  expect(stepwise.finish().events).toHaveLength(runOf(cluster, faults).events.length);
});

it('a run with a time limit repeats until then', () => {
  expect(runOf(clusterWith('1h'), faults, 100 * hour_ms).events.at(-1)?.time_ms).toBeGreaterThan(98 * hour_ms);
});

it('the origin of an event is the last of its causes', () => {
  const { events } = runOf(clusterWith('1h'), faults);
  expect(events.map((event) => originOf(events, event).id)).toEqual(
    events.map((event) => causesOf(events, event).at(-1)?.id),
  );
});

it('phases read each event only a few times, however long the chains of causes are', () => {
  const cluster = clusterWith('1h');
  const run = runOf(cluster, faults, 300 * hour_ms);
  let reads = 0;
  const events = new Proxy(run.events, {
    get(all, key): unknown {
      reads += 1;
      return Reflect.get(all, key);
    },
  });
  phasesOf({ ...run, events }, cluster);
  expect(reads).toBeLessThan(20 * run.events.length);
});

it('a role that is preempted once in each failover period is interrupted until the repair', () => {
  const cluster = clusterOf(`cluster C { version = "2012R2"  quorum { witness = Witness } }
node A { memory = 32GB }  node B { memory = 32GB }
storage SAN  disk Witness { storage = SAN }  storage Lost { mttr = 3d }  disk Data { storage = Lost  volume "F:" }
disk Near { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/Near" }
group Files { owner = A  physical_disk Data }
group High { owner = A  priority = high  virtual_machine High { memory = 24GB  vhd "F:/high.vhdx" } }
group Low { owner = B  priority = low  virtual_machine Low { memory = 16GB  vhd "C:/ClusterStorage/Near/low.vhdx" } }`);
  const { outages } = runOf(cluster, ['0s fail storage Lost', '3d repair storage Lost']);
  const ms = totalDuration(outages.filter(({ subject }) => subject.name === 'Low'));
  const [, low] = cluster.virtualMachines.all.map(planAfter(cluster, ['storage Lost']).of);
  expect(ms).toBeGreaterThan(hour_ms);
  expect(low?.parts).toEqual([{ kind: 'retries', ms }]);
});
