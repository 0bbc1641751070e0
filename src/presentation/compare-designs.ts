/** The comparison of two designs in words: the headline, the verdicts side by side, and the failures that end differently. */
import { licensedCores } from '../analysis/capacity/alternatives';
import { machinesWithoutFiles } from '../analysis/failures/assumptions';
import { isFatal, worstOutcome, type Outcome } from '../analysis/failures/outcome';
import {
  describeServices,
  describeState,
  formatAny,
  formatFailed,
  formatServiceCount,
  formatServiceNames,
  formatServices,
  outcomeCell,
} from '../analysis/failures/wording';
import {
  doesHarm,
  harmedInAny,
  otherSide,
  type DifferentFailure,
  type DifferentInterruption,
  type Excess,
  type SafetyComparison,
  type Side,
  type Weakness,
} from '../analysis/tolerance/safer';
import { mainKinds, type KindVerdict, type Safety } from '../analysis/tolerance/safety';
import { singlePointsAmong } from '../analysis/tolerance/single-faults';
import { formatRounded } from '../model/duration';
import { bytesPerMb, formatMemory } from '../model/memory';
import { coresOf } from '../model/processors';
import { replicatedElements } from '../model/replicas';
import type { Assumption } from '../protocol/assumptions';
import type {
  ComparedCell,
  ComparedRow,
  DesignsView,
  DifferentFailureView,
  PageVerdictView,
} from '../protocol/interchange';
import { distinct, groupBy, sumBy } from '../util/arrays';
import { capitalised, formatCount, formatList, formatNumber, formatSome, withArticle } from '../util/text';
import { assumed, designAssumptions, untestedFailures, wholeNetworks } from './assumptions';
import type { SideNames } from './compare';
import { describeLoss } from './tolerance/design-verdict';
import { pluralOfKind } from './tolerance/verdict';
import { describeUnprotected, formatAction, faultName, formatFault } from './verdict';

/** What designs are called whose names are equal. */
export const unnamedDesigns = {
  inCommand: { a: 'the first', b: 'the second' },
  inEditor: { a: 'this design', b: 'the other design' },
} as const;

/** Returns what two designs are called: as their clusters, or else by the first pair of `others` that tells them apart. */
export function designNames(clusters: SideNames, ...others: readonly SideNames[]): SideNames {
  const all = [clusters, ...others];
  return all.find(({ a, b }) => a.toLowerCase() !== b.toLowerCase()) ?? unnamedDesigns.inCommand;
}

/** Returns what a design is called at the start of a sentence. A name keeps its spelling. */
export function atStart(name: string): string {
  return Object.values(unnamedDesigns).some(({ a, b }) => a === name || b === name) ? capitalised(name) : name;
}

/** Returns `any one node`, `any two nodes` or `the loss of the witness`. */
function formatKind({ kind, count }: KindVerdict): string {
  return kind === 'witness' ? 'the loss of the witness' : formatAny([kind], count);
}

/** Returns the verdict on a kind as `verify` words it, to follow the name of the design. */
function describeKind(verdict: KindVerdict): string {
  const { kind, count, result, failures } = verdict;
  if (result === 'none') return `needs no ${kind}`;
  if (result === 'undeclared') return `declares no ${pluralOfKind(kind)}`;
  if (result === 'not_tested') return `has ${pluralOfKind(kind)} whose failure is not tested`;
  if (result === 'survived')
    return `survives ${formatKind(verdict)}${describeUnprotected(harmedInAny('unprotected', failures), 'VM')}`;
  const fatal = failures.filter(isFatal);
  const loss =
    fatal.length > 0
      ? describeLoss(
          fatal,
          failures.flatMap(({ faults }) => faults),
        )
      : `the loss of ${count} nodes`;
  return `does not survive ${loss}`;
}

/** Returns `SQL needs a repair`; undefined if nothing suffers the harm. */
function describeHarm({ harm }: Excess, outcomes: readonly Outcome[]): string | undefined {
  const { length } = harmedInAny(harm, outcomes);
  const who = harm === 'data' ? formatSome(harmedInAny(harm, outcomes)) : formatServices(harmedInAny(harm, outcomes));
  return length > 0 ? describeState(harm, who, length) : undefined;
}

/** A clause about one design: what the design does, or what happens in it. */
type Clause = { readonly does: string } | { readonly within: string };

function formatClause(clause: Clause, name: string, isFirst = false): string {
  if ('does' in clause) return `${isFirst ? atStart(name) : name} ${clause.does}`;
  return `${isFirst ? 'In' : 'in'} ${name}, ${clause.within}`;
}

