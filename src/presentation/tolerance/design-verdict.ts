/** The words of the verdict on the failures of a design. Pages, side bar, commands and the report all show these. */
import { elementsFailedBy, type Fault, faultsKey } from '../../analysis/failures/faults';
import { type Outcome, longestInterruption, needingRepair, worstOutcome } from '../../analysis/failures/outcome';
import { servicesWithoutHost, servicesOf, type Service } from '../../analysis/failures/services';
import {
  describeServices,
  describeState,
  formatAny,
  formatFailed,
  formatServiceCount,
  formatServiceNames,
  formatServices,
  outcomeHeadline,
  headlineSettings,
} from '../../analysis/failures/wording';
import { undeclaredKinds } from '../../analysis/tolerance/required';
import { partsAmong } from '../../analysis/tolerance/single-faults';
import {
  kindsAsAsked,
  survivedKinds,
  requiredAmong,
  canTestFailures,
  verdictForFailures,
  type TestedFailures,
} from '../../analysis/tolerance/verdict';
import type { AskedQuestion } from '../../analysis/verdict/evidence';
import type { Verdict } from '../../analysis/verdict/verdict';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { elementKinds, locationKinds, type FaultKind } from '../../model/kinds';
import { mustSurvive } from '../../model/must-survive';
import { distinct, unique } from '../../util/arrays';
import { capitalised, formatCount, formatList, formatNumber, paragraph, formatSome } from '../../util/text';
import { fittingHeadline } from '../headline-length';
import { describeNoServices } from '../no-services';
import type { VerdictWords } from '../stated-verdict';
import { describeUnprotected } from '../verdict';

/** The words of a narrow row: `Survives any one node` and `but not SAN`. */
export type Brief = readonly [label: string, rest?: string];

/** From the fullest wording to the shortest. None may promise more than the verdict. */
export type Briefs = readonly [Brief, ...Brief[]];

/** The headline is `Survives any one node, but not the loss of SAN`, or `Survives any one node. The loss of London needs an administrator`. */
export interface DesignWords extends VerdictWords {
  /** The headline at full length, as it follows the name of the cluster: `survives any one node, but …`. */
  readonly predicate: string;
  /** The side bar shows the first that fits. */
  readonly briefs: Briefs;
  /** `any one node or site`; undefined if nothing is survived. */
  readonly survived?: string | undefined;
  /** `the loss of SAN`; undefined if no failure keeps a service down. */
  readonly notSurvived?: string;
}

export type DesignVerdict = Verdict & DesignWords;

/** More elements are counted. */
const maxNamed = 3;

function isLocation(kind: FaultKind): boolean {
  return locationKinds.some((one) => one === kind);
}

function isOfNodes({ faults }: Outcome): boolean {
  return faults.every(({ kind }) => kind === 'node');
}

/** Returns `SAN or site North`, `any of the 3 nodes`, `5 of 64 nodes` or `site North or 3 other elements`. */
export function formatAlternatives(faults: readonly Fault[], all: readonly Fault[], name = formatFailed): string {
  const places = faults.filter(({ kind }) => isLocation(kind));
  const links = faults.filter(({ kind }) => kind === 'link');
  const others = faults.filter(({ kind }) => !isLocation(kind) && kind !== 'link');
  const [first] = [...places, ...links, ...others];
  const isOneKind = faults.every(({ kind }) => kind === first?.kind);
  const count = all.filter(({ kind }) => kind === first?.kind).length;
  if (first && isOneKind && faults.length === count && count > 2)
    return `any of the ${formatNumber(count)} ${elementKinds[first.kind].plural}`;
  if (!first || faults.length <= maxNamed) return formatList([...others, ...places, ...links].map(name), 'or');
  return isOneKind
    ? `${formatNumber(faults.length)} of ${formatNumber(count)} ${elementKinds[first.kind].plural}`
    : `${name(first)} or ${formatCount(faults.length - 1, 'other element')}`;
}

