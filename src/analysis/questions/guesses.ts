/** The values that are guessed if a design leaves them out, and the cautious values that are tried in their place. */
import { durationUnits } from '../../language/schema/units';
import type { BlockName } from '../../language/schema/schema';
import type { Cluster } from '../../model/cluster';
import { isSqlServer, type Storage, type VirtualMachine } from '../../model/elements';
import { bytesPerMb, recommendedReserve } from '../../model/memory';
import { poolsOf } from '../../model/pools';
import { type AnyElement, isStated } from '../../model/stated';
import { present } from '../../util/arrays';
import { capitalised } from '../../util/text';
import { initiallyRunningMachines } from '../failures/services';
import { hasCopies } from '../recovery/copy-uses';
import { namesWithSeveralAddresses } from '../recovery/reconnect';

export interface GuessedElement extends AnyElement {
  readonly kind: BlockName;
  readonly name: string;
}

/** A size in bytes, a time in ms, or a switch. */
export type GuessedValue = number | boolean;

export interface Guess<E extends GuessedElement = GuessedElement> {
  readonly attribute: string;
  /** A guess about `memory` or `survival` is tried for every verdict, and one about a `time` only for targets. */
  readonly about: 'memory' | 'survival' | 'time';
  /** The elements that can state the attribute. They are all of one kind. */
  elements(cluster: Cluster): readonly E[];
  cautious?(element: E): GuessedValue;
  /** In place of a cautious value: services from a copy wait for the virtual machine that is back last. */
  readonly waitsForLastMachine?: true;
  /** For an attribute without a default: what is counted in its place, and a value that has the same effect. */
  readonly counted?: { readonly text: string; value(element: E): GuessedValue };
  /** `does` is `does` or `do`, to go with the names. */
  question(names: string, does: string): string;
}

/** Checks the functions of a row against the kind of its elements. */
function guess<E extends GuessedElement>(row: Guess<E>): Guess {
  return row;
}

function canGrow({ values: { memory = 0, minimum_memory, maximum_memory } }: VirtualMachine): boolean {
  return maximum_memory === undefined ? minimum_memory !== undefined : maximum_memory > memory;
}

/** Only a rack-aware pool can have four copies, so such a volume answers the question. */
function poolsInRacks(cluster: Cluster): readonly Storage[] {
  return poolsOf(cluster, cluster.nodes.all)
    .filter(({ racks, faultDomains }) => racks ?? faultDomains)
    .filter(({ volumes }) => volumes.every(({ disk }) => disk.values.resiliency !== 'four_copies'))
    .map(({ storage }) => storage);
}

const minute = durationUnits.m;

/** To add a guess, add a row here, and one to the table in docs/open-questions.md. */
export const guesses: readonly Guess[] = [
  guess({
    attribute: 'memory_reserve',
    about: 'memory',
    elements: (cluster) => (initiallyRunningMachines(cluster).length > 0 ? cluster.nodes.all : []),
    cautious: ({ values }) => recommendedReserve(values.memory ?? 0),
    question: (names) => `How much memory does Windows itself need on ${names}?`,
  }),
  guess({
    attribute: 'memory_demand',
    about: 'memory',
    elements: (cluster) => initiallyRunningMachines(cluster).filter(canGrow),
    cautious: ({ values: { memory = 0, maximum_memory = Infinity } }) => Math.min(2 * memory, maximum_memory),
    counted: {
      text: 'the startup memory',
      // This leaves space for the buffer that Hyper-V adds to the demand.
      value: ({ values: { memory = 0 } }) => Math.floor((0.8 * memory) / bytesPerMb) * bytesPerMb,
    },
    question: (names, does) => `How much dynamic memory ${does} ${names} really use?`,
  }),
  guess({
    attribute: 'rack_aware',
    about: 'survival',
    elements: poolsInRacks,
    cautious: () => false,
    question: (names, does) => `${capitalised(does)} ${names} keep the copies of the data in different racks?`,
  }),
  guess({
    attribute: 'boot_time',
    about: 'time',
    elements: initiallyRunningMachines,
    cautious: () => 3 * minute,
    question: (names, does) => `How long ${does} ${names} need to boot?`,
  }),
  guess({
    attribute: 'online_time',
    about: 'time',
    elements: (cluster) => initiallyRunningMachines(cluster).flatMap(({ workloads }) => workloads),
    cautious: () => 2 * minute,
    question: (names, does) => `How long ${does} ${names} need to start after the guest has booted?`,
  }),
  guess({
    attribute: 'online_time',
    about: 'time',
    elements: ({ resources }) => resources.all.filter(isSqlServer),
    cautious: () => minute,
    question: (names, does) => `How long ${does} ${names} need to start and recover the databases?`,
  }),
  guess({
    attribute: 'reconnect_time',
    about: 'time',
    elements: namesWithSeveralAddresses,
    // The default HostRecordTTL of a network name.
    cautious: () => 20 * minute,
    question: (names) => `How long do clients need to find ${names} in another subnet?`,
  }),
  guess({
    attribute: 'domain_controllers',
    about: 'time',
    elements: (cluster) => (hasCopies(cluster) ? present(cluster.settings) : []),
    waitsForLastMachine: true,
    question: () => 'Which computers are your domain controllers?',
  }),
];

/** A guess, and elements that do not state its value. */
export interface OpenGuess {
  readonly guess: Guess;
  readonly elements: readonly GuessedElement[];
}

/** Returns the value that answers are calculated with. */
export function countedValue({ attribute, counted }: Guess, element: GuessedElement): GuessedValue {
  const value: unknown = Reflect.get(element.values, attribute);
  return typeof value === 'number' || typeof value === 'boolean' ? value : (counted?.value(element) ?? 0);
}

function isOptimistic(row: Guess, element: GuessedElement): boolean {
  const cautious = row.cautious?.(element);
  const counted = countedValue(row, element);
  return typeof cautious === 'number' ? cautious > Number(counted) : cautious !== counted;
}

/** Returns the guesses that a design leaves open. */
export function openGuesses(cluster: Cluster): readonly OpenGuess[] {
  return guesses.flatMap((row) => {
    const elements = row
      .elements(cluster)
      .filter((element) => isOptimistic(row, element) && !isStated(cluster, element, row.attribute));
    return elements.length > 0 ? { guess: row, elements } : [];
  });
}