/** Returns a clause about the design with the weakness, and one about the other design. */
function describeWeakness(weakness: Weakness, comparison: SafetyComparison): readonly [Clause, Clause] {
  const [mine, theirs] = [comparison[weakness.side], comparison[otherSide[weakness.side]]];
  if (weakness.about !== 'failure') {
    const [state, otherwise] =
      weakness.about === 'at_rest' ? (['atRest', 'everything runs'] as const) : (['unprotected', 'all are'] as const);
    const servicesIn = ({ single, unprotected }: Safety) => (state === 'atRest' ? single.atRest.down : unprotected);
    const there = servicesIn(theirs).length > 0 ? `only ${describeServices(state, servicesIn(theirs))}` : otherwise;
    return [{ within: describeServices(state, servicesIn(mine)) }, { within: there }];
  }
  const { own, other, excess } = weakness;
  if (own.result === 'undeclared' && other.result === 'not_survived')
    return [
      { does: describeKind(own) },
      { within: `an administrator can recover from the loss of ${formatKind(other)}` },
    ];
  if (!excess) return [{ does: describeKind(own) }, { does: describeKind(other) }];
  const [only, second] = excess.own;
  const loss = only && !second ? formatList(only.faults.map(formatFailed)) : `one ${own.kind} or another`;
  const there = describeHarm(excess, excess.other);
  const open = excess.other.some(({ notTested }) => notTested.length > 0) ? ', maybe more' : '';
  return [
    { within: `${describeHarm(excess, excess.own) ?? ''} after the loss of ${loss}` },
    { within: there === undefined ? 'nothing does' : `at worst ${there}${open}` },
  ];
}

/** Two designs that are equally bad are not green. The detail has no full stop. */
function equalVerdict({ a, b, differsOnlyInPlacement, failures }: SafetyComparison): PageVerdictView {
  const { down } = a.single.atRest;
  if (down.length > 0)
    return {
      state: 'failed',
      title: 'Neither design runs even without a failure',
      detail: `In each, ${describeState('down', formatServiceCount(down, 'VM'), down.length)}`,
    };
  const most = Math.max(...a.verdicts.map(({ count }) => count));
  const title = `Neither design is safer against single failures${most > 1 ? ` or the loss of ${formatAny(['node'], most)}` : ''}`;
  const lostByBoth = a.verdicts.filter(
    ({ result }, index) => result === 'not_survived' && b.verdicts[index]?.result === result,
  );
  const nodes = lostByBoth.find(({ kind }) => kind === 'node');
  if (nodes)
    return {
      state: 'failed',
      title,
      detail: `Neither survives ${formatKind(nodes)}${differsOnlyInPlacement && failures.length > 0 ? ', and they differ only in where the roles are placed' : ''}`,
    };
  const [node] = a.verdicts;
  if (node?.result !== 'survived' || b.verdicts[0]?.result !== 'survived')
    return { state: 'pending', title, detail: 'Node failures are not tested in both' };
  const isProtected = a.unprotected.length + b.unprotected.length === 0;
  const both = `Both survive any one node${isProtected ? '' : ', except for what is not protected'}`;
  // A disk fails with its storage, which is the better name for it.
  const lost = lostByBoth.find(({ kind }) => kind !== 'disk') ?? lostByBoth[0];
  if (lost)
    return {
      state: 'pending',
      title,
      detail: `${both}, but in each, ${withArticle(lost.kind)} is a single point of failure`,
    };
  const all = [...a.verdicts, ...b.verdicts];
  const open = all.find(({ result }) => result === 'not_survived' || result === 'not_tested');
  if (open)
    return { state: 'pending', title, detail: `${both}, but their ${pluralOfKind(open.kind)} are not tested in both` };
  const isClean = isProtected && !all.some((one) => one.failures.some(doesHarm));
  return { state: isClean ? 'online' : 'pending', title, detail: both };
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
  if (!first) return { ...equal, detail: `${equal.detail}.` };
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
      : `${atStart(names[first.side])} interrupts ${formatServiceNames(services, 2)} much longer`,
    detail: `${capitalised([...(isFailed ? [equal.detail] : []), ...clauses].join('; '))}.`,
  };
}

/** Returns the headline, which names the design that is less safe, and one sentence with the reason. */
export function designsVerdict(comparison: SafetyComparison, names: SideNames): PageVerdictView {
  const { safer, weaknesses } = comparison;
  const [first] = weaknesses;
  if (!first) return verdictWithoutWeakness(comparison, names);
  const [worse, better] = [names[first.side], names[otherSide[first.side]]];
  if (safer) {
    const [own, other] = describeWeakness(first, comparison);
    return {
      state: first.isKnown ? 'failed' : 'pending',
      title: `${atStart(worse)} ${first.isKnown ? 'is' : 'may be'} less safe than ${better}`,
      detail: `${capitalised(formatClause(own, 'it'))}; ${formatClause(other, better)}.`,
    };
  }
  const clauses = (['a', 'b'] as const).flatMap((side) => {
    const weakness = weaknesses.find((one) => one.side === side);
    return weakness ? formatClause(describeWeakness(weakness, comparison)[0], names[side], side === 'a') : [];
  });
  return { state: 'pending', title: 'Each design is safer in something', detail: `${clauses.join('; ')}.` };
}

