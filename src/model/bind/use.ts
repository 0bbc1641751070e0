import type { RefKind } from '../../language/schema/types';
import type { Ref } from '../values';

/** A reference in an attribute. */
export interface Use {
  /** The namespaces in which the name is looked up. */
  readonly namespaces: readonly RefKind[];
  readonly ref: Ref;
  /** The attribute that contains the reference. */
  readonly attribute: string;
}

/** Most references belong to a single namespace. These lists are shared between them. */
export const alone: { readonly [K in RefKind]: readonly [K] } = {
  node: ['node'],
  network: ['network'],
  storage: ['storage'],
  disk: ['disk'],
  site: ['site'],
  rack: ['rack'],
  switch: ['switch'],
  server: ['server'],
  group: ['group'],
  resource: ['resource'],
  virtual_machine: ['virtual_machine'],
};
