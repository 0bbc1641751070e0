// @module-tag slow

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { mixedDesign } from '../../../../bench/generate';
import { checkDesign } from '../../../../src/checks/check';
import type { DiagramSource } from '../../../../src/diagram/views/input';
import { work } from '../../../../src/run/work';
import { Starts } from '../../../../src/server/features/diagram/starts';
import { draw, sourceOf, views } from '../../../diagram/draw';
import { designOf } from '../../../support/design';

const uri = 'file:///large.hacluster';
const sound = mixedDesign(4, 510);
const tooLarge = `${sound}group Huge { owner = HV1  virtual_machine Huge { memory = 8TB } }`;

const [onSimulated, onError] = [vi.fn(), vi.fn()];
let starts: Starts;

beforeEach(() => {
  onSimulated.mockClear();
  starts = new Starts(onSimulated, onError);
});

afterEach(() => {
  vi.useRealTimers();
  starts.dispose();
  expect(onError).not.toHaveBeenCalled();
});

/** Returns a function that asks what to show for one version of the text. */
function version(text: string): () => DiagramSource {
  const design = designOf(text);
  return () => starts.sourceOf(uri, design.cluster, checkDesign(design));
}

async function shapesOf(source: DiagramSource): Promise<unknown> {
  const diagrams = await Promise.all(views.map((view) => draw(source, { view })));
  return diagrams.map(({ shapes }) => shapes);
}

describe('the start of a large design', () => {
  it.each([
    ['a role that is too large', tooLarge],
    ['a cycle', `${sound}group C { owner = HV1  ip_address A { depends_on = B }  network_name B { depends_on = A } }`],
    ['no owners', sound.replaceAll(/owner = \w+/g, '')],
    ['a node that is down', sound.replace('node HV2 {', 'node HV2 { state = down')],
  ])('with %s looks the same after a keystroke, without being simulated', async (_, text) => {
    version(text)();
    const preliminary = version(`${text} `)();
    expect(preliminary.state).toBeUndefined();
    expect(await shapesOf(preliminary)).toEqual(await shapesOf(sourceOf(text)));
  });

  it('is simulated once, after the last keystroke', async () => {
    vi.useFakeTimers();
    version(sound)();
    version(`${tooLarge} `)();
    const last = version(tooLarge);
    expect(last().state).toBeUndefined();
    const before = work.runs;
    await vi.runAllTimersAsync();
    expect(last().state?.get('virtual_machine', 'Huge', 'state')).toBe('stopped');
    expect([onSimulated.mock.calls, work.runs - before]).toEqual([[[uri]], 1]);
  });

  it.each([
    ['its error is corrected', () => version(sound)()],
    ['it is closed', () => starts.forget(uri)],
  ])('is not simulated after %s', async (_, act) => {
    vi.useFakeTimers();
    version(sound)();
    version(tooLarge)();
    act();
    await vi.runAllTimersAsync();
    expect(onSimulated).not.toHaveBeenCalled();
  });
});
