/** The verdict on a comparison of settings, for the command and the page: is a cluster built as it is designed? */
import type { Consequence } from '../analysis/changes/node-outcomes';
import { verdictForDifferences } from '../analysis/changes/verdict';
import type { SettingDifference } from '../interchange/compare/compare';
import type { ClusterHealth } from '../interchange/import/cluster/health';
import type { Cluster } from '../model/cluster';
import { formatCount, paragraph, capitalised } from '../util/text';
import { describeCauses, describeConsequence, type SideNames } from './compare';
import type { VerdictWords, StatedVerdict } from './stated-verdict';

export interface ComparedSettings {
  readonly designs: readonly Cluster[];
  readonly differences: readonly SettingDifference[];
  readonly health: ClusterHealth | undefined;
  /** The failures that end differently. */
  readonly consequences: readonly Consequence[];
  /** Why failures could not be compared in full, as a sentence. */
  readonly gap?: string | undefined;
}

function describeSettings({ differences, health }: ComparedSettings): string {
  const count = differences.filter(({ verdict }) => verdict !== 'unknown').length;
  if (count > 0) return formatCount(count, 'setting differs', 'settings differ');
  if (health?.problems.length) return 'No setting differs, but the cluster is not healthy';
  return differences.length > 0 ? 'No setting differs, but not all are compared' : 'No setting differs';
}

/** A failure that ends differently is the headline. */
function describeComparison(compared: ComparedSettings, names: SideNames): VerdictWords {
  const { consequences, gap = '' } = compared;
  const [worst] = consequences;
  if (!worst) return { headline: describeSettings(compared), sentence: gap };
  const [headline, rest] = describeConsequence(worst, names);
  const count = consequences.filter(({ node }) => node !== '').length;
  const more = count > 1 && `${count} failures end differently.`;
  return { headline, sentence: paragraph(`${capitalised(rest)}.`, ...describeCauses(worst), more) };
}

export function settingsVerdict(compared: ComparedSettings, names: SideNames): StatedVerdict {
  const { designs, differences, health, consequences, gap } = compared;
  const verdict = verdictForDifferences(designs, {
    isWorse: differences.some(({ verdict }) => verdict !== 'unknown') || consequences.some(({ b }) => b.length > 0),
    isIncomplete: differences.length + consequences.length + (health?.problems.length ?? 0) > 0 || gap !== undefined,
    unknown: health?.unknown.map((what) => ({ what, isEssential: false, isReadable: true })) ?? [],
  });
  return { ...verdict, ...describeComparison(compared, names) };
}
