import { expect, it } from 'vitest';
import { eventOf } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { runOf } from './support';

it('a member that has never run changes its subnet because its role has moved', () => {
  const cluster = clusterOf(`cluster C  defaults { node { memory = 32GB } }  site East  site West
    network EastLAN { site = East }  network WestLAN { site = West }
    node A { site = East }  node B { site = West }
    group V1 { owner = A  virtual_machine V1 { memory = 2GB } }
    group V2 { owner = A  state = offline  virtual_machine V2 { memory = 2GB } }
    guest_cluster GC { members = [V1, V2]  group DB { ip_address IP { network = EastLAN } } }`);
  const { events } = runOf(cluster, ['0s move group V2 to B']);
  const change = events.find(({ code }) => code === 'networks_changed');
  expect(eventOf(events, change?.cause ?? 0)?.subject).toMatchObject({ kind: 'group', name: 'V2' });
});
