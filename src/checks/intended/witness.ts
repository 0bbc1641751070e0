/** Fixes for other words for the witness, such as `disk_witness`. They must not change its kind. */

import type { Edit, Finding, Fix, Place } from '../../language/declaration';
import { blocks, mayContain } from '../../language/schema/schema';
import { writeName, writeString } from '../../language/tokens';
import type { Attribute } from '../../language/tree';
import { truthOf } from '../../model/bind/read-value';
import { attributeNamed } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import { modelForWitness, witnessKinds } from '../../model/quorum';
import { insertAfter, plainLines } from '../edits/new-blocks';
import { newWitnessDisk } from '../edits/properties/witness';
import { shareSnippet } from '../edits/quorum';
import { attributeIn, containsComment, removeKeepingComments, type BlockAt } from '../edits/text';

const nouns = { disk: 'disk witness', share: 'file share witness', account: 'cloud witness' } as const;

function kindNamedBy(word: string): keyof typeof nouns | undefined {
  if (!/witness|quorum/i.test(word)) return undefined;
  if (/disk/i.test(word)) return 'disk';
  if (/share/i.test(word)) return 'share';
  return /cloud/i.test(word) ? 'account' : undefined;
}

/** The kind of a `witness` follows from its value. If `word` names another kind, the fixes say so and are not preferred. */
export function keepingWitnessKind(
  cluster: Cluster,
  word: string,
  value: { readonly text: string; readonly quoted: boolean; readonly place: Place },
  fixes: readonly Fix[],
): readonly Fix[] {
  const meant = kindNamedBy(word);
  const kind = meant && witnessKinds[modelForWitness(cluster, { ...value, key: value.text.toLowerCase() })];
  if (!kind || kind === meant) return fixes;
  const asOtherKind = fixes.map((fix) => ({ ...fix, title: `${fix.title}, as a ${nouns[kind]}`, preferred: false }));
  const storage = meant === 'disk' && /^[\w -]+$/.test(value.text) ? newWitnessDisk(cluster)?.storage : undefined;
  const [fix] = fixes;
  if (!storage || !fix) return asOtherKind;
  const attributes = { storage: writeName(storage.name), size: '1GB' };
  const disk = plainLines({ keyword: 'disk', label: value.text, attributes });
  const edits = [...fix.edits, insertAfter(storage, disk, true)];
  return [{ title: `${fix.title}, and declare disk ${value.text}`, preferred: false, edits }, ...asOtherKind];
}

/** What the user still has to fill in for each kind, with the snippet for it. */
const missingNames = {
  disk: { title: 'Write the name of the witness disk', snippet: '${1:disk}' },
  share: { title: 'Write the path of the file share', snippet: shareSnippet },
  account: { title: 'Write the name of a storage account', snippet: '"${1:account}"' },
} as const;

/** Returns the edits that replace an attribute by the witness; none if its block has one, or is not the place for it. */
function witnessInPlaceOf({ block, declaration }: BlockAt, { span }: Attribute, witness: string): readonly Edit[] {
  const isQuorum = block.keyword.text === 'quorum';
  const hasQuorum = block.items.some((item) => item.kind === 'block' && item.keyword.text === 'quorum');
  const isFree = isQuorum ? !attributeIn(block, 'witness') : mayContain(block.keyword.text, 'quorum') && !hasQuorum;
  if (!isFree || containsComment(declaration, span)) return [];
  const newText = isQuorum ? `witness = ${witness}` : `quorum { witness = ${witness} }`;
  return [{ place: { declaration, span }, newText }];
}

/**
 * Returns the fixes for `cloud_witness = true`, and for an account without quotation marks. As they are written, both
 * would be the name of a disk. Undefined for any other attribute.
 */
