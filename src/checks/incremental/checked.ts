import type { Design } from '../../model/design';
import { askedOf, namedFacts } from '../asked';
import type { NamedFact } from '../asked';
import { factsIn } from '../facts/answers';
import type { Row } from '../facts/answers';
import type { Checked } from '../rule';

/**
 * Creates a design with facts for a single check, without recording who uses them. Each kind of fact is collected when it is first asked for;
 * a design without findings needs only some of them.
 */
export function checkedOf({ documents, bound, cluster }: Design): Checked {
  const asked = bound.map(askedOf);
  const collect = (named: NamedFact): Row => {
    const row = new Map<string, unknown[]>();
    bound.forEach((one, index) => {
      if (asked[index]?.facts[named.step]?.includes(named) !== true) return;
      for (const said of named.fact.say(one, checked)) put(row, said[0], said[1]);
    });
    return row;
  };
  const rows = namedFacts.map((named, place): Row => ({ get: (key) => (rows[place] = collect(named)).get(key) }));
  const checked: Checked = { documents, bound, cluster, facts: factsIn(rows) };
  return checked;
}

function put(row: Map<string, unknown[]>, key: string, value: unknown): void {
  const values = row.get(key);
  if (values) values.push(value);
  else row.set(key, [value]);
}
