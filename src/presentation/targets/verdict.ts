/** The verdict on the targets of a design, and what it assumes. */
import type { Fault } from '../../analysis/failures/faults';
import { formatFailed } from '../../analysis/failures/wording';
import { isMissed, type TargetStatus } from '../../analysis/recovery/option';
import { decidingFigure, inheritedMisses, missingFactsOf } from '../../analysis/targets/misses';
import type { TargetResult, TargetsVerdict } from '../../analysis/targets/targets';
import {
  targetsWithDoubts,
  verdictForTargets,
  targetsLead,
  verdictForDesign,
  type DesignAnswers,
} from '../../analysis/targets/verdict';
import { describeStatus, describeMissing, formatHolderCount, formatHolders } from '../../analysis/targets/wording';
import { testedInDesign } from '../../analysis/tolerance/verdict';
import type { AskedQuestion } from '../../analysis/verdict/evidence';
import type { Cluster } from '../../model/cluster';
import { copiesOf } from '../../model/copies';
import { formatDuration, formatRoundedUp } from '../../model/duration';
import type { VirtualMachine } from '../../model/elements';
import { formatMemory, bytesPerMb } from '../../model/memory';
import { hasTargets, reactionTimeOf, type TierHolder } from '../../model/tiers';
import { hasDevices } from '../../model/ties';
import type { Assumption } from '../../protocol/assumptions';
import { distinct, groupBy, present } from '../../util/arrays';
import { capitalised, formatList, formatSome, paragraph } from '../../util/text';
import { assumed, assumedOwners, designAssumptions, neededWithoutSite, shown } from '../assumptions';
import { fittingHeadline } from '../headline-length';
import { destinationName } from '../recovery/copies';
import { namesWithVerb } from '../recovery/instruction';
import { describeTested, formatAlternatives, type DesignVerdict, type DesignWords } from '../tolerance/design-verdict';

function holdersOf(results: readonly TargetResult[]): readonly TierHolder[] {
  return distinct(results.map(({ holder }) => holder));
}

/** Leaves out what is off by design (an endless RTO) and meets its targets, unless nothing else has a tier. */
export function resultsInService({ results }: TargetsVerdict): readonly TargetResult[] {
  const listed = new Set(
    results.filter(({ status, targets }) => status !== 'met' || targets.rto_ms < Infinity).map(({ holder }) => holder),
  );
  return listed.size > 0 ? results.filter(({ holder }) => listed.has(holder)) : results;
}

function decidingFaults(results: readonly TargetResult[]): readonly (Fault | undefined)[] {
  return distinct(results.map((result) => result[decidingFigure(result)].fault));
}

/** Returns the failures of one kind after each of which all results are as bad as they get; none if their worst differ. */
function faultsOfHeadline({ missesByFault }: TargetsVerdict, worst: readonly TargetResult[]): readonly Fault[] {
  const deciding = decidingFaults(worst);
  const isAsBad = (misses: ReadonlyMap<TierHolder, TargetStatus>): boolean =>
    worst.every(({ holder, status }) => misses.get(holder) === status);
  const alike = [...missesByFault].flatMap(([fault, misses]) =>
    fault.kind === deciding[0]?.kind && isAsBad(misses) ? fault : [],
  );
  return deciding.every((fault) => fault && alike.includes(fault)) ? alike : [];
}

function describeFailures(found: TargetsVerdict, worst: readonly TargetResult[]): string {
  const areDisasters = worst.every(({ scope }) => scope === 'disaster');
  const faults = faultsOfHeadline(found, worst);
  if (faults.length > 0) return `if ${formatAlternatives(faults, found.faults)} ${areDisasters ? 'is lost' : 'fails'}`;
  if (decidingFaults(worst).every((fault) => !fault)) return 'even without a failure';
  if (areDisasters) return 'in a disaster';
  return worst.every(({ scope }) => scope === 'component') ? 'if a component fails' : '';
}

/** The rows only show the worst failure of each. What is missed without any failure is missed after all of them. */
function describeFurtherMisses(found: TargetsVerdict, worst: readonly TargetResult[]): string {
  const shown = new Set([...decidingFaults(worst), ...faultsOfHeadline(found, worst)]);
  const further = distinct(found.missedAfter.filter((fault) => !shown.has(fault)).map(formatFailed));
  return further.length > 0 && !shown.has(undefined)
    ? `Targets are also missed if ${formatSome(further, 3, 'or')} fails.`
    : '';
}

