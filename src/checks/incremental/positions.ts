import { indexInList } from '../../language/row';
import type { BoundDeclaration } from '../../model/bind/declaration';

/** Positions of declarations in a design. */
export interface Positions {
  of(bound: BoundDeclaration): number;
  /** Updates the positions after a change. `all`: the declarations of the design. */
  update(all: readonly BoundDeclaration[]): void;
}

/** Starts with a design without declarations. */
export function createPositions(): Positions {
  let row: readonly BoundDeclaration[] = [];
  return {
    of: (bound) => indexInList(row, bound) ?? 0,
    update: (all) => {
      row = all;
    },
  };
}
