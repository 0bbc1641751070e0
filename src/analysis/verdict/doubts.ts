/** The table of doubts: every reason not to trust an answer. A new row reaches all commands and pages. */
import { isAtFailingAddress } from '../../checks/queries/failing-addresses';
import { elementNameAt, blocksAround } from '../../checks/queries/syntax';
import { verdictFindings, type RatedFinding } from '../../checks/verdict-findings';
import { commentPatterns } from '../../language/comments';
import type { Finding, Place } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import type { Application } from '../../model/elements';
import { mustSurvive } from '../../model/must-survive';
import { guestsLack } from '../../model/networks';
import { applicationsOffByDesign, applicationsWithoutHost } from '../../run/applications';
import { present, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { capitalised, formatSome, paragraph } from '../../util/text';
import type { Evidence, UnreadFact } from './evidence';
import { neededWithoutHost } from './missing-hosts';

interface FoundDoubt {
  /** A clause that names the element, and can end a headline. */
  readonly summary: string;
  /** Sentences that say more. */
  readonly detail?: string;
  /** Where the design causes it. Undefined for a doubt about what an answer has tried. */
  readonly places?: readonly Place[];
  readonly failsStrict?: boolean;
}

export interface Doubt extends FoundDoubt {
  readonly code: DoubtCode;
  readonly text: string;
  /** No answer passes with it. */
  readonly blocks: boolean;
}

interface DoubtKind {
  readonly blocks: boolean | ((cluster: Cluster, asked: Pick<Evidence, 'kinds'>) => boolean);
  /** The warnings that are this doubt, unless the design hides them. */
  readonly warnings?: readonly string[];
  /** Finds it in a design, whatever is asked about it. `warnings` are those of this row. */
  readonly inDesign?: (cluster: Cluster, warnings: readonly Finding[]) => readonly FoundDoubt[];
  readonly inAnswer?: (evidence: Omit<Evidence, 'result'>) => readonly FoundDoubt[];
}

export const serviceBlocks = ['group', 'virtual_machine', 'guest_cluster', 'nlb_cluster', 'application'];

/** Its subject is the element in which the finding is. */
function doubtOfFinding({ message, place, related }: Finding, describe: (element: string) => string): FoundDoubt {
  const places = [place, ...related.map((other) => other.place)];
  return { summary: describe(elementNameAt(place) ?? 'the design'), detail: message, places };
}

function errorsOf(cluster: Cluster, isWanted: (rated: RatedFinding) => boolean): readonly Finding[] {
  return findingsOf(cluster).flatMap((rated) => (isWanted(rated) ? rated.finding : []));
}

/** Returns the errors outside the scenarios that are a doubt. No script is written from a design that has one. */
export function designErrors(cluster: Cluster): readonly Finding[] {
  return errorsOf(cluster, ({ shownAs }) => shownAs === 'error').map((error) => ({ ...error, severity: 'error' }));
}

function doubtsOfFacts(facts: readonly UnreadFact[]): readonly FoundDoubt[] {
  return facts.map(({ what, isReadable }) => ({ summary: `${what} is unknown`, failsStrict: isReadable }));
}

/** An import writes a comment for each restriction that the design cannot state, and for each setting that was not read. */
function leftOutByImport(cluster: Cluster, warnings: readonly Finding[], label: 'restriction' | 'unknown') {
  // The file of a real cluster reports these facts itself.
  if (cluster.condition) return [];
  return warnings.flatMap(({ place }) => {
    const comment = place.declaration.text.slice(place.span.start, place.span.end);
    const [, ownLabel, what = ''] = commentPatterns.leftOutRestriction.exec(comment) ?? [];
    return ownLabel === label ? { what, places: [place] } : [];
  });
}

/** A longer value is cut. */
const maxCharacters = 60;

/** Returns the stated values that no result counts, each as it is written. */
export function ignoredValues(cluster: Cluster): readonly { readonly text: string; readonly finding: Finding }[] {
  // The settings of a real cluster are facts, and Windows ignores the same ones.
  if (cluster.condition) return [];
  // Two rules can report the same value.
  return unique(findingsOf(cluster), ({ finding }) => finding.ignored).flatMap(({ finding, shownAs }) => {
    const { ignored, place } = finding;
    if (!ignored || shownAs !== finding.severity || shownAs === 'error') return [];
    const text = place.declaration.text.slice(ignored.start, ignored.end).replaceAll(/\s+/g, ' ');
    return { text: text.length > maxCharacters ? `${text.slice(0, maxCharacters)}…` : text, finding };
  });
}

/** The simulation itself shows that an unusable address fails. */
function canKeepFromStarting(cluster: Cluster, warning: Finding): boolean {
  const isInService = blocksAround(warning.place).some(({ keyword }) => serviceBlocks.includes(keyword.text));
  return isInService && !isAtFailingAddress(cluster, cluster.resources.all, warning);
}

function applicationsTurnedOff(cluster: Cluster): readonly Application[] {
  const isTurnedOff = (name: string): boolean =>
    applicationsOffByDesign(cluster).has(name) && !applicationsWithoutHost(cluster).includes(name);
  return cluster.applications.all.filter(({ name }) => isTurnedOff(name));
}

function lacksNetworkOnSomeNode(cluster: Cluster): boolean {
  return cluster.networks.all.some((network) => cluster.nodes.all.some((node) => guestsLack(cluster, node, network)));
}

/** The gravest first. */
const doubtKinds = {
  error: {
    blocks: true,
    inDesign: (cluster) =>
      designErrors(cluster).map((error) => doubtOfFinding(error, (element) => `${element} has an error`)),
    inAnswer: ({ errors = [] }) => errors.map((detail) => ({ summary: 'the design has an error', detail })),
  },
  may_not_start: {
    blocks: true,
    warnings: [
      'network/address-unusable',
      'storage/file-attached-twice',
      'value/duplicate',
      'value/exceeds-other',
      'value/malformed',
      'vm/settings-conflict',
    ],
    inDesign: (cluster, warnings) =>
      warnings
        .filter((warning) => canKeepFromStarting(cluster, warning))
        .map((warning) => doubtOfFinding(warning, (element) => `${element} may be unable to start`)),
  },
  does_not_fit: {
    blocks: true,
    warnings: ['storage/volume-overfull'],
    inDesign: (_, warnings) =>
      warnings.map((warning) => doubtOfFinding(warning, (element) => `${element} is too small for its files`)),
  },
  not_simulated: {
    blocks: true,
    warnings: ['guest/own-pool', 'replica/cluster-instance'],
    inDesign: (_, warnings) =>
      warnings.map((warning) => doubtOfFinding(warning, (element) => `${element} cannot be judged`)),
  },
  restriction_left_out: {
    blocks: true,
    warnings: ['design/restriction-left-out'],
    inDesign: (cluster, warnings) =>
      leftOutByImport(cluster, warnings, 'restriction').map(({ what, places }) => ({
        summary: 'the design lacks a restriction of the real cluster',
        detail: `${capitalised(what)}.`,
        places,
      })),
  },
  not_verifiable: {
    blocks: true,
    inAnswer: ({ unknown = [] }) => doubtsOfFacts(unknown.filter(({ isEssential }) => isEssential)),
  },
  without_host: {
    blocks: true,
    inDesign: (cluster) =>
      neededWithoutHost(cluster).map(({ machine: { name, declaration, block }, applications }) => ({
        summary: `${name} has neither a role nor a host`,
        detail: `${formatSome(applications.length > 0 ? applications : ['Its targets'])} cannot be tested without it.`,
        places: [{ declaration, span: block.header }],
      })),
  },
  not_tested: {
    blocks: true,
    inAnswer: ({ untested = [] }) => untested.map((what) => ({ summary: `${what} is not tested` })),
  },
  cut_short: {
    blocks: true,
    inAnswer: ({ isCutShort }) => (isCutShort ? [{ summary: 'the run was cut short' }] : []),
  },
  switch_without_network: {
    blocks: (cluster, { kinds = [] }) =>
      kinds.includes('network') || mustSurvive(cluster, { kind: 'network' }) || lacksNetworkOnSomeNode(cluster),
    warnings: ['vm/switch-without-network'],
    inDesign: (_, warnings) =>
      warnings.map((warning) => doubtOfFinding(warning, (element) => `the network of ${element} is unknown`)),
  },
  hidden_error: {
    blocks: false,
    inDesign: (cluster) =>
      errorsOf(cluster, ({ finding, shownAs }) => finding.severity === 'error' && shownAs !== 'error').map((error) =>
        doubtOfFinding(error, (element) => `${element} has an accepted error`),
      ),
  },
  turned_off: {
    blocks: false,
    inDesign: (cluster) =>
      applicationsTurnedOff(cluster).map(({ name, declaration, block }) => ({
        summary: `${name} never runs`,
        detail: 'The design turns off something that it needs.',
        places: [{ declaration, span: block.header }],
      })),
  },
  other_subnet: {
    blocks: false,
    warnings: ['network/subnet-changes'],
    inDesign: (_, warnings) =>
      warnings.map((warning) => doubtOfFinding(warning, () => 'a failover can change the subnet of a guest')),
  },
  may_differ: {
    blocks: false,
    warnings: [
      'copy/destination-too-small',
      'dependency/ambiguous',
      'language/ambiguous-size',
      'network/role-mismatch',
      'network/switch-missing',
      'resource/sql-unsupported',
      'resource/type-misspelled',
      'storage/drive-size',
      'storage/undeclared-share',
      'storage/unknown-share',
      'value/implausible',
    ],
    inDesign: (_, warnings) =>
      warnings.map((warning) => doubtOfFinding(warning, (element) => `${element} may not be as simulated`)),
  },
  unknown: {
    blocks: false,
    warnings: ['design/restriction-left-out'],
    inDesign: (cluster, warnings) =>
      leftOutByImport(cluster, warnings, 'unknown').map(({ what, places }) => ({
        summary: `${what} is unknown`,
        places,
        failsStrict: true,
      })),
    inAnswer: ({ unknown = [] }) => doubtsOfFacts(unknown.filter(({ isEssential }) => !isEssential)),
  },
  ignored_value: {
    blocks: false,
    inDesign: (cluster) =>
      ignoredValues(cluster).map(({ text, finding }) => doubtOfFinding(finding, () => `'${text}' is ignored`)),
  },
  open_question: {
    blocks: false,
    inAnswer: ({ questions = [] }) =>
      questions.map(({ question }) => ({ summary: 'a question is open', detail: question })),
  },
} satisfies Record<string, DoubtKind>;

export type DoubtCode = keyof typeof doubtKinds;

// The cast is safe, because the table has exactly these keys.
export const doubtCodes = Object.keys(doubtKinds) as readonly DoubtCode[];

function kindOf(code: DoubtCode): DoubtKind {
  return doubtKinds[code];
}

const findingsOf: (cluster: Cluster) => readonly RatedFinding[] = memoize((cluster: Cluster) => {
  const codes = doubtCodes.flatMap((code) => kindOf(code).warnings ?? []);
  // Windows has accepted the names and paths of a real cluster.
  const applies = ({ finding }: RatedFinding): boolean => !cluster.condition || finding.code !== 'value/malformed';
  return verdictFindings(cluster, codes).filter(applies);
});

function completed(code: DoubtCode, found: FoundDoubt, blocks: boolean): Doubt {
  return { ...found, code, blocks, text: paragraph(`${capitalised(found.summary)}.`, found.detail) };
}

function findInDesign(cluster: Cluster, code: DoubtCode): readonly FoundDoubt[] {
  const { warnings: codes = [], inDesign } = kindOf(code);
  const warnings = findingsOf(cluster).flatMap(({ finding, shownAs }) =>
    finding.severity === 'warning' && shownAs === 'warning' && codes.includes(finding.code) ? finding : [],
  );
  return inDesign?.(cluster, warnings) ?? [];
}

const foundInDesign = memoize((cluster: Cluster) =>
  doubtCodes.flatMap((code) => findInDesign(cluster, code).map((found) => ({ code, found }))),
);

/** Returns the doubts that every answer about a design has. */
export const designDoubts = memoize((cluster: Cluster): readonly Doubt[] => doubtsOfDesign(cluster, {}));

function doubtsOfDesign(cluster: Cluster, asked: Pick<Evidence, 'kinds'>): readonly Doubt[] {
  return foundInDesign(cluster).map(({ code, found }) => {
    const { blocks } = kindOf(code);
    return completed(code, found, typeof blocks === 'boolean' ? blocks : blocks(cluster, asked));
  });
}

/** Says in which of several designs a doubt is, unless all have it. */
function withNamesOfDesigns(ofEach: readonly (readonly Doubt[])[], names: readonly string[]): readonly Doubt[] {
  const texts = ofEach.map((doubts) => new Set(doubts.map(({ text }) => text)));
  return ofEach.flatMap((doubts, index) =>
    doubts.map((doubt) => {
      if (texts.every((own) => own.has(doubt.text))) return doubt;
      return completed(doubt.code, { ...doubt, summary: `in ${names[index] ?? ''}, ${doubt.summary}` }, doubt.blocks);
    }),
  );
}

/** Returns the doubts of an answer: first those that block, and otherwise in the order of the table. */
export function findDoubts(clusters: readonly Cluster[], evidence: Omit<Evidence, 'result'>): readonly Doubt[] {
  const ofEach = clusters.map((cluster) =>
    evidence.kinds ? doubtsOfDesign(cluster, evidence) : designDoubts(cluster),
  );
  const ofDesigns = evidence.names ? withNamesOfDesigns(ofEach, evidence.names) : ofEach.flat();
  const ofAnswer = doubtCodes.flatMap((code) => {
    const { inAnswer, blocks } = kindOf(code);
    return present(inAnswer).flatMap((find) => find(evidence).map((found) => completed(code, found, blocks === true)));
  });
  const rankOf = ({ code, blocks }: Doubt): number => doubtCodes.indexOf(code) + (blocks ? 0 : doubtCodes.length);
  return unique([...ofDesigns, ...ofAnswer], ({ text }) => text).sort((left, right) => rankOf(left) - rankOf(right));
}
