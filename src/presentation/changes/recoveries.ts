/** Says how services get back after a failure, and how they did before a change. */
import type { AlikeRecoveries } from '../../analysis/changes/recoveries';
import type { FailureKind } from '../../analysis/changes/same-failures';
import type { RecoveryCase } from '../../analysis/grid/recovery-table';
import { type Aspect, isCopyUseless, isMethodKnown, measures } from '../../analysis/changes/worst-recoveries';
import type { Figure, RecoveryOption } from '../../analysis/recovery/option';
import { describeMissing, formatHolders } from '../../analysis/targets/wording';
import type { Cluster } from '../../model/cluster';
import { formatAtLeast, formatRoundedUp } from '../../model/duration';
import type { EffectLine } from '../../protocol/effect-lines';
import { distinct } from '../../util/arrays';
import { describeIf, effectLine, formatAnyFailure } from './line';

/** Present and past tense, each in singular and plural. */
const verbs = {
  be: { now: ['is', 'are'], before: ['was', 'were'] },
  can: { now: ['cannot', 'cannot'], before: ['could not', 'could not'] },
  do: { now: ['does', 'do'], before: ['did', 'did'] },
  keep: { now: ['keeps', 'keep'], before: ['kept', 'kept'] },
  lose: { now: ['loses', 'lose'], before: ['lost', 'lost'] },
  run: { now: ['runs', 'run'], before: ['ran', 'ran'] },
  stay: { now: ['stays', 'stay'], before: ['stayed', 'stayed'] },
} as const;

interface Grammar {
  readonly tense: 'now' | 'before';
  readonly isPlural: boolean;
}

function verb(name: keyof typeof verbs, { tense, isPlural }: Grammar): string {
  return verbs[name][tense][isPlural ? 1 : 0];
}

function describeDataLoss({ ms, missing }: Figure, grammar: Grammar): string {
  const loses = verb('lose', grammar);
  if (ms === Infinity) return `${loses} all data`;
  if (missing) return `${loses} ${ms < 1000 ? 'an unknown amount' : formatAtLeast(ms)} of data`;
  return ms === 0 ? `${loses} no data` : `${loses} up to ${formatRoundedUp(ms)} of data`;
}

function describeDowntime(option: RecoveryOption, grammar: Grammar): string {
  const { ms, missing } = option.downtime;
  const is = verb('be', grammar);
  if (option.method === 'unrecoverable') return `${verb('can', grammar)} be recovered`;
  if (ms === Infinity) return `${verb('stay', grammar)} down`;
  if (missing) return ms === 0 ? `${is} not tested` : `${is} down for ${formatAtLeast(ms)}`;
  if (ms === 0) return `${verb('keep', grammar)} running`;
  return `${is} back ${grammar.isPlural ? 'within' : 'after'} ${formatRoundedUp(ms)}`;
}

const conditionByMethod: Readonly<Partial<Record<RecoveryOption['method'], string>>> = {
  administrator: 'without an administrator',
  replication: 'without an administrator',
  repair: 'until a repair',
  backup: 'until a restore',
};

function describeAtRest({ downtime }: RecoveryOption, grammar: Grammar): string {
  if (downtime.ms === Infinity) return `${verb('do', grammar)} not run`;
  if (downtime.missing) return `${verb('be', grammar)} not tested`;
  if (downtime.ms === 0) return verb('run', grammar);
  return `${verb('be', grammar)} down for ${formatRoundedUp(downtime.ms)}`;
}

function worstCase(cases: readonly RecoveryCase[], aspect: Aspect): RecoveryCase {
  const measure = aspect === 'dataLoss' ? measures.dataLoss : measures.downtime;
  return cases.reduce((worst, next) => (measure(next.option) > measure(worst.option) ? next : worst));
}

function describeAnyFailure(cluster: Cluster, kind: FailureKind): string {
  if (kind === 'at_rest') return 'without a failure';
  return `if ${formatAnyFailure(cluster, kind)} fails`;
}

/** `isWorse`: whether the worse recoveries are those of the new design, which is `cluster`. */
export function recoveryLine(cluster: Cluster, alike: AlikeRecoveries, isWorse: boolean): EffectLine {
  const [{ kind, aspect }] = alike;
  const services = alike.map(({ service, counterpart }) => (isWorse ? service : counterpart));
  const cases = alike.map(({ own, other }) => (isWorse ? own : other));
  // A line about one failure says what the same failure did before, unless its element is new.
  const sameFailures = alike.flatMap(({ sameFailure }) => sameFailure ?? []);
  const isSameFailure = isWorse && sameFailures.length === alike.length;
  const oldCases = isSameFailure ? sameFailures : alike.map(({ own, other }) => (isWorse ? other : own));
  const current = worstCase(cases, aspect);
  const old = worstCase(oldCases, aspect);
  const isPlural = distinct(services.map(({ name }) => name)).length > 1;
  const isExample = cases.some(({ fault }) => fault?.key !== current.fault?.key);
  const describe = ({ option }: RecoveryCase, tense: Grammar['tense']): string => {
    const grammar = { tense, isPlural };
    if (kind === 'at_rest') return describeAtRest(option, grammar);
    const isOnlyLossUnknown = aspect === 'unknown' && !alike[0].own.option.downtime.missing;
    if (aspect === 'dataLoss' || isOnlyLossUnknown) return describeDataLoss(option.dataLoss, grammar);
    const { ms, missing } = option.downtime;
    if (aspect === 'downtime' && ms > 0 && ms < Infinity && !missing)
      return `${verb('be', grammar)} down for ${isPlural ? 'up to ' : ''}${formatRoundedUp(ms)}`;
    const until = isCopyUseless(option) ? 'despite a copy' : conditionByMethod[option.method];
    const isWorseWay = aspect === 'way' && isWorse === (tense === 'now');
    // Each of several failures may only affect some of the services.
    const stays = isExample && tense === 'now' ? 'can stay' : verb('stay', grammar);
    return isWorseWay && until ? `${stays} down ${until}` : describeDowntime(option, grammar);
  };
  const condition = isWorse ? describeIf(current.fault, isExample) : describeAnyFailure(cluster, kind);
  const who = formatHolders(services, 3);
  const missing = current.option.downtime.missing ?? current.option.dataLoss.missing;
  if (isWorse && aspect === 'unknown' && missing) {
    const figure = current.option.downtime.missing ? 'the downtime of' : 'the loss of data in';
    const what = isMethodKnown(current.option) ? figure : 'the result for';
    return effectLine(`${condition}, ${what} ${who} is no longer known.`, describeMissing(missing), current.actions);
  }
  const preemption = isWorse && current.isPreempted ? ', because of preemption' : '';
  const oldCondition = isWorse && !isSameFailure ? ` if ${formatAnyFailure(cluster, kind)} failed` : '';
  return effectLine(
    `${condition}, ${who} ${describe(current, 'now')}${preemption}.`,
    `Before, ${isPlural ? 'they' : 'it'} ${describe(old, 'before')}${oldCondition}.`,
    current.actions,
  );
}
