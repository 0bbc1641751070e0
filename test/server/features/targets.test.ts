// @module-tag slow

import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { readDesign } from '../../../src/model/design';
import { tierHoldersOf } from '../../../src/model/tiers';
import type { FailuresAction } from '../../../src/protocol/failures';
import { failuresActions, FailuresPlanner } from '../../../src/server/features/failures';
import type { PlanActionContext } from '../../../src/server/features/planner';
import { runToEnd } from '../../../src/util/slices';
import { documentOf } from '../../support/design';
import { remediesOfTargets } from '../../support/remedies';
import { tiered, tieredDesign, type TieredOptions } from '../../support/tiered-design';

function pageOf(text: string) {
  const document = documentOf(text);
  const design = readDesign([document]);
  const planner = new FailuresPlanner(design);
  /** Returns the changed text, or the refusal. */
  const act = (action: FailuresAction, ...texts: readonly string[]): string => {
    let changed = document;
    const edit: PlanActionContext['edit'] = (edits) => {
      changed = edits
        .toSorted(
          ({ range: { start: left } }, { range: { start: right } }) =>
            left.line - right.line || left.character - right.character,
        )
        .reduceRight((all, { range, newText }) => all.change(range, newText), document);
      return { kind: 'edit', files: [] };
    };
    const work = failuresActions[action](planner, { values: {}, texts, document, edit });
    const result = Symbol.iterator in work ? runToEnd(work) : work;
    return 'refused' in result ? result.refused : changed.text();
  };
  return { planner, act, view: runToEnd(planner.view({})) };
}

describe('the remedies of a missed target', () => {
  const replica = 'Protect WEB and DB with Hyper-V Replica';
  it.each<readonly [string, TieredOptions, readonly string[]]>([
    ['nothing is missed', tiered.met, []],
    ['a slow failover', tiered.slowFailover, ['Shorten the resiliency period from 4 min to 10 s']],
    [
      'a slow restore',
      tiered.slowRestore,
      ['Restore from Nightly at 2 Gbps', replica, 'Repair or replace SAN within 4 h'],
    ],
    ['an old backup', tiered.oldBackup, ['Run Nightly every 4 h', replica]],
    ['both targets', tiered.strict, [replica]],
    ['an unused backup', tiered.notCopied, ['Add WEB and DB to Nightly', replica]],
    ['no copy', tiered.noCopy, ['Back up WEB, DB and MAIL', replica]],
    [
      'a small replica server',
      tiered.smallStandby,
      ['Back up WEB, DB and MAIL', 'Give DR 48 GB of memory for replicas'],
    ],
    ['small nodes', tiered.smallNodes, ['Give all nodes 48 GB', 'Add node H4']],
    [
      'an asynchronous replica',
      {
        gold: 'rto = 15m',
        roles: '',
        domain: '',
        copies: 'storage SAN2 { kind = sas }',
        disk: 'replica SAN2 { mode = asynchronous  lag = 5m }',
      },
      ['Replicate CSV synchronously'],
    ],
    [
      'a restore that would delay another',
      {
        roles: 'priority = high',
        copies: `server NAS\nbackup Nightly { destination = NAS  restore_speed = 1Gbps }
tier Tight { rto = 15m  disaster_rto = 9h  disaster_rpo = 1d }
group ERP { priority = low  tier = Tight  protected_by = [Nightly]  virtual_machine ERP { memory = 1GB  vhd "C:/ClusterStorage/V/E.vhdx" { size = 9GB } } }`,
      },
      ['Back up WEB, DB and MAIL', replica],
    ],
  ])('for %s do what they say', (_, options, titles) => {
    const found = remediesOfTargets(tieredDesign(options));
    expect(found.map(({ title }) => title)).toEqual(titles);
    for (const { then, mark, text } of found) {
      const { verdict } = pageOf(text).view;
      expect([then, mark === 'red']).toEqual([`${verdict.title}.`, false]);
    }
  });
});

describe('the field of a missing fact', () => {
  it.each([
    ['noSpeed', '200 MB/s', 'restore_speed = 1600Mbps'],
    ['noSpeed', 'fast', 'Type a speed'],
    ['noRepairTime', '1 day', 'kind = sas  mttr = 1d'],
    ['noRepairTime', '8', 'Add a unit'],
  ] as const)('%s: %s gives %s', (name, typed, expected) => {
    const { view, act } = pageOf(tieredDesign(tiered[name]));
    expect(view.facts).toHaveLength(1);
    expect(act('setFact', view.facts[0]?.question ?? '', typed)).toContain(expected);
  });
});

