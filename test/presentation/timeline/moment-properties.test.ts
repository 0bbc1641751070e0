import fc from 'fast-check';
import { expect, it } from 'vitest';
import { faultAction, possibleFaults } from '../../../src/analysis/failures/faults';
import { isRebalancing } from '../../../src/analysis/result/moved';
import { untestedSince } from '../../../src/analysis/result/statuses';
import { injectActions, inputOfFaults } from '../../../src/debug/actions';
import { stateLook } from '../../../src/diagram/paint/states';
import { formatRounded } from '../../../src/model/duration';
import { faultKinds } from '../../../src/model/kinds';
import { isOwnerChange } from '../../../src/presentation/timeline/event-facts';
import { layerStop } from '../../../src/presentation/timeline/layers';
import { phasesOf, waitingTimeAfter } from '../../../src/presentation/timeline/phases';
import type { RunPosition, TimelineRow } from '../../../src/protocol/timeline';
import type { RunInput } from '../../../src/run/input';
import { firstStepOfOutage } from '../../../src/run/status/outage-steps';
import type { Outage } from '../../../src/run/trace';
import { simulate } from '../../../src/simulation/simulate';
import { anyDesign } from '../../analysis/any-design';
import { exampleText } from '../../diagram/examples';
import { guestDesign } from '../../simulation/guests-support';
import { headOf, machineGroup, nodeName } from '../../simulation/support';
import { clusterOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { runViewOf } from '../../support/run-view';
import { identity, type Ran } from './support';

const anyHosts = (minLength: number, maxLength: number) =>
  fc.array(fc.integer({ min: 1, max: 3 }), { minLength, maxLength });

const anyGuests = fc.record({ version: fc.constantFrom('2012', '2022'), hosts: anyHosts(3, 4) }).map((plan) => {
  const group = 'owner = A  generic_service Agent { depends_on = Svc }';
  return `${guestDesign({ ...plan, group })}\napplication Shop { needs = App }`;
});

/** Enough virtual machines for folded bars, and for the load balancer. */
const anyFullHosts = anyHosts(12, 16).map((hosts) =>
  [
    headOf({ version: '2022', nodes: 4 }),
    ...hosts.map(
      (host, index) =>
        `group M${index} { owner = ${nodeName(host)}  virtual_machine M${index} { memory = 4GB  boot_time = ${30 + 20 * (index % 4)}s } }`,
    ),
    machineGroup({ name: 'V', group: 'owner = HV-04' }),
    'application Shop { needs = M0 and M1 and V }',
  ].join('\n'),
);

const anyFault = fc.record({ isNode: fc.boolean(), index: fc.nat() });

const anyCase = fc.record({
  text: fc.oneof(anyDesign, anyGuests, anyFullHosts, fc.constantFrom('three-node-lab', 'guests').map(exampleText)),
  faults: fc.tuple(anyFault, anyFault),
  at: fc.nat(),
});

/** Returns what Next shows, from the first step to the result. */
function stepsOf({ cluster, run, view }: Ran) {
  const positions: RunPosition[] = [];
  while (positions.at(-1)?.step !== run.events.length)
    positions.push(layerStop(cluster, run, positions.at(-1) ?? { step: 0 }, 1));
  return positions.map(({ step, isWaiting = false }) => {
    const phase = view.phases.find((own) => own.stop === step && own.isWaiting === isWaiting);
    const words = phase ?? view.layers.find(({ stop }) => stop === step);
    const time_ms = (isWaiting ? waitingTimeAfter(cluster, run, step) : view.times[step - 1]) ?? 0;
    return { step, isWaiting, phase, time_ms, words: `${words?.headline}. ${words?.sentence}` };
  });
}

const barAt = ({ bars }: TimelineRow, step: number) => bars.findLast((bar) => bar.step <= step);

/**
 * Returns the outages and what is not tested at a step. A later fault can change both: the engine dates an outage back to
 * the start of its stall, a fault in the instant of a return continues it, and what stays down is not in doubt before.
 */
function knownAt({ cluster, run }: Ran, step: number): string {
  const hasEnded = ({ subject, ended }: Outage): boolean =>
    subject.kind !== 'application' && (ended ?? Infinity) <= step;
  const outages = [...run.outages, ...run.unlistedOutages]
    .filter((outage) => firstStepOfOutage(run, outage) <= step)
    .map((outage) =>
      [outage.subject.name, outage.from_ms, outage.began, outage.waits[0]?.why, hasEnded(outage)].join(),
    );
  const untested = [...untestedSince(run, cluster)].flatMap(([key, since]) => (since <= step ? key : []));
  return [...outages.sort(), ...untested].join();
}

const laws: Readonly<Record<string, (ran: Ran, withOneFault: Ran) => void>> = {
  'steps never go back in time': (ran) => {
    const steps = stepsOf(ran);
    const times = steps.map(({ time_ms }) => time_ms);
    expect(times).toEqual(times.toSorted((left, right) => left - right));
    for (const [index, { phase, words }] of steps.slice(0, -1).entries()) {
      const shownBefore = phase ? ran.run.events.slice(phase.first - 1, steps[index - 1]?.step ?? 0) : [];
      const toldLate = shownBefore.filter((event) => event.code === 'removed' || isOwnerChange(event));
      expect(toldLate.length, words).toBe(0);
    }
  },

  'the time of a phase is that of its picture': (ran) => {
    for (const { phase, isWaiting, step, time_ms, words } of stepsOf(ran)) {
      if (phase && !isWaiting && step < ran.run.events.length)
        expect(` ${phase.when}`, words).toContain(` ${formatRounded(time_ms)}`);
    }
  },

  'no step before the result mentions a later event': (ran) => {
    const texts = ran.run.events.map(({ text }) => text);
    for (const { step, words } of stepsOf(ran).slice(0, -1))
      expect(texts.filter((text) => texts.indexOf(text) >= step && words.includes(text))).toEqual([]);
  },

  'a later fault does not change the words of a step that shows the same': (ran, withOneFault) => {
    const { id: lastAction = 0, time_ms } = ran.run.events.findLast(({ kind }) => kind === 'action') ?? {};
    // Who waits for I/O is only found after the last event of an instant.
    if (ran.run.outages.some(({ from_ms, waits }) => from_ms === time_ms && waits[0]?.why === 'disk')) return;
    const without = stepsOf(withOneFault).slice(0, -1);
    for (const [index, { step, isWaiting, phase, words }] of stepsOf(ran).slice(0, -1).entries()) {
      const other = without[index];
      if (step >= lastAction || other?.step !== step || other.isWaiting !== isWaiting) return;
      if (other.phase?.first !== phase?.first || knownAt(ran, step) !== knownAt(withOneFault, step)) return;
      expect(words).toBe(other.words);
    }
  },

  'a folded bar is true of each of its rows': (ran) => {
    const steps = stepsOf(ran);
    for (const { members, ...row } of ran.view.rows) {
      if (!members) continue;
      expect(members.some(({ outage }) => row.outage.includes(outage))).toBe(true);
      for (const { step } of steps) {
        const bars = members.flatMap((member) => barAt(member, step) ?? []);
        const folded = barAt(row, step);
        const isAlike = new Set(bars.map(({ text }) => text)).size === 1;
        expect(bars.some(({ text }) => folded?.text.includes(text))).toBe(true);
        expect(bars.some(({ text }) => folded?.text === text)).toBe(isAlike);
        if (bars.some(({ state }) => state === 'online'))
          expect(stateLook(folded?.state)?.glyph).toBe(isAlike ? 'online' : 'partial');
      }
    }
  },

  'neither the failover of a guest cluster nor a rebalancing hides in another phase': ({ cluster, run }) => {
    for (const event of run.events.filter(({ code }) => code === 'placed')) {
      const kind = phasesOf(run, cluster).find(({ last }) => event.id <= last)?.kind;
      if (event.subject.cluster !== undefined) expect(['detected', 'waits']).not.toContain(kind);
      else if (isRebalancing(run, event)) expect(kind).toBe('rebalances');
    }
  },
};

it('each step shows one moment, also if a second fault is injected at any step', () => {
  const property = fc.property(anyCase, ({ text, faults, at }) => {
    const cluster = clusterOf(text);
    const ranWith = (input: RunInput): Ran => {
      const run = simulate(cluster, input);
      return { cluster, run, view: runViewOf(cluster, run, identity) };
    };
    const actions = faults.map(({ isNode, index }) => {
      const possible = possibleFaults(cluster, isNode ? ['node'] : faultKinds);
      return possible.map((fault) => faultAction(fault, 0).text)[index % possible.length] ?? '';
    });
    const first = ranWith(inputOfFaults(actions.slice(0, 1)));
    const steps = stepsOf(first);
    const { input } = injectActions(cluster, first.run.input, actions.slice(1), steps[at % steps.length]?.time_ms ?? 0);
    for (const ran of [first, ranWith(input)]) for (const check of Object.values(laws)) check(ran, first);
  });
  fc.assert(property, { numRuns: propertyRuns(100) });
});

it('names a role of a guest cluster that is back, although it fails again in that instant', () => {
  const cluster = clusterOf(`${guestDesign({ hosts: [1, 2, 3] })}\napplication Shop { needs = App }`);
  const first = simulate(cluster, inputOfFaults(['fail disk "A disk"']));
  const back_ms = first.outages.find(({ subject }) => subject.name === 'FC')?.to_ms ?? 0;
  const run = simulate(cluster, injectActions(cluster, first.input, ['fail node HV-02'], back_ms).input);
  const steps = stepsOf({ cluster, run, view: runViewOf(cluster, run, identity) });
  expect(steps.find(({ words }) => words.includes('available again'))?.words).toContain('App is available again.');
});

it.each([[[]], [['fail network LAN']]])('names a role of a guest cluster that only waits, before %j', (later) => {
  const cluster = clusterOf(String.raw`cluster C { version = "2008R2"
  same_subnet_delay = 2s  same_subnet_threshold = 30  regroup_time = 5s  quorum { witness = "\\FILES\Witness" } }
network LAN
network Heartbeat { role = cluster }
defaults { node { memory = 32GB } }
node H1
node H2
node H3
storage SAN
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group V1 { owner = H2  virtual_machine V1 { memory = 2GB  vhd "C:\ClusterStorage\Volume1\V1.vhd" } }
group V2 { owner = H1  virtual_machine V2 { memory = 2GB  vhd "C:\ClusterStorage\Volume1\V2.vhd" } }
guest_cluster GC { members = [V1, V2]  quorum { witness = "\\FILES\Guest" }  group DB { generic_service Database } }`);
  const first = inputOfFaults(['fail node H1']);
  const run = simulate(cluster, later.length > 0 ? injectActions(cluster, first, later, 600_000).input : first);
  expect(runViewOf(cluster, run, identity).phases[0]?.sentence).toBe('V2, V1 and DB stop.');
});

it('names a role of a guest cluster that was renamed after the run', () => {
  const text = guestDesign({ hosts: [1, 2, 3] });
  const run = simulate(clusterOf(text), inputOfFaults(['fail node HV-01']));
  const { phases } = runViewOf(clusterOf(text.replace('"App"', '"Other"')), run, identity);
  expect(phases[0]?.sentence).toContain('App');
});
