/** The causes of the engine in words. Each names its element, and can cite the line of its setting. */
import type { Cause, CauseCode } from '../../run/causes';
import { rejectionTexts } from '../../run/rejections';
import type { Rejection } from '../../run/trace';
import { distinct, groupBy } from '../../util/arrays';
import { formatSome } from '../../util/text';
import type { Cite } from './settings';

/** Causes with the same code and nodes. */
interface Clause {
  readonly nodes: readonly string[];
  readonly names: readonly string[];
  /** The elements that have the settings. */
  readonly elements: readonly string[];
  /** ` (line 10)`, or empty. */
  readonly line: string;
  /** The pronoun for the services. */
  readonly them: string;
}

function byNumber({ length }: readonly string[], singular: string, plural: string): string {
  return length === 1 ? singular : plural;
}

function withVerb(names: readonly string[], singular: string, plural: string): string {
  return `${formatSome(names)} ${byNumber(names, singular, plural)}`;
}

function formatAnyOf(names: readonly string[]): string {
  return formatSome(names, 3, 'or');
}

function rejected(why: Rejection): (clause: Clause) => string {
  return ({ nodes, line }) => withVerb(nodes, ...rejectionTexts[why]) + line;
}

function keptOff(noun: string, plural: string): (clause: Clause) => string {
  return ({ names, line, them, nodes }) =>
    `${byNumber(names, noun, plural)} ${formatSome(names)}${line} ${byNumber(names, 'keeps', 'keep')} ${them} off ${formatSome(nodes)}`;
}

const clauses: Readonly<Record<CauseCode, (clause: Clause) => string>> = {
  affinity_rule: keptOff('affinity rule', 'affinity rules'),
  enforced_rule: keptOff('the enforced affinity rule', 'the enforced affinity rules'),
  enforced_class: keptOff('the enforced anti-affinity class', 'the enforced anti-affinity classes'),
  processor_generation: ({ nodes, names, line }) =>
    `${withVerb(nodes, 'has', 'have')} another processor generation${line} than ${formatSome(names)}, and processor_compatibility is off`,
  processor_vendor: ({ nodes, names, line }) =>
    `${withVerb(nodes, 'has', 'have')} another processor vendor${line} than ${formatSome(names)}`,
  virtual_switch: ({ nodes, names, line }) =>
    `${withVerb(nodes, 'has', 'have')} no virtual switch ${formatAnyOf(names)}${line}`,
  no_network: (clause) =>
    clause.names.length === 0
      ? rejected('no_network')(clause)
      : `${withVerb(clause.nodes, 'is', 'are')} not connected to network ${formatAnyOf(clause.names)}${clause.line}`,
  no_path: (clause) =>
    clause.names.length === 0
      ? rejected('no_path')(clause)
      : `${withVerb(clause.nodes, 'has', 'have')} no path to ${formatAnyOf(clause.names)}${clause.line}`,
  no_replica: ({ nodes, line }) => `${withVerb(nodes, 'has', 'have')} no replica that takes over by itself${line}`,
  no_device: rejected('no_device'),
  local_tpm: rejected('local_tpm'),
  tied_by_device: rejected('tied_by_device'),
  too_few_processors: rejected('too_few_processors'),
  features: ({ nodes, line }) => `${withVerb(nodes, 'lacks', 'lack')} a Windows feature${line} that the role needs`,
  not_possible_owner: ({ nodes, names, line }) =>
    `${withVerb(nodes, ...rejectionTexts.not_possible_owner)} of ${formatAnyOf(names)}${line}`,
  quarantined: rejected('quarantined'),
  paused: rejected('paused'),
  already_tried: rejected('already_tried'),
  memory: rejected('memory'),
  no_witness: ({ line }) => `it has no witness${line}`,
  witness_site: ({ names, line }) => `its witness${line} is in the lost site ${formatSome(names)}`,
  witness_lost: ({ line }) => `its witness${line} is unavailable`,
  majority_site: ({ names, line }) => `most of its votes are in the lost site ${formatSome(names)}${line}`,
  no_vote: ({ nodes, line }) => `${withVerb(nodes, 'has', 'have')} no vote${line}`,
  resiliency: ({ names, elements, line }) =>
    `more has failed than ${byNumber(elements, 'its', 'their')} ${formatSome(names)}${line} can cover`,
  pool_quorum: ({ names, line }) => `too few nodes are left for pool ${formatSome(names)}${line}`,
  storage_site: ({ names, elements, line }) =>
    `${withVerb(elements, 'is', 'are')} in the lost site ${formatSome(names)}${line}`,
  storage_paths: ({ names, line }) => `no remaining node has a path to ${formatAnyOf(names)}${line}`,
  no_arbiter: ({ names, line }) => `${formatSome(names)} may not serve alone without an arbiter${line}`,
  no_preferred_array: ({ names, line }) =>
    `${formatSome(names)} may not serve alone without an arbiter, unless a list in mirrored${line} names it first`,
  arbiter_lost: ({ names, line }) =>
    `${withVerb(names, 'reaches', 'reach')} neither the other array nor the arbiter${line}`,
  array_outdated: ({ names, line }) => `only ${withVerb(names, 'is', 'are')} left, and not up to date${line}`,
  array_cut_off: ({ names, line }) =>
    `the nodes with quorum${line} do not reach ${formatSome(names)}, which ${byNumber(names, 'serves', 'serve')} alone`,
};

/** Is equal for causes that share a clause. */
export function clauseKey({ code, nodes = [] }: Cause): string {
  return [code, ...nodes].join();
}

/** Returns `affinity rule Apart keeps it off B, and C does not have enough free memory`, for `count` services. */
export function describeCauses(causes: readonly Cause[], count: number, cite: Cite): string {
  const texts = [...groupBy(causes, clauseKey).values()].map((alike) => {
    const [{ code, nodes = [] }] = alike;
    const settings = alike.flatMap(({ setting }) => setting ?? []);
    return clauses[code]({
      nodes,
      names: distinct(alike.flatMap(({ name }) => name ?? [])),
      elements: distinct(settings.map(({ name }) => name)),
      line: cite(settings),
      them: count === 1 ? 'it' : 'them',
    });
  });
  return texts.join(', and ');
}
