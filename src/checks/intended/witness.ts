/** Keeps the fix of a word such as `disk_witness` from changing the kind of the witness. */

import type { Fix, Place } from '../../language/declaration';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { modelForWitness, witnessKinds } from '../../model/quorum';
import { insertAfter, plainLines } from '../edits/new-blocks';
import { newWitnessDisk } from '../edits/properties/witness';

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
