/**
 * A remedy keeps its promise: after it is applied, the same command gives the headline that it named, and `check` has no
 * new warning that it did not name.
 */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { possibleFaults, type Fault } from '../../../src/analysis/failures/faults';
import { servicesOf } from '../../../src/analysis/failures/services';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { describeCondition } from '../../../src/analysis/failures/wording';
import { findingsWithoutPurchases } from '../../../src/analysis/rules/rules';
import { verifyRequired } from '../../../src/analysis/tolerance/required';
import { designDoubts } from '../../../src/analysis/verdict/doubts';
import { checkDesign } from '../../../src/checks/check';
import type { Finding } from '../../../src/language/declaration';
import type { Cluster } from '../../../src/model/cluster';
import { fullRemark } from '../../../src/presentation/remedies/side-effects';
import type { RemedyView } from '../../../src/protocol/remedies';
import { groupBy } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { run } from '../../cli/run';
import { clusterOf, designOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';
import { anyDesign } from '../any-design';
import { anyDesignWithMistakes } from './any-mistakes';
import { anyDesignWithTargets } from './any-targets';

interface Answer {
  readonly remedies?: readonly RemedyView[];
  readonly files?: readonly { readonly text: string }[];
  readonly open_questions?: readonly unknown[];
}

async function jsonOf(args: readonly string[], text: string): Promise<Answer> {
  const { stdout, stderr, status } = await run([...args, '--format', 'json', '-'], text);
  if (status > 1) expect(stderr).toContain('has a tier');
  return status > 1 ? {} : (JSON.parse(stdout) as Answer);
}

function requirementsOf(text: string): unknown {
  const { tolerates, settings, tiers } = clusterOf(text);
  return [tolerates, settings?.values.must_survive, tiers.all.map(({ values }) => values)];
}

const serviceNames = (text: string): string[] => servicesOf(clusterOf(text)).map(({ name }) => name);

const failFirstNode = (text: string): string => `0s fail node "${clusterOf(text).nodes.all[0]?.name ?? ''}"`;

function shortGap(text: string): readonly string[] {
  const node = `node "${clusterOf(text).nodes.all[0]?.name ?? ''}"`;
  return ['--at', `0s isolate ${node}`, '--at', `30s rejoin ${node}`];
}

function storageGap(text: string): readonly string[] {
  const [storage] = clusterOf(text).storages.all;
  if (!storage) return shortGap(text);
  return ['--at', `0s fail storage "${storage.name}"`, '--at', `4m repair storage "${storage.name}"`];
}

/** Returns the warnings and errors by their codes. */
function warningsOf(text: string): ReadonlyMap<string, readonly Finding[]> {
  const design = designOf(text);
  const found = checkDesign(design);
  const all = [...found, ...runToEnd(findingsWithoutPurchases(design, found))];
  return groupBy(
    all.filter(({ severity }) => severity === 'warning' || severity === 'error'),
    ({ code }) => code,
  );
}

/** These warnings divide one verdict by its results, so a gain can turn one of them into several milder ones. */
const dividedVerdict = 'design/target-not-met';

const warningsOfLosses: ReadonlySet<string> = new Set([
  'capacity/rule-misses-placement',
  'design/not-tolerant',
  'quorum/not-tolerant',
]);

/** A change is judged by the worst single failure of each kind (docs/simulation.md). */
function comparedFailures(cluster: Cluster, faults: readonly Fault[]): readonly (readonly Fault[])[] {
  const [first, second] = faults;
  return first && !second ? possibleFaults(cluster, [first.kind]).map((fault) => [fault]) : [faults];
}

/** A remedy that removes one reason for a loss can uncover the next. It has not caused that loss. */
function reportsEarlierLoss({ code, message }: Finding, text: string, changed: string): boolean {
  if (!warningsOfLosses.has(code)) return false;
  const choices = { failures: undefined, kinds: undefined, ordered: false };
  const { counterexamples } = runToEnd(verifyRequired(new FailureSimulator(clusterOf(changed)), choices));
  const reported = counterexamples.find((outcome) => message.startsWith(`${describeCondition(outcome)},`));
  if (!reported) return false;
  const simulator = new FailureSimulator(clusterOf(text));
  const before = comparedFailures(simulator.cluster, reported.faults)
    .flatMap((faults) => simulator.outcomes(faults))
    .flatMap(({ down }) => down);
  return reported.down.every(({ name }) => before.some((service) => service.name === name));
}

/** One message stands for all of its code. */
function unnamedWarnings(remedy: RemedyView, text: string, changed: string): readonly string[] {
  const before = warningsOf(text);
  const said = fullRemark(remedy);
  return [...warningsOf(changed)]
    .filter(([code, warnings]) => warnings.length > (before.get(code)?.length ?? 0))
    .filter(([code]) => code !== dividedVerdict || !before.has(code))
    .filter(([, warnings]) => !warnings.some(({ message }) => said.includes(message)))
    .filter(([, warnings]) => !warnings.every((warning) => reportsEarlierLoss(warning, text, changed)))
    .map(([code, warnings]) => `${code}: ${warnings[0]?.message ?? ''}`);
}

const designs = fc.oneof(anyDesign, anyDesignWithMistakes);

it.each<readonly [string, (text: string) => readonly string[], fc.Arbitrary<string>, number]>([
  ['verify', () => [], designs, 16],
  ['maintenance', () => [], designs, 8],
  ['simulate', (text) => ['--at', failFirstNode(text)], designs, 12],
  ['simulate', shortGap, designs, 8],
  ['simulate', storageGap, designs, 8],
  ['targets', () => [], anyDesignWithTargets.map(([text]) => text), 3],
])(
  '%s gives the headline that its remedy promises, and no unnamed warning',
  async (command, optionsOf, texts, runs) => {
    let applied = 0;
    const property = fc.asyncProperty(texts, fc.nat(), async (text, choice) => {
      const args = [command, ...optionsOf(text)];
      const { remedies = [] } = await jsonOf([...args, '--remedies'], text);
      expect(remedies.length).toBeLessThanOrEqual(3);
      expect(new Set(remedies.map(({ passes }) => passes)).size).toBeLessThanOrEqual(1);
      const remedy = remedies[choice % remedies.length];
      if (!remedy) return;
      applied += 1;
      const changed = (await jsonOf([...args, '--apply', remedy.title], text)).files?.[0]?.text ?? '';
      const { stdout } = await run([...args, '-'], changed, { columns: 10_000, hasColor: false });
      const [, mark, headline = ''] = /^([√!×]?) ?(.*)/.exec(stdout) ?? [];
      expect(remedy.then.replace(/ \d+ questions? (?:is|are) open\.$/, ''), remedy.title).toBe(
        headline.replace(/ \d+ questions? (?:is|are) open\.$/, ''),
      );
      expect(mark, remedy.title).toBe({ green: '√', amber: '!', red: '×', none: '' }[remedy.mark]);
      expect(mark !== '×', remedy.title).toBe(remedy.passes);
      const { open_questions = [] } = await jsonOf(args, changed);
      const [doubt] = designDoubts(clusterOf(changed));
      const gravestDoubt = doubt?.summary ?? (open_questions.length > 0 ? 'question' : '');
      if (remedy.passes) expect(remedy.then.toLowerCase(), remedy.title).toContain(gravestDoubt.toLowerCase());
      expect(unnamedWarnings(remedy, text, changed), `${remedy.title}\n${fullRemark(remedy)}`).toEqual([]);
      expect(requirementsOf(changed)).toEqual(requirementsOf(text));
      expect(serviceNames(changed)).toEqual(expect.arrayContaining(serviceNames(text)));
    });
    await fc.assert(property, { numRuns: propertyRuns(runs) });
    if (hasFixedCases) expect(applied).toBeGreaterThan(0);
  },
);
