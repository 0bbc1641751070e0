/** The graph of applications: each is one card with its members as rows, and has a line to each application that it needs. */

import type { Application } from '../../../model/elements';
import { append, distinct, groupBy, sumBy } from '../../../util/arrays';
import { memoize } from '../../../util/memoize';
import type { LayoutBlock } from '../../layout/blocks';
import { countCrossings } from '../../layout/crossings';
import type { GraphLayout, LayoutEngine, LayoutGraph } from '../../layout/engine';
import { arrangeGraph, type GraphArrow } from '../../layout/graph';
import { wrappedLayers } from '../../layout/layers';
import { memberCardBlock, type MemberRow } from '../../layout/member-card';
import type { PieceNeed } from './boxes';
import type { DependencyInput } from './focus';
import { leavesOf, type DependencyNeed, type Gate } from './needs';
import { maxRows, type DependencyRows } from './rows';

/** How wide the cards can be in px, and whether they grow so that tags fit behind the names. */
interface Form {
  readonly maxBoxWidth: number;
  readonly growsForTags: boolean;
}

/** From the best to the worst. */
const forms: readonly [Form, ...Form[]] = [
  { maxBoxWidth: 248, growsForTags: true },
  { maxBoxWidth: 168, growsForTags: true },
  { maxBoxWidth: 248, growsForTags: false },
  { maxBoxWidth: 152, growsForTags: false },
];

/** Splits applications into the sets that lines connect. A set with more than `maxLines` is drawn as single cards. */
export function connectedApplications(
  applications: readonly Application[],
  maxLines: number,
  { graph }: DependencyInput,
): readonly (readonly Application[])[] {
  const drawn = new Set(applications);
  const neighbors = new Map<Application, Application[]>();
  for (const user of applications) {
    for (const needed of distinct(leavesOf(graph.needsOf(user)))) {
      if (needed.kind !== 'application' || !drawn.has(needed)) continue;
      append(neighbors, user, needed);
      append(neighbors, needed, user);
    }
  }
  const firstOf = new Map<Application, Application>();
  for (const first of applications) {
    if (firstOf.has(first)) continue;
    const reached = new Set([first]);
    // The loop also visits what it adds.
    for (const application of reached) {
      firstOf.set(application, first);
      for (const neighbor of neighbors.get(application) ?? []) reached.add(neighbor);
    }
  }
  return [...groupBy(applications, (application) => firstOf.get(application)).values()].flatMap((set) => {
    const lines = sumBy(set, (application) => neighbors.get(application)?.length) / 2;
    return lines > maxLines ? set.map((application) => [application]) : [set];
  });
}

/** Returns what all virtual machines in the rows of some applications need, apart from the base. */
export function commonNeedsOf(
  applications: readonly Application[],
  { graph, base }: DependencyInput,
): readonly DependencyNeed[] {
  const members = distinct(applications.flatMap((application) => leavesOf(graph.needsOf(application))));
  const [first, ...others] = members.filter(({ kind }) => kind === 'virtual_machine');
  if (!first || others.length === 0) return [];
  const tagged = graph.needsOf(first).filter((need) => need.kind === 'some' || !base.has(need));
  return tagged.filter((need) => others.every((machine) => graph.needsOf(machine).includes(need)));
}

/** Lists the elements in some needs, each with the gates that lead to it. */
function pathsOf(
  user: Application,
  needs: readonly DependencyNeed[],
  gates: readonly Gate[] = [],
): readonly PieceNeed[] {
  return needs.flatMap((need) =>
    need.kind === 'some' ? pathsOf(user, need.of, [...gates, need]) : { user, gates, need },
  );
}

function gateName({ of, enough }: Gate): string {
  if (enough === of.length) return 'all of';
  return enough === 1 ? 'one of' : `${enough} of ${of.length}`;
}

function isBetter(layout: GraphLayout, other: GraphLayout, width: number): boolean {
  if (layout.width > width || other.width > width) return layout.width < other.width;
  return countCrossings(layout.routes) < countCrossings(other.routes);
}

/** One connected set of applications. */
export class ApplicationGraph {
  readonly #arrows: readonly GraphArrow[];
  readonly #indexes: ReadonlyMap<DependencyNeed, number>;

