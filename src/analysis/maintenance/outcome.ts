/** What the work on one element does, with its way back. The search and the verdict both read it from here. */
import { membersBehind, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Application, Server, VirtualMachine } from '../../model/elements';
import { failsWith } from '../../model/needs/failures';
import { domainControllersOf } from '../../model/needs/needs';
import { applicationsOffByDesign, isOffByDesign, listedOutagesOf, memberOutagesIn } from '../../run/applications';
import type { Outage, Run, Subject } from '../../run/trace';
import { allDown, lostApplications } from '../failures/outcome';
import type { FailureSimulator } from '../failures/simulator';
import { isClusterStop } from '../result/quorum-loss';
import type { HostUpdate } from './step';

/** Checks whether an outage lasts until the element is back. Equipment serves again before any node has booted. */
export function lastsForWork({ started_ms, booted_ms, measures }: HostUpdate, { from_ms, to_ms }: Outage): boolean {
  return from_ms < started_ms && (to_ms ?? Infinity) >= (measures.equipment.length > 0 ? started_ms : booted_ms);
}

/** Checks whether something runs when the work ends, and only its clients have yet to find it. */
export function waitsForClients({ started_ms }: HostUpdate, { waits }: Outage): boolean {
  return waits.findLast(({ from_ms }) => from_ms < started_ms)?.why === 'reconnect';
}

function isApplicationOff(cluster: Cluster, run: Run, step: HostUpdate, application: Application): boolean {
  const outagesOf = memberOutagesIn(cluster, run);
  const lasting = (outages: readonly Outage[]): readonly Outage[] =>
    outages.filter((outage) => lastsForWork(step, outage));
  if (lasting(outagesOf(application)).length === 0) return false;
  const ownOutagesOf = (member: Member): readonly Outage[] =>
    member.kind === 'server' ? outagesOf(member) : listedOutagesOf(run, member);
  const causes = [...membersBehind(cluster, application)]
    .filter(({ kind }) => kind !== 'application' && kind !== 'workload')
    .flatMap((member) => lasting(ownOutagesOf(member)));
  return causes.length === 0 || !causes.every((outage) => waitsForClients(step, outage));
}

/** Returns the applications that should serve, and are off while the element is. */
export function applicationsOffDuring(cluster: Cluster, run: Run, step: HostUpdate): readonly Application[] {
  return cluster.applications.all.filter(
    (application) =>
      !applicationsOffByDesign(cluster).has(application.name) && isApplicationOff(cluster, run, step, application),
  );
}

/** Checks whether all domain controllers are off while the element is. */
export function lacksDomainDuring(cluster: Cluster, run: Run, step: HostUpdate): boolean {
  const devices = step.measures.equipment.flatMap(({ fault }) => (fault ? failsWith(cluster, fault).devices : []));
  const isOff = (controller: Server | VirtualMachine): boolean =>
    controller.kind === 'server'
      ? devices.includes(controller)
      : listedOutagesOf(run, controller).some((outage) => lastsForWork(step, outage));
  const running = domainControllersOf(cluster).filter((controller) => !isOffByDesign(cluster, controller));
  return running.length > 0 && running.every(isOff);
}

export interface StepOutcome {
  readonly losesData: boolean;
  /** The number of orders that the cluster refuses. */
  readonly refusals: number;
  /** The number of services and applications that do not come back. The cluster itself counts too. */
  readonly stayingDown: number;
  readonly stopsCluster: boolean;
  /** The services and applications that are off while the element is, whether they were stopped or not. */
  readonly off: readonly Subject[];
  readonly lacksDomain: boolean;
  /** The names of the nodes that drop out of the cluster without being shut down. */
  readonly lostNodes: readonly string[];
  /** All other outages that the step causes. */
  readonly interruptions: readonly Outage[];
}

/** `run` ends with the step. */
export function outcomeOfStep(simulator: FailureSimulator, run: Run, step: HostUpdate): StepOutcome {
  const { cluster } = simulator;
  const outcome = simulator.evaluate(run, []);
  const events = run.events.filter(({ time_ms }) => time_ms >= step.from_ms);
  const ofHosts = events.filter(({ subject }) => !subject.cluster);
  const offApplications = applicationsOffDuring(cluster, run, step).map(({ name }) => name);
  const isOff = (outage: Outage): boolean =>
    lastsForWork(step, outage) &&
    (outage.subject.kind === 'application'
      ? offApplications.includes(outage.subject.name)
      : !waitsForClients(step, outage));
  const caused = run.outages.filter(({ from_ms, began }) => began !== null && from_ms >= step.from_ms);
  return {
    losesData: outcome.dataAtRisk.length > 0,
    refusals: events.filter(({ code }) => code === 'refused').length,
    stayingDown: allDown(outcome).length + lostApplications(outcome).length + Number(!outcome.isClusterRunning),
    stopsCluster: step.measures.stopsCluster || ofHosts.some(isClusterStop),
    off: caused.filter(isOff).map(({ subject }) => subject),
    lacksDomain: lacksDomainDuring(cluster, run, step),
    lostNodes: ofHosts.filter(({ code }) => code === 'removed').map(({ subject }) => subject.name),
    interruptions: caused.filter((outage) => !isOff(outage)),
  };
}
