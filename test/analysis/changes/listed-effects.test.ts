/** Whether a change is listed as worse, as better, as a note, or not at all. */
import { expect, it } from 'vitest';
import { findEffects } from '../../../src/analysis/changes/effects';
import { runToEnd } from '../../../src/util/slices';
import { designOf } from '../../support/design';
import { effectsBetween } from '../../support/effects';
import { edited } from '../../support/infrastructure';
import { roleWithMachine } from '../../support/targets';

const hosts = `cluster C { version = "2022"  domain_controllers = []  quorum { witness = "cloud" } }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN { mttr = 4h }
disk One { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/One" }
disk Two { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/Two" }
`;
const base = `${hosts}${roleWithMachine('ERP', 'owner = A', 'One')}\n`;
const web = `${roleWithMachine('WEB', 'owner = B', 'One')}\n`;
const backup = 'server NAS\nbackup Daily { destination = NAS  interval = 1d  restore_speed = 1Gbps }\n';
const slowRepair = `${base}${backup}defaults { group { protected_by = [Daily] } }\n`;
const repairedSooner = edited(slowRepair, ['4h', '1h']);

const webWith = (size: string): string => edited(web, ['size = 100GB', size], ['One', 'Two']);

it.each([
  // together with | before | after | better
  ['nothing else', slowRepair, repairedSooner, ['recovery']],
  ['a new service', slowRepair, repairedSooner + web, ['recovery']],
  ['a removed service', slowRepair + web, repairedSooner, []],
  ['the size of a file left out', slowRepair + webWith('size = 1GB'), repairedSooner + webWith(''), []],
])('a faster repair together with %s', (_, before, after, better) => {
  expect(effectsBetween(before, after).better.map(({ type }) => type)).toEqual(better);
});

const shop = `${base}tier Gold { rto = 1d }\napplication Shop { needs = ERP  tier = Gold }`;
const mustSurviveStorage = edited(base, ['version', 'must_survive = [storage]  version']);
const withScenario = (node: string): string => `${base}scenario S { at 0s fail node ${node}; expect no outage of ERP }`;
const unknownFiles = `${hosts}group Old { owner = A  virtual_machine Old { memory = 1GB } }\n`;
const backedUp = backup + edited(unknownFiles, ['owner', 'protected_by = [Daily]  owner']);
const onTwoVolumes = `${base}${web}${roleWithMachine('DOCS', 'owner = B', 'Two')}`;

// prettier-ignore
it.each<readonly [what: string, before: string, after: string, worse: readonly object[]]>([
  ['an application with a tier is removed', shop, base, []],
  ['a first target is missed', base, edited(shop, ['1d }', '1m }']), [{ type: 'target' }, { type: 'target' }, { type: 'night_rto' }]],
  ['a second requirement is missed', mustSurviveStorage, edited(mustSurviveStorage, ['version', 'tolerates = 2  version']), [{ type: 'required_failure' }, { type: 'finding' }]],
  ['a scenario that had an error fails', withScenario('Z'), withScenario('A'), []],
  ['a new service lacks the backup that the others have', backedUp, backedUp + web, [{ type: 'new_unrecoverable' }]],
  ['a new service has no backup, like the others', backup + unknownFiles, backup + unknownFiles + web, []],
  ['one more service is lost with a disk', onTwoVolumes, edited(onTwoVolumes, ['machine ERP {', 'machine ERP { vhd "C:/ClusterStorage/Two/log.vhdx"']), [{ type: 'weakness' }]],
])('what is worse if %s', (_, before, after, worse) => {
  expect(effectsBetween(before, after).worse).toMatchObject(worse);
});

it('a design can do without its last server', () => {
  const withoutStorage = unknownFiles.replaceAll(/^(storage|disk) .*/gm, '');
  const onShare = `${edited(withoutStorage, ['1GB', '1GB  vhd "//NAS/vms/old.vhdx"'])}server NAS`;
  const undeclared = effectsBetween(onShare, withoutStorage).worse.filter((effect) => effect.type === 'undeclared');
  expect(undeclared.flatMap(({ kinds }) => kinds)).not.toContain('server');
});

const timed = (machine: string, rto: string): string =>
  `cluster C { version = "2022"  domain_controllers = []  quorum { witness = "cloud" } }
defaults { node { memory = 64GB } }
node A
node B
tier Gold { rto = ${rto} }
group V { owner = A  tier = Gold  virtual_machine V { ${machine} } }`;
const small = 'memory = 8GB';
const large = 'memory = 61GB  boot_time = 1m';
const growing = 'memory = 40GB  maximum_memory = 80GB';

// prettier-ignore
it.each<readonly [what: string, before: string, after: string, attributes: readonly string[]]>([
  ['a target that depends on a guess', timed(small, '1h'), timed(small, '6m'), ['boot_time']],
  ['the same guess as before', timed(small, '6m'), timed(small, '7m'), []],
  ['another guess about the same element', timed(small, '6m'), timed(`${growing}  boot_time = 1m`, '6m'), ['memory_demand']],
  ['a guess that decides a green answer', timed(small, '1h'), timed(large, '1h'), ['memory_reserve']],
  ['a guess behind a red answer', timed(small, '1h'), edited(timed(large, '1h'), ['version', 'tolerates = 2  version'], ['tier = Gold', '']), []],
])('the new questions for %s', (_, before, after, attributes) => {
  const { notes } = runToEnd(findEffects(designOf(before), designOf(after)));
  const questions = notes.flatMap((note) => (note.type === 'question' ? note.question : []));
  const topics = questions.map((question) => (question.kind === 'guess' ? question.guess.attribute : question.kind));
  expect([...new Set(topics)]).toEqual(attributes);
});
