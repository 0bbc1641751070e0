/** Reads a line of a scenario loosely: as names, times and keywords, with the usual other words for these. */

import { lex } from '../../language/lexer';
import { hasNegation } from '../../language/lexer-recovery';
import { waitWords } from '../../language/parser/statements';
import { actionForms, expectedStates, subjectKinds, wordingsOf } from '../../language/schema/actions';
import { joinedDuration, likelyUnit, millisecondsOf, quantityWithSeparator } from '../../language/schema/units';
import { writeName, type Token } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { namespaces, type Namespace } from '../../model/kinds';
import { correctedSpelling } from '../../util/text';
import { firstNamed } from '../queries/names';

/** Other words for a keyword, or for a meaning that has no keyword. A word is in one row only. */
const synonyms: Readonly<Record<string, string>> = {
  expect: 'assert, check, verify, ensure, require, should, must',
  within: 'in',
  always: 'all the time, at all times, the whole time, throughout, stay, remain, keep',
  no: 'zero',
  below: 'under, less than, shorter than, <',
  outage: 'downtime, interruption, outages',
  owned: 'owner',
  up: [
    'running, runs, run, alive, healthy, ok, started, booted, unpaused, unisolated, unfailed, up and running',
    'back, back up, back online, recovered, restored',
    'available, reachable, accessible, usable, responding, responds, working, works, operational, ready',
  ].join(', '),
  down: 'dead, unavailable',
  stopped: 'stopped, off',
  fail: 'kill, lose, break, die, destroy, unplug, goes down, loses power',
  poweroff: 'poweroff, power off, turn off, switch off',
  repair: 'unfail, restore, recover, fix, revive, return, bring back, comes back',
  start: 'boot, power on, turn on, poweron',
  shutdown: 'shut down',
  restart: 'reboot',
  drain: 'evacuate, pause and drain',
  pause: 'suspend',
  resume: 'unpause, undrain, unsuspend',
  rejoin: 'unisolate',
  connect: 'reconnect',
  move: 'migrate',
  failover: 'fail over, fails over',
  node: 'host, hypervisor',
  group: 'role',
  virtual_machine: 'vm, virtual machine, machine',
  storage: 'san, nas, array, pool',
  disk: 'csv, lun, volume',
  adapter: 'nic, hba',
  site: 'datacenter',
  workload: 'application, app',
};

/** Words that change no meaning. */
const fillers: ReadonlySet<string> = new Set('the is be are that then again bring take comes , [ ]'.split(' '));

/** The words of the language. Written exactly so, they are never the name of an element. */
const keywords: ReadonlySet<string> = new Set([
  ...actionForms.flatMap(({ pattern }) => wordingsOf(pattern).flat()).filter((word) => word !== word.toUpperCase()),
  ...subjectKinds,
  ...expectedStates,
  ...'at expect within always outage below no owned by cluster'.split(' '),
]);

const meanings: ReadonlyMap<string, string> = new Map([
  ...[...keywords, 'after', 'for', 'never'].map((word) => [word, word] as const),
  ...Object.entries(synonyms).flatMap(([word, others]) => others.split(', ').map((other) => [other, word] as const)),
]);

/** A name in a line. `kinds`: of the elements that have it; empty if it is not declared. */
export interface Name {
  readonly written: string;
  readonly key: string;
  readonly kinds: readonly Namespace[];
}

/** A time in a line, and the keyword that introduces it. */
export interface Time {
  readonly ms: number;
  /** As the language writes it, such as `5m`. */
  readonly text: string;
  readonly after: string | undefined;
}

/** The parts of a line, each in the order in which they are written. */
export interface LooseLine {
  readonly names: readonly Name[];
  readonly times: readonly Time[];
  readonly keywords: readonly string[];
  /** The text without its times. */
  readonly withoutTimes: string;
}

/** Reads `5m`, `5min` or `5 minutes`. Undefined if the unit is unknown; only 0 needs none. */
function readTime(number: Token, next: Token | undefined): (Omit<Time, 'after'> & { length: number }) | undefined {
  const [, digits, own = ''] = /^([0-9.]+)(.*)$/.exec(number.text) ?? [];
  const apart = own === '' && next?.kind === 'name' ? likelyUnit('duration', next.text) : undefined;
  const unit = apart ?? (own === '' && Number(digits) === 0 ? 's' : likelyUnit('duration', own));
  if (own !== unit && quantityWithSeparator.test(`${digits}${unit}`)) return undefined;
  const ms = Math.round(Number(digits) * (millisecondsOf(unit ?? '') ?? NaN));
  return Number.isSafeInteger(ms) ? { ms, text: `${digits}${unit}`, length: apart === undefined ? 1 : 2 } : undefined;
}

/** Reads a time that can have several parts, such as `5m 41s`. */
function readWholeTime(tokens: readonly Token[], start: number): ReturnType<typeof readTime> {
  const parts: string[] = [];
  let whole: ReturnType<typeof readTime>;
  for (let at = start, token = tokens[at]; token?.kind === 'number'; token = tokens[at]) {
    const part = readTime(token, tokens[at + 1]);
    if (!part) return undefined;
    parts.push(part.text);
    const text = whole ? joinedDuration(parts.join(' ')) : part.text;
    if (text === undefined) return undefined;
    at += part.length;
    whole = { ms: (whole?.ms ?? 0) + part.ms, text, length: at - start };
  }
  return whole;
}

