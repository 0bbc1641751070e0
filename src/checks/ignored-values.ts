/** Finds the defaults that no result counts. This reads all declarations, so it is not for each keystroke. */

import type { Finding } from '../language/declaration';
import type { Block, Item } from '../language/tree';
import type { BoundDeclaration } from '../model/bind/declaration';
import { blocksIn } from '../model/bind/element';
import type { Cluster } from '../model/cluster';
import { analysisFinding } from './codes';
import { copyDefaultToFiles, hasItemLike } from './edits/defaults';
import type { BlockAt } from './edits/text';
import { filesOf } from './queries/elements';
import { canceledDefaults } from './rules/value/without-effect';

type File = readonly [BoundDeclaration, ...BoundDeclaration[]];

const impliedKinds = ['virtual_machine_configuration', 'physical_disk'];

/** Checks whether a block is, contains or implies a block of a kind that does not state an item itself. */
function wouldInherit(block: Block, kind: string, item: Item): boolean {
  const keyword = block.keyword.text;
  if (keyword === 'defaults') return false;
  if (keyword === kind) return !hasItemLike(block, item);
  if (keyword === 'virtual_machine' && impliedKinds.includes(kind)) return true;
  return blocksIn(block).some((inner) => wouldInherit(inner, kind, item));
}

/** Reports a default that nothing in its own file inherits, while blocks in other files lack such a value. */
function inWrongFile(defaults: BlockAt, item: Item, own: File, files: readonly File[]): readonly Finding[] {
  const kind = defaults.block.keyword.text;
  const lacksItem = ({ declaration }: BoundDeclaration): boolean =>
    declaration.blocks.some((block) => wouldInherit(block, kind, item));
  if (own.some(lacksItem)) return [];
  const others = files.flatMap((file) => {
    const theirs = file[0].defaults.blocks.get(kind);
    return theirs && hasItemLike(theirs.block, item) ? [] : (file.find(lacksItem) ?? []);
  });
  if (others.length === 0) return [];
  return [
    analysisFinding('language/not-inherited', {
      message: `This default has no effect: it only applies to its own file, where no ${kind} inherits it.`,
      place: { declaration: defaults.declaration, span: item.span },
      ignored: item.span,
      fixes: [copyDefaultToFiles(defaults, item, others)],
    }),
  ];
}

function isInheritable(item: Item): boolean {
  return item.kind === 'attribute' || (item.kind === 'block' && item.keyword.text === 'adapter');
}

function defaultsInWrongFile(files: readonly File[]): readonly Finding[] {
  if (files.length < 2) return [];
  return files.flatMap((file) =>
    [...file[0].defaults.blocks.values()].flatMap((defaults) =>
      defaults.block.items.filter(isInheritable).flatMap((item) => inWrongFile(defaults, item, file, files)),
    ),
  );
}

function defaultsWithoutEffect(cluster: Cluster, isWanted: (hasOwnRule: boolean) => boolean): readonly Finding[] {
  const files = filesOf(cluster);
  const canceled = files
    .flatMap((file) => canceledDefaults(cluster, file))
    .filter(({ hasOwnRule }) => isWanted(hasOwnRule));
  return [...defaultsInWrongFile(files), ...canceled.map((found) => analysisFinding('value/without-effect', found))];
}

/** Finds defaults that no block inherits, or that none can use. */
export function ignoredDefaults(cluster: Cluster): readonly Finding[] {
  return defaultsWithoutEffect(cluster, () => true);
}

/** The same without those that another rule reports. */
export function unusedDefaults(cluster: Cluster): readonly Finding[] {
  return defaultsWithoutEffect(cluster, (hasOwnRule) => !hasOwnRule);
}
