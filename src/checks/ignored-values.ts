/** What a design states, but no result counts. This reads all declarations, so it is not for each keystroke. */

import type { Finding } from '../language/declaration';
import type { Block, Item } from '../language/tree';
import type { BoundDeclaration } from '../model/bind/declaration';
import { blocksIn } from '../model/bind/element';
import type { Cluster } from '../model/cluster';
import { groupBy } from '../util/arrays';
import { memoize } from '../util/memoize';
import { analysisFinding } from './codes';
import { copyDefaultToFiles, hasItemLike } from './edits/defaults';
import type { BlockAt } from './edits/text';
import { filesOf } from './queries/elements';
import { checksFor } from './rule-index';
import { canceledDefaults } from './rules/value/without-effect';
import { checkDeclaration, designWithFacts } from './run-rules';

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

/** Finds defaults that no block inherits, or that none can use, unless another rule reports them. */
export function unusedDefaults(cluster: Cluster): readonly Finding[] {
  const files = filesOf(cluster);
  const canceled = files.flatMap((file) => canceledDefaults(cluster, file)).filter(({ hasOwnRule }) => !hasOwnRule);
  return [...defaultsInWrongFile(files), ...canceled.map((found) => analysisFinding('value/without-effect', found))];
}

/** A longer text is cut. */
const maxCharacters = 60;

function findIgnored(cluster: Cluster): readonly { readonly text: string; readonly message: string }[] {
  // The settings of a collected cluster are facts, and Windows ignores the same ones.
  if (cluster.condition) return [];
  const checked = designWithFacts({ documents: [], bound: cluster.bound, cluster });
  const found = cluster.bound.flatMap((bound) => {
    const rules = checksFor(bound).rules.filter((rule) => rule.findsIgnoredValues);
    return [...(checkDeclaration(rules, bound, checked)?.values() ?? [])].flat();
  });
  const files = filesOf(cluster);
  const all = [...found, ...defaultsInWrongFile(files), ...files.flatMap((file) => canceledDefaults(cluster, file))];
  // Two rules can report the same value.
  return [...groupBy(all, ({ ignored }) => ignored).values()].flatMap(([{ ignored, place, message }]) => {
    if (!ignored) return [];
    const text = place.declaration.text.slice(ignored.start, ignored.end).replaceAll(/\s+/g, ' ');
    return { text: text.length > maxCharacters ? `${text.slice(0, maxCharacters)}…` : text, message };
  });
}

/** Returns each value as it is written, with the message of its finding, even if the design hides that finding. */
export const ignoredValues = memoize(findIgnored);