/** Names the largest failures of which every one is survived. Beside nodes, these are sites and racks with nodes, and `must_survive`. */
function describeSurvived(cluster: Cluster, tested: TestedFailures): string | undefined {
  const { faults, failures, fatal, untested } = tested;
  const open = [...fatal, ...untested].map((one) => one.faults);
  const kinds = kindsAsAsked(tested, faults);
  const atOnce = open.reduce((min, { length }) => Math.min(min, length - 1), Math.min(failures, faults.length));
  if (atOnce > 1) return formatAny(kinds, atOnce);
  const sound = survivedKinds(tested);
  const hasNodes = (kind: FaultKind): boolean =>
    elementsFailedBy(
      cluster,
      faults.filter((fault) => fault.kind === kind),
    ).nodes.size > 0;
  const places = locationKinds.filter((kind) => sound.includes(kind) && hasNodes(kind));
  const required = sound.filter((kind) => mustSurvive(cluster, { kind }));
  const named = sound.includes('node') ? distinct<FaultKind>(['node', ...places, ...required]) : sound;
  return named.length > 0 ? formatAny(named) : undefined;
}

/** Returns the single failures, without those that are part of another. */
function singlesAmong(cluster: Cluster, fatal: readonly Outcome[]): readonly Outcome[] {
  const parts = partsAmong(cluster, fatal);
  return fatal.filter(({ faults: [fault, second] }) => fault && !second && !parts.has(fault));
}

/** Returns the failures that the headline names: single ones if there are any. */
function namedAmong(cluster: Cluster, fatal: readonly Outcome[]): readonly Outcome[] {
  const singles = singlesAmong(cluster, fatal);
  return singles.length > 0 ? singles : fatal.slice(0, 1);
}

/** Returns `, nor of SAN` or `, nor of site North or 3 other elements`, to follow the nodes that are not survived. */
function describeBesideNodes(cluster: Cluster, fatal: readonly Outcome[]): string {
  const faults = singlesAmong(cluster, fatal).flatMap((one) => (isOfNodes(one) ? [] : one.faults));
  const named = faults.length === 1 ? faults[0] : faults.find(({ kind }) => isLocation(kind));
  const rest = faults.length - (named ? 1 : 0);
  const parts = [...(named ? [formatFailed(named)] : []), ...(rest > 0 ? [formatCount(rest, 'other element')] : [])];
  return parts.length === 0 ? '' : `, nor of ${parts.join(' or ')}`;
}

/** Returns `SAN or site North` for single faults, or `HV-01 and HV-02 together` for one set of several. */
function formatLost(named: readonly Pick<Outcome, 'faults'>[], all: readonly Fault[], ordered = false): string {
  const faults = named.flatMap((one) => one.faults);
  if (faults.length === named.length) return formatAlternatives(faults, all);
  const names = faults.map(formatFailed);
  return ordered ? names.join(', then ') : `${formatList(names)} together`;
}

/** Returns what is not survived: `the loss of SAN`. `all`: the faults that were tested. */
export function describeLoss(named: readonly Outcome[], all: readonly Fault[], ordered = false): string {
  return `the loss of ${formatLost(named, all, ordered)}`;
}

/** Returns `the loss of SAN or 4 other failures`, and the same without a name. `count` includes the worst. */
function shortLosses(worst: Outcome, count: number, ordered?: boolean): readonly [named: string, counted: string] {
  const others = count > 1 ? ` or ${formatCount(count - 1, 'other failure')}` : '';
  const { length } = worst.faults;
  const counted = length > 1 ? `a combination of ${length} failures${others}` : formatCount(count, 'single failure');
  return [describeLoss([worst], [], ordered) + others, counted];
}

/** The headline already names the only storage that is not survived. */
function describeWorst(cluster: Cluster, worst: Outcome, isOnly: boolean): string {
  const { faults, down, lost, recovery } = worst;
  const total = servicesOf(cluster).length;
  const isStorage = faults.length === 1 && faults.every(({ kind }) => kind === 'storage' || kind === 'disk');
  if (!isOnly || recovery || !isStorage || lost.some(({ why }) => why !== 'disk')) return outcomeHeadline(worst, total);
  const who = formatServices(down, total);
  return down.length === 1 ? `${who} needs its data` : `${capitalised(who)} need its data`;
}

