import { expect, it } from 'vitest';
import { describeResult } from '../../../src/presentation/result/headline';
import { reasonsIn, runOf } from '../../support/result';

it('names the new node of a role that fails over without a restart', () => {
  const text = `cluster C  node A { memory = 8GB }  node B { memory = 8GB }
    group Job { owner = A  generic_service Run { restart_threshold = 0 } }`;
  const [cluster, run] = runOf(text, 'at 0s fail resource Run on node A');
  expect(reasonsIn(cluster, run)['Job']).toContain('moved to B');
});

it.each(['2008R2', '2019'])('names the forced failover that a returned primary needs in %s', (version) => {
  const text = `cluster C { version = "${version}" }  node A  node B  node D
    group Sales { owner = A  availability_group AG { replica A  replica B { failover_mode = manual } } }`;
  const actions = ['at 0s fail node A', 'at 0s fail node D', 'at 15m force quorum on node B', 'at 30m repair node A'];
  const [cluster, run] = runOf(text, actions.join(';'));
  expect(reasonsIn(cluster, run)['Sales']).toContain('needs a forced failover');
});

it('ends if a broken role takes its replicated disk from node to node', () => {
  const text = `cluster C { version = "2019" }  node A { memory = 8GB }  node B { memory = 8GB }
    storage Source { nodes = [A] }  storage Copy { nodes = [B] }
    disk Data { storage = Source  volume "V:"  replica Copy { } }
    group V { owner = A  virtual_machine V { memory = 1GB  vhd "V:/v.vhdx" } }`;
  const [cluster, run] = runOf(text, 'at 0s fail resource V permanently');
  expect(describeResult(cluster, run).headline).toBe('V stays down');
});
