import { describe, expect, it } from 'vitest';
import { inputOfScenario } from '../../src/run/input';
import { totalDuration } from '../../src/run/outages';
import { remainingServicesOf } from '../../src/run/partial-roles';
import { type Outage, subjectOf } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { clusterOf } from '../support/design';

const minute = 60_000;

/** A1 and A2 share a subnet, and B1 has another. */
function designOf(reconnectTime: string, statements: readonly string[], further: string, blocks = '') {
  return clusterOf(`cluster C { version = "2022"  quorum { witness = "account" } }
site A
site B
network NetA { subnet = "10.1.0.0/24"  site = A }
network NetB { subnet = "10.2.0.0/24"  site = B }
network Heartbeat { role = cluster }
node A1 { site = A  memory = 16GB }
node A2 { site = A  memory = 16GB }
node B1 { site = B  memory = 16GB }
group Print {
  owner = A1
  ip_address InA { address = "10.1.0.9" }
  ip_address InB { address = "10.2.0.9" }
  network_name PRINT1 { depends_on = InA or InB  reconnect_time = ${reconnectTime} }
  ${further}
}
group Web { owner = A1  virtual_machine Web { memory = 1GB  reconnect_time = ${reconnectTime} } }
${blocks}
scenario S {
${statements.join('\n')}
}`);
}

/** `further`: more resources of the role Print. `blocks`: more of the design. */
function runOf(reconnectTime: string, statements: readonly string[], further = '', blocks = '') {
  const cluster = designOf(reconnectTime, statements, further, blocks);
  const [scenario] = cluster.scenarios.all;
  if (!scenario) throw new Error('The scenario was not read.');
  return simulate(cluster, inputOfScenario(scenario));
}

function minutesOf(outages: readonly Outage[]): readonly number[] {
  return outages.map(({ from_ms, to_ms }) => Math.round(((to_ms ?? Infinity) - from_ms) / minute));
}

const toB = 'at 0s move group Print to B1';

