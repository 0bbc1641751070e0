/** Converts between the id of an element and its subject in a run. */

import { adaptersOf } from '../model/cabling';
import type { Cluster } from '../model/cluster';
import type { Adapter } from '../model/elements';
import { kindsWithState } from '../model/kinds';
import { siteLinks } from '../model/links';
import { adapterSubject, replicaSubject } from '../run/subjects';
import { subjectOf, type Subject } from '../run/trace';
import { deviceId, ids, machineId, parseId } from './ids';

function subjectOfAdapter({ nodes }: Cluster, { node, name }: Adapter): Subject {
  return adapterSubject(nodes.spelling(node) ?? node, name);
}

/** Returns undefined for what has no state, such as a file. */
export function subjectOfElement(cluster: Cluster, id: string): Subject | undefined {
  const prefix = parseId(id).kind;
  const kind = kindsWithState.find((candidate) => candidate === prefix);
  const name = id.slice(prefix.length + 1);
  switch (kind) {
    case 'adapter': {
      const adapter = adaptersOf(cluster).find((candidate) => deviceId(cluster, candidate) === id);
      return adapter && subjectOfAdapter(cluster, adapter);
    }
    case 'link':
      return siteLinks(cluster).find(({ sites }) => ids.link(sites[0].name, sites[1].name) === id);
    case 'replica': {
      const slash = name.lastIndexOf('/');
      return replicaSubject(name.slice(0, slash), name.slice(slash + 1));
    }
    default:
      return kind && subjectOf(kind, name);
  }
}

export function idOfSubject(cluster: Cluster, { kind, name }: Subject): string {
  const machine = kind === 'virtual_machine' ? cluster.virtualMachines.get(name.toLowerCase()) : undefined;
  if (machine) return machineId(machine);
  const link = kind === 'link' ? siteLinks(cluster).find((candidate) => candidate.name === name) : undefined;
  if (link) return ids.link(link.sites[0].name, link.sites[1].name);
  const adapter =
    kind === 'adapter'
      ? adaptersOf(cluster).find((candidate) => subjectOfAdapter(cluster, candidate).name === name)
      : undefined;
  return adapter ? deviceId(cluster, adapter) : `${kind}:${name}`;
}
