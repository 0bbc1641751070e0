import { formatState } from '../../model/words';
import { detailsOf } from '../../run/placements';
import type { Candidate, Change, DetailValue, TraceEvent } from '../../run/trace';
import type { ObservedStep } from '../expression/moment';
import { isStateProperty } from '../expression/properties';
import { expressionFor } from './things';
import { fewLines, variableLines } from './variable';
import type { Variable } from './variable';

function formatPlain(value: Change['before']): string {
  if (value === null || value === '') return 'none';
  return typeof value === 'string' ? formatState(value) : String(value);
}

function changeVariable(moment: ObservedStep, { subject, property, before, after }: Change): Variable {
  const own = expressionFor(moment, subject);
  return {
    name: `${formatState(subject.kind)} ${subject.name} ${property}`,
    value: `${formatPlain(before)} → ${formatPlain(after)}`,
    expression: own === undefined || !isStateProperty(subject.kind, property) ? undefined : `${own}.${property}`,
    point: { subject, property },
  };
}

/** Describes why a node was or was not chosen. */
export function describeCandidate({ chosen, rejected_by, needed_mb, free_mb }: Candidate): string {
  if (chosen) return 'chosen';
  const figures =
    rejected_by === 'memory' && needed_mb !== undefined && free_mb !== undefined
      ? ` (needs ${needed_mb} MB, has ${free_mb} MB)`
      : '';
  return `not chosen: ${formatState(rejected_by ?? 'unknown')}${figures}`;
}

function listed(entry: string | Candidate): Variable {
  return typeof entry === 'string' ? { name: entry, value: '' } : { name: entry.node, value: describeCandidate(entry) };
}

function detailVariable(name: string, value: DetailValue): readonly Variable[] {
  if (value === null) return [];
  if (typeof value !== 'object') return [{ name: formatState(name), value: String(value) }];
  const entries: readonly (string | Candidate)[] = value;
  return [{ name: formatState(name), value: `${entries.length}`, children: variableLines(entries, listed) }];
}

/** Returns the changes and other details of an event. */
export function stepLines(moment: ObservedStep, event: TraceEvent): ReturnType<typeof fewLines> {
  return fewLines(() => [
    ...event.changes.map((change) => changeVariable(moment, change)),
    ...Object.entries(detailsOf(event) ?? {}).flatMap(([name, value]) => detailVariable(name, value)),
  ]);
}
