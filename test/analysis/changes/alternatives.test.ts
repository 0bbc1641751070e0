import { expect, it } from 'vitest';
import { stoppedSets } from '../../../src/analysis/changes/alternatives';
import { Counterparts } from '../../../src/analysis/changes/counterparts';
import { tabledDesignOf } from '../../../src/analysis/changes/worst-recoveries';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { roleWithMachine } from '../../support/targets';

const machines = `cluster C { version = "2022"  domain_controllers = []  quorum { witness = "cloud" } }
node A { memory = 64GB }
node B { memory = 64GB }
storage Left
storage Right
disk One { storage = Left  shared_volume = true  volume "C:/ClusterStorage/One" }
disk Two { storage = Right  shared_volume = true  volume "C:/ClusterStorage/Two" }
${roleWithMachine('V1', 'owner = A', 'One')}
${roleWithMachine('V2', 'owner = B', 'Two')}
`;

function kindsThatNowStopASet(before: string, after: string): readonly string[] {
  const counterparts = new Counterparts(clusterOf(before), clusterOf(after));
  const old = runToEnd(tabledDesignOf(counterparts.before, counterparts));
  const current = runToEnd(tabledDesignOf(counterparts.after, counterparts));
  return stoppedSets(current, old, counterparts).map(({ kind }) => kind);
}

it.each([
  // text | replaced by | kinds of failure that now stop both alternatives
  ['Two/V2', 'One/V2', ['storage']],
  ['V2 { owner = B', 'V2 { owner = A', ['node']],
  [/owner = \w/g, '$&  state = offline', []],
])('with %s changed to %s, a set is stopped by %j', (text, replacement, kinds) => {
  const shop = `${machines}application Shop { needs = V1 or V2 }`;
  expect(kindsThatNowStopASet(shop, shop.replace(text, replacement))).toEqual(kinds);
});

it('a database in guests has no alternative left without its second replica', () => {
  const database = `${machines}guest_cluster Guests { members = [V1, V2]  quorum { witness = "guests" }
  group Orders { owner = V1  availability_group Orders { replica V1  replica V2 } } }`;
  expect(kindsThatNowStopASet(database, database.replace('replica V2', ''))).toEqual(['node', 'storage']);
});
