import { expect, it } from 'vitest';
import { designAssumptions } from '../../../src/presentation/assumptions';
import { clusterOf } from '../../support/design';

const east = 'ip_address E { network = EastLAN }';
const both = `${east}  ip_address W { network = WestLAN }  network_name N { depends_on = E or W }`;

it.each([
  ['an address in one subnet', east, '', '', true],
  ['an address in each subnet', both, '', '', false],
  ['members that stay in the subnet', east, 'possible_owners = [A, B]', '', false],
  ['a storage that one host lacks', both, '', 'nodes = [A, B]', true],
])('a verdict on a guest cluster with %s says whether the chosen hosts matter', (_, role, member, storage, isNamed) => {
  const cluster = clusterOf(`cluster C  site East  site West
    network EastLAN { site = East }  network WestLAN { site = West }
    node A { site = East }  node B { site = East }  node D { site = West }
    storage SAN { ${storage} }  disk Data { storage = SAN }
    group V1 { owner = A  virtual_machine V1 { memory = 2GB  ${member} } }
    group V2 { owner = A  virtual_machine V2 { memory = 2GB  ${member} } }
    guest_cluster GC { members = [V1, V2]  storage = [SAN]  group DB { physical_disk Data  ${role} } }`);
  const text =
    'Some nodes lack a network or storage of GC, so this holds for the nodes that the simulation chose for its members.';
  expect(designAssumptions(cluster, ['node']).some((assumption) => assumption.text === text)).toBe(isNamed);
});
