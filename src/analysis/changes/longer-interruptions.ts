/**
 * Finds the applications, and the services built to outlast the loss of a member, that one of two designs interrupts much longer.
 * Other roles only wait in another order when they are placed elsewhere, which does not count, unless they are preempted.
 */
import { membersBehind } from '../../model/applications';
import type { Application } from '../../model/elements';
import type { FaultKind } from '../../model/kinds';
import { availabilityGroupOf } from '../../model/replicas';
import { ioTimeout_ms } from '../../run/tolerated-waits';
import { isUntested, outageOf } from '../failures/outcome';
import type { Service } from '../failures/services';
import type { Counterparts } from './counterparts';
import type { Safety } from './safety';
import type { SingleFault } from '../tolerance/single-faults';

/** An interruption of a service or application that is much longer than any by this kind of failure in the other design. */
export interface LongerInterruption extends Pick<SingleFault, 'fault' | 'actions'> {
  readonly service: Pick<Service, 'name'>;
  /** Infinity for an application that stays down. */
  readonly outage_ms: number;
  /** The longest that ends in the other design; 0 if the service keeps running there. */
  readonly other_ms: number;
  /** For an application: its outage after the same failure, if the other design has that element. */
  readonly sameFault_ms?: number | undefined;
}

/** Much longer is at least half as long again, and a minute more. A wait within the I/O timeout only shows under a short RTO. */
export function isMuchLonger({ outage_ms, other_ms }: Pick<LongerInterruption, 'outage_ms' | 'other_ms'>): boolean {
  if (outage_ms <= ioTimeout_ms) return false;
  return other_ms < Infinity && outage_ms >= Math.max(other_ms * 1.5, other_ms + 60_000);
}

function hasMembers({ kind, group }: Service): boolean {
  if (kind === 'group') return group !== undefined && availabilityGroupOf(group) !== undefined;
  return kind !== 'virtual_machine';
}

/** Returns the preempted service with the longest interruption; none if no failure preempts any. */
function slowestPreempted({ onceStarted }: Safety): readonly Service[] {
  const all = onceStarted.flatMap(({ interrupted, preempted }) => {
    const stopped = new Set(preempted);
    return interrupted.filter(({ service }) => stopped.has(service) && !hasMembers(service));
  });
  const [slowest] = all.toSorted((one, other) => other.outage_ms - one.outage_ms);
  return slowest ? [slowest.service] : [];
}

function failuresOfKind({ onceStarted }: Safety, kind: FaultKind): readonly SingleFault[] {
  return onceStarted.filter(({ fault }) => fault.kind === kind);
}

/** The failures that keep an application down are counted, so that renaming an element changes nothing. */
function outagesOfApplication(
  service: Application,
  kind: FaultKind,
  own: Safety,
  other: Safety,
): readonly LongerInterruption[] {
  const counterpart = other.cluster.applications.get(service.key);
  if (!counterpart || other.verdicts.length === 0 || other.single.skipped.includes(kind)) return [];
  if (other.single.atRest.applications.some(({ name, isDownAnyway }) => isDownAnyway && name === counterpart.name))
    return [];
  const lengthsIn = (design: Safety, { name }: Application): ReadonlyMap<string, number> =>
    new Map(
      failuresOfKind(design, kind).map(({ fault, applicationCases }) => {
        const { isTested = true, outage_ms = 0 } = applicationCases.get(name) ?? {};
        return [fault.key, isTested ? outage_ms : Infinity];
      }),
    );
  const [here, there] = [lengthsIn(own, service), lengthsIn(other, counterpart)];
  const countFatal = (lengths: typeof here): number => [...lengths.values()].filter((ms) => ms === Infinity).length;
  const excess = countFatal(here) - countFatal(there);
  const other_ms = Math.max(0, ...[...there.values()].filter(Number.isFinite));
  const needed = [...membersBehind(own.cluster, service)].filter((member) => member.kind === kind);
  return failuresOfKind(own, kind).flatMap(({ fault, applicationCases }) => {
    const effect = applicationCases.get(service.name);
    // A design can leave its hardware out, but not what an application needs.
    const isKnown = there.size > 0 || needed.some(({ key }) => key === fault.key);
    if (!effect || !isKnown || there.get(fault.key) === Infinity) return [];
    const { actions, outage_ms } = effect;
    return excess > 0 || (excess === 0 && outage_ms < Infinity)
      ? { fault, actions, service, outage_ms, other_ms, sameFault_ms: there.get(fault.key) }
      : [];
  });
}

/** Returns the interruptions that are much longer in `own`, the largest difference first. */
export function longerInterruptions(
  own: Safety,
  other: Safety,
  counterparts: Counterparts,
): readonly LongerInterruption[] {
  const preempted = slowestPreempted(own);
  const services = own.services.filter((service) => hasMembers(service) || preempted.includes(service));
  const unmatched = other.services.filter(
    (service) => hasMembers(service) && !counterparts.ofService(other.cluster, service),
  );
  // A service without a counterpart may have been renamed to any of these.
  const candidatesOf = (service: Service): readonly Service[] => {
    const counterpart = counterparts.ofService(own.cluster, service);
    return counterpart ? [counterpart] : unmatched.filter(({ kind }) => kind === service.kind);
  };
  const found = [...new Set(own.onceStarted.map(({ fault }) => fault.kind))].flatMap((kind) => {
    const [results, otherResults] = [failuresOfKind(own, kind), failuresOfKind(other, kind)];
    const ofApplications = own.cluster.applications.all.flatMap((application) =>
      outagesOfApplication(application, kind, own, other),
    );
    if (otherResults.length === 0 || otherResults.some(isUntested)) return ofApplications;
    const ofServices = services.flatMap((service): readonly LongerInterruption[] => {
      const candidates = candidatesOf(service);
      if (candidates.length === 0) return [];
      const other_ms = candidates
        .flatMap((one) => otherResults.map((result) => outageOf(result, one)))
        .reduce((longest, ms) => Math.max(longest, ms));
      return results
        .map((one) => ({
          fault: one.fault,
          actions: one.actions,
          service,
          outage_ms: outageOf(one, service),
          other_ms,
        }))
        .filter(({ outage_ms }) => outage_ms < Infinity);
    });
    return [...ofApplications, ...ofServices];
  });
  return found
    .filter(isMuchLonger)
    .sort((one, next) => next.outage_ms - next.other_ms - (one.outage_ms - one.other_ms));
}
