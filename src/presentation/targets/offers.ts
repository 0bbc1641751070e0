/** What the page *Targets* offers to write into a design: the first tiers, missing facts, and remedies. */
import type { MissingFact } from '../../analysis/recovery/option';
import { figureNames, largestOf, missingFactsOf } from '../../analysis/targets/misses';
import type { TargetRemedy } from '../../analysis/targets/remedies';
import type { TargetsVerdict } from '../../analysis/targets/targets';
import { describeFigure } from '../../analysis/targets/wording';
import { possibleHolders, tierAttributes } from '../../checks/edits/first-tiers';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import { subjectKey } from '../../run/trace';
import type { FactField, TargetOffer, TargetsAnswer } from '../../protocol/targets';
import { groupBy } from '../../util/arrays';
import { paragraph } from '../../util/text';

const usualTiers = [
  { name: 'Gold', texts: ['15 min', '0 s', '4 h', '15 min'] },
  { name: 'Silver', texts: ['1 h', '0 s', '1 d', '4 h'] },
  { name: 'Rest', texts: ['4 h', '0 s', '5 d', '1 d'] },
];

const maxChoices = 300;

/** Returns the page for a design in which nothing has a tier. */
export function firstTiersView(cluster: Cluster): TargetsAnswer {
  const holders = possibleHolders(cluster).slice(0, maxChoices);
  const empty = { part: 'targets', sections: [], assumptions: [], fields: [] } as const;
  if (holders.length === 0)
    return {
      ...empty,
      verdict: { state: 'offline', title: 'Nothing to recover', detail: 'The design runs no virtual machine or role.' },
    };
  const declared = cluster.tiers.all.map(({ name, values }) => ({
    name,
    texts: tierAttributes
      .map((attribute) => values[attribute])
      .map((ms) => (ms === undefined ? '' : formatDuration(ms))),
  }));
  const tiers = declared.length > 0 ? declared : usualTiers;
  const [application] = cluster.applications.all;
  const holderAt = (index: number): string =>
    index === tiers.length - 1 ? 'others' : index === 0 && application ? subjectKey(application) : '';
  return {
    ...empty,
    verdict: {
      state: '',
      title: 'How soon must each role be back?',
      detail: 'RTO is the longest downtime, RPO the most data that may be lost.',
    },
    firstTiers: {
      tiers: tiers.map(({ name, texts }, index) => ({ name, texts: [...texts, holderAt(index)] })),
      holders: [
        { value: '', label: 'nothing' },
        { value: 'others', label: 'all others' },
        ...holders.map((holder) => ({
          value: subjectKey(holder),
          label:
            holder.kind !== 'application' && cluster.applications.get(holder.key)
              ? `${holder.name} (role)`
              : holder.name,
        })),
      ],
    },
  };
}

const questions = {
  lag: [(name: string) => `Replicas on ${name} are behind by up to`, '5 min'],
  restore_speed: [(name: string) => `${name} restores at`, '1 Gbps or 200 MB/s'],
  size: [(name: string) => `Size of ${name}`, '100 GB'],
  site: [(name: string) => `${name} is in the site`, ''],
  mttr: [(name: string) => `${name} is repaired or replaced within`, '8 h'],
} as const;

type AttributeFact = Extract<MissingFact, { readonly kind: keyof typeof questions }>;

/** Returns the missing attributes by the labels of their fields. Elements with one name share a field. */
export function factsByLabel({
  results,
}: TargetsVerdict): ReadonlyMap<string, readonly [AttributeFact, ...AttributeFact[]]> {
  const facts = missingFactsOf(results).filter((fact): fact is AttributeFact => fact.kind in questions);
  return groupBy(facts, ({ kind, element }) => questions[kind][0](element.name));
}

/** Further fields appear once these are filled in. */
const maxFields = 3;

export function factFields({ sites }: Cluster, found: TargetsVerdict): readonly FactField[] {
  return [...factsByLabel(found)].slice(0, maxFields).map(([label, [{ kind }]]) => ({
    label,
    example: `for example ${questions[kind][1] || (sites.all.at(-1)?.name ?? '')}`,
  }));
}

const prices = {
  none: 'That costs nothing.',
  setting: 'That changes a setting.',
  fix: 'That corrects a finding.',
  hardware: 'That needs more hardware.',
  smaller_guest: 'The guest has less memory then.',
} as const;

export function offerOf({ remedy: { title, price, cost }, results, effect }: TargetRemedy): TargetOffer {
  const known = figureNames.flatMap((figure) => {
    if (figure === 'downtime' && results.every(({ targets }) => targets.rto_ms === Infinity)) return [];
    const largest = largestOf(results, figure);
    return largest[figure].option[figure].missing ? [] : describeFigure(largest, figure);
  });
  const figures = known.length > 0 && `Then${results.length > 1 ? ', at worst, each' : ' it'} ${known.join(' and ')}.`;
  const missed = results.filter(({ status }) => status !== 'met').length;
  const remarks = {
    meets: '',
    may_meet: 'This page will ask for the missing facts.',
    helps:
      missed < results.length
        ? `It is enough for ${results.length - missed} of ${results.length}.`
        : 'A target is still missed.',
    relaxes: '',
  };
  return { title, text: paragraph(effect !== 'relaxes' && figures, price ?? prices[cost], remarks[effect]), effect };
}
