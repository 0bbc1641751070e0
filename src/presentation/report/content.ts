/** The report of a design: its first page and its chapters. What does not apply is left out. */
import { smallestPurchase } from '../../analysis/capacity/sizing';
import type { QuestionedSizing } from '../../analysis/questions/capacity';
import type { OpenQuestion } from '../../analysis/questions/question';
import type { ReportedFailures } from '../../analysis/report/failures';
import type { Diagnostic } from '../../interchange/diagnostics';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { ListedQuestion } from '../../protocol/questions';
import { present } from '../../util/arrays';
import { countOf, formatList, paragraph } from '../../util/text';
import { alternativesSections } from '../capacity/alternatives';
import { sizingSections } from '../capacity/report';
import { describeQuestion, firstQuestions } from '../questions/verdict';
import { questionViews } from '../questions/view';
import { firstLines } from '../stated-verdict';
import { factQuestions } from '../targets/offers';
import { leadingVerdict } from '../targets/verdict';
import { namedVerdict } from '../tolerance/design-verdict';
import { failureSections, failureTimesSection } from '../tolerance/report';
import { acceptanceLead, acceptanceSections } from './acceptance';
import { appendixSections, reportAssumptions } from './appendix';
import { describeAssumed, isReleaseAssumed, markAssumed } from './assumed';
import { designSections } from './design';
import { reportSection, type ReportDocument, type ReportSection } from './document';
import { orderSections, type SizingWithGain } from './order';
import { describeSitesLimit, type ReportedPlans } from './plans';
import { noRecovery, recoverySections, type ReportedRecovery } from './recovery';
import { describeFailedScenarios, scenarioSections, type ReportedScenario } from './scenarios';
import { describeDesign, describeNotCovered } from './summary';
import { missedTargetsSection, recoveryTimesSection } from './targets';

/** The answers that a report arranges. */
export interface ReportSource {
  readonly design: Design;
  readonly failures: ReportedFailures;
  /** Why a requirement is missed. */
  readonly cause?: string;
  readonly diagnostics?: readonly Diagnostic[];
  readonly questions?: readonly OpenQuestion[];
  readonly sizing?: (SizingWithGain & QuestionedSizing) | undefined;
  readonly plans?: ReportedPlans | undefined;
  readonly scenarios?: readonly ReportedScenario[];
  readonly recovery?: ReportedRecovery | undefined;
  readonly date?: string;
}

/** The first page and the chapter *Failures* say what these rules find. */
const rulesInChapters = ['design/single-point-of-failure', 'design/target-not-met'];

function findingsOf({ diagnostics = [] }: ReportSource): readonly Diagnostic[] {
  return diagnostics.filter(({ code }) => !rulesInChapters.includes(code));
}

/** These only repeat a red verdict, so the first page does not count them. */
const rulesInVerdict = ['capacity/not-tolerant', 'design/not-tolerant', 'quorum/not-tolerant'];

function describeProblems(diagnostics: readonly Diagnostic[]): readonly string[] {
  const counts = (['error', 'warning'] as const).flatMap((kind) => {
    const count = diagnostics.filter(({ severity }) => severity === kind).length;
    return count > 0 ? countOf(count, kind) : [];
  });
  return counts.length > 0 ? [`The design has ${formatList(counts)}.`] : [];
}

function hasContent({ lead, grid, tables, list, diagram }: ReportSection): boolean {
  return (
    lead !== '' || (grid ?? diagram) !== undefined || list.length > 0 || tables.some(({ rows }) => rows.length > 0)
  );
}

function chapter(title: string, all: readonly ReportSection[], lead = ''): readonly ReportSection[] {
  const sections = all.filter(hasContent);
  return sections.length > 0 ? [reportSection(title, { lead, sections })] : [];
}

