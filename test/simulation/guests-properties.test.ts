import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { finalStateToJson, runToJson } from '../../src/interchange/run-json';
import type { ClusterState } from '../../src/run/state';
import type { Run } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { clusterOf } from '../support/design';
import { createTimeline } from '../support/timeline';
import { itHoldsInEveryRun } from './every-run';
import { guestDesign, memberNames } from './guests-support';
import { randomActions, randomAttributes } from './random-attributes';
import { hasNoCause, inputOf, nodeName } from './support';

const members = memberNames.slice(0, 3);
const hosts = [1, 2, 3].map(nodeName);

const design = fc
  .record({
    version: fc.constantFrom('2008', '2008R2', '2012', '2022', '2025'),
    guest: fc.constantFrom('', 'version = "2012R2"', 'same_subnet_delay = 2s  same_subnet_threshold = 120'),
    quorum: fc.constantFrom('model = node_majority', 'model = node_and_disk_majority  witness = GW'),
    places: fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 3 })),
    offline: fc.constantFrom('save', 'turn_off', 'shut_down'),
    group: fc.constantFrom('owner = A', 'preferred_owners = [B, A]  auto_failback = true'),
    more: randomAttributes(members, hosts.length),
  })
  .map(({ places, offline, more, ...plan }) => {
    const attributes = more(plan.version);
    const inside = guestDesign({ ...plan, attributes, hosts: places, machine: `offline_action = ${offline}` });
    const disks = 'disk "GW" { storage = SAN }\ndisk "Data" { storage = SAN }\n';
    const farm = `nlb_cluster "WEB" { members = [${members.join(', ')}]  minimum = 2 }`;
    return `${disks}${inside.replace('generic_service', 'physical_disk Data\n    generic_service')}\n${farm}`;
  });

const host = fc.constantFrom(...hosts);
const member = fc.constantFrom(...members);

const action = fc.oneof(
  fc.tuple(fc.constantFrom('fail', 'repair', 'stop', 'start'), host).map(([verb, on]) => `${verb} node ${on}`),
  fc
    .tuple(fc.constantFrom('crash', 'stop', 'start', 'save'), member)
    .map(([verb, of]) => `${verb} virtual_machine ${of}`),
  fc.tuple(fc.constantFrom('isolate', 'rejoin'), host).map(([verb, on]) => `${verb} node ${on}`),
  fc.constantFrom('partition [HV-01] from [HV-02, HV-03]', 'heal partition'),
  fc.tuple(member, host).map(([of, to]) => `move group ${of} to ${to}`),
  member.map((to) => `move group App to ${to}`),
  member.map((of) => `drain nlb_host ${of}`),
  fc.constantFrom('online', 'offline').map((verb) => `${verb} group App`),
  fc.constantFrom(
    'fail resource Svc',
    'fail resource Svc permanently',
    `fail resource Svc on node ${members[0] ?? ''}`,
    'repair resource Svc',
    'fail disk Data',
  ),
  { arbitrary: randomActions(hosts), weight: 3 },
  fc.constantFrom('repair disk Data', 'fail disk GW', 'repair disk GW', 'fail storage SAN', 'repair storage SAN'),
);

const story = fc
  .array(fc.tuple(fc.integer({ min: 0, max: 600 }), action), { minLength: 1, maxLength: 8 })
  .map((lines) => lines.map(([seconds, what]) => `${String(seconds)}s ${what}`));

/** The state after all that happens at each instant: within one, causes come before what follows from them. */
function everyInstant(run: Run, check: (state: ClusterState) => void): void {
  const timeline = createTimeline(run);
  for (const [index, { time_ms }] of run.events.entries()) {
    timeline.forward();
    if (run.events[index + 1]?.time_ms !== time_ms) check(timeline.state);
  }
}

const resources = ['Svc', 'Data'];

