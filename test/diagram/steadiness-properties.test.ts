import { describe, expect, it } from 'vitest';
import { drawnViews } from '../../src/diagram/build-scene';
import type { Picture, Shape } from '../../src/diagram/picture';
import { exampleText, examples } from './examples';
import { overlaps } from './overlaps';
import { pictureAfter, pictureOf } from './picture';
import { smallEdits, type SmallEdit } from './small-edits';

/**
 * A shape counts as moved if its distance is more than `distance`, in px. An edit may move a `share` of all shapes, but
 * always `few`.
 */
const bounds = { distance: 60, share: 0.05, few: 3 } as const;

/** Number of positions at which each edit is tried. More would take longer and find nothing new. */
const mostPlaces = 3;

const edits = Object.keys(smallEdits) as readonly SmallEdit[];

type Pair = readonly [before: Shape, after: Shape];

/** Returns the ids of the shapes that contain a shape, innermost first. */
function aroundOf(shape: Shape, places: ReadonlyMap<string, Shape>): readonly string[] {
  const parent = shape.parent === undefined ? undefined : places.get(shape.parent);
  return parent ? [parent.id, ...aroundOf(parent, places)] : [];
}

/**
 * Returns the shapes that are in both diagrams. Leaves out those that the edit is meant to move: shapes with another
 * parent, and shapes that were connected to them.
 */
function pairsOf(before: Picture, after: Picture): readonly Pair[] {
  const then = new Map(before.shapes.map((shape) => [shape.id, shape]));
  const now = new Map(after.shapes.map((shape) => [shape.id, shape]));
  const stayed = (shape: Shape): boolean => {
    const other = now.get(shape.id);
    return other !== undefined && aroundOf(shape, then).join() === aroundOf(other, now).join();
  };
  const elsewhere = new Set(before.shapes.filter((shape) => !stayed(shape)).map(({ id }) => id));
  const concerned = new Set(before.edges.filter(({ from }) => elsewhere.has(from)).map(({ to }) => to));
  return before.shapes.flatMap((shape): readonly Pair[] => {
    const other = now.get(shape.id);
    return other && !elsewhere.has(shape.id) && !concerned.has(shape.id) ? [[shape, other]] : [];
  });
}

function tooFar(pairs: readonly Pair[]): readonly string[] {
  return pairs
    .filter(([before, after]) => Math.hypot(after.x - before.x, after.y - before.y) > bounds.distance)
    .map(([{ id }]) => id);
}

/** Returns neighbours in a column that have changed their order. */
function swapped(pairs: readonly Pair[]): readonly string[] {
  const columns = new Map<string, Pair[]>();
  for (const pair of pairs) {
    const [before, after] = pair;
    if (before.x !== after.x || before.form === 'lane') continue;
    const key = `${before.x} ${before.form}`;
    columns.set(key, [...(columns.get(key) ?? []), pair]);
  }
  return [...columns.values()].flatMap((column) => {
    const ordered = column.toSorted(([one], [other]) => one.y - other.y);
    return ordered.flatMap(([{ id }, { y }], index) => {
      const next = ordered[index + 1]?.[1];
      return next && next.y < y ? [`${id} and ${next.id}`] : [];
    });
  });
}

const table = drawnViews.flatMap((view) => edits.map((edit) => [view, edit] as const));

describe('a small edit leaves the picture as it was', () => {
  it.each(table)('%s: %s', async (view, edit) => {
    for (const name of examples) {
      const text = exampleText(name);
      const before = await pictureOf(text, view);
      for (const edited of smallEdits[edit](text).slice(0, mostPlaces)) {
        const after = await pictureAfter(before, edited, view);
        const pairs = pairsOf(before, after);
        const moved = tooFar(pairs);
        expect(moved.length, `${name}: ${moved.join(', ')}`).toBeLessThanOrEqual(
          Math.max(bounds.few, pairs.length * bounds.share),
        );
        expect(swapped(pairs), name).toEqual([]);
        expect(overlaps(after), name).toEqual([]);
      }
    }
  });
});

describe('typing inside a line', () => {
  it.each([...drawnViews])('moves nothing in the %s view', async (view) => {
    for (const name of examples) {
      const text = exampleText(name);
      const typed = text.replaceAll(/( {2}#|^#) /gm, '$1 X').replace(/boot_time( *)= \S+/, 'boot_time$1= 7m');
      expect(typed).not.toBe(text);
      const [before, after] = [await pictureOf(text, view), await pictureOf(typed, view)];
      expect(after.shapes).toEqual(before.shapes);
    }
  });
});
