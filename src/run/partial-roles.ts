/** What is down of a role or guest cluster that still runs in part. Verdicts count it as down; only the words differ. */

import type { Cluster } from '../model/cluster';
import {
  isDiskResource,
  isOtherRole,
  type Resource,
  type Group,
  isAccessPoint,
  isService,
  servicesBesideMachines,
} from '../model/elements';
import { findGroup, guestOf, membersOf } from '../model/guest-clusters';
import { historyOf } from './history';
import { observedState } from './observed';
import { endState, type ClusterState } from './state';
import { eventOf, subjectOf, type Run, type Subject } from './trace';

/** Returns the resources of a role that are not online. A role can have an address in each subnet, and needs only one. */
export function missingResources<R extends Pick<Resource, 'kind'>>(
  resources: readonly R[],
  isOnline: (resource: R) => boolean,
): readonly R[] {
  const hasAddress = resources.some((resource) => resource.kind === 'ip_address' && isOnline(resource));
  return resources.filter((resource) => !isOnline(resource) && !(hasAddress && resource.kind === 'ip_address'));
}

/**
 * Returns the resources that a role has lost, if it still has its network names, an address and a service. Otherwise the
 * list is empty.
 */
export function resourcesLostBy<R extends Pick<Resource, 'kind'>>(
  { resources }: { readonly resources: readonly R[] },
  isOnline: (resource: R) => boolean,
  isExpected: (resource: R) => boolean,
): readonly R[] {
  const online = resources.filter(isOnline);
  const lost = missingResources(resources, isOnline).filter(isExpected);
  return online.some(isService) && !lost.some(isAccessPoint) ? lost : [];
}

/** Returns the names of the resources that a role has lost if it ends partially online. Otherwise the list is empty. */
export function lostResourcesOfPartialRole(cluster: Cluster, run: Run, { kind, name }: Subject): readonly string[] {
  const group = kind === 'group' ? findGroup(cluster, name.toLowerCase()) : undefined;
  if (!group || !isOtherRole(group)) return [];
  const isOnlineIn = (state: ClusterState) => (resource: Resource) =>
    observedState(cluster, state, subjectOf('resource', resource.name)) === 'online';
  return resourcesLostBy(group, isOnlineIn(endState(run)), isOnlineIn(run.initial)).map((resource) => resource.name);
}

/** A service in a role. */
export interface ServiceOutage {
  readonly name: string;
  /** The total time for which it was not online, such as during a failover of its role; Infinity if it stays down. */
  readonly outage_ms: number;
}

function outagesInRole(
  cluster: Cluster,
  run: Run,
  group: Group,
  services: readonly Resource[],
): readonly ServiceOutage[] {
  const history = historyOf(run);
  const guest = guestOf(cluster, group);
  const owners = [...cluster.nodes.all, ...(guest ? membersOf(cluster, guest) : [])];
  const disks = group.resources.filter(isDiskResource).map(({ name }) => subjectOf('resource', name));
  const stepsOfRole = [group, ...owners, ...disks].flatMap((subject) => history.changesOf(subject));
  return services.map(({ name }) => {
    const subject = subjectOf('resource', name);
    let outage_ms = 0;
    let down_ms: number | undefined;
    for (const step of [0, ...stepsOfRole, ...history.changesOf(subject)].sort((left, right) => left - right)) {
      const time_ms = eventOf(run.events, step)?.time_ms ?? 0;
      if (observedState(cluster, history.at(step), subject) !== 'online') down_ms ??= time_ms;
      else if (down_ms !== undefined) {
        outage_ms += time_ms - down_ms;
        down_ms = undefined;
      }
    }
    return { name, outage_ms: down_ms === undefined ? outage_ms : Infinity };
  });
}

/** Returns the services that a role still runs if it ends partially online. Otherwise the list is empty. */
export function remainingServicesOf(cluster: Cluster, run: Run, role: Subject): readonly ServiceOutage[] {
  const group = findGroup(cluster, role.name.toLowerCase());
  if (!group || lostResourcesOfPartialRole(cluster, run, role).length === 0) return [];
  const all = outagesInRole(cluster, run, group, group.resources.filter(isService));
  return all.filter(({ outage_ms }) => outage_ms < Infinity);
}

/** Returns how long each service beside the virtual machines of a role is down, if it runs at the start. */
export function outagesBesideMachines(cluster: Cluster, run: Run, role: Group): readonly ServiceOutage[] {
  const services = servicesBesideMachines(role).filter(
    ({ name }) => observedState(cluster, run.initial, subjectOf('resource', name)) === 'online',
  );
  return services.length === 0 ? [] : outagesInRole(cluster, run, role, services);
}
