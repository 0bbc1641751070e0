import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { expectInOrder } from '../support/events';
import { runOf } from './support';

interface Report {
  readonly says: string;
  readonly design: string;
  readonly actions: readonly string[];
  /** Events in their order, as patterns of `eventsLike`. */
  readonly events: readonly string[];
  /** When the run ends, ms. */
  readonly end_ms?: number;
}

const vhd = (name: string): string => `vhd "C:\\ClusterStorage\\V\\${name}.vhdx"`;
const volume = 'storage S { }\ndisk V { storage = S  shared_volume = true  volume "C:\\ClusterStorage\\V" }';

const twoSpeeds = `cluster C { version = "2025"  maximum_parallel_migrations = 2  quorum { witness = "\\\\FS\\W" } }
network Slow { role = cluster_and_client  speed = 1Gbps }
network Fast { role = cluster  speed = 25Gbps }
node A { memory = 1TB }
node B { memory = 1TB }
node C { memory = 1TB  networks = [Slow] }
${volume}
group X { owner = A  virtual_machine X { memory = 128GB  ${vhd('x')} } }
group Y { owner = A  virtual_machine Y { memory = 128GB  ${vhd('y')} } }`;

const windowed = `cluster C { version = "2016"  quorum { witness = "\\\\FS\\W" } }
node A { memory = 64GB }
node B { memory = 64GB }
${volume}
group X {
  owner = A  preferred_owners = [A]  auto_failback = true  failback_window_start = 1  failback_window_end = 3
  virtual_machine X { memory = 1GB  ${vhd('x')} }
}`;

const ordered = `cluster C { version = "2022"  quorum { witness = "\\\\FS\\W" } }
node A { memory = 64GB }
storage S { }
group First { state = offline  generic_service First { } }
group Second { state = offline  starts_after = [First]  generic_service Second { } }`;

const pool = `cluster C { version = "2025"  quorum { witness = "\\\\FS\\W" } }
rack R1 { }
rack R2 { }
node A { memory = 64GB  rack = R1 }
node B { memory = 64GB  rack = R1 }
node C { memory = 64GB  rack = R2 }
node D { memory = 64GB  rack = R2 }
storage P { kind = storage_spaces_direct  repair_time = 2h }
disk V { storage = P  shared_volume = true  resiliency = two_way_mirror  volume "C:\\ClusterStorage\\V" }
disk W { storage = P  shared_volume = true  resiliency = four_copies  volume "C:\\ClusterStorage\\W" }`;

const three = `cluster C { version = "2012R2"  quorum { witness = "\\\\FS\\W" } }
node A { memory = 64GB }
node B { memory = 64GB }`;

const reports: readonly Report[] = [
  {
    says: 'live migrations over different networks do not slow each other down',
    design: twoSpeeds,
    actions: ['0s move group X to B', '0s move group Y to C'],
    events: ['62.915s, owner_changed, group X, on B', '1572.864s, owner_changed, group Y, on C'],
  },
  {
    says: 'live migrations over the same network share its speed',
    design: twoSpeeds,
    actions: ['0s move group X to B', '0s move group Y to B'],
    events: ['125.83s, owner_changed, group X, on B', '125.83s, owner_changed, group Y, on B'],
  },
  {
    says: 'a failback that an administrator was quicker to order does not keep the run going',
    design: windowed,
    actions: ['4h drain node A', '5h resume node A failback'],
    events: ['18012.288s, owner_changed, group X, on A'],
    end_ms: 18_012_288,
  },
  {
    says: 'a group that starts without the one before it says so',
    design: ordered,
    actions: ['0s online group Second'],
    events: ['600s, group Second: starts without First: it has waited for 10 min'],
  },
  {
    says: 'a repair says which volume needs a server that is still missing',
    design: pool,
    actions: ['0s shutdown node A', '1h start node A', '80m shutdown node C'],
    events: ['10800s, storage P: The data on A in pool P is up to date, except for V: this needs C'],
  },
  {
    says: 'a witness that fails while the cluster is off is named to the administrator',
    design: three,
    actions: ['0s shutdown node A', '1h shutdown node B', '2h fail witness', '3h start node B'],
    events: [
      '7200s, witness, to failed',
      '10800s, no_quorum, node B: 1 of 3 votes are present, but 2 are needed; the witness \\\\FS\\W is unavailable: start more nodes, or force quorum',
    ],
  },
];

describe('what events say', () => {
  it.each(reports)('$says', ({ design, actions, events, end_ms }) => {
    const run = runOf(clusterOf(design), actions);
    expectInOrder(run, events);
    if (end_ms !== undefined) expect(run.end_ms).toBe(end_ms);
  });
});
