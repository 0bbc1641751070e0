import type { Figure } from './measure';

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
  ['keystroke to diagram, overview', 'keystroke, until the server has drawn the Overview'],
  ['keystroke to diagram, dependencies', 'keystroke, until the server has drawn the Dependencies view'],
  ['step to diagram, overview', 'step of a simulation, until the server has drawn the Overview'],
  ['step to diagram, dependencies', 'step of a simulation, until the server has drawn the Dependencies view'],
  ['the same, processor time', 'simulate the failure of a node (processor time)'],
  ['events of a long run in a second of processor time', 'simulated events per second (processor time)'],
  ['verify all pairs of nodes', 'verify all pairs of nodes (processor time)'],
  ['verify all triples of nodes', 'verify all triples of nodes, with 1,000 virtual machines (processor time)'],
  ['cut sets of a machine', 'find the pairs of faults that stop a virtual machine, of 1,000 (processor time)'],
  ['expected downtime', 'expected downtime of all virtual machines (processor time)'],
  ['capacity', 'plan the capacity of 8 nodes with 300 virtual machines (processor time)'],
  [
    'cut sets of up to 9 faults, 16 nodes, this project, calculation',
    'find 24,312 minimal combinations of faults, 16 nodes (aim: as `scram`)',
  ],
];

const format = (value: number): string =>
  value >= 100 ? Math.round(value).toLocaleString('en-GB') : value.toFixed(value >= 10 ? 1 : 2);

function rowOf(what: string, { unit, median, p95, bar }: Figure, date: string): string {
  const aim = bar === undefined ? '' : `${unit === '1/s' ? 'at least' : 'at most'} ${format(bar)} ${unit}`;
  return `| ${what} | ${format(median)} ${unit} | ${format(p95)} ${unit} | ${aim} | ${date} |`;
}

/** Returns docs/speed.md with the new figures. Rows that were not measured stay as they are on the `former` page. */
export function pageOf(setting: Setting, figures: readonly Figure[], former: string): string {
  const { nodes, machines, machine, date } = setting;
  const rows = headlines.flatMap(([name, what]) => {
    const figure = figures.find((one) => one.name === name) ?? figures.find((one) => one.name.startsWith(name));
    if (figure) return rowOf(what, figure, date);
    return former.split('\n').find((line) => line.startsWith(`| ${what} `)) ?? [];
  });
  return [
    '# Speed',
    `A design with ${nodes} nodes and ${format(machines)} virtual machines, on ${machine.processors} processors (${machine.model}) with Node.js ${machine.node}.`,
    ['| what | median | 95th percentile | aim | measured |', '| --- | --- | --- | --- | --- |', ...rows].join('\n'),
    `\`npm run bench -- --page docs/speed.md\` measures again and updates this page. The aim applies to the median of repeated runs. _Processor time_ leaves out other work on the computer, starting Node.js and reading the design; with these, \`cutsets\` is slower than \`scram\`, a fault tree analyzer. The benchmark prints all figures.`,
    `\`--only\` selects parts (see \`scripts/bench.mjs\`), \`--nodes\` and \`--vms\` the size of the design.`,
  ].join('\n\n');
}
