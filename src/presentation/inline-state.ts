/** The words at the end of an element's line during a simulation. */

import { joinDetails } from '../diagram/labels';
import { stateLook, type GlyphName } from '../diagram/paint/states';
import type { LineState, StateTone } from '../protocol/simulation';
import { notRecorded, type ClusterState } from '../run/state';
import type { Status } from '../run/status/states';
import type { Subject } from '../run/trace';

const tones: Readonly<Record<GlyphName, StateTone>> = {
  online: 'well',
  offline: 'out',
  failed: 'out',
  pending: 'changing',
  partial: 'changing',
  paused: 'changing',
  isolated: 'changing',
  queued: 'changing',
  untested: 'changing',
};

function describeVotes(state: ClusterState, { kind, name }: Subject): string | undefined {
  if (kind !== 'cluster' && kind !== 'guest_cluster') return undefined;
  const count = (property: 'present' | 'votes' | 'needed'): number => Number(state.get(kind, name, property));
  return `${count('present')} of ${count('votes')} votes, ${count('needed')} needed`;
}

/** Returns a text such as "no network on NODE1". `state` only gives owners and votes. */
export function describeInlineState(
  subject: Subject,
  status: Status,
  state: ClusterState,
): Pick<LineState, 'text' | 'tone'> {
  const { kind, name } = subject;
  const { word, glyph } = stateLook(status.state);
  if (status.state === notRecorded) return { text: word, tone: tones[glyph] };
  const place = state.get(kind, name, kind === 'resource' ? 'on' : 'owner');
  const votes = status.state === 'forced' ? undefined : describeVotes(state, subject);
  return {
    text: joinDetails(place ? `${word} on ${String(place)}` : word, votes),
    tone: status.service === 'off' ? 'well' : tones[glyph],
  };
}
