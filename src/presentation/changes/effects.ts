/** The effects of a change in words. */
import type { ChangeEffects, Gap, Note, WorseEffect } from '../../analysis/changes/effect';
import { formatServiceNames } from '../../analysis/failures/wording';
import { formatHolders } from '../../analysis/targets/wording';
import type { Cluster } from '../../model/cluster';
import { formatDuration, formatRounded } from '../../model/duration';
import { formatMemory } from '../../model/memory';
import type { EffectLine, EffectsView } from '../../protocol/effect-lines';
import { unique } from '../../util/arrays';
import { formatCount, formatList, formatSome } from '../../util/text';
import { questionViews } from '../questions/view';
import { pluralOfKind } from '../tolerance/verdict';
import { commonDiskLine, newSetLine } from './alternatives';
import { drawbackLine, findingLine, formatTarget } from './drawbacks';
import { describeIf, effectLine } from './line';

const maxNames = 3;

function formatFreeMemory(mb: number): string {
  return mb < 0 ? `${formatMemory(-mb)} short` : formatMemory(mb);
}

/** `cluster` is the new design. */
export function describeChangeEffect(cluster: Cluster, effect: WorseEffect | Note | Gap): EffectLine {
  switch (effect.type) {
    case 'recovery':
    case 'required_failure':
    case 'target':
    case 'scenario':
    case 'weakness':
    case 'dependency':
    case 'crash':
    case 'arbiter':
    case 'single_point':
    case 'stopped_set':
    case 'night_outage':
    case 'night_interruption':
    case 'night_rto':
    case 'resiliency':
    case 'finding':
      return drawbackLine(cluster, effect, true);
    case 'former':
      return drawbackLine(cluster, effect.drawback, false);
    case 'new_unrecoverable':
      return effectLine(
        `${describeIf(effect.shownBy.fault)}, ${formatHolders(effect.services, maxNames)} cannot be recovered.`,
        'Most other services can.',
        effect.shownBy.actions,
      );
    case 'new_set':
      return newSetLine(effect);
    case 'common_disk':
      return commonDiskLine(effect);
    case 'longer_night':
      return effectLine(
        `the patch night takes ${formatRounded(effect.after_ms)} (was ${formatRounded(effect.before_ms)}).`,
      );
    case 'undeclared': {
      const kinds = effect.kinds.map((kind) => (kind === 'domain' ? 'domain controllers' : pluralOfKind(kind)));
      return effectLine(`the loss of ${formatList(kinds)} is no longer tested.`, 'The design declares none.');
    }
    case 'no_cluster':
      return effectLine('the design no longer has a cluster block.');
    case 'tolerates':
      return effectLine(
        `the design has to tolerate ${formatCount(effect.after, 'node failure')} instead of ${effect.before}.`,
        'The value of tolerates is lower.',
      );
    case 'untested_requirement':
      return effectLine(
        `the loss of any ${formatList(effect.kinds, 'or')} is required but not tested.`,
        'The design declares none.',
      );
    case 'must_survive':
      return effectLine(`the list must_survive no longer has ${formatList(effect.kinds)}.`);
    case 'no_tier':
      return effectLine(
        `the targets of ${effect.tier} no longer apply to ${formatHolders(effect.services, maxNames)}.`,
      );
    case 'looser_target':
      return effectLine(
        `the ${formatTarget(effect.scope, effect.target)} of ${formatHolders(effect.services, maxNames)} is ${effect.after_ms < Infinity ? `relaxed to ${formatDuration(effect.after_ms)}` : 'no longer judged'}.`,
        `Before, it was ${formatDuration(effect.before_ms)}.`,
      );
    case 'expectation': {
      const subject = `the scenario “${effect.scenario.name}”`;
      const expected = formatSome(effect.expectations.map(({ text }) => `“${text}”`));
      if (effect.isScenarioGone) return effectLine(`${subject} is gone.`, `It tested ${expected}.`);
      return effectLine(`${subject} no longer tests ${expected}.`);
    }
    case 'added':
    case 'removed':
      return effectLine(`${effect.type}: ${formatHolders(effect.services, maxNames)}.`);
    case 'turned_off':
      return effectLine(`no longer running: ${formatHolders(effect.services, maxNames)}.`);
    case 'hidden_finding':
      return findingLine('newly hidden', effect.findings);
    case 'question': {
      const [view] = questionViews(cluster, [effect.question]);
      return effectLine(`new open question: ${view?.question ?? ''}`, view?.reason);
    }
    case 'free_memory':
      return effectLine(
        `free memory after a node fails: ${formatFreeMemory(effect.afterMb)} (was ${formatFreeMemory(effect.beforeMb)}).`,
      );
    case 'not_simulated':
      return effectLine(`failures are not compared, because the ${effect.design} design has errors.`);
    case 'down_before':
      return effectLine(
        `not all failures are compared, because ${formatServiceNames(effect.services)} did not run in the old design.`,
      );
    case 'unmatched':
      return effectLine(
        `it is not clear what ${formatHolders(effect.services, maxNames)} replaced, so not all services are compared.`,
        'Rename services of the same size one at a time.',
      );
    case 'night_skipped':
      return effectLine(
        'the patch night is not compared, because the design is large.',
        'Compare it with a copy of the old design to include that.',
      );
    case 'skipped':
      return effectLine(`the ${formatList(effect.kinds.map(pluralOfKind))} are not compared: there are too many.`);
  }
}

/** Two answers can lead to the same sentence. */
export function distinctLines(lines: readonly EffectLine[]): readonly EffectLine[] {
  return unique(lines, ({ headline }) => headline);
}

export function presentEffects({ cluster, worse, better, notes, gaps, hasLongerDowntime }: ChangeEffects): EffectsView {
  return {
    worse: distinctLines(worse.map((effect) => describeChangeEffect(cluster, effect))),
    better: distinctLines(better.map((drawback) => drawbackLine(cluster, drawback, false))),
    notes: distinctLines([...gaps, ...notes].map((note) => describeChangeEffect(cluster, note))),
    isComplete: gaps.length === 0,
    hasLongerDowntime,
  };
}