/** A target that nobody wrote may be stricter than anyone needs. */
function describeInheritedTargets({ results }: TargetsVerdict): readonly string[] {
  const byTier = [...groupBy(results, ({ tier }) => tier)]
    .map(([{ name }, own]) => ({ name, targets: distinct(own.flatMap(inheritedMisses)).toSorted().toReversed() }))
    .filter(({ targets }) => targets.length > 0);
  return [...groupBy(byTier, ({ targets }) => targets.join()).values()].map((tiers) => {
    const [{ targets }] = tiers;
    const names = formatSome(tiers.map(({ name }) => name));
    const subject = tiers.length === 1 ? `Tier ${names} has` : `The tiers ${names} have`;
    const unstated = formatList(
      targets.map((target) => `disaster_${target}`),
      'or',
    );
    return `${subject} no ${unstated}, so a disaster is held to the same ${formatList(targets.map((target) => target.toUpperCase()))} as a failed node.`;
  });
}

function describeWithoutDisasterTargets({ results }: TargetsVerdict): string {
  const tiers = distinct(results.map(({ tier }) => tier)).filter((tier) => !hasTargets(tier, 'disaster'));
  const names = formatSome(tiers.map(({ name }) => name));
  return tiers.length > 0 ? `The targets of ${names} are made up, so disasters are not judged. Enter your own.` : '';
}

function describeNotCounted({ notCounted }: TargetsVerdict): string {
  const networks = notCounted.filter(({ kind }) => kind === 'network').map(({ name }) => name);
  const parts = [
    ...(notCounted.length > networks.length ? ['the loss of the building'] : []),
    ...(networks.length > 0 ? [`the cabling of ${formatSome(networks, 2)}`] : []),
  ];
  return parts.length > 0 ? `Not counted: ${parts.join(', and ')}.` : '';
}

function describeOutgrown({ requires }: TargetsVerdict): string {
  const format = (bytes = 0): string => formatMemory(bytes / bytesPerMb);
  const servers = [...requires.outgrown].map(
    ([{ name, values }, bytes]) => `${format(bytes)} of memory on ${name}, which has ${format(values.memory)}`,
  );
  return servers.length > 0 ? `With the planned growth, the replicas would need ${servers.join(', and ')}.` : '';
}

function describeGrowth({ growth, requires }: TargetsVerdict): string {
  // Replicas that do not fit add to the restores.
  if (!growth || (growth.late.length === 0 && requires.outgrown.size > 0)) return '';
  const effect = growth.late.length > 0 ? `be too late for ${formatHolders(growth.late)}` : 'still be in time';
  return `After ${growth.percent}% growth, the restores would ${effect}.`;
}

function describeReaction(cluster: Cluster): string {
  return `An administrator has done the manual steps within ${formatDuration(reactionTimeOf(cluster))} of the failure.`;
}

/** Lists what has to be bought or agreed for the figures to hold. */
export function describeRequirements(
  cluster: Cluster,
  { requires, assumesReactionTime }: TargetsVerdict,
): readonly string[] {
  const { hasReaction, cutOff_ms, repairs, copies, memory, keepingData } = requires;
  const reaction = paragraph(describeReaction(cluster), assumesReactionTime && 'That is the default of reaction_time.');
  return [
    ...(hasReaction ? [reaction] : []),
    ...(cutOff_ms > 0
      ? [
          `The lag of an asynchronous replica includes the ${formatRoundedUp(cutOff_ms)} for which its primary still writes after it is cut off.`,
        ]
      : []),
    ...[...groupBy(repairs, ([, ms]) => ms)].map(
      ([ms, same]) =>
        `${namesWithVerb(
          same.map(([{ name }]) => name),
          'is',
          'are',
        )} repaired or replaced within ${formatDuration(ms)}.`,
    ),
    ...[...keepingData].map(({ name }) => `${name} still has its data after a failure and its repair.`),
    ...[...copies].flatMap((copy) => {
      const speed = copy.kind === 'backup' ? copy.values.restore_speed : undefined;
      return speed
        ? `${copy.name} restores from ${destinationName(cluster, copy)} at ${speed < 1000 ? `${speed} Mbps` : `${speed / 1000} Gbps`}.`
        : [];
    }),
    ...[...memory].flatMap(([{ name }, bytes]) =>
      bytes > 0 ? `${name} has ${formatMemory(bytes / bytesPerMb)} of memory free for replicas.` : [],
    ),
  ];
}

