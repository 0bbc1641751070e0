/** The report of a design. Its first page answers what it survives, what to buy, and what is weak. What does not apply is left out. */
import { exemptServices } from '../../analysis/failures/services';
import { describeServices, formatServiceNames } from '../../analysis/failures/wording';
import type { ReportedFailures } from '../../analysis/tolerance/report';
import { formatBytes } from '../../diagram/labels';
import type { Diagnostic } from '../../interchange/diagnostics';
import { sizeUnits } from '../../language/schema/units';
import { adaptersOf, hasAdapters } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { isOtherRole, type Adapter, type Server, type Switch } from '../../model/elements';
import { runningMemory } from '../../model/memory';
import { disksUsedBy } from '../../model/needs/storage';
import { isConnected } from '../../model/networks';
import { logicalProcessorsOf } from '../../model/processors';
import { availabilityGroupOf } from '../../model/replicas';
import { isAssumed, isStated, type AnyElement } from '../../model/stated';
import { distinct } from '../../util/arrays';
import { countOf, formatList, formatSome, paragraph } from '../../util/text';
import { alternativesSections } from '../capacity/alternatives';
import { capacitySection, sizingSections, sizingSentences, type ReportedSizing } from '../capacity/report';
import { formatToBuy } from '../capacity/resources';
import { targetsSection } from '../targets/report';
import { assumptionsOfTargets, leadingVerdict } from '../targets/verdict';
import {
  describeFailures,
  describeSinglePoints,
  longestFailoverSections,
  singlePointsSections,
  testsSection,
} from '../tolerance/report';
import { assumptionsOfFailures } from '../tolerance/single-faults';
import { describeAssumed, isElementAssumed, isReleaseAssumed, markAssumed } from './assumed';
import { reportSection, type ReportAnswer, type ReportDocument, type ReportSection } from './document';
import { describeFailedScenarios, scenarioSections, type ReportedScenario } from './scenarios';

/** Virtual machines that are named in a cell or sentence. */
const maxNames = 12;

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

function placementSection({ nodes, groups }: Cluster, { hosts, owners }: ReportedFailures): ReportSection {
  const availabilityGroups = groups.all.flatMap((group) => availabilityGroupOf(group) ?? []);
  const rows = nodes.all.map(({ name, key }) => {
    const on = <T>(places: ReadonlyMap<T, string>): readonly T[] =>
      [...places].flatMap(([one, node]) => (node === key ? [one] : []));
    const replicas = availabilityGroups.filter((one) => one.replicas.some((replica) => replica.target.key === key));
    return [
      name,
      ...[on(hosts), on(owners), replicas].map((some) =>
        formatSome(
          some.map((one) => one.name),
          maxNames,
        ),
      ),
    ];
  });
  const table = { head: ['Node', 'Virtual machines', 'Other roles', 'Replicas'], numbers: [], rows };
  return reportSection('Placement today', { tables: [table], hasDiagram: true });
}

function findingsSections(diagnostics: readonly Diagnostic[]): readonly ReportSection[] {
  const rows = diagnostics.map(({ severity, message, code, range: { start }, related }) => {
    // The figures and reasons of a finding are the related information at its own place.
    const details = related.filter(
      ({ range }) => range.start.line === start.line && range.start.character === start.character,
    );
    return [severity, [message, ...details.map((one) => one.message)].join(' '), code];
  });
  const table = { head: ['Severity', 'Finding', 'Rule'], numbers: [], rows };
  return rows.length > 0 ? [reportSection('Findings', { tables: [table] })] : [];
}

/** Names the adapters and servers on a switch, such as "NIC1 of H1 and H2; DC1". */
function pluggedInto(cluster: Cluster, { key }: Switch): string {
  const isOnSwitch = ({ values }: Adapter | Server): boolean => values.switch?.key === key;
  const adapters = adaptersOf(cluster).filter(isOnSwitch);
  const nodesWith = (name: string): readonly string[] =>
    adapters.filter((one) => one.name === name).map(({ node }) => cluster.nodes.get(node)?.name ?? node);
  return [
    ...[...new Set(adapters.map(({ name }) => name))].map((name) => `${name} of ${formatList(nodesWith(name))}`),
    ...cluster.servers.all.filter(isOnSwitch).map(({ name }) => name),
  ].join('; ');
}

function replicaRows({ disks, groups }: Cluster): readonly (readonly string[])[] {
  const availabilityGroups = groups.all.flatMap((group) => availabilityGroupOf(group) ?? []);
  const sets = [
    ...disks.all.map(({ name, replica }) => ({ name, replicas: replica ? [replica] : [] })),
    ...availabilityGroups,
  ];
  return sets.flatMap(({ name, replicas }) =>
    replicas.map((one) => [name, one.name, one.values.mode, one.isAutomatic ? 'automatic' : 'manual']),
  );
}

