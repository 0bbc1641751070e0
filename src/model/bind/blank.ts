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
  readonly copy: Copy;
  /** The required attributes. */
  readonly required: readonly string[];
}

type Copy = (values: Blank['values']) => Record<string, unknown>;

/** A JavaScript engine copies objects quickly only where it meets few kinds of them. The most frequent blocks therefore have their own function. */
const copies: Readonly<Partial<Record<string, Copy>>> = {
  group: (values) => ({ ...values }),
  disk: (values) => ({ ...values }),
  volume: (values) => ({ ...values }),
  physical_disk: (values) => ({ ...values }),
  virtual_machine: (values) => ({ ...values }),
  virtual_machine_configuration: (values) => ({ ...values }),
  vhd: (values) => ({ ...values }),
};

const known = new Map<BlockSchema, Map<Version, Blank>>();

/** Returns the data for a kind of block in a release. Cached. */
export function blankOf(keyword: string, schema: BlockSchema, version: Version): Blank {
  const found = known.get(schema)?.get(version);
  if (found) return found;
  const blank = makeBlank(keyword, schema, version);
  known.set(schema, new Map(known.get(schema)).set(version, blank));
  return blank;
}

function makeBlank(keyword: string, schema: BlockSchema, version: Version): Blank {
  const attributes = Object.entries(schema.attributes);
  return {
    values: Object.fromEntries(attributes.map(([name, attribute]) => [name, defaultOf(attribute, version)])),
    copy: copies[keyword] ?? ((values) => ({ ...values })),
    required: attributes.filter(([, { required }]) => required === true).map(([name]) => name),
  };
}

function defaultOf(attribute: AttributeSchema, version: Version): unknown {
  if (attribute.keyed !== undefined) return new Map();
  const value = attribute.default;
  return typeof value === 'object' ? atVersion(value, version) : value;
}
