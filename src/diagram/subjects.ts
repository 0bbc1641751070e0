/** Finds the subject of a run that the id of an element stands for. */

import { adaptersOf } from '../model/cabling';
import type { Cluster } from '../model/cluster';
import { kindsWithState } from '../model/kinds';
import { siteLinks } from '../model/links';
import { adapterSubject, replicaSubject } from '../run/subjects';
import { subjectOf, type Subject } from '../run/trace';
import { deviceId, ids, parseId } from './ids';

/** Returns undefined for what has no state, such as a file. */
export function subjectOfElement(cluster: Cluster, id: string): Subject | undefined {
  const prefix = parseId(id).kind;
  const kind = kindsWithState.find((candidate) => candidate === prefix);
  const name = id.slice(prefix.length + 1);
  switch (kind) {
    case 'adapter': {
      const adapter = adaptersOf(cluster).find((candidate) => deviceId(cluster, candidate) === id);
      return adapter && adapterSubject(cluster.nodes.spelling(adapter.node) ?? adapter.node, adapter.name);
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
