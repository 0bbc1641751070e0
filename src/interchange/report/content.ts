import { size } from '../../diagram/words';
import { sayNotCounted, singlePoints } from '../../analysis';
import type { Failure, Failures } from '../../analysis';
import { faultAction } from '../../analysis/fault';
import { benchOf, runOf } from '../../analysis/outcome';
import type { Cluster } from '../../model/cluster';
import { isOtherRole } from '../../model/elements';
import type { ClusterNode, VirtualMachine } from '../../model/elements';
import { machineOverheadMb, nodeMb, sayMemory } from '../../model/memory';
import { isConnected } from '../../model/networks';
import { disksOfMachine } from '../../model/owners';
import { countOf, listOf } from '../../model/words';
import type { Diagnostic } from '../diagnostics';
import { outageSteps } from './outage-steps';
import { summaryOf } from './summary';
import type { Summary } from './summary';
import {
  areAlike,
  countRoles,
  freeAfter,
  isHost,
  kindWords,
  lostIn,
  nameOf,
  namesOf,
  pointOf,
  rangeOf,
  sayTime,
  tightest,
  titles,
  total,
  usedAfter,
  whyOut,
} from './words';
import type { Point } from './words';

/** A table; `numbers` are the columns that are aligned to the right. */
export interface Table {
  readonly head: readonly string[];
  readonly numbers: readonly number[];
  readonly rows: readonly (readonly string[])[];
  /** Number of rows at the end that add up the others. */
  readonly sums?: number;
}

export interface Section {
  readonly title: string;
  readonly lead: string;
  readonly tables: readonly Table[];
  readonly list: readonly string[];
  /** Whether the diagram of the placement belongs here. */
  readonly hasPicture?: true;
}

/** A report as plain text in parts, which HTML and Markdown both write. */
export interface Report extends Summary {
  /** `failover cluster report` */
  readonly kind: string;
  readonly name: string;
  readonly subtitle: string;
  readonly sections: readonly Section[];
}

/** What a report is made of. */
export interface ReportInput {
  readonly cluster: Cluster;
  readonly failures: Failures;
  readonly diagnostics: readonly Diagnostic[];
}

/** Columns for the loss of each host; in larger clusters only the worst case has one. */
const mostHostColumns = 8;

function capacitySection(cluster: Cluster, failures: Failures, hosts: readonly Failure[]): Section {
  const nodes = cluster.nodes.all;
  const least = tightest(hosts);
  const isWide = hosts.length <= mostHostColumns;
  const cases = [failures.without, ...(isWide || !least ? hosts : [least])];
  const used = (node: ClusterNode, failure: Failure): number | undefined => usedAfter(cluster, failures, node, failure);
  const say = (node: ClusterNode, failure: Failure): string => {
    const mb = used(node, failure);
    return mb === undefined ? 'down' : `${sayMemory(mb)}${node.values.state === 'paused' ? ', paused' : ''}`;
  };
  const worstOn = (node: ClusterNode): readonly string[] => {
    const [worst] = hosts
      .map((failure) => ({ failure, mb: used(node, failure) ?? -1 }))
      .toSorted((one, other) => other.mb - one.mb);
    if (isWide || !worst) return [];
    const isMore = worst.mb > (used(node, failures.without) ?? -1);
    return [say(node, worst.failure), isMore ? nameOf(worst.failure) : ''];
  };
  const worst = isWide ? [] : ['Worst case', 'After the loss of'];
  const sums = (label: string, first: string, mbOf: (failure: Failure) => number): readonly string[] => [
    label,
    first,
    ...cases.map((one) => sayMemory(mbOf(one))),
    ...worst.map(() => ''),
  ];
  const head = ['Host', 'For virtual machines', 'Today', ...cases.slice(1).map((one) => `Without ${nameOf(one)}`)];
  const rows = [
    ...nodes.map((node) => [
      node.name,
      sayMemory(nodeMb(node)),
      ...cases.map((one) => say(node, one)),
      ...worstOn(node),
    ]),
    sums('All hosts', sayMemory(total(nodes.map(nodeMb))), (one) => total(nodes.map((node) => used(node, one) ?? 0))),
    sums(nodes.every(({ values }) => values.state === 'up') ? 'Free' : 'Free on hosts that are up', '', freeAfter),
  ];
  const all = [...head, ...worst];
  const tight = least && !areAlike(hosts, freeAfter) ? ` The least remains free without ${nameOf(least)}.` : '';
  return {
    title: titles.capacity,
    lead: `Memory in use on each host, today and after the loss of one host.${tight}${sayNotCounted(cluster)}`,
    tables: [{ head: all, numbers: [...all.keys()].slice(1), rows, sums: 2 }],
    list: [
      'For virtual machines: the memory of the host, less what it keeps for itself (memory_reserve).',
      `In use: the memory of each running virtual machine, plus ${sayMemory(machineOverheadMb)} for Hyper-V.`,
    ],
  };
}

