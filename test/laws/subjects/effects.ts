/** The laws of the effects of a change, for random edits. */
import type { ChangeEffects, WorseEffect } from '../../../src/analysis/changes/effect';
import { findEffects } from '../../../src/analysis/changes/effects';
import { compareSafety } from '../../../src/analysis/changes/safer';
import { hasTargets } from '../../../src/analysis/targets/misses';
import type { Member } from '../../../src/model/applications';
import { roleOfOwner } from '../../../src/model/copies';
import { runToEnd } from '../../../src/util/slices';
import { run } from '../../cli/run';
import { blocksIn } from '../../support/blocks';
import { omissionsIn, renamed, without } from '../../support/design-changes';
import type { Answers } from '../answers';
import { holds, none } from '../law';
import type { Sample } from '../sample';

function replacements(text: string, pattern: RegExp, replace: (found: string) => string): readonly string[] {
  return Array.from(
    text.matchAll(pattern),
    ({ 0: found, index }) => text.slice(0, index) + replace(found) + text.slice(index + found.length),
  );
}

/** Each returns all the ways in which it can change a text. */
const edits: readonly ((text: string) => readonly string[])[] = [
  (text) => blocksIn(text).flatMap(({ block, offset }) => block.items.map(({ span }) => without(text, offset, [span]))),
  (text) => blocksIn(text).map(({ block, offset }) => without(text, offset, [block.span])),
  (text) => replacements(text, /(?<== |below )\d+/g, (figure) => String(Number(figure) * 8)),
  (text) => replacements(text, /(?<== |below )\d+/g, (figure) => String(Math.ceil(Number(figure) / 8))),
  (text) => replacements(text, /(?<=owner = [HN]|\\Volume)\d/g, (digit) => (digit === '1' ? '2' : '1')),
  (text) => replacements(text, /(?<=protected_by = \[)[^\]]+|quorum \{[^}]*\}/g, () => ''),
  (text) => replacements(text, /virtual_machine \w+ \{/g, (head) => `${head} boot_time = 20m `),
  (text) =>
    ['tolerates = 2', 'must_survive = [storage, site]'].map((line) => text.replace('cluster C {', `$& ${line} `)),
  (text) => [8, 60, 120].map((gb) => `${text}group New { virtual_machine New { memory = ${gb}GB } }\n`),
];

