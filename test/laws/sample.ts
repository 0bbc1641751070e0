/** A random design with its answers, a scenario, and the changed copies that the laws compare it with. */
import { findRecovery } from '../../src/analysis/recovery/recovery';
import { inputOfActions } from '../../src/cli/commands/common';
import type { Cluster } from '../../src/model/cluster';
import { simulate } from '../../src/simulation/simulate';
import { lazy } from '../../src/util/memoize';
import { newNames, renamed, reordered, shuffled } from '../support/design-changes';
import { Answers } from './answers';

/** With more, a search for remedies or through all pairs of faults takes many seconds. */
const maxFaultsToSearch = 20;

export class Sample extends Answers {
  readonly #copies = new Map<string, Answers>();

  /** `choices`: the numbers from which the laws take what they choose at random. */
  constructor(
    text: string,
    readonly choices: readonly number[] = [0],
    readonly actionsFor: (cluster: Cluster) => readonly string[] = () => [],
  ) {
    super(text);
  }

  /** The lines of the scenario: `at 5s fail node H1`. */
  readonly actions = lazy(() => this.actionsFor(this.cluster));
  readonly run = lazy(() =>
    simulate(
      this.cluster,
      inputOfActions(
        this.actions().map((line) => line.replace('at ', '')),
        '--at',
      ),
    ),
  );
  readonly recovery = lazy(() => findRecovery(this.cluster, this.run()));

  readonly isLarge = lazy(() => this.faults().length > maxFaultsToSearch);

  readonly newNames = lazy(() => newNames(this.text, this.choices));
  readonly renamed = lazy(() => this.copy(renamed(this.text, this.newNames())));
  readonly reordered = lazy(() => this.copy(reordered(this.text, this.choices)));

  /** Returns the answers about another text, which all laws share too. */
  copy(text: string): Answers {
    const known = text === this.text ? this : (this.#copies.get(text) ?? new Answers(text));
    this.#copies.set(text, known);
    return known;
  }

  /** Returns one of some items. Choices at different positions are independent. */
  pick<Item>(items: readonly [Item, ...Item[]], position: number): Item;
  pick<Item>(items: readonly Item[], position: number): Item | undefined;
  pick<Item>(items: readonly Item[], position: number): Item | undefined {
    return items[(this.choices[position % this.choices.length] ?? 0) % items.length];
  }

  shuffled<Item>(items: readonly Item[]): readonly Item[] {
    return shuffled(items, this.choices);
  }
}