function inventorySection(cluster: Cluster, { hosts, owners }: ReportedFailures): ReportSection {
  const { nodes, networks, disks, groups, virtualMachines } = cluster;
  const formatSize = (bytes: number | undefined): string => (bytes === undefined ? '' : formatBytes(bytes));
  const formatDiskSize = (bytes: number | undefined): string =>
    bytes !== undefined && bytes >= sizeUnits.TB ? formatToBuy(bytes) : formatSize(bytes);
  const names = (elements: readonly { readonly name: string }[]): string => elements.map(({ name }) => name).join(', ');
  const nameOf = (one: AnyElement & { readonly name: string }): string => markAssumed(one.name, isElementAssumed(one));
  const tables = [
    {
      head: ['Node', 'Memory', 'Logical processors', 'Networks'],
      numbers: [1, 2],
      rows: nodes.all.map((node) => [
        nameOf(node),
        formatSize(node.values.memory),
        `${logicalProcessorsOf(node.values) ?? ''}`,
        networks.all
          .filter((network) => isConnected(node, network))
          .map(nameOf)
          .join(', '),
      ]),
    },
    {
      head: ['Switch', 'Uplinks', 'Connects'],
      numbers: [],
      rows: cluster.switches.all.map((one) => [
        nameOf(one),
        names(one.values.uplinks ?? []),
        pluggedInto(cluster, one),
      ]),
    },
    {
      head: ['Disk', 'Size', 'Storage'],
      numbers: [1],
      rows: disks.all.map((disk) => [
        nameOf(disk),
        formatDiskSize(disk.values.size),
        markAssumed(disk.values.storage?.name ?? '', isElementAssumed(cluster.storages.get(disk.values.storage?.key))),
      ]),
    },
    {
      head: ['Virtual machine', 'Memory', 'Node', 'Disks', 'Priority'],
      numbers: [1],
      rows: virtualMachines.all.map((machine) => [
        nameOf(machine),
        markAssumed(formatSize(runningMemory(machine)), isAssumed(machine, 'memory')),
        nodes.get(hosts.get(machine))?.name ?? '',
        names(disksUsedBy(cluster, machine)),
        groups.get(machine.group)?.values.priority ?? '',
      ]),
    },
    {
      head: ['Other role', 'Node', 'Priority'],
      numbers: [],
      rows: groups.all
        .filter(isOtherRole)
        .map((group) => [group.name, nodes.get(owners.get(group))?.name ?? '', group.values.priority]),
    },
    { head: ['Replica of', 'On', 'Mode', 'Failover'], numbers: [], rows: replicaRows(cluster) },
  ];
  return reportSection('Inventory', { tables });
}

function describeBootTime(cluster: Cluster): readonly string[] {
  const machine = cluster.virtualMachines.all.find((one) => !isStated(cluster, one, 'boot_time'));
  if (!machine) return [];
  return [`A virtual machine without boot_time starts in ${formatRounded(machine.values.boot_time)}.`];
}

function assumptionsSection(cluster: Cluster, failures: ReportedFailures): ReportSection {
  const list = [
    ...(failures.targets ? assumptionsOfTargets(cluster, failures.targets).map(({ text }) => text) : []),
    ...[...assumptionsOfFailures(cluster, failures), ...failures.assumptions].map(({ text }) => text),
    ...describeBootTime(cluster),
    `Processor load, storage performance and ${hasAdapters(cluster) ? 'the network beyond its switches' : 'switches and cables'} are not part of the design.`,
    'Failures are simulated, not provoked on a real cluster.',
  ];
  return { title: 'Assumptions', lead: '', tables: [], list: distinct(list) };
}

function hasSteps({ steps = [], sections = [] }: ReportSection): boolean {
  return steps.length > 0 || sections.some(hasSteps);
}

/** Returns the report of a design. */
export function clusterReport(
  cluster: Cluster,
  failures: ReportedFailures,
  diagnostics: readonly Diagnostic[],
  sizing?: ReportedSizing,
  scenarios: readonly ReportedScenario[] = [],
  runbook?: ReportSection,
): ReportDocument {
  const { targets } = failures;
  const errors = describeProblems(diagnostics.filter(({ severity }) => severity === 'error'));
  const { mark, predicate } = leadingVerdict(cluster, failures, targets, errors);
  const failedScenarios = describeFailedScenarios(scenarios);
  const isDoubtful = mark === 'none' || (mark === 'green' && failedScenarios.length > 0);
  const hasNodes = cluster.nodes.all.length > 0;
  const exempt = exemptServices(cluster);
  const unprotected = exempt.length > 0 && `${describeServices('unprotected', exempt, maxNames)}.`;
  const answers: readonly ReportAnswer[] = [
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
    sentences: [],
    answers: answers.filter(([, text]) => text !== ''),
    sections: [
      ...(targets ? [targetsSection(cluster, targets)] : []),
      ...sizingSections(cluster, sizing),
      ...alternativesSections(sizing?.alternatives ?? []),
      ...singlePointsSections(cluster, failures),
      ...(hasNodes ? [testsSection(cluster, failures)] : []),
      ...longestFailoverSections(failures),
      ...(hasNodes ? [placementSection(cluster, failures)] : []),
      ...(failures.hosts.size > 0 ? [capacitySection(cluster, failures)] : []),
      ...(runbook && hasSteps(runbook) ? [runbook] : []),
      ...scenarioSections(scenarios),
      ...findingsSections(diagnostics),
      inventorySection(cluster, failures),
      assumptionsSection(cluster, failures),
    ],
  };
}
