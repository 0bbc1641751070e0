/** Converts the value of an attribute to a form that can be shown and compared. */

import { isDocumentation } from '../../language/schema/description';
import { attributeSchema, blockSchema, type BlockName } from '../../language/schema/schema';
import type { AttributeSchema } from '../../language/schema/types';
import { writeDuration, writeSize } from '../../language/schema/units';
import { atVersion } from '../../language/schema/version';
import type { Cluster } from '../../model/cluster';
import type { Dependency, Ref } from '../../model/values';
import { configurationKey, type ComparedElement } from './elements';
import { nameInOtherCluster, pathInOtherCluster, type OtherNames } from './other-names';

/** A value as the language writes it: sizes and durations with their unit, names as texts. Null: nothing is set. */
export type ShownValue = string | number | boolean | null | readonly string[];

/** The value of one attribute of an element. */
export interface ComparedSetting {
  readonly shown: ShownValue;
  /** Equal for values that mean the same: Windows ignores case, and the order of most lists does not matter. */
  readonly key: string;
  /** Whether it is the value that an element has if nothing is written. */
  readonly isDefault: boolean;
}

/** A cluster, with the other names that its elements are known by. */
export interface ComparedNames {
  readonly cluster: Cluster;
  /** Keys of resources that can have any name. */
  readonly aliases: ReadonlyMap<string, string>;
  readonly others: OtherNames;
}

/** `others`: the names of its elements in the cluster that it is compared with. */
export function comparedNames(cluster: Cluster, others: OtherNames): ComparedNames {
  const aliases = cluster.virtualMachines.all.flatMap(({ key, values }) =>
    values.configuration
      ? [
          [
            values.configuration.key,
            configurationKey(nameInOtherCluster(others, 'virtual_machine', key).toLowerCase()),
          ] as const,
        ]
      : [],
  );
  return { cluster, aliases: new Map(aliases), others };
}

/** The key of a resource, which can be a disk or a virtual machine. */
function resourceKey({ aliases, others }: ComparedNames, key: string): string {
  return (
    aliases.get(key) ??
    nameInOtherCluster(others, 'virtual_machine', nameInOtherCluster(others, 'disk', key)).toLowerCase()
  );
}

function isRef(value: object): value is Ref {
  return 'key' in value && 'name' in value;
}

function isDependency(value: object): value is Dependency {
  return 'kind' in value && (value.kind === 'resource' || 'operands' in value);
}

function dependencyKey(expression: Dependency, names: ComparedNames): string {
  if (expression.kind === 'resource') return resourceKey(names, expression.ref.key);
  const operands = expression.operands.map((one) => dependencyKey(one, names)).sort();
  return `(${operands.join(` ${expression.kind} `)})`;
}

function dependencyText(expression: Dependency): string {
  if (expression.kind === 'resource') return expression.ref.name;
  const texts = expression.operands.map((one) =>
    one.kind === 'or' && expression.kind === 'and' ? `(${dependencyText(one)})` : dependencyText(one),
  );
  return texts.join(` ${expression.kind} `);
}

/** Returns `every node` or `every network` for a list that names all of them, or is not written and means the same. */
function everyOne(cluster: Cluster, { type, defaultText }: AttributeSchema, value: unknown): string | undefined {
  if (type !== 'references' || defaultText?.startsWith('every') !== true) return undefined;
  if (!Array.isArray(value)) return defaultText;
  const all = defaultText === 'every node' ? cluster.nodes.all : cluster.networks.all;
  const keys = new Set((value as readonly Ref[]).map(({ key }) => key));
  return all.every(({ key }) => keys.has(key)) ? defaultText : undefined;
}

type Plain = Pick<ComparedSetting, 'shown' | 'key'>;

const unset: Plain = { shown: null, key: '' };

/** What matters in a list besides its members. */
type ListDetail = 'order' | 'count' | undefined;

