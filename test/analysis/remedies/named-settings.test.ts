/** Each setting that a part of a downtime can name has a remedy, or is a fact that no remedy may rewrite. */
import { expect, it } from 'vitest';
import { detailsOfPart, partsOfRun } from '../../../src/analysis/downtime/run';
import type { RemedyKind } from '../../../src/analysis/fixes/context';
import { softerAffinity } from '../../../src/analysis/remedies/affinity';
import { allKinds } from '../../../src/analysis/remedies/candidates';
import { addedNetworks, addedStoragePaths } from '../../../src/analysis/remedies/connections';
import { betterCopies, fasterReconnect, fasterRecovery } from '../../../src/analysis/remedies/copies';
import { addedControllers } from '../../../src/analysis/remedies/domain';
import { correctionsOfCauses, fixesOfFindings, highAvailability } from '../../../src/analysis/remedies/fixes';
import { higherHeartbeatThresholds } from '../../../src/analysis/remedies/heartbeats';
import { arbitersElsewhere } from '../../../src/analysis/remedies/mirrors';
import { addPossibleOwner } from '../../../src/analysis/remedies/owners';
import { fasterReplicas } from '../../../src/analysis/remedies/replicas';
import { saferResiliency } from '../../../src/analysis/remedies/resiliency';
import {
  priorityForLiveMoves,
  processorCompatibility,
  raiseFailoverThreshold,
  shorterPeriod,
} from '../../../src/analysis/remedies/settings';
import { shorterRetryPeriod, usualHealthChecks, usualPathTimeout } from '../../../src/analysis/remedies/waiting-times';
import { addedWitness, witnessElsewhere } from '../../../src/analysis/remedies/witnesses';
import { anotherNode } from '../../../src/analysis/fixes/capacity';
import { type SettingAttribute, settingAttributes } from '../../../src/run/causes';
import { inputOfScenario } from '../../../src/run/input';
import { simulate } from '../../../src/simulation/simulate';
import { poolDesign } from '../../simulation/pool-design';
import { clusterOf } from '../../support/design';
import { remediesOfScenario } from '../../support/remedies';

/** A measured time, what the hardware is, or what a service needs. */
const fact = 'fact';

/** The compiler demands a row for each new setting. */
const treatments: Readonly<Record<SettingAttribute, RemedyKind | typeof fact>> = {
  arbiter: arbitersElsewhere,
  assigned_devices: fixesOfFindings,
  boot_time: fact,
  cluster_enforced_anti_affinity: softerAffinity,
  cross_site_delay: higherHeartbeatThresholds,
  cross_site_threshold: higherHeartbeatThresholds,
  cross_subnet_delay: higherHeartbeatThresholds,
  cross_subnet_threshold: higherHeartbeatThresholds,
  destination: betterCopies,
  domain_controllers: addedControllers,
  failover_mode: fasterReplicas,
  failover_threshold: raiseFailoverThreshold,
  features: fixesOfFindings,
  host: highAvailability,
  interval: betterCopies,
  looks_alive_poll_interval: usualHealthChecks,
  memory: anotherNode,
  minimum: fact,
  mirrored: arbitersElsewhere,
  mode: fasterReplicas,
  monitored: fixesOfFindings,
  mttr: fasterRecovery,
  networks: addedNetworks,
  node_weight: correctionsOfCauses,
  nodes: addedStoragePaths,
  offline_time: fact,
  online_time: fact,
  path_timeout: usualPathTimeout,
  possible_owners: addPossibleOwner,
  priority: priorityForLiveMoves,
  processor_generation: processorCompatibility,
  processor_vendor: fact,
  processors: fixesOfFindings,
  reaction_time: fasterRecovery,
  reconnect_time: fasterReconnect,
  regroup_time: fact,
  repair_time: fact,
  resiliency: saferResiliency,
  resiliency_default_period: shorterPeriod,
  resiliency_period: shorterPeriod,
  restore_speed: fasterRecovery,
  retry_period_on_failure: shorterRetryPeriod,
  same_subnet_delay: higherHeartbeatThresholds,
  same_subnet_threshold: higherHeartbeatThresholds,
  site: fact,
  starts_after: fact,
  state: fixesOfFindings,
  switches: fact,
  virtual_switches: fixesOfFindings,
  virtual_tpm: fixesOfFindings,
  witness: addedWitness,
  witness_site: witnessElsewhere,
};

it('the search tries the remedy of each setting that is not a fact', () => {
  const isTreated = (treatment: RemedyKind | typeof fact): boolean =>
    treatment === fact || allKinds.includes(treatment);
  expect(settingAttributes.filter((attribute) => !isTreated(treatments[attribute]))).toEqual([]);
});

