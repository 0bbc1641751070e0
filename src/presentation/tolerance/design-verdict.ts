/** The one verdict on a design. Pages, side bar, commands and the report show it, and add no judgement of their own. */
import { elementsFailedBy, type Fault } from '../../analysis/failures/faults';
import { describeReason, type Loss } from '../../analysis/failures/losses';
import { servicesOf, type Service } from '../../analysis/failures/services';
import type { UntestedFaults } from '../../analysis/failures/untested';
import type { RecoverySummary } from '../../analysis/tolerance/recoverable';
import { partsOfPoints } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { elementKinds, locationKinds, type FaultKind } from '../../model/kinds';
import { distinct } from '../../util/arrays';
import { capitalised, formatCount, formatList, formatNumber } from '../../util/text';
import {
  afterSettling,
  describeDownAtRest,
  describeRecoverySteps,
  describeUnprotected,
  formatServiceCount,
  formatServiceNames,
} from '../verdict';

/** Failures after which services stay down. */
interface FatalFailures {
  /** None if the services are down even without a failure. */
  readonly faults: readonly Fault[];
  readonly lost: readonly Loss[];
  readonly isAfterSettling: boolean;
  /** What an administrator can do; undefined if no step helps, or if that was not searched for. */
  readonly recovery?: RecoverySummary | undefined;
}

/** What was simulated, and its results. */
export interface TestedFailures {
  /** Each of them has failed alone. */
  readonly faults: readonly Fault[];
  /** They have also failed together, up to this number. */
  readonly failures: number;
  /** Whether they fail one after another. */
  readonly ordered?: boolean;
  readonly fatal: readonly FatalFailures[];
  readonly untested: readonly Pick<UntestedFaults, 'faults'>[];
  /** Services that the design leaves down with their own node. */
  readonly unprotected: readonly Service[];
  /** The longest interruption; null if there is none, undefined if they were not measured. */
  readonly longest?:
    | {
        readonly service: Service;
        readonly faults: readonly Fault[];
        readonly outage_ms: number;
      }
    | null
    | undefined;
}

export interface DesignVerdict {
  /**
   * Red: it does not survive the nodes that it should tolerate. Amber: only the loss of something else keeps a service
   * down, or one is not protected. None: there is nothing to judge.
   */
  readonly mark: 'green' | 'amber' | 'red' | 'none';
  /** `Survives any one node, but not the loss of SAN`, or `Survives any one node. The loss of London needs an administrator` */
  readonly headline: string;
  /** The headline as it follows the name of the cluster: `survives any one node, but …`. */
  readonly predicate: string;
  /** At most one sentence. */
  readonly sentence: string;
  /** `any one node or site`; undefined if nothing is survived. */
  readonly survived: string | undefined;
  /** `the loss of SAN`; undefined if no failure keeps a service down. */
  readonly notSurvived: string | undefined;
}

/** More elements are counted. */
const maxNamed = 3;

const numberWords = ['no', 'one', 'two', 'three'];

function isLocation(kind: FaultKind): boolean {
  return locationKinds.some((one) => one === kind);
}

function isOfNodes({ faults }: FatalFailures): boolean {
  return faults.every(({ kind }) => kind === 'node');
}

/** The name of a place or network does not say that it is one, and that of a witness is a path or an account. */
function nameOf({ kind, name, sites }: Fault): string {
  if (sites) return `the link between ${formatList(sites)}`;
  return kind === 'witness' ? 'the witness' : isLocation(kind) || kind === 'network' ? `${kind} ${name}` : name;
}

/** Returns `SAN or site North`, `any node`, `5 of 64 nodes` or `site North or 3 other elements`. */
function formatAlternatives(faults: readonly Fault[], all: readonly Fault[], name = nameOf): string {
  const places = faults.filter(({ kind }) => isLocation(kind));
  const links = faults.filter(({ kind }) => kind === 'link');
  const others = faults.filter(({ kind }) => !isLocation(kind) && kind !== 'link');
  const [first] = [...places, ...links, ...others];
  const isOneKind = faults.every(({ kind }) => kind === first?.kind);
  const count = all.filter(({ kind }) => kind === first?.kind).length;
  if (first && isOneKind && faults.length === count && count > 2) return `any ${first.kind}`;
  if (!first || faults.length <= maxNamed) return formatList([...others, ...places, ...links].map(name), 'or');
  return isOneKind
    ? `${formatNumber(faults.length)} of ${formatNumber(count)} ${elementKinds[first.kind].plural}`
    : `${name(first)} or of ${formatCount(faults.length - 1, 'other element')}`;
}

