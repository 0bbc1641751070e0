/** Findings that say the same about several elements, as one finding with one fix. */

import type { Finding } from '../language/declaration';
import type { Cluster } from '../model/cluster';
import { distinct, groupBy } from '../util/arrays';
import { keepAllApartFix } from './edits/keep-apart';
import { formatSomeNames } from './phrases';
import { choicesIn, setOfChoice } from './queries/redundancy';
import { lacksAntiAffinityClass } from './rules/application/alternatives-together';

export interface MergedFinding extends Finding {
  readonly parts: readonly Finding[];
}

/** Merges the findings about alternatives that lack an anti-affinity class; undefined if there are fewer than two. */
export function mergedAntiAffinityFinding(cluster: Cluster, findings: readonly Finding[]): MergedFinding | undefined {
  const parts = findings.filter(lacksAntiAffinityClass);
  const [first, second] = parts;
  if (!first || !second) return undefined;
  const byDeclaration = groupBy(parts, ({ place }) => place.declaration);
  const reported = cluster.applications.all.flatMap((application) =>
    choicesIn(application.values.needs).flatMap((choice, index) => {
      const { declaration, span } = choice.place;
      const isReported = byDeclaration
        .get(declaration)
        ?.some(({ place }) => place.span.start === span.start && place.span.end === span.end);
      return isReported ? { application, set: setOfChoice(cluster, application, choice, index) } : [];
    }),
  );
  const names = formatSomeNames(distinct(reported.map(({ application }) => application)));
  const sets = reported.map(({ set }) => set);
  return {
    ...first,
    message: `Nothing keeps the alternatives of ${names} on different nodes, so they can fail together.`,
    detail: 'Give each set of alternatives its own anti-affinity class.',
    fixes: [keepAllApartFix(cluster, sets)],
    parts,
  };
}
