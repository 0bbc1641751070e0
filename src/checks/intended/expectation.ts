/** Finds the expectation that a loosely written line stands for, and the state that an element can really have. */

import { expectedStates, isSubjectKind, subjectKinds } from '../../language/schema/actions';
import { meansAll, type LooseLine, type Name } from './words';

export type SubjectKind = (typeof subjectKinds)[number];

/** Whoever expects a role to be up or back means its clients. It is `online` before its guest has booted. */
const ofRoles = { up: 'serving', down: ['offline', 'failed'] };
const ofServices = { up: 'serving', online: 'serving' };

/** For each kind: states that it never has, with its own words for the same. */
const ownStates: Readonly<Record<SubjectKind, Readonly<Record<string, string | readonly string[]>>>> = {
  node: { online: 'up', serving: 'up', offline: 'down', failed: 'down' },
  resource: ofRoles,
  group: ofRoles,
  virtual_machine: ofRoles,
  disk: { ...ofRoles, up: 'online' },
  workload: ofServices,
  guest_cluster: ofServices,
  application: {
    ...Object.fromEntries(expectedStates.map((state) => [state, 'down'])),
    ...ofServices,
    serving: 'serving',
  },
  nlb_cluster: { ...ofServices, down: 'offline' },
};

/** Returns the words that a kind of element has for a state: a node is `up`, and a disk `online`. */
export function stateWordsFor(kind: SubjectKind | undefined, state: string): readonly string[] {
  return [(kind && ownStates[kind][state]) ?? state].flat();
}

/** Checks whether a line is meant as an expectation rather than an action. */
export function isExpectation({ keywords, times }: LooseLine, text: string): boolean {
  return keywords.includes('expect') || (times.length > 0 && /\bwithin\b/i.test(text));
}

const clusterStates: Readonly<Record<string, string>> = {
  up: 'running',
  online: 'running',
  down: 'stopped',
  offline: 'stopped',
  stopped: 'stopped',
};

export const wordsForUp: ReadonlySet<string> = new Set(['up', 'online', 'serving']);
const wordsForDown: ReadonlySet<string> = new Set(['down', 'offline', 'stopped', 'fail', 'outage']);

/** Checks whether a line expects something to be available, on whichever node. */
export function expectsAvailability({ keywords, names }: LooseLine): boolean {
  return names.slice(1).every(({ kinds }) => kinds.length === 0) && keywords.some((word) => wordsForUp.has(word));
}

const statesOfQuorum: ReadonlyMap<string, string> = new Map([
  ['quorum', 'up'],
  ['no quorum', 'down'],
  ['quorum lost', 'down'],
]);

/** Reads `quorum` as `cluster up`, and `no quorum` as `cluster down`. A disk can be called Quorum, too. */
function withoutQuorum(line: LooseLine): LooseLine {
  const isKept = (word: string): boolean => word === 'expect' || word === 'always';
  const said = [...line.keywords.filter((word) => !isKept(word)), ...line.names.map(({ key }) => key)];
  const state = statesOfQuorum.get(said.join(' '));
  if (state === undefined) return line;
  return { ...line, names: [], keywords: [...line.keywords.filter(isKept), 'cluster', state] };
}

/** Returns an expectation in the words for states that the language has. */
export function withPlainState(line: LooseLine): LooseLine {
  return withoutQuorum(withoutNever(line));
}

/** Reads `never down` as `always up`, except for a node, which can also be paused. */
function withoutNever(line: LooseLine): LooseLine {
  const { keywords, names } = line;
  const isAboutNode = names.some(({ kinds }) => kinds.includes('node'));
  if (isAboutNode || !keywords.includes('never') || !keywords.some((word) => wordsForDown.has(word))) return line;
  const opposites = keywords.filter((word) => word !== 'never').map((word) => (wordsForDown.has(word) ? 'up' : word));
  return { ...line, keywords: [...opposites, 'always'] };
}

/** The words of lines such as `all roles online`. */
const wordsOfServing: ReadonlySet<string> = new Set(['group', 'virtual_machine', 'up', 'online', 'serving']);

/** Words between a role and the node on which it is expected. */
const leadingToNode: ReadonlySet<string> = new Set(['on', 'to', 'move', 'failover', 'node']);

