/** Gives a design its first tiers, assigns them, and changes their targets. */
import type { Edit } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { Tier } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import type { TierHolder } from '../../model/tiers';
import { groupBy } from '../../util/arrays';
import { addBlocks, addDefault, type NewTopBlock, withValues, type WrittenValues } from './new-blocks';
import type { FormEdit } from './properties/attributes';
import { readTyped } from './properties/typed-values';

export const tierAttributes = ['rto', 'rpo', 'disaster_rto', 'disaster_rpo'] as const;

/** A tier as it was typed. */
export interface TypedTier {
  readonly name: string;
  /** One for each of `tierAttributes`. */
  readonly texts: readonly string[];
  readonly holder: TierHolder | 'others' | undefined;
}

/** Returns applications, roles, and the virtual machines outside the cluster. */
export function possibleHolders(cluster: Cluster): readonly TierHolder[] {
  const unclustered = cluster.virtualMachines.all.filter(({ group }) => group === '');
  return [...cluster.applications.all, ...allGroups(cluster), ...unclustered];
}

/** Roles get the tier from `defaults`, so that later ones have it too. */
function assignToAll(design: Design, holders: readonly TierHolder[], tier: string): readonly Edit[] {
  const byFile = groupBy(holders, ({ kind, declaration }) => (kind === 'group' ? declaration.file : undefined));
  return [...byFile].flatMap(
    ([file, some]) =>
      (file === undefined ? undefined : addDefault(design, some[0], { tier })) ??
      some.flatMap((holder) => withValues(holder, { tier })),
  );
}

function readTargets(
  cluster: Cluster,
  name: string,
  texts: readonly string[],
): { refused: string } | { attributes: WrittenValues } {
  const attributes: Record<string, string | undefined> = {};
  for (const [index, attribute] of tierAttributes.entries()) {
    const [text = '', schema] = [texts[index]?.trim(), blocks.tier.attributes[attribute]];
    if (text === '' && attribute === 'rto') return { refused: `${name} needs an RTO, such as 4 h.` };
    const value =
      text === '' ? { written: undefined } : readTyped(text, schema, { cluster, keyword: 'tier', candidates: [] });
    if ('refused' in value) return { refused: `${name}, ${schema.label}: ${value.refused}` };
    attributes[attribute] = value.written;
  }
  return { attributes };
}

/** Writes the targets of a tier that differ from those `shown`. None of them is assumed any longer. */
export function setTierTargets(
  cluster: Cluster,
  tier: Tier,
  texts: readonly string[],
  shown: readonly string[],
): FormEdit {
  const read = readTargets(cluster, tier.name, texts);
  if ('refused' in read) return read;
  const changed = Object.entries(read.attributes).filter((_, index) => texts[index] !== shown[index]);
  return { edits: withValues(tier, { ...Object.fromEntries(changed), assumed: undefined }) };
}

/** Adds the tiers, or changes those that the design already declares. */
export function addFirstTiers(design: Design, tiers: readonly TypedTier[]): FormEdit {
  const { cluster } = design;
  const chosen = tiers.flatMap(({ holder }) => holder ?? []);
  if (chosen.length === 0) return { refused: 'Select under For what at least one tier applies to.' };
  if (new Set(chosen).size < chosen.length)
    return { refused: 'Two tiers are for the same. Change one of them under For.' };
  const others = possibleHolders(cluster).filter((holder) => !chosen.includes(holder));
  const [edits, added]: [(readonly Edit[])[], NewTopBlock[]] = [[], []];
  for (const { name, texts, holder } of tiers) {
    const read = readTargets(cluster, name, texts);
    if ('refused' in read) return read;
    const { attributes } = read;
    const [declared, tier] = [cluster.tiers.get(name.toLowerCase()), writeName(name)];
    if (declared) edits.push(withValues(declared, { ...attributes, assumed: undefined }));
    else added.push({ keyword: 'tier', label: name, attributes });
    if (holder) edits.push(holder === 'others' ? assignToAll(design, others, tier) : withValues(holder, { tier }));
  }
  return { edits: [...edits.flat(), ...addBlocks(design, added)] };
}
