import type { Design } from '../../model/design';
import { finished } from '../../model/slices';
import { askedOf, namedFacts } from '../asked';
import type { NamedFact } from '../asked';
import { factsIn } from '../facts/answers';
import type { Row } from '../facts/answers';
import type { FactTypes } from '../facts/facts';
import type { Checked } from '../rule';

/** Number of declarations in a slice of a check; takes a few milliseconds. */
export const declarationsInSlice = 100;

/** Facts that a complete check always needs, and that take too long to collect without a pause. */
const slow: ReadonlySet<string> = new Set<keyof FactTypes>([
  'files',
  'diskUses',
  'filesOnDisk',
  'storedOnDisk',
  'rings',
]);

/**
 * Creates a design with facts for a single check, without recording who uses them. Each kind of fact is collected when it is first asked for;
 * a design without findings needs only some of them.
 */
export function checkedOf(design: Design): Checked {
  return finished(checkedInSlices(design, new Set()));
}

/** The same, with the facts named in `ahead` collected in slices. */
export function* checkedInSlices({ documents, bound, cluster }: Design, ahead = slow): Generator<undefined, Checked> {
  const asked = bound.map(askedOf);
  function* collect(named: NamedFact): Generator<undefined, Row> {
    const row = new Map<string, unknown[]>();
    for (let index = 0; index < bound.length; index += 1) {
      if (index % declarationsInSlice === 0) yield;
      const one = bound[index];
      if (!one || asked[index]?.facts[named.step]?.includes(named) !== true) continue;
      for (const said of named.fact.say(one, checked)) put(row, said[0], said[1]);
    }
    rows[named.place] = row;
    return row;
  }
  const rows = namedFacts.map((named): Row => ({ get: (key) => finished(collect(named)).get(key) }));
  const checked: Checked = { documents, bound, cluster, facts: factsIn(rows) };
  for (const named of namedFacts) if (ahead.has(named.name)) yield* collect(named);
  return checked;
}

function put(row: Map<string, unknown[]>, key: string, value: unknown): void {
  const values = row.get(key);
  if (values) values.push(value);
  else row.set(key, [value]);
}
