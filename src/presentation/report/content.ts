/** The report of a design. It answers what a manager, an auditor or a colleague asks: does it survive failures, how much memory is free, what is weak. */
import { stoppedMachines } from '../../analysis/failures/services';
import { formatServiceNames } from '../../analysis/failures/wording';
import type { ReportedFailures } from '../../analysis/tolerance/report';
import { formatBytes } from '../../diagram/labels';
import type { Diagnostic } from '../../interchange/diagnostics';
import { adaptersOf, hasAdapters } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import { isOtherRole, type Adapter, type Server, type Switch } from '../../model/elements';
import { runningMemory } from '../../model/memory';
import { disksUsedBy } from '../../model/needs/storage';
import { isConnected } from '../../model/networks';
import { logicalProcessorsOf } from '../../model/processors';
import { availabilityGroupOf } from '../../model/replicas';
import { countOf, formatList, formatNumber } from '../../util/text';
import { describeAssumption } from '../assumptions';
import { alternativesSections } from '../capacity/alternatives';
import {
  capacitySection,
  memoryFigure,
  reserveFigure,
  sizingSections,
  sizingSentences,
  type ReportedSizing,
} from '../capacity/report';
import { describeFailures, longestFailoverSections, singlePointsSection, testsSection } from '../tolerance/report';
import { assumptionsOfFailures, verdictOnFailures } from '../tolerance/single-faults';
import { formatNumberRange } from '../verdict';
import { sectionTitles, type ReportDocument, type ReportFigure, type ReportSection } from './document';
import { describeFailedScenarios, scenarioFigures, scenarioSections, type ReportedScenario } from './scenarios';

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

function machinesFigure(cluster: Cluster, { hosts }: ReportedFailures): ReportFigure {
  const [all, off, running] = [cluster.virtualMachines.all.length, stoppedMachines(cluster).length, hosts.size];
  const counts = new Map<string, number>();
  for (const host of hosts.values()) counts.set(host, (counts.get(host) ?? 0) + 1);
  const each = counts.size > 1 ? `, ${formatNumberRange([...counts.values()])} on each` : '';
  const where = `${formatNumber(running)} ${running === 1 ? 'runs' : 'run'} on ${countOf(counts.size, 'node')}${each}.`;
  const waiting = all - off - running;
  return {
    value: formatNumber(all),
    label: `virtual ${all === 1 ? 'machine' : 'machines'}${off > 0 ? `, ${off} of them off` : ''}`,
    why: `${running > 0 ? where : 'None runs.'}${waiting > 0 ? ` ${waiting} cannot start at once.` : ''}`,
    section: sectionTitles.placement,
  };
}

function findingsFigure(diagnostics: readonly Diagnostic[]): ReportFigure {
  const of = (severity: Diagnostic['severity']): readonly Diagnostic[] =>
    diagnostics.filter((one) => one.severity === severity);
  const [errors, warnings] = [of('error'), of('warning')];
  const codes = [...new Set([...errors, ...warnings].map(({ code }) => code))];
  const notes = diagnostics.length - errors.length - warnings.length;
  const rules = codes.length > 2 ? countOf(codes.length, 'rule') : formatList(codes);
  const rest = notes > 0 ? ` ${countOf(notes, 'note')} ${notes === 1 ? 'is' : 'are'} not counted.` : '';
  return {
    value: countOf(errors.length, 'error'),
    label: `and ${countOf(warnings.length, 'warning')}`,
    why: (codes.length > 0 ? `Found by ${rules}.` : 'No rule found a problem.') + rest,
    section: sectionTitles.findings,
  };
}

function placementSection({ nodes }: Cluster, { hosts }: ReportedFailures): ReportSection {
  const rows = nodes.all.map(({ name, key }) => {
    const own = [...hosts].filter(([, host]) => host === key).map(([machine]) => machine);
    return [name, `${own.length}`, formatServiceNames(own, maxNames)];
  });
  const table = { head: ['Node', 'Virtual machines', 'Which'], numbers: [1], rows };
  return { title: sectionTitles.placement, lead: '', tables: [table], list: [], hasDiagram: true };
}

