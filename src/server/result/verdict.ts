import { countOf, formatList } from '../../model/words';
import type { ResultOutage, ResultView } from '../../protocol/result';
import type { Run } from '../../run/trace';
import type { OutageTable } from './outages';

/** Maximum number of names in a sentence. More elements are only counted. */
const maxNames = 3;

/** Titles for one or two expectations that all passed. */
const met: Readonly<Partial<Record<number, string>>> = {
  1: 'The expectation passed',
  2: 'Both expectations passed',
};

const nouns: Readonly<Record<ResultOutage['kind'], string>> = {
  virtual_machine: 'virtual machine',
  group: 'group',
  guest_cluster: 'guest cluster',
  nlb_cluster: 'NLB cluster',
  workload: 'workload',
};

type Things = readonly Pick<ResultOutage, 'kind' | 'name'>[];

/** For example `2 virtual machines and 1 guest cluster`. */
function countsOf(things: Things): string {
  const counts = Object.entries(nouns).map(
    ([kind, noun]) => [things.filter((one) => one.kind === kind).length, noun] as const,
  );
  return formatList(counts.filter(([count]) => count > 0).map(([count, noun]) => countOf(count, noun)));
}

function whoOf(things: Things): string {
  return things.length <= maxNames ? formatList(things.map(({ name }) => name)) : countsOf(things);
}

/**
 * Describes the outages of virtual machines, for a sentence that reports the outage of a guest cluster or NLB cluster.
 */
function machinesOf({ rows, harmed }: OutageTable): string {
  const longest = rows.find(({ kind }) => kind === 'virtual_machine');
  if (!longest) return '';
  return harmed === 1
    ? ` and ${longest.name} for ${longest.total}`
    : ` and ${harmed} virtual machines for up to ${longest.total}`;
}

function sentenceOf(table: OutageTable): string {
  const { rows, down, services } = table;
  if (down.length > 0) return `${whoOf(down)} ${down.length === 1 ? 'is' : 'are'} down at the end of the run.`;
  const longest = services[0] ?? rows[0];
  if (!longest) return 'There were no outages.';
  const why = longest.why === '' ? '' : ` (${longest.why})`;
  const others = services.length > 0 ? machinesOf(table) : '';
  return `${longest.name} was down for ${longest.total}${why}${others}. Everything is available again at the end.`;
}

function titleOf({ verdicts }: Run, table: OutageTable, isRunning: boolean): string {
  const { down, rows, services } = table;
  const failed = verdicts.filter(({ passed }) => !passed).length;
  if (failed > 0) {
    return verdicts.length === 1 ? 'The expectation failed' : `${failed} of ${verdicts.length} expectations failed`;
  }
  if (!isRunning) return 'The cluster stopped';
  if (verdicts.length > 0) return met[verdicts.length] ?? `All ${verdicts.length} expectations passed`;
  if (down.length > 0) return `${countsOf(down)} down at the end`;
  if (table.hasStopped) return `${whoOf(services)} ${services.length === 1 ? 'was' : 'were'} unavailable`;
  if (services.length > 0) return `${whoOf(services)} failed over`;
  return rows.length > 0 ? 'Everything recovered' : 'No outages';
}

/**
 * Summarizes a run in a title and a sentence. The results of expectations take precedence over outages. A guest cluster
 * or NLB cluster that stopped counts as a failure even if it came back, because it exists to survive the loss of a
 * virtual machine.
 */
export function runVerdict(run: Run, table: OutageTable, isRunning: boolean): ResultView['verdict'] {
  const isMet = run.verdicts.every(({ passed }) => passed);
  const isWhole = isRunning && table.down.length === 0 && !table.hasStopped;
  return {
    good: run.verdicts.length > 0 ? isMet : isWhole,
    title: titleOf(run, table, isRunning),
    sentence: sentenceOf(table),
  };
}