function plainCell(text: string): ComparedCell {
  return { state: null, text };
}

function verdictCell(verdict: KindVerdict): ComparedCell {
  const { result, count, failures } = verdict;
  if (result === 'none') return plainCell('needs none');
  if (result === 'undeclared') return { state: 'unknown', text: 'none declared' };
  if (result === 'cabled') return plainCell('see switches and adapters');
  if (result === 'not_tested') return { state: 'unknown', text: 'not tested' };
  if (count > 1)
    return result === 'survived' ? { state: 'online', text: 'survived' } : { state: 'failed', text: 'not survived' };
  const worst = worstOutcome(failures);
  if (!worst) return { state: 'online', text: 'no outage' };
  if (result === 'survived') {
    const text = outcomeCell({ ...worst, unprotected: harmedInAny('unprotected', failures) });
    return { state: doesHarm(worst) ? 'pending' : 'online', text };
  }
  const isAlways = failures.every((one) => outcomeCell(one) === outcomeCell(worst));
  return { state: 'failed', text: `${isAlways ? '' : 'at worst '}${outcomeCell(worst)}` };
}

function atRestCell({ single: { atRest } }: Safety): ComparedCell {
  if (atRest.down.length > 0) return { state: 'failed', text: outcomeCell(atRest) };
  const late = atRest.interrupted.map(({ service }) => service);
  if (late.length === 0) return { state: 'online', text: 'everything runs' };
  return {
    state: 'pending',
    text: `${formatServiceNames(late, 2)} ${late.length === 1 ? 'has' : 'have'} to start first`,
  };
}

/** Returns `6: SAN, 5 nodes`. */
function singlePointsCell({ cluster, single, verdicts }: Safety): ComparedCell {
  const singlePoints = singlePointsAmong(cluster, single.results).map(({ fault }) => fault);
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

function replicasCell({ cluster }: Safety): ComparedCell {
  const replicas = replicatedElements(cluster).flatMap((one) =>
    one.kind === 'disk' ? (one.replica ?? []) : one.replicas,
  );
  const modes = replicas.map(({ isSynchronous }) => (isSynchronous ? 'synchronous' : 'asynchronous'));
  const counts = [...groupBy(modes.sort().reverse(), (mode) => mode)].map(([mode, { length }]) => `${length} ${mode}`);
  return plainCell(counts.join(', ') || 'none');
}

/** A main kind has a row if either design declares it, any other only if it differs or is not tested. */
function verdictRows({ a, b, weaknesses }: SafetyComparison): readonly ComparedRow[] {
  const mostDown = ({ failures }: KindVerdict): number => worstOutcome(failures)?.down.length ?? 0;
  return a.verdicts.flatMap((own, index) => {
    const other = b.verdicts[index] ?? own;
    const results = [own.result, other.result];
    const isDeclared = own.failures.length + other.failures.length > 0 || own.count > 1;
    const isDecisive = weaknesses.some((one) => one.about === 'failure' && [own, other].includes(one.own));
    const differs = mostDown(own) !== mostDown(other);
    const isShown =
      (isDeclared && mainKinds.includes(own.kind)) || isDecisive || differs || results.includes('not_tested');
    return isShown ? { label: capitalised(formatKind(own)), a: verdictCell(own), b: verdictCell(other) } : [];
  });
}

function rowsOf(comparison: SafetyComparison): readonly ComparedRow[] {
  const { a, b } = comparison;
  const row = (label: string, cell: (design: Safety) => ComparedCell, isShown = true): readonly ComparedRow[] =>
    isShown ? [{ label, a: cell(a), b: cell(b) }] : [];
  if ([a, b].some(({ single }) => single.atRest.down.length > 0))
    return [...row('Without a failure', atRestCell), ...row('Nodes', nodesCell)];
  return [
    ...row(
      'Without a failure',
      atRestCell,
      [a, b].some(({ single }) => single.atRest.interrupted.length > 0),
    ),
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
    if (other === 'survived' || !(other.untested ?? doesHarm(other))) return ' only';
    return `; ${outcomeCell(other)} in ${there}`;
  };
  return {
    kind: own.faults[0]?.kind ?? 'node',
    name: formatList(own.faults.map(({ name }) => name)),
    state: own.down.length > 0 ? 'failed' : 'pending',
    text: `${outcomeCell(own)} in ${names[side]}${describeOther()}${example}`,
    side,
    actions: own.actions.map(formatAction),
  };
}

function interruptionView(interruption: DifferentInterruption, names: SideNames): DifferentFailureView {
  const { fault, side, actions } = interruption;
  const text = describeLonger(interruption, names);
  return { kind: fault.kind, name: fault.name, state: 'pending', text, side, actions: actions.map(formatAction) };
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
    ...untestedFailures(
      single.results.flatMap(({ untested, notTested }) => (untested && notTested.length > 0 ? untested : [])),
    ),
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
