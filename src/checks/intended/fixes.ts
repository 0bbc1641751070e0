/**
 * Adds the fixes for text that cannot be read as it is written. They depend on the rest of the design, which is not
 * known while one declaration is parsed.
 */

import type { Edit, Finding, Fix, Place } from '../../language/declaration';
import { blockSchema } from '../../language/schema/schema';
import { spanTouches } from '../../language/span';
import { writeName, writeString } from '../../language/tokens';
import type { Attribute, Block, Item } from '../../language/tree';
import {
  certainBlock,
  hasSecondMeaning,
  isModelled,
  kindOfRole,
  specialBlock,
  suggestAttribute,
  suggestBlock,
  suggestRoleSetting,
} from '../../model/bind/suggestions';
import { noFigure } from '../../model/bind/windows-units';
import type { Cluster } from '../../model/cluster';
import {
  attributeIn,
  commentsIn,
  containsComment,
  editedText,
  insertion,
  insertStatements,
  lineBreakOf,
  removeStatement,
  replaceKeepingComments,
  setAttribute,
  type BlockAt,
} from '../edits/text';
import { removeValues, withoutPreference } from '../edits/value-fixes';
import { unknownWordCodes } from '../queries/unparsed';
import { attributeMoves, witnessMoves, type Nesting } from './misplaced';
import { statementFixes, statementMoves } from './statements';
import { machineFixes, sharePathEdits } from './block-moves';
import { asComment } from './comment';
import { splitDrives } from './drives';
import { withDefaultOfOtherFile } from './other-defaults';
import { isFailback, readingsOfComma, splitFailbackWindow, splitMemoryRange } from './quantities';
import { namesOtherKind, quoteDeclaredName, splitNames } from './references';
import { labelFixes, otherMeanings, rewrittenAttribute, unknownBlockFixes } from './rewrites';
import { asWitness, keepingWitnessKind, withoutWitnessKind, witnessNameFixes } from './witness';

export function nestingAt({ declaration, span }: Place): Nesting | undefined {
  let nesting: Nesting | undefined;
  for (let items: readonly Item[] = declaration.blocks; ;) {
    const block = items.findLast((item) => item.kind === 'block' && spanTouches(item.span, span.start));
    if (block?.kind !== 'block') return nesting;
    nesting = [{ block, declaration }, ...(nesting ?? [])];
    items = block.items;
  }
}

/** `csv CSV1` is a disk that stays a Cluster Shared Volume, and `sql_agent Agent` a resource of that type. */
function withImpliedAttribute([at, parent]: Nesting, fix: Fix): Fix {
  const { keyword, items } = at.block;
  const special = specialBlock(keyword.text, parent?.block.keyword.text);
  const schema = blockSchema(special?.keyword ?? '');
  if (!special || !schema) return { ...fix, edits: [...fix.edits, ...sharePathEdits(at)] };
  const attributes = items.filter((item) => item.kind === 'attribute');
  if (attributes.some(({ name }) => suggestAttribute(name.text, schema) === special.attribute)) return fix;
  const text = `${special.attribute} = ${special.value}`;
  const edits = [...fix.edits, insertStatements(at, [text], attributes.at(-1))];
  return { ...fix, title: `${fix.title} with ${text}`, edits };
}

/** Makes `sql X` a group with its main resource. Not preferred, because the role still needs a name, address and disk. */
function asGroup(at: BlockAt): readonly Fix[] {
  const { block, declaration } = at;
  const role = kindOfRole(block.keyword.text);
  if (!role || !block.label || block.keyword.text === role.keyword) return [];
  const type = role.keyword === 'resource' ? ` { type = ${writeString(role.name)} }` : '';
  const resource = `${role.keyword} ${writeName(`${block.label.text} ${role.name}`)}${type}`;
  const hasResource = block.items.some((item) => item.kind === 'block' && item.keyword.text === role.keyword);
  const edits = [
    { place: { declaration, span: block.keyword.span }, newText: 'group' },
    ...(hasResource ? [] : [insertStatements(at, [resource], block.items.at(-1))]),
  ];
  return [{ title: `Change to a group with a ${role.name} resource`, preferred: false, edits }];
}

/** Moves a `quorum` block from the top of a file into a cluster that has none. */
function quorumMoves({ settings, quorum }: Cluster, at: BlockAt): readonly Fix[] {
  const { block, declaration } = at;
  if (!settings || quorum || !block.body) return [];
  const text = `quorum ${editedText(declaration, block.body, asWitness(at)).replaceAll('\r', '')}`;
  const edits = [
    removeStatement(declaration, block.span),
    insertStatements(settings, [text], settings.block.items.at(-1)),
  ];
  const renamed = block.keyword.text === 'quorum' ? '' : ' as its quorum block';
  return [{ title: `Move it to cluster ${settings.name}${renamed}`, preferred: true, edits }];
}

const maxStorages = 5;

