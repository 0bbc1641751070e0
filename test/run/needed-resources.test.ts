/** Applications that name a resource instead of its role. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { possibleFaults } from '../../src/analysis/failures/faults';
import { SurvivalProof } from '../../src/analysis/failures/proof';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { RecoveryPlan } from '../../src/analysis/recovery/plan/plan';
import { SimulatedRecovery } from '../../src/analysis/recovery/simulated';
import { untestedScenario } from '../../src/analysis/result/untested';
import { deleteElements } from '../../src/checks/edits/delete-element';
import { possibleNeeds } from '../../src/checks/edits/depends-on';
import { neededResources } from '../../src/model/applications';
import { findGroup } from '../../src/model/guest-clusters';
import { findMember } from '../../src/model/member-names';
import { memberOutagesIn, servingIn, subjectOfMember } from '../../src/run/applications';
import { observedState } from '../../src/run/observed';
import { totalDuration } from '../../src/run/outages';
import { endState } from '../../src/run/state';
import { present } from '../../src/util/arrays';
import { anyDesign } from '../analysis/any-design';
import { anyActions } from '../analysis/any-scenario';
import { clusterOf, designOf, editedDesign } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { runOf } from '../support/result';

function designWith(needs: string): string {
  return `cluster C { version = "2022"  domain_controllers = [DC]  quorum { witness = "account" } }
server DC
network LAN { subnet = "10.0.0.0/24" }
network Heartbeat { role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN { kind = sas }
disk Data { storage = SAN  volume "S:" }
disk Dumps { storage = SAN  volume "T:" }
group Books { owner = A
  physical_disk Data
  physical_disk Dumps { restart_action = restart }
  ip_address Address { address = "10.0.0.9" }
  network_name Name { depends_on = Address  restart_action = restart }
  resource Engine { type = "SQL Server"  depends_on = Name and Data }
  resource Agent { type = "SQL Server Agent"  depends_on = Engine  restart_action = restart } }
group G1 { owner = A  virtual_machine G1 { memory = 4GB } }
group G2 { owner = B  virtual_machine G2 { memory = 4GB } }
guest_cluster Pair { members = [G1, G2]  quorum { witness = "pair" }
  group Jobs { owner = G1
    ip_address JobsAddress { address = "10.0.0.10"  restart_action = restart }
    generic_service Queue
    generic_service Mailer { restart_action = restart } } }
application App { needs = ${needs} }`;
}

it.each([
  ['Engine', 'at 0s fail resource Agent permanently', []],
  ['Books', 'at 0s fail resource Agent permanently', ['lacks Books']],
  ['Engine', 'at 0s fail disk Dumps', []],
  ['Engine', 'at 0s fail disk Data', ['lacks Engine']],
  ['Engine', 'at 0s fail node A', ['waits for Engine']],
  ['Engine', 'at 0s fail server DC; at 0s fail node A', ['lacks Engine']],
  ['Queue', 'at 0s fail resource Mailer permanently', []],
  ['Queue', 'at 0s fail resource JobsAddress permanently', ['lacks Queue']],
  ['Queue', 'at 0s crash virtual_machine G1', ['waits for Queue']],
  ['Queue', 'at 0s fail network LAN', ['lacks Queue']],
])('an application that needs %s, %s', (needs, actions, expected) => {
  const [, run] = runOf(designWith(needs), actions);
  const own = run.outages.filter(({ subject }) => subject.name === 'App');
  const words = own.map(
    ({ to_ms, waits }) => `${to_ms === null ? 'lacks' : 'waits for'} ${waits[0]?.members?.join() ?? ''}`,
  );
  expect(words).toEqual(expected);
  expect(own.filter(({ from_ms }) => from_ms > 0)).toEqual([]);
});

it('a role comes before a resource with its name', () => {
  expect(findMember(clusterOf(designWith('Books').replaceAll('Engine', 'Books')), 'books')?.kind).toBe('group');
});

it('a resource is not tested if its role is not, even while the role counts as down', () => {
  const text = `cluster C { version = "2022"  quorum { witness = "account" } }
node A
node B
storage SAN
disk CSV1 { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/One" }
disk CSV2 { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/Two" }
group Books { resource Engine { type = "SQL Server" }  generic_service Reports { restart_action = restart } }
application App { needs = Engine }`;
  const statements = 'at 0s fail resource Reports permanently; at 1m fail disk CSV1; expect no outage of App';
  expect(untestedScenario(...runOf(text, statements))?.kind).toBe('faults');
});

it.each([
  ['Books', true],
  ['Engine', false],
])('with the need %s, the proof covers a disk of the role: %s', (needs, isProved) => {
  const cluster = clusterOf(designWith(needs).replace('[DC]', '[]'));
  const [proof] = SurvivalProof.fromStarts(new FailureSimulator(cluster)) ?? [];
  expect(proof?.addsNoLoss(possibleFaults(cluster, ['disk']).slice(1))).toBe(isProved);
});

it.each([
  ['A', 'automatic'],
  ['Data', 'unrecoverable'],
  ['Dumps', 'unrecoverable'],
])('the plan after the loss of %s is that of the role: %s', (name, method) => {
  const cluster = clusterOf(designWith('Engine'));
  const simulator = new FailureSimulator(cluster);
  const faults = possibleFaults(cluster, ['node', 'disk']).filter((fault) => fault.name === name);
  const plan = new RecoveryPlan(new SimulatedRecovery(simulator, simulator.fail(faults), undefined));
  expect(cluster.applications.all.map((application) => plan.of(application).method)).toEqual([method]);
});

it('offers the serving resource first, and other services last', () => {
  const cluster = clusterOf(designWith('DC'));
  const offered = cluster.applications.all.flatMap((application) => possibleNeeds(cluster, application));
  expect(offered.map(({ name }) => name).join(' ')).toBe('DC Engine G1 G2 Books Jobs Pair Agent Queue Mailer');
});

it('deleting a role takes its resource out of the needs', () => {
  const design = designOf(designWith('Engine and Queue'));
  const deletion = deleteElements(design, present(design.cluster.groups.get('books')));
  const { cluster } = editedDesign(design, 'edits' in deletion ? deletion.edits : []);
  expect(neededResources(cluster).map(({ name }) => name)).toEqual(['Queue']);
});

it('a resource only serves while it is observed online, and is down no longer than its role', { tags: 'slow' }, () => {
  const designs = anyDesign.filter((text) => /needs = .*(Server|Database)/.test(text));
  const property = fc.property(designs, anyActions, (text, actionsIn) => {
    // A role that is off only has an outage if an application names it.
    const roles = neededResources(clusterOf(text)).map(({ group }) => group);
    const [cluster, run] = runOf(
      `${text}\napplication Whole { needs = ${roles.join(' and ')} }`,
      actionsIn(clusterOf(text)).join(';'),
    );
    const outagesOf = memberOutagesIn(cluster, run);
    for (const resource of neededResources(cluster)) {
      const ofRole = present(findGroup(cluster, resource.group)).flatMap(outagesOf);
      expect(totalDuration(outagesOf(resource))).toBeLessThanOrEqual(totalDuration(ofRole));
      if (servingIn(cluster, endState(run))(resource))
        expect(observedState(cluster, endState(run), subjectOfMember(resource))).toBe('online');
    }
  });
  fc.assert(property, { numRuns: propertyRuns(100) });
});
