/** The report of a design. Its first page answers what it survives, what to buy, and what is weak. What does not apply is left out. */
import { exemptServices } from '../../analysis/failures/services';
import { describeServices, formatServiceNames } from '../../analysis/failures/wording';
import type { ReportedFailures } from '../../analysis/tolerance/report';
import type { Diagnostic } from '../../interchange/diagnostics';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { present } from '../../util/arrays';
import { countOf, formatList, paragraph } from '../../util/text';
import { alternativesSections } from '../capacity/alternatives';
import { capacitySection, sizingSections, sizingSentences, type ReportedSizing } from '../capacity/report';
import { targetsSection } from '../targets/report';
import { leadingVerdict, verdictOnTargets } from '../targets/verdict';
import {
  describeFailures,
  describeSinglePoints,
  longestFailoverSections,
  singlePointsSections,
  testsSection,
} from '../tolerance/report';
import { verdictOnFailures } from '../tolerance/single-faults';
import { acceptanceLead, acceptanceSections } from './acceptance';
import { appendixSections } from './appendix';
import { describeAssumed, isReleaseAssumed, markAssumed } from './assumed';
import { designSections } from './design';
import { maxNames, reportSection, type ReportAnswer, type ReportDocument, type ReportSection } from './document';
import { describeSitesLimit, type ReportedPlans } from './plans';
import { requirementSections } from './requirements';
import { describeFailedScenarios, scenarioSections, type ReportedScenario } from './scenarios';

/** The answers that a report arranges. */
export interface ReportSource {
  readonly design: Design;
  readonly failures: ReportedFailures;
  readonly diagnostics?: readonly Diagnostic[];
  readonly sizing?: ReportedSizing | undefined;
  readonly plans?: ReportedPlans | undefined;
  readonly scenarios?: readonly ReportedScenario[];
  readonly runbook?: ReportSection;
  readonly date?: string;
}

function describeStart({ nodes }: Cluster, { delayedMachines }: ReportedFailures): readonly string[] {
  const paused = nodes.all.filter(({ values }) => values.state === 'paused').map(({ name }) => name);
  const [node, them] = delayedMachines.length === 1 ? ['its node', 'it'] : ['their nodes', 'them'];
  const [is, takes, it] = paused.length === 1 ? ['is', 'takes', 'it is'] : ['are', 'take', 'they are'];
  return [
    ...(delayedMachines.length > 0
      ? [
          `${formatServiceNames(delayedMachines, maxNames)} cannot start at once on ${node} in the design; the cluster starts ${them} later.`,
        ]
      : []),
    ...(paused.length > 0
      ? [`${formatList(paused)} ${is} paused and ${takes} no virtual machines until ${it} resumed.`]
      : []),
  ];
}

function describeProblems(diagnostics: readonly Diagnostic[]): readonly string[] {
  const counts = (['error', 'warning'] as const).flatMap((kind) => {
    const count = diagnostics.filter(({ severity }) => severity === kind).length;
    return count > 0 ? countOf(count, kind) : [];
  });
  return counts.length > 0 ? [`The design has ${formatList(counts)}.`] : [];
}

function hasContent({ lead, tables, list, diagram }: ReportSection): boolean {
  return lead !== '' || diagram !== undefined || list.length > 0 || tables.some(({ rows }) => rows.length > 0);
}

function chapter(title: string, all: readonly ReportSection[], lead = ''): readonly ReportSection[] {
  const sections = all.filter(hasContent);
  return sections.length > 0 ? [reportSection(title, { lead, sections })] : [];
}

function chaptersOf(source: ReportSource): readonly ReportSection[] {
  const { design, failures, diagnostics = [], sizing, plans, scenarios = [], runbook } = source;
  const { cluster } = design;
  const hasNodes = cluster.nodes.all.length > 0;
  const limit = describeSitesLimit(cluster);
  return [
    ...chapter('Requirements', [
      ...requirementSections(cluster),
      ...(failures.targets ? [targetsSection(cluster, failures.targets)] : []),
    ]),
    ...chapter('Design', designSections(cluster, failures)),
    ...chapter('Failures', [
      ...(hasNodes ? [testsSection(cluster, failures)] : []),
      ...singlePointsSections(design, failures),
      ...longestFailoverSections(failures),
      ...present(plans?.downtime),
      ...scenarioSections(scenarios),
    ]),
    ...chapter('Sizing', [
      ...(limit
        ? [reportSection('What is needed', { lead: `${limit} See the page Capacity in HA Cluster Designer.` })]
        : []),
      ...sizingSections(cluster, sizing),
      ...alternativesSections(sizing?.alternatives ?? []),
      ...(failures.hosts.size > 0 ? [capacitySection(cluster, failures)] : []),
    ]),
    ...chapter('Operation', [...present(plans?.updates), ...(hasNodes ? present(runbook) : [])]),
    ...chapter(
      'Acceptance tests',
      [...present(plans?.moves), ...acceptanceSections(cluster, failures, scenarios)],
      acceptanceLead,
    ),
    ...chapter('Appendix', appendixSections(design, failures, diagnostics)),
  ];
}

/** Returns the report of a design. */
export function clusterReport(source: ReportSource): ReportDocument {
  const { design, failures, diagnostics = [], sizing, scenarios = [], date = '' } = source;
  const { cluster } = design;
  const { customer = '', author = '', description = '' } = cluster.settings?.values ?? {};
  const facts = Object.entries({ Customer: customer, Author: author, Date: date }).filter(([, text]) => text !== '');
  const { targets } = failures;
  const errors = describeProblems(diagnostics.filter(({ severity }) => severity === 'error'));
  const { mark, predicate } = leadingVerdict(cluster, failures, targets, errors);
  const failedScenarios = describeFailedScenarios(scenarios);
  const isDoubtful = mark === 'none' || (mark === 'green' && failedScenarios.length > 0);
  const hasNodes = cluster.nodes.all.length > 0;
  const exempt = exemptServices(cluster);
  const unprotected = exempt.length > 0 && `${describeServices('unprotected', exempt, maxNames)}.`;
  const answers: readonly ReportAnswer[] = [
    ['What it survives', targets ? `${cluster.name} ${verdictOnFailures(cluster, failures).predicate}.` : ''],
    [
      'Failover today',
      hasNodes
        ? paragraph(...describeFailures(cluster, failures), unprotected, ...describeStart(cluster, failures))
        : '',
    ],
    ['What to buy', paragraph(...sizingSentences(cluster, sizing))],
    ['Single points of failure', describeSinglePoints(cluster, failures)],
    ['To correct', paragraph(...describeProblems(diagnostics), ...failedScenarios)],
    ['Assumed', describeAssumed(cluster)],
  ];
  return {
    kind: 'failover cluster report',
    name: cluster.name,
    subtitle: `${markAssumed(`Windows Server ${cluster.version}`, isReleaseAssumed(cluster))}, ${countOf(cluster.nodes.all.length, 'node')}`,
    mark: isDoubtful ? 'amber' : mark,
    verdict: `${cluster.name} ${predicate}`,
    sentences: targets ? [verdictOnTargets(targets).sentence] : [],
    answers: answers.filter(([, text]) => text !== ''),
    cover: { description, facts },
    sections: chaptersOf(source),
  };
}
