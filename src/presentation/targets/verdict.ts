/** The verdict on the targets of a design, and what it assumes. */
import { decidingFigure, missingFactsOf } from '../../analysis/targets/misses';
import type { TargetResult, TargetsVerdict } from '../../analysis/targets/targets';
import { describeFailure, describeMissing, formatHolderCount, formatHolders } from '../../analysis/targets/wording';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import { reactionTimeOf, type TierHolder } from '../../model/tiers';
import type { Assumption } from '../../protocol/assumptions';
import { distinct } from '../../util/arrays';
import { formatList, formatSome, paragraph } from '../../util/text';
import { assumed, designAssumptions } from '../assumptions';
import { fittingHeadline } from '../headline-length';
import type { DesignVerdict } from '../tolerance/design-verdict';

const marks = { unrecoverable: 'red', missed: 'red', unknown: 'amber', met: 'green' } as const;

/** What each status says of one holder, of several, and in a narrow row. */
const wordings = {
  unrecoverable: ['cannot be recovered', 'cannot be recovered', 'Misses its targets'],
  missed: ['misses its targets', 'miss their targets', 'Misses its targets'],
  unknown: ['may miss its targets', 'may miss their targets', 'May miss its targets'],
  met: ['meets its targets', 'meet their targets', 'Meets its targets'],
} as const;

function holdersOf(results: readonly TargetResult[]): readonly TierHolder[] {
  return distinct(results.map(({ holder }) => holder));
}

/** Names the failure only if it is the worst for all of them. */
function describeFailures(results: readonly TargetResult[]): string {
  const [only, other] = distinct(
    results.map((result) => describeFailure(result[decidingFigure(result)], result.scope)),
  );
  if (other === undefined) return only ?? '';
  if (results.every(({ scope }) => scope === 'disaster')) return 'in a disaster';
  return results.every(({ scope }) => scope === 'component') ? 'if a component fails' : '';
}

function describeNotCounted({ notCounted }: TargetsVerdict): string {
  const networks = notCounted.filter(({ kind }) => kind === 'network').map(({ name }) => name);
  const parts = [
    ...(notCounted.length > networks.length ? ['the loss of the building'] : []),
    ...(networks.length > 0 ? [`the cabling of ${formatSome(networks, 2)}`] : []),
  ];
  return parts.length > 0 ? `Not counted: ${parts.join(', and ')}.` : '';
}

/** Returns the verdict on the targets alone. `errors`: what `describeErrors` says of the design. */
export function verdictOnTargets(found: TargetsVerdict, errors: readonly string[] = []): DesignVerdict {
  const { status, results } = found;
  const worst = results.filter((result) => result.status === status);
  const holders = holdersOf(worst);
  const [mark, [singular, plural, label]] = [marks[status], wordings[status]];
  const verb = holders.length === 1 ? singular : plural;
  const failure = mark === 'red' && describeFailures(worst);
  const [named, counted] = [formatHolders(holders), formatHolderCount(holders)];
  const full = paragraph(named, verb, failure);
  const [missing] = status === 'unknown' ? missingFactsOf(worst) : [];
  const others = results.filter((result) => result.status !== status);
  const areOthersMet = others.length > 0 && others.every((result) => result.status === 'met');
  return {
    mark: mark === 'green' && errors.length > 0 ? 'amber' : mark,
    headline: fittingHeadline(full, paragraph(counted, verb, failure), paragraph(counted, verb)),
    predicate: mark === 'red' ? `does not meet its targets: ${full}` : `${singular} for ${named}`,
    brief: [label, paragraph(named, failure)],
    sentence: paragraph(
      ...errors,
      missing && describeMissing(missing),
      areOthersMet && 'All other targets are met.',
      describeNotCounted(found),
    ),
  };
}

/** Lists what the figures assume. */
export function assumptionsOfTargets(cluster: Cluster, found: TargetsVerdict): readonly Assumption[] {
  const { kinds, copies, withoutMemory, assumesReactionTime } = found;
  const settable = (text: string, attribute: string, kind: string, name: string): Assumption => ({
    ...assumed(text),
    advice: `Set ${attribute} in the ${kind}.`,
    fix: { action: 'goToText', kind, name },
  });
  const reaction = `An administrator acts ${formatDuration(reactionTimeOf(cluster))} after a failure.`;
  return [
    ...(assumesReactionTime ? [settable(reaction, 'reaction_time', 'cluster', cluster.name)] : []),
    ...(copies.length > 0
      ? [assumed(`The last copy of ${formatList(copies.map(({ name }) => name))} succeeded.`)]
      : []),
    ...withoutMemory.map(({ kind, name }) =>
      settable(`${name} has enough memory for its replicas.`, 'memory', kind, name),
    ),
    ...designAssumptions(cluster, distinct([...kinds.component, ...kinds.disaster])),
  ];
}