/** Returns the keyword for a word, also for `fails`, `crashes` and a misspelling. */
function meaningOf(word: string): string | undefined {
  const stems = [word, word.replace(/s$/, ''), word.replace(/es$/, '')];
  const known = stems.find((stem) => meanings.has(stem));
  // A short word, or one with a digit, is rather a name.
  return meanings.get(known ?? (/^[a-z_]{4,}$/.test(word) ? correctedSpelling(word, [...keywords]) : undefined) ?? '');
}

const timeWords: ReadonlySet<string | undefined> = new Set(['at', 'after', 'within', 'below', 'for', 'by']);

const maxPhraseWords = 3;

/** Returns the keyword for several words such as `shut down`, and their number. */
function readPhrase(tokens: readonly Token[]): { readonly keyword: string; readonly length: number } | undefined {
  for (let length = tokens.length; length > 1; length -= 1) {
    const words = tokens.slice(0, length).map(({ kind, text }) => (kind === 'name' ? text.toLowerCase() : '"'));
    const keyword = meanings.get(words.join(' '));
    if (keyword !== undefined) return { keyword, length };
  }
  return undefined;
}

function kindsNamed(cluster: Cluster, key: string): readonly Namespace[] {
  return namespaces.filter((kind) => kind !== 'scenario' && firstNamed(cluster, kind, key));
}

const maxNameWords = 6;

/** Reads the longest declared name of several words that lacks its quotation marks, such as `Cluster Disk 1`. */
function readSpacedName(tokens: readonly Token[], cluster: Cluster): (Name & { readonly length: number }) | undefined {
  // In `node A`, the first word is the kind, even if something is called "Node A".
  if (keywords.has(tokens[0]?.text ?? '') && kindsNamed(cluster, tokens[1]?.text.toLowerCase() ?? '').length > 0)
    return undefined;
  for (let length = tokens.length; length > 1; length -= 1) {
    const words = tokens.slice(0, length);
    const name = words.map(({ text }) => text).join(' ');
    const key = name.toLowerCase();
    const kinds = words.some(({ kind }) => kind === 'string') ? [] : kindsNamed(cluster, key);
    if (kinds.length > 0) return { written: writeName(name), key, kinds, length };
  }
  return undefined;
}

/** Splits a line into its parts. Undefined if it has a negation, or a number that is not a time. */
export function readLoosely(text: string, cluster: Cluster): LooseLine | undefined {
  if (hasNegation(text)) return undefined;
  const tokens = lex(text).tokens.filter(({ kind }) => kind !== 'end' && kind !== '=');
  const [names, times, found]: [Name[], Time[], string[]] = [[], [], []];
  const rest: string[] = [];
  let afterKeyword = false;
  for (let at = 0, token = tokens[0]; token; token = tokens[at]) {
    if (token.kind === 'number') {
      const time = readWholeTime(tokens, at);
      if (!time) return undefined;
      const isIntroduced = afterKeyword && timeWords.has(found.at(-1));
      if (isIntroduced) rest.pop();
      times.push({ ms: time.ms, text: time.text, after: isIntroduced ? found.pop() : undefined });
      at += time.length;
      afterKeyword = false;
      continue;
    }
    const spaced = readSpacedName(tokens.slice(at, at + maxNameWords), cluster);
    if (spaced) {
      names.push(spaced);
      rest.push(` ${spaced.written}`);
      at += spaced.length;
      afterKeyword = false;
      continue;
    }
    const phrase = readPhrase(tokens.slice(at, at + maxPhraseWords));
    const key = token.text.toLowerCase();
    const written = text.slice(token.start, (tokens[at + (phrase?.length ?? 1) - 1] ?? token).end);
    const kinds = kindsNamed(cluster, key);
    const isName = token.kind === 'string' || (kinds.length > 0 && !keywords.has(token.text));
    const isFiller = !phrase && !isName && fillers.has(key);
    const keyword = phrase?.keyword ?? (isName || isFiller ? undefined : meaningOf(key));
    if (keyword !== undefined) found.push(keyword);
    else if (!isFiller) names.push({ written, key, kinds });
    rest.push(text.slice(tokens[at - 1]?.end ?? token.start, token.start) + written);
    afterKeyword = keyword !== undefined;
    at += phrase?.length ?? 1;
  }
  return { names, times, keywords: found, withoutTimes: rest.join('').trim() };
}

/** Returns the time in ms that a line such as `wait 5m` lets pass; undefined for any other line. */
export function waitOf({ names, keywords: words, times: [time, second] }: LooseLine): number | undefined {
  if (!time || second || (time.after ?? 'for') !== 'for') return undefined;
  const word = [...names.map(({ key }) => key), ...words].join(' ');
  return word === 'pause' || waitWords.includes(word) ? time.ms : undefined;
}

/** Checks whether a word stands for many elements, as in `all nodes`, and is not the name of one. */
export function meansAll({ key, kinds }: Pick<Name, 'key' | 'kinds'>): boolean {
  return kinds.length === 0 && ['all', 'every', 'everything', 'each', 'both'].includes(key);
}
