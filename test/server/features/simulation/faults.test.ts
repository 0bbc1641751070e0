import { describe, expect, it } from 'vitest';
import { interventionsAt } from '../../../../src/analysis/recovery/steps';
import { runToEnd } from '../../../../src/util/slices';
import { endState } from '../../../../src/run/state';
import { faultChoices } from '../../../../src/server/features/simulation/faults';
import { exampleText } from '../../../diagram/examples';
import { guestDisks } from '../../../diagram/guest-disks';
import { runOf } from '../../../simulation/support';
import { clusterOf } from '../../../support/design';
import { salesDesign } from '../../../support/result';

const campus = `cluster C { version = "2025"  quorum { model = node_and_cloud_majority  witness = "account" } }
  network LAN { role = cluster_and_client }
  network Ring { role = cluster }
  site East { }
  rack R1 { site = East }
  rack R2 { }
  storage SAN { nodes = [HostA, HostB] }
  node HostA { memory = 32GB  rack = R1 }
  node HostB { memory = 32GB  rack = R2 }
  node HostC { memory = 32GB  rack = R2  networks = [Ring] }`;

/**
 * Returns the actions that can be selected for a design, or for the final state of a run with the actions in `lines`.
 */
function offered(design: string, lines: readonly string[]): readonly string[] {
  const cluster = clusterOf(design);
  if (lines.length === 0) return faultChoices(cluster).map(({ action }) => action);
  const run = runOf(cluster, lines);
  const performed = run.input.actions.map(({ phrase }) => phrase);
  const interventions = runToEnd(interventionsAt(cluster, run.input, run.end_ms));
  return faultChoices(cluster, { state: endState(run), performed, interventions }).map(({ action }) => action);
}

describe('the list of faults', () => {
  it('has the disk of a guest cluster that the hosts do not cluster', () => {
    expect(offered(guestDisks.replace('size = 500GB', '$&  clustered = false'), [])).toContain('fail disk Data');
  });

  it.each<readonly [after: string, has: readonly string[], lacks: readonly string[]]>([
    ['', ['fail site East', 'fail rack R1', 'fail rack R2'], ['repair rack R2']],
    ['0s fail rack R1', ['repair rack R1', 'repair site East', 'fail rack R2'], ['fail rack R1']],
    ['0s fail node HostC', ['fail rack R2'], ['repair rack R2']],
    ['', ['disconnect node HostA from network LAN'], ['disconnect node HostC from network LAN']],
    ['', ['fail network Ring'], ['disconnect node HostA from network Ring', 'connect node HostA to network LAN']],
    ['0s disconnect node HostA from network LAN', ['connect node HostA to network LAN'], []],
    ['', ['disconnect node HostA from storage SAN'], ['disconnect node HostC from storage SAN']],
    ['', ['drain node HostA', 'shutdown node HostA', 'restart node HostA'], ['resume node HostA failback']],
    [
      '0s drain node HostA',
      ['resume node HostA', 'resume node HostA failback', 'restart node HostA'],
      ['drain node HostA'],
    ],
    ['0s shutdown node HostA', ['start node HostA'], ['shutdown node HostA', 'fail node HostA']],
    ['0s stop node HostA', ['start node HostA', 'fail node HostA'], ['stop node HostA', 'repair node HostA']],
  ])('after "%s" offers %j, not %j', (after, has, lacks) => {
    const actions = offered(campus, after === '' ? [] : [after]);
    expect(actions).toEqual(expect.arrayContaining([...has]));
    for (const action of lacks) expect(actions).not.toContain(action);
  });

  it.each<readonly [after: readonly string[], forced: readonly string[]]>([
    [['0s fail site London'], ['force quorum on node DR']],
    [['0s fail site London', '5m force quorum on node DR'], ['force failover of AG to DR']],
    [['0s fail node DB2'], ['force failover of AG to DR']],
    [['0s disconnect site London from site Leeds'], ['force failover of AG to DB2']],
  ])('after %j only offers to force what would be carried out', (after, forced) => {
    expect(offered(salesDesign, after).filter((action) => /^(force|online group)/.test(action))).toEqual(forced);
  });

  it('begins with the networks of a group', () => {
    const design = `${campus}
      network DMZ { virtual_switches = ["Edge"] }
      group Web { owner = HostA  ip_address Address { network = LAN } }
      group VM1 { owner = HostB  virtual_machine VM1 { memory = 1GB  virtual_switches = ["Edge"] } }`;
    const near = (group: string): readonly string[] =>
      faultChoices(clusterOf(design), undefined, group).flatMap((choice) =>
        choice.near && choice.group === 'network' ? [choice.action] : [],
      );
    expect(near('Web').slice(0, 2)).toEqual(['fail network LAN', 'disconnect node HostA from network LAN']);
    expect(near('VM1').slice(0, 2)).toEqual(['fail network DMZ', 'disconnect node HostB from network DMZ']);
  });

  it('offers no drain before Windows Server 2012', () => {
    const old = offered(campus.replace('2025', '2008R2'), ['0s pause node HostA']);
    expect(old).toContain('resume node HostA');
    expect(old.filter((action) => /drain|failback/.test(action))).toEqual([]);
  });
});

describe('the description of a storage that can fail', () => {
  it.each([
    ['Array', '2 disks'],
    ['Guest iSCSI', ''],
  ])('is for %s “%s”', (name, expected) => {
    const choices = faultChoices(clusterOf(exampleText('guests')));
    expect(choices.find(({ label }) => label === `Storage ${name} fails`)?.description).toBe(expected);
  });
});
