/** The fixes that add or change a witness, shared by the rules about quorum. */

import type { Fix } from '../../../language/declaration';
import { writeName, writeString } from '../../../language/tokens';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import { truthOf } from '../../../model/bind/read-value';
import { witnessNameAdvice } from '../../../model/bind/usual-words';
import type { Cluster } from '../../../model/cluster';
import { modelForWitness } from '../../../model/quorum';
import type { Ref } from '../../../model/values';
import { setQuorum, shareSnippet } from '../../edits/quorum';
import type { Checked } from '../../facts/types';
import { quorumsIn, witnessKindOfWord, type QuorumScope } from '../../queries/quorum';
import { freeWitnessDisks, witnessObstaclesOf } from '../../queries/witness-disk';
import type { Found } from '../../rule';
import { modelFor } from './advice';

/** A fix that takes a written witness away says so. */
function witnessTitle({ quorum }: QuorumScope, witness: string): string {
  const written = quorum?.values.witness?.text;
  return written === undefined ? `Use ${witness} as the witness` : `Replace the witness ${written} with ${witness}`;
}

/**
 * Returns fixes that use an unused disk as the witness, the smallest first. None for guest clusters, whose disks are
 * not declared separately. Not preferred: the disk can be meant for something else.
 */
export function useFreeDisk(design: Checked, scope: QuorumScope): readonly Fix[] {
  const free = scope.isHost ? freeWitnessDisks(design) : [];
  const [disk] = free;
  if (!disk) return [];
  const model = scope.model === 'disk_only' ? 'disk_only' : modelFor('disk');
  return [
    {
      title: witnessTitle(scope, `disk ${disk.name}`),
      preferred: false,
      edits: setQuorum(scope, model, writeName(disk.name)),
    },
  ];
}

/** Returns fixes that keep the name of a share, and move it to a server outside the cluster. */
export function useServers({ servers }: Cluster, scope: QuorumScope, path: string): readonly Fix[] {
  const place = scope.quorum?.values.witness?.place;
  if (!place) return [];
  return servers.all.map(({ name }) => {
    const moved = ['', '', name, ...path.split('\\').slice(3)].join('\\');
    return { title: witnessTitle(scope, moved), preferred: false, edits: [{ place, newText: writeString(moved) }] };
  });
}

/** The path that `useShare` leaves if the user does not fill it in. */
export const sharePlaceholder = '\\\\server\\share';

/** Returns the fix that adds a file share witness. The user fills in its path. */
export function useShare(scope: QuorumScope): Fix {
  return {
    title: witnessTitle(scope, 'a file share'),
    preferred: false,
    snippet: true,
    edits: setQuorum(scope, modelFor('share'), shareSnippet),
  };
}

/** Reports `witness = cloud`, `witness = true` and the like in place of a name; undefined for any other name. */
export function witnessNamedByKind(bound: BoundDeclaration, design: Checked, { name, place }: Ref): Found | undefined {
  const kind = witnessKindOfWord(name);
  const scope = quorumsIn(bound, design.cluster).find(({ quorum }) => quorum?.values.witness?.place === place);
  if (!scope) return undefined;
  if (truthOf(name) === true) return { message: witnessNameAdvice, place };
  if (truthOf(name) === false || /^none$/i.test(name))
    return { message: 'For a cluster without a witness, leave out witness.', place };
  if (kind === undefined) return undefined;
  if (kind === 'share')
    return {
      message: String.raw`Write the path of the file share as the witness, such as "\\SERVER\Share".`,
      place,
      fixes: [useShare(scope)],
    };
  const edits = setQuorum(scope, 'node_and_cloud_majority', '"${1:account}"');
  return {
    message: 'For a cloud witness, write the name of its storage account in quotes, such as "contosowitness".',
    place,
    fixes: [{ title: 'Write the name of a storage account', preferred: false, snippet: true, edits }],
  };
}

/** Keeps the witness and changes the model to one that fits it. No fix if the element cannot be a witness. */
export function useWritten(design: Checked, scope: QuorumScope): readonly Fix[] {
  const { quorum, profile, isHost } = scope;
  const witness = quorum?.values.witness;
  if (!witness) return [];
  const model = modelForWitness(design.cluster, witness);
  const disk = isHost ? design.cluster.disks.get(witness.key) : undefined;
  if (!profile.quorumModels.includes(model) || (disk && witnessObstaclesOf(design, disk).length > 0)) return [];
  const { declaration, span } = witness.place;
  const written = declaration.text.slice(span.start, span.end);
  return [{ title: `Change the model to ${model}`, preferred: false, edits: setQuorum(scope, model, written) }];
}