const listDetails: Readonly<Record<string, ListDetail>> = {
  preferred_owners: 'order',
  devices: 'count',
  assigned_devices: 'count',
};

function listSetting(names: readonly string[], detail: ListDetail, known = names): Plain {
  const all = known.map((name) => name.toLowerCase());
  const keys = detail === 'count' ? all : [...new Set(all)];
  return names.length === 0 ? unset : { shown: names, key: JSON.stringify(detail === 'order' ? keys : keys.sort()) };
}

function textSetting(text: string): Plain {
  return { shown: text, key: text.toLowerCase() };
}

function plainSetting(names: ComparedNames, schema: AttributeSchema, value: unknown, detail: ListDetail): Plain {
  if (value === undefined || value === null) return unset;
  if (typeof value === 'number') {
    const shown = schema.type === 'size' ? writeSize(value) : schema.type === 'duration' ? writeDuration(value) : value;
    return { shown, key: String(value) };
  }
  if (typeof value === 'boolean') return { shown: value, key: String(value) };
  if (typeof value === 'string') return textSetting(value);
  if (value instanceof Map) {
    const entries = [...(value as ReadonlyMap<string, readonly string[]>)];
    return listSetting(
      entries.map(([key, texts]) => `${key}: ${texts.join(', ')}`),
      undefined,
    );
  }
  if (Array.isArray(value)) {
    const texts = (value as readonly (string | Ref)[]).map((one) => (typeof one === 'string' ? one : one.name));
    const known =
      schema.type === 'references' ? texts.map((name) => nameInOtherCluster(names.others, schema.to, name)) : texts;
    return listSetting(texts, detail, known);
  }
  if (typeof value !== 'object') return unset;
  if (isRef(value)) {
    const kind = schema.type === 'reference' ? schema.to : 'resource';
    const key =
      kind === 'resource'
        ? resourceKey(names, value.key)
        : nameInOtherCluster(names.others, kind, value.key).toLowerCase();
    return { shown: value.name, key };
  }
  if (isDependency(value)) return { shown: dependencyText(value), key: dependencyKey(value, names) };
  if (!('text' in value) || typeof value.text !== 'string') return unset;
  const text = value.text.replace(/\\+$/, '');
  const own =
    schema.type === 'witness' ? nameInOtherCluster(names.others, 'disk', text) : pathInOtherCluster(names.others, text);
  return { shown: text, key: own.toLowerCase() };
}

/** The folder of a configuration file: the cluster stores only the folder. */
export function configurationFolder(path: string): string {
  return path.replace(/\\[^\\]+\.(?:vmcx|xml)$/i, '');
}

/** Attributes of an element that are compared. */
export function comparedAttributeNames(kind: BlockName): readonly string[] {
  const own = Object.keys(blockSchema(kind)?.attributes ?? {}).filter(
    (name) => name !== 'assumed' && !isDocumentation(name),
  );
  return kind === 'cluster' ? ['name', ...own] : own;
}

const nameSchema: AttributeSchema = { type: 'string', doc: '' };

/** The value of an attribute of an element, for a comparison. */
export function comparedSetting(
  names: ComparedNames,
  { kind, values, implied }: ComparedElement,
  attribute: string,
): ComparedSetting {
  const block = blockSchema(kind);
  const schema = (block && attributeSchema(block, attribute)) ?? nameSchema;
  const value = values[attribute];
  const plain = plainSetting(names, schema, value, listDetails[attribute]);
  const { default: known } = schema;
  const every = everyOne(names.cluster, schema, value);
  const isDefault =
    every !== undefined ||
    plain.key === '' ||
    implied.has(attribute) ||
    value === (typeof known === 'object' ? atVersion(known, names.cluster.version) : known);
  const isFolder = kind === 'virtual_machine_configuration' && attribute === 'path';
  return { shown: every ?? plain.shown, key: isFolder ? configurationFolder(plain.key) : plain.key, isDefault };
}