describe('every run with guests', () => {
  itHoldsInEveryRun(design, story, 120, {
    'ends by itself, with a cause for everything': ({ run }) => {
      expect(run.bounded).toBe(false);
      for (const event of run.events) {
        if (event.cause === null) expect(hasNoCause(event)).toBe(true);
        else expect(event.cause).toBeLessThan(event.id);
      }
    },
    'has a guest resource online on one member at most: one that is up, whose machine runs, with quorum': ({ run }) => {
      everyInstant(run, (state) => {
        for (const name of resources) {
          if (state.get('resource', name, 'state') !== 'online') continue;
          const on = String(state.get('resource', name, 'on'));
          expect(on).toBe(state.get('group', 'App', 'owner'));
          expect(state.get('node', on, 'state', 'FC')).toBe('up');
          expect(['online', 'offline_pending']).toContain(state.get('resource', on, 'state'));
          expect(state.get('guest_cluster', 'FC', 'state')).not.toBe('stopped');
        }
      });
    },
    'has each guest node up only while its guest answers or shuts down': ({ run }) => {
      everyInstant(run, (state) => {
        for (const name of members) {
          if (state.get('node', name, 'state', 'FC') !== 'up') continue;
          const runs = ['serving', 'cut_off'].includes(String(state.get('virtual_machine', name, 'state')));
          expect(runs || state.get('resource', name, 'state') === 'offline_pending').toBe(true);
        }
      });
    },
    'says that the guest cluster serves exactly while it runs with its groups online': ({ run }) => {
      everyInstant(run, (state) => {
        const serves = state.get('guest_cluster', 'FC', 'state') === 'serving';
        if (serves) expect(state.get('group', 'App', 'state')).toBe('online');
        const on = String(state.get('group', 'App', 'owner'));
        const isReached = state.get('virtual_machine', on, 'state') !== 'cut_off';
        if (state.get('group', 'App', 'state') === 'online') expect(serves).toBe(isReached);
      });
    },
    'does not count unavailable hosts of an NLB cluster': ({ run }) => {
      everyInstant(run, (state) => {
        const answering = members.filter((name) => state.get('virtual_machine', name, 'state') === 'serving').length;
        const hostsThere = Number(state.get('nlb_cluster', 'WEB', 'present'));
        expect(hostsThere).toBeLessThanOrEqual(answering);
        expect(state.get('nlb_cluster', 'WEB', 'state') === 'serving').toBe(hostsThere >= 2);
      });
    },
    'says nothing where nothing changed': ({ run }) => {
      for (const event of run.events) {
        expect(event.from === undefined || event.from !== event.to).toBe(true);
        for (const change of event.changes) expect(change.before).not.toBe(change.after);
      }
    },
    'is the same state backwards and then forwards again': ({ run }) => {
      const timeline = createTimeline(run);
      const read = (): readonly unknown[] =>
        run.events.flatMap(({ changes }) =>
          changes.map(({ subject, property }) =>
            timeline.state.get(subject.kind, subject.name, property, subject.cluster),
          ),
        );
      const start = read();
      const middle = Math.floor(run.events.length / 2);
      timeline.goTo(middle);
      const there = read();
      timeline.goTo(run.events.length);
      const end = read();
      timeline.goTo(0);
      expect(read()).toEqual(start);
      timeline.goTo(middle);
      expect(read()).toEqual(there);
      timeline.goTo(run.events.length);
      expect(read()).toEqual(end);
    },
    'is a function of its input: equal input gives equal bytes': ({ cluster, run, text, lines }) => {
      const locate = (): never => {
        throw new Error('no expectation is there to be located');
      };
      const again = clusterOf(text);
      const second = simulate(again, inputOf(lines));
      expect(JSON.stringify(runToJson(again, second, locate))).toBe(JSON.stringify(runToJson(cluster, run, locate)));
      expect(finalStateToJson(cluster, simulate(cluster, inputOf(lines)))).toEqual(finalStateToJson(cluster, run));
    },
  });
});
