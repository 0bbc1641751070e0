/** The witness in a form: it is chosen by its kind, and a stated quorum model follows. */

import { quorumModels } from '../../../language/schema/cluster';
import { blocks } from '../../../language/schema/schema';
import { writeName, writeString } from '../../../language/tokens';
import { windowsPath } from '../../../model/bind/read-value';
import type { Cluster } from '../../../model/cluster';
import type { Design } from '../../../model/design';
import type { Storage } from '../../../model/elements';
import { isCompleteShare, isSharePath, modelForWitness, witnessKinds } from '../../../model/quorum';
import { addElements } from '../add-elements';
import { attributeIn, replaceKeepingComments } from '../text';
import { UnusedValues } from '../unused-values';
import { changeAttribute, joinedEdits, setOnBlock, textOf, type FormEdit } from './attributes';
import { statedAttribute, type FormAttribute, type FormBlock } from './blocks';
import { candidatesFor } from './names';
import { readTyped, withoutQuotes, type TypedValue } from './typed-values';

export type WitnessKind = NonNullable<(typeof witnessKinds)[keyof typeof witnessKinds]>;

const attribute: FormAttribute = { name: 'witness', schema: blocks.quorum.attributes.witness };

/** Returns the kind of witness that the key of a field ends in. */
export function witnessKindIn(key: string): WitnessKind | undefined {
  return Object.values(witnessKinds).find((kind) => key.endsWith(`.${kind}`));
}

/** Returns the kind of the witness that a `quorum` block states. */
export function witnessKindOf(cluster: Cluster, quorum: FormBlock): WitnessKind | undefined {
  const stated = statedAttribute(quorum, attribute);
  const value = stated?.item.value;
  if (!stated || !value || !('text' in value)) return undefined;
  const written = attributeIn(stated.at.block, 'model')?.value;
  const model = quorumModels.find((one) => written && textOf(written) === one);
  const place = { declaration: stated.at.declaration, span: value.span };
  const witness = { text: value.text, key: value.text.toLowerCase(), quoted: value.kind === 'string', place };
  return (model && witnessKinds[model]) ?? witnessKinds[modelForWitness(cluster, witness)];
}

/** Returns the name and storage for a new witness disk; undefined if no storage can hold one. */
export function newWitnessDisk(cluster: Cluster): { readonly name: string; readonly storage: Storage } | undefined {
  const storage = cluster.storages.all.find(
    ({ values: { kind } }) => kind !== 'smb' && kind !== 'storage_spaces_direct',
  );
  return storage && { name: new UnusedValues(cluster).name('Witness'), storage };
}

/** Reads the disk, the share or the account of a witness. */
export function readWitness(cluster: Cluster, kind: WitnessKind, typed: string): TypedValue {
  const text = windowsPath(withoutQuotes(typed.trim()));
  if (kind === 'disk') {
    if (text === newWitnessDisk(cluster)?.name) return { written: text };
    return readTyped(text, attribute.schema, {
      cluster,
      keyword: 'quorum',
      candidates: candidatesFor(cluster, attribute),
    });
  }
  if (/[\r\n]/.test(text) || (kind === 'share' && !isCompleteShare(text))) {
    return { refused: String.raw`Type a share, such as \\server\witness.` };
  }
  if (kind === 'account' && (isSharePath(text) || cluster.disks.get(text.toLowerCase()))) {
    return { refused: 'Type the name of a storage account, not of a share or disk.' };
  }
  return { written: writeString(text) };
}

/** Changes a stated model that does not fit the kind of witness. */
function followModel({ own }: FormBlock, kind: WitnessKind | undefined): FormEdit {
  const model = own && attributeIn(own.block, 'model')?.value;
  const fitting = quorumModels.filter((one) => witnessKinds[one] === kind);
  const [usual] = fitting;
  if (!own || !model || !usual || fitting.some((one) => one === textOf(model))) return { edits: [] };
  return { edits: [replaceKeepingComments(own.declaration, model.span, usual)] };
}

/** Sets the witness, and declares its disk if that is new. An empty text removes the witness. */
export function changeWitness(
  design: Design,
  quorums: readonly FormBlock[],
  kind: WitnessKind | undefined,
  text: string,
): FormEdit {
  if (!kind || text.trim() === '') {
    return joinedEdits([
      ...quorums.map((one) => followModel(one, undefined)),
      changeAttribute(design, quorums, attribute, ''),
    ]);
  }
  const value = readWitness(design.cluster, kind, text);
  if ('refused' in value) return value;
  const disk = newWitnessDisk(design.cluster);
  const values = disk && {
    size: '1GB',
    shared_volume: 'false',
    clustered: undefined,
    storage: writeName(disk.storage.name),
  };
  return joinedEdits([
    ...quorums.flatMap((one) => [followModel(one, kind), setOnBlock(design, one, attribute, value)]),
    ...(value.written === disk?.name ? [addElements(design, { kind: 'disk' }, { name: disk.name, values })] : []),
  ]);
}