/** Returns the fixes for a disk without a storage: one for each storage, or one that declares the first. */
function storageFixes({ storages }: Cluster, disk: BlockAt): readonly Fix[] {
  const { block, declaration } = disk;
  const useStorage = (name: string): Edit => setAttribute(disk, 'storage', writeName(name));
  if (storages.all.length === 0) {
    const storage = insertion(declaration, block.span.start, `storage SAN1${lineBreakOf(declaration)}`);
    return [{ title: 'Put it on a new storage SAN1', preferred: false, edits: [storage, useStorage('SAN1')] }];
  }
  return storages.all
    .slice(0, maxStorages)
    .map(({ name }) => ({ title: `Put it on storage ${name}`, preferred: false, edits: [useStorage(name)] }));
}

/** Returns the fixes for an error in the header of a block. */
function headerFixes(cluster: Cluster, nesting: Nesting, { code, place, fixes }: Finding): readonly Fix[] {
  const [own, parent] = nesting;
  const { keyword, label, body } = own.block;
  if (code === 'language/unknown-block' && !parent && kindOfRole(keyword.text)) return asGroup(own);
  const ofMachine = code === 'language/unknown-block' && !parent ? machineFixes(cluster, own, fixes) : undefined;
  if (ofMachine) return label ? ofMachine : [...labelFixes(own), ...ofMachine];
  const isQuorum = certainBlock(keyword.text, 'cluster') === 'quorum';
  if (code === 'language/unknown-block' && !isQuorum)
    return fixes.length > 0
      ? fixes.map((fix) => withImpliedAttribute(nesting, fix))
      : unknownBlockFixes(cluster, nesting);
  if (!isQuorum || (code === 'language/syntax' && !label)) return fixes;
  // The label is the witness, which the usual fix would remove.
  if (label && !attributeIn(own.block, 'witness'))
    return body ? [] : keepingWitnessKind(cluster, keyword.text, { ...label, place }, witnessMoves(cluster, nesting));
  return parent ? fixes : quorumMoves(cluster, own);
}

/** Removes an attribute whose value says that it has none, such as `address = dhcp` or `priority = default`. */
function removeDefaultValue(at: BlockAt, { name, value }: Attribute): readonly Fix[] {
  const word = value?.kind === 'name' ? value.text.toLowerCase() : '';
  const isDhcp = name.text === 'address' && word === 'dhcp';
  const isNotSet = value?.kind === 'number' && value.value === noFigure;
  if (!isDhcp && !isNotSet && !/^(?:default|auto|automatic|dynamic|null)$/.test(word)) return [];
  return removeValues(at, [name.text]).map((fix) => ({ ...fix, preferred: isDhcp }));
}

/** A fix for a value of several lines writes it on one, and the comments from these lines after it. */
function keepingComments(fix: Fix): Fix {
  const edits = fix.edits.map((edit) => {
    const { declaration, span } = edit.place;
    const losesComments = commentsIn(declaration, span).some(({ text }) => !edit.newText.includes(text));
    return losesComments ? replaceKeepingComments(declaration, span, edit.newText) : edit;
  });
  return { ...fix, edits };
}

/** Returns the fixes for a value that says more than its attribute takes. They replace those of the finding. */
function valueFixes(cluster: Cluster, at: BlockAt, attribute: Attribute, finding: Finding): readonly Fix[] {
  const { value } = attribute;
  const window = isFailback(at, attribute) ? splitFailbackWindow(at, attribute) : [];
  if (window.length > 0) return window;
  if (value?.span.start !== finding.place.span.start) return [];
  if (value.kind === 'number' && value.isAmbiguous) return readingsOfComma(at, value);
  const asList = splitNames(cluster, at, attribute);
  if (asList.length > 0) return asList;
  return finding.code === 'language/syntax'
    ? withoutWitnessKind(cluster, attribute, finding)
    : splitMemoryRange(at, attribute);
}

/** Checks whether a role names an element as its owner, which only a node can be. */
function isNamedAsOwner({ groups }: Cluster, name: string): boolean {
  const key = name.toLowerCase();
  return groups.all.some(({ values }) =>
    [values.owner, ...(values.preferred_owners ?? [])].some((ref) => ref?.key === key),
  );
}

/** Checks whether an unknown word has a second meaning that the design does not rule out. */
function isAmbiguous(cluster: Cluster, { code, place }: Finding): boolean {
  const [own, parent] = unknownWordCodes.includes(code) ? (nestingAt(place) ?? []) : [];
  if (!own) return false;
  const { keyword, label } = own.block;
  if (code === 'language/unknown-attribute')
    return hasSecondMeaning(place.declaration.text.slice(place.span.start, place.span.end), keyword.text);
  if (!hasSecondMeaning(keyword.text, parent?.block.keyword.text)) return false;
  return !(label && certainBlock(keyword.text, undefined) === 'node' && isNamedAsOwner(cluster, label.text));
}

function withoutGuesses(cluster: Cluster, finding: Finding, fixes: readonly Fix[]): readonly Fix[] {
  return isAmbiguous(cluster, finding) ? withoutPreference(fixes) : fixes;
}

