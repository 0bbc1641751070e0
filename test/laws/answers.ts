/** The answers of the product about one design. Each is calculated when the first law asks for it. */
import { estimateAvailability } from '../../src/analysis/availability/availability';
import { possibleFaults } from '../../src/analysis/failures/faults';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { failureGridOf } from '../../src/analysis/grid/grid';
import { planMaintenance } from '../../src/analysis/maintenance/planner';
import type { TargetStatus } from '../../src/analysis/recovery/option';
import { reportedFailures } from '../../src/analysis/report/failures';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { checkTargets } from '../../src/analysis/targets/targets';
import { verifyRequired } from '../../src/analysis/tolerance/required';
import { verifyTolerance, type Verification } from '../../src/analysis/tolerance/verify';
import { checkDesign } from '../../src/checks/check';
import { blocksDesign } from '../../src/checks/codes';
import type { Cluster } from '../../src/model/cluster';
import type { Design } from '../../src/model/design';
import { faultKinds, type FaultKind } from '../../src/model/kinds';
import { maintenanceSettingsOf } from '../../src/model/maintenance';
import { clusterReport } from '../../src/presentation/report/content';
import type { Run } from '../../src/run/trace';
import { lazy } from '../../src/util/memoize';
import { runToEnd } from '../../src/util/slices';
import { Oracle } from '../analysis/oracle';
import { designOf } from '../support/design';
import { answersOf } from '../support/questions';
import { verdictsOn } from '../support/single-failures';

/** The product only shares the runs of single faults. The laws also ask for the same pairs. */
function sharingAllRuns(simulator: FailureSimulator): FailureSimulator {
  const run = simulator.run.bind(simulator);
  const runs = new Map<string, Run>();
  simulator.run = (actions, events) => {
    const key = [...actions.map(({ time_ms, text }) => `${time_ms} ${text}`), events].join();
    const known = runs.get(key) ?? run(actions, events);
    runs.set(key, known);
    return known;
  };
  return simulator;
}

export class Answers {
  readonly design: Design;
  readonly cluster: Cluster;
  readonly #verifications = new Map<string, Verification>();

  constructor(readonly text: string) {
    this.design = designOf(text);
    this.cluster = this.design.cluster;
  }

  readonly findings = lazy(() => checkDesign(this.design));
  readonly errors = lazy(() => this.findings().flatMap(({ code, severity }) => (severity === 'error' ? code : [])));
  readonly canSimulate = lazy(() => !this.findings().some(blocksDesign));
  readonly simulator = lazy(() => sharingAllRuns(new FailureSimulator(this.cluster)));
  readonly oracle = lazy(() => new Oracle(this.cluster));
  readonly faults = lazy(() => possibleFaults(this.cluster, faultKinds));
  readonly singleFailures = lazy(() => verdictsOn(this.simulator()));
  readonly simulatedFindings = lazy(() => runToEnd(simulationFindings(this.design, this.findings())));
  readonly required = lazy(() =>
    runToEnd(verifyRequired(this.simulator(), { failures: undefined, kinds: undefined, ordered: false })),
  );
  readonly targets = lazy(() => runToEnd(checkTargets(this.simulator())));
  readonly grid = lazy(() => runToEnd(failureGridOf(this.cluster, { includesPatchNight: true })));
  readonly reportedFailures = lazy(() => runToEnd(reportedFailures(this.simulator())));
  readonly report = lazy(() => clusterReport({ design: this.design, failures: this.reportedFailures() }));
  readonly maintenance = lazy(() => runToEnd(planMaintenance(this.cluster, maintenanceSettingsOf(this.cluster))));
  readonly availability = lazy(() => runToEnd(estimateAvailability(this.simulator(), faultKinds)));
  readonly questions = lazy(() => answersOf(this.cluster));

  verify(kinds: readonly FaultKind[], failures = 1, ordered = false): Verification {
    const key = [kinds, failures, ordered].join();
    const known =
      this.#verifications.get(key) ?? runToEnd(verifyTolerance(this.simulator(), { failures, kinds, ordered }));
    this.#verifications.set(key, known);
    return known;
  }

  /** Returns the targets with a status, as `Shop disaster`. */
  targetsWith(wanted: TargetStatus): readonly string[] {
    return this.targets().results.flatMap(({ holder, scope, status }) =>
      status === wanted ? `${holder.name} ${scope}` : [],
    );
  }
}
