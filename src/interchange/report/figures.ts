import { stoppedMachines } from '../../analysis';
import type { Failure } from '../../analysis';
import { bytesPerMb, machineOverheadMb, nodeMb, sayMemory } from '../../model/memory';
import { countOf, listOf } from '../../model/words';
import type { Diagnostic } from '../diagnostics';
import type { ReportInput } from './content';
import { areAlike, freeAfter, memoryOf, nameOf, rangeOf, tightest, titles, total, usedAfter, whyOut } from './words';

/** A number at the top of a report. */
export interface Figure {
  readonly value: string;
  readonly label: string;
  /** How it comes about. */
  readonly why: string;
  /** Title of the section with the details. */
  readonly section?: string;
}

/** What the figures are made of. */
export interface FiguresInput extends ReportInput {
  /** The failures of single hosts. */
  readonly hosts: readonly Failure[];
}

/** Names in the reason for a figure, which has a narrow column. */
const mostNames = 2;

function few(names: readonly string[], what: string): string {
  return names.length > mostNames ? countOf(names.length, what) : listOf(names);
}

function machinesFigure({ cluster, failures }: FiguresInput): Figure {
  const [all, off] = [cluster.virtualMachines.all.length, stoppedMachines(cluster).length];
  const counts = new Map<string, number>();
  for (const host of failures.hosts.values()) counts.set(host, (counts.get(host) ?? 0) + 1);
  const running = failures.hosts.size;
  const each = counts.size > 1 ? `, ${rangeOf([...counts.values()])} on each` : '';
  const where = `${String(running)} ${running === 1 ? 'runs' : 'run'} on ${countOf(counts.size, 'host')}${each}.`;
  const waiting = all - off - running;
  const rest = waiting > 0 ? ` ${String(waiting)} cannot start at once.` : '';
  return {
    value: String(all),
    label: `virtual ${all === 1 ? 'machine' : 'machines'}${off > 0 ? `, ${String(off)} of them off` : ''}`,
    why: `${running > 0 ? where : 'None runs.'}${rest}`,
    section: titles.placement,
  };
}

function memoryFigure({ cluster, failures }: FiguresInput): Figure {
  const nodes = cluster.nodes.all;
  const usable = total(nodes.map(nodeMb));
  const installed = total(nodes.map(({ values }) => (values.memory ?? 0) / bytesPerMb));
  const used = total(nodes.map((node) => usedAfter(cluster, failures, node, failures.without) ?? 0));
  const text = `The running virtual machines, plus ${sayMemory(machineOverheadMb)} for each. Of ${sayMemory(installed)} installed, the hosts keep ${sayMemory(installed - usable)}.`;
  return {
    value: sayMemory(used),
    label: `of ${sayMemory(usable)} in use`,
    why: text,
    section: titles.capacity,
  };
}

/** The least free memory after the loss of one host; if virtual machines stay down, what they need. */
function reserveFigure({ hosts }: FiguresInput): Figure {
  const [worst] = hosts.toSorted((one, other) => other.lost.length - one.lost.length);
  if (worst && worst.lost.length > 0) {
    const names = worst.lost.map(({ name }) => name);
    const down = `${few(names, 'virtual machine')} ${names.length === 1 ? 'stays' : 'stay'} down`;
    return {
      value: memoryOf(worst.lost),
      label: 'of virtual machines down with one host lost',
      why: `Worst case: without ${nameOf(worst)}, ${down}: ${whyOut(worst)}.`,
      section: titles.tests,
    };
  }
  const least = tightest(hosts);
  const free = least ? freeAfter(least) : 0;
  const left = least?.free.map(({ node }) => node) ?? [];
  const usable = total(left.map(nodeMb));
  const isAny = areAlike(hosts, freeAfter) && areAlike(hosts, (one) => total(one.free.map(({ node }) => nodeMb(node))));
  const others = left.length === 1 ? 'the remaining host has' : `the remaining ${String(left.length)} have`;
  const have = `${others} ${sayMemory(usable)}, and ${sayMemory(usable - free)} are in use`;
  const when = isAny ? 'Without any one host' : `Worst case: without ${least ? nameOf(least) : ''}`;
  const text = least ? `${when}, ${left.length > 0 ? have : 'no host can take virtual machines'}.` : 'No host is up.';
  return { value: sayMemory(free), label: 'free with one host lost', why: text, section: titles.capacity };
}

function findingsFigure({ diagnostics }: FiguresInput): Figure {
  const of = (severity: Diagnostic['severity']): readonly Diagnostic[] =>
    diagnostics.filter((one) => one.severity === severity);
  const [errors, warnings] = [of('error'), of('warning')];
  const codes = [...new Set([...errors, ...warnings].map(({ code }) => code))];
  const notes = diagnostics.length - errors.length - warnings.length;
  const found = codes.length > 0 ? `Found by ${few(codes, 'rule')}.` : 'No rule found a problem.';
  const rest = notes > 0 ? ` ${countOf(notes, 'note')} ${notes === 1 ? 'is' : 'are'} not counted.` : '';
  return {
    value: countOf(errors.length, 'error'),
    label: `and ${countOf(warnings.length, 'warning')}`,
    why: found + rest,
    section: titles.findings,
  };
}

/** Returns the four figures of a design, each with its reason. */
export function figuresOf(input: FiguresInput): readonly Figure[] {
  return [machinesFigure(input), memoryFigure(input), reserveFigure(input), findingsFigure(input)];
}
