/** Saves a run as a trace. */

import type { Cluster } from '../../model/cluster';
import type { Run, TraceEvent } from '../../run/trace';
import { eventToJson } from '../run-json';
import { digestOf, traceFormat, traceVersion, type SavedEvent, type SavedFile, type SavedTrace } from './format';

function nameOf(file: string): string {
  const name = file.slice(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** Returns the name and digest of each file of a design. The text of a file is that of its declarations, joined. */
export function savedFiles({ bound }: Cluster): readonly SavedFile[] {
  const texts = new Map<string, string[]>();
  for (const { declaration } of bound) {
    const { file, text } = declaration;
    const pieces = texts.get(file);
    if (pieces) pieces.push(text);
    else texts.set(file, [text]);
  }
  return [...texts].map(([file, pieces]) => ({ name: nameOf(file), digest: digestOf(pieces.join('')) }));
}

function savedEvent(event: TraceEvent): SavedEvent {
  return { ...eventToJson(event), changes: event.changes };
}

/** Converts a run to a trace. `madeBy` names the program and its version. */
export function savedTrace(cluster: Cluster, run: Run, madeBy: string): SavedTrace {
  const { scenario, seed, until_ms, actions } = run.input;
  return {
    format: traceFormat,
    version: traceVersion,
    made_by: madeBy,
    design: { cluster: cluster.name, release: cluster.version, files: savedFiles(cluster) },
    scenario,
    written: cluster.scenarios.get(scenario.toLowerCase()) !== undefined,
    seed,
    until_ms: until_ms ?? null,
    actions: actions.map(({ time_ms, text, apart }) => ({ time_ms, text, ...(apart && { apart }) })),
    events: run.events.map(savedEvent),
    outages: run.outages,
    unlisted_outages: run.unlistedOutages,
    choices: run.choices,
    expectations: run.verdicts.map(({ text, passed, detail, settled_ms }) => ({ text, passed, detail, settled_ms })),
    end_ms: run.end_ms,
    waiting: run.waiting,
    bounded: run.bounded,
  };
}

/** Writes a trace as JSON with one event on each line, so that two runs can be compared line by line. */
export function writeTrace({ events, ...rest }: SavedTrace): string {
  const [opening = '', ...others] = JSON.stringify({ ...rest, events: [] }, undefined, 2).split('\n');
  const lines = events.map((event) => `    ${JSON.stringify(event)}`);
  const last = others.length - 2;
  const body = others.map((line, index) => {
    return index === last && lines.length > 0 ? `  "events": [\n${lines.join(',\n')}\n  ]` : line;
  });
  return `${[opening, ...body].join('\n')}\n`;
}
