/** The graph of applications: each is one card with its members as rows, and has a line to each application that it needs. */

import type { Application } from '../../../model/elements';
import { append, distinct, groupBy, sumBy } from '../../../util/arrays';
import type { LayoutBlock } from '../../layout/blocks';
import type { LayoutEngine } from '../../layout/engine';
import { arrangeGraph, type Arrangement, type GraphArrow } from '../../layout/graph';
import { memberCardBlock, type MemberRow } from '../../layout/member-card';
import type { PieceNeed } from './boxes';
import type { DependencyInput } from './focus';
import { leavesOf, type DependencyElement, type DependencyNeed, type Gate } from './needs';
import { maxRows, type DependencyRows } from './rows';

/** What the cards show: their members with tags, only the names of these, a count, or a count and what is unfolded from it. */
type Content = 'tags' | 'names' | 'count' | 'unfolded';

type Form = Arrangement & { readonly content: Content };

/** From the best to the worst. */
const forms: readonly [Form, ...Form[]] = [
  { direction: 'DOWN', maxBoxWidth: 248, content: 'tags' },
  { direction: 'DOWN', maxBoxWidth: 200, content: 'tags', isCompact: true },
  { direction: 'DOWN', maxBoxWidth: 164, content: 'tags', isCompact: true },
  { direction: 'DOWN', maxBoxWidth: 136, content: 'names', isCompact: true },
  { direction: 'RIGHT', maxBoxWidth: 232, content: 'tags' },
  { direction: 'RIGHT', maxBoxWidth: 192, content: 'names' },
  { direction: 'RIGHT', maxBoxWidth: 144, content: 'names' },
  { direction: 'DOWN', maxBoxWidth: 104, content: 'count', isCompact: true },
  { direction: 'RIGHT', maxBoxWidth: 104, content: 'count' },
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

/** One connected set of applications. */
export class ApplicationGraph {
  readonly #arrows: readonly GraphArrow[];
  readonly #indexes: ReadonlyMap<DependencyNeed, number>;

  constructor(
    private readonly applications: readonly Application[],
    private readonly rows: DependencyRows,
    private readonly input: DependencyInput,
  ) {
    this.#indexes = new Map(applications.map((application, index) => [application, index]));
    this.#arrows = applications.flatMap((application, from) => this.#arrowsOf(application, from));
  }

  /** Returns the first form that fits the width, or else the narrowest. Nothing unfolds in a picture, so it has no counts. */
  async layOut(engine: LayoutEngine): Promise<LayoutBlock> {
    const { width, options, isComplete } = this.input;
    const [first, ...others] = forms;
    let best = await this.#arrange(first, engine);
    for (const form of others) {
      if (best.width <= width) break;
      if (form.content === 'count' && (isComplete || options.isImage === true)) continue;
      const next = await this.#arrange(form, engine);
      if (next.width < best.width) best = next;
    }
    // Unfolding a card never changes the form.
    return best.form.content === 'count' ? this.#arrange({ ...best.form, content: 'unfolded' }, engine) : best;
  }

  async #arrange(form: Form, engine: LayoutEngine): Promise<LayoutBlock & { readonly form: Form }> {
    const nodes = this.applications.map(
      (application) => (maxWidth: number) =>
        memberCardBlock(this.rows.heading(application), this.#rowsOf(application, form.content), maxWidth),
    );
    return { ...(await arrangeGraph({ nodes, arrows: this.#arrows, hasSourcesFirst: false }, form, engine)), form };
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

  #rowsOf(application: Application, content: Content): readonly MemberRow[] {
    const { graph, isAffected } = this.input;
    const scope = graph.idOf(application);
    const needs = graph.needsOf(application).filter((need) => !this.#indexes.has(need));
    const members = distinct(leavesOf(needs));
    if (content === 'count') return members.length > 0 ? [this.rows.countCard(scope, members, false, false)] : [];
    const folding = this.rows.folding(scope, members, content === 'unfolded' ? 0 : maxRows, false);
    const hidden = new Set(folding.hidden);
    const isShown = (need: DependencyNeed): boolean => leavesOf([need]).some((member) => !hidden.has(member));
    const rank = (need: DependencyNeed): number =>
      members.length > maxRows && leavesOf([need]).some(isAffected) ? 0 : 1;
    const memberRow = (member: DependencyElement): MemberRow => {
      const card = this.rows.member(member);
      return content === 'tags' ? card : { ...card, tags: [] };
    };
    const rowsOf = (parts: readonly DependencyNeed[], path: string): readonly MemberRow[] => {
      const shown = parts.filter(isShown).sort((first, second) => rank(first) - rank(second));
      const rest = distinct(leavesOf(parts.filter((part) => !isShown(part))));
      const own = shown.map((need, index): MemberRow => {
        const id = `${path}/${index}`;
        return need.kind === 'some' ? { id, name: gateName(need), rows: rowsOf(need.of, id) } : memberRow(need);
      });
      return rest.length > 0 ? [...own, this.rows.countCard(folding.nextPageId, rest, own.length > 0, false)] : own;
    };
    return [...rowsOf(needs, `gate:${scope}`), ...folding.links];
  }
}
