import { expect, it } from 'vitest';
import { actionBehind } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { runOf } from './support';

it('a virtual machine fails because of its own disk, even if another fails before its health check', () => {
  const cluster = clusterOf(`cluster C { version = "2012R2" }  node A { memory = 8GB }  storage SAN
disk Own { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/Own" }  disk Other { storage = SAN }
group VM { virtual_machine VM { memory = 1GB  vhd "C:/ClusterStorage/Own/vm.vhdx" } }`);
  const { events, outages } = runOf(cluster, ['0s fail disk Own', '3s fail disk Other']);
  expect(outages.map(({ began }) => actionBehind(events, began)?.subject.name)).toEqual(['Own']);
});