/** Names the largest failures of which every one is survived. Beside nodes, only sites and racks with nodes are worth naming. */
function describeSurvived(cluster: Cluster, { faults, failures, fatal, untested }: TestedFailures): string | undefined {
  const open = [...fatal, ...untested].map((one) => one.faults);
  const kinds = distinct(faults.map(({ kind }) => kind));
  const atOnce = open.reduce((min, { length }) => Math.min(min, length - 1), Math.min(failures, faults.length));
  if (atOnce > 1) {
    const [only] = kinds;
    const noun = only && kinds.length === 1 ? elementKinds[only].plural : 'failures';
    return `any ${numberWords[atOnce] ?? atOnce} ${noun}`;
  }
  const sound = kinds.filter((kind) => !open.some((set) => set.length === 1 && set[0]?.kind === kind));
  const hasNodes = (kind: FaultKind): boolean =>
    elementsFailedBy(
      cluster,
      faults.filter((fault) => fault.kind === kind),
    ).nodes.size > 0;
  const places = locationKinds.filter((kind) => sound.includes(kind) && hasNodes(kind));
  const named = sound.includes('node') ? ['node', ...places] : sound;
  return named.length > 0 ? `any one ${formatList(named, 'or')}` : undefined;
}

/** Returns the single failures, without those that are part of another. */
function singlesAmong(cluster: Cluster, fatal: readonly FatalFailures[]): readonly FatalFailures[] {
  const singles = fatal.flatMap((one) =>
    one.faults.length === 1 ? one.faults.map((fault) => ({ fault, lost: [one] })) : [],
  );
  const parts = partsOfPoints(cluster, singles);
  return singles.flatMap(({ fault, lost }) => (parts.has(fault) ? [] : lost));
}

/** Returns the failures that the headline names: single ones if there are any. */
function namedAmong(cluster: Cluster, fatal: readonly FatalFailures[]): readonly FatalFailures[] {
  const singles = singlesAmong(cluster, fatal);
  return singles.length > 0 ? singles : fatal.slice(0, 1);
}

/** Returns `, nor of SAN` or `, nor of site North or 3 other elements`, to follow the nodes that are not survived. */
function describeBesideNodes(cluster: Cluster, fatal: readonly FatalFailures[]): string {
  const faults = singlesAmong(cluster, fatal).flatMap((one) => (isOfNodes(one) ? [] : one.faults));
  const named = faults.length === 1 ? faults[0] : faults.find(({ kind }) => isLocation(kind));
  const rest = faults.length - (named ? 1 : 0);
  const parts = [...(named ? [nameOf(named)] : []), ...(rest > 0 ? [formatCount(rest, 'other element')] : [])];
  return parts.length === 0 ? '' : `, nor of ${parts.join(' or ')}`;
}

function describeLoss(named: readonly FatalFailures[], { faults: all, ordered }: TestedFailures): string {
  const faults = named.flatMap((one) => one.faults);
  if (faults.length === named.length) return `the loss of ${formatAlternatives(faults, all)}`;
  const names = faults.map(nameOf);
  return `the loss of ${ordered ? names.join(', then ') : `${formatList(names)} together`}`;
}

/** Says what stays down and why, without the full stop. */
function describeFatal(cluster: Cluster, { faults, lost, isAfterSettling }: FatalFailures, isOnly: boolean): string {
  const [first] = lost;
  if (!first) return '';
  const services = lost.map(({ service }) => service);
  if (faults.length === 0) return `${first.service.name} is down because ${describeReason([first])}`;
  const isOne = lost.length === 1;
  const all = lost.length > 2 && lost.length === servicesOf(cluster).length ? 'all ' : '';
  const who = isOne ? first.service.name : all + formatServiceCount(services, 'VM');
  const isSame = lost.every(({ why }) => why === first.why);
  const isStorage = faults.length === 1 && faults.every(({ kind }) => kind === 'storage' || kind === 'disk');
  if (isOnly && isStorage && isSame && first.why === 'disk')
    return `${isOne ? who : capitalised(who)} ${isOne ? 'needs' : 'need'} its data`;
  const example = isSame ? '' : `, ${first.service.name} for example`;
  const reason = describeReason(isSame ? lost : [first]);
  const when = isAfterSettling ? ` ${afterSettling}` : '';
  const names = formatList(faults.map(nameOf));
  return `If ${names} ${faults.length === 1 ? 'fails' : 'fail'}${when}, ${who} ${isOne ? 'stays' : 'stay'} down${example} because ${reason}`;
}

