// @module-tag slow

import { expect, it } from 'vitest';
import { sitesMissing } from '../../../src/analysis/rules/design/site-missing';
import { compareSafety } from '../../../src/analysis/changes/safer';
import { checkDesign, errorFindings } from '../../../src/checks/check';
import { oneSidedQuestions } from '../../../src/presentation/questions/compare';
import { describeQuestion } from '../../../src/presentation/questions/verdict';
import { answerEdits } from '../../../src/server/features/questions';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf, designOf, editedDesign } from '../../support/design';
import { answersOf, capacityOf, twoLocations, guessingDesign } from '../../support/questions';

const arbiter = 'rack Third\nserver Judge { rack = Third }\n';
const mirrorInRacks = `${arbiter}storage SAN { mirrored = true  arbiter = Judge }\n`;
const mirror = 'site Third\nstorage SAN { mirrored = true  arbiter = Third }\n';
const unplaced = 'server DC1\nserver DC2\nserver Spare\n';
const placed = 'server DC1 { site = East }\nserver DC2 { site = West }\n';
const array = twoLocations('site', `storage SAN\n${placed}`);
const cabled = `${array.replace('[node, site]', '[node, switch]').replace('storage SAN', '$& { networks = [LAN] }')}
network LAN
switch A { site = East }
switch B { site = West }
defaults { node { adapter P1 { switch = A  networks = [LAN] }  adapter P2 { switch = B  networks = [LAN] } } }`;
const inOneSite = (text: string): string => `site Main\n${text.replace(/^rack \w+/gm, '$& { site = Main }')}`;
const withoutDomain = (kind: string): string =>
  twoLocations(kind, kind === 'site' ? mirror : mirrorInRacks).replace('domain_controllers = [DC1, DC2]', '');

// prettier-ignore
it.each([
  ['the only array', array, ['site SAN']],
  ['a mirror', twoLocations('site', mirror + placed), []],
  ['an answer about nodes only', array.replace('[node, site]', '[node]'), []],
  ['an array that would only have the switch of its site', cabled, ['site SAN']],
  ['each kind, without what does not matter', twoLocations('site', `storage SAN\n${unplaced}`), ['site SAN', 'site DC1,DC2']],
  ['racks', twoLocations('rack', `storage SAN\n${unplaced}`), ['rack SAN', 'rack DC1,DC2']],
  ['a server that only matters in the second site', twoLocations('site', `${mirror}server DC1 { site = West }\nserver DC2`), ['site DC2']],
  ['a server in another site than the racks', inOneSite(twoLocations('rack', `${mirrorInRacks}site Far\nserver DC1 { site = Far }\nserver DC2`)), []],
  ['a mirror within a site', inOneSite(twoLocations('rack', `${arbiter}storage SAN { site = Main  mirrored = true  arbiter = Judge }\n${unplaced}`)), ['rack DC1,DC2']],
  ['overlapping needs of an application', twoLocations('site', `${mirror}${placed}server A\nserver B\nserver D\nserver Spare\napplication Shop { needs = WEB and (A or B) and (A or D) }`), ['site A,B,D']],
])('asks for the location of %s', (_, text, expected) => {
  const { survives, ofSurvival } = answersOf(clusterOf(text));
  expect([survives, ofSurvival.map(({ attribute, names }) => `${attribute} ${names.join()}`)]).toEqual([true, expected]);
});

it('says what would happen, also for capacity', () => {
  expect(capacityOf(clusterOf(`${array}server Spare`)).questions.map(describeQuestion)).toEqual([
    'In which site is SAN? We counted on a site without nodes. If SAN is in East, WEB would stay down after the loss of site East.',
  ]);
});

// prettier-ignore
it.each([
  ['setMirrored', [], true, array.replace('storage SAN', 'site Third\n$& { arbiter = Third }')],
  ['setLocations', ['East'], false, array],
  ['setLocations', ['East', 'West'], true, twoLocations('rack', mirrorInRacks + unplaced)],
  ['setValue', [''], true, twoLocations('site', mirror + unplaced)],
  ['setValue', [''], true, twoLocations('rack', mirrorInRacks + unplaced)],
  ['setValue', [''], true, inOneSite(twoLocations('rack', mirrorInRacks + unplaced))],
  ['domainElsewhere', [], true, withoutDomain('site')],
  ['domainElsewhere', [], true, withoutDomain('rack')],
] as const)('%s %j ends the question, and the design survives: %s', (action, texts, survives, text) => {
  const design = designOf(text);
  const changes = answersOf(design.cluster).ofSurvival.map((question) => answerEdits(design, { ...question, action, texts }));
  expect(changes).toHaveLength(1);
  const edited = editedDesign(design, changes.flatMap((change) => ('edits' in change ? change.edits : [])));
  expect(errorFindings(edited).map(({ message }) => message)).toEqual([]);
  expect(answersOf(edited.cluster)).toMatchObject({ survives, ofSurvival: [] });
});

it.each([
  ['', ['storage/site-missing']],
  ['mirrored = true', []],
  ['mirrored = [East, West]  rack = R', ['storage/mirrored-in-rack']],
  ['mirrored = true  kind = storage_spaces_direct', ['value/without-effect']],
])('a storage with "%s" gets %j', (values, expected) => {
  const design = designOf(twoLocations('site', `rack R { site = East }\nstorage SAN { ${values} }\n${placed}`));
  const codes = [...checkDesign(design), ...sitesMissing(design.cluster)].map(({ code }) => code);
  expect(codes.filter((code) => /site-missing|mirrored|without-effect/.test(code))).toEqual(expected);
});

it('a comparison names the questions that only one design has', () => {
  const first = clusterOf(twoLocations('site', mirror + unplaced));
  const second = clusterOf(twoLocations('site', `storage SAN\n${unplaced}`));
  const questions = runToEnd(oneSidedQuestions(runToEnd(compareSafety(first, second))));
  expect(questions).toMatchObject([{ side: 'b', attribute: 'site', names: ['SAN'] }]);
});

it('domain controllers that are elsewhere keep the targets met', () => {
  const design = designOf(guessingDesign({ listsDomain: false }));
  const question = { attribute: 'domain_controllers', kind: 'cluster', names: ['C'] };
  const change = answerEdits(design, { ...question, action: 'domainElsewhere', texts: [] });
  const { cluster } = editedDesign(design, 'edits' in change ? change.edits : []);
  expect(answersOf(cluster)).toMatchObject({ met: answersOf(design.cluster).met, ofTargets: [] });
});
