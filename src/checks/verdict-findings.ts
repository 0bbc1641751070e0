/** Runs the rules whose findings put a verdict in doubt. This reads all declarations, so it is not for each keystroke. */

import type { Finding, Severity } from '../language/declaration';
import type { Cluster } from '../model/cluster';
import { findingsOfRules, mayReportError } from './check';
import { ignoredDefaults } from './ignored-values';
import { scenarioAt } from './queries/syntax';
import type { Rule } from './rule';
import { shareNeeds } from './share-needs';
import { shownSeverityIn } from './suppressions';

export interface RatedFinding {
  /** It has the severity that its rule gives it. */
  readonly finding: Finding;
  /** The severity after the comments and the `rules` block of the design; undefined if these hide the finding. */
  readonly shownAs: Severity | undefined;
}

/** Returns the errors outside the scenarios, the ignored values, and the findings with some further codes. */
export function verdictFindings(cluster: Cluster, codes: readonly string[]): readonly RatedFinding[] {
  const design = { documents: [], bound: cluster.bound, cluster };
  const mayBeError = mayReportError(cluster);
  const isNeeded = (rule: Rule): boolean =>
    mayBeError(rule) || codes.includes(rule.code) || 'findsIgnoredValues' in rule;
  const found = [...findingsOfRules(design, isNeeded), ...ignoredDefaults(cluster), ...shareNeeds(cluster)];
  if (found.length === 0) return [];
  const shownSeverityOf = shownSeverityIn(design);
  return found
    .filter(({ place }) => scenarioAt(place) === undefined)
    .map((finding) => ({ finding, shownAs: shownSeverityOf(finding) }));
}
