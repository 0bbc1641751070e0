/**
 * Finds the place of a missing `}`. A brace at any place moves all later items one level out. The best place is the one
 * after which the items agree most with the schema and with the layout of the text.
 */

import { attributeSchema, blocks, blockSchema, isLocatedIn, mayContain } from '../schema/schema';
import type { Block, Item } from '../tree';

/** How unlikely each mistake is. People put an attribute into the wrong block more often than they indent it wrongly. */
const costs = { attribute: 1, clustering: 1, layout: 2, emptyRole: 2, block: 10 };

/** The indentation of each token that begins a line, by its offset. */
type Indentations = ReadonlyMap<number, number>;

/** The blocks around an item, the innermost first. */
type Parents = readonly Block[];

/** A place for the brace. */
interface BracePlace {
  readonly offset: number;
  /** The next item in the text. Places with the same one give the same design. */
  readonly next: Item | undefined;
  readonly cost: number;
}

function wordOf(item: Item): string {
  if (item.kind === 'block') return item.keyword.text.toLowerCase();
  return item.kind === 'attribute' ? item.name.text.toLowerCase() : item.kind;
}

function hasItem({ items }: Block, word: string): boolean {
  return items.some((item) => wordOf(item) === word);
}

/** `parent` is undefined at the top of a file. A node inside its site is an error, but the place still states a fact. */
function fitsIn(item: Item, parent: Block | undefined): boolean {
  const word = wordOf(item);
  if (!parent)
    return item.kind === 'block' && mayContain(undefined, word) && (item.label !== undefined || word === 'defaults');
  const around = wordOf(parent);
  const schema = blockSchema(around);
  if (!schema) return false;
  if (item.kind === 'attribute') return attributeSchema(schema, word) !== undefined;
  if (item.kind !== 'block') return schema.statements === true;
  if (isLocatedIn(word, around)) return !hasItem(item, around);
  if (around === 'guest_cluster' && hasItem(item, 'virtual_machine')) return false;
  return mayContain(around, word) && (around === 'defaults' ? !item.label : !isDefault(item));
}

function isDefault(block: Block): boolean {
  const label = blockSchema(wordOf(block))?.label;
  return !block.label && label !== 'none' && label !== 'optional path';
}

/** Each level counts, so that the first of two missing braces already lowers the cost. */
function schemaCost(item: Item, parents: Parents): number {
  const levels = [...parents, undefined].findIndex((parent) => fitsIn(item, parent));
  const cost = item.kind === 'attribute' && parents.length > 0 ? costs.attribute : costs.block;
  return cost * (levels < 0 ? 1 : levels);
}

/** A virtual machine is meant to have a role of its own, unless it has an attribute such as `host`. */
function clusteringCost(item: Item, parents: Parents): number {
  if (item.kind !== 'block' || wordOf(item) !== 'virtual_machine') return 0;
  const isUnclustered = item.items.some(
    (inner) => 'isUnclustered' in (attributeSchema(blocks.virtual_machine, wordOf(inner)) ?? {}),
  );
  const [role] = parents;
  if (!role) return isUnclustered ? 0 : costs.clustering;
  const first = role.items.find((inner) => wordOf(inner) === 'virtual_machine') ?? item;
  return isUnclustered || first.span.start < item.span.start ? costs.clustering : 0;
}

class BraceSearch {
  readonly places: BracePlace[] = [];

  constructor(
    private readonly text: string,
    private readonly indentations: Indentations,
    private readonly unclosed: Block,
  ) {}

  /** Adds the places in a block, the last one first. `outerCost`: that of moving what follows the block. */
  visit(block: Block, outer: Parents, outerCost: number, following: Item | undefined): void {
    const { body, items } = block;
    if (!body || this.text[body.start] !== '{') return;
    const parents = [block, ...outer];
    const isClosed = this.text[body.end - 1] === '}' && items.at(-1)?.span.end !== body.end;
    const end = isClosed ? body.end - 1 : body.end;
    const firstResource = wordOf(block) === 'group' ? items.find((item) => item.kind === 'block') : undefined;
    let cost = outerCost + (isClosed ? this.braceCost(end, outer[0]) - this.braceCost(end, block) : 0);
    let next = following;
    this.places.push({ offset: end, next, cost });
    for (const item of items.toReversed()) {
      if (item.kind === 'block') this.visit(item, parents, cost, next);
      const change = this.itemCost(item, outer) - this.itemCost(item, parents);
      cost += change + (item === firstResource && fitsIn(item, block) ? costs.emptyRole : 0);
      next = item;
      // An unknown attribute alone is not a reason to end a block.
      if (change < 0 || item.kind === 'block' || fitsIn(item, outer[0]))
        this.places.push({ offset: item.span.start, next, cost });
    }
  }

  private itemCost(item: Item, parents: Parents): number {
    const layoutCost = this.isAligned(item, parents[0]) ? 0 : costs.layout;
    return schemaCost(item, parents) + clusteringCost(item, parents) + layoutCost;
  }

  /** Checks whether an item is laid out like the first one in its block. */
  private isAligned(item: Item, parent: Block | undefined): boolean {
    const own = this.indentationOf(item);
    const first = this.indentationOf(parent ? parent.items[0] : this.unclosed);
    if (first !== undefined) return own === first;
    return own === undefined || own > (this.indentationOf(parent) ?? 0);
  }

  /** A `}` that begins a line is below the header of a block whose items begin lines too. */
  private braceCost(offset: number, block: Block | undefined): number {
    const own = this.indentations.get(offset);
    if (own === undefined || !block) return 0;
    const isInline = block.items.length > 0 && this.indentationOf(block.items[0]) === undefined;
    return isInline || own !== this.indentationOf(block) ? costs.layout : 0;
  }

  private indentationOf(item: Item | undefined): number | undefined {
    return item && this.indentations.get(item.span.start);
  }
}

/** Returns the best places for one `}` in a top-level block that reaches to the end of the text, the last one first. */
export function bestBracePlaces(text: string, indentations: Indentations, unclosed: Block): readonly BracePlace[] {
  const search = new BraceSearch(text, indentations, unclosed);
  search.visit(unclosed, [], 0, undefined);
  const lowest = search.places.reduce((least, { cost }) => Math.min(least, cost), Infinity);
  return search.places.filter(({ cost }) => cost === lowest);
}
