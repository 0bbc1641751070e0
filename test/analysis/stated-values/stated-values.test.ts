/** Each attribute of the schema changes an answer, with each kind of storage and in guest clusters, or gets a finding. */
// @module-tag slow

import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { blocks } from '../../../src/language/schema/schema';
import type { Design } from '../../../src/model/design';
import { runOf } from '../../simulation/support';
import { clusterOf, designOf } from '../../support/design';
import { availability, targets } from './answers';
import { changes, ofResources, type Change } from './changes';
import { designText, hasSlot, kindOfSlot, storages, type Setup, type Values } from './design';

/** The attributes that change no answer by themselves. */
const describing: readonly (readonly [words: RegExp, reason: string])[] = [
  [/\.(?:description|customer|author)$/, 'is only shown'],
  [/^cluster\.maintenance_start$/, 'only gives the steps of a plan their times of day'],
  [/\.assumed$/, 'says where other values come from'],
  [/^rules\./, 'sets the severity of findings'],
];

/** Values that are true of a setup anyway, or that the reference excludes for it. */
const exceptions: readonly (readonly [words: RegExp, applies: (setup: Setup) => boolean])[] = [
  [/^storage\.kind$/, ({ storage }) => storage !== 'sas'],
  [/^storage\.networks$/, ({ storage }) => storage === 'storage_spaces_direct'],
  [/^storage\.rack_aware$/, ({ storage, isGuest }) => isGuest || storage !== 'storage_spaces_direct'],
  [/^disk\.(?:clustered|shared_volume)$/, ({ storage }) => storage === 'smb'],
  // The members of a guest cluster cannot be replicated: see `copy/incomplete`.
  [/^(?:replication\.|server\.memory$)/, ({ isGuest }) => isGuest],
];

const allSetups: readonly Setup[] = [
  ...storages.map((storage) => ({ storage, isGuest: false })),
  ...(['iscsi', 'smb'] as const).map((storage) => ({ storage, isGuest: true })),
];

/** The storage matters for what is on it. Other blocks, and answers that need many runs, are tried with one kind. */
const onStorage = new Set(['storage', 'disk', 'volume', 'vhd', 'virtual_machine']);

function partsOf(word: string) {
  const [slot = '', attribute = ''] = word.split(/[. ]/);
  return { slot, attribute, kind: kindOfSlot(slot) };
}

function setupsOf([word, , answer]: Change): readonly Setup[] {
  const { slot, kind } = partsOf(word);
  const isCostly = answer === targets || answer === availability || ofResources.some(([common]) => common === word);
  const dependsOnStorage = onStorage.has(kind) && !isCostly;
  return allSetups
    .filter((setup) => hasSlot(setup, slot) && !(setup.isGuest && kind === 'cluster'))
    .filter(({ storage }) => storage === 'iscsi' || dependsOnStorage)
    .filter((setup) => !exceptions.some(([words, applies]) => words.test(word) && applies(setup)));
}

function ignoredValues(design: Design): readonly string[] {
  return checkDesign(design).flatMap(({ ignored, message }) => (ignored ? message : []));
}

function effectOf([word, value, answer, given]: Change, setup: Setup): 'counts' | 'reported' | 'ignored' {
  const before = designOf(designText(setup, { ...given }));
  const after = designOf(designText(setup, { ...given, [word]: value }));
  expect(after.bound.flatMap(({ findings }) => findings.map(({ message }) => message))).toEqual([]);
  if (JSON.stringify(answer(before)) !== JSON.stringify(answer(after))) return 'counts';
  const { attribute } = partsOf(word);
  return ignoredValues(after).some((message) => message.includes(attribute)) ? 'reported' : 'ignored';
}

it('each attribute has a change, unless it only describes', () => {
  const changed = new Set(changes.map(([word]) => partsOf(word)).map(({ kind, attribute }) => `${kind}.${attribute}`));
  const words = Object.entries(blocks).flatMap(([kind, { attributes }]) =>
    Object.keys(attributes).map((attribute) => `${kind}.${attribute}`),
  );
  const described = words.filter((word) => describing.some(([pattern]) => pattern.test(word)));
  expect(words.filter((word) => !changed.has(word))).toEqual(described);
});

it.each(changes.map((change) => [change[0], change[1], change] as const))('%s = %s counts', (word, _, change) => {
  const effects = setupsOf(change).map((setup) => ({ setup, effect: effectOf(change, setup) }));
  expect(effects.filter(({ effect }) => effect === 'ignored').map(({ setup }) => setup)).toEqual([]);
  // The replicas of an availability group always decide its owners.
  if (word !== 'availability_group.possible_owners') expect(effects.map(({ effect }) => effect)).toContain('counts');
});

describe('a guest cluster', () => {
  function eventsOf(values: Values): readonly string[] {
    const cluster = clusterOf(designText({ storage: 'iscsi', isGuest: true }, values));
    const actions = ['0s crash virtual_machine A', '10m stop virtual_machine A', '20m stop virtual_machine B'];
    const { events } = runOf(cluster, actions);
    return events.filter(({ subject }) => subject.cluster).map(({ time_ms, text }) => `${time_ms} ${text}`);
  }

  const ownRelease = { 'guest_cluster.version': '"2025"' };
  const ofHosts = changes.filter(([word, value]) => partsOf(word).kind === 'cluster' && !/\b[ABC]\b/.test(value));

  it('has the defaults of its own release', () => {
    const text = designText({ storage: 'iscsi', isGuest: true }, { 'guest_cluster.version': '"2019"' });
    const { resources } = clusterOf(text);
    const minutes = ['service', 'a'].map((key) => (resources.get(key)?.values.retry_period_on_failure ?? 0) / 60_000);
    expect(minutes).toEqual([60, 10]);
  });

  it.each(ofHosts.map(([word, value]) => [word, value]))('takes nothing from %s = %s', (word, value) => {
    expect(eventsOf({ ...ownRelease, [word]: value })).toEqual(eventsOf(ownRelease));
  });
});
