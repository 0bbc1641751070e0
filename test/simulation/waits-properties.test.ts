/** Holds the reasons that the engine records against the states of random runs. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Cluster } from '../../src/model/cluster';
import { endState } from '../../src/run/state';
import { eventOf, type Outage, type Run } from '../../src/run/trace';
import type { WaitReason } from '../../src/run/waits';
import { anyDesign, anyDesignWithInfrastructure } from '../analysis/any-design';
import { anyActions } from '../analysis/any-scenario';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { unexplainedOutages } from './every-run';
import { runOf } from './support';

/** Checks the last reason of an outage that does not end, as far as the state at the end shows it. */
function isConfirmed(cluster: Cluster, run: Run, { subject, waits }: Outage): boolean {
  const end = endState(run);
  const { why, event } = waits.at(-1) ?? {};
  const machine = cluster.virtualMachines.get(subject.name.toLowerCase());
  const group = cluster.groups.get(machine?.group ?? subject.name.toLowerCase())?.name ?? '';
  const isRunning = end.get('cluster', cluster.name, 'state') === 'running';
  const status = end.get('group', group, 'status');
  const facts: Partial<Record<WaitReason, boolean>> = {
    quorum: !isRunning,
    guest_quorum: end.get('guest_cluster', subject.name, 'state') === 'stopped',
    not_clustered: end.get('node', machine?.values.host?.name ?? '', 'state') === 'down',
    preempted: isRunning && (status === 'queued' || status === 'anti_affinity_conflict'),
    stopped: eventOf(run.events, event ?? 0)?.kind === 'action',
    no_auto_start: subject.kind === 'guest_cluster' || cluster.groups.get(group.toLowerCase())?.values.priority === why,
    paused:
      run.events.some(({ to }) => to === 'paused') || cluster.nodes.all.some(({ values }) => values.state === why),
  };
  return why !== undefined && facts[why] !== false;
}

describe('the engine', () => {
  it('records a reason for every outage, and a code for every event', () => {
    const anyRun = fc.tuple(fc.oneof(anyDesign, anyDesignWithInfrastructure), anyActions);
    const property = fc.property(anyRun, ([text, actionsFor]) => {
      const cluster = clusterOf(text);
      const run = runOf(
        cluster,
        actionsFor(cluster).map((line) => line.replace('at ', '')),
      );
      expect(unexplainedOutages(run)).toEqual([]);
      expect(run.outages.filter((one) => one.to_ms === null && !isConfirmed(cluster, run, one))).toEqual([]);
      const miscoded = run.events.filter(
        ({ kind, code, action }) => code === 'unknown' || (kind === 'action') !== (action !== undefined),
      );
      expect(miscoded).toEqual([]);
    });
    fc.assert(property, { numRuns: propertyRuns(2000) });
  });
});
