/** Helpers for debug sessions on an example design. */

import type { DebugProtocol } from '@vscode/debugprotocol';
import { afterEach, beforeEach, expect } from 'vitest';
import { twoNodes, lineOf } from '../server/two-nodes-2008';
import { sessionOver, type SessionClient } from './session-client';

/** The file of the design, as sent by a client. */
export const source = { path: '/designs/two-nodes-2008.hacluster' };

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
