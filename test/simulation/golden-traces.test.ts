import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { candidatesOf } from '../../src/run/placements';
import type { TraceEvent, Run } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { readable, runOf } from './support';

/** Traces of the examples: what failovers look like, read line by line when something changes. */
const traces: readonly (readonly [file: string, example: string, actions: readonly string[]])[] = [
  ['host-loses-power', 'two-nodes-2008', ['0s fail node HostA', '30m repair node HostA']],
  ['disk-fails', 'two-nodes-2008', ['0s fail disk LUN2', '1h repair disk LUN2', '2h move group VM2 to HostB']],
  [
    'path-is-lost',
    'luns-and-mount-points',
    ['0s disconnect node OFFICE-01 from storage SAN1', '3h connect node OFFICE-01 to storage SAN1'],
  ],
  ['drain', 'three-node-lab', ['0s drain node LAB-02', '1h resume node LAB-02', '2h fail node LAB-01']],
  ['two-hosts-fail', 'node-in-reserve', ['0s fail node WARD-1', '1m fail node WARD-2', '2h repair node WARD-1']],
  [
    'partition',
    'stretched-sites',
    ['0s partition [HARBOUR-1, HARBOUR-2] from [AIRPORT-1, AIRPORT-2]', '1h heal partition'],
  ],
  ['site-fails', 'stretched-sites', ['0s fail site Harbour', '1h repair site Harbour']],
  [
    'forced-quorum',
    'hyper-converged',
    ['0s fail rack "Rack A"', '10m force quorum on node HCI-3', '2h repair rack "Rack A"'],
  ],
  ['guest-cluster', 'guests', ['0s isolate node APP-HV1', '1m rejoin node APP-HV1', '1h fail node APP-HV2']],
  ['large-cluster', 'sixteen-hosts', ['0s fail node CAMPUS-01', '10s fail node CAMPUS-02', '1h repair node CAMPUS-01']],
  ['orderly-stop', 'sixteen-hosts', ['2h stop node CAMPUS-03']],
];

/** What an event changed, and why nodes were not selected: one line, empty if there is nothing. */
function effects(event: TraceEvent): string {
  const changes = event.changes.map(({ subject, property, after }) => `${subject.name} ${property} = ${after}`);
  const rejected = candidatesOf(event).flatMap((one) => (one.chosen ? [] : [`${one.node}: ${one.rejected_by ?? ''}`]));
  const all = [...changes, ...rejected];
  return all.length === 0 ? '' : `\n${' '.repeat(14)}[${all.join(', ')}]`;
}

function outages({ outages: all }: Run): readonly string[] {
  return all.map(
    ({ subject, from_ms, to_ms }) => `${subject.name} is unavailable from ${from_ms} to ${to_ms ?? '…'} ms`,
  );
}

describe('the trace of an example', () => {
  it.each(traces)('%s (%s)', async (file, example, actions) => {
    const text = readFileSync(join(import.meta.dirname, '../../examples', `${example}.hacluster`), 'utf8');
    const run = runOf(clusterOf(text), actions);
    const events = readable(run).map(
      (line, index) =>
        `${line}${run.events
          .slice(index, index + 1)
          .map(effects)
          .join('')}`,
    );
    await expect(`${[...events, '', ...outages(run)].join('\n')}\n`).toMatchFileSnapshot(`golden/${file}.txt`);
  });
});
