import type { Cluster } from '../../model/cluster';
import type { ClusterState } from '../../run/state';
import type { Subject } from '../../run/trace';
import type { DeclarationIndex } from '../things';

/** The data that an expression can access: a design and its state at a simulated time, in ms. */
export interface ObservedStep {
  readonly cluster: Cluster;
  readonly declarations: DeclarationIndex;
  readonly state: ClusterState;
  readonly time_ms: number;
  /** The element whose properties can be used without its name. */
  readonly subject: Subject | undefined;
}