describe('reconnect_time', () => {
  it('is why an NLB cluster loses a member', () => {
    const { events } = runOf('10m', ['at 0s move group Web to B1'], '', 'nlb_cluster Farm { members = [Web] }');
    const loss = events.find(({ subject }) => subject.name === 'Farm');
    expect(events.find(({ id }) => id === loss?.cause)?.code).toBe('cut_off');
  });

  it.each([
    ['a move within the subnet', ['at 0s move group Print to A2'], [0]],
    ['a move to the other subnet', [toB], [10]],
    ['a restart at the new address', [toB, 'at 1h offline group Print', 'at 3610s online group Print'], [10, 0]],
    ['a move back', [toB, 'at 1h move group Print to A1'], [10, 10]],
    ['a move back while clients still wait', [toB, 'at 5m move group Print to A1'], [15]],
  ])('lengthens the outages after %s', (_, actions, minutes) => {
    const { outages } = runOf('10m', actions);
    expect(minutesOf(outages)).toEqual(minutes);
  });

  it.each([
    ['a live migration within the subnet', ['at 0s move group Web to A2'], []],
    ['a live migration to the other subnet', ['at 0s move group Web to B1'], [10]],
    ['a failover and a boot', ['at 0s fail node A2', 'at 10m fail node A1'], [16]],
  ])('keeps clients from a virtual machine after %s', (_, actions, minutes) => {
    const outages = runOf('10m', actions).outages.filter(({ subject }) => subject.name === 'Web');
    expect(minutesOf(outages)).toEqual(minutes);
    for (const { to_ms, waits } of outages)
      expect(waits.at(-1)).toMatchObject({ why: 'reconnect', from_ms: (to_ms ?? 0) - 10 * minute });
  });

  it.each([
    ['a move within the subnet', 'at 0s move group Print to A2', '0s', 0],
    ['a move to the other subnet', toB, '0s', 10],
    ['a move that takes its own clients less time', toB, '3m', 10],
    ['a move that takes its own clients longer', toB, '30m', 30],
  ])('keeps clients from a virtual machine in the role of the name after %s', (_, action, own, minutes) => {
    const { outages } = runOf('10m', [action], `virtual_machine Guest { memory = 1GB  reconnect_time = ${own} }`);
    const total_ms = totalDuration(outages.filter(({ subject }) => subject.name === 'Guest'));
    expect(Math.round(total_ms / minute)).toBe(minutes);
  });

  it('keeps clients from a virtual machine that was off during the move of the name', () => {
    const actions = ['at 0s offline resource Guest', 'at 1m move group Print to B1', 'at 2m online resource Guest'];
    const { outages } = runOf('10m', actions, 'virtual_machine Guest { memory = 1GB }');
    expect(Math.round(totalDuration(outages.filter(({ subject }) => subject.name === 'Guest')) / minute)).toBe(11);
  });

  it('interrupts what is left of a role that is partially online', () => {
    const services = 'generic_service Spooler { depends_on = PRINT1 }  generic_service Agent { depends_on = Spooler }';
    const actions = ['at 0s offline resource Agent', 'at 1m move group Print to B1'];
    const cluster = designOf('10m', actions, services);
    const [left] = remainingServicesOf(cluster, runOf('10m', actions, services), subjectOf('group', 'Print'));
    expect([left?.name, Math.round((left?.outage_ms ?? 0) / minute)]).toEqual(['Spooler', 10]);
  });

  it('is the last reason of the outage', () => {
    expect(runOf('10m', [toB]).outages[0]?.waits.at(-1)?.why).toBe('reconnect');
  });

  it.each(['outage of Print below 5m', 'all services serving within 5m', 'PRINT1 serving within 5m'])(
    'decides “expect %s”',
    (expectation) => {
      const passes = (time: string) => runOf(time, [toB, `expect ${expectation}`]).verdicts[0]?.passed;
      expect([passes('0s'), passes('10m')]).toEqual([true, false]);
    },
  );
});

function outageOf(text: string, action: string, name: string): number {
  const cluster = clusterOf(`${text}\nscenario S { at 0s ${action} }`);
  const outages = cluster.scenarios.all.flatMap((scenario) => simulate(cluster, inputOfScenario(scenario)).outages);
  return Math.round(totalDuration(outages.filter(({ subject }) => subject.name === name)) / minute);
}

const settings = 'cluster C { version = "2022"  quorum { witness = "account" } }  defaults { node { memory = 16GB } }';
const inSites = 'site A  site B  node A1 { site = A }  node A2 { site = A }  node B1 { site = B }';
const withoutSites = 'node A1  node A2  node B1';
const subnets = 'network NetA { subnet = "10.1.0.0/24" }  network NetB { subnet = "10.2.0.0/24" }';
const subnetsInSites = `network NetA { subnet = "10.1.0.0/24"  site = A }  network NetB { subnet = "10.2.0.0/24"  site = B }
  network Heartbeat { role = cluster }`;

function roleWith(owner: string, needs: string, second = '10.2.0.9'): string {
  const other = needs.includes('InB') ? `ip_address InB { address = "${second}" }` : '';
  return `group Print { owner = ${owner}  ip_address InA { address = "10.1.0.9" }  ${other}
    network_name PRINT1 { depends_on = ${needs}  reconnect_time = 10m } }`;
}

