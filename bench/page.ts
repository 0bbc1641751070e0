import { commandFigureName, commandSizes, maxMemoryMb, maxTimesCheck, measuredCommands } from './commands';
import type { Figure } from './measure';
import { comparedCommands } from './rivals/earlier';
import { lossFigureName, pacemakerAim, pacemakerSizes } from './rivals/pacemaker';

/** The machine of a measurement, and the size of its design. */
export interface Setting {
  readonly nodes: number;
  readonly machines: number;
  readonly machine: { readonly node: string; readonly processors: number; readonly model: string };
  /** `2026-12-20` */
  readonly date: string;
}

/** The figures on the page: how their names begin in the benchmark, and what readers see. */
const headlines: readonly (readonly [name: string, what: string])[] = [
  ['start of the server process, until the first diagnostics', 'open the design, until its findings appear'],
  ['keystroke anywhere, to published diagnostics', 'keystroke, until its findings appear'],
  ['selection of a virtual machine, to its form', 'selection, until the server has sent its form'],
  ['new memory in the form', 'change in a form, until the server has sent its edit'],
  ['table of virtual machines, first rows', 'table of virtual machines, until its rows are ready to be drawn'],
  ['table of virtual machines, sorting', 'sorting that table, without drawing'],
  ['table of virtual machines, pasted column', 'pasting a whole column, until the server has sent the new rows'],
  ['keystroke to diagram, overview', 'keystroke, until the server has drawn the Overview'],
  ['keystroke to diagram, dependencies', 'keystroke, until the server has drawn Dependencies'],
  ['300 VMs: keystroke to diagram, dependencies', 'the same with 8 nodes and 300 virtual machines'],
  ['keystroke to diagram, storage', 'keystroke, until the server has drawn Storage'],
  ['keystroke with an error to diagram', 'keystroke in a design that breaks a rule, until the Overview is drawn'],
  ['table of failures, first rows', '_Verify Failure Tolerance_ in two sites, until the first rows'],
  ['list of single faults, first rows', '_If it fails_ in two sites, until the first rows'],
  ['list of single faults', '_If it fails_ in two sites, until all rows (one run)'],
  ['step to diagram, overview', 'simulation step, until the server has drawn the Overview'],
  ['step to diagram, dependencies', 'simulation step, until the server has drawn Dependencies'],
  ['step to diagram, storage', 'simulation step, until the server has drawn Storage'],
  ['the same, processor time', 'simulate the failure of a node (processor time)'],
  ['events of a long run in a second of processor time', 'simulated events per second (processor time)'],
];

const format = (value: number): string =>
  value >= 100 ? Math.round(value).toLocaleString('en-GB') : value.toFixed(value >= 10 ? 1 : 2);

/** Sets a figure in bold if it misses its aim. */
const marked = (text: string, isMissed: boolean): string => (isMissed ? `**${text}**` : text);

const sizeLabel = ([count, vms]: readonly [number, number]): string => `${count} nodes, ${format(vms)} VMs`;

const mixedLabel = ([count, vms]: readonly [number, number]): string => `${count} × ${format(vms)}`;

function rowOf(what: string, { unit, median, p95, bar }: Figure, date: string): string {
  const isMissed = bar !== undefined && (unit === '1/s' ? median < bar : median > bar);
  const aim = bar === undefined ? '' : `${unit === '1/s' ? 'at least' : 'at most'} ${format(bar)} ${unit}`;
  return `| ${what} | ${marked(`${format(median)} ${unit}`, isMissed)} | ${format(p95)} ${unit} | ${aim} | ${date} |`;
}

/** Returns the row of a design: for each command its time as a multiple of `check`, and its peak memory. */
function commandRow(size: readonly [number, number], figures: readonly Figure[], date: string): string | undefined {
  const medianOf = (name: string): number | undefined => figures.find((one) => one.name === name)?.median;
  const cells = Object.keys(measuredCommands).flatMap((label) => {
    const name = commandFigureName(label, size);
    const [ms, mb, check] = [name, `${name}, memory`, commandFigureName('check', size)].map(medianOf);
    if (ms === undefined || mb === undefined || check === undefined) return [];
    const time = label === 'check' ? `${(ms / 1000).toFixed(1)} s` : `${(ms / check).toFixed(1)} ×`;
    return `${marked(time, ms > maxTimesCheck * check)}, ${marked(`${Math.round(mb)} MB`, mb > maxMemoryMb)}`;
  });
  return cells.length > 0 ? `| ${mixedLabel(size)} | ${cells.join(' | ')} | ${date} |` : undefined;
}

/** Returns the rows of one cluster in the comparison with Pacemaker, one for each Node.js. */
function lossRows(size: readonly [number, number], figures: readonly Figure[], date: string) {
  const [theirs, ...ours] = figures.filter(({ name }) => name.startsWith(lossFigureName('', size)));
  if (!theirs) return undefined;
  return ours.map(({ name, median }) => {
    const ratio = theirs.median / median;
    const times = marked(ratio.toFixed(1), size[0] === pacemakerAim.nodes && ratio < pacemakerAim.times);
    const version = name.split(' ').at(-1) ?? '';
    return `| ${sizeLabel(size)} | ${version} | ${format(theirs.median)} ms | ${format(median)} ms | ${times} | ${date} |`;
  });
}

