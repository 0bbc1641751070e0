import { describe, expect, it } from 'vitest';
import { createRetainedMessages } from '../../src/extension/features/branch/retained-messages';
import type { Difference, ToBranchPage } from '../../src/protocol/branch';

const names = { own: 'One', other: 'Two' };
const first: ToBranchPage = { type: 'difference', names, difference: { time_ms: 1 } as Difference };
const second: ToBranchPage = { type: 'difference', names, difference: { time_ms: 2 } as Difference };
const failed: ToBranchPage = { type: 'failed', message: 'No answer.' };
const ended: ToBranchPage = { type: 'ended', name: 'One' };

describe('a reloaded comparison page', () => {
  it.each([
    ['nothing where nothing was told', [], []],
    ['the last comparison', [first, second], [second]],
    ['that a comparison failed, with the one before it', [first, failed], [first, failed]],
    ['that the first one failed', [failed], [failed]],
    ['nothing of a failure before the last comparison', [failed, second], [second]],
    ['that a session has ended, whatever came after', [first, ended, second], [second, ended]],
  ])('is told %s', (_, told, expected) => {
    const kept = createRetainedMessages();
    for (const message of told) kept.note(message);
    expect(kept.all()).toEqual(expected);
  });
});