function lossOf({ faults }: Failure): string {
  return listOf(faults.map(({ name }) => name));
}

/** The failure that keeps the most down, or else has the longest outage. */
function worstOf(failures: readonly Failure[]): Failure | undefined {
  return failures.toSorted(
    (one, other) => lostIn(other).length - lostIn(one).length || other.longest_ms - one.longest_ms,
  )[0];
}

function testRow(name: string, failures: readonly Failure[]): readonly string[] {
  const worst = worstOf(failures);
  const interrupted = rangeOf(failures.map((one) => one.interrupted));
  const lost = worst ? lostIn(worst).length : 0;
  if (!worst || lost + worst.longest_ms === 0) return [name, interrupted, 'no outage', ''];
  const isSame = areAlike(failures, (one) => (lost > 0 ? lostIn(one).length : one.longest_ms));
  const which = failures.length > 1 && !isSame ? [`worst is ${lossOf(worst)}`] : [];
  const stay = `${countRoles(lostIn(worst))} ${lost === 1 ? 'stays' : 'stay'} down`;
  const down = lost > 0 && String(lost) !== interrupted ? [stay] : [];
  const why = [[...which, ...down].join(', '), whyOut(worst)].filter((part) => part !== '').join(': ');
  return [name, interrupted, lost > 0 ? 'until repair' : `up to ${sayTime(worst.longest_ms)}`, why];
}

/** What the longest outage after the loss of one host consists of. */
function outageSection(cluster: Cluster, hosts: readonly Failure[]): readonly Section[] {
  const [worst] = hosts.toSorted((one, other) => other.longest_ms - one.longest_ms);
  if (!worst || worst.longest_ms === 0) return [];
  const actions = worst.faults.map((fault) => faultAction(fault, 0));
  const run = runOf(benchOf(cluster), actions);
  const outage = run.outages.find(
    ({ subject: { kind }, from_ms, to_ms }) =>
      (kind === 'virtual_machine' || kind === 'group') && to_ms === from_ms + worst.longest_ms,
  );
  if (!outage) return [];
  const rows = outageSteps(run, outage).map(({ after_ms, text }) => [sayTime(after_ms), text]);
  const wait =
    'Windows waits for the host to return, because it may only have lost its network (resiliency_default_period).';
  return [
    {
      title: 'Longest failover',
      lead: `Why ${outage.subject.name} is out of service for ${sayTime(worst.longest_ms)} after the loss of ${nameOf(worst)}. Times above a minute are rounded to 5 s.`,
      tables: [{ head: ['After', 'Event'], numbers: [], rows }],
      list: worst.waited_ms > 0 ? [wait] : [],
    },
  ];
}

/** States why some storages are not tested. */
function copiedText(copied: Failures['copied']): readonly string[] {
  if (copied.length === 0) return [];
  const storages = copied.filter(({ kind }) => kind === 'storage').map(({ name }) => `storage ${name}`);
  const disks = copied.length - storages.length;
  const what = listOf([...storages, ...(disks > 0 ? [countOf(disks, 'disk')] : [])]);
  return [`Not tested as a whole: ${what}. The data is in several places, so that one failure cannot take all of it.`];
}

/** Hosts have a row each while there are few; other kinds share one. */
function testsSection({ single, pairs, copied, untested }: Failures, hosts: readonly Failure[]): Section {
  const kinds = [...new Set(single.map(({ faults }) => faults[0]?.kind))].filter((kind) => kind !== undefined);
  const rows = kinds.flatMap((kind) => {
    const own = single.filter(({ faults }) => faults[0]?.kind === kind);
    const isSplit = own.length === 1 || (kind === 'node' && hosts.length <= mostHostColumns);
    return isSplit
      ? own.map((one) => testRow(`${kindWords[kind]} ${nameOf(one)}`, [one]))
      : [testRow(`any one ${kindWords[kind]} (${String(own.length)} tested)`, own)];
  });
  const both =
    pairs && pairs.length > 1 ? [testRow(`any two hosts at once (${String(pairs.length)} tested)`, pairs)] : [];
  return {
    title: titles.tests,
    lead: 'Each failure was simulated from the placement today until nothing more changed.',
    tables: [
      {
        head: ['Failure', 'Virtual machines interrupted', 'Out of service', 'Why'],
        numbers: [1, 2],
        rows: [...rows, ...both],
      },
    ],
    list: [
      ...copiedText(copied),
      ...untested.map((kind) => `Not tested one by one, because there are too many: each ${kindWords[kind]}.`),
    ],
  };
}

function pointsSection(points: readonly Point[]): Section {
  return {
    title: 'Single points of failure',
    lead:
      points.length > 0
        ? 'Nothing else can take over for these. Each keeps what is named here down until it is repaired.'
        : 'None: no single failure that was tested keeps a virtual machine or another role down.',
    tables:
      points.length === 0
        ? []
        : [
            {
              head: ['Element', 'Kind', 'Down', 'Which', 'Why'],
              numbers: [2],
              rows: points.map((one) => [
                nameOf(one),
                kindWords[one.faults[0]?.kind ?? 'node'],
                String(one.lost.length),
                namesOf(one.lost),
                one.why,
              ]),
            },
          ],
    list: [],
  };
}