  constructor(
    private readonly applications: readonly Application[],
    private readonly rows: DependencyRows,
    private readonly input: DependencyInput,
    /** The rows get no tags for these. */
    private readonly commonNeeds: readonly DependencyNeed[],
  ) {
    this.#indexes = new Map(applications.map((application, index) => [application, index]));
    this.#arrows = applications.flatMap((application, from) => this.#arrowsOf(application, from));
  }

  /** A graph that is too wide wraps its layers, in the form with the fewest crossings and then the fewest layers. */
  async layOut(engine: LayoutEngine): Promise<LayoutBlock> {
    const { width } = this.input;
    const contents = this.applications.map((application) => ({
      heading: this.rows.heading(application),
      rows: this.#rowsOf(application),
    }));
    const cardsOf = memoize(({ maxBoxWidth, growsForTags }: Form) =>
      contents.map(({ heading, rows }) => memberCardBlock(heading, rows, maxBoxWidth, growsForTags)),
    );
    let best = await this.#arrange(cardsOf(forms[0]), engine);
    if (best.width <= width) return best;
    const unavoidable = countCrossings(best.routes);
    const choices = forms.map((form) => {
      const cards = cardsOf(form);
      const widths = cards.map((card) => card.width);
      return { cards, layers: wrappedLayers(widths, this.#arrows, width) };
    });
    for (const { cards, layers } of choices.sort((first, second) => first.layers.length - second.layers.length)) {
      const next = await this.#arrange(cards, engine, layers);
      if (isBetter(next, best, width)) best = next;
      if (best.width <= width && countCrossings(best.routes) <= unavoidable) break;
    }
    return best;
  }

  #arrange(
    cards: readonly LayoutBlock[],
    engine: LayoutEngine,
    layers?: LayoutGraph['layers'],
  ): Promise<LayoutBlock & GraphLayout> {
    const graph = { nodes: cards.map((card) => () => card), arrows: this.#arrows, layers };
    return arrangeGraph(graph, { direction: 'DOWN', maxBoxWidth: Infinity, isCompact: layers !== undefined }, engine);
  }

  #arrowsOf(application: Application, from: number): readonly GraphArrow[] {
    const paths = pathsOf(application, this.input.graph.needsOf(application));
    return [...groupBy(paths, ({ need }) => this.#indexes.get(need))].flatMap(([to, needs]) => {
      if (to === undefined) return [];
      const { style, emphasis } = this.rows.lookOf({ needs }, false);
      const isAlternative = needs.every(({ gates }) => gates.length > 0);
      return { from, to, emphasis, style: isAlternative && style !== 'unmet' ? 'alternative' : style };
    });
  }

  #rowsOf(application: Application): readonly MemberRow[] {
    const { graph, isAffected } = this.input;
    const scope = graph.idOf(application);
    const needs = graph.needsOf(application).filter((need) => !this.#indexes.has(need));
    const members = distinct(leavesOf(needs));
    const folding = this.rows.folding(scope, members, maxRows, false);
    const hidden = new Set(folding.hidden);
    const isShown = (need: DependencyNeed): boolean => leavesOf([need]).some((member) => !hidden.has(member));
    const rank = (need: DependencyNeed): number =>
      members.length > maxRows && leavesOf([need]).some(isAffected) ? 0 : 1;
    const rowsOf = (parts: readonly DependencyNeed[], path: string): readonly MemberRow[] => {
      const shown = parts.filter(isShown).sort((first, second) => rank(first) - rank(second));
      const rest = distinct(leavesOf(parts.filter((part) => !isShown(part))));
      const own = shown.map((need, index): MemberRow => {
        const id = `${path}/${index}`;
        return need.kind === 'some'
          ? { id, name: gateName(need), rows: rowsOf(need.of, id) }
          : this.rows.member(need, this.commonNeeds);
      });
      return rest.length > 0 ? [...own, this.rows.countCard(folding.nextPageId, rest, own.length > 0, false)] : own;
    };
    return [...rowsOf(needs, `gate:${scope}`), ...folding.links];
  }
}
