/** The comparison of two designs in words: the headline, the verdicts side by side, and the failures that end differently. */
import { licensedCores } from '../analysis/capacity/alternatives';
import { machinesWithoutFiles } from '../analysis/failures/assumptions';
import type { Service } from '../analysis/failures/services';
import {
  everDown,
  mostDown,
  otherSide,
  type DifferentFailure,
  type DifferentInterruption,
  type SafetyComparison,
  type Side,
  type Weakness,
} from '../analysis/tolerance/safer';
import { mainKinds, type KindVerdict, type Safety } from '../analysis/tolerance/safety';
import { formatRounded } from '../model/duration';
import { bytesPerMb, formatMemory } from '../model/memory';
import { coresOf } from '../model/processors';
import type { Assumption } from '../protocol/assumptions';
import type {
  ComparedCell,
  ComparedRow,
  DesignsView,
  DifferentFailureView,
  PageVerdictView,
} from '../protocol/interchange';
import { distinct, groupBy, sumBy } from '../util/arrays';
import { capitalised, formatCount, formatList, formatNumber, withArticle } from '../util/text';
import { assumed, designAssumptions, untestedFailures, wholeNetworks } from './assumptions';
import { formatAnyNodes } from './capacity/sentences';
import type { SideNames } from './compare';
import { describeInterruption, pluralOfKind } from './tolerance/verdict';
import {
  describeDownAtRest,
  describeStayingDown,
  describeUnprotected,
  formatAction,
  faultName,
  formatFault,
  formatServiceCount,
  formatServiceNames,
} from './verdict';

/** Returns what two designs are called: as their clusters, or else by the first pair of `others` that tells them apart. */
export function designNames(clusters: SideNames, ...others: readonly SideNames[]): SideNames {
  const all = [clusters, ...others];
  return all.find(({ a, b }) => a.toLowerCase() !== b.toLowerCase()) ?? { a: 'the first', b: 'the second' };
}

/** A name keeps its spelling at the start of a sentence. */
export function asSentence(text: string): string {
  return text.replace(/^(?:in|the|this) /, capitalised);
}

function areUnprotected(services: readonly Service[]): string {
  return `${formatServiceCount(services, 'VM')} ${services.length === 1 ? 'is' : 'are'} not protected`;
}

/** Names one or two services that stay down, and counts more. */
function describeDown(services: readonly Service[]): string {
  if (services.length === 0 || services.length > 2) return describeStayingDown(services, 'VM');
  return `${formatServiceNames(services)} ${services.length === 1 ? 'stays' : 'stay'} down`;
}

/** Returns `any one node`, `any two nodes` or `the loss of the witness`. */
function formatAny({ kind, count }: KindVerdict): string {
  if (kind === 'witness') return 'the loss of the witness';
  return kind === 'node' ? formatAnyNodes(count) : `any one ${kind}`;
}

/** Returns what is not survived: `the loss of HV-01`, or `the loss of 3 of its 5 nodes`. */
function describeNotSurvived({ kind, count, failures }: KindVerdict): string {
  const fatal = failures.filter(({ result }) => result === 'not_survived');
  const names = fatal.map(({ faults }) => formatList(faults.map(faultName)));
  if (kind === 'witness') return 'does not survive the loss of the witness';
  if (count > 1) return `does not survive the loss of ${names[0] ?? `${count} nodes`} at once`;
  if (fatal.length > 1 && fatal.length === failures.length) return `survives no ${kind} failure`;
  return `does not survive the loss of ${fatal.length > 2 ? `${fatal.length} of its ${failures.length} ${pluralOfKind(kind)}` : formatList(names, 'or')}`;
}

