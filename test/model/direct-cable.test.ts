import { expect, it } from 'vitest';
import { areNeedsMet } from '../../src/model/needs/needs';
import { clusterOf } from '../support/design';

it.each([
  ['', true],
  ['switch = Other', false],
])('with “%s” in a second adapter, a storage works without its switch: %s', (cable, works) => {
  const cluster = clusterOf(`cluster C  switch Own  switch Other  network One  network Two
    node A { adapter N1 { switch = Own  networks = [One] }  adapter N2 { ${cable}  networks = [Two] } }
    storage SAN { networks = [One, Two]  switches = [Own] }`);
  expect(areNeedsMet(cluster, cluster.storages.all, (element) => element === cluster.switches.get('own'))).toBe(works);
});