function describeTargets(cluster: Cluster, simulated: TargetsVerdict): DesignWords {
  const found = targetsWithDoubts(cluster, simulated);
  const { status } = found;
  const results = resultsInService(found);
  const worst = results.filter((result) => result.status === status);
  const holders = holdersOf(worst);
  const missed = isMissed(status);
  const verb = describeStatus(status, holders.length);
  const ofDesign = describeStatus(missed ? 'missed' : status, 1);
  const failure = missed && describeFailures(found, worst);
  const [named, counted] = [formatHolders(holders), formatHolderCount(holders)];
  const [full, who] = [paragraph(named, verb, failure), holders.length > 3 ? counted : named];
  const label = capitalised(ofDesign);
  const [missing] = status === 'unknown' ? missingFactsOf(worst) : [];
  const others = results.filter((result) => result.status !== status);
  const unjudged = [...found.notJudged.map(({ holder }) => holder), ...found.withoutTarget];
  const hidesUnknown =
    missed && worst.some(({ downtime, dataLoss }) => [downtime.status, dataLoss.status].includes('unknown'));
  const areOthersMet = !hidesUnknown && others.length > 0 && others.every((result) => result.status === 'met');
  const unlessMissed = status === 'unknown' ? `${ofDesign} for ${who}` : ofDesign;
  return {
    headline: fittingHeadline(full, paragraph(counted, verb, failure), paragraph(counted, verb)),
    predicate: missed ? `does not meet its targets: ${paragraph(who, verb, failure)}` : unlessMissed,
    briefs: [[label, paragraph('for', named, failure)], [label, `for ${named}`], [label, `for ${counted}`], [label]],
    sentence: paragraph(
      ...describeInheritedTargets(found),
      missing && describeMissing(missing),
      describeFurtherMisses(found, worst),
      areOthersMet && 'All other targets are met.',
      describeGrowth(found),
      describeOutgrown(found),
      unjudged.length > 0 && `Without a tier, and not judged: ${formatHolders(unjudged)}.`,
      describeWithoutDisasterTargets(found),
      describeNotCounted(found),
    ),
    saidDoubts: status === 'unknown' ? ['not_tested'] : [],
  };
}

/** Returns the verdict on the targets alone. */
export function verdictOnTargets(
  cluster: Cluster,
  found: TargetsVerdict,
  questions: readonly AskedQuestion[] = [],
): DesignVerdict {
  return { ...verdictForTargets(cluster, found, questions), ...describeTargets(cluster, found) };
}

function describeDesign(cluster: Cluster, { failures, targets: found }: DesignAnswers): DesignWords {
  const tolerance = describeTested(cluster, testedInDesign(cluster, failures));
  if (!found) return tolerance;
  const targets = describeTargets(cluster, found);
  if (targetsLead(cluster, failures, found)) return targets;
  const [[label]] = targets.briefs;
  const areMet = targetsWithDoubts(cluster, found).status === 'met';
  const rest = `${areMet ? 'but' : 'and'} ${tolerance.predicate}`;
  return {
    ...tolerance,
    headline: fittingHeadline(`${label}, ${rest}`, tolerance.headline),
    predicate: `${targets.predicate}, ${rest}`,
    briefs: areMet ? [[label, 'but see below']] : targets.briefs,
  };
}

/** Returns the verdict on a whole design. One with tiers leads with its targets. */
export function leadingVerdict(cluster: Cluster, answers: DesignAnswers): DesignVerdict {
  return { ...verdictForDesign(cluster, answers), ...describeDesign(cluster, answers) };
}

function settable(text: string, attribute: string, kind: string, name: string): Assumption {
  return { ...assumed(text), advice: `Set ${attribute} in the ${kind}.`, fix: { action: 'goToText', kind, name } };
}

export function assumedBootTime({ kind, name, values }: VirtualMachine): Assumption {
  return settable(
    `A virtual machine without boot_time starts in ${formatDuration(values.boot_time)}.`,
    'boot_time',
    kind,
    name,
  );
}

/** Lists what the figures assume. */
export function assumptionsOfTargets(cluster: Cluster, found: TargetsVerdict): readonly Assumption[] {
  const reaction = settable(describeReaction(cluster), 'reaction_time', 'cluster', cluster.name);
  return [
    ...describeInheritedTargets(found).map(assumed),
    ...(found.assumesReactionTime ? [reaction] : []),
    ...assumptionsBesideRequirements(cluster, found),
  ];
}

/** The same without what `describeRequirements` says. */
export function assumptionsBesideRequirements(cluster: Cluster, found: TargetsVerdict): readonly Assumption[] {
  const { kinds, copies, withoutMemory } = found;
  const withTpm = cluster.virtualMachines.all.filter(
    (machine) =>
      machine.values.virtual_tpm === 'shared' &&
      copiesOf(cluster, machine).some(
        (copy) => copies.includes(copy) && (copy.kind === 'backup' || !hasDevices(machine)),
      ),
  );
  return [
    ...(copies.length > 0
      ? [
          assumed(
            `The last copy of ${formatList(copies.map(({ name }) => name))} succeeded. The time to send it is not counted, and adds to the data loss.`,
          ),
        ]
      : []),
    ...(withTpm.length > 0
      ? [assumed(`The certificates for the virtual TPM of ${formatHolders(withTpm)} are kept with the copies.`)].map(
          shown,
        )
      : []),
    ...present(found.withoutBootTime).map(assumedBootTime),
    ...withoutMemory.map(({ kind, name }) =>
      shown(settable(`${name} has enough memory for its replicas.`, 'memory', kind, name)),
    ),
    ...(kinds.disaster.includes('site') ? neededWithoutSite(cluster) : []),
    ...assumedOwners(cluster, 1),
    ...designAssumptions(cluster, distinct([...kinds.component, ...kinds.disaster]), 1, { tried: kinds.disaster }),
  ];
}