/** Returns two clauses: about the design with the weakness, which is called `it`, and about the other one. */
function describeWeakness(
  weakness: Weakness,
  comparison: SafetyComparison,
  it: string,
  other: string,
): readonly [string, string] {
  const [mine, theirs] = [comparison[weakness.side], comparison[otherSide[weakness.side]]];
  switch (weakness.about) {
    case 'at_rest':
      return [
        `in ${it}, ${describeDownAtRest(mine.downAtRest)}`,
        `in ${other}, ${theirs.downAtRest.length > 0 ? `only ${describeStayingDown(theirs.downAtRest, 'VM')}` : 'everything runs'}`,
      ];
    case 'unprotected':
      return [
        `in ${it}, ${areUnprotected(mine.unprotected)}`,
        `in ${other}, ${theirs.unprotected.length > 0 ? `only ${areUnprotected(theirs.unprotected)}` : 'all are'}`,
      ];
    case 'replicas':
      return [
        `in ${it}, a forced failover to an asynchronous replica can lose data`,
        `${other} has more synchronous ones`,
      ];
    case 'failure': {
      const { own, other: counterpart, weight } = weakness;
      const plural = pluralOfKind(own.kind);
      const except = describeUnprotected(everDown(counterpart), 'VM');
      const survives = `${other} ${counterpart.result === 'none' ? `needs no ${own.kind}` : `survives ${formatAny(counterpart)}${except}`}`;
      if (own.result === 'undeclared') return [`${it} declares no ${plural}`, survives];
      if (own.result === 'not_tested') return [`in ${it}, not every failure of its ${plural} is tested`, survives];
      if (weight === 'verdict') return [`${it} ${describeNotSurvived(own)}`, survives];
      const [most, otherMost] = [mostDown(own), mostDown(counterpart)];
      return most.length > otherMost.length
        ? [
            `in ${it}, up to ${describeStayingDown(most, 'VM')} after the loss of one ${own.kind}`,
            counterpart.failures.some(({ isPartlyTested }) => isPartlyTested)
              ? `in ${other}, at least ${formatNumber(otherMost.length)}, and more are not tested`
              : `in ${other}, up to ${formatNumber(otherMost.length)}`,
          ]
        : [
            `in ${it}, the loss of one ${own.kind} or another keeps ${formatServiceCount(everDown(own), 'VM')} down`,
            `in ${other}, ${formatNumber(everDown(counterpart).length)}`,
          ];
    }
  }
}

/** Two designs that are equally bad are not green. */
function equalVerdict({ a, b, differsOnlyInPlacement, failures }: SafetyComparison): PageVerdictView {
  if (a.downAtRest.length > 0)
    return {
      state: 'failed',
      title: 'Neither design runs even without a failure',
      detail: `In each, ${describeStayingDown(a.downAtRest, 'VM')}.`,
    };
  const most = Math.max(...a.verdicts.map(({ count }) => count));
  const title = `Neither design is safer against single failures${most > 1 ? ` or the loss of ${formatAnyNodes(most)}` : ''}`;
  const lostByBoth = a.verdicts.filter(
    ({ result }, index) => result === 'not_survived' && b.verdicts[index]?.result === result,
  );
  const nodes = lostByBoth.find(({ kind }) => kind === 'node');
  if (nodes)
    return {
      state: 'failed',
      title,
      detail: `Neither survives ${formatAny(nodes)}${differsOnlyInPlacement && failures.length > 0 ? ', and they differ only in where the roles are placed' : ''}.`,
    };
  const [node] = a.verdicts;
  if (node?.result !== 'survived' || b.verdicts[0]?.result !== 'survived')
    return { state: 'pending', title, detail: 'Node failures are not tested in both.' };
  const isProtected = a.unprotected.length + b.unprotected.length === 0;
  const both = `Both survive any one node${isProtected ? '' : ', except for what is not protected'}`;
  // A disk fails with its storage, which is the better name for it.
  const lost = lostByBoth.find(({ kind }) => kind !== 'disk') ?? lostByBoth[0];
  if (lost)
    return {
      state: 'pending',
      title,
      detail: `${both}, but in each, ${withArticle(lost.kind)} is a single point of failure.`,
    };
  const all = [...a.verdicts, ...b.verdicts];
  const open = all.find(({ result }) => result === 'not_survived' || result === 'not_tested');
  if (open)
    return { state: 'pending', title, detail: `${both}, but their ${pluralOfKind(open.kind)} are not tested in both.` };
  return { state: isProtected ? 'online' : 'pending', title, detail: `${both}.` };
}

