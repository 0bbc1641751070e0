import { expect, it } from 'vitest';
import { causedOutages } from '../../../src/analysis/failures/caused-outages';
import { type Outage, subjectOf } from '../../../src/run/trace';
import type { WaitReason } from '../../../src/run/waits';

function outage(name: string, to_ms: number | null, why: WaitReason): Outage {
  const subject = subjectOf('virtual_machine', name);
  return { subject, from_ms: 0, to_ms, began: null, ended: null, waits: [{ why, from_ms: 0 }] };
}

it.each`
  atRest                           | inRun                            | isCaused | because
  ${outage('A', 80, 'starting')}   | ${outage('A', 80, 'starting')}   | ${false} | ${'it starts late anyway'}
  ${outage('A', 80, 'members')}    | ${outage('A', 80, 'members')}    | ${false} | ${'what it needs starts late anyway'}
  ${outage('A', 80, 'starting')}   | ${outage('A', 90, 'starting')}   | ${true}  | ${'its start takes longer'}
  ${outage('B', 80, 'starting')}   | ${outage('A', 80, 'starting')}   | ${true}  | ${'only another one starts late'}
  ${outage('A', 80, 'memory')}     | ${outage('A', 80, 'memory')}     | ${true}  | ${'it cannot start as designed'}
  ${outage('A', null, 'starting')} | ${outage('A', null, 'starting')} | ${true}  | ${'it does not end'}
`(
  'an outage counts: $isCaused, because $because',
  ({ atRest, inRun, isCaused }: { atRest: Outage; inRun: Outage; isCaused: boolean }) => {
    expect(causedOutages([inRun], [atRest])).toEqual(isCaused ? [inRun] : []);
  },
);