/** Names the failures that can cost data, unless the sentence about the worst one already warns of that. */
function describeOtherDataLoss(singles: readonly Outcome[], worst: Outcome, all: readonly Fault[]): string {
  const risky = singles.filter(({ dataAtRisk }) => dataAtRisk.length > 0);
  return risky.length === 0 || worst.dataAtRisk.length > 0 ? '' : `${describeLoss(risky, all)} can cost data`;
}

function describeLongest({ outcomes }: TestedFailures): string {
  if (!outcomes) return '';
  const longest_ms = Math.max(0, ...outcomes.map(longestInterruption));
  const slowest = outcomes.find((one) => longestInterruption(one) === longest_ms);
  const service = slowest?.interrupted.find(({ outage_ms }) => outage_ms === longest_ms)?.service;
  if (!slowest || !service) return 'Nothing is interrupted';
  return `The longest interruption takes ${formatRounded(longest_ms)}: ${service.name} after the loss of ${formatList(slowest.faults.map(formatFailed))}`;
}

/** `shorter`: headlines for a predicate that is too long for one. */
function words(
  predicate: string,
  clauses: readonly string[],
  { shorter = [], ...more }: Partial<DesignWords> & { readonly shorter?: readonly string[] } = {},
): DesignWords {
  const headline = fittingHeadline(capitalised(predicate), ...shorter);
  const text = clauses.filter((clause) => clause !== '').join('; ');
  return { headline, predicate, briefs: [[headline]], sentence: text && `${text}.`, ...more };
}

/** `others` names failures that are not required. It may be left out, because the next row lists them. */
function survivalBriefs(survived: string, unprotected: readonly Service[], others = ''): Briefs {
  const label = `Survives ${survived}`;
  if (unprotected.length > 0) {
    const counted = formatServiceCount(unprotected, 'VM');
    return [[label, `except for ${counted}`], [describeState('unprotected', counted, unprotected.length)]];
  }
  return [[label, others], [label], ['Survives the required failures']];
}

/** Returns `1 failed site`, `2 failed nodes` or `2 failures`. */
function formatFailedCount({ faults }: Outcome): string {
  const [kind, other] = distinct(faults.map((fault) => fault.kind));
  return formatCount(faults.length, kind && !other ? `failed ${kind}` : 'failure');
}

/** Adds a reservation of a word or two to each wording. */
export function withReservation(briefs: Briefs, reservation: string, last: Brief): Briefs {
  const extend = ([label, rest]: Brief): Brief => [label, rest ? `${rest} · ${reservation}` : reservation];
  const [first, ...others] = briefs;
  return [extend(first), ...others.map(extend), last];
}

