import { formatDuration } from '../../model/duration';
import { countOf } from '../../model/words';
import type { ComparedFigure, ComparedOutage } from '../../protocol/difference';
import type { Outage, Run } from '../../run/trace';
import { lastingOf } from '../result/outages';

/** The outages of a run, by kind and name of the element. */
type Outages = ReadonlyMap<string, readonly Outage[]>;

const known = new WeakMap<Run, Outages>();

/** Returns the outages of a run. Cached. */
function outagesOf(run: Run): Outages {
  const before = known.get(run);
  if (before) return before;
  const things = new Map<string, Outage[]>();
  for (const outage of run.outages) {
    const key = `${outage.subject.kind} ${outage.subject.name}`;
    const list = things.get(key);
    if (list) list.push(outage);
    else things.set(key, [outage]);
  }
  known.set(run, things);
  return things;
}

const none: readonly Outage[] = [];

function totalOf(outages: readonly Outage[]): string {
  const lasting = lastingOf(outages);
  if (outages.length === 0) return 'none';
  return lasting === Infinity ? 'to the end' : formatDuration(lasting);
}

function machinesIn(outages: Outages): readonly (readonly Outage[])[] {
  return [...outages.values()].filter(([first]) => first?.subject.kind === 'virtual_machine');
}

function isDown(outages: readonly Outage[]): boolean {
  return outages.some(({ to_ms }) => to_ms === null);
}

function longestIn(machines: readonly (readonly Outage[])[]): string {
  const longest = machines.reduce((most, one) => (lastingOf(one) > lastingOf(most) ? one : most), none);
  const name = longest[0]?.subject.name;
  return name === undefined ? 'none' : `${totalOf(longest)}, ${name}`;
}

function expectationsIn({ verdicts }: Run): string {
  return verdicts.length === 0
    ? 'none'
    : `${verdicts.filter(({ passed }) => passed).length} of ${verdicts.length} passed`;
}

/** Returns figures about two complete runs. */
export function figuresOf(own: Run, other: Run): readonly ComparedFigure[] {
  const [ownMachines, otherMachines] = [machinesIn(outagesOf(own)), machinesIn(outagesOf(other))];
  const down = (machines: readonly (readonly Outage[])[]): string => String(machines.filter(isDown).length);
  const ends = (run: Run): string => `${formatDuration(run.end_ms)}, ${countOf(run.events.length, 'event')}`;
  const figures: readonly ComparedFigure[] = [
    { label: 'VMs with an outage', own: String(ownMachines.length), other: String(otherMachines.length) },
    { label: 'Longest outage', own: longestIn(ownMachines), other: longestIn(otherMachines) },
    { label: 'VMs down at the end', own: down(ownMachines), other: down(otherMachines) },
    { label: 'Expectations', own: expectationsIn(own), other: expectationsIn(other) },
    { label: 'Runs to', own: ends(own), other: ends(other) },
  ];
  return own.verdicts.length + other.verdicts.length > 0
    ? figures
    : figures.filter(({ label }) => label !== 'Expectations');
}

function barsOf(outages: readonly Outage[]): ComparedOutage['own'] {
  return { total: totalOf(outages), bars: outages.map(({ from_ms, to_ms }) => ({ from_ms, to_ms })) };
}

function isSame(one: readonly Outage[], other: readonly Outage[]): boolean {
  return (
    one.length === other.length &&
    one.every(({ from_ms, to_ms }, index) => other[index]?.from_ms === from_ms && other[index].to_ms === to_ms)
  );
}

/** Returns the outages that differ between the runs, the largest difference first. */
export function outagesThatDiffer(own: Run, other: Run): readonly ComparedOutage[] {
  const [ours, theirs] = [outagesOf(own), outagesOf(other)];
  const keys = [...new Set([...ours.keys(), ...theirs.keys()])];
  const rows = keys.flatMap((key) => {
    const [one, two] = [ours.get(key) ?? none, theirs.get(key) ?? none];
    const name = (one[0] ?? two[0])?.subject.name;
    if (name === undefined || isSame(one, two)) return [];
    const [lastsHere, lastsThere] = [lastingOf(one), lastingOf(two)];
    const apart = lastsHere === lastsThere ? 0 : Math.abs(lastsHere - lastsThere);
    return [{ apart, row: { name, own: barsOf(one), other: barsOf(two) } }];
  });
  return rows
    .toSorted((one, two) => (one.apart === two.apart ? 0 : two.apart > one.apart ? 1 : -1))
    .map(({ row }) => row);
}
