/** Determines which values of a design an edit may have changed. */

import type { BoundDeclaration } from '../../model/bind/declaration';
import type { Collection } from '../../model/cluster';
import type { Design } from '../../model/design';
import { driveKeysOf } from '../../model/paths';
import { pathKeysOf } from '../../model/volume-index';
import { collectionNames, deepest, once, spelling, spellingsOf, whole } from './tracked-design';

/** Called with the table and key of each cell that may have changed. */
export type Touch = (table: string, key: string) => void;

/**
 * Returns the cells that may differ between two versions of a design. `declarations` are those that exist in only one version or have moved: the
 * meaning of a name can only change together with a declaration that contains it.
 */
export function touchedBetween(
  before: Design | undefined,
  after: Design,
  declarations: readonly BoundDeclaration[],
  touch: Touch,
): void {
  if (!before) return;
  touch(once, 'documents');
  if (before.cluster.version !== after.cluster.version) touch(once, 'version');
  if (before.cluster.settings !== after.cluster.settings) {
    touch(once, 'settings');
  }
  for (const table of collectionNames) {
    const [old, fresh]: readonly Collection<{ readonly key: string }>[] = [before.cluster[table], after.cluster[table]];
    if (!old || !fresh || old === fresh) continue;
    touch(table, whole);
    if (old.names !== fresh.names) touch(table, spelling);
    for (const bound of declarations) {
      for (const key of keysIn(bound, table)) {
        touch(table, key);
        if (old.spelling(key) !== fresh.spelling(key)) touch(spellingsOf(table), key);
      }
    }
  }
  touchedNodes(before, after, touch);
  touchedPaths(before, after, declarations, touch);
}

/** Returns the keys of a declaration's elements in a collection. Disk resources have the key of their disk. */
function keysIn({ parts }: BoundDeclaration, table: (typeof collectionNames)[number]): readonly string[] {
  if (table === 'diskResources') return parts.diskResources.map(({ disk }) => disk.key);
  return parts[table === 'nodes' ? 'unnumberedNodes' : table].map(({ key }) => key);
}

/** Nodes are numbered, so adding or removing one changes all later nodes. */
function touchedNodes({ cluster: before }: Design, { cluster: after }: Design, touch: Touch): void {
  if (before.nodes === after.nodes) return;
  for (const { key } of [...before.nodes.all, ...after.nodes.all]) {
    if (before.nodes.get(key) !== after.nodes.get(key)) touch('nodes', key);
  }
  const drives = new Set([...before.nodes.all, ...after.nodes.all].flatMap(driveKeysOf));
  for (const key of drives) {
    if (before.paths.drives.get(key)?.join('\n') !== after.paths.drives.get(key)?.join('\n')) touch('drives', key);
  }
}

function touchedPaths(
  { cluster: before }: Design,
  { cluster: after }: Design,
  declarations: readonly BoundDeclaration[],
  touch: Touch,
): void {
  if (before.volumes === after.volumes) return;
  touch('volumes', whole);
  if (before.paths.deepest !== after.paths.deepest) touch('volumes', deepest);
  for (const bound of declarations) {
    for (const volume of bound.parts.volumes) {
      const { path, guids } = pathKeysOf(volume);
      if (path !== undefined) touch('byPath', path);
      for (const guid of guids) touch('byGuid', guid);
    }
  }
}
