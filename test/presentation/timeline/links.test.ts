import { describe, expect, it } from 'vitest';
import { linksInSlices } from '../../../src/presentation/timeline/events';
import { createRunComputation, type RunOfDesign } from '../../../src/server/features/simulation/timeline';
import { runToEnd } from '../../../src/util/slices';
import { example, ran } from './support';

const { run } = ran(example('two-nodes-2008'), 'HostA loses power');
const most = 3;

describe('the links of a run', () => {
  const links = runToEnd(linksInSlices(run));

  it('lead from each event to its direct consequences', () => {
    for (const { id } of run.events) {
      const following = run.events.filter(({ cause }) => cause === id);
      const { count, first } = links.consequencesOf(id, most);
      expect(count).toBe(following.length);
      expect(first).toEqual(following.slice(0, most));
    }
  });

  it('are empty before the first event and after the last', () => {
    for (const id of [0, run.events.length + 1])
      expect(links.consequencesOf(id, most)).toEqual({ count: 0, first: [] });
  });

  it('are computed once', () => {
    expect(runToEnd(linksInSlices(run))).toBe(links);
  });
});

describe('work on a run', () => {
  const shown = { run, design: undefined } as unknown as RunOfDesign;

  function counting(isWanted: () => boolean): { readonly begun: () => number; readonly ask: () => Promise<unknown> } {
    let begun = 0;
    const work = createRunComputation(function* () {
      begun += 1;
      yield;
      return 'done';
    }, isWanted);
    return { begun: () => begun, ask: () => work(shown) };
  }

  it('is done once for all callers', async () => {
    const work = counting(() => true);
    expect(await Promise.all([work.ask(), work.ask()])).toEqual(['done', 'done']);
    expect(await work.ask()).toBe('done');
    expect(work.begun()).toBe(1);
  });

  it('is canceled when no longer needed, and restarts on the next request', async () => {
    let isWanted = false;
    const work = counting(() => isWanted);
    expect(await work.ask()).toBeUndefined();
    isWanted = true;
    expect(await work.ask()).toBe('done');
  });

  it('restarts after a failure', async () => {
    let fails = true;
    const work = createRunComputation(
      function* () {
        yield;
        if (fails) throw new Error('No luck.');
        return 'done';
      },
      () => true,
    );
    await expect(work(shown)).rejects.toThrow('No luck.');
    fails = false;
    expect(await work(shown)).toBe('done');
  });
});
