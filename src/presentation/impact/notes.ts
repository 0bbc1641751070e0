/** The sentences below the impact graph: what its lines do not explain, and what redundancy has saved. */

import { keptRunningIn, type KeptRunning } from '../../analysis/impact/redundancy';
import { movedRoles } from '../../analysis/result/moved';
import { namesInOtherSubnet } from '../../analysis/result/moved-names';
import { runResult, type Affected } from '../../analysis/result/result';
import { untestedSubjects } from '../../analysis/result/statuses';
import { markOfRow } from '../../analysis/verdict/verdict';
import type { ImpactNote } from '../../diagram/diagram';
import type { Cluster } from '../../model/cluster';
import { remainingServicesOf } from '../../run/partial-roles';
import type { Run, Subject, SubjectKind } from '../../run/trace';
import type { WaitReason } from '../../run/waits';
import { capitalised, formatSome, paragraph } from '../../util/text';
import { atNewAddress, describeWhyUntested } from '../assumptions';
import { cautionTexts, describeRefusal } from '../result/cautions';
import { describeMoved } from '../result/moved';
import { describeInterrupted, reasonsOfDown } from '../result/reasons';

/** The lines of the graph show these reasons. */
const drawnReasons: ReadonlySet<WaitReason | undefined> = new Set<WaitReason>([
  'disk',
  'quorum',
  'no_domain',
  'guest_quorum',
  'too_few_hosts',
  'machine',
]);

/** Maximum number of notes of one kind. */
const maxNotes = 3;

function namesOf(elements: readonly { readonly name: string }[]): string {
  return formatSome(elements.map(({ name }) => name));
}

export function isDownBefore({ outages }: Affected): boolean {
  return outages[0]?.began === null;
}

function whyDown(cluster: Cluster, run: Run, explained: ReadonlySet<Affected>): readonly string[] {
  const result = runResult(cluster, run);
  const down = result.down.filter(
    (affected) =>
      !explained.has(affected) &&
      !isDownBefore(affected) &&
      !drawnReasons.has(affected.outages.at(-1)?.waits.at(-1)?.why),
  );
  return reasonsOfDown(run, { ...result, down })
    .slice(0, maxNotes)
    .map(([why, some]) => `${namesOf(some.map(({ subject }) => subject))}: ${why}.`);
}

function cautions(cluster: Cluster, run: Run): readonly string[] {
  const { outcome, applications, affected, down, refused } = runResult(cluster, run);
  const before = [...applications, ...affected].filter(isDownBefore).map(({ subject }) => subject);
  const untested = untestedSubjects(cluster, run);
  return [
    describeInterrupted(down.flatMap(({ subject }) => remainingServicesOf(cluster, run, subject))),
    outcome.untested && untested.length > 0
      ? `Not tested: ${namesOf(untested)}. ${describeWhyUntested(outcome.untested)}`
      : '',
    before.length > 0 ? `${namesOf(before)} ${before.length === 1 ? 'is' : 'are'} down before the failure.` : '',
    ...atNewAddress(cluster, namesInOtherSubnet(cluster, run)).map(({ text }) => text),
    ...refused.slice(0, maxNotes).map(describeRefusal),
    ...cautionTexts(cluster, run, ['failed_move', 'lucky_vote', 'exceeded_rto']),
  ].filter((text) => text !== '');
}

function describeKept({ name, lost, remaining }: KeptRunning): string {
  return `${name} keeps running without ${namesOf(lost)}${remaining.length > 0 ? `, on ${namesOf(remaining)}` : ''}.`;
}

function redundancyNotes(cluster: Cluster, run: Run): readonly ImpactNote[] {
  const kept = keptRunningIn(cluster, run);
  const named = kept.length > maxNotes ? maxNotes - 1 : maxNotes;
  const texts = kept.slice(0, named).map(describeKept);
  if (kept.length > named) texts.push(`${namesOf(kept.slice(named))} also keep running on their other members.`);
  return texts.map((text) => ({ mark: markOfRow(cluster, 'holds'), text }));
}

/** `explained`: the services whose reason is given elsewhere. */
export function impactNotes(cluster: Cluster, run: Run, explained: readonly Affected[] = []): readonly ImpactNote[] {
  return [
    ...whyDown(cluster, run, new Set(explained)).map((text) => ({ mark: markOfRow(cluster, 'broken'), text })),
    ...cautions(cluster, run).map((text) => ({ mark: markOfRow(cluster, 'reservation'), text })),
    ...redundancyNotes(cluster, run),
  ];
}

const cablingKinds: readonly SubjectKind[] = ['network', 'switch', 'adapter', 'link'];

/** Says why some faults stop nothing in a run whose result is green. */
export function whyNothingStops(cluster: Cluster, run: Run, failed: readonly Subject[]): string {
  const names = formatSome(failed.map(({ kind, name }) => (kind === 'witness' ? 'the witness' : name)));
  const reason = failed.every(({ kind }) => cablingKinds.includes(kind))
    ? 'every role still reaches its clients and its storage'
    : `no running role depends on ${names} alone`;
  const losesVote = run.events.some(
    ({ subject, to }) => (subject.kind === 'witness' && to === 'failed') || (subject.kind === 'node' && to === 'down'),
  );
  return paragraph(
    losesVote ? `The cluster keeps quorum, and ${reason}.` : `${capitalised(reason)}.`,
    describeMoved(movedRoles(cluster, run)),
  );
}
