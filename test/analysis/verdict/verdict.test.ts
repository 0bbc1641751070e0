import { describe, expect, it } from 'vitest';
import { blockingDoubtOf } from '../../../src/analysis/verdict/doubted-services';
import { designDoubts } from '../../../src/analysis/verdict/doubts';
import type { Evidence } from '../../../src/analysis/verdict/evidence';
import { createVerdict, markOfRow, worstVerdict } from '../../../src/analysis/verdict/verdict';
import { firstLines } from '../../../src/presentation/stated-verdict';
import { clusterOf } from '../../support/design';
import { plainShape, soundDesign, spoilers, type DoubtOfAnswer } from './sound-design';

const sound = soundDesign(plainShape);

const unknown = (isEssential: boolean, isReadable = true) => [
  { what: 'the state of the pool', isEssential, isReadable },
];

const ofAnswers: Readonly<Record<DoubtOfAnswer, Omit<Evidence, 'result'>>> = {
  not_verifiable: { unknown: unknown(true) },
  not_tested: { untested: ['the loss of CSV'] },
  cut_short: { isCutShort: true },
  open_question: { questions: [{ question: 'How long does V1 need to boot?' }] },
};

describe('a verdict', () => {
  it.each<readonly [string, Evidence, string, boolean]>([
    ['holds', { result: 'holds' }, 'green', true],
    ['has a reservation', { result: 'reservation' }, 'amber', true],
    ['is broken', { result: 'broken' }, 'red', false],
    ['judges nothing', { result: 'nothing_judged' }, 'none', true],
    ['judges nothing, and is strict', { result: 'nothing_judged', isStrict: true }, 'none', false],
    ['judges nothing, with a question', { result: 'nothing_judged', ...ofAnswers.open_question }, 'amber', true],
    ['has a question, and is strict', { result: 'holds', isStrict: true, ...ofAnswers.open_question }, 'amber', true],
    ['cannot be verified', { result: 'holds', ...ofAnswers.not_verifiable }, 'amber', false],
    ['is not tested', { result: 'holds', ...ofAnswers.not_tested }, 'amber', false],
    ['is cut short', { result: 'holds', ...ofAnswers.cut_short }, 'amber', false],
    ['lacks a fact', { result: 'holds', unknown: unknown(false) }, 'amber', true],
    ['lacks a fact, and is strict', { result: 'holds', isStrict: true, unknown: unknown(false) }, 'amber', false],
    ['lacks an unreadable fact', { result: 'holds', isStrict: true, unknown: unknown(false, false) }, 'amber', true],
  ])('that %s', (_, evidence, mark, passes) => {
    expect(createVerdict([clusterOf(sound)], evidence)).toMatchObject({ mark, passes });
  });

  it('is worse if it does not pass', () => {
    const reserved = createVerdict([], { result: 'reservation' });
    const untested = createVerdict([], { result: 'holds', ...ofAnswers.not_tested });
    expect(worstVerdict([createVerdict([], { result: 'holds' }), reserved, untested])).toBe(untested);
  });

  it('lists the doubts that block first', () => {
    const cluster = clusterOf(spoilers.ignored_value.spoil(sound));
    const { doubts } = createVerdict([cluster], {
      result: 'holds',
      ...ofAnswers.not_tested,
      ...ofAnswers.open_question,
    });
    expect(doubts.map(({ code }) => code)).toEqual(['not_tested', 'ignored_value', 'open_question']);
  });

  it.each([
    ['holds', 'It holds, but virtual machine Odd has an error', false],
    ['reservation', 'It holds. Virtual machine Odd has an error', false],
    ['broken', 'It holds', true],
  ] as const)('that %s says its gravest doubt once', (result, headline, isNamedBelow) => {
    const verdict = createVerdict([clusterOf(spoilers.error.spoil(sound))], { result });
    const lines = firstLines({ ...verdict, headline: 'It holds', sentence: '' });
    expect([lines.headline, lines.ofDoubt.includes('has an error')]).toEqual([headline, isNamedBelow]);
  });

  it.each([
    ['holds', 'none'],
    ['reservation', 'amber'],
    ['broken', 'red'],
  ] as const)('gives a row that %s the mark %s beside a doubt', (result, mark) => {
    expect(markOfRow(clusterOf(spoilers.error.spoil(sound)), result)).toBe(mark);
  });
});

describe('the doubts of a design', () => {
  const withRules = (text: string, rules: string): string =>
    text.replace('domain_controllers = [DC]', `$&  rules { ${rules} }`);
  const withUnknownSwitch = spoilers.switch_without_network.spoil(sound);

  it.each([
    ['a sound design', sound, []],
    ['a lowered error', withRules(spoilers.error.spoil(sound), 'info = ["vm/settings-conflict"]'), ['hidden_error']],
    ['a hidden warning', withRules(spoilers.not_simulated.spoil(sound), 'off = ["guest/own-pool"]'), []],
    ['a raised warning', withRules(withUnknownSwitch, 'error = ["vm/switch-without-network"]'), ['error blocks']],
    ['an error in a scenario', `${sound}scenario S { at 0s fail node Nobody }`, []],
    ['a machine without a host that nothing needs', `${sound}virtual_machine Loose { memory = 1GB }`, []],
    ['an unknown switch', withUnknownSwitch, ['switch_without_network']],
    [
      'an unknown switch if networks must be survived',
      withUnknownSwitch.replace('domain_controllers = [DC]', '$&  must_survive = [node, network]'),
      ['switch_without_network blocks'],
    ],
    [
      'an unknown switch if a node lacks a network',
      withUnknownSwitch.replace('node N1\n', 'node N1 { networks = [LAN, Private] }\n'),
      ['switch_without_network blocks'],
    ],
  ])('for %s', (_, text, expected) => {
    const doubts = designDoubts(clusterOf(text));
    expect(doubts.map(({ code, blocks }) => (blocks ? `${code} blocks` : code))).toEqual(expected);
  });

  const unbootable = (name: string): string =>
    sound.replace(`${name}\\os.vhdx" { size = 40GB }`, `${name}\\os.vhd" { size = 40GB }  generation = 2`);

  it.each([
    ['a member', unbootable('V1'), true],
    ['another role', unbootable('V3'), false],
    ['a role that a member starts after', unbootable('V3').replace('group V1 {', '$& starts_after = [V3]'), true],
    ['the cluster', spoilers.restriction_left_out.spoil(sound), true],
  ])('concern an application or not if they are in %s', (_, text, concernsShop) => {
    const cluster = clusterOf(text);
    expect(blockingDoubtOf(cluster)).toBeDefined();
    expect(blockingDoubtOf(cluster, cluster.applications.get('shop')) !== undefined).toBe(concernsShop);
  });
});