/** Returns `The loss of London needs an administrator`. */
function describeRecoverable(recoverable: readonly FatalFailures[], { faults: all }: TestedFailures): string {
  const faults = recoverable.flatMap((one) => one.faults);
  const names = formatAlternatives(faults, all, (fault) => (fault.kind === 'site' ? fault.name : nameOf(fault)));
  return `The loss of ${names} needs an administrator`;
}

function describeLongest({ longest }: TestedFailures): string {
  if (!longest) return longest === null ? 'Nothing is interrupted' : '';
  const { outage_ms, service, faults } = longest;
  return `The longest interruption takes ${formatRounded(outage_ms)}: ${service.name} after the loss of ${formatList(faults.map(nameOf))}`;
}

function verdict(
  mark: DesignVerdict['mark'],
  predicate: string,
  clauses: readonly string[],
  { survived, notSurvived }: Partial<DesignVerdict> = {},
): DesignVerdict {
  const text = clauses.filter((clause) => clause !== '').join('; ');
  return { mark, headline: capitalised(predicate), predicate, sentence: text && `${text}.`, survived, notSurvived };
}

/** Returns the verdict on the failures that were simulated. */
export function designVerdict(cluster: Cluster, tested: TestedFailures): DesignVerdict {
  const { fatal, unprotected } = tested;
  if (cluster.nodes.all.length === 0)
    return verdict(cluster.virtualMachines.all.length > 0 ? 'red' : 'none', 'has no nodes', ['Add node blocks']);
  const atRest = fatal.find((one) => one.faults.length === 0);
  if (atRest) {
    const headline = describeDownAtRest(atRest.lost.map(({ service }) => service));
    return { ...verdict('red', `is not fully online: ${headline}`, [describeFatal(cluster, atRest, true)]), headline };
  }
  if (servicesOf(cluster).length === 0 && fatal.length === 0)
    return verdict('none', 'runs no virtual machine or role, so it has nothing to lose', []);
  const survived = describeSurvived(cluster, tested);
  if (fatal.length === 0) {
    if (survived === undefined)
      return verdict('none', 'has failures that cannot be tested', ['No other failure keeps a role down']);
    const predicate = `survives ${survived}${describeUnprotected(unprotected, 'VM')}`;
    return verdict(unprotected.length > 0 ? 'amber' : 'green', predicate, [describeLongest(tested)], { survived });
  }

  const ofNodes = fatal.filter((one) => isOfNodes(one) && one.faults.length <= Math.max(1, cluster.tolerates));
  const named = namedAmong(cluster, ofNodes.length > 0 ? ofNodes : fatal);
  const worst = named.reduce((one, other) => (other.lost.length > one.lost.length ? other : one));
  const notSurvived = describeLoss(named, tested) + (ofNodes.length > 0 ? describeBesideNodes(cluster, fatal) : '');
  const clauses = [
    describeFatal(cluster, worst, named.length === 1 && !worst.recovery),
    worst.recovery ? describeRecoverySteps(worst.recovery) : '',
    unprotected.length > 0
      ? `${formatServiceNames(unprotected)} ${unprotected.length === 1 ? 'is' : 'are'} not protected`
      : '',
  ];
  const mark = ofNodes.length > 0 && cluster.tolerates > 0 ? 'red' : 'amber';
  if (ofNodes.some((one) => one.faults.length === 1))
    return verdict(mark, `does not survive ${notSurvived}`, clauses, { notSurvived });
  const except = unprotected.length > 0 ? ` except for ${formatServiceCount(unprotected, 'VM')}` : '';
  if (mark === 'red' || survived === undefined)
    return verdict(mark, `does not survive ${notSurvived}`, clauses, { survived, notSurvived });
  const recoverable = named.filter(({ recovery }) => recovery?.stillDown === 0);
  const others = named.filter((one) => !recoverable.includes(one));
  const predicate = [
    `survives ${survived}${except}`,
    others.length > 0 ? `, but not ${describeLoss(others, tested)}` : '',
    recoverable.length > 0 ? `. ${describeRecoverable(recoverable, tested)}` : '',
  ].join('');
  return verdict(mark, predicate, clauses, { survived, notSurvived });
}
