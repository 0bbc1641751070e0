import { describe, expect, it } from 'vitest';
import { machine, type Json } from '../../interchange/import/collected';
import { verdictIn } from '../judged-designs';
import { put, run, temporaryFolder } from '../run';
import { changedFile, clusters } from './real-cluster';

const folder = temporaryFolder();

/** Four nodes, of which only one may fail. So the cluster survives that after each of these problems too. */
const design = clusters.pool.design.replace('tolerates = 2', '');

async function verify(changes: Json, options: readonly string[] = []) {
  const file = changedFile(clusters.pool.file, { 'Collected.At': new Date().toISOString(), ...changes });
  const designFile = put(folder, 'design.hacluster', design);
  const { stdout, status } = await run(['verify', '-', '--design', designFile, '--format', 'json', ...options], file);
  const { counterexamples } = JSON.parse(stdout) as { counterexamples: readonly unknown[] };
  return { ...verdictIn(stdout), status, counterexamples };
}

const uplinks = ['Disconnected', 'Up'].map((Status, index) => ({
  Adapter: `P${index + 1}`,
  SwitchName: 'VMs',
  Status,
}));
const ownRole = { Name: 'SDDC Group', GroupType: 'CoreSddc', State: 'Failed' };
const stopped = { 'Groups.0.State': 'Offline', 'VMs.0.State': 'Off' };

describe('a real cluster that would survive the loss of a node', () => {
  it.each<readonly [string, Json]>([
    ['node HV04 is down', { 'Nodes.3.State': 'Down' }],
    ['its witness has failed', { 'Resources.0.State': 'Failed' }],
    ['network Heartbeat is down', { 'Networks.1.State': 'Down' }],
    ['HV04 has lost network Heartbeat', { 'NetworkInterfaces.7.State': 'Failed' }],
    ['HV01 has no link on adapter P1', { 'Nodes.0.Adapters': uplinks }],
    ['disk Data is degraded', { 'Disks.0.HealthStatus': 'Warning' }],
    ['1 drive of the pool is unhealthy', { 'PoolDrives.0.HealthStatus': 'Unhealthy' }],
    ['disk Data is almost full', { 'SharedVolumes.0.FreeSpace': 200 * 1024 ** 2 }],
    ['virtual machine Web is missing', { 'Groups.length': 1, 'VMs.length': 1, 'Resources.length': 3 }],
  ])('fails if %s', async (problem, changes) => {
    expect(await verify(changes)).toMatchObject({
      status: 1,
      mark: 'red',
      headline: expect.stringContaining(`HVCL is damaged: ${problem}`) as string,
      counterexamples: [],
    });
  });

  it.each<readonly [string, Json, string, number]>([
    // problem | changes | mark | exit status with --strict
    ['nothing', {}, 'green', 0],
    ['a failed role of the cluster itself', { 'Groups.2': ownRole }, 'green', 0],
    ['an unused network that is down', { 'Networks.2': { Name: 'BMC', Role: 'None', State: 'Down' } }, 'amber', 0],
    ['a paused node', { 'Nodes.3.State': 'Paused' }, 'amber', 0],
    ['a leftover machine', { 'VMs.2': machine('Old', { State: 'OffCritical', IsClustered: false }) }, 'amber', 0],
    ['an old file', { 'Collected.At': '2020-01-01T05:00:00Z' }, 'amber', 0],
    ['a role that an administrator has stopped', stopped, 'amber', 1],
    ['something unknown', { Warnings: [{ Node: 'HV01', What: 'TPM of SQL' }] }, 'amber', 1],
  ])('passes with %s', async (_, changes, mark, strictStatus) => {
    expect(await verify(changes)).toMatchObject({ status: 0, mark, passes: true });
    expect(await verify(changes, ['--strict'])).toMatchObject({ status: strictStatus, mark });
  });
});
