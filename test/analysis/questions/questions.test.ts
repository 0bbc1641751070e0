// @module-tag slow

import { describe, expect, it } from 'vitest';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { untestedAmong } from '../../../src/analysis/failures/untested';
import type { Design } from '../../../src/model/design';
import { errorFindings } from '../../../src/checks/check';
import { simulateSingleFaults } from '../../../src/presentation/overview';
import { describeQuestion } from '../../../src/presentation/questions/verdict';
import { answerEdits } from '../../../src/server/features/questions';
import { runToEnd } from '../../../src/util/slices';
import { expectAnswer, survivesAny } from '../../cli/expected-answer';
import { run } from '../../cli/run';
import { clusterOf, designOf, editedDesign } from '../../support/design';
import { failuresPageOf } from '../../support/grid';
import { answersOf, guessingDesign, poolInRacks, remoteControllers } from '../../support/questions';
import { targetsVerdictOf } from '../../support/targets';
import { tieredDesign } from '../../support/tiered-design';

const full = guessingDesign({ nodeGb: 43 });
const growing = guessingDesign({ webGb: 48, maximumGb: 200 });
const slowBoot = guessingDesign({ webRto: '7m' });
const losingData = guessingDesign()
  .replace('tier Web { rto = 1h  disaster_rto = 1d', 'tier Web { rto = 1h  disaster_rto = 63m')
  .replace('replica WestSAN', 'replica WestSAN { mode = asynchronous  lag = 5m }');