/** Returns `ERP is interrupted for 5 min 54 s in B, for at most 39 s in A`. */
function describeLonger({ side, service, outage_ms, other_ms }: DifferentInterruption, names: SideNames): string {
  const there = other_ms > 0 ? `for at most ${formatRounded(other_ms)}` : 'not at all';
  return `${service.name} is interrupted for ${formatRounded(outage_ms)} in ${names[side]}, ${there} in ${names[otherSide[side]]}`;
}

/** The verdict if neither design is safer. A much longer interruption is still a difference, and never green. */
function verdictWithoutWeakness(comparison: SafetyComparison, names: SideNames): PageVerdictView {
  const equal = equalVerdict(comparison);
  const { interruptions } = comparison;
  const [first] = interruptions;
  if (!first) return equal;
  const opposite = interruptions.find(({ side }) => side !== first.side);
  const services = distinct(interruptions.map(({ service }) => service));
  const isFailed = equal.state === 'failed';
  const clauses = [first, ...(opposite ? [opposite] : [])].map(
    (one) => `if ${formatFault(one.fault)} fails, ${describeLonger(one, names)}`,
  );
  return {
    state: isFailed ? 'failed' : 'pending',
    title: opposite
      ? 'Each design interrupts something much longer'
      : asSentence(`${names[first.side]} interrupts ${formatServiceNames(services, 2)} much longer`),
    detail: isFailed
      ? equal.detail.replace(/\.$/, () => `; ${clauses.join('; ')}.`)
      : `${capitalised(clauses.join('; '))}.`,
  };
}

/** Returns the headline, which names the design that is less safe, and one sentence with the reason. */
export function designsVerdict(comparison: SafetyComparison, names: SideNames): PageVerdictView {
  const { safer, weaknesses } = comparison;
  const [first] = weaknesses;
  if (!first) return verdictWithoutWeakness(comparison, names);
  const [worse, better] = [names[first.side], names[otherSide[first.side]]];
  if (safer) {
    const isKnown = first.weight !== 'unknown';
    return {
      state: isKnown ? 'failed' : 'pending',
      title: asSentence(`${worse} ${isKnown ? 'is' : 'may be'} less safe than ${better}`),
      detail: `${capitalised(describeWeakness(first, comparison, 'it', better).join('; '))}.`,
    };
  }
  const clauses = (['a', 'b'] as const).flatMap((side) => {
    const weakness = weaknesses.find((one) => one.side === side);
    return weakness ? describeWeakness(weakness, comparison, names[side], '')[0] : [];
  });
  return { state: 'pending', title: 'Each design is safer in something', detail: `${asSentence(clauses.join('; '))}.` };
}

function plainCell(text: string): ComparedCell {
  return { state: null, text };
}

function verdictCell(verdict: KindVerdict): ComparedCell {
  const { result, count } = verdict;
  if (result === 'none') return plainCell('needs none');
  if (result === 'undeclared') return { state: 'unknown', text: 'none declared' };
  if (result === 'cabled') return plainCell('see switches and adapters');
  if (result === 'not_tested') return { state: 'unknown', text: 'not tested' };
  if (count > 1)
    return result === 'survived' ? { state: 'online', text: 'survived' } : { state: 'failed', text: 'not survived' };
  if (result === 'not_survived') {
    const most = mostDown(verdict);
    if (verdict.failures.some(({ isPartlyTested }) => isPartlyTested))
      return { state: 'failed', text: `${describeDown(most)}, maybe more` };
    const isAlways = verdict.failures.every(({ down }) => down.length === most.length);
    if (everDown(verdict).length === most.length && isAlways) return { state: 'failed', text: describeDown(most) };
    return { state: 'failed', text: `${isAlways ? '' : 'up to '}${describeStayingDown(most, 'VM')}` };
  }
  const unprotected = everDown(verdict);
  if (unprotected.length > 0) return { state: 'pending', text: `survived, but ${areUnprotected(unprotected)}` };
  return { state: 'online', text: describeInterruption(verdict) };
}