/** Returns the row of one command in the comparison with an earlier release. */
function earlierRow(name: string, label: string, figures: readonly Figure[], date: string): string | undefined {
  const [before, now] = figures.filter((one) => one.name.startsWith(`${name}: `));
  if (!before || !now) return undefined;
  const time = marked(`${format(now.median)} ms`, now.median >= before.median);
  return `| ${label} | ${before.name.split(' ').at(-1) ?? ''} | ${format(before.median)} ms | ${time} | ${date} |`;
}

/** Returns docs/speed.md with the new figures. Rows that were not measured stay as they are on the `former` page. */
export function pageOf(setting: Setting, figures: readonly Figure[], former: string): string {
  const { nodes, machines, machine, date } = setting;
  const formerRows = (first: string): readonly string[] =>
    former.split('\n').filter((line) => line.split('|')[1]?.trim() === first);
  const rows = headlines.flatMap(([name, what]) => {
    const figure = figures.find((one) => one.name === name) ?? figures.find((one) => one.name.startsWith(name));
    return figure ? rowOf(what, figure, date) : formerRows(what);
  });
  const commandRows = commandSizes.flatMap((size) => commandRow(size, figures, date) ?? formerRows(mixedLabel(size)));
  const commands = Object.keys(measuredCommands).map((label) => `\`${label}\``);
  const earlierRows = comparedCommands.flatMap(([command, size]) => {
    const label = `\`${command}\`, ${mixedLabel(size)}`;
    return earlierRow(commandFigureName(command, size), label, figures, date) ?? formerRows(label);
  });
  const pacemakerRows = pacemakerSizes.flatMap((size) => lossRows(size, figures, date) ?? formerRows(sizeLabel(size)));
  return [
    '# Speed',
    `Measured on ${machine.processors} shared processors (${machine.model}) with Node.js ${machine.node}. \`npm run bench -- --page docs/speed.md\` measures again and updates this page. \`--only\` selects parts (see \`scripts/bench.mjs\`), \`--nodes\` and \`--vms\` the size of the design.`,
    '**Every figure in bold misses its aim.** No test asserts on time; `test/cli/work.test.ts` pins the starts, runs and events that the commands simulate.',
    '## In the editor',
    `The design has ${nodes} nodes and ${format(machines)} virtual machines. An aim applies to the median of repeated runs. _Processor time_ leaves out other work on the computer.`,
    ['| what | median | 95th percentile | aim | measured |', '| --- | --- | --- | --- | --- |', ...rows].join('\n'),
    'If a design breaks a rule or leaves an owner open, only a simulated start shows what runs where. With more than 500 roles, that follows a pause in typing, and is not part of the keystroke. In two sites (`twoSiteDesign` in `bench/generate.ts`), every volume has a replica in the other site, and the steps of an administrator are simulated too.',
    '## Commands',
    `Each cell is a whole command with its default options: the median of its processor time in three runs, and of its peak memory. The time of \`check\` is in seconds, the others are multiples of it. The aim is at most ${maxTimesCheck} times \`check\` and 1 GB.`,
    [
      `| nodes × VMs | ${commands.join(' | ')} | measured |`,
      `|${' --- |'.repeat(commands.length + 2)}`,
      ...commandRows,
    ].join('\n'),
    'The designs (`mixedDesign` in `bench/generate.ts`) have virtual machines of 1 to 32 GB on Cluster Shared Volumes, which take 70 % of the memory that is left after a node has failed. A cluster with little free memory or with many constraints takes longer, because fewer combinations of faults can be [proved harmless](../ARCHITECTURE.md#verdicts) without a run.',
    '## Beside an earlier release',
    'With `--earlier`, both releases take turns on the same designs. Each figure is the median processor time in three runs. The aim is to be faster, although an earlier release may answer less.',
    ['| command | release | its time | now | measured |', '| --- | --- | --- | --- | --- |', ...earlierRows].join('\n'),
    '## Beside Pacemaker',
    `\`crm_simulate --run\` of Pacemaker, the cluster manager of Linux, and \`hacluster simulate\` each read a cluster with the same nodes and virtual machines, and compute the loss of one node. The design is \`mixedDesign\`. Pacemaker gets one \`VirtualDomain\` resource for each virtual machine, as its users write it, and nothing else. Each figure is the median processor time of the whole process in five runs. \`crm_simulate\` decides once where everything goes; \`hacluster\` also checks the design and follows the failover in time. The aim is to be ${pacemakerAim.times} times as fast with ${pacemakerAim.nodes} nodes.`,
    [
      '| cluster | Node.js | `crm_simulate` | `hacluster simulate` | times as fast | measured |',
      '| --- | --- | --- | --- | --- | --- |',
      ...pacemakerRows,
    ].join('\n'),
    'On Node.js 20 the command sets a V8 flag that delays the optimization of code; later versions do not have it. `--node FILE` adds the rows of another Node.js.',
  ].join('\n\n');
}
