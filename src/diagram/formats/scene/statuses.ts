/** Gives the elements of a scene the statuses that the pictures show. */

import type { Cluster } from '../../../model/cluster';
import type { Statuses } from '../../../run/status/statuses';
import { subjectOfElement } from '../../subjects';
import type { Scene } from './scene';

export function withStatuses(scene: Scene, cluster: Cluster, statuses: Statuses): Scene {
  const nodes = scene.nodes.map((node) => {
    const subject = subjectOfElement(cluster, node.id);
    return { ...node, status: subject && statuses.of(subject) };
  });
  return { ...scene, nodes };
}
