/** Helpers for debug sessions on an example design. */

import type { DebugProtocol } from '@vscode/debugprotocol';
import { afterEach, beforeEach, expect } from 'vitest';
import { twoNodes, lineOf } from '../server/two-nodes-2008';
import { sessionOver, type SessionClient } from './session-client';

/** The file of the design, as sent by a client. */
export const source = { path: '/designs/two-nodes-2008.hacluster' };

/** Events after the failure of HostA, as patterns of `eventsLike`. */
export const host = { fails: '0s, lost_power, node HostA', removed: '5s, removed, node HostA' };
export const role = {
  offline: '0s, group VM2, to offline, on HostA',
  moved: '5s, owner_changed, group VM2, on HostB',
  pending: '5s, group VM2, to pending, on HostB',
  online: '26.5s, group VM2, to online, on HostB',
};
export const machine = {
  offline: '0s, resource VM2, to offline, on HostA',
  online: '26.5s, resource VM2, to online, on HostB',
};
export const diskStops = '0s, resource LUN2, to offline, on HostA';

/** The name of the only stack frame at the start. */
export const beforeStart = 'Before the first event';

/** Returns the line that contains a text, counted from 1 as in the protocol. */
export function at(part: string): number {
  return lineOf(twoNodes, part) + 1;
}

/** Returns the last stop since the previous call. */
export function lastStop(session: SessionClient): DebugProtocol.StoppedEvent['body'] | undefined {
  return session.events('stopped').at(-1)?.body;
}

/** Provides a new session to each test of a file, and checks afterwards that no internal errors occurred. */
export function eachSession(use: (session: SessionClient) => void, textNow: () => string = () => twoNodes): void {
  let session: SessionClient | undefined;
  beforeEach(() => {
    session = sessionOver(textNow);
    use(session);
  });
  afterEach(() => {
    session?.dispose();
    expect(session?.reported).toEqual([]);
  });
}