function atRestCell({ downAtRest, lateAtRest }: Safety): ComparedCell {
  if (downAtRest.length > 0) return { state: 'failed', text: describeDown(downAtRest) };
  if (lateAtRest.length === 0) return { state: 'online', text: 'everything runs' };
  return {
    state: 'pending',
    text: `${formatServiceNames(lateAtRest, 2)} ${lateAtRest.length === 1 ? 'has' : 'have'} to start first`,
  };
}

/** Returns `6: SAN, 5 nodes`. */
function singlePointsCell({ cluster, singlePoints, verdicts }: Safety): ComparedCell {
  const isComplete =
    machinesWithoutFiles(cluster).length === 0 &&
    verdicts.every(({ result }) => result !== 'not_tested') &&
    !verdicts.some(({ kind, result }) => kind === 'storage' && result === 'undeclared');
  if (singlePoints.length === 0)
    return isComplete ? { state: 'online', text: 'none' } : { state: 'unknown', text: 'none among those tested' };
  const byKind = [...groupBy(singlePoints, ({ kind }) => kind)].sort(([, one], [, other]) => one.length - other.length);
  const parts = byKind.map(([kind, faults]) =>
    faults.length === 1 ? faultName(faults[0]) : formatCount(faults.length, kind, pluralOfKind(kind)),
  );
  const state = singlePoints.some(({ kind }) => kind === 'node') ? 'failed' : 'pending';
  const isCounted = parts.length === 1 && singlePoints.length > 1;
  return { state, text: `${isCounted ? '' : `${formatNumber(singlePoints.length)}: `}${parts.join(', ')}` };
}

const maxNodeSizes = 3;

/** Returns `1 × 1024 GB, 4 × 768 GB`. */
function nodesCell({ cluster }: Safety): ComparedCell {
  const sizes = cluster.nodes.all.map(({ values }) => (values.memory ?? 0) / bytesPerMb);
  const groups = [...groupBy(sizes, formatMemory)];
  if (groups.length <= maxNodeSizes)
    return plainCell(groups.map(([size, { length }]) => `${length} × ${size}`).join(', ') || 'none');
  return plainCell(`${sizes.length} × ${formatMemory(Math.min(...sizes))} to ${formatMemory(Math.max(...sizes))}`);
}

function coresCell({ cluster }: Safety, counted = (cores: number): number => cores): ComparedCell {
  const cores = cluster.nodes.all.map(({ values }) => coresOf(values));
  return plainCell(
    cores.includes(undefined) ? 'not stated' : formatNumber(sumBy(cores, (count) => count && counted(count))),
  );
}

function memoryCell({ freeMb, single }: Safety): ComparedCell {
  if (freeMb === undefined) return plainCell('–');
  if (freeMb < 0) return plainCell(`${formatMemory(-freeMb)} short`);
  const isScattered = single.results.some(
    ({ fault, lost }) => fault.kind === 'node' && lost.some(({ why }) => why === 'memory'),
  );
  return plainCell(`${formatMemory(freeMb)} free${isScattered ? ', but not where it is needed' : ''}`);
}

function replicasCell({ replicas: { synchronous, asynchronous } }: Safety): ComparedCell {
  return plainCell(
    Object.entries({ synchronous, asynchronous })
      .flatMap(([mode, count]) => (count > 0 ? `${count} ${mode}` : []))
      .join(', ') || 'none',
  );
}

/** A main kind has a row if either design declares it, any other only if it differs or is not tested. */
function verdictRows({ a, b, weaknesses }: SafetyComparison): readonly ComparedRow[] {
  return a.verdicts.flatMap((own, index) => {
    const other = b.verdicts[index] ?? own;
    const results = [own.result, other.result];
    const isDeclared = own.failures.length + other.failures.length > 0 || own.count > 1;
    const isDecisive = weaknesses.some((one) => one.about === 'failure' && [own, other].includes(one.own));
    const differs = results.includes('not_survived') && mostDown(own).length !== mostDown(other).length;
    const isShown =
      (isDeclared && mainKinds.includes(own.kind)) || isDecisive || differs || results.includes('not_tested');
    return isShown ? { label: capitalised(formatAny(own)), a: verdictCell(own), b: verdictCell(other) } : [];
  });
}

