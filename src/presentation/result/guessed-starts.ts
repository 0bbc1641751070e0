/** The sentences that name the guessed times in a run: the starts of its subject, and the reconnection of clients. */

import type { GuessedElement } from '../../analysis/questions/guesses';
import { applicationsKeptRunning } from '../../analysis/result/applications';
import { guessedStartsIn, type GuessedStart } from '../../analysis/result/guessed-starts';
import { namesInOtherSubnet } from '../../analysis/result/moved-names';
import { runResult } from '../../analysis/result/result';
import { runSubject } from '../../analysis/result/subject';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { isStated } from '../../model/stated';
import type { Run } from '../../run/trace';
import { unique } from '../../util/arrays';
import { formatList, formatSome, paragraph } from '../../util/text';
import { atNewAddress } from '../assumptions';

const nouns: Readonly<Record<GuessedStart['attribute'], string>> = { boot_time: 'boot', online_time: 'start' };

interface GuessedStartWords {
  readonly text: string;
  /** The first element of each attribute. */
  readonly settings: readonly { readonly element: GuessedElement; readonly attribute: string }[];
}

/** Returns `That counts 2 s for the start of SQL Server.` */
function describeStarts(cluster: Cluster, run: Run): GuessedStartWords | undefined {
  const { mark, applications, outcome } = runResult(cluster, run);
  const affected = runSubject(cluster, run);
  if (!affected || outcome.untested) return undefined;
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

/** This is not limited to the subject: the time of its clients can make the outage of any name the longest. */
function describeReconnects(cluster: Cluster, run: Run): GuessedStartWords | undefined {
  const attribute = 'reconnect_time';
  const names = namesInOtherSubnet(cluster, run);
  const element = names.find((name) => !isStated(cluster, name, attribute));
  const [assumption] = atNewAddress(cluster, names);
  return element && assumption && { text: assumption.text, settings: [{ element, attribute }] };
}

/** Returns the sentences that follow the headline; undefined if it has no time, or nothing is guessed. */
export function describeGuessedStarts(cluster: Cluster, run: Run): GuessedStartWords | undefined {
  if (runSubject(cluster, run)?.outage_ms === Infinity) return undefined;
  const parts = [describeStarts(cluster, run), describeReconnects(cluster, run)].filter((part) => part !== undefined);
  if (parts.length === 0) return undefined;
  return { text: paragraph(...parts.map(({ text }) => text)), settings: parts.flatMap(({ settings }) => settings) };
}

/** The same for a text without links, which names the attributes instead. */
export function guessedStartsText(cluster: Cluster, run: Run): string | undefined {
  const words = describeGuessedStarts(cluster, run);
  if (!words) return undefined;
  const guesses = words.settings.length > 1 ? 'these guesses' : 'this guess';
  return `${words.text} To replace ${guesses}, set ${formatList(words.settings.map(({ attribute }) => attribute))}.`;
}