function twoNodes(version: string, roles: string, steps: string, storage = ''): string {
  return `cluster C { version = "${version}"  quorum { witness = "//FS/W" } }
network LAN { subnet = "10.0.0.0/24" }
network Heartbeat { role = cluster }
network Disks { role = none }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN { kind = iscsi  networks = [Disks]  ${storage} }
${roles}
scenario S { ${steps} }`;
}

const service = (values = ''): string => `disk Data { storage = SAN  volume "S:" }
group SQL { owner = A  physical_disk Data { ${values} }  generic_service Engine { depends_on = Data } }`;

const machine = (disk: string, role = ''): string => `disk Data { storage = SAN  ${disk}  volume "C:/ClusterStorage/V" }
group V { owner = A  ${role}  virtual_machine V { memory = 8GB  vhd "C:/ClusterStorage/V/v.vhdx" } }`;

const shared = 'shared_volume = true';
const storageGap = 'at 0s fail storage SAN; at 3m repair storage SAN';
const retry = 'retry_period_on_failure';

// prettier-ignore
it.each<readonly [string, SettingAttribute, string, string | undefined]>([
  ['a disk of a role', retry, twoNodes('2019', service(), storageGap), 'Shorten the retry period of Data to 5 min'],
  ['a deadline', retry, twoNodes('2022', service(), `${storageGap}; expect outage of SQL below 5m`), 'Shorten the retry period of Data to 1 min'],
  ['an implied disk', retry, twoNodes('2012R2', machine('').replaceAll('C:/ClusterStorage/V', 'F:'), storageGap), 'Shorten the retry period of'],
  ['a shared volume', retry, twoNodes('2012R2', machine(shared), storageGap), 'Shorten the retry period of'],
  ['a drain', 'priority', twoNodes('2022', machine(shared, 'priority = low'), 'at 0s drain node A'), 'Give V the priority medium'],
  ['a drain and the return', 'priority', twoNodes('2012R2', machine(shared, 'priority = low'), 'at 0s drain node A; at 1h resume node A failback'), 'Give V the priority medium'],
  ['a restart', 'priority', twoNodes('2019', machine(shared, 'priority = low'), 'at 0s restart node A'), 'Give V the priority medium'],
  ['an ordered quick move', 'memory', twoNodes('2022', machine(shared, 'priority = low'), 'at 0s move group V to B quick'), undefined],
  ['a node without paths', 'path_timeout', twoNodes('2022', service(), 'at 0s disconnect node A from network Disks', 'path_timeout = 5m'), 'Shorten the path_timeout of SAN to 1 min'],
  ['a brief loss of the paths', 'path_timeout', twoNodes('2022', service(), 'at 0s fail network Disks; at 40s repair network Disks', 'path_timeout = 20s'), 'Raise the path_timeout of SAN to 1 min'],
  ['a brief failure of the storage', 'path_timeout', twoNodes('2022', service(), 'at 0s fail storage SAN; at 45s repair storage SAN', 'path_timeout = 20s'), 'Raise the path_timeout of SAN to 1 min'],
  ['a rare health check', 'looks_alive_poll_interval', twoNodes('2022', service('looks_alive_poll_interval = 50s'), 'at 1s disconnect node A from storage SAN', 'path_timeout = 0s'), 'Check the health of Data every 5 s'],
  ['an unfinished repair', 'repair_time', `${poolDesign({ nodes: 2 })}\nscenario S { at 0s restart node N1; at 15m restart node N2 }`, undefined],
])('a run with %s names %s, and offers its remedy', { tags: 'slow' }, (_, attribute, text, title) => {
  const cluster = clusterOf(text);
  const named = cluster.scenarios.all.flatMap((scenario) => {
    const run = simulate(cluster, inputOfScenario(scenario));
    return partsOfRun(cluster, run).flatMap((part) => detailsOfPart(cluster, run, part).settings);
  });
  expect(named.map((setting) => setting.attribute)).toContain(attribute);
  expect(remediesOfScenario(text)[0]?.title).toEqual(title && expect.stringContaining(title));
});

it.each([
  ['save', 'offline_time'],
  ['shut_down', 'memory'],
])('a drain that saves a virtual machine with the offline_action %s names %s', (action, attribute) => {
  const stated = machine(shared).replace('memory = 8GB', `$&  offline_action = ${action}  offline_time = 3m`);
  // Without a domain, nothing moves live.
  const text = twoNodes('2022', stated, 'at 0s drain node A').replace('version =', 'domain_controllers = []  $&');
  const cluster = clusterOf(text);
  const named = cluster.scenarios.all.flatMap((scenario) => {
    const run = simulate(cluster, inputOfScenario(scenario));
    return partsOfRun(cluster, run).flatMap((part) => detailsOfPart(cluster, run, part).settings);
  });
  expect(named[0]?.attribute).toBe(attribute);
});
