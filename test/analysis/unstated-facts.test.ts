/** An answer neither points to nor relies on what a design does not state. */
import { expect, it } from 'vitest';
import { verdictOnTargets } from '../../src/presentation/targets/verdict';
import { pathSetting } from '../../src/simulation/questions/causes';
import { clusterOf } from '../support/design';
import { answersOf, twoLocations } from '../support/questions';
import { targetsVerdictOf } from '../support/targets';

it.each([
  ['rack = West', true],
  ['', false],
])('with a further node with “%s”, the rack of a storage is asked for: %s', (rack, isAsked) => {
  const text = twoLocations(
    'rack',
    `storage SAN  server DC1  server DC2  node M { memory = 128GB  rack = East }  node N { memory = 128GB  ${rack} }`,
  );
  expect(answersOf(clusterOf(text)).ofSurvival.some(({ attribute }) => attribute === 'rack')).toBe(isAsked);
});

it.each([
  ['kind = fibre_channel', undefined],
  ['kind = sas  nodes = [A]', 'nodes'],
  ['kind = iscsi  networks = [LAN]', 'networks'],
])('a lost path to a storage with “%s” points to %s', (values, attribute) => {
  const { storages } = clusterOf(`cluster C  node A  network LAN  storage SAN { ${values} }`);
  expect(storages.all.map((storage) => pathSetting(storage).attribute)).toEqual([attribute]);
});

it.each([
  ['site = West', true],
  ['', false],
])('with backups on a server with “%s”, all other targets are met: %s', (site, areMet) => {
  const equipment = `storage SAN { site = East }  server DC1 { site = East }  server DC2 { site = West }
    server NAS { ${site} }  backup Night { destination = NAS  interval = 12h  restore_speed = 1Gbps }
    tier Gold { rto = 1h  disaster_rto = 1h  disaster_rpo = 1d }
    defaults { group { tier = Gold  protected_by = [Night] } }`;
  const text = twoLocations('site', equipment);
  const { mark, sentence } = verdictOnTargets(clusterOf(text), targetsVerdictOf(text));
  expect([mark, sentence.includes('All other targets are met.')]).toEqual(['red', areMet]);
});
