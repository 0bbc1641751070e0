import type { Item, Value } from '../../language/tree';

/** Yields every item of a syntax tree. Outer items come first. */
export function* syntaxItemsOf(items: readonly Item[]): Generator<Item> {
  for (const item of items) {
    yield item;
    if (item.kind === 'block') yield* syntaxItemsOf(item.items);
  }
}

/** Yields a value and all values inside it. Outer values come first. */
export function* syntaxValuesOf(value: Value | undefined): Generator<Value> {
  if (!value) return;
  yield value;
  const inside = value.kind === 'list' ? value.items : 'operands' in value ? value.operands : [];
  for (const one of inside) yield* syntaxValuesOf(one);
}