function describeFailures(cluster: Cluster, tested: TestedFailures): DesignWords {
  const { faults: all, ordered, fatal, unprotected } = tested;
  if (cluster.nodes.all.length === 0)
    return words('has no nodes', ['Add node blocks'], {
      briefs: [['No nodes yet']],
    });
  const atRest = fatal.find((one) => one.faults.length === 0);
  if (atRest) {
    const down = describeServices('atRest', atRest.down, maxNamed);
    const headline = fittingHeadline(down, describeServices('atRest', atRest.down));
    const label = `${formatServiceCount(atRest.down, 'VM')} cannot run`;
    return words(`is not fully online: ${down}`, [outcomeHeadline(atRest)], {
      headline,
      briefs: [[label, formatServiceNames(atRest.down)], [label]],
      settings: headlineSettings(atRest),
    });
  }
  if (servicesOf(cluster).length === 0 && servicesWithoutHost(cluster).length > 0 && fatal.length === 0)
    return words(`${describeNoServices(cluster)}, so nothing is protected`, [], {
      briefs: [['Nothing is protected']],
    });
  if (servicesOf(cluster).length === 0 && fatal.length === 0)
    return words('runs no virtual machine or role, so it has nothing to lose', [], {
      briefs: [['No roles yet']],
    });
  const survived = describeSurvived(cluster, tested);
  const ofNodes = fatal.filter((one) => isOfNodes(one) && one.faults.length <= Math.max(1, cluster.tolerates));
  const ofRequired = requiredAmong(cluster, tested, fatal);
  const isMissed = ofRequired.length > 0;
  const named = namedAmong(cluster, [ofNodes, ofRequired].find(({ length }) => length > 0) ?? fatal);
  const worst = worstOutcome(named);
  const except = unprotected.length > 0 ? `except for ${formatServiceCount(unprotected, 'VM')}` : '';
  if (!worst) {
    if (survived === undefined)
      return words('has failures that cannot be tested', ['No other failure keeps a role down'], {
        briefs: [['Failures cannot be tested']],
      });
    const predicate = `survives ${survived}${describeUnprotected(unprotected, 'VM')}`;
    const shorter = [
      `Survives ${survived}${except && `, but ${describeServices('unprotected', unprotected)}`}`,
      paragraph(`Survives ${survived}`, except),
    ];
    return words(predicate, [describeLongest(tested)], {
      survived,
      briefs: survivalBriefs(survived, unprotected),
      shorter,
    });
  }

  const notSurvived =
    describeLoss(named, all, ordered) + (ofNodes.length > 0 ? describeBesideNodes(cluster, fatal) : '');
  const clauses = [
    describeWorst(cluster, worst, named.length === 1),
    describeOtherDataLoss(singlesAmong(cluster, fatal), worst, all),
    except && describeServices('unprotected', unprotected, maxNamed),
  ];
  const losses = shortLosses(worst, distinct([...named, ...singlesAmong(cluster, fatal)]).length, ordered);
  const denials = losses.map((loss) => `Does not survive ${loss}`);
  const survivesOne = !ofNodes.some((one) => one.faults.length === 1);
  if (!survivesOne || isMissed || survived === undefined) {
    const label = 'Does not survive';
    return words(`does not survive ${notSurvived}`, clauses, {
      notSurvived,
      briefs: [
        [label, notSurvived],
        [label, formatFailedCount(worst)],
      ],
      shorter: denials,
      settings: headlineSettings(worst),
      ...(survivesOne && { survived }),
    });
  }
  const recoverable = named.filter((one) => one.recovery && needingRepair(one).length === 0);
  const others = named.filter((one) => !recoverable.includes(one));
  const not = others.length > 0 ? formatLost(others, all, ordered) : '';
  const faults = recoverable.flatMap((one) => one.faults);
  const withSteps = formatAlternatives(faults, all, (fault) =>
    fault.kind === 'site' ? fault.name : formatFailed(fault),
  );
  const steps = withSteps && describeState('administrator', withSteps, 1);
  const predicate = `survives ${paragraph(survived, except)}${not && `, but not the loss of ${not}`}${steps && `. The loss of ${steps}`}`;
  const rest = [not && `but not ${not}`, steps].filter(Boolean).join('. ');
  const lead = `Survives ${paragraph(survived, except)}`;
  const counted = formatCount(named.length, 'other failure');
  const ends = not
    ? [`, but not ${losses[0]}`, ...(named.length > 1 ? [`, but not ${counted}`] : [])]
    : [`. ${describeState('administrator', counted, named.length)}`];
  const shorter = [...ends.map((end) => lead + end), ...denials];
  return words(predicate, clauses, {
    survived,
    notSurvived,
    settings: headlineSettings(worst),
    shorter,
    briefs: survivalBriefs(survived, unprotected, rest),
  });
}

const untestedRequirement: Brief = ['Not tested', 'a required failure'];

/** Returns the words for the required failures that are not tested; undefined if there are none. */
function describeUntested(cluster: Cluster, tested: TestedFailures, found: DesignWords): DesignWords | undefined {
  if (!canTestFailures(cluster)) return undefined;
  const { survived, notSurvived } = found;
  const clauses = notSurvived ? [`It does not survive ${notSurvived}`] : [];
  const common = { survived, ...(notSurvived && { notSurvived }), saidDoubts: ['not_tested'] } as const;
  const undeclared = formatList(undeclaredKinds(cluster, tested.askedKinds), 'or');
  if (undeclared !== '') {
    const briefs: Briefs = [['Not tested', `no ${undeclared} is declared`], untestedRequirement];
    return words(`must survive any one ${undeclared}, but declares none`, clauses, { ...common, briefs });
  }
  const open = requiredAmong(cluster, tested, tested.untested);
  if (open.length === 0) return undefined;
  const singles = open.filter(({ faults }) => faults.length === 1);
  const loss = `the loss of ${formatLost(singles.length > 0 ? singles : open.slice(0, 1), tested.faults)}`;
  const shorter = [`Must survive ${formatCount(open.length, 'failure that is', 'failures that are')} not tested`];
  return words(`must survive ${loss}, which is not tested`, clauses, {
    ...common,
    shorter,
    briefs: [['Not tested', loss], untestedRequirement],
  });
}