it.each([
  [['20 min', '0 s', '5 d', ''], /tier Gold \{ rto = 20m +disaster_rto = 5d +\}/],
  [['15 min', '0 s', '5 d', '1 d'], /disaster_rpo = 1d +\}/],
  [['15 min', '1 min', '5 d', '1 d'], /disaster_rpo = 1d +rpo = 1m +\}/],
  [['soon', '', '', ''], /^Gold, RTO: Type a time/],
])('the typed targets %j are written, and no longer assumed', (texts, expected) => {
  const { act } = pageOf(tieredDesign({ gold: 'rto = 15m  disaster_rto = 5d  disaster_rpo = 1d  assumed = ["rto"]' }));
  expect(act('setTier', 'Gold', ...texts)).toMatch(expected);
});

it.each([
  ['In which backup is Box?', 'Nightly', 'protected_by = [Nightly] }\napplication Books'],
  ['How much data has to be restored for Box?', '0 GB', 'data_size = 0'],
])('a server that is lost with its rack has the field "%s"', (label, typed, expected) => {
  const { act } = pageOf(
    `${tieredDesign()}rack R { mttr = 1h }\nserver Box { rack = R  mttr = 1m }\napplication Books { needs = Box  tier = Gold }`,
  );
  expect(act('setFact', label, typed)).toContain(expected);
});

describe('the first tiers', () => {
  const submit = (options: TieredOptions, change = (texts: string[]) => texts): string => {
    const { view, act } = pageOf(tieredDesign(options));
    return act('addTiers', ...change(view.firstTiers?.tiers.flatMap(({ texts }) => texts) ?? []));
  };

  it.each([
    ['are added', tiered.noTiers, 'Gold Rest Rest Rest'],
    ['are those that the design declares', { shop: '' }, 'Gold Gold Gold Gold'],
  ])('%s', (_, options, tiers) => {
    const { design } = pageOf(submit(options)).planner;
    expect([...tierHoldersOf(design.cluster).values()].map(({ name }) => name).join(' ')).toBe(tiers);
    expect(checkDesign(design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  it.each([
    [0, '', /^Gold needs an RTO/],
    [7, 'soon', /^Silver, .*: Type a time/],
    [9, 'others', /^Two tiers/],
  ])('refuse field %i as "%s"', (index, text, message) => {
    expect(submit(tiered.noTiers, (texts) => texts.with(index, text))).toMatch(message);
  });
});

it.each([
  ['replica N2 {}', 'Replicate B synchronously', 2],
  ['', 'Replicate A and B synchronously', 1],
])('makes only the replicas synchronous that a target needs: "%s"', (further, title, asynchronous) => {
  const behind = '{ mode = asynchronous  lag = 1m }';
  const found = remediesOfTargets(`cluster C { version = "2022" }
defaults { node { memory = 64GB } }
network LAN {}  node N1 {}  node N2 {}  node N3 {}
tier Gold { rto = 2h }
group A { owner = N1  availability_group A { replica N1 {}  ${further}  replica N3 ${behind} } }
group B { owner = N1  availability_group B { replica N1 {}  replica N2 ${behind}  replica N3 ${behind} } }
application Shop { needs = A and B  tier = Gold }`);
  const changed = found.find((remedy) => remedy.title === title)?.text ?? '';
  expect(changed.match(/asynchronous/g)).toHaveLength(asynchronous);
  expect(pageOf(changed).view.verdict.title).toContain('meets');
});

it('offers automatic failover alone if a replica is synchronous already', () => {
  const found = remediesOfTargets(`cluster C { version = "2022" }
defaults { node { memory = 64GB } }
network LAN {}  node N1 {}  node N2 {}  node N3 {}
tier Gold { rto = 2m }
group A { owner = N1  tier = Gold  availability_group A { replica N1 {}  replica N2 { failover_mode = manual }  replica N3 { mode = asynchronous } } }`);
  const changed = found.find((remedy) => remedy.title === 'Let A fail over automatically')?.text ?? '';
  expect(changed).toContain('mode = asynchronous');
  expect(pageOf(changed).view.verdict.title).toContain('meets');
});
