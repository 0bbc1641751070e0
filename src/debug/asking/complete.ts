import { actionForms, wordingsOf } from '../../language/schema/actions';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { allGroups } from '../../model/guest-clusters';
import { kindOf, kindWords } from '../expression/kinds';
import { expressionProperties } from '../expression/properties';
import type { DeclarationIndex } from '../things';

/** A suggestion for the debug console. */
export interface ReplCompletion {
  readonly text: string;
  readonly sort: 'word' | 'thing' | 'property';
}

/** The line before the cursor: the complete words, and the word that is being typed. */
interface Typed {
  readonly before: readonly string[];
  readonly piece: string;
  readonly start: number;
}

const openString = /"[^"]*$/;
const openWord = /[A-Za-z0-9_-]*$/;
const openList = /\[[^\]]*$/;
const pieces = /\[[^\]]*\]|"[^"]*"?|[^\s"[]+/g;

function typedIn(line: string): Typed {
  const isInString = line.split('"').length % 2 === 0;
  const piece = (isInString ? openString : openWord).exec(line)?.[0] ?? '';
  const start = line.length - piece.length;
  return { before: line.slice(0, start).match(pieces) ?? [], piece, start };
}

interface Named {
  readonly name: string;
}

/** The names that fit a placeholder in the pattern of an action (`src/language/schema/actions.ts`). */
const slots: Readonly<Record<string, (cluster: Cluster) => readonly Named[]>> = {
  NODE: ({ nodes }) => nodes.all,
  NODES: ({ nodes }) => nodes.all,
  DISK: ({ disks }) => disks.all,
  STORAGE: ({ storages }) => storages.all,
  NETWORK: ({ networks }) => networks.all,
  SITE: ({ sites }) => sites.all,
  RACK: ({ racks }) => racks.all,
  GROUP: allGroups,
  RESOURCE: ({ resources }) => resources.all,
  VIRTUAL_MACHINE: ({ virtualMachines }) => virtualMachines.all,
  WORKLOAD: ({ workloads }) => workloads.all,
};

const wordings = actionForms.flatMap(({ pattern }) => wordingsOf(pattern));

function named(all: readonly Named[]): readonly ReplCompletion[] {
  return all.map(({ name }) => ({ text: writeName(name), sort: 'thing' }));
}

/** Returns what can follow the complete words of an action, or nothing if they begin no action. */
function actionWords(cluster: Cluster, before: readonly string[]): readonly ReplCompletion[] {
  const next = wordings
    .filter((words) => before.every((typed, index) => (words[index] ?? '') in slots || words[index] === typed))
    .flatMap((words) => words[before.length] ?? []);
  return [...new Set(next)].flatMap((word): readonly ReplCompletion[] => {
    const names = slots[word]?.(cluster);
    if (!names) return [{ text: word, sort: 'word' }];
    return word === 'NODES' ? named(names).map((one) => ({ ...one, text: `[${one.text}]` })) : named(names);
  });
}

/** Returns the properties of the element before the dot. */
function propertiesAfter(declarations: DeclarationIndex, line: string): readonly ReplCompletion[] | undefined {
  const match = /(?:([a-z_]+)[\s(]+)?(?:"([^"]+)"|([A-Za-z_][A-Za-z0-9_-]*))\)?\.$/.exec(line);
  if (!match) return undefined;
  const [, word, quoted, bare = ''] = match;
  const kind = word !== undefined && kindOf(word) !== undefined ? word : undefined;
  const found = declarations.allNamed(quoted ?? bare, kind).map(({ subject }) => subject.kind);
  const kinds = bare === 'cluster' ? (['cluster'] as const) : found;
  return [...new Set(kinds.flatMap(expressionProperties))].map((text) => ({ text, sort: 'property' }));
}

function namesOfKind(cluster: Cluster, declarations: DeclarationIndex, word: string): readonly ReplCompletion[] {
  const kind = kindOf(word);
  if (kind === undefined) return [];
  const ofSlot = slots[kind.toUpperCase()];
  if (ofSlot) return named(ofSlot(cluster));
  return named(declarations.names.filter((name) => declarations.named(name, word)).map((name) => ({ name })));
}

function anything(declarations: DeclarationIndex): readonly ReplCompletion[] {
  return [
    ...named(declarations.names.map((name) => ({ name }))),
    ...[...Object.keys(kindWords), 'now', 'and', 'or', 'not'].map((text): ReplCompletion => ({ text, sort: 'word' })),
  ];
}

/** Maximum number of suggestions. Typing more characters narrows them down. */
const maxCompletions = 200;

/**
 * Suggests how to continue a line in the console: actions, elements and properties. `start` is the position at which a
 * suggestion is inserted.
 */
export function completionsOf(
  cluster: Cluster,
  declarations: DeclarationIndex,
  line: string,
): { readonly start: number; readonly items: readonly ReplCompletion[] } {
  const { before, piece, start } = typedIn(line);
  const wanted = piece.replace(/^"/, '').toLowerCase();
  const fits = ({ text }: ReplCompletion): boolean => text.replace(/^"/, '').toLowerCase().startsWith(wanted);
  const complete = line.slice(0, start);
  const exact = openList.test(complete) ? named(cluster.nodes.all) : propertiesAfter(declarations, complete);
  const last = before.at(-1);
  const isOpen = before.length === 0 || (last !== undefined && /(?:[=<>!(]|\band|\bor|\bnot)$/.test(last));
  const found = exact ?? [
    ...actionWords(cluster, before),
    ...(last === undefined ? [] : namesOfKind(cluster, declarations, last)),
    ...(isOpen ? anything(declarations) : []),
  ];
  const seen = new Map(found.filter(fits).map((item) => [item.text, item]));
  return { start, items: [...seen.values()].slice(0, maxCompletions) };
}
