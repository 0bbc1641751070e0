/** Completes an imported cluster with values of the design, so that both can be simulated. */

import { attributeSchema, blockSchema } from '../../language/schema/schema';
import type { AttributeSchema } from '../../language/schema/types';
import type { Cluster } from '../../model/cluster';
import { quorumSetup } from '../../model/quorum';
import { hasTies } from '../../model/ties';
import type { Dependency, Ref } from '../../model/values';
import { writeBlocks, type ImportedBlocks } from '../import';
import { plainText, writeDraftName, type Draft, type DraftValue } from '../import/draft';
import { comparedElements, type ComparedElement } from './elements';
import { isImpliedBroker } from './infrastructure';

function withInner(element: ComparedElement): readonly ComparedElement[] {
  return [element, ...element.inner.flatMap(withInner)];
}

/** Attributes that keep their default if an import lacks them. */
const neverTaken: ReadonlySet<string> = new Set(['version', 'model']);

/** Whether an imported cluster has something that an attribute of the design refers to. */
type IsKnown = (kind: string, name: string) => boolean;

/** A dependency as the language writes it; undefined if it names a resource that the imported cluster lacks. */
function dependencyText(dependency: Dependency, isKnown: IsKnown): string | undefined {
  if (dependency.kind === 'resource')
    return isKnown('resource', dependency.ref.name) ? writeDraftName(dependency.ref.name) : undefined;
  const texts = dependency.operands.map((one) => dependencyText(one, isKnown));
  return texts.includes(undefined) ? undefined : `(${texts.join(` ${dependency.kind} `)})`;
}

/**
 * Converts a value of the design for the imported cluster. Drops references to elements that the import lacks;
 * undefined if nothing is left.
 */
function draftValue(schema: AttributeSchema, value: unknown, isKnown: IsKnown): DraftValue | undefined {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return value;
  if (typeof value !== 'object' || value === null || schema.keyed) return undefined;
  if (schema.type === 'strings') return value as readonly string[];
  if (schema.type === 'reference') {
    const { name } = value as Ref;
    return isKnown(schema.to, name) ? name : undefined;
  }
  if (schema.type === 'references') {
    const names = (value as readonly Ref[]).map(({ name }) => name).filter((name) => isKnown(schema.to, name));
    return names.length > 0 ? names : undefined;
  }
  if (schema.type !== 'dependency') return undefined;
  const written = dependencyText(value as Dependency, isKnown);
  return written === undefined ? undefined : { written };
}

/** The text of the blocks at top level that a function selects. */
function textsOf({ bound }: Cluster, isWanted: (kind: string, name: string) => boolean): readonly string[] {
  return bound.flatMap(({ declaration }) =>
    declaration.blocks
      .filter(({ keyword, label }) => isWanted(keyword.text, label?.text.toLowerCase() ?? ''))
      .map(({ span }) => declaration.text.slice(span.start, span.end)),
  );
}

/**
 * Writes an imported cluster for a simulation beside a design: what the input does not contain is as in the design, for example the memory of
 * a node that could not be reached, and the guest clusters that no cmdlet returns. `real` is the import as it is.
 */
export function writeCompletedImport(input: ImportedBlocks, real: Cluster, design: Cluster): string {
  // A table of virtual machines says nothing about nodes.
  const nodes = real.nodes.all.length > 0 ? [] : design.nodes.all;
  const compared = input.drafts.filter(
    ({ keyword, label = '' }) => keyword !== 'group' || !isImpliedBroker(real, design, plainText(label).toLowerCase()),
  );
  const drafts = [...compared, ...nodes.map(({ name }): Draft => ({ keyword: 'node', label: name }))];
  const known = new Map(
    comparedElements(design)
      .flatMap(withInner)
      .map(({ kind, name, values }) => [`${kind} ${kind === 'cluster' ? '' : name.toLowerCase()}`, values]),
  );
  const idOf = (kind: string, name = ''): string => `${kind} ${plainText(name).toLowerCase()}`;
  const imported = new Set(
    drafts.flatMap(({ keyword, label, blocks = [] }) => [
      idOf(keyword, label),
      ...blocks.flatMap((inner) => [idOf(inner.keyword, inner.label), idOf('resource', inner.label)]),
    ]),
  );
  const isImported = (kind: string, name: string): boolean => imported.has(idOf(kind, name));
  /** Kinds of elements that are as in the design if the input has none. */
  const absent = new Set(['network', 'site', 'rack'].filter((kind) => !drafts.some(({ keyword }) => keyword === kind)));
  const isKnown = (kind: string, name: string): boolean => absent.has(kind) || isImported(kind, name);
  const isTied = (name: string): boolean =>
    [real, design].some(({ groups }) => {
      const group = groups.get(plainText(name).toLowerCase());
      return group !== undefined && hasTies(group);
    });
  const complete = (draft: Draft): Draft => {
    const { keyword, label = '', blocks = [] } = draft;
    const schema = blockSchema(keyword);
    const designed = known.get(`${keyword} ${keyword === 'cluster' ? '' : plainText(label).toLowerCase()}`);
    const own = designed ?? {};
    // Owners and states are taken from the design, so that they cause no difference. A TPM or a device is where it really is.
    const owner = keyword === 'group' && isTied(label) ? draft.values?.['owner'] : undefined;
    const values: NonNullable<Draft['values']> = { ...draft.values, ...(designed && { owner, state: undefined }) };
    const taken = Object.keys(schema?.attributes ?? {}).flatMap((name): readonly (readonly [string, DraftValue])[] => {
      const attribute = schema && attributeSchema(schema, name);
      if (!attribute || values[name] !== undefined || neverTaken.has(name)) return [];
      const value = draftValue(attribute, own[name], isKnown);
      return value === undefined ? [] : [[name, value]];
    });
    return { ...draft, values: { ...values, ...Object.fromEntries(taken) }, blocks: blocks.map(complete) };
  };
  /** The witness has a vote in the simulation, whether the input has it or not. */
  const withQuorum = (draft: Draft): Draft => {
    const { blocks = [] } = draft;
    const { witness } = quorumSetup(design);
    const hasWitness = blocks.some(({ keyword, values }) => keyword === 'quorum' && values?.['witness'] !== undefined);
    if (draft.keyword !== 'cluster' || hasWitness || witness === undefined) return draft;
    const values = { model: 'node_and_file_share_majority', witness, assumed: ['witness'] };
    return {
      ...draft,
      blocks: [...blocks.filter(({ keyword }) => keyword !== 'quorum'), { keyword: 'quorum', values }],
    };
  };
  const guests = [...design.guestClusters.all, ...design.nlbClusters.all].filter(({ values }) =>
    (values.members ?? []).every(({ key }) => isImported('virtual_machine', key)),
  );
  const storages = new Set(
    guests
      .flatMap((guest) => (guest.kind === 'guest_cluster' ? (guest.values.storage ?? []) : []))
      .map(({ key }) => key),
  );
  const added = textsOf(
    design,
    (kind, name) =>
      guests.some((guest) => guest.kind === kind && guest.key === name) ||
      absent.has(kind) ||
      (kind === 'storage' && storages.has(name) && !isImported('storage', name)),
  );
  return [writeBlocks(input.heading, drafts.map(complete).map(withQuorum)), ...added, ''].join('\n');
}