function rowsOf(comparison: SafetyComparison): readonly ComparedRow[] {
  const { a, b } = comparison;
  const row = (label: string, cell: (design: Safety) => ComparedCell, isShown = true): readonly ComparedRow[] =>
    isShown ? [{ label, a: cell(a), b: cell(b) }] : [];
  if (a.downAtRest.length + b.downAtRest.length > 0)
    return [...row('Without a failure', atRestCell), ...row('Nodes', nodesCell)];
  return [
    ...row('Without a failure', atRestCell, a.lateAtRest.length + b.lateAtRest.length > 0),
    ...verdictRows(comparison),
    ...row('Single points of failure', singlePointsCell),
    ...row('Replicas', replicasCell, replicasCell(a).text !== replicasCell(b).text),
    ...row('Nodes', nodesCell),
    ...row('Cores of all nodes', coresCell, coresCell(a).text !== coresCell(b).text),
    ...row(
      'Cores to license',
      (one) => coresCell(one, licensedCores),
      [a, b].some((one) => coresCell(one, licensedCores).text !== coresCell(one).text) &&
        coresCell(a).text !== coresCell(b).text,
    ),
    ...row('Memory after a node fails', memoryCell, (a.freeMb ?? b.freeMb) !== undefined),
  ];
}

function failureView({ side, own, other }: DifferentFailure, names: SideNames): DifferentFailureView {
  const there = names[otherSide[side]];
  const example = own.faults.length > 1 ? ' (the search stopped at this set of nodes)' : '';
  const describeOther = (): string => {
    if (!other) return `; ${there} has no such ${own.faults[0]?.kind ?? ''}`;
    if (other.result === 'not_tested') return `; not tested in ${there}`;
    if (other.down.length === 0) return ' only';
    return `, ${other.down.length > 2 ? formatServiceCount(other.down, 'VM') : formatServiceNames(other.down)} in ${there}${other.isPartlyTested ? ', where more are not tested' : ''}`;
  };
  return {
    kind: own.faults[0]?.kind ?? 'node',
    name: formatList(own.faults.map(({ name }) => name)),
    state: own.result === 'not_survived' ? 'failed' : 'pending',
    text: `${describeDown(own.down)} in ${names[side]}${describeOther()}${example}`,
    side,
    actions: own.actions.map(formatAction),
  };
}

function interruptionView(interruption: DifferentInterruption, names: SideNames): DifferentFailureView {
  const { fault, side, action } = interruption;
  const text = describeLonger(interruption, names);
  return { kind: fault.kind, name: fault.name, state: 'pending', text, side, actions: [formatAction(action)] };
}

/** What only one design assumes begins with its name. */
function assumptionsOf(comparison: SafetyComparison, names: SideNames): readonly Assumption[] {
  const of = ({ cluster, verdicts, single }: Safety): readonly Assumption[] => [
    ...designAssumptions(
      cluster,
      verdicts.map(({ kind }) => kind),
    ),
    ...wholeNetworks(
      cluster,
      single.results.flatMap(({ fault, lost }) => (lost.length > 0 ? fault : [])),
    ),
    ...untestedFailures(single.results.flatMap(({ untested, partlyUntested }) => untested ?? partlyUntested ?? [])),
    ...single.skipped.map((kind) => assumed(`The ${pluralOfKind(kind)} are not tested: there are too many.`)),
  ];
  const [a, b] = [of(comparison.a), of(comparison.b)];
  const isIn = (all: readonly Assumption[], { text }: Assumption): boolean => all.some((one) => one.text === text);
  const only = (side: Side, one: Assumption): Assumption => ({ ...one, text: `In ${names[side]}: ${one.text}` });
  return [
    ...a.map((one) => (isIn(b, one) ? one : only('a', one))),
    ...b.filter((one) => !isIn(a, one)).map((one) => only('b', one)),
  ];
}

/** Returns everything that appears below the headline. */
export function designsView(comparison: SafetyComparison, names: SideNames): DesignsView {
  return {
    rows: rowsOf(comparison),
    failures: [
      ...comparison.failures.map((one) => failureView(one, names)),
      ...comparison.interruptions.map((one) => interruptionView(one, names)),
    ],
    assumptions: assumptionsOf(comparison, names),
  };
}
