/** Law 3: quick fixes and remedies do no harm, and keep their promise. */
import { faultAction, possibleFaults, type Fault } from '../../../src/analysis/failures/faults';
import { servicesOf } from '../../../src/analysis/failures/services';
import { hasTargets } from '../../../src/analysis/targets/misses';
import type { Mark } from '../../../src/analysis/verdict/verdict';
import { editedDocument } from '../../../src/checks/fix';
import { designSide } from '../../../src/interchange/compare';
import { changeInside, checkName, completeInput } from '../../../src/interchange/compare/by-hand';
import { compareSettings, type SettingDifference } from '../../../src/interchange/compare/compare';
import type { Finding } from '../../../src/language/declaration';
import type { Cluster } from '../../../src/model/cluster';
import { pageRemedies } from '../../../src/presentation/remedies/pages';
import { runRemedies } from '../../../src/presentation/remedies/run';
import { fullRemark } from '../../../src/presentation/remedies/side-effects';
import type { RemedyView } from '../../../src/protocol/remedies';
import { distinct, groupBy, unique } from '../../../src/util/arrays';
import { run } from '../../cli/run';
import { remediesIn, type FoundRemedy } from '../../support/remedies';
import type { Answers } from '../answers';
import { holds, none, same, within } from '../law';
import type { Sample } from '../sample';
import { harmsOf } from './harm';

/** Returns the first preferred fix of each rule, with the design after it. */
export function preferredFixesOf({ design, findings }: Answers) {
  const all = findings().flatMap(({ code, fixes }) =>
    fixes.filter(({ preferred }) => preferred).map((fix) => ({ code, ...fix })),
  );
  return unique(all, ({ code }) => code).map(({ code, title, edits }) => ({
    title: `${code}, ${title}`,
    text: design.documents.map((document) => editedDocument(document, edits).text()).join('\n'),
  }));
}

/** Returns the remedies for a run in which some elements fail at once. */
export function remediesAfter(answers: Answers, faults: readonly Fault[]): readonly FoundRemedy[] {
  if (!answers.canSimulate()) return [];
  return remediesIn(runRemedies(answers.design, answers.simulator().run(faults.map((fault) => faultAction(fault, 0)))));
}

/** Each advice takes a run for every element, so a design gets only one. */
export function* aPreferredFixDoesNoHarm(sample: Sample) {
  const fix = sample.pick(preferredFixesOf(sample), 0);
  if (fix) yield none(fix.title, harmsOf(sample, sample.copy(fix.text)));
}

export function* aRemedyForARunDoesNoHarm(sample: Sample) {
  if (sample.isLarge()) return;
  // Nodes have the most remedies.
  const candidates = [possibleFaults(sample.cluster, ['node']), sample.faults()] as const;
  const faults = [1, 3]
    .slice(sample.pick([0, 1], 0))
    .flatMap((at) => sample.pick(sample.pick(candidates, at), at + 1) ?? []);
  const remedy = sample.pick(remediesAfter(sample, distinct(faults)), 5);
  if (remedy) yield none(remedy.title, harmsOf(sample, sample.copy(remedy.text)));
}

export function* aRemedyKeepsEveryTargetThatWasMet(sample: Sample) {
  if (sample.isLarge()) return;
  for (const { title, text } of remediesIn(pageRemedies(sample.design, { page: 'targets' }))) {
    yield within(`met, also after "${title}"`, sample.targetsWith('met'), sample.copy(text).targetsWith('met'));
    yield within(`errors after "${title}"`, sample.copy(text).errors(), sample.errors());
  }
}

/** These only repeat a verdict. A remedy can turn one of them into several milder ones, so other laws compare the verdicts. */
const ofVerdicts = /^(?:design\/target-not-met|(?:design|quorum)\/not-tolerant|capacity\/rule-misses-placement)$/;

function warningsOf({ findings, simulatedFindings }: Answers): readonly Finding[] {
  return [...findings(), ...simulatedFindings()].filter(
    ({ code, severity }) => (severity === 'warning' || severity === 'error') && !ofVerdicts.test(code),
  );
}

