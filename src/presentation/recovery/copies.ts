/** The recovery options from replicas and backups in words: how long they take, and what they lose. */
import type { CopyUse } from '../../analysis/recovery/copy-uses';
import type { DowntimePart } from '../../analysis/recovery/option';
import { domainNeedOf, awaitedBy } from '../../analysis/recovery/plan/waits';
import { describeMissing, describeCopyObstacle } from '../../analysis/targets/wording';
import type { Cluster } from '../../model/cluster';
import { type Copy, destinationOf, type DataHolder, isHyperVReplica } from '../../model/copies';
import { formatAtLeast, formatRoundedUp } from '../../model/duration';
import { elementsIn } from '../../model/needs/needs';
import { isStated } from '../../model/stated';
import type { CopyEstimate } from '../../protocol/result';
import { distinct, groupBy, present } from '../../util/arrays';
import { formatList, formatSome, paragraph } from '../../util/text';
import { maxNames, namesWithVerb } from './instruction';

export function destinationName(cluster: Cluster, copy: Copy): string {
  return (destinationOf(cluster, copy) ?? copy).name;
}

/** The heading of a copy in a result, and of its section in the runbook. */
export function copyTitle(cluster: Cluster, copy: Copy): string {
  const place = destinationName(cluster, copy);
  if (copy.kind === 'backup') return `Restore backup ${copy.name} from ${place}`;
  return `Fail over to the replicas on ${place}${isHyperVReplica(copy) ? '' : ' with your replication product'}`;
}

const partNames: Readonly<Partial<Record<DowntimePart['kind'], string>>> = {
  reaction: 'to react',
  repair: 'to repair',
  node_boot: 'to boot the replaced nodes',
  restore: 'to restore',
  start: 'to start',
};

/** Returns `DB is back after about 1 h 2 min (1 h to react, 2 min to start), and can lose 5 min of data.` */
export function describeCopyUse({ members, option }: CopyUse): string {
  const { downtime, dataLoss, parts, delayedBy } = option;
  const names = members.map(({ name }) => name);
  const isStuck = delayedBy && downtime.ms === Infinity && !downtime.missing;
  const obstacle = isStuck ? `${delayedBy.name} does not come back` : describeCopyObstacle(option);
  if (obstacle) return `${namesWithVerb(names, 'does', 'do')} not start: ${obstacle}.`;
  const isApplication = members.some(({ kind }) => kind === 'application');
  const terms = parts
    .filter(({ kind, ms, missing }) => ms > 0 && ms < Infinity && (!missing || kind === 'waiting'))
    .map(
      ({ kind, ms, missing }) =>
        `${missing ? formatAtLeast(ms) : formatRoundedUp(ms)} ${partNames[kind] ?? paragraph('to wait', delayedBy && `for ${delayedBy.name}`)}`,
    );
  const time =
    downtime.ms === Infinity
      ? 'the repair and the restore'
      : downtime.missing
        ? formatAtLeast(downtime.ms)
        : `about ${formatRoundedUp(downtime.ms)}`;
  const who = `${isApplication ? (names.length === 1 ? 'Application ' : 'Applications ') : ''}${namesWithVerb(names, 'is', 'are')}`;
  const sum = isApplication || terms.length === 0 ? '' : ` (${terms.join(', ')})`;
  const loss = `${formatRoundedUp(dataLoss.ms)} of data${dataLoss.missing ? ' or more' : ''}`;
  return paragraph(
    `${who} back after ${time}${sum}${dataLoss.ms > 0 ? `, and can lose ${loss}` : ''}.`,
    !isApplication && downtime.missing && describeMissing(downtime.missing),
  );
}

/** Names what the figures of some uses assume. */
export function describeCopyAssumptions(cluster: Cluster, uses: readonly CopyUse[]): string {
  const { settings } = cluster;
  const reaction = uses.flatMap(({ option }) => option.parts).find(({ kind }) => kind === 'reaction');
  const servers = distinct(
    uses.flatMap(({ option: { copy } }) => (copy?.kind === 'replication' ? present(destinationOf(cluster, copy)) : [])),
  );
  const assumed = [
    'the last copy is at most one interval old',
    ...(reaction && !(settings && isStated(cluster, settings, 'reaction_time'))
      ? [`reaction_time is ${formatRoundedUp(reaction.ms)}`]
      : []),
    ...servers.flatMap((server) =>
      server.kind === 'server' && server.values.memory === undefined ? `${server.name} has enough memory` : [],
    ),
  ];
  return `This estimate assumes that ${formatList(assumed)}.`;
}

/** Empty without names. */
export function describeNoCopy(members: readonly { readonly name: string }[]): string {
  const names = distinct(members.map(({ name }) => name));
  return names.length > 0
    ? `If the data is destroyed, the design has no copy left of ${formatSome(names, maxNames)}.`
    : '';
}

export function membersWithoutCopy(uses: readonly CopyUse[]): CopyUse['members'] {
  return uses.flatMap(({ members, option }) => (option.copy ? [] : members));
}

/** Further lines of applications are left out: those of their members follow. */
const maxApplicationLines = 3;

/** Returns one estimate for each replica server and backup that is used. */
export function copyEstimates(cluster: Cluster, uses: readonly CopyUse[]): readonly CopyEstimate[] {
  return [...groupBy(uses, ({ option }) => option.copy && copyTitle(cluster, option.copy))].flatMap(([title, same]) => {
    if (title === undefined) return [];
    const shown = same.filter(
      ({ members }, index) => index < maxApplicationLines || members[0]?.kind !== 'application',
    );
    const condition = same[0].option.method === 'backup' ? ', if the data is destroyed' : '';
    return {
      title: title + condition,
      lines: shown.map(describeCopyUse),
      assumed: describeCopyAssumptions(cluster, same),
    };
  });
}

/** Says what has to serve before some services are started from their copies; empty if nothing has to. */
export function describeStartOrder(cluster: Cluster, holders: readonly DataHolder[], way: Copy['kind']): string {
  const controllers = elementsIn([domainNeedOf(cluster)]);
  const needsOfHolder = (holder: DataHolder): string =>
    formatList(
      awaitedBy(cluster, [holder], way).flatMap((needed) => (controllers.includes(needed) ? [] : needed.name)),
    );
  return paragraph(
    controllers.length > 0 &&
      `A domain controller (${formatList(
        controllers.map(({ name }) => name),
        'or',
      )}) has to serve before anything else starts.`,
    ...[...groupBy(holders, needsOfHolder)].map(
      ([needs, same]) => needs && `Start ${formatList(same.map(({ name }) => name))} after ${needs}.`,
    ),
  );
}
