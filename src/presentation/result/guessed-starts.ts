/** The sentence that names the guessed start times in the outage of the subject of a run. */

import { applicationsKeptRunning } from '../../analysis/result/applications';
import { guessedStartsIn, type GuessedStart } from '../../analysis/result/guessed-starts';
import { runResult } from '../../analysis/result/result';
import { runSubject } from '../../analysis/result/subject';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { Run } from '../../run/trace';
import { unique } from '../../util/arrays';
import { formatList, formatSome } from '../../util/text';

const nouns: Readonly<Record<GuessedStart['attribute'], string>> = { boot_time: 'boot', online_time: 'start' };

interface GuessedStartWords {
  readonly text: string;
  /** The first start of each attribute. */
  readonly settings: readonly GuessedStart[];
}

/** Returns `That counts 2 s for the start of SQL Server.`, to follow the headline; undefined if nothing is guessed. */
export function describeGuessedStarts(cluster: Cluster, run: Run): GuessedStartWords | undefined {
  const { mark, applications, outcome } = runResult(cluster, run);
  const affected = runSubject(cluster, run);
  if (!affected || affected.outage_ms === Infinity || outcome.untested) return undefined;
  const starts = guessedStartsIn(cluster, run, affected.outages);
  if (starts.length === 0) return undefined;
  const endsHeadline =
    mark === 'green' && (applications.length > 0 || applicationsKeptRunning(cluster, run).length === 0);
  const outage = endsHeadline ? 'That' : `The outage of ${affected.subject.name}`;
  const times = starts.map(({ element, attribute, counted_ms }) => {
    const isNamed = !endsHeadline && element.name === affected.subject.name;
    const start = isNamed ? `its ${nouns[attribute]}` : `the ${nouns[attribute]} of ${element.name}`;
    return `${formatRounded(counted_ms)} for ${start}`;
  });
  return { text: `${outage} counts ${formatSome(times)}.`, settings: unique(starts, ({ attribute }) => attribute) };
}

/** The same for a text without links, which names the attributes instead. */
export function guessedStartsText(cluster: Cluster, run: Run): string | undefined {
  const words = describeGuessedStarts(cluster, run);
  if (!words) return undefined;
  return `${words.text} To replace this guess, set ${formatList(words.settings.map(({ attribute }) => attribute))}.`;
}
