import { describe, expect, it } from 'vitest';
import { movedRoles } from '../../../src/analysis/result/moved';
import { describeMoved } from '../../../src/presentation/result/moved';
import { positionAfterSwitch } from '../../../src/presentation/timeline/branch';
import { followedEvent } from '../../../src/presentation/timeline/followed-event';
import { phasesOf } from '../../../src/presentation/timeline/phases';
import type { RunPosition } from '../../../src/protocol/timeline';
import type { Run } from '../../../src/run/trace';
import { guestDesign } from '../../simulation/guests-support';
import { headOf } from '../../simulation/support';
import { runOf } from '../../support/result';
import { runViewOf } from '../../support/run-view';
import { identity } from './support';

const head = headOf({ version: '2022', nodes: 4 });
const failure = 'at 0s fail node HV-01';
const machine = (name: string, more = '', owner = 'HV-01') =>
  `group ${name} { owner = ${owner}  virtual_machine ${name} { memory = 2GB  ${more} } }\n`;
const eight = Array.from({ length: 8 }, (_, index) => machine(`M${index}`, index === 4 ? 'boot_time = 2m' : '')).join(
  '',
);

describe('a role that is down before the failure', () => {
  const overfull = head + machine('First').replace('2GB', '20GB') + machine('Late').replace('2GB', '20GB');

  it.each([
    ['at 0s fail node HV-01', 'HV-01 loses power', 'First stops. Late was already down.'],
    ['at 20m fail node HV-01', 'HV-01 loses power', 'First stops.'],
  ])('is not the title of the first phase, and has no phase of its own: %s', (action, headline, sentence) => {
    const { phases } = runViewOf(...runOf(overfull, action), identity);
    expect(phases[0]).toMatchObject({ headline, sentence, decisions: [] });
    expect(phases.map(({ label }) => label)).toEqual(['Fails', 'Detected', 'Waits', 'Fails over', 'Available']);
  });
});

describe('the subject of a run', () => {
  it.each([
    ['', 'M4', 'M4'],
    ['application Shop { needs = M5 }', 'Shop', 'M5'],
    [
      'application Mail { needs = M1 }  application Web { needs = Shop }  application Shop { needs = M0 and M4 }',
      'Web',
      'M4',
    ],
  ])('%#: has the first bar, the first decision and the text cursor', (applications, first, role) => {
    const [cluster, run] = runOf(`${head}\n${eight}${applications}`, failure);
    const { rows, phases } = runViewOf(cluster, run, identity);
    expect(rows[0]?.name).toBe(first);
    expect(phases.flatMap(({ decisions }) => decisions)[0]?.question).toContain(role);
    for (const { stop } of phases) {
      expect(followedEvent(cluster, run, stop)?.subject.name).toBe(role);
      expect(followedEvent(cluster, run, stop, 'resource:M2')?.subject.name).toBe('M2');
    }
  });

  it('leaves the text cursor to the next one of the result until it is affected', () => {
    const design = `${head}\n${eight}${machine('Late', 'boot_time = 9m', 'HV-02')}`;
    const [cluster, run] = runOf(design, `${failure}; at 1m fail node HV-02`);
    const names = phasesOf(run, cluster).map(({ stop }) => followedEvent(cluster, run, stop)?.subject.name);
    expect([names[0], names.at(-1)]).toEqual(['M4', 'Late']);
  });

  it('has a phase in which it is back, although the cluster still waits', () => {
    const design = guestDesign({ version: '2022', hosts: [1, 2, 3], group: 'owner = A' });
    const { phases } = runViewOf(...runOf(`${design}\napplication Shop { needs = App }`, failure), identity);
    const wait = phases.findIndex(({ isWaiting }) => isWaiting);
    expect(phases[wait - 1]?.sentence).toBe('Shop is available again.');
  });
});

it('does not count a node that fails later among those to which roles have moved', () => {
  const sentence = describeMoved(movedRoles(...runOf(`${head}\n${eight}`, `${failure}; at 5m fail node HV-02`)));
  expect(sentence).toMatch(/8 roles moved to HV-0[34] and HV-0[34]\./);
});

it('keeps every step of a run when switching to its branch and back', () => {
  const [cluster, original] = runOf(`${head}\n${eight}`, failure);
  const [, branch] = runOf(`${head}\n${eight}`, `${failure}; at 1m repair node HV-01`);
  const at = (run: Run, position: RunPosition) => ({
    ...position,
    design: { cluster },
    run,
    time_ms: run.events[position.step - 1]?.time_ms ?? 0,
  });
  for (const { id: step } of original.events) {
    const left = at(original, { step });
    const there = positionAfterSwitch(left, at(branch, { step: phasesOf(branch, cluster)[0]?.stop ?? 0 }));
    expect(positionAfterSwitch(at(branch, there), left).step).toBe(step);
  }
});
