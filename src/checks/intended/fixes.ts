/**
 * Adds the fixes for text that cannot be read as it is written. They depend on the rest of the design, which is not
 * known while one declaration is parsed.
 */

import type { Finding, Fix, Place } from '../../language/declaration';
import { blockSchema } from '../../language/schema/schema';
import { spanTouches } from '../../language/span';
import type { Block, Item } from '../../language/tree';
import { meansSharedVolume, suggestAttribute, suggestBlock } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import { attributeIn, insertStatements, removeStatement, type BlockAt } from '../edits/text';
import { attributeMoves, witnessMoves, type Nesting } from './misplaced';
import { statementFixes } from './statements';

function nestingAt({ declaration, span }: Place): Nesting | undefined {
  let nesting: Nesting | undefined;
  for (let items: readonly Item[] = declaration.blocks; ;) {
    const block = items.findLast((item) => item.kind === 'block' && spanTouches(item.span, span.start));
    if (block?.kind !== 'block') return nesting;
    nesting = [{ block, declaration }, ...(nesting ?? [])];
    items = block.items;
  }
}

/** `csv CSV1` is a disk that stays a Cluster Shared Volume. */
function asSharedVolume(at: BlockAt, fix: Fix): Fix {
  const schema = blockSchema('disk');
  const { items } = at.block;
  const isSet = items.some(
    (item) => item.kind === 'attribute' && schema && suggestAttribute(item.name.text, schema) === 'shared_volume',
  );
  if (isSet) return fix;
  const last = items.findLast((item) => item.kind === 'attribute');
  const edits = [...fix.edits, insertStatements(at, ['shared_volume = true'], last)];
  return { ...fix, title: 'Change to disk with shared_volume = true', edits };
}

/** Moves a `quorum` block from the top of a file into a cluster that has none. */
function quorumMoves({ settings, quorum }: Cluster, { block, declaration }: BlockAt): readonly Fix[] {
  if (!settings || quorum || !block.body) return [];
  const text = `quorum ${declaration.text.slice(block.body.start, block.body.end).replaceAll('\r', '')}`;
  const edits = [
    removeStatement(declaration, block.span),
    insertStatements(settings, [text], settings.block.items.at(-1)),
  ];
  return [{ title: `Move it to cluster ${settings.name}`, preferred: true, edits }];
}

/** Returns the fixes for an error in the header of a block. */
function headerFixes(cluster: Cluster, nesting: Nesting, { code, fixes }: Finding): readonly Fix[] {
  const [own, parent] = nesting;
  const { keyword, label, body } = own.block;
  if (code === 'language/unknown-block' && !parent && meansSharedVolume(keyword.text))
    return fixes.map((fix) => asSharedVolume(own, fix));
  if (suggestBlock(keyword.text, 'cluster') !== 'quorum' || (code === 'language/syntax' && !label)) return fixes;
  // The label is the witness, which the usual fix would remove.
  if (label && !attributeIn(own.block, 'witness')) return body ? [] : witnessMoves(cluster, nesting);
  return parent ? fixes : quorumMoves(cluster, own);
}

const codesOfReading: ReadonlySet<string> = new Set([
  'language/syntax',
  'language/wrong-type',
  'language/unknown-attribute',
  'language/unknown-block',
  'language/unresolved-reference',
]);

/** Returns the findings, with the fixes for loosely written scenarios and for what is in the wrong block. */
export function withIntendedFixes(cluster: Cluster, findings: readonly Finding[]): readonly Finding[] {
  const ofScenarios = new Map<Block, ReturnType<typeof statementFixes>>();

  const fixesOf = (finding: Finding): readonly Fix[] => {
    const { code, place, fixes } = finding;
    const nesting = nestingAt(place);
    if (!nesting) return fixes;
    const [{ block, declaration }] = nesting;
    const top = nesting.at(-1)?.block ?? block;
    // Below `test "…"`, the lines are not read as statements yet, and a fix for a part of one would destroy it.
    const isUnreadScenario =
      top.keyword.text !== 'scenario' && suggestBlock(top.keyword.text, undefined) === 'scenario';
    if (isUnreadScenario && place.span.start > top.header.end) return [];
    const item = block.items.findLast(({ span }) => spanTouches(span, place.span.start));
    if (item?.kind === 'at' || item?.kind === 'expect') {
      const known = ofScenarios.get(block) ?? statementFixes(cluster, declaration, block);
      ofScenarios.set(block, known);
      const intended = known.get(item) ?? [];
      // The fix for a name that is not declared, or for a single word, is better than a guess.
      const isGuess = !intended.some(({ preferred }) => preferred);
      return isGuess && (fixes.length > 0 || code === 'language/unresolved-reference') ? fixes : intended;
    }
    if (item?.kind === 'attribute' && code === 'language/unknown-attribute') {
      const moves = attributeMoves(cluster, nesting, item);
      return moves.length === 0 ? fixes : [...moves, ...fixes.map((fix) => ({ ...fix, preferred: false }))];
    }
    const isHeader = !item && (code === 'language/unknown-block' || place.span === block.label?.span);
    return isHeader ? headerFixes(cluster, nesting, finding) : fixes;
  };

  return findings.map((finding) => {
    const fixes = codesOfReading.has(finding.code) ? fixesOf(finding) : finding.fixes;
    return fixes === finding.fixes ? finding : { ...finding, fixes };
  });
}
