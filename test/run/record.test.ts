import { describe, expect, it } from 'vitest';
import { NumberTable, ObjectList } from '../../src/run/columns';
import { CurrentState } from '../../src/run/current-state';
import { createRecorder } from '../../src/run/recorder';
import { emptyState } from '../../src/run/state';
import { SubjectNumbers } from '../../src/run/subject-table';

/** A table of one column with these numbers, one in each row. */
function tableOf(numbers: readonly number[]): NumberTable {
  const table = new NumberTable(1);
  for (const number of numbers) {
    table.add(number);
    table.put(0, number);
  }
  return table;
}

describe('a table of numbers', () => {
  const rows = 3000;
  const small = Array.from({ length: rows }, (_, row) => row % 1000);

  it.each([
    ['small numbers', small],
    ['the largest of two bytes', [...small, 65_535, 7]],
    ['one that needs four at the end', [...small, 65_536]],
    ['one that needs four, then small ones', [...small, 2_000_000_000, ...small]],
    ['one that needs four at the beginning', [65_536, ...small]],
  ])('returns %s', (_, numbers) => {
    const table = tableOf(numbers);
    expect(table.length).toBe(numbers.length);
    expect(numbers.map((_number, row) => table.at(row, 0))).toEqual(numbers);
    expect(table.at(numbers.length, 0)).toBeUndefined();
  });

  it('finds a number in a sorted column', () => {
    const table = tableOf([2, 2, 5, 70_000]);
    expect([1, 2, 5, 6, 70_000].map((number) => table.find(0, number))).toEqual([undefined, 1, 2, undefined, 3]);
  });
});

describe('a list of objects', () => {
  it.each([0, 1, 1024, 1025, 3000])('returns all of %i objects', (length) => {
    const list = new ObjectList<string>();
    for (let place = 0; place < length; place += 1) list.push(`no. ${place}`);
    for (const place of [0, 1023, 1024, 2999, length])
      expect(list.at(place)).toBe(place < length ? `no. ${place}` : undefined);
  });
});

describe('the log of a run', () => {
  const subject = { kind: 'group', name: 'Mail' } as const;

  /** A log of so many events about one group; `causeOf` gives the id of what led to each, and each third changes its state. */
  function logOf(length: number, causeOf: (id: number) => number | null) {
    const recorder = createRecorder(new CurrentState(emptyState(), new SubjectNumbers()));
    for (let id = 1; id <= length; id += 1) {
      const sets = id % 3 === 0 ? [{ subject, property: 'state', value: `state ${id % 2}` } as const] : [];
      recorder.record(id, {
        kind: 'group',
        code: 'state_changed',
        subject,
        cause: causeOf(id),
        text: `text ${id % 3000}`,
        sets,
      });
    }
    return recorder.log;
  }

  // To the first of all it is further than two bytes can say.
  it.each([
    ['the one before', (id: number) => (id === 1 ? null : id - 1)],
    ['the first of all', (id: number) => (id === 1 ? null : 1)],
    ['none', () => null],
  ])('keeps causes, texts and changes of a hundred thousand events whose cause is %s', (_, causeOf) => {
    const log = logOf(100_000, causeOf);
    for (const id of [1, 2, 3, 6, 1023, 1024, 1025, 65_535, 65_536, 65_538, 99_999, 100_000]) {
      expect([id, log.causeOf(id), log.wordsOf(id), log.timeOf(id)]).toEqual([
        id,
        causeOf(id),
        `text ${id % 3000}`,
        id,
      ]);
      const changed = log.changesOf(id).map(({ after }) => after);
      expect([id, changed]).toEqual([id, id % 3 === 0 ? [`state ${id % 2}`] : []]);
    }
  });
});
