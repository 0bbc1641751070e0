/** The impact graph before it has boxes and positions. */

import type { ImpactNote, ShapeKind } from '../../diagram';
import type { Effect } from '../../preview';

export interface ImpactNode {
  /** Its id in the other views. */
  readonly id: string;
  readonly kind: ShapeKind;
  readonly name: string;
  /** A `step` and a `storage` stand between an outage and what has failed. */
  readonly part: 'application' | 'service' | 'step' | 'storage' | 'failed';
  readonly effect: Effect;
  /** Takes the place of the words for the effect, such as "fails". */
  readonly result: string | undefined;
  /** Such as "may lose data". It can be empty. */
  readonly remark: string;
  readonly causes: readonly ImpactNode[];
}

export interface ImpactGraph {
  /** Such as "If CSV1 fails". */
  readonly title: string;
  readonly headline: string;
  /** Each comes after its causes. */
  readonly nodes: readonly ImpactNode[];
  readonly notes: readonly ImpactNote[];
}
