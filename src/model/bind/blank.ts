import type { AttributeSchema, BlockSchema } from '../../language/schema/types';
import { atVersion } from '../../language/schema/version';
import type { Version } from '../../language/schema/version';

/** Data about the attributes of a kind of block, shared by all its blocks. */
export interface Blank {
  /**
   * An object with all attributes in the order of the schema, set to their default in the release or to undefined. The values of each block
   * start as a copy of it. JavaScript engines read objects several times faster if all have the same properties in the same order.
   */
  readonly values: Readonly<Record<string, unknown>>;
  /** The required attributes. */
  readonly required: readonly string[];
}

const known = new Map<BlockSchema, Map<Version, Blank>>();

/** Returns the data for a kind of block in a release. Cached. */
export function blankOf(schema: BlockSchema, version: Version): Blank {
  const found = known.get(schema)?.get(version);
  if (found) return found;
  const blank = makeBlank(schema, version);
  known.set(schema, new Map(known.get(schema)).set(version, blank));
  return blank;
}

function makeBlank(schema: BlockSchema, version: Version): Blank {
  const attributes = Object.entries(schema.attributes);
  return {
    values: Object.fromEntries(attributes.map(([name, attribute]) => [name, defaultOf(attribute, version)])),
    required: attributes.filter(([, { required }]) => required === true).map(([name]) => name),
  };
}

function defaultOf(attribute: AttributeSchema, version: Version): unknown {
  if (attribute.keyed !== undefined) return new Map();
  const value = attribute.default;
  return typeof value === 'object' ? atVersion(value, version) : value;
}
