import { expect, it } from 'vitest';
import { eventOf } from '../../src/run/trace';
import { runOf } from '../support/result';

it('gives the move of a member as the cause when its address in the other subnet starts', () => {
  const text = `cluster C { version = "2022" }  network Sync { role = cluster }
    network East { virtual_switches = [External] }  network West { virtual_switches = [External] }
    node A { memory = 32GB  networks = [East, Sync] }  node B { memory = 32GB  networks = [West, Sync] }
    group One { owner = A  virtual_machine One { memory = 2GB } }
    group Two { owner = A  virtual_machine Two { memory = 2GB } }
    guest_cluster Guests { members = [One, Two]
      group DB { owner = One  ip_address InEast { network = East }  ip_address InWest { network = West }
        network_name Name { depends_on = InEast or InWest } } }`;
  const [, { events }] = runOf(text, 'at 0s drain node A');
  const start = events.find(({ subject, to }) => subject.name === 'InWest' && to === 'online_pending');
  expect(eventOf(events, start?.cause ?? 0)?.code).toBe('networks_changed');
});