const codesOfReading: ReadonlySet<string> = new Set([
  'language/syntax',
  'language/wrong-type',
  'language/unknown-attribute',
  'language/unknown-block',
  'language/missing-attribute',
  'language/unresolved-reference',
]);

/** Returns the findings, with the fixes for loosely written scenarios and for what is in the wrong block. */
export function withIntendedFixes(cluster: Cluster, findings: readonly Finding[]): readonly Finding[] {
  const ofScenarios = new Map<Block, ReturnType<typeof statementFixes>>();
  const unclustered = new Map(
    findings.flatMap(({ code, place, fixes }) => (code === 'vm/not-highly-available' ? [[place.span, fixes]] : [])),
  );

  const fixesOf = (finding: Finding): readonly Fix[] => {
    const { code, place, fixes } = finding;
    const intoScenario = statementMoves(cluster, place);
    if (intoScenario) return intoScenario;
    const nesting = nestingAt(place);
    if (!nesting) return fixes;
    const [{ block, declaration }] = nesting;
    if (code === 'language/missing-attribute')
      return block.keyword.text === 'disk' ? storageFixes(cluster, nesting[0]) : fixes;
    const top = nesting.at(-1)?.block ?? block;
    // Below `test "…"`, the lines are not read as statements yet, and a fix for a part of one would destroy it.
    const isUnreadScenario =
      top.keyword.text !== 'scenario' && suggestBlock(top.keyword.text, undefined) === 'scenario';
    if (isUnreadScenario && place.span.start > top.header.end) return [];
    const item = block.items.findLast(({ span }) => spanTouches(span, place.span.start));
    if (item?.kind === 'at' || item?.kind === 'expect') {
      // The `;` that is missing before the statement.
      if (fixes.some(({ edits }) => edits.some((edit) => edit.place.span.start < item.span.start))) return fixes;
      const known = ofScenarios.get(block) ?? statementFixes(cluster, declaration, block);
      ofScenarios.set(block, known);
      const intended = known.get(item) ?? [];
      // The fix for a name that is not declared, or for a single word, is better than a guess.
      const isGuess = !intended.some(({ preferred }) => preferred);
      return isGuess && (fixes.length > 0 || code === 'language/unresolved-reference') ? fixes : intended;
    }
    const ofValue = item?.kind === 'attribute' ? valueFixes(cluster, nesting[0], item, finding) : [];
    if (ofValue.length > 0) return ofValue.map(keepingComments);
    if (item?.kind === 'attribute' && code === 'language/wrong-type' && fixes.length === 0)
      return [
        ...(item.name.text === 'drives' ? splitDrives(nesting[0], item) : []),
        ...quoteDeclaredName(cluster, nesting[0], item, place),
        ...removeDefaultValue(nesting[0], item),
      ];
    if (item?.kind === 'attribute' && code === 'language/unknown-attribute') {
      const ofWitness = witnessNameFixes(cluster, nesting[0], item);
      if (ofWitness) return ofWitness;
      const rewritten = fixes.length === 0 && rewrittenAttribute(cluster, nesting, item);
      if (rewritten) return rewritten;
      const others = fixes.some(({ preferred }) => preferred) ? [] : otherMeanings(cluster, nesting, item);
      if (others.length > 0) return [...others, ...fixes];
      const clustering = unclustered.get(block.header);
      if (clustering && suggestRoleSetting(item.name.text) !== undefined) return withoutPreference(clustering);
      const moves = attributeMoves(cluster, nesting, item);
      const isOnlyRenamed = moves.length === 0 && !namesOtherKind(cluster, nesting[0], item);
      const all = isOnlyRenamed ? fixes : [...moves, ...withoutPreference(fixes)];
      if (all.length === 0)
        return isModelled(item.name.text, block.keyword.text) ? [] : asComment(declaration, item, false);
      const { name, value } = item;
      if (value?.kind !== 'string' && value?.kind !== 'name') return all;
      return keepingWitnessKind(cluster, name.text, { text: value.text, quoted: value.kind === 'string', place }, all);
    }
    if (item?.kind === 'attribute' && containsComment(declaration, item.span)) return fixes.map(keepingComments);
    if (code === 'language/syntax' && place.span === block.keyword.span && !block.label && fixes.length === 0)
      return labelFixes(nesting[0]);
    const isHeader = !item && (code === 'language/unknown-block' || place.span === block.label?.span);
    return isHeader ? headerFixes(cluster, nesting, finding) : fixes;
  };

  return findings.map((finding) => {
    const fixes = codesOfReading.has(finding.code) ? withoutGuesses(cluster, finding, fixesOf(finding)) : finding.fixes;
    const withFixes = fixes === finding.fixes ? finding : { ...finding, fixes };
    const incomplete = finding.code === 'language/missing-attribute' ? nestingAt(finding.place) : undefined;
    return incomplete ? withDefaultOfOtherFile(cluster, incomplete[0], withFixes) : withFixes;
  });
}
