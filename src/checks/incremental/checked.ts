import type { Design } from '../../model/design';
import { runToEnd } from '../../model/slices';
import { checksFor, namedFacts } from '../asked';
import type { ApplicableChecks, NamedFact } from '../asked';
import { factsIn } from '../facts/answers';
import type { FactTableRow } from '../facts/answers';
import { factTables } from '../facts/facts';
import type { FactTypes } from '../facts/facts';
import type { Checked } from '../rule';
import type { CollectedFacts } from './fact-store';

/** Number of declarations in a slice of a check; takes a few milliseconds. */
export const declarationsInSlice = 100;

/** Facts that nearly every complete check needs. Those of a step are collected together, because each pass over a large design takes time. */
const usual: ReadonlySet<string> = new Set<keyof FactTypes>([
  'files',
  'filesOnDisk',
  'storedOnDisk',
  'resourcesOfDisk',
  'storageUses',
  'lettered',
  'claims',
  'rings',
  'running',
  'groupsOn',
  'hosts',
  'roaming',
  'familiesOn',
]);

/**
 * Creates a design with facts for a single check, without recording who uses them. Each kind of fact is collected when it is first asked for;
 * a design without findings needs only some of them.
 */
export function checkedOf(design: Design): Checked {
  return runToEnd(checkedInSlices(design, new Set()));
}

/** The same, with the facts named in `ahead` collected in slices. */
export function* checkedInSlices({ documents, bound, cluster }: Design, ahead = usual): Generator<undefined, Checked> {
  const asked = bound.map(checksFor);
  const different = [...new Set(asked)];
  /** Collects facts of one step. They must not read each other: their rows are incomplete until the end. */
  function* collect(wanted: readonly NamedFact[]): Generator<undefined, void> {
    const tasks = wanted.map((named): Task => ({ named, row: new Map() }));
    for (const { named, row } of tasks) rows[named.place] = row;
    const tasksOf = new Map<ApplicableChecks | undefined, readonly Task[]>(
      different.map((one) => [one, tasks.filter(({ named }) => one.facts[named.step]?.includes(named))]),
    );
    if ([...tasksOf.values()].every((own) => own.length === 0)) return;
    for (const [index, one] of bound.entries()) {
      if (index % declarationsInSlice === 0) yield;
      for (const { named, row } of tasksOf.get(asked[index]) ?? []) put(row, named.fact.collect(one, checked));
    }
  }
  const rows = namedFacts.map((named): FactTableRow => ({
    get: (key) => {
      runToEnd(collect([named]));
      return rows[named.place]?.get(key);
    },
  }));
  const checked: Checked = { documents, bound, cluster, facts: factsIn(rows) };
  for (const step of factTables.keys())
    yield* collect(namedFacts.filter((one) => one.step === step && ahead.has(one.name)));
  return checked;
}

/** A kind of fact, and where it is collected. */
interface Task {
  readonly named: NamedFact;
  readonly row: Map<string, unknown[]>;
}

function put(row: Task['row'], said: CollectedFacts): void {
  for (const fact of said) {
    const values = row.get(fact[0]);
    if (values) values.push(fact[1]);
    else row.set(fact[0], [fact[1]]);
  }
}