function findingsSection(diagnostics: readonly Diagnostic[]): Section {
  const rows = diagnostics.map(({ severity, message, code, file, range }) => [
    severity,
    message,
    `${file ? `${file}, ` : ''}line ${String(range.start.line + 1)}`,
    code,
  ]);
  return {
    title: titles.findings,
    lead: rows.length > 0 ? 'What the rules found in the design.' : 'The rules found nothing.',
    tables: rows.length > 0 ? [{ head: ['Severity', 'Finding', 'Place', 'Rule'], numbers: [], rows }] : [],
    list: [],
  };
}

function machineRow(
  cluster: Cluster,
  machine: VirtualMachine,
  hostOf: (machine: VirtualMachine) => string,
): readonly string[] {
  const disks = disksOfMachine(cluster, machine).map(({ name }) => name);
  const group = cluster.groups.get(machine.group);
  const memory = machine.values.memory === undefined ? '' : size(machine.values.memory);
  return [machine.name, memory, hostOf(machine), disks.join(', '), group?.values.priority ?? ''];
}

function inventorySection(cluster: Cluster, hostOf: (machine: VirtualMachine) => string): Section {
  const sizeText = (bytes: number | undefined): string => (bytes === undefined ? '' : size(bytes));
  return {
    title: 'Inventory',
    lead: '',
    tables: [
      {
        head: ['Host', 'Memory', 'Processors', 'Networks'],
        numbers: [1, 2],
        rows: cluster.nodes.all.map((node) => [
          node.name,
          sizeText(node.values.memory),
          String(node.values.processors ?? ''),
          cluster.networks.all
            .filter((network) => isConnected(node, network))
            .map((network) => network.name)
            .join(', '),
        ]),
      },
      {
        head: ['Disk', 'Size', 'Storage'],
        numbers: [1],
        rows: cluster.disks.all.map(({ name, values }) => [name, sizeText(values.size), values.storage?.name ?? '']),
      },
      {
        head: ['Virtual machine', 'Memory', 'Host', 'Disks', 'Priority'],
        numbers: [1],
        rows: cluster.virtualMachines.all.map((machine) => machineRow(cluster, machine, hostOf)),
      },
      {
        head: ['Other role', 'Host', 'Priority'],
        numbers: [],
        rows: cluster.groups.all
          .filter(isOtherRole)
          .map(({ name, values }) => [name, values.owner?.name ?? '', values.priority]),
      },
    ].filter(({ rows }) => rows.length > 0),
    list: [],
  };
}

function assumptionsSection({ without, single, pairs = [] }: Failures): Section {
  const named = [without, ...single, ...pairs].flatMap(({ assumptions }) => assumptions.map(({ text }) => text));
  return {
    title: 'Assumptions',
    lead: '',
    tables: [],
    list: [
      ...new Set(named),
      'Processor load, storage performance and the path from clients to the virtual machines are not part of the design.',
      'Failures are simulated, not provoked on a real cluster.',
    ],
  };
}

function placementSection({ nodes }: Cluster, { hosts }: Failures): Section {
  const rows = nodes.all.map(({ name, key }) => {
    const own = [...hosts].filter(([, host]) => host === key).map(([machine]) => ({ name: machine }));
    return [name, String(own.length), namesOf(own)];
  });
  const table = { head: ['Host', 'Virtual machines', 'Which'], numbers: [1], rows };
  return { title: titles.placement, lead: '', tables: [table], list: [], hasPicture: true };
}

/** Answers what a manager, an auditor or a colleague asks about a design: does it survive failures, how much memory is free, what is weak. */
export function reportOf({ cluster, failures, diagnostics }: ReportInput): Report {
  const hosts = failures.single.filter(isHost);
  const points = singlePoints(cluster, {
    without: pointOf(failures.without),
    single: failures.single.map(pointOf),
  });
  const spellings = new Map(cluster.nodes.all.map(({ key, name }) => [key, name]));
  const hostOf = ({ name }: VirtualMachine): string => spellings.get(failures.hosts.get(name) ?? '') ?? '';
  return {
    kind: 'failover cluster report',
    name: cluster.name,
    subtitle: `Windows Server ${cluster.version}, ${countOf(cluster.nodes.all.length, 'host')}`,
    ...summaryOf({ cluster, failures, diagnostics, hosts, points }),
    sections: [
      placementSection(cluster, failures),
      capacitySection(cluster, failures, hosts),
      testsSection(failures, hosts),
      ...outageSection(cluster, hosts),
      pointsSection(points),
      findingsSection(diagnostics),
      inventorySection(cluster, hostOf),
      assumptionsSection(failures),
    ],
  };
}