const slowTogether = guessingDesign({ appRto: '9m' });
const unplaced = guessingDesign().replaceAll(/(\/24") {2}site = \w+/g, '$1');
const shareWitness = guessingDesign({ witness: '//Files/Witness', disasterRto: '30m' });
const desktop = guessingDesign({ web: 'generation = 2  guest_os = "Windows 11 Enterprise"' });
const unlistedDomain = tieredDesign({ domain: '', gold: 'rto = 15m  disaster_rto = 620m  disaster_rpo = 1d' });

describe('the open questions of targets', () => {
  // prettier-ignore
  it.each([
    ['enough to spare', guessingDesign(), []],
    ['full nodes', full, ['memory_reserve E,W']],
    ['a reserve in defaults', `${full}defaults { node { memory_reserve = 2GB } }`, []],
    ['dynamic memory', growing, ['memory_demand WEB']],
    ['only the virtual machine that would be late', slowBoot, ['boot_time WEB']],
    ['a downtime that is met beside a missed RPO', losingData, ['boot_time WEB']],
    ['an error in another role', `${slowBoot}group Other { ip_address Spare { address = "10.9.0.9" } }`, ['boot_time WEB']],
    ['an error in the role that would be late', slowBoot.replace('tier = Web', '$&  ip_address Spare { address = "10.9.0.9" }'), []],
    ['a target that is missed anyway', guessingDesign({ webRto: '1m' }), []],
    ['a workload', guessingDesign({ appRto: '7m', machine: 'boot_time = 1m' }), ['online_time Ledger']],
    ['two guesses that only matter together', slowTogether, ['boot_time APP', 'online_time Ledger']],
    ['SQL Server without a name', guessingDesign({ sqlRto: '90s' }), ['online_time Instance', 'reconnect_time SQL']],
    ['virtual machines that change their subnet', guessingDesign({ reconnect: '' }), ['reconnect_time WEB,APP']],
    ['a name that changes its subnet', guessingDesign({ nameRto: '5m' }), ['reconnect_time Listener']],
    ['a file share witness without a site', shareWitness, ['witness_site C']],
    ['a guest that needs a TPM', desktop, ['virtual_tpm WEB']],
    ['subnets without a site', unplaced, ['site EastLAN,WestLAN']],
    ['restores without a listed domain controller', unlistedDomain, ['domain_controllers C']],
    ['restores without a domain', tieredDesign(), []],
  ])('%s', (_, text, expected) => {
    expect(answersOf(clusterOf(text)).ofTargets.map(({ attribute, names }) => `${attribute} ${names.join()}`)).toEqual(expected);
  });

  // prettier-ignore
  it.each([
    [/^How long does WEB need to boot\? We counted 1 min\. With 3 min, WEB would be down for 7 min 41 s after the loss of E\. Its target is 7 min\.$/, slowBoot],
    [/With 3 min, and with a cautious answer for online_time, APP would be down/, slowTogether],
    [/We counted 2 GB\. With 3 GB, \w+ would stay down/, full],
    [/We counted the startup memory\. With 82 GB, \w+ would stay down/, growing],
    [/^Which computers are your domain controllers\? If the last one were lost with \w+, Shop could miss its target of 10 h/, unlistedDomain],
  ])('says %s', (expected, text) => {
    expect(answersOf(clusterOf(text)).ofTargets.map(describeQuestion)[0]).toMatch(expected);
  });
});

describe('the question whether a pool is rack-aware', () => {
  it.each([
    ['decides the loss of a rack', poolInRacks('AAABBB'), 1],
    ['does not matter with one node in each rack', poolInRacks('ABC'), 0],
    ['is answered by the attribute', poolInRacks('AAABBB', 'rack_aware = true'), 0],
    ['is answered by four copies', poolInRacks('AAABBB', '', 'resiliency = four_copies'), 0],
  ])('%s', (_, text, count) => {
    const { survives, ofSurvival } = answersOf(clusterOf(text));
    expect([survives, ofSurvival.length]).toEqual([true, count]);
  });

  it('says what happens otherwise, and No makes that the verdict', () => {
    const design = designOf(poolInRacks('AAABBB'));
    const questions = answersOf(design.cluster).ofSurvival;
    expect(questions.map(describeQuestion)).toEqual([
      'Does Pool keep the copies of the data in different racks? We counted on that. If not, WEB would stay down after the loss of rack A.',
    ]);
    const edits = questions
      .map((question) => answerEdits(design, { ...question, action: 'setValue', texts: ['false'] }))
      .flatMap((change) => ('edits' in change ? change.edits : []));
    expect(answersOf(editedDesign(design, edits).cluster).survives).toBe(false);
  });
});

describe('an answer', () => {
  // prettier-ignore
  it.each([
    ['setValue', ['2.5'], /defaults \{\s+node \{ memory_reserve = 2.5GB \}/, full],
    ['setValue', ['90 s'], /virtual_machine WEB \{.*boot_time = 90s/, slowBoot],
    ['setValue', ['40'], /virtual_machine WEB \{.*memory_demand = 40GB/, growing],
    ['setValue', [''], /witness_site = Elsewhere[^]*\nsite Elsewhere\n/, shareWitness],
    ['setValue', ['shared'], /virtual_machine WEB \{.*virtual_tpm = shared/, desktop],
    ['keepValue', [], /memory_demand = 39321MB/, growing],
    ['selectComputers', ['DB'], /domain_controllers = \[DB\]/, unlistedDomain],
    ['noDomain', [], /domain_controllers = \[\]/, unlistedDomain],
    ['domainElsewhere', [], /domain_controllers = \[DC1\][^]*\nserver DC1\n/, unlistedDomain],
    ['setSites', ['East', 'West'], /network WestLAN \{.*site = West/, unplaced],
    ['setSites', ['East', ''], /node W \{.*networks = \[WestLAN, Heartbeat\]/, unplaced],
    ['setSites', [], /node W \{.*networks = \[EastLAN, WestLAN, Heartbeat\]/, unplaced],
  ] as const)('%s %j writes %s', (action, texts, expected, text) => {
    const design = designOf(text);
    const before = answersOf(design.cluster);
    const changes = before.ofTargets.map((question) => answerEdits(design, { ...question, action, texts }));
    const edited = editedDesign(design, changes.flatMap((change) => ('edits' in change ? change.edits : [])));
    expect(edited.documents[0]?.text()).toMatch(expected);
    expect(errorFindings(edited).map(({ message }) => message)).toEqual([]);
    expect(answersOf(edited.cluster)).toMatchObject({ met: before.met, ofTargets: [] });
  });

  it('gives no virtual machine more demand than its maximum, and leaves defaults alone', () => {
    const design = designOf(`cluster C { version = "2022" }
      node A { memory = 256GB }
      group Large { virtual_machine Large { memory = 32GB  maximum_memory = 64GB } }
      group Small { virtual_machine Small { memory = 2GB  maximum_memory = 4GB } }`);
    const question = { attribute: 'memory_demand', kind: 'virtual_machine', names: ['Large', 'Small'] };
    const change = answerEdits(design, { ...question, action: 'setValue', texts: ['40 GB'] });
    const text = editedDesign(design, 'edits' in change ? change.edits : []).documents[0]?.text();
    expect(text?.match(/defaults|memory_demand = \w+/g)).toEqual(['memory_demand = 40GB', 'memory_demand = 4GB']);
  });

  it('adds no domain controller that would inherit a site', () => {
    const design = designOf(`${unlistedDomain}site Annex\ndefaults { server { site = Annex } }`);
    const question = { attribute: 'domain_controllers', kind: 'cluster', names: ['C'] };
    expect(answerEdits(design, { ...question, action: 'domainElsewhere', texts: [] })).toEqual({
      refused: expect.stringContaining('from defaults') as string,
    });
  });

  it.each([
    ['is no time', '1m }', slowBoot],
    ['is in the design already', '2 min', guessingDesign({ web: 'boot_time = 1m' })],
  ])('is refused if it %s', (_, typed, text) => {
    const answer = {
      action: 'setValue',
      attribute: 'boot_time',
      kind: 'virtual_machine',
      names: ['WEB'],
      texts: [typed],
    } as const;
    expect(answerEdits(designOf(text), answer)).toHaveProperty('refused');
  });
});

describe('the same question', () => {
  const text = tieredDesign({ memory: '35GB' });
  const question = 'How much memory does Windows itself need on H1, H2 and H3?';

  it.each(['verify --strict', 'targets', 'capacity --no-alternatives', 'maintenance'])(
    'is printed by %s, which succeeds',
    async (command) => {
      const args = [...command.split(' '), '-'];
      const { status, stdout } = await run(args, text);
      expect(status).toBe(0);
      expect(stdout).toContain(`\n\nOpen questions:\n  - ${question}\n`);
      expect(JSON.parse((await run([...args, '--format', 'json'], text)).stdout)).toMatchObject({
        open_questions: [{ attribute: 'memory_reserve', subjects: { 0: { kind: 'node', name: 'H1' } } }],
      });
    },
  );

  it('leads Please confirm in the report', async () => {
    const { stdout } = await run(['export', '-', '--to', 'markdown'], text);
    expect(stdout).toContain('meets its targets, with 1 open question');
    expect(stdout).toContain(`Please confirm\n\n- ${question}`);
  });

  it('follows the verdicts of the side bar', () => {
    const early: unknown[] = [];
    const { sideBar, overview } = runToEnd(simulateSingleFaults(designOf(text)), (step) =>
      early.push(...(step?.sideBar ?? [])),
    );
    expect(early[0]).toMatchObject({ key: 'targets', tone: 'off', description: 'checking…' });
    expect(overview.notes).toContainEqual(expect.stringContaining(question));
    expect(sideBar.slice(0, 2)).toMatchObject(
      ['targets', 'tolerance'].map((page) => ({ tone: 'warning', rows: [{ label: question, page }] })),
    );
  });

  it('keeps the row of single points of failure from being green', () => {
    const twoNodes = `cluster C { version = "2022"  quorum { witness = "account" } }
      network LAN
      defaults { node { memory = 64GB  adapter NIC1 { switch = S1  networks = [LAN] }  adapter NIC2 { switch = S2  networks = [LAN] } } }
      switch S1
      switch S2
      node N1
      node N2
      group Any { virtual_machine Any { memory = 4GB } }`;
    const { sideBar } = runToEnd(simulateSingleFaults(designOf(twoNodes)));
    expect(sideBar.at(-1)).toMatchObject({ label: 'Single points', description: '1 question', tone: 'warning' });
  });

  it('is printed by verify for the nodes, although a storage is not survived', async () => {
    const { status, stdout } = await run(['verify', '-', '--kinds', 'node,storage'], text);
    expect([status, stdout]).toEqual([1, expect.stringContaining(question)]);
  });

  it('follows the grid of failures', () => {
    expect(failuresPageOf(text).questions).toMatchObject([{ question }]);
  });
});

function guestListener(stated: string): string {
  const site = (name: string, subnet: number): string => `site ${name}
    network ${name}LAN { subnet = "10.${subnet}.0.0/24"  site = ${name}  virtual_switches = ["${name}"] }
    node ${name}Host { site = ${name}  memory = 128GB }
    group ${name}SQL { owner = ${name}Host  preferred_owners = [${name}Host]  auto_failback = true  anti_affinity_class_names = ["SQL"]  virtual_machine ${name}SQL { memory = 8GB  reconnect_time = 0s  vhd "//NAS/VMs/${name}.vhdx" } }`;
  return `cluster C { version = "2022"  auto_balancer_mode = off  domain_controllers = [AD1, AD2]  quorum { witness = "hosts" } }
    ${remoteControllers}
    network Heartbeat { role = cluster }
    ${site('East', 1)}
    ${site('West', 2)}
    guest_cluster Guests {
      members = [EastSQL, WestSQL]
      quorum { witness = "guests" }
      group Sales {
        owner = EastSQL
        ip_address IP1 { address = "10.1.0.9"  possible_owners = [EastSQL] }
        ip_address IP2 { address = "10.2.0.9"  possible_owners = [WestSQL] }
        network_name Listener { depends_on = IP1 or IP2  ${stated} }
      }
    }
    tier Gold { rto = 5m  disaster_rto = 5m }
    application Shop { needs = Sales  tier = Gold }`;
}

describe('reconnect_time', () => {
  it('is one part of the downtime in a guest cluster, although a member returns meanwhile', () => {
    const { results } = targetsVerdictOf(guestListener('reconnect_time = 20m'));
    const ends = results.map(({ downtime }) => downtime.option.parts.at(-1));
    expect(ends.map((part) => [part?.kind, part?.ms])).toContainEqual(['reconnect', 20 * 60_000]);
    expect(ends.filter((part) => part?.kind === 'reconnect' && part.ms !== 20 * 60_000)).toEqual([]);
  });

  const downtimeOf = (text: string, name: string): number =>
    targetsVerdictOf(text).results.find(({ holder }) => holder.name === name)?.downtime.option.downtime.ms ?? NaN;
  const withShop = (needs: string): string => `${guessingDesign()}application Shop { needs = ${needs}  tier = Name }`;

  it.each([
    ['a role', guessingDesign(), 'AG', 'AG', 600_000],
    ['a name whose subnets reach both sites', unplaced, 'AG', 'AG', 0],
    ['an application', withShop('AG and WEB'), 'Shop', 'AG', 600_000],
    ['an application whose alternative is reachable first', withShop('AG or WEB'), 'Shop', 'WEB', 0],
  ])('for %s', (_, text, name, backWith, added_ms) => {
    const slow = text.replace('IP1 or IP2', '$&  reconnect_time = 10m');
    expect(downtimeOf(slow, name)).toBe(downtimeOf(text, backWith) + added_ms);
  });

  it.each([
    ['', 'met', ['reconnect_time']],
    ['reconnect_time = 20m', 'missed', []],
  ])('in a guest cluster with “%s” is %s, and asks for %j', (stated, status, asked) => {
    const text = guestListener(stated);
    expect(targetsVerdictOf(text).results.map((result) => result.status)).toEqual([status, status]);
    expect(answersOf(clusterOf(text)).ofTargets.map(({ attribute }) => attribute)).toEqual(asked);
  });

  it.each([
    ['0s', []],
    ['10m', [{ name: 'AG' }]],
  ])('of %s makes maintenance miss %j', async (time, missed) => {
    const text = guessingDesign({ nameRto: '5m' }).replace('IP1 or IP2', `$&  reconnect_time = ${time}`);
    const { stdout } = await run(['maintenance', '-', '--format', 'json'], text);
    expect(JSON.parse(stdout)).toMatchObject({ missed_targets: missed });
  });

  it('is asked for by a maintenance plan that it would make late', async () => {
    const { stdout } = await run(['maintenance', '-'], guessingDesign({ nameRto: '5m' }));
    expect(stdout).toContain('With 20 min, AG would be down for longer than its RTO of 5 min.');
  });

  it('is the reason of an interruption in a maintenance plan', async () => {
    const { stdout } = await run(
      ['maintenance', '-', '--format', 'json'],
      guessingDesign({ reconnect: 'reconnect_time = 40m' }),
    );
    expect(stdout).toContain('"reconnect"');
  });

  it('is added to the time from a copy', () => {
    const slow = `${tieredDesign()}defaults { virtual_machine { reconnect_time = 7m } }`;
    const fromCopies = targetsVerdictOf(slow)
      .results.map(({ downtime }) => downtime.option)
      .filter(({ copy }) => copy);
    expect(fromCopies).not.toEqual([]);
    for (const { parts } of fromCopies) expect(parts.at(-1)).toEqual({ kind: 'reconnect', ms: 420_000 });
  });

  it('gets the finding if it makes a role late', async () => {
    const slow = guessingDesign({ nameRto: '5m' }).replace('IP1 or IP2', '$&\nreconnect_time = 10m\n');
    const line = slow.split('\n').indexOf('reconnect_time = 10m') + 1;
    expect((await run(['check', '-'], slow)).stdout).toMatch(
      new RegExp(`design/target-not-met.\n(?:.*\\|.*\n)*.*:${line}:\\d+: This decides`),
    );
  });
});

it('asks whether an asynchronous replica takes over by itself, until it is manual', () => {
  const design = designOf(
    guessingDesign().replace('V"  replica WestSAN', '$& { mode = asynchronous  failover_mode = automatic }'),
  );
  const { survives, ofSurvival } = answersOf(design.cluster);
  expect([survives, ofSurvival]).toMatchObject([true, [{ attribute: 'failover_mode', names: ['WestSAN'] }]]);
  const edits = ofSurvival.flatMap((question) => {
    const change = answerEdits(design, { ...question, action: 'setValue', texts: ['manual'] });
    return 'edits' in change ? change.edits : [];
  });
  expect(answersOf(editedDesign(design, edits).cluster)).toMatchObject({ survives: false, ofSurvival: [] });
});

describe('a failover that needs the domain', () => {
  const onShare = 'vhd "//Files/VMs/DC.vhdx"';
  // prettier-ignore
  it.each([
    ['a file share witness', 'quorum { witness = "//NAS/Witness" }', 'AB', '', true],
    ['a cloud witness', 'quorum { witness = "account" }', 'AB', '', true],
    ['no domain', 'domain_controllers = []  quorum { witness = "//NAS/Witness" }', 'AB', '', false],
    ['a local account', 'quorum { witness = "//NAS/Witness"  local_account = true }', 'AB', '', false],
    ['a witness that three nodes do not need', 'quorum { witness = "//NAS/Witness" }', 'ABC', '', false],
    ['four nodes that tolerate two failures', 'tolerates = 2  quorum { witness = "//NAS/Witness" }', 'ABCD', '', true],
    ['files on a share', '', 'ABC', onShare, true],
  ])('with %s', (_, settings, nodes, files, isAsked) => {
    const text = `cluster C { version = "2022"  ${settings} }
      ${Array.from(nodes, (name) => `node ${name} { memory = 64GB }`).join('\n')}
      group Any { virtual_machine Any { memory = 4GB  ${files} } }`;
    const { survives, ofSurvival } = answersOf(clusterOf(text));
    expect([survives, ofSurvival.map(({ attribute }) => attribute)]).toEqual([true, isAsked ? ['domain_controllers'] : []]);
  });
});

describe('a network name, which needs the domain', () => {
  const role = 'ip_address IP  network_name NAME { depends_on = IP }  generic_service Service { depends_on = NAME }';
  const sql = (rto: string): string => `tier T { rto = ${rto} }  group SQL { owner = A  tier = T  ${role} }`;
  const machine = (name: string, node: string): string =>
    `group ${name} { owner = ${node}  virtual_machine ${name} { memory = 4GB  boot_time = 1m } }`;
  const guests = `${machine('G1', 'A')}  ${machine('G2', 'B')}  ${machine('G3', 'C')}  tier T { rto = 2m }
    guest_cluster Guests { members = [G1, G2, G3]  group SQL { owner = G1  tier = T  ${role} } }`;
  // prettier-ignore
  it.each([
    ['no virtual machine', sql('2m'), false],
    ['a virtual machine on its node', sql('2m') + machine('DC', 'A'), true],
    ['a virtual machine on another node', sql('2m') + machine('DC', 'B'), false],
    ['a virtual machine that is not clustered', `${sql('1h')}${machine('Web', 'A')} virtual_machine DC { host = A  memory = 4GB }`, true],
    ['a guest cluster', guests, true],
  ])('with %s', (_, roles, isAsked) => {
    const text = `cluster C { version = "2022"  auto_balancer_mode = off }
      node A { memory = 64GB }  node B { memory = 64GB }  node C { memory = 64GB }  ${roles}`;
    const { met, ofTargets } = answersOf(clusterOf(text));
    expect(met).toContain('SQL component');
    expect(ofTargets.some(({ attribute }) => attribute === 'domain_controllers')).toBe(isAsked);
  });

  it.each(['G1, G2', 'G2, G1'])('takes the worst owner for the witness of the members %s', (members) => {
    const text = `cluster C { version = "2022"  domain_controllers = [DC] }  defaults { node { memory = 64GB } }
      node A  node B  node C  ${machine('G1', 'A')}  ${machine('G2', 'B')}  virtual_machine DC { host = B  memory = 4GB }
      guest_cluster Guests { members = [${members}]  quorum { witness = "//NAS/W" }  group App { tier = T  generic_service Service } }
      tier T { rto = 2m }`;
    expect(targetsVerdictOf(text).results.find(({ scope }) => scope === 'component')?.status).toBe('missed');
  });

  it('asks about the loss of a site, even without a witness', () => {
    const { survives, ofSurvival } = answersOf(
      clusterOf(`cluster C { version = "2022"  must_survive = [node, site] }  site X  site Y  site Z
        defaults { node { memory = 64GB } }  node A { site = X }  node B { site = Y }  node C { site = Z }  ${sql('1h')}`),
    );
    expect([survives, ofSurvival.map(({ attribute }) => attribute)]).toEqual([true, ['domain_controllers']]);
  });
});

describe('a virtual machine in two sites', () => {
  const subnets = 'network One { subnet = "10.1.0.0/24" }  network Two { subnet = "10.2.0.0/24" }';
  // prettier-ignore
  it.each([
    ['two subnets', 'domain_controllers = [DC]', subnets, '', ['site']],
    ['two subnets, and owners in one site', 'domain_controllers = [DC]', subnets, 'possible_owners = [A, A2]', []],
    ['a subnet for only one of the sites', 'domain_controllers = [DC]', subnets.replace('{', '{ site = X'), '', ['site']],
    ['a node that lists its networks', 'domain_controllers = [DC]', `${subnets}  node B3 { site = Y  networks = [Two] }`, '', ['site']],
    ['one subnet', 'domain_controllers = [DC]', 'network One', '', []],
    ['no domain controller', '', 'network One', '', ['domain_controllers']],
  ])('with %s', (_, domain, networks, owners, expected) => {
    const { ofSurvival, ofTargets } = answersOf(
      clusterOf(`cluster C { version = "2022"  ${domain}  quorum { witness = "//NAS/W"  local_account = true }  witness_site = Z }
        site X  site Y  site Z  server DC { site = Z }  ${networks}  defaults { node { memory = 64GB } }  tier T { rto = 15m }
        node A { site = X }  node A2 { site = X }  node B { site = Y }  node B2 { site = Y }
        group Web { owner = A  tier = T  virtual_machine Web { memory = 4GB  ${owners}  vhd "C:/ClusterStorage/V/Web.vhdx" } }
        storage InX { site = X  nodes = [A, A2] }  storage InY { site = Y  nodes = [B, B2${networks.includes('B3') ? ', B3' : ''}] }
        disk CSV { storage = InX  shared_volume = true  volume "C:/ClusterStorage/V"  replica InY }`),
    );
    expect([ofSurvival, ofTargets.map(({ attribute }) => attribute)]).toEqual([[], expected]);
  });
});

describe('a guest cluster in two sites', () => {
  const withShare = (rest: string): string =>
    `${guestListener('reconnect_time = 0s').replace('"guests"', '"//Files/Guests"')}\n${rest}\n`;
  const askedIn = ({ cluster }: Design) => answersOf(cluster).ofTargets.filter(({ kind }) => kind === 'server');

  it.each([
    ['', ['Files']],
    ['server Files', ['Files']],
    ['site Third  server Files { site = Third }', []],
  ])('with “%s” is asked for the site of %j', (rest, names) => {
    expect(askedIn(designOf(withShare(rest))).flatMap((question) => question.names)).toEqual(names);
  });

  it.each([
    ['', 'West', 'West'],
    ['', '', 'Elsewhere'],
    ['server Files', 'West', 'West'],
  ])('with “%s” and the answer “%s” has its server in %s', (rest, text, site) => {
    const design = designOf(withShare(rest));
    const [question] = askedIn(design);
    const change = question && answerEdits(design, { ...question, action: 'setValue', texts: [text] });
    const answered = editedDesign(design, change && 'edits' in change ? change.edits : []);
    expect(answered.cluster.servers.all.map(({ name, values }) => [name, values.site?.name])).toEqual([
      ['AD1', 'North'],
      ['AD2', 'South'],
      ['Files', site],
    ]);
    expect(askedIn(answered)).toEqual([]);
  });

  it('is not tested for the loss of a site if its address names no network', () => {
    const cluster = clusterOf(guestListener('').replace('address = "10.1.0.9"', ''));
    const untested = untestedAmong(cluster, possibleFaults(cluster, ['site']));
    expect(untested.map(({ missing }) => missing)).toContain('address_network');
  });
});

describe('two sites without virtual machines', () => {
  const design = designOf(`cluster C { version = "2022"  must_survive = [node, site]  quorum { witness = "account" } }
site East
site West
node E { site = East  memory = 64GB }
node W { site = West  memory = 64GB }
group AG { owner = E  availability_group Sales { replica E  replica W } }
`);

  it.each([
    [['East', 'West'], true],
    [['East'], false],
    [[], true],
  ])('ask for the domain controllers, and with new ones in %j survive: %s', (texts, survives) => {
    const [question] = answersOf(design.cluster).ofSurvival;
    expect(question).toMatchObject({ attribute: 'domain_controllers', form: { sites: ['East', 'West'] } });
    const change = question && answerEdits(design, { ...question, action: 'domainElsewhere', texts });
    const { cluster } = editedDesign(design, change && 'edits' in change ? change.edits : []);
    expect(cluster.servers.all).toHaveLength(Math.max(1, texts.length));
    expect(answersOf(cluster)).toMatchObject({ survives, ofSurvival: [] });
  });
});

describe('capacity for two nodes with a share as witness', () => {
  const text = (domain: string): string => `cluster C { version = "2022"  ${domain}  quorum { witness = "//NAS/W" } }
    node A { memory = 64GB }
    node B { memory = 64GB }
    group DC { virtual_machine DC { memory = 4GB } }`;

  it.each([
    ['', /Which computers are your domain controllers\?\n.* lost with A, DC would stay down\./],
    [
      'domain_controllers = [DC]',
      /With a further domain controller that does not fail with the others, 2 nodes would do\./,
    ],
  ])('with “%s”', async (domain, expected) => {
    expect((await run(['capacity', '-', '--no-alternatives'], text(domain))).stdout).toMatch(expected);
  });
});

describe('an application that stays down while every role runs', () => {
  it('is named by capacity', async () => {
    const text = `${tieredDesign().replace('WEB and DB', 'WEB and S1')}server S1\n`;
    const { stdout } = await run(['capacity', '-', '--no-alternatives', '--kinds', 'node,server'], text);
    expect(stdout).toMatch(/survives any one node or server\..* But Shop stays down after the loss of S1\./);
  });

  // prettier-ignore
  it.each([
    ['S1', '--kinds node', 0, survivesAny('node', { mark: 'green' })],
    ['S1', '--kinds node,server', 1, /^[√!×] C does not survive the loss of S1: Shop can stay down\.\n/],
    ['(S1 or S2)', '--kinds server', 0, survivesAny('server', { mark: 'green' })],
    ['(S1 or S2)', '--kinds server --failures 2', 1, /^[√!×] C does not survive the loss of S1 and S2 together: Shop can stay down\.\n/],
    ['(S1 or S2)', '--kinds server --failures 2 --ordered', 1, /^[√!×] C does not survive the loss of S1, then S2: Shop can stay down\.\n/],
  ])('needs %s: verify %s exits with %i', async (needs, options, status, expected) => {
    const text = `${tieredDesign().replace('WEB and DB', `WEB and ${needs}`)}server S1\nserver S2\n`;
    const args = ['verify', '-', ...options.split(' ')];
    const outcome = await run(args, text);
    await expectAnswer(expected, outcome.stdout, args, text);
    expect(outcome.status).toBe(status);
  });
});