describe('a name whose subnets the design does not place', () => {
  const either = roleWith('A1', 'InA or InB');
  const stretched = withoutSites.replaceAll(/node \w+/g, '$& { networks = [NetA, NetB] }');
  it.each([
    ['another site', [inSites, 'network LAN', either], 'B1', 10],
    ['another site, with one subnet placed', [inSites, subnets.replace('{', '{ site = A'), either], 'B1', 10],
    ['its own site', [inSites, 'network LAN', either], 'A2', 0],
    ['any node, without sites', [withoutSites, subnets, either], 'A2', 10],
    ['a node that lists both subnets', [stretched, subnets, either], 'B1', 0],
    [
      'a node, with two addresses in one subnet',
      [withoutSites, subnets, roleWith('A1', 'InA or InB', '10.1.0.10')],
      'B1',
      0,
    ],
    ['a node, with both addresses', [withoutSites, subnets, roleWith('A1', 'InA and InB')], 'B1', 0],
    ['a node, with IPv4 and IPv6', [withoutSites, 'network LAN', roleWith('A1', 'InA or InB', 'fd00::9')], 'B1', 0],
  ])('moves to %s', (_, parts, target, minutes) => {
    expect(outageOf([settings, ...parts].join('\n'), `move group Print to ${target}`, 'Print')).toBe(minutes);
  });
});

describe('a guest cluster with a member in each subnet', () => {
  it.each([
    ['InA or InB', 'A2', 0],
    ['InA or InB', 'B1', 10],
    ['InA', 'A2', 0],
    ['InA', 'B1', Infinity],
  ])('needs %s, and fails over to a member on %s', (needs, host, minutes) => {
    const text = `${settings}  ${inSites}  ${subnetsInSites}
      virtual_machine G1 { host = A1  memory = 1GB }  virtual_machine G2 { host = ${host}  memory = 1GB }
      guest_cluster Guests { members = [G1, G2]  quorum { witness = "guests" }  ${roleWith('G1', needs)} }`;
    expect(outageOf(text, 'fail node A1', 'Guests')).toBe(minutes);
  });
});

describe('a guest cluster whose members leave the subnet of its address', () => {
  const member = (name: string): string => `group ${name} { owner = A1  virtual_machine ${name} { memory = 1GB } }`;
  const text = `${settings}  ${inSites}  ${subnetsInSites}  ${member('G1')}  ${member('G2')}
    guest_cluster Guests { members = [G1, G2]  quorum { witness = "guests" }  ${roleWith('G1', 'InA')} }`;
  const away = 'move group G1 to B1\nat 0s move group G2 to B1';
  it.each([
    ['move group G1 to A2', true],
    ['move group G1 to B1', true],
    [away, false],
    [`${away}\nat 1h move group G1 to A1\nat 2h online group Print`, true],
  ])('after %j is back: %s', (actions, isBack) => {
    expect(Number.isFinite(outageOf(text, actions, 'Guests'))).toBe(isBack);
  });

  it.each([
    [away, 10],
    ['move group G1 to B1', 10],
    [`${away}\nat 1h move group G1 to A1\nat 1h move group G2 to A1`, 20],
    ['fail node A1\nat 0s pause node A2', 16],
  ])('with an address there, after %j it is down for %i min', (actions, minutes) => {
    const withAddress = text.replace(roleWith('G1', 'InA'), roleWith('G1', 'InA or InB'));
    expect(outageOf(withAddress, actions, 'Guests')).toBe(minutes);
  });
});

describe('a virtual machine that changes its subnet', () => {
  const design = `${settings}  ${inSites}  ${subnetsInSites}`;
  const machine = (values = ''): string =>
    `group DC { owner = A1  virtual_machine DC { memory = 1GB  reconnect_time = 30m  ${values} } }`;

  it.each([
    ['network Management', '', 30],
    ['network Stretched { virtual_switches = ["LAN"] }', 'virtual_switches = ["LAN"]', 0],
  ])('may do so beside %s', (network, values, minutes) => {
    expect(outageOf(`${design}  ${network}  ${machine(values)}`, 'move group DC to B1', 'DC')).toBe(minutes);
  });

  it('does not serve as a domain controller meanwhile, even on its own node', () => {
    const text = `${design.replace('quorum', 'domain_controllers = [DC]  quorum')}  ${machine()}  ${roleWith('A1', 'InA or InB')}`;
    expect(outageOf(text, 'move group DC to B1\nat 5m move group Print to B1', 'Print')).toBe(25);
  });
});