/** A loose line reads `in` as `within`. */
const leadingToSite: ReadonlySet<string> = new Set([...leadingToNode, 'site', 'within', 'at']);

/** What recovers or comes back is up. */
const statesOfWords: Readonly<Record<string, string>> = { repair: 'up', stopped: 'offline' };

function stateTerms(
  subject: string,
  kind: SubjectKind | undefined,
  words: readonly string[],
  node?: Name,
): readonly string[] {
  if (node && words.includes('owned') && words.every((word) => ['owned', 'by', 'node'].includes(word)))
    return [`${subject} owned by ${node.written}`];
  const isSite = node?.kinds.includes('site') === true && !words.includes('node');
  const leading = isSite ? leadingToSite : leadingToNode;
  const stated = words.filter((word) => !(node && leading.has(word)));
  // What is only expected on a node is up.
  const [state = node && 'up', ...others] = stated.map((word) => statesOfWords[word] ?? word);
  if (state === undefined || others.length > 0 || !expectedStates.includes(state)) return [];
  if (node && !words.some((word) => leading.has(word))) return [];
  const on = words.includes('site') ? 'on site' : 'on';
  return stateWordsFor(kind, state).map((own) => `${subject} ${own}${node ? ` ${on} ${node.written}` : ''}`);
}

/**
 * Returns the expectations, without `expect`, that a line can stand for. None if a word of it has no place there.
 * `period`: the end of an expected state, such as ` within 5m`.
 */
export function intendedExpectations(line: LooseLine, period: string): readonly string[] {
  const [name, node, ...more] = line.names;
  const [time] = line.times;
  const all = line.keywords.filter((word) => word !== 'expect' && word !== 'always');
  if (more.length > 0) return [];
  const isAboutAll = !name || (meansAll(name) && (node?.key ?? 'services') === 'services');
  if (isAboutAll && !time && /^no outage(?: of| for)?$/.test(all.join(' '))) return ['all services serving always'];
  if (!name) {
    const state = all.length === 2 && all[0] === 'cluster' ? clusterStates[all[1] ?? ''] : undefined;
    return state === undefined ? [] : [`cluster ${state}${period}`];
  }
  if (meansAll(name)) {
    const areServing = (node?.key ?? 'services') === 'services' && all.every((word) => wordsOfServing.has(word));
    return areServing ? [`all services serving${period}`] : [];
  }
  const kindAt = all.findIndex((word) => isSubjectKind(word) && !(node && word === 'node'));
  // A loose line has one word for workloads and applications.
  const isApplication = all[kindAt] === 'workload' && name.kinds.includes('application');
  const written = isApplication ? 'application' : subjectKinds.find((kind) => kind === all[kindAt]);
  const words = all.filter((_, index) => index !== kindAt);
  const subject = written ? `${written} ${name.written}` : name.written;
  if (words.includes('outage')) {
    const others = words.filter((word) => !['outage', 'of', 'for'].includes(word)).join(' ');
    if (node) return [];
    const isZero = others === '' && time?.ms === 0 && (time.after ?? 'below') === 'below';
    if (isZero || (others === 'no' && !time)) return [`no outage of ${subject}`];
    return others === '' && time?.after === 'below' ? [`outage of ${subject} below ${time.text}`] : [];
  }
  const declared = (['virtual_machine', ...subjectKinds] as const).find((kind) => name.kinds.includes(kind));
  const kind = written ?? declared;
  const terms = stateTerms(subject, kind, words, node);
  // A role can be `online` while its clients cannot use it.
  const isNeverDown = line.keywords.includes('always') && kind !== 'node' && !node && expectsAvailability(line);
  return terms.map((term) => (isNeverDown ? `no outage of ${subject}` : term + period));
}

/** Reads `SQL back within 5m` as `outage of SQL below 5m`. Returns nothing for any other line. */
export function outageLimits(line: LooseLine): readonly string[] {
  const [time] = line.times;
  const isAboutService = !line.names.some((name) => meansAll(name) || name.kinds.includes('node'));
  const isBack = expectsAvailability(line) || line.keywords.includes('repair');
  if (time?.after !== 'within' || !isAboutService || !isBack) return [];
  const keywords = ['outage', ...line.keywords.filter(isSubjectKind)];
  return intendedExpectations({ ...line, keywords, times: [{ ...time, after: 'below' }] }, '');
}