type ApplicationLosses = Pick<TestedFailures, 'applicationLosses' | 'faults' | 'ordered'>;

function lossOfApplications({ applicationLosses = [], faults, ordered }: ApplicationLosses): string {
  const sets = unique(applicationLosses, (loss) => faultsKey(loss.faults));
  const singles = sets.filter((loss) => loss.faults.length === 1);
  return `the loss of ${formatLost(singles.length > 0 ? singles : sets.slice(0, 1), faults, ordered)}`;
}

/** Returns `Shop stays down after the loss of site North`, and two shorter forms; nothing if no application does. */
export function describeApplicationLosses(tested: ApplicationLosses): readonly string[] {
  const { applicationLosses = [] } = tested;
  const names = distinct(applicationLosses.map(({ name }) => name));
  if (names.length === 0) return [];
  const sets = distinct(applicationLosses.map(({ faults }) => faultsKey(faults)));
  const possibly = `${formatSome(names, 2)} can stay down`;
  const areAlike = applicationLosses.length === names.length * sets.length;
  const state = areAlike ? describeState('down', formatSome(names, 2), names.length) : possibly;
  const counted = `${formatCount(names.length, 'application')} can stay down`;
  return [`${state} after ${lossOfApplications(tested)}`, possibly, counted];
}

/** Adds the applications that stay down although the roles survive. */
function withApplications(cluster: Cluster, tested: TestedFailures, ofServices: DesignWords): DesignWords {
  const { applicationLosses: all = [] } = tested;
  const required = requiredAmong(cluster, tested, all);
  const applicationLosses = required.length > 0 ? required : all;
  const [full, named = '', counted = ''] = describeApplicationLosses({ ...tested, applicationLosses });
  if (full === undefined) return ofServices;
  const { headline, predicate, briefs, survived, notSurvived, sentence } = ofServices;
  const [[label]] = briefs;
  const isClean = survived !== undefined && notSurvived === undefined && tested.unprotected.length === 0;
  const joint = isClean ? ', but ' : '. ';
  const whole = [headline + joint + full, headline + joint + named] as const;
  const fitting = fittingHeadline(...whole, `${label}, but ${named}`, `${label}, but ${counted}`);
  const isLossLeftOut = notSurvived !== undefined && (required.length > 0 || !whole.includes(fitting));
  const lead = {
    headline: fittingHeadline(full, named, counted),
    predicate: `does not survive ${lossOfApplications({ ...tested, applicationLosses })}: ${named}`,
  };
  return {
    ...ofServices,
    ...(required.length > 0 ? lead : { headline: fitting, predicate: predicate + joint + full }),
    sentence: isLossLeftOut ? `It does not survive ${notSurvived}${required.length > 0 ? ' either' : ''}.` : sentence,
    briefs: [[named], [counted]],
  };
}

/** The gravest leads: a required failure that is not survived, then one that is not tested. */
export function describeTested(cluster: Cluster, tested: TestedFailures): DesignWords {
  const ofServices = describeFailures(cluster, tested);
  if (requiredAmong(cluster, tested, tested.fatal).length > 0) return ofServices;
  return withApplications(cluster, tested, describeUntested(cluster, tested, ofServices) ?? ofServices);
}

/** Returns the verdict on the failures that were simulated. */
export function designVerdict(
  cluster: Cluster,
  tested: TestedFailures,
  questions: readonly AskedQuestion[] = [],
): DesignVerdict {
  return { ...verdictForFailures(cluster, tested, questions), ...describeTested(cluster, tested) };
}

/** Returns a verdict whose headline begins with the name of what it is about, as commands and reports say it. */
export function namedVerdict(name: string, verdict: DesignVerdict): DesignVerdict {
  return { ...verdict, headline: `${name} ${verdict.predicate}` };
}