/** One message stands for all of its code. */
function* namesItsNewWarnings(before: Answers, after: Answers, title: string, remark: string) {
  const known = groupBy(warningsOf(before), ({ code }) => code);
  for (const [code, warnings] of groupBy(warningsOf(after), (warning) => warning.code))
    if (warnings.length > (known.get(code)?.length ?? 0))
      yield holds(
        `"${title}" names the new warning ${code}`,
        warnings.some(({ message }) => remark.includes(message)),
      );
}

/** The script could make these changes if it ran in the guests, or knew the real names. */
const outOfReach = [changeInside, checkName, completeInput].map(({ text }) => text);

function takesManualWork({ fixKind, fix = '' }: SettingDifference): boolean {
  return fixKind === 'manual' && !outOfReach.some((text) => fix.includes(text));
}

export function* aRemedyThatNoScriptCanMakeHasARemark(sample: Sample) {
  const hasReplicaInInstance = sample.findings().some(({ code }) => code === 'replica/cluster-instance');
  for (const { title, remark, sideEffects, text } of remediesIn(pageRemedies(sample.design, { page: 'tolerance' }))) {
    const changed = sample.copy(text);
    const { differences, state } = compareSettings(designSide(changed.cluster), designSide(sample.cluster));
    if ([...differences, ...state].some(takesManualWork))
      yield holds(`"${title}" says what it takes`, remark !== (sideEffects?.text ?? ''));
    yield* namesItsNewWarnings(sample, changed, title, remark);
    const automates = differences.some(({ subject, a }) => subject.kind === 'group' && a === 'automatic');
    yield holds(`"${title}" leaves a replica in an instance manual`, !(hasReplicaInInstance && automates));
  }
}

interface CommandJson {
  readonly verdict?: { readonly mark: Mark; readonly headline: string; readonly passes: boolean };
  readonly remedies?: readonly RemedyView[];
  readonly files?: readonly { readonly text: string }[];
}

async function jsonOf(args: readonly string[], text: string): Promise<CommandJson> {
  const { stdout, stderr, status } = await run([...args, '--format', 'json', '-'], text);
  if (status > 1) throw new Error(`${args.join(' ')}: ${stderr}`);
  return JSON.parse(stdout) as CommandJson;
}

function commandsWithRemedies(cluster: Cluster): readonly [readonly string[], ...(readonly string[])[]] {
  if (hasTargets(cluster)) return [['targets']];
  const node = `node "${cluster.nodes.all[0]?.name ?? ''}"`;
  const storage = `storage "${cluster.storages.all[0]?.name ?? ''}"`;
  return [
    ['verify'],
    ['verify'],
    ['maintenance'],
    ['simulate', '--at', `0s fail ${node}`],
    ['simulate', '--at', `0s isolate ${node}`, '--at', `30s rejoin ${node}`],
    ['simulate', '--at', `0s fail ${storage}`, '--at', `4m repair ${storage}`],
  ];
}

function requirementsOf({ cluster: { tolerates, settings, tiers } }: Answers): string {
  return JSON.stringify([tolerates, settings?.values.must_survive, tiers.all.map(({ values }) => values)]);
}

export async function* aCommandGivesTheVerdictThatItsRemedyPromises(sample: Sample) {
  if (!sample.canSimulate() || sample.isLarge()) return;
  const args = sample.pick(commandsWithRemedies(sample.cluster), 6);
  const { remedies = [] } = await jsonOf([...args, '--remedies'], sample.text);
  const remedy = sample.pick(remedies, 7);
  if (!remedy) return;
  yield holds('there are at most three remedies', remedies.length <= 3);
  yield holds('all remedies are red, or none', distinct(remedies.map(({ mark }) => mark === 'red')).length === 1);

  const { files = [] } = await jsonOf([...args, '--apply', remedy.title], sample.text);
  const changed = sample.copy(files[0]?.text ?? '');
  const { verdict } = await jsonOf(args, changed.text);
  const what = `${args.join(' ')} after "${remedy.title}"`;
  yield same(what, [verdict?.headline, verdict?.mark, verdict?.passes], [remedy.then, remedy.mark, remedy.passes]);
  yield* namesItsNewWarnings(sample, changed, remedy.title, fullRemark(remedy));
  yield same(`the requirements of ${what}`, requirementsOf(changed), requirementsOf(sample));
  const servicesIn = ({ cluster }: Answers) => servicesOf(cluster).map(({ name }) => name);
  yield within(`the services of ${what}`, servicesIn(sample), servicesIn(changed));
}
