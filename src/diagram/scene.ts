/** The kinds of things that diagrams show, and the findings on them. */

import type { Severity } from '../language/finding';

/** What a shape represents. Each kind has an icon and a name for screen readers. */
export type ShapeKind =
  | 'cluster'
  | 'network'
  | 'workload'
  | 'node'
  | 'storage'
  | 'disk'
  | 'passthrough'
  | 'volume'
  | 'mount_point'
  | 'shared_volume'
  | 'vhd'
  | 'differencing'
  | 'configuration'
  | 'virtual_machine'
  | 'group'
  | 'network_name'
  | 'ip_address'
  | 'file_server'
  | 'file_share'
  | 'service'
  | 'application'
  | 'script'
  | 'resource'
  | 'witness'
  | 'gate'
  | 'lane'
  | 'site'
  | 'rack'
  | 'guest_cluster'
  | 'nlb_cluster';

/** Findings of one element, with the highest severity. */
export interface FindingCount {
  readonly severity: Severity;
  readonly count: number;
  /** First message of that severity, for the hover card. */
  readonly message: string;
}
