/** The rule `scenario/failed-expectation`. Only the editor runs it: commands and reports have the results of the scenarios. */
import { blockingFindings } from '../../../checks/check';
import { analysisFinding, blocksScenario } from '../../../checks/codes';
import { shownSimulationFindings } from '../../../checks/suppressions';
import type { Finding } from '../../../language/declaration';
import type { Design } from '../../../model/design';
import { isKnownToFail } from '../../result/scenario';
import { runScenarioInSlices } from '../../scenarios';

const code = 'scenario/failed-expectation';

/** Runs the scenarios of a design, and reports each expectation that fails in one without errors. */
export function* failedExpectations(design: Design): Generator<unknown, readonly Finding[], undefined> {
  const { cluster } = design;
  if (!cluster.settings) return [];
  const found: Finding[] = [];
  let checked: readonly Finding[] | undefined;
  for (const scenario of cluster.scenarios.all) {
    const attempt = yield* runScenarioInSlices(cluster, scenario);
    const failed = 'run' in attempt ? attempt.run.verdicts.filter(({ passed }) => !passed) : [];
    if (failed.length === 0) continue;
    checked ??= blockingFindings(design);
    if (checked.some((finding) => blocksScenario(finding, scenario.name))) continue;
    for (const { place, detail } of failed) {
      const finding = analysisFinding(code, { place, message: `This expectation fails: ${detail}.` });
      found.push(isKnownToFail(place) ? { ...finding, severity: 'hint' } : finding);
    }
  }
  return shownSimulationFindings(design, found);
}

/** Returns the findings for a page that shows the results of scenarios itself. */
export function withoutFailedExpectations(findings: readonly Finding[]): readonly Finding[] {
  return findings.filter((finding) => finding.code !== code);
}