function findingsSection(diagnostics: readonly Diagnostic[]): ReportSection {
  const rows = diagnostics.map(({ severity, message, code }) => [severity, message, code]);
  return {
    title: sectionTitles.findings,
    lead: rows.length > 0 ? 'What the rules found in the design.' : 'The rules found nothing.',
    tables: rows.length > 0 ? [{ head: ['Severity', 'Finding', 'Rule'], numbers: [], rows }] : [],
    list: [],
  };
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

function inventorySection(cluster: Cluster, { hosts }: ReportedFailures): ReportSection {
  const { nodes, networks, disks, groups, virtualMachines } = cluster;
  const formatSize = (bytes: number | undefined): string => (bytes === undefined ? '' : formatBytes(bytes));
  const names = (elements: readonly { readonly name: string }[]): string => elements.map(({ name }) => name).join(', ');
  const tables = [
    {
      head: ['Node', 'Memory', 'Processors', 'Networks'],
      numbers: [1, 2],
      rows: nodes.all.map((node) => [
        node.name,
        formatSize(node.values.memory),
        `${logicalProcessorsOf(node.values) ?? ''}`,
        names(networks.all.filter((network) => isConnected(node, network))),
      ]),
    },
    {
      head: ['Switch', 'Uplinks', 'Connects'],
      numbers: [],
      rows: cluster.switches.all.map((one) => [one.name, names(one.values.uplinks ?? []), pluggedInto(cluster, one)]),
    },
    {
      head: ['Disk', 'Size', 'Storage'],
      numbers: [1],
      rows: disks.all.map(({ name, values }) => [name, formatSize(values.size), values.storage?.name ?? '']),
    },
    {
      head: ['Virtual machine', 'Memory', 'Node', 'Disks', 'Priority'],
      numbers: [1],
      rows: virtualMachines.all.map((machine) => [
        machine.name,
        formatSize(runningMemory(machine)),
        nodes.get(hosts.get(machine))?.name ?? '',
        names(disksUsedBy(cluster, machine)),
        groups.get(machine.group)?.values.priority ?? '',
      ]),
    },
    {
      head: ['Other role', 'Node', 'Priority'],
      numbers: [],
      rows: groups.all.filter(isOtherRole).map(({ name, values }) => [name, values.owner?.name ?? '', values.priority]),
    },
    { head: ['Replica of', 'On', 'Mode', 'Failover'], numbers: [], rows: replicaRows(cluster) },
  ];
  return { title: 'Inventory', lead: '', tables: tables.filter(({ rows }) => rows.length > 0), list: [] };
}

function assumptionsSection(cluster: Cluster, failures: ReportedFailures): ReportSection {
  const list = [
    ...assumptionsOfFailures(cluster, failures).map(describeAssumption),
    ...failures.assumptions.map(({ text }) => text),
    `Processor load, storage performance and ${hasAdapters(cluster) ? 'the network beyond its switches' : 'switches and cables'} are not part of the design.`,
    'Failures are simulated, not provoked on a real cluster.',
  ];
  return { title: 'Assumptions', lead: '', tables: [], list };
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
  const { mark, predicate } = verdictOnFailures(cluster, failures);
  const failedScenarios = describeFailedScenarios(scenarios);
  const isDoubtful = mark === 'none' || (mark === 'green' && failedScenarios.length > 0);
  const ofFailures = describeFailures(cluster, failures);
  return {
    kind: 'failover cluster report',
    name: cluster.name,
    subtitle: `Windows Server ${cluster.version}, ${countOf(cluster.nodes.all.length, 'node')}`,
    mark: isDoubtful ? 'amber' : mark,
    verdict: `${cluster.name} ${predicate}`,
    sentences: [
      ...ofFailures.slice(0, 1),
      ...failedScenarios,
      ...sizingSentences(cluster, sizing),
      ...ofFailures.slice(1),
      ...describeStart(cluster, failures),
    ],
    figures: [
      machinesFigure(cluster, failures),
      memoryFigure(cluster, failures),
      reserveFigure(failures),
      findingsFigure(diagnostics),
      ...scenarioFigures(scenarios),
    ],
    sections: [
      ...sizingSections(cluster, sizing),
      ...alternativesSections(sizing?.alternatives ?? []),
      placementSection(cluster, failures),
      capacitySection(cluster, failures),
      testsSection(failures),
      ...longestFailoverSections(failures),
      singlePointsSection(cluster, failures),
      ...(runbook ? [runbook] : []),
      ...scenarioSections(scenarios),
      findingsSection(diagnostics),
      inventorySection(cluster, failures),
      assumptionsSection(cluster, failures),
    ],
  };
}