function chaptersOf(source: ReportSource, parts: ReportSection): readonly ReportSection[] {
  const { design, failures, sizing, plans, scenarios = [], recovery = noRecovery } = source;
  const { cluster } = design;
  const hasNodes = cluster.nodes.all.length > 0;
  const limit = describeSitesLimit(cluster);
  return [
    ...chapter('Design', designSections(cluster, failures), 'This chapter shows the design before any growth.'),
    ...chapter('Failures', [
      ...(hasNodes ? failureSections(design, failures, recovery) : []),
      ...present(failures.targets && missedTargetsSection(cluster, failures.targets)),
      ...present(plans?.downtime),
      ...scenarioSections(scenarios),
    ]),
    ...chapter('Sizing', [
      ...(limit
        ? [reportSection('What is needed', { lead: `${limit} See the page Capacity in HA Cluster Designer.` })]
        : []),
      ...sizingSections(cluster, sizing),
      parts,
      reportSection('Open questions', { list: questionViews(cluster, sizing?.questions ?? []).map(describeQuestion) }),
      ...alternativesSections(sizing?.alternatives ?? [], sizing?.options ?? []),
    ]),
    ...chapter('Operation', [
      ...present(plans?.updates),
      ...(limit ? [reportSection('Order of recovery', { lead: `${limit} See the runbook.` })] : []),
      ...recoverySections(cluster, recovery),
    ]),
    ...chapter(
      'Acceptance tests',
      [...present(plans?.moves), ...acceptanceSections(cluster, failures, recovery, scenarios)],
      acceptanceLead,
    ),
    ...chapter('Appendix', appendixSections(design, failures, findingsOf(source))),
  ];
}

function firstPageQuestions({
  design: { cluster },
  failures,
  questions = [],
  sizing,
}: ReportSource): readonly ListedQuestion[] {
  return [
    ...questionViews(cluster, [...questions, ...(sizing?.questions ?? [])]),
    ...factQuestions(cluster, failures.targets),
  ];
}

function confirmSection(cluster: Cluster, questions: readonly ListedQuestion[]): ReportSection {
  const assumed = describeAssumed(cluster);
  const list = [...firstQuestions(questions).map(describeQuestion), assumed].filter(Boolean);
  return reportSection('Please confirm', questions.length > 0 ? { list } : { lead: assumed });
}

/** Returns the report of a design. */
export function clusterReport(source: ReportSource): ReportDocument {
  const { design, failures, sizing, scenarios = [], recovery = noRecovery, cause = '', date = '' } = source;
  const { cluster } = design;
  const { customer = '', author = '', description = '' } = cluster.settings?.values ?? {};
  const facts = Object.entries({ Customer: customer, Author: author, Date: date }).filter(([, text]) => text !== '');
  const { targets } = failures;
  const questions = firstPageQuestions(source);
  const verdict = namedVerdict(cluster.name, leadingVerdict(cluster, { failures, targets, questions, scenarios }));
  const { headline, ofDoubt } = firstLines(verdict);
  const isRed = verdict.mark === 'red';
  const problems = describeProblems(findingsOf(source).filter(({ code }) => !isRed || !rulesInVerdict.includes(code)));
  const shown = reportAssumptions(cluster, failures).filter(({ isShown }) => isShown);
  const order = orderSections(cluster, sizing, targets, recovery);
  const firstPage = [
    targets ? recoveryTimesSection(cluster, targets) : failureTimesSection(failures),
    ...order.firstPage,
    reportSection('What the verdict relies on', { lead: paragraph(...shown.map(({ text }) => text)) }),
    reportSection('Not covered', {
      lead: describeNotCovered(cluster, failures, recovery, sizing && smallestPurchase(sizing)),
    }),
    reportSection('To correct', {
      lead: paragraph(...problems, problems.length > 0 && 'See Findings in the appendix.'),
    }),
    confirmSection(cluster, questions),
  ];
  return {
    kind: 'failover cluster report',
    name: cluster.name,
    subtitle: markAssumed(`Windows Server ${cluster.version}`, isReleaseAssumed(cluster)),
    mark: verdict.mark,
    verdict: [headline, ...describeFailedScenarios(scenarios)].join('. '),
    sentences: [paragraph(ofDoubt, isRed && cause, describeDesign(cluster, failures))],
    cover: { description, facts, sections: firstPage.filter(hasContent) },
    sections: chaptersOf(source, order.parts),
  };
}
