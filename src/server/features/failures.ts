/** Calculates the page *Failures*, its cards and searches, and what its buttons do. */
import { failureGridOf, type FailureGrid } from '../../analysis/grid/grid';
import { maxMachinesOfPatchNight } from '../../analysis/grid/patch-night';
import type { OpenQuestion } from '../../analysis/questions/question';
import {
  addFirstTiers,
  possibleHolders,
  tierAttributes,
  type TypedTier,
  setTierTargets,
} from '../../checks/edits/first-tiers';
import { withValues } from '../../checks/edits/new-blocks';
import { readTyped } from '../../checks/edits/properties/typed-values';
import { attributeSchema, blocks } from '../../language/schema/schema';
import type { Design } from '../../model/design';
import { cardOf } from '../../presentation/grid/card';
import { combinationsView } from '../../presentation/grid/combinations';
import { cellsOfHeadline } from '../../presentation/grid/headline-cells';
import {
  failuresPage,
  gravestCardOf,
  analyzeDesign,
  type AnalyzedDesign,
  questionsOfDesign,
} from '../../presentation/grid/page';
import { gridView, searchedGridView } from '../../presentation/grid/view';
import { factsByQuestion, firstTiersForm, tierFields, choicesOfFact } from '../../presentation/targets/offers';
import type {
  CardView,
  FailuresAction,
  FailuresAnswer,
  FailuresQuery,
  FailuresReply,
  FailuresValues,
} from '../../protocol/failures';
import { subjectKey } from '../../run/trace';
import { appendDeclarations, createCache, fieldEdit, type PlanActions, planOutdated, type PlanWork } from './planner';

/** Keeps the answers for one version of a design. */
export class FailuresPlanner {
  readonly #grids = createCache<FailureGrid>();
  readonly #analyzed = createCache<AnalyzedDesign>();
  #questions: readonly OpenQuestion[] | undefined;

  constructor(readonly design: Design) {}

  analyzed(): PlanWork<AnalyzedDesign> {
    return this.#analyzed(null, () => analyzeDesign(this.design));
  }

  #includesPatchNight({ includesPatchNight }: FailuresValues): boolean {
    return includesPatchNight === true || this.design.cluster.virtualMachines.all.length <= maxMachinesOfPatchNight;
  }

  #grid(values: FailuresValues): PlanWork<FailureGrid> {
    const options = { includesPatchNight: this.#includesPatchNight(values) };
    return this.#grids(options, () => failureGridOf(this.design.cluster, options));
  }

  /** Reports the answer at once, and returns it with its open questions. */
  *view(values: FailuresValues): PlanWork<FailuresAnswer> {
    // The verdict comes first, because its runs also fill the table.
    const analyzed = yield* this.analyzed();
    const cells = yield* this.#grid(values);
    const grid = gridView(cells, true, cellsOfHeadline(analyzed));
    const card = yield* gravestCardOf(cells, grid, this.design);
    const ofGrid = { grid, card, lacksPatchNight: !this.#includesPatchNight(values) };
    if (!this.#questions) {
      yield { done: 0, total: 1, answer: { ...failuresPage(analyzed, []), ...ofGrid } };
      this.#questions = yield* questionsOfDesign(analyzed);
    }
    return { ...failuresPage(analyzed, this.#questions), ...ofGrid };
  }

  *reply(query: FailuresQuery, values: FailuresValues): PlanWork<FailuresReply | undefined> {
    const { cluster } = this.design;
    switch (query.topic) {
      case 'card': {
        const card = yield* cardOf(cluster, query.address, this.design);
        return card && { topic: query.topic, card };
      }
      case 'search':
        return { topic: query.topic, grid: searchedGridView(yield* this.#grid(values), query.words) };
      case 'combinations':
        return { topic: query.topic, combinations: yield* combinationsView(cluster, query) };
    }
  }
}

function cardOfButton({ design }: FailuresPlanner, texts: readonly string[] = []): PlanWork<CardView | undefined> {
  const [service = '', column = ''] = texts;
  return cardOf(design.cluster, { service, column }, design);
}

export const failuresActions: PlanActions<FailuresAction, FailuresPlanner> = {
  addTiers({ design }, context) {
    const { texts = [] } = context;
    const firstTiers = firstTiersForm(design.cluster);
    const columns = tierAttributes.length + 1;
    if (firstTiers?.tiers.length !== texts.length / columns) return planOutdated;
    const tiers = firstTiers.tiers.map(({ name }, index): TypedTier => {
      const own = texts.slice(index * columns, (index + 1) * columns);
      const key = own.pop();
      return {
        name,
        texts: own,
        holder: key === 'others' ? key : possibleHolders(design.cluster).find((holder) => subjectKey(holder) === key),
      };
    });
    const change = addFirstTiers(design, tiers);
    return 'refused' in change ? change : fieldEdit(design, change.edits, context);
  },
  setTier({ design }, context) {
    const [name = '', ...texts] = context.texts ?? [];
    const shown = tierFields(design.cluster).find((fields) => fields.name === name);
    const tier = design.cluster.tiers.get(name.toLowerCase());
    if (!tier || shown?.texts.length !== texts.length) return planOutdated;
    const change = setTierTargets(design.cluster, tier, texts, shown.texts);
    return 'refused' in change ? change : fieldEdit(design, change.edits, context);
  },
  *setFact(planner, context) {
    const [question = '', text = ''] = context.texts ?? [];
    const { cluster } = planner.design;
    const { targets } = yield* planner.analyzed();
    const facts = targets && factsByQuestion(cluster, targets).get(question);
    const schema = facts && attributeSchema(blocks[facts[0].element.kind], facts[0].kind);
    if (!schema) return planOutdated;
    const value = readTyped(text, schema, {
      cluster,
      keyword: facts[0].element.kind,
      candidates: choicesOfFact(cluster, facts[0]),
    });
    if ('refused' in value) return value;
    return fieldEdit(
      planner.design,
      facts.flatMap(({ kind, element }) => withValues(element, { [kind]: value.written })),
      context,
    );
  },
  *stepThroughCell(planner, { texts }) {
    const card = yield* cardOfButton(planner, texts);
    return card ? { kind: 'simulate', name: card.runName, text: null, actions: card.actions } : planOutdated;
  },
  *addCellScenario(planner, { texts, document, edit }) {
    const card = yield* cardOfButton(planner, texts);
    return card?.scenario ? edit(appendDeclarations(document, card.scenario)) : planOutdated;
  },
};