/** These do little to single failures, but can keep a drain from moving a virtual machine. */
const editsOfDrains: typeof edits = [
  (text) =>
    replacements(text, /^node \w+ \{/gm, (head) => `${head} processor_vendor = amd `).map((changed) =>
      changed.replace(/^node \w+ \{(?! processor_vendor)/gm, '$& processor_vendor = intel '),
    ),
  (text) => replacements(text, /^group \w+ \{(?!.*priority)/gm, (head) => `${head} priority = low `),
  (text) => replacements(text, /(?<=memory = )\d+/g, (figure) => String(Number(figure) * 2)),
];

/** Returns the design after a random edit; undefined if that changes nothing. */
function edited(sample: Sample, some: typeof edits, position: number): Answers | undefined {
  const text = sample.pick(sample.pick(some, position)?.(sample.text) ?? [], position + 1);
  return text === undefined || text === sample.text ? undefined : sample.copy(text);
}

function effectsOf(before: Answers, after: Answers, skipsQuestions = true): ChangeEffects {
  return runToEnd(findEffects(before.design, after.design, { skipsQuestions }));
}

function typesOf(effects: readonly { readonly type: string }[]): readonly string[] {
  return effects.map(({ type }) => type);
}

export function* formattingCommentsAndANewNameHaveNoEffect(sample: Sample) {
  const withName = renamed(sample.text, new Map([[sample.pick([...sample.newNames().keys()], 0) ?? '', 'Renamed']]));
  const changed = sample.copy(
    `# A comment\n${withName.replaceAll(' { ', ' {\n    ').replace('Power loss', 'No power')}`,
  );
  if (sample.errors().length === 0) yield none('errors', changed.errors());
  if (!sample.canSimulate() || !changed.canSimulate()) return;
  // The questions about restores, and about larger designs, take many seconds.
  const asksQuestions = sample.cluster.scenarios.all.length > 0 && !sample.text.includes('backup Daily');
  const { worse, better, notes, hasLongerDowntime } = effectsOf(sample, changed, !asksQuestions);
  yield none('effects', typesOf([...worse, ...better, ...notes]));
  yield holds('no downtime is longer', !hasLongerDowntime);
}

function meetsTargets({ cluster, targets, errors }: Answers): boolean | undefined {
  return hasTargets(cluster) ? targets().status === 'met' && errors().length === 0 : undefined;
}

export async function* ifNothingIsWorseNoCommandNewlyFails(sample: Sample) {
  const changed = edited(sample, edits, 2);
  if (!changed || effectsOf(sample, changed).worse.length > 0) return;
  // If `verify` fails already, stating `tolerates` only turns the warning of `check` about that into an error.
  const onlyStatesTolerance =
    changed.cluster.tolerates !== sample.cluster.tolerates && sample.required().counterexamples.length > 0;
  for (const command of onlyStatesTolerance ? ['test'] : ['check', 'verify', 'test']) {
    const statusOf = async ({ text }: Answers) => (await run([command, '-', '--format', 'json'], text)).status;
    const newlyFails = (await statusOf(changed)) === 1 && (await statusOf(sample)) === 0;
    yield holds(`${command} still passes for\n${changed.text}`, !newlyFails);
  }
  const newlyMisses = meetsTargets(changed) === false && meetsTargets(sample) === true;
  yield holds(`the targets are still met for\n${changed.text}`, !newlyMisses);
  const { safer } = runToEnd(compareSafety(sample.cluster, changed.cluster));
  yield holds(`the design is not safer than\n${changed.text}`, safer !== 'a');
}

export function* ifMaintenanceNewlyFailsSomethingIsWorse(sample: Sample) {
  if (!sample.maintenance().isPossible) return;
  const changed = [4, 6, 8, 10]
    .map((position) => edited(sample, position < 8 ? editsOfDrains : edits, position))
    .find((copy) => copy?.canSimulate() === true && !copy.maintenance().isPossible);
  if (changed) yield holds(`something is worse in\n${changed.text}`, effectsOf(sample, changed).worse.length > 0);
}

/** Returns the services whose own recovery or targets an effect is about. */
function servicesOfEffect(effect: WorseEffect): readonly Member[] {
  if (effect.type === 'recovery') return effect.alike.map(({ service }) => service);
  return effect.type === 'target' ? effect.results.map(({ holder }) => holder) : [];
}

export function* aFurtherCopyIsNeverWorseForItsService(sample: Sample) {
  const { text } = sample;
  const changes = [...text.matchAll(/\bgroup (\w+) \{ tier = Top {2}protected_by = \[(|Daily|Away)(?=\])/g)].flatMap(
    ({ 0: found, 1: role = '', 2: known = '' }) =>
      ['Daily', 'Away']
        .filter((copy) => copy !== known)
        .map((copy) => ({ role, copy, text: text.replace(found, `${found}${known && ', '}${copy}`) })),
  );
  const change = sample.pick(changes, 12);
  if (!change || !sample.copy(change.text).canSimulate()) return;
  const { cluster, worse } = effectsOf(sample, sample.copy(change.text));
  const getsCopy = (service: Member): boolean =>
    (service.kind === 'group' || service.kind === 'virtual_machine') &&
    roleOfOwner(cluster, service)?.name === change.role;
  const harms = worse.filter((effect) => servicesOfEffect(effect).some(getsCopy));
  yield none(`worse for ${change.role} with ${change.copy}`, typesOf(harms));
}

export function* nothingIsBetterBecauseSomethingIsGone(sample: Sample) {
  const shorter = [
    ...omissionsIn(sample.text).map(({ text }) => text),
    ...replacements(sample.text, /^group V\d .*\} \}$|\btier = \w+|\btolerates = 2|\bexpect .*/gm, () => ''),
  ];
  const changed = sample.copy(sample.pick(shorter, 13) ?? sample.text);
  if (changed.canSimulate()) yield none(`better in\n${changed.text}`, typesOf(effectsOf(sample, changed).better));
}
