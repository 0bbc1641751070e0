/** Creates the report of a design: runs its simulations, and writes it as HTML or Markdown. Its runbook is also written alone. */
import { findAlternatives } from '../../analysis/capacity/alternatives';
import { answerSizing, withNodes } from '../../analysis/capacity/answers';
import { FailureSimulator } from '../../analysis/failures/simulator';
import type { Progress } from '../../analysis/progress';
import { simulationFindings } from '../../analysis/rules/rules';
import { withLaterFindings } from '../../checks/suppressions';
import { reportedFailures, type ReportedFailures } from '../../analysis/tolerance/report';
import { listSingleFaults } from '../../analysis/tolerance/single-faults';
import type { ViewName } from '../../diagram/diagram';
import { drawDiagram } from '../../diagram/draw';
import { imageOf } from '../../diagram/paint/paint';
import { diagnosticsOf, type FileDiagnostics } from '../../interchange/diagnostics';
import { isSamePlace, type Finding } from '../../language/declaration';
import { hasAdapters } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { faultKinds } from '../../model/kinds';
import type { ReportFormat } from '../../protocol/result';
import type { LayoutEngine } from '../../diagram/layout/engine';
import { listAlternatives } from '../capacity/alternatives';
import type { ReportedSizing } from '../capacity/report';
import { distinct } from '../../util/arrays';
import { describeAssumption, designAssumptions } from '../assumptions';
import { sourceAtStart } from '../diagram-source';
import { clusterReport } from './content';
import { reportSection, type ReportSection } from './document';
import { htmlReport, markdownReport, markdownSection } from './render';
import { runbookSection } from './runbook';
import { reportedScenarios, type ReportedScenario } from './scenarios';

/** The data of a report. `origin`: name of the program and date. */
interface ReportSource {
  readonly cluster: Cluster;
  readonly failures: ReportedFailures;
  /** Undefined if the design has no services. */
  readonly sizing: ReportedSizing | undefined;
  readonly scenarios: readonly ReportedScenario[];
  readonly runbook: ReportSection;
  readonly files: readonly FileDiagnostics[];
  readonly origin: string;
}

function* sizeForReport(design: Design, growth: number | undefined): Generator<Progress, ReportedSizing, undefined> {
  const sizing = yield* answerSizing(design, { growth });
  return {
    ...sizing,
    alternatives: listAlternatives(yield* findAlternatives(withNodes(design).cluster, { growth }), []),
  };
}

/**
 * Simulates the failures and scenarios of a design, and adds the findings that require simulations to `found`, which can contain them already. `hidden`: codes of
 * rules that the user has turned off. `growth`: per cent, for the nodes that are needed.
 */
export function* simulateForReport(
  design: Design,
  found: readonly Finding[],
  hidden: ReadonlySet<string> = new Set(),
  growth?: number,
): Generator<Progress, Omit<ReportSource, 'origin'>, undefined> {
  const { cluster, documents } = design;
  const simulator = new FailureSimulator(cluster);
  const failures = yield* reportedFailures(simulator);
  const runbook = yield* runbookSection(simulator, failures);
  const sizing = simulator.services.length > 0 ? yield* sizeForReport(design, growth) : undefined;
  const scenarios = yield* reportedScenarios(cluster);
  const simulated = yield* simulationFindings(design, found);
  const isKnown = ({ code, place }: Finding): boolean =>
    hidden.has(code) || found.some((one) => one.code === code && isSamePlace(one.place, place));
  const further = simulated.filter((finding) => !isKnown(finding));
  return {
    cluster,
    failures,
    sizing,
    scenarios,
    runbook,
    files: diagnosticsOf(documents, withLaterFindings(found, further)),
  };
}

/** Width of the diagrams on the page, in px. */
const diagramWidth = 860;

/** Creates the report of a design. */
export async function writeReport(
  { cluster, failures, sizing, scenarios, runbook, files, origin }: ReportSource,
  format: ReportFormat,
  layout: LayoutEngine,
): Promise<string> {
  const diagnostics = files.flatMap((file) => file.diagnostics);
  const report = clusterReport(cluster, failures, diagnostics, sizing, scenarios, runbook);
  if (format === 'markdown') return markdownReport(report, origin);
  const source = sourceAtStart(cluster);
  const views: readonly ViewName[] = hasAdapters(cluster) ? ['overview', 'network'] : ['overview'];
  const images = views.map(async (view) => imageOf(await drawDiagram(source, { view, width: diagramWidth }, layout)));
  return htmlReport(report, await Promise.all(images), origin);
}

/** Simulates the single failures of a design, and writes its runbook as Markdown. */
export function* writeRunbook(cluster: Cluster, origin: string): Generator<Progress, string, undefined> {
  const simulator = new FailureSimulator(cluster);
  const failures = yield* listSingleFaults(simulator, faultKinds);
  const runbook = yield* runbookSection(simulator, failures);
  // The runbook has both outcomes of a link, and assumes neither.
  const kinds = distinct(failures.results.map(({ fault }) => fault.kind)).filter((kind) => kind !== 'link');
  const list = designAssumptions(cluster, kinds).map(describeAssumption);
  const sections = [...(runbook.sections ?? []), ...(list.length > 0 ? [reportSection('Assumptions', { list })] : [])];
  const title = `${cluster.name}: runbook for Windows Server ${cluster.version}`;
  return markdownSection({ ...runbook, title, sections }, origin);
}