export function witnessNameFixes(cluster: Cluster, at: BlockAt, attribute: Attribute): readonly Fix[] | undefined {
  const { name, value } = attribute;
  if (!value || !('text' in value) || attributeNamed(name.text, blocks.quorum) !== 'witness') return undefined;
  const kind = kindNamedBy(name.text);
  const isOn = truthOf(value.text);
  if (isOn !== undefined) {
    if (!isOn || !kind) return [];
    const { title, snippet } = missingNames[kind];
    const edits = witnessInPlaceOf(at, attribute, snippet);
    return edits.length > 0 ? [{ title, preferred: false, snippet: true, edits }] : [];
  }
  if (kind !== 'account' || value.kind !== 'name' || cluster.disks.get(value.text.toLowerCase())) return undefined;
  const account = writeString(value.text);
  const edits = witnessInPlaceOf(at, attribute, account);
  return edits.length > 0 ? [{ title: `Write witness = ${account}`, preferred: false, edits }] : [];
}

const kindAndPlace = /^(disk|(?:file[ _-]?)?share|cloud)(?:[ _-]?witness)? +(?:"([^"]+)"|([^"]+))$/i;

/** Returns the fixes for `witness = disk Quorum`. In quotation marks, it would be the account of a cloud witness. */
export function withoutWitnessKind(cluster: Cluster, { name, value }: Attribute, finding: Finding): readonly Fix[] {
  if (!/^(?:\w*witness|quorum)$/i.test(name.text) || value?.kind !== 'string') return [];
  if (!/^[\w-]+ /.test(value.text) || cluster.disks.get(value.text.toLowerCase())) return [];
  const place = { declaration: finding.place.declaration, span: value.span };
  const [, kind, quoted, bare] = kindAndPlace.exec(value.text) ?? [];
  const text = quoted ?? bare ?? '';
  if (kind === undefined || (/^witness$/i.test(text) && !cluster.disks.get('witness')))
    return keepingWitnessKind(cluster, 'disk witness', { text: value.text, quoted: true, place }, finding.fixes);
  const newText = /disk/i.test(kind) ? writeName(text) : writeString(text);
  const fix = { title: `Change to ${newText}`, preferred: true, edits: [{ place, newText }] };
  return keepingWitnessKind(cluster, `${kind} witness`, { text, quoted: newText !== text, place }, [fix]);
}

function attributesNamed({ block }: BlockAt, pattern: RegExp): readonly Attribute[] {
  return block.items.filter((item) => item.kind === 'attribute').filter(({ name }) => pattern.test(name.text));
}

/** The names under which the place of a witness is written in a quorum block. */
const locationNames = /^(?:path|(?:file_?)?share|share_?path|disk|(?:storage_?)?account|account_?name)$/i;

/** Returns the attributes such as `type = fileshare`, which only repeat the kind of the witness. */
function kindAttributes(quorum: BlockAt): readonly Attribute[] {
  const kinds = /^(?:node_?and_?)?(?:file[ _-]?share|share|disk|cloud)(?:[ _-]?(?:witness|majority))?$/i;
  return attributesNamed(quorum, /^(?:(?:witness_?)?type|kind)$/i).filter(
    ({ value }) => value !== undefined && 'text' in value && kinds.test(value.text),
  );
}

/** Returns the edits that make `type = fileshare  path = …` a `witness`, whose kind follows from its value. */
export function asWitness(quorum: BlockAt): readonly Edit[] {
  const { block, declaration } = quorum;
  const [witness, second] = attributesNamed(quorum, locationNames);
  if (!witness || second || attributeIn(block, 'witness')) return [];
  return [
    { place: { declaration, span: witness.name.span }, newText: 'witness' },
    ...kindAttributes(quorum).map(({ span }) => removeKeepingComments(declaration, span)),
  ];
}

/** Returns the fixes for a quorum block that describes its witness by a kind and a place. */
export function witnessFixes(cluster: Cluster, quorum: BlockAt): readonly Fix[] {
  const edits = asWitness(quorum);
  const [location] = attributesNamed(quorum, locationNames);
  const value = location?.value;
  if (!location || edits.length === 0 || (value?.kind !== 'string' && value?.kind !== 'name')) return [];
  const { declaration } = quorum;
  const kinds = kindAttributes(quorum).map(({ span }) => declaration.text.slice(span.start, span.end));
  const words = ['witness', location.name.text.replace(/.*account.*/i, 'cloud'), ...kinds].join(' ');
  const written = { text: value.text, quoted: value.kind === 'string', place: { declaration, span: value.span } };
  return keepingWitnessKind(cluster, words, written, [{ title: 'Change to witness', preferred: true, edits }]);
}
