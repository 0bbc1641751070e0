/** The planned restart of a guest. Its virtual machine keeps running, so the host cluster sees no change. */
import { hostOf } from '../questions/nodes';
import { record, recordRefusal, type Engine } from '../state/engine';
import { schedule } from '../state/planning';
import type { MachineRun } from '../state/records';
import { bootGuest, machineStops, offlineTimeOfMachine } from './virtual-machine';

/** Shuts the guest down in order, and boots it again. For users, it is starting all that time. */
export function restartGuest(engine: Engine, run: MachineRun, cause: number): void {
  const { subject } = run;
  const from = String(engine.recorder.state.get('virtual_machine', subject.name, 'state'));
  const event = { kind: 'workload', subject, node: hostOf(engine, run)?.subject.name, cause } as const;
  if (run.condition !== 'serving') {
    const state = from === 'starting' ? 'still starting' : 'not running';
    const text = `${subject.name} is ${run.paused ? 'paused' : state}, so it cannot be restarted`;
    recordRefusal(engine, { ...event, text });
    return;
  }
  // A resource only knows its guest from the first change on.
  const resource = engine.resources.get(run.machine.key);
  if (resource) resource.machine = run;
  const shutdown = record(engine, {
    ...event,
    code: 'state_changed',
    from,
    to: 'starting',
    text: `The guest of ${subject.name} shuts down to restart`,
    sets: [{ subject, property: 'state', value: 'starting' }],
  });
  machineStops(engine, run, shutdown, 'shuts_down');
  run.booting = schedule(engine, offlineTimeOfMachine(run.machine, 'shut_down'), { class: 'timer' }, () => {
    const text = `The guest of ${subject.name} has shut down, and boots`;
    const boot = record(engine, { kind: 'workload', code: 'rebooting', subject, cause: shutdown, text });
    bootGuest(engine, run, run.bootTime, boot);
  });
}
